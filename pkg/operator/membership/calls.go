package membership

import (
	"context"
	"maps"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// ruledOutAfter is how long all voters must have been healthy before an open call can no longer land (rule R10.6). A call
// waits only in a member that is paused, or in a connection that TCP retries, at most 2 minutes apart.
const ruledOutAfter = 2 * time.Minute

// quietSince has, for each key of the record of open calls, since when every pass has found it beside healthy voters.
type quietSince map[string]time.Time

// over returns the entries of the record that can no longer land.
func (q quietSince) over(p *pass.Pass, record map[string]string) map[string]string {
	view := facts.NewView(&p.Snapshot)
	maps.DeleteFunc(q, func(key string, _ time.Time) bool {
		_, open := record[key]
		return !open
	})
	over := map[string]string{}
	for key, value := range record {
		since, known := q[key]
		call, readable := observe.ReadOpenCall(key, value)
		quiet := view.MemberList.Holds() && view.HealthyVoters == view.Voters
		if m := view.Member(call.Member); readable && call.Kind.Stops() && m != nil {
			// No other member ever had that call.
			quiet = m.IsHealthy()
		}
		switch {
		case readable && !view.MayLand(call):
			// It holds up nothing, so it is left until no change is under way.
			if p.Membership.Reason == reason.MembershipAsExpected {
				over[key] = value
			}
		case !quiet:
			delete(q, key)
		case !known:
			q[key] = view.ObservedAt
		case view.ObservedAt.Sub(since) >= ruledOutAfter:
			over[key] = value
		}
	}
	return over
}

// ruleOut clears the record of calls that can no longer land.
func (c *controller) ruleOut(ctx context.Context, p *pass.Pass, r *pass.Result) {
	record := p.Objects.OpenCalls
	if record == nil || !record.Exists.Holds() || p.Snapshot.ObservedAt.Before(c.changedAt) {
		clear(c.quiet)
		return
	}
	if over := c.quiet.over(p, record.Value.Data); len(over) > 0 {
		r.Fail(c.calls.Forget(ctx, over))
	}
}
