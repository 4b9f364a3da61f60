package gate

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Masters counts the voters that are not arbiters, leaving out the member without, which may be nil. They must be at
// least half of the desired voters, since an arbiter runs no API server (rule R6.3).
func Masters(v *facts.View, without *facts.HostedMember) (have, need int) {
	for _, m := range v.SortedMembers {
		if !m.Learner && m != without && !IsArbiter(v, m) {
			have++
		}
	}
	return have, (v.Desired.Replicas + 1) / 2
}

// checkRemainingRoles keeps a spare arbiter from standing in for a master, and a spare master from standing in for the arbiter
// that breaks the tie between zones (rule R6.3).
func (q *question) checkRemainingRoles() reason.Finding {
	masters, need := Masters(q.View, q.subject)
	if !IsArbiter(q.View, q.subject) {
		if masters < need {
			return withCounts(q.aboutMember(reason.WaitingForReplacementMaster), masters, need)
		}
		return reason.Finding{}
	}
	if lastArbiter := masters == q.Voters-1; !lastArbiter || !q.IsSpread() {
		return reason.Finding{}
	}
	before, _ := q.QuorumZone(nil)
	if after, _ := q.QuorumZone(q.subject); before == "" && after != "" {
		return withOther(q.aboutMember(reason.WaitingForReplacementArbiter), after)
	}
	return reason.Finding{}
}
