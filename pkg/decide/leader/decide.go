package leader

import (
	"cmp"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

const (
	// factor is how many times longer the leader's best period must be than the worst one of its successor.
	factor = 4
	// interval is the least time between two moves.
	interval = timeouts.LeaderMoveInterval
	// noReturn is how long a member gets no leadership after it was moved away. Its disk may be slow only while it leads.
	noReturn = timeouts.LeaderReturn
)

// Decision is a move of leadership, or the reason why the leader stays.
type Decision struct {
	// To is the voter that takes over from Snapshot.Leader; 0 for none.
	To facts.MemberID
	reason.Finding
}

// DecideView returns the decision. busy is other work that is under way; the zero Finding for none.
func DecideView(v *facts.View, busy reason.Finding) Decision {
	leader := v.Member(v.Leader)
	if to := bridge(v, leader); to != nil {
		return Decision{To: to.ID, Finding: reason.Finding{Reason: reason.LeaderLeavesBrokenLink, Subject: leader.Label(), Other: to.Label()}}
	}
	if to := relief(v, leader); to != nil {
		return Decision{To: to.ID, Finding: reason.Finding{Reason: reason.LeaderLeavesFailingDisk, Subject: leader.Label(), Other: to.Label()}}
	}
	if !v.MemberList.Holds() || leader == nil || !leader.Syncs.Slow().Holds() {
		return Decision{Finding: reason.Finding{Reason: reason.LeaderNotSlow}}
	}
	say := func(r reason.Reason, other string) reason.Finding {
		return reason.Finding{Reason: r, Subject: leader.Label(), Other: other}
	}
	faster := fasterThan(v, leader)
	if len(faster) == 0 {
		return Decision{Finding: say(reason.NoFasterDisk, "")}
	}
	// A hold on any node counts: an administrator who works on one host expects the others to stay as they are.
	for _, hold := range v.AdminHolds() {
		if hold.InForce {
			return Decision{Finding: say(reason.LeaderMoveHeld, hold.Label())}
		}
	}
	for _, m := range v.SortedMembers {
		if !m.IsHealthy() || !m.NoSpace.Fails() || !m.Learner && !v.StaysUp(m) {
			return Decision{Finding: say(reason.LeaderMoveWaitsForMember, m.Label())}
		}
	}
	fit := gate.Successors(v, leader)
	if faster = slices.DeleteFunc(faster, func(m *facts.HostedMember) bool { return !slices.Contains(fit, m) || m.Weak() != "" }); len(faster) == 0 {
		return Decision{Finding: say(reason.LeaderMoveWaits, "no voter with a faster disk is known to reach all voters and to serve steadily")}
	}
	next := slices.IndexFunc(faster, func(m *facts.HostedMember) bool {
		return !slices.ContainsFunc(v.LeaderMoves, func(l facts.LeaderMove) bool { return l.From == m.ID && l.Ago < noReturn })
	})
	switch {
	case busy.Reason != "":
		return Decision{Finding: say(reason.LeaderMoveWaits, busy.Message())}
	case !v.LeaderMoveList.Holds():
		return Decision{Finding: say(reason.LeaderMovesUnknown, "")}
	case next < 0:
		return Decision{Finding: say(reason.LeaderDoesNotMoveBack, faster[0].Label())}
	case slices.ContainsFunc(v.LeaderMoves, func(l facts.LeaderMove) bool { return l.Ago < interval }):
		return Decision{Finding: say(reason.LeaderMoveTooEarly, "")}
	}
	return Decision{To: faster[next].ID, Finding: say(reason.LeaderLeavesSlowDisk, faster[next].Label())}
}

// bridge returns the voter that takes over from a leader with a broken link, or nil (rule R21.3). The member at the other end
// cannot serve until then, so this is a repair, and no hold delays it.
func bridge(v *facts.View, leader *facts.HostedMember) *facts.HostedMember {
	if _, cut := v.BrokenLinkOf(v.Leader); !cut {
		return nil
	}
	isolated := gate.IsIsolated(v, leader)
	if !isolated && !leader.IsHealthy() {
		return nil
	}
	return successorWithout(v, leader, func(m *facts.HostedMember) bool {
		_, cut := v.BrokenLinkOf(m.ID)
		// While all voters serve, a failing disk makes a worse leader than the link does.
		return cut && !isolated || v.Fault(m).OfDisk() && v.HealthyVoters == v.Voters
	})
}

// relief returns the voter that takes over from a leader whose disk cannot carry the quorum, or nil (rule R21.3). Such a
// leader delays the reads of all members, so none of them would count, and its host could not be drained. Its own
// reads may time out while it goes on leading.
func relief(v *facts.View, leader *facts.HostedMember) *facts.HostedMember {
	if leader == nil || !leader.Weakness.OfDisk() {
		return nil
	}
	return successorWithout(v, leader, func(m *facts.HostedMember) bool { return m.Weakness.OfDisk() })
}

// successorWithout returns the best successor that is not faulty; nil if there is none.
func successorWithout(v *facts.View, leader *facts.HostedMember, faulty func(*facts.HostedMember) bool) *facts.HostedMember {
	if !gate.HasQuorum(v) || v.Contradiction != "" {
		return nil
	}
	for _, m := range gate.Successors(v, leader) {
		// A restart elsewhere is not waited for: that member may need a leader which it reaches in order to finish.
		if !faulty(m) && (v.Planned() == "" || m.NodeName != v.Planned()) && !mayBeRemoved(v, m) {
			return m
		}
	}
	return nil
}

// mayBeRemoved reports whether the same pass may remove a voter. That removal would be judged as a follower's.
func mayBeRemoved(v *facts.View, m *facts.HostedMember) bool {
	permit, _ := gate.Ask(v, gate.Removal, m)
	return m.Leaves() && permit.Granted()
}

// fasterThan returns the voters whose disks are known not to be slow, and to be much faster than the leader's. The
// fastest is first. An arbiter is never among them: it is a worse leader than a master with a slow disk.
func fasterThan(v *facts.View, leader *facts.HostedMember) []*facts.HostedMember {
	var faster []*facts.HostedMember
	for _, m := range v.SortedMembers {
		if !m.Learner && !gate.IsArbiter(v, m) && m.Syncs.Slow().Fails() && m.Syncs.Worst <= leader.Syncs.Best/factor {
			faster = append(faster, m)
		}
	}
	slices.SortStableFunc(faster, func(a, b *facts.HostedMember) int { return cmp.Compare(a.Syncs.Worst, b.Syncs.Worst) })
	return faster
}
