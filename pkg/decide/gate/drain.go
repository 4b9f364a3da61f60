package gate

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// minVotersToSpare is the smallest number of voters of which one can be spared.
const minVotersToSpare = 3

// checkEviction judges whether the PodDisruptionBudget may allow an eviction (rule R7.2). The API server grants that at
// any later time. A voter that is down by then has no Ready guard, and uses up the budget by itself. So this checks only
// what no guard shows: links, weakness and open calls.
func (q *question) checkEviction() reason.Finding {
	if !SparesOne(q.Voters) {
		return reason.Finding{Reason: reason.DrainsWaitForMoreVoters, Have: q.Voters, Need: minVotersToSpare}
	}
	return q.checkRemainingIfQuorum(q.otherVoters(isHealthy))
}

// checkDrain judges a drain that the operator lets pass by deleting a guard (rule R7.4). The others must be a quorum that no
// drain can touch, also if the subject looks dead: the operator's own probe may have failed alone (invariant I10).
func (q *question) checkDrain() reason.Finding {
	staying, _ := q.otherVoters(func(m *facts.HostedMember) bool {
		return m.IsHealthy() && q.Guarded(m.NodeName) && m.NodeName != q.Planned()
	})
	if need := facts.Quorum(q.Voters); len(staying) < need {
		return withCounts(q.aboutNode(reason.WaitingForOtherVoters), len(staying), need)
	}
	return q.checkRemainingVoters(staying)
}

// checkGuardReplacement judges the seconds in which the subject has no guard (rule R7.4).
func (q *question) checkGuardReplacement() reason.Finding {
	staying, _ := q.otherVoters(func(m *facts.HostedMember) bool {
		return m.IsHealthy() && m.NodeName != "" && m.Name != facts.BootstrapMember
	})
	if need := facts.Quorum(q.Voters); len(staying) < need && !NeedsAll(q.View) {
		return withCounts(q.aboutNode(reason.WaitingForOtherVoters), len(staying), need)
	}
	return q.checkRemainingIfQuorum(staying, nil)
}
