package restored

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	formerName = "EtcdFormerCluster"
	// FormerDegraded is the condition that reports a split brain. It is Unknown while one cannot be ruled out.
	FormerDegraded = formerName + "Degraded"
	askEvery       = time.Minute
)

// Asker asks hosts that are no members: *etcdclient.Client.
type Asker interface {
	Etcd
	Status(ctx context.Context, endpoint string) (etcdclient.Header, etcdclient.Status, error)
}

type meetFunc = func(ctx context.Context, address string, own tls.Certificate) (*x509.Certificate, error)

// former looks for the cluster that a restore has replaced.
type former struct {
	etcd  Asker
	meet  meetFunc
	clock clock.PassiveClock
	// endpoints are those of the members before the restore that created cluster. unlisted says why they are not known.
	cluster   uint64
	endpoints []string
	unlisted  error
	// found is a split brain, and doubts are what keeps the operator from ruling one out.
	asked         time.Time
	found, doubts []pass.Line
}

// NewFormer returns the controller that reports a split brain (rule R17.1). Hosts that were lost at a restore ask
// only the addresses that they knew, so they can start their cluster again without hearing of this one.
func NewFormer(etcd Asker, clock clock.PassiveClock) pass.Controller {
	return NewFormerWith(etcd, etcdclient.Meet, clock)
}

// NewFormerWith is NewFormer with another way to see the certificate of a host.
func NewFormerWith(etcd Asker, meet meetFunc, clock clock.PassiveClock) pass.Controller {
	f := &former{etcd: etcd, meet: meet, clock: clock}
	return pass.Controller{Name: formerName, Act: f.act, Conditions: f.conditions}
}

func (f *former) act(ctx context.Context, p *pass.Pass) pass.Result {
	due := f.clock.Since(f.asked).Abs() >= askEvery
	if cluster := p.Snapshot.ClusterID; cluster != 0 && (cluster != f.cluster || f.unlisted != nil && due) {
		f.cluster, due = cluster, true
		f.endpoints, f.unlisted = f.list(ctx, p.Endpoints)
	}
	if due && f.cluster != 0 {
		f.asked = f.clock.Now()
		f.found, f.doubts = f.ask(ctx, p.Etcd.Members)
	}
	return pass.Result{Findings: f.found}
}

// conditions leaves what an earlier process has reported until this one has asked.
func (f *former) conditions(_ *pass.Pass, degraded, _ []pass.Line) []operatorv1.OperatorCondition {
	if f.cluster == 0 {
		return nil
	}
	c := pass.Condition(FormerDegraded, slices.Concat(degraded, f.doubts))
	if len(degraded) == 0 && len(f.doubts) > 0 {
		c.Status = operatorv1.ConditionUnknown
	}
	return []operatorv1.OperatorCondition{c}
}

// list returns the former endpoints; none for a cluster that was never restored.
func (f *former) list(ctx context.Context, members []string) ([]string, error) {
	record, err := f.etcd.RestoreOf(ctx, members, f.cluster)
	switch {
	case err != nil || record == nil:
		return nil, err
	case record.Former == "":
		return nil, errors.New("the release that made the restore did not record them")
	}
	return strings.Fields(record.Former), nil
}

// ask finds the hosts where another cluster has a leader, and those where something serves that cannot be asked. The
// latter may be an old host with another CA, or a stranger who got its address.
func (f *former) ask(ctx context.Context, members []etcdclient.Member) (found, doubts []pass.Line) {
	if f.unlisted != nil {
		return nil, pass.Say(reason.Finding{Reason: reason.FormerHostsUnknown, Other: f.unlisted.Error()})
	}
	serving, unverified := make([]string, len(f.endpoints)), make([]string, len(f.endpoints))
	var asked sync.WaitGroup
	for i, endpoint := range f.endpoints {
		u, err := url.Parse(endpoint)
		if err != nil {
			unverified[i] = endpoint
			continue
		}
		// Other conditions report a member of this cluster that does not answer.
		rejoined := slices.ContainsFunc(members, func(m etcdclient.Member) bool { return slices.Contains(m.ClientURLs, endpoint) })
		asked.Go(func() {
			switch header, status, err := f.etcd.Status(ctx, endpoint); {
			case err == nil && header.ClusterID != f.cluster && status.Leader != 0:
				serving[i] = u.Hostname()
			case err != nil && !rejoined:
				if presented, _ := f.meet(ctx, u.Host, tls.Certificate{}); presented != nil {
					unverified[i] = u.Hostname()
				}
			}
		})
	}
	asked.Wait()
	return about(reason.FormerClusterServes, serving), about(reason.FormerHostUnverified, unverified)
}

// about returns one line for the hosts that are not empty, if there are any.
func about(why reason.Reason, hosts []string) []pass.Line {
	if hosts = slices.DeleteFunc(hosts, func(host string) bool { return host == "" }); len(hosts) == 0 {
		return nil
	}
	return pass.Say(reason.Finding{Reason: why, Subject: strings.Join(hosts, ", ")})
}
