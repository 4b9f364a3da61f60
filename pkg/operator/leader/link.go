package leader

import (
	"context"
	"errors"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/lease"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// linkInterval is the least time between two such repairs. One that fails blocks writes for a second.
	linkInterval = time.Minute
	// vetoTimeout is how long the API server has to say that this process may not act.
	vetoTimeout = time.Second
)

func isRepair(r reason.Reason) bool {
	return r == reason.LeaderLeavesBrokenLink || r == reason.LeaderLeavesFailingDisk
}

// repair moves leadership away from a broken link or a failing disk (rule R21.3). It must not depend on the API server,
// whose requests may hang at the very member that this move brings back. It takes no voter away.
func (c *controller) repair(ctx context.Context, p *pass.Pass) (moved bool, err error) {
	if c.Clock.Since(c.leftLinkAt) < linkInterval {
		return false, nil
	}
	for _, ask := range []func(context.Context) error{c.MayWrite, c.lease} {
		limited, cancel := context.WithTimeout(ctx, vetoTimeout)
		err := ask(limited)
		cancel()
		if errors.Is(err, pass.ErrUnmanaged) || errors.Is(err, lease.ErrNotFresh) {
			return false, err
		}
	}
	if err := c.CheckAge(p); err != nil {
		return false, err
	}
	c.leftLinkAt = c.Clock.Now()
	change := etcdclient.Change{Endpoints: p.Endpoints, Judged: etcdclient.JudgedFrom(&p.Snapshot), Through: p.Snapshot.Leader}
	if err := c.etcd.MoveLeader(ctx, change, p.Leader.To); err != nil {
		c.Recorder.Warningf(eventFailed, "leadership may still be on %s, which has a broken link or a failing disk: %v", p.Leader.Subject, err)
		return false, err
	}
	c.Recorder.Event(eventMoved, p.Leader.Message())
	return true, nil
}
