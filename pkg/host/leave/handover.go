package leave

import (
	"context"
	"path/filepath"
	"sync"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// Peers says where a host learns which voter can lead. With the zero value, any healthy voter can.
type Peers struct {
	// Links asks which member reaches which.
	Links func(context.Context, []etcdclient.Member) []facts.Link
	// HostFolder has the operator's list of arbiters.
	HostFolder string
}

// PeersOf returns the Peers of a host with a client certificate.
func PeersOf(certificates etcdclient.TLSFiles, hostFolder string) Peers {
	return Peers{HostFolder: hostFolder, Links: func(ctx context.Context, members []etcdclient.Member) []facts.Link {
		return serve.AskLinks(ctx, members, certificates, nil)
	}}
}

// HandOver moves leadership to the gate's first choice, if the member at an endpoint leads (rule R21.3). It reports
// whether it has asked for that.
func (p Peers) HandOver(ctx context.Context, client *etcdclient.Client, endpoint string) (asked bool, err error) {
	self, status, err := client.Status(ctx, endpoint)
	if err != nil || status.Leader != self.Member {
		return false, err
	}
	list, err := client.MemberList(ctx, []string{endpoint})
	if err != nil {
		return false, err
	}
	view, err := p.observe(ctx, client, list)
	if err != nil {
		return false, err
	}
	next := gate.Successors(view, view.Member(list.AnsweredBy))
	if len(next) == 0 {
		return false, nil
	}
	change := etcdclient.Change{Endpoints: []string{endpoint}, Judged: list.Judged(), Through: self.Member}
	return true, client.MoveLeader(ctx, change, next[0].ID)
}

// observe returns the facts that a host has without an API server.
func (p Peers) observe(ctx context.Context, client *etcdclient.Client, list etcdclient.MemberList) (*facts.View, error) {
	s := facts.Snapshot{MemberList: facts.True, LinksAsked: p.Links != nil}
	var asking sync.WaitGroup
	if s.LinksAsked {
		asking.Go(func() { s.Links = p.Links(ctx, list.Members) })
	}
	probes, err := client.Probe(ctx, list)
	asking.Wait()
	if err != nil {
		return nil, err
	}
	for _, probe := range probes {
		m := facts.Member{
			ID: probe.ID, Name: probe.Name, Started: probe.Started(), Learner: probe.Learner, Corrupt: facts.Known(probe.Corrupt.Holds()),
		}
		if probe.Err == nil {
			// A voter that answers has all that was acknowledged before it was asked.
			m.Health = facts.Healthy
		}
		s.Members = append(s.Members, m)
	}
	var cluster start.Cluster
	// Without the file, an arbiter is a voter like any other.
	if p.HostFolder != "" && files.ReadJSON(filepath.Join(p.HostFolder, start.ClusterFile), &cluster) == nil {
		for _, name := range cluster.Arbiters {
			s.Nodes = append(s.Nodes, facts.Node{Name: facts.NodeName(name), Arbiter: true})
		}
	}
	return facts.NewView(&s), nil
}
