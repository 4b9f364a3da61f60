package defrag

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Step is what happens next for a member.
type Step string

// The steps, in their order: no drain may begin meanwhile, and the leader hands over first.
const (
	NoStep      Step = "None"
	CloseBudget Step = "CloseBudget"
	MoveLeader  Step = "MoveLeader"
	Defragment  Step = "Defragment"
)

// Decision is the next step of a defragmentation, or the wait and its Reason.
type Decision struct {
	Step Step
	// Member is the one that Step is about; 0 for NoStep.
	Member facts.MemberID
	// MoveLeaderTo is the voter that takes over, for MoveLeader.
	MoveLeaderTo facts.MemberID
	// Hold is the node for which drains are held back. It becomes Snapshot.PlannedDefragmentation for the guard's decision.
	Hold facts.NodeName
	// Permit is the gate's, for Defragment.
	Permit gate.Permit `json:"-"`
	reason.Finding
}

// DecideView returns the next step (rules R18.1, R18.2). busy is what else takes a member away or is about to, as the other
// decisions say; the zero Finding for nothing. It keeps invariant I15: one member at a time, and only while every other voter is
// there and stays.
func DecideView(v *facts.View, busy reason.Finding) Decision {
	wait := func(f reason.Finding) Decision { return Decision{Step: NoStep, Finding: f} }
	switch {
	case !v.MemberList.Holds():
		return wait(reason.Finding{Reason: reason.MemberListUnknown})
	case v.Contradiction != "":
		return wait(reason.Finding{Reason: reason.FactsContradict, Subject: v.Contradiction})
	case !gate.SparesOne(v.Voters):
		return wait(reason.Finding{Reason: reason.DefragmentedAtStart})
	}
	if m := v.Member(v.Defragmenting); m != nil {
		return Decision{Step: NoStep, Hold: m.NodeName, Finding: reason.Finding{Reason: reason.Defragmenting, Subject: m.Label()}}
	}
	if i := slices.IndexFunc(v.SortedMembers, func(m *facts.HostedMember) bool { return m.NoSpace.Holds() }); i >= 0 {
		// Hosts defragment a full etcd (rule R18.3).
		return wait(reason.Finding{Reason: reason.MemberOutOfSpace, Subject: v.SortedMembers[i].Label()})
	}
	// A member without room, or on a held Node, does not hold up the others.
	m := next(v, func(m *facts.HostedMember) bool { return hasRoom(m) && v.HoldOn(m.NodeName) == nil })
	if m == nil {
		m = next(v, func(*facts.HostedMember) bool { return true })
	}
	if m == nil {
		return wait(reason.Finding{Reason: reason.NothingToDefragment})
	}
	if !v.MayDefragment.Holds() {
		return wait(reason.Finding{Reason: reason.DefragmentationOff, Subject: m.Label()})
	}
	permit, no := gate.Ask(v, gate.Defragmentation, m)
	// The other decisions say better what is under way.
	if !permit.Granted() && (no.Reason != reason.DefragmentationWaits || busy.Reason == "") {
		return wait(no)
	}
	if m.Disk.Unreadable {
		return wait(reason.Finding{Reason: reason.DefragmentationWaitsForHost, Subject: m.Label()})
	}
	if !hasRoom(m) {
		return wait(reason.Finding{Reason: reason.DefragmentationWaitsForRoom, Subject: m.Label()})
	}
	if busy.Reason != "" {
		return wait(reason.Finding{Reason: reason.DefragmentationWaits, Subject: m.Label(), Other: busy.Message()})
	}
	if v.Leader == 0 {
		return wait(reason.Finding{Reason: reason.DefragmentationWaitsForLeader, Subject: m.Label()})
	}
	d := Decision{Hold: m.NodeName, Member: m.ID, Finding: reason.Finding{Subject: m.Label()}}
	var to *facts.HostedMember
	if m.ID == v.Leader {
		if to, no = successor(v, m); to == nil {
			return wait(no)
		}
	}
	switch {
	case !v.BudgetClosed():
		d.Step, d.Reason = CloseBudget, reason.DefragmentationWaitsForBudget
	case to != nil:
		d.Step, d.Reason, d.MoveLeaderTo, d.Other = MoveLeader, reason.LeaderHandsOver, to.ID, to.Label()
	default:
		d.Step, d.Reason, d.Permit = Defragment, reason.Defragmenting, permit
	}
	return d
}

// hasRoom: etcd exits if the copy fills its disk. A host of an older release cannot report its disk, and is defragmented as that
// release did it; otherwise it would wait for ever.
func hasRoom(m *facts.HostedMember) bool {
	return !m.Disk.Unreadable && (!m.Disk.Reported || m.Disk.FreeBytes >= DiskNeeded(m.Disk.DatabaseUsedBytes))
}

// next returns the first eligible voter by name that is worth defragmenting, the leader last; nil if there is none.
func next(v *facts.View, eligible func(*facts.HostedMember) bool) *facts.HostedMember {
	var leader *facts.HostedMember
	for _, m := range v.SortedMembers {
		switch {
		case m.Learner || !m.Fragmented.Holds() || m.DefragmentedLately || !eligible(m):
		case m.ID == v.Leader:
			leader = m
		default:
			return m
		}
	}
	return leader
}

// successor returns the gate's first choice whose node is not held (rule R20.2), or why there is none.
func successor(v *facts.View, leader *facts.HostedMember) (*facts.HostedMember, reason.Finding) {
	fit := gate.Successors(v, leader)
	if len(fit) == 0 {
		return nil, reason.Finding{Reason: reason.DefragmentationWaits, Subject: leader.Label(), Other: "no other voter is known to reach all voters"}
	}
	if i := slices.IndexFunc(fit, func(m *facts.HostedMember) bool { return v.HoldOn(m.NodeName) == nil }); i >= 0 {
		return fit[i], reason.Finding{}
	}
	return nil, reason.Finding{Reason: reason.DefragmentationHeld, Subject: leader.Label(), Other: v.HoldOn(fit[0].NodeName).Label()}
}
