package gate

import (
	"cmp"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// removal judges a member that leaves for good. A hold delays no removal (rule R20.3).
func (q *question) removal() (no reason.Finding) {
	switch m := q.subject; {
	case m.Name == facts.BootstrapMember:
		no = cmp.Or(q.nodesHaveVoters(), q.quorumAgrees())
	case q.purpose == Repair && (!m.IsHealthy() || m.FalseVoter):
		no = cmp.Or(q.otherVotersHealthy(), q.quorumAgrees())
	case m.Learner || !m.IsHealthy():
		no = q.quorumAgrees()
	default:
		no = q.replaced()
	}
	if away := q.Member(q.Defragmenting); no.Reason == "" && away != nil {
		return with(q.about(reason.WaitingForDefragmentation), away.Label())
	}
	return no
}

// quorumAgrees judges the removal of a member whose vote nobody counts on (invariants I1, I5). Without a healthy quorum
// it could not be agreed on, and with one, a quorum of what remains is healthy too, whichever open call lands. It is asked
// for learners as well, since a member may be listed as learner and vote all the same (etcd issue 19557).
func (q *question) quorumAgrees() reason.Finding {
	if !HasQuorum(q.View) {
		return counting(q.about(reason.NoHealthyQuorum), q.HealthyVoters, facts.Quorum(q.Voters))
	}
	if !q.subject.Learner && q.missesOnlyLeader() {
		staying, _ := q.others(q.isUndisturbed)
		if len(staying) < facts.Quorum(q.Voters-1) {
			return with(q.about(reason.WaitingForPeerLink), q.subject.Label()+" and the leader")
		}
	}
	if q.subject.Learner || q.Leader != 0 && q.Leader != q.subject.ID {
		// The leader stays, and every healthy voter reaches it.
		return reason.Finding{}
	}
	staying, _ := q.others(healthy)
	return q.linked(staying, facts.Quorum(q.Voters-1))
}

// nodesHaveVoters: the cluster can go on without the bootstrap member (rule R15.2).
func (q *question) nodesHaveVoters() reason.Finding {
	switch healthy, need := q.VotersOnNodes(); {
	case need == 0:
		return q.about(reason.DesiredReplicasUnknown)
	case healthy < need:
		return counting(q.about(reason.WaitingForVotersOnNodes), healthy, need)
	}
	return reason.Finding{}
}

// otherVotersHealthy: if another voter is down too, the fault may be elsewhere, and the subject's data may be needed.
// Beside a healthy quorum, a voter that has also lost its data does not count: each would wait for the other for ever.
func (q *question) otherVotersHealthy() reason.Finding {
	return q.waitsFor(func(m *facts.HostedMember) bool {
		return m.IsHealthy() || q.purpose == Repair && HasQuorum(q.View) && m.HasLostData() && m.Health == facts.Unhealthy
	})
}

// waitsFor objects with the first other voter that is not fit.
func (q *question) waitsFor(fit func(*facts.HostedMember) bool) reason.Finding {
	if _, unfit := q.others(fit); unfit != nil {
		return with(q.about(reason.WaitingForRemainingVoters), unfit.Label())
	}
	return reason.Finding{}
}

// replaced judges the removal of a healthy voter (rules R6.2, R6.3, invariant I1). A voter that stays and is not healthy
// is named first: no replacement can get a vote beside it.
func (q *question) replaced() reason.Finding {
	if no := q.waitsFor(func(m *facts.HostedMember) bool { return m.IsHealthy() || m.Leaves() }); no.Reason != "" {
		return no
	}
	switch {
	case !q.Desired.Known():
		return q.about(reason.DesiredReplicasUnknown)
	case q.Voters-1 < q.Desired.Replicas:
		return counting(q.about(reason.WaitingForReplacementVoter), q.Voters-1, q.Desired.Replicas)
	}
	if no := cmp.Or(q.rolesRemain(), q.otherVotersHealthy(), q.votesAreConfirmed(), otherCall(q.View, q.subject, facts.CallRemove)); no.Reason != "" {
		return no
	}
	// A node whose drain has passed may be switched off at any time. If the others are no quorum without it, the subject
	// must stay, unless they are known to be none with the subject either.
	staying, drained := q.others(func(m *facts.HostedMember) bool { return !q.isDrained(m) })
	need := facts.Quorum(q.Voters - 1)
	noneWithSubject := q.GuardList.Holds() && (q.isDrained(q.subject) || len(staying)+1 < facts.Quorum(q.Voters))
	if len(staying) < need && !noneWithSubject {
		return with(q.about(reason.WaitingForDrainedVoter), drained.Label())
	}
	return cmp.Or(q.linked(staying, min(need, len(staying))), q.keepsCarriers(staying), q.noInstallInFlight())
}

func (q *question) isDrained(m *facts.HostedMember) bool {
	return m.NodePresent() && m.Node.Cordoned && !q.Guarded(m.NodeName)
}

// noInstallInFlight: the latest revision is known, and no node that hosts a voter is on its way to another one. A node
// that is lost and about to go is not waited for (rule R6.8): a revision can never land there.
func (q *question) noInstallInFlight() reason.Finding {
	if q.LatestRevision <= 0 {
		return q.about(reason.RevisionUnknown)
	}
	for _, voter := range q.SortedMembers {
		switch node := voter.Node; {
		case voter.Learner, facts.LostForGood(voter.Machine, node), q.IsOrphan(voter):
		case !voter.NodePresent():
			return with(q.about(reason.VoterNodeUnknown), voter.Label())
		case q.MayBeInstalling(node.Name) || !node.Etcd.Present.Holds() || restarts(q.StatusOf(node.Name), node):
			return with(q.about(reason.WaitingForInstall), string(node.Name))
		}
	}
	return reason.Finding{}
}

// advice judges what an administrator would destroy, who acts later and checks nothing (rule R9.7). So the member must
// be known to be of no use, and a member behind a broken link is not.
func (q *question) advice() reason.Finding {
	if m := q.subject; m.Started && m.CountsAs() != facts.Unhealthy {
		return q.about(reason.MemberHealthUnknown)
	}
	if link, broken := q.BrokenLinkOf(q.subject.ID); broken {
		return AboutLink(q.View, link)
	}
	return q.quorumAgrees()
}
