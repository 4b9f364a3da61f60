package membership

import (
	"context"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/since"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// openCallExpiry is how long all voters must have been healthy before an open call can no longer land (rule R10.6). A call
// waits only in a member that is paused, or in a connection that TCP retries, at most 2 minutes apart.
const openCallExpiry = timeouts.OpenCall

// openCallTimers has, for each key of the record of open calls, since when every pass has found it beside healthy voters.
type openCallTimers struct{ since.Tracker[string] }

// expiredCalls returns the entries of the record that can no longer land.
func (q *openCallTimers) expiredCalls(p *pass.Pass, record map[string]string) map[string]string {
	view := facts.NewView(&p.Snapshot)
	defer q.Sweep()
	expired := map[string]string{}
	for key, value := range record {
		call, readable := observe.ReadOpenCall(key, value)
		healthy := view.MemberList.Holds() && view.HealthyVoters == view.Voters
		if m := view.Member(call.Member); readable && call.Kind.Stops() && m != nil {
			// No other member ever had that call.
			healthy = m.IsHealthy()
		}
		switch {
		case readable && !view.MayLand(call):
			// It holds up nothing, so it is left until no change is under way.
			if p.Membership.Reason == reason.MembershipAsExpected {
				expired[key] = value
			}
		case healthy && view.ObservedAt.Sub(q.Found(key, view.ObservedAt)) >= openCallExpiry:
			expired[key] = value
		}
	}
	return expired
}

// forgetExpiredCalls clears the record of calls that can no longer land.
func (c *controller) forgetExpiredCalls(ctx context.Context, p *pass.Pass, r *pass.Result) {
	record := p.Objects.OpenCalls
	if record == nil || !record.Exists.Holds() || p.Snapshot.ObservedAt.Before(c.changedAt) {
		c.openCallTimers.Reset()
		return
	}
	if expired := c.openCallTimers.expiredCalls(p, record.Value.Data); len(expired) > 0 {
		r.Fail(c.calls.Forget(ctx, expired))
	}
}
