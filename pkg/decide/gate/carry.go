package gate

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// splitOffWeak returns the voters that are not too slow or unsteady for Raft, and the first that is (rule R21.6).
// Where restarts go on although they cost quorum, weakness does not stop them either.
func (q *question) splitOffWeak(voters members) (carrying members, weak *facts.HostedMember) {
	isWeak := func(m *facts.HostedMember) bool { return m.Weak() != "" }
	if weak = facts.First(voters, isWeak); weak == nil || NeedsAll(q.View) {
		return voters, nil
	}
	return slices.DeleteFunc(slices.Clone(voters), isWeak), weak
}

// checkQuorumWithoutWeak objects unless need of the staying voters can carry the quorum, and are linked (rule R21.1,
// invariant I17).
func (q *question) checkQuorumWithoutWeak(staying members, need int) reason.Finding {
	carrying, weak := q.splitOffWeak(staying)
	if weak == nil {
		return q.checkPeerLinks(staying, need)
	}
	if len(carrying) >= need {
		return q.checkPeerLinks(carrying, need)
	}
	// A broken link makes reads fail, so it is named first.
	if refusal := q.checkPeerLinks(staying, need); refusal.Reason == reason.WaitingForPeerLink {
		return refusal
	}
	return q.waitForWeakVoter(weak)
}

// checkStrengthAfterRemoval objects to a removal after which the quorum needs a weak voter, unless it does so already. Otherwise
// several weak voters could never be replaced (rule R6.2).
func (q *question) checkStrengthAfterRemoval(staying members) reason.Finding {
	carrying, weak := q.splitOffWeak(staying)
	switch need := facts.Quorum(q.Voters - 1); {
	case weak == nil || q.subject.Weak() != "" || len(carrying)+1 < facts.Quorum(q.Voters):
		return reason.Finding{}
	case len(carrying) >= need:
		return q.checkPeerLinks(carrying, need)
	}
	return q.waitForWeakVoter(weak)
}

func (q *question) waitForWeakVoter(weak *facts.HostedMember) reason.Finding {
	return BecauseWeak(q.aboutMember(reason.WaitingForWeakVoter), weak)
}

// BecauseWeak adds the weakness of a member, and its remedy, to a wait.
func BecauseWeak(wait reason.Finding, m *facts.HostedMember) reason.Finding {
	cause := AboutWeakness(m.Label(), m.Weak())
	wait.Other, wait.Remedy = cause.Message(), cause.Unblock()
	return wait
}

// AboutWeakness says why a member cannot carry the quorum (rule R21.4).
func AboutWeakness(member string, weakness facts.Weakness) reason.Finding {
	f := reason.Finding{Reason: reason.MemberUnsteady, Subject: member}
	switch weakness {
	case facts.WeakStarting, facts.WeakSilent, facts.WeakRecovering:
		f.Reason = reason.MemberNotSteadyYet
	case facts.WeakFullDisk:
		f.Reason, f.Need = reason.MemberDiskFull, facts.MinFreeBytes/1_000_000
	case facts.WeakSlowDisk:
		f.Reason, f.Need = reason.MemberDiskTooSlow, int(facts.TooSlowSync.Milliseconds())
	case facts.WeakHungDisk:
		f.Reason = reason.MemberDiskHangs
	}
	return f
}

// linkFaults are the Reasons for links that are not simply down.
var linkFaults = map[facts.Weakness]reason.Reason{
	facts.WeakLoss:     reason.PeerLinkLosesPackets,
	facts.WeakSize:     reason.PeerLinkDropsLargePackets,
	facts.WeakDelay:    reason.PeerLinkSlow,
	facts.WeakUnsteady: reason.PeerLinkFlaps,
}

// AboutLink names both ends of a broken link between listed members, the port and the fault (rule R21.4).
func AboutLink(v *facts.View, l facts.Link) reason.Finding {
	from, to := v.Member(l.From).Label(), v.Member(l.To).Label()
	if why, halfBroken := linkFaults[l.Weakness]; halfBroken {
		return reason.Finding{Reason: why, Subject: from, Other: to}
	}
	return reason.Finding{Reason: reason.PeerLinkBroken, Subject: from + " to " + to, Other: l.Error}
}
