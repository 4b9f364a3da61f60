package leave

import (
	"context"
	"slices"
	"strconv"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
)

// patience is how long a member that hangs may take. It needs the rest of the pod's grace period to end.
const patience = 10 * time.Second

// Config says who leaves, and why.
type Config struct {
	// Endpoint is a client URL of the member.
	Endpoint string
	// Revision is that of the member's pod. Manifest is the file from which the kubelet starts the next one.
	Revision, Manifest string
	// Serve is how long etcd goes on if another revision replaces the pod. The kubelet would take 10 s to start that one anyway.
	Serve time.Duration
}

// Run returns when etcd may be stopped.
func Run(ctx context.Context, client *etcdclient.Client, c Config) error {
	served := time.After(c.Serve)
	handing, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	err := handOver(handing, client, c.Endpoint)
	own, unknown := strconv.Atoi(c.Revision)
	next, missing := install.ReadRevision(c.Manifest)
	if unknown != nil || missing != nil || next == own {
		// The host shuts down, or a person stops the member: nobody waits for the next pod.
		return err
	}
	select {
	case <-served:
	case <-ctx.Done():
	}
	return err
}

// handOver moves leadership to a healthy voter, if the member leads.
func handOver(ctx context.Context, client *etcdclient.Client, endpoint string) error {
	self, status, err := client.Status(ctx, endpoint)
	if err != nil || status.Leader != self.Member {
		return err
	}
	list, err := client.MemberList(ctx, []string{endpoint})
	if err != nil {
		return err
	}
	probes, err := client.Probe(ctx, list)
	if err != nil {
		return err
	}
	// A voter that answers has all that was acknowledged before it was asked.
	i := slices.IndexFunc(probes, func(p etcdclient.Probe) bool {
		return p.ID != self.Member && p.Err == nil && !p.Corrupt.Holds() && !p.Learner
	})
	if i < 0 {
		return nil
	}
	return client.MoveLeader(ctx, etcdclient.Change{Endpoints: []string{endpoint}, Judged: list.Judged(), Through: self.Member}, probes[i].ID)
}
