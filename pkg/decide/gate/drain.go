package gate

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// fewest is the smallest number of voters of which one can be spared.
const fewest = 3

// budget judges an eviction that the API server may grant any time later (rule R7.2). A voter that is down or has no
// Ready guard by then uses up the budget by itself, so only what no guard shows is judged here.
func (q *question) budget() reason.Finding {
	if !SparesOne(q.Voters) {
		return reason.Finding{Reason: reason.DrainsWaitForMoreVoters, Have: q.Voters, Need: fewest}
	}
	return q.withoutIfEnough(q.others(healthy))
}

// drain judges a drain that the operator lets pass by deleting a guard (rule R7.4). The others must be a quorum that no
// drain can touch, also if the subject looks dead: the operator's own probe may have failed alone (invariant I10).
func (q *question) drain() reason.Finding {
	staying, _ := q.others(func(m *facts.HostedMember) bool {
		return m.IsHealthy() && q.Guarded(m.NodeName) && m.NodeName != q.Planned()
	})
	if need := facts.Quorum(q.Voters); len(staying) < need {
		return counting(q.aboutNode(reason.WaitingForOtherVoters), len(staying), need)
	}
	return q.without(staying)
}

// newGuard judges the seconds in which the subject has no guard (rule R7.4).
func (q *question) newGuard() reason.Finding {
	staying, _ := q.others(func(m *facts.HostedMember) bool {
		return m.IsHealthy() && m.NodeName != "" && m.Name != facts.BootstrapMember
	})
	if need := facts.Quorum(q.Voters); len(staying) < need && !NeedsAll(q.View) {
		return counting(q.aboutNode(reason.WaitingForOtherVoters), len(staying), need)
	}
	return q.withoutIfEnough(staying, nil)
}
