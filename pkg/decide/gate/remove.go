package gate

import (
	"cmp"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// checkRemoval judges a member that leaves for good. A hold delays no removal (rule R20.3).
func (q *question) checkRemoval() (refusal reason.Finding) {
	switch m := q.subject; {
	case m.Name == facts.BootstrapMember:
		refusal = cmp.Or(q.checkVotersOnNodes(), q.checkHealthyQuorum())
	case q.purpose == Repair && (!m.IsHealthy() || m.FalseVoter):
		refusal = cmp.Or(q.checkOthersHealthy(), q.checkHealthyQuorum())
	case m.Learner || !m.IsHealthy():
		refusal = q.checkHealthyQuorum()
	default:
		refusal = q.checkHealthyRemoval()
	}
	if away := q.Member(q.Defragmenting); refusal.Reason == "" && away != nil {
		return withOther(q.aboutMember(reason.WaitingForDefragmentation), away.Label())
	}
	return refusal
}

// checkHealthyQuorum judges the removal of a learner, an unhealthy voter or the bootstrap member (invariants I1, I5). Raft
// needs a healthy quorum to commit the removal. If the subject is not part of it, the smaller cluster has one too, whichever
// open call lands. Learners are checked as well, since a member may be listed as a learner and still vote (etcd issue 19557).
func (q *question) checkHealthyQuorum() reason.Finding {
	if !HasQuorum(q.View) {
		return withCounts(q.aboutMember(reason.NoHealthyQuorum), q.HealthyVoters, facts.Quorum(q.Voters))
	}
	if !q.subject.Learner && q.mayVoteAfterElection() {
		staying, _ := q.otherVoters(q.isUndisturbed)
		if len(staying) < facts.Quorum(q.Voters-1) {
			return withOther(q.aboutMember(reason.WaitingForPeerLink), q.subject.Label()+" and the leader")
		}
	}
	if q.subject.Learner || q.Leader != 0 && q.Leader != q.subject.ID {
		// The leader stays, and every healthy voter reaches it.
		return reason.Finding{}
	}
	staying, _ := q.otherVoters(isHealthy)
	return q.checkPeerLinks(staying, facts.Quorum(q.Voters-1))
}

// checkVotersOnNodes refuses until the cluster can go on without the bootstrap member (rule R15.2).
func (q *question) checkVotersOnNodes() reason.Finding {
	switch healthy, need := q.VotersOnNodes(); {
	case need == 0:
		return q.aboutMember(reason.DesiredReplicasUnknown)
	case healthy < need:
		return withCounts(q.aboutMember(reason.WaitingForVotersOnNodes), healthy, need)
	}
	return reason.Finding{}
}

// checkOthersHealthy refuses while another voter is down: the fault may then be elsewhere, and the subject's data may be
// needed. A repair beside a healthy quorum ignores a voter that has also lost its data, or each would wait for the other
// for ever.
func (q *question) checkOthersHealthy() reason.Finding {
	return q.checkOtherVoters(func(m *facts.HostedMember) bool {
		return m.IsHealthy() || q.purpose == Repair && HasQuorum(q.View) && m.HasLostData() && m.Health == facts.Unhealthy
	})
}

// checkOtherVoters refuses if another voter is not fit, and names the first.
func (q *question) checkOtherVoters(fit func(*facts.HostedMember) bool) reason.Finding {
	if _, unfit := q.otherVoters(fit); unfit != nil {
		return withOther(q.aboutMember(reason.WaitingForRemainingVoters), unfit.Label())
	}
	return reason.Finding{}
}

// checkHealthyRemoval judges the removal of a healthy voter (rules R6.2, R6.3, invariant I1). A voter that stays and is not healthy
// is named first: no replacement can get a vote beside it.
func (q *question) checkHealthyRemoval() reason.Finding {
	if refusal := q.checkOtherVoters(func(m *facts.HostedMember) bool { return m.IsHealthy() || m.Leaves() }); refusal.Reason != "" {
		return refusal
	}
	switch {
	case !q.Desired.Known():
		return q.aboutMember(reason.DesiredReplicasUnknown)
	case q.Voters-1 < q.Desired.Replicas:
		return withCounts(q.aboutMember(reason.WaitingForReplacementVoter), q.Voters-1, q.Desired.Replicas)
	}
	if refusal := cmp.Or(q.checkRemainingRoles(), q.checkOthersHealthy(), q.checkVotesConfirmed(), checkNoOtherCall(q.View, q.subject, facts.CallRemove)); refusal.Reason != "" {
		return refusal
	}
	// A drained node may be switched off at any time. Refuse if this removal costs the undrained voters their quorum.
	// If they have none even with the subject, keeping it would gain nothing.
	staying, drained := q.otherVoters(func(m *facts.HostedMember) bool { return !q.isDrained(m) })
	need := facts.Quorum(q.Voters - 1)
	alreadyWithoutQuorum := q.GuardList.Holds() && (q.isDrained(q.subject) || len(staying)+1 < facts.Quorum(q.Voters))
	if len(staying) < need && !alreadyWithoutQuorum {
		return withOther(q.aboutMember(reason.WaitingForDrainedVoter), drained.Label())
	}
	return cmp.Or(q.checkPeerLinks(staying, min(need, len(staying))), q.checkStrengthAfterRemoval(staying), q.checkNoInstall())
}

func (q *question) isDrained(m *facts.HostedMember) bool {
	return m.NodePresent() && m.Node.Cordoned && !q.Guarded(m.NodeName)
}

// checkNoInstall refuses while the node of a voter installs a revision, since that restarts the voter. It does not wait
// for a node that is lost and about to go, where the install would never finish (rule R6.8).
func (q *question) checkNoInstall() reason.Finding {
	if q.LatestRevision <= 0 {
		return q.aboutMember(reason.RevisionUnknown)
	}
	for _, voter := range q.SortedMembers {
		switch node := voter.Node; {
		case voter.Learner, facts.LostForGood(voter.Machine, node), q.IsOrphan(voter):
		case !voter.NodePresent():
			return withOther(q.aboutMember(reason.VoterNodeUnknown), voter.Label())
		case q.MayBeInstalling(node.Name) || !node.Etcd.Present.Holds() || isRestarting(q.StatusOf(node.Name), node):
			return withOther(q.aboutMember(reason.WaitingForInstall), string(node.Name))
		}
	}
	return reason.Finding{}
}

// checkDestructiveAdvice judges whether a message may advise destroying the subject or its host (rule R9.7). An
// administrator acts later and checks nothing, so the member must be known to be useless. One that is only behind a
// broken link is not.
func (q *question) checkDestructiveAdvice() reason.Finding {
	if m := q.subject; m.Started && m.CountsAs() != facts.Unhealthy {
		return q.aboutMember(reason.MemberHealthUnknown)
	}
	if link, broken := q.BrokenLinkOf(q.subject.ID); broken {
		return AboutLink(q.View, link)
	}
	return q.checkHealthyQuorum()
}
