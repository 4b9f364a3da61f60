package gate

import (
	"cmp"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// MayVote objects to the promotion of a learner that would not carry its share of the larger quorum (rule R5.2). It
// must reach the leader and every healthy voter that stays, and be one of a quorum whose voters all reach each other
// (invariant I17).
func MayVote(v *facts.View, learner *facts.HostedMember) reason.Finding {
	q := question{View: v, subject: learner}
	if learner.Weak() != "" {
		return BecauseWeak(q.aboutMember(reason.LearnerCannotCarry), learner)
	}
	voters, _ := q.otherVoters(isHealthy)
	staying, _ := q.otherVoters(func(m *facts.HostedMember) bool { return m.IsHealthy() && (!m.Leaves() || m.ID == v.Leader) })
	other, need := firstUnlinked(v, learner, staying), facts.Quorum(v.Voters+1)
	missing := q.missingLink(append(slices.Clip(voters), learner))
	if missing.Reason != "" {
		// Beside a broken link, the larger quorum may need a voter that is about to go.
		voters, _ = q.otherVoters(q.isUndisturbed)
	}
	if other == nil && !hasClique(v, members{learner}, voters, need) {
		return withOther(q.aboutMember(reason.LearnerWaitsForPeerLink), missing.Other)
	}
	if other != nil {
		return withOther(q.aboutMember(reason.LearnerWaitsForPeerLink), learner.Label()+" and "+other.Label())
	}
	return checkNoOtherCall(v, learner, facts.CallPromote)
}

// Successors returns the voters that may take over from a leader, the best first (rule R21.3). Each is healthy and
// reaches all healthy voters; only a leader that is isolated, or whose Machine is deleting, need not be reached.
func Successors(v *facts.View, leader *facts.HostedMember) []*facts.HostedMember {
	q := question{View: v, subject: leader}
	others, _ := q.otherVoters(isHealthy)
	all := others
	if !leader.Leaves() && !IsIsolated(v, leader) {
		all = append(slices.Clip(others), leader)
	}
	fit := slices.DeleteFunc(slices.Clone(others), func(m *facts.HostedMember) bool { return firstUnlinked(v, m, all) != nil })
	sortMatchingLast := func(matches func(*facts.HostedMember) bool, a, b *facts.HostedMember) int {
		switch x, y := matches(a), matches(b); {
		case x == y:
			return 0
		case x:
			return 1
		}
		return -1
	}
	slices.SortStableFunc(fit, func(a, b *facts.HostedMember) int {
		return cmp.Or(
			sortMatchingLast(func(m *facts.HostedMember) bool { return m.Weakness.OfDisk() }, a, b),
			sortMatchingLast(func(m *facts.HostedMember) bool { return m.Weak() != "" }, a, b),
			sortMatchingLast(func(m *facts.HostedMember) bool { return IsArbiter(v, m) }, a, b),
			sortMatchingLast(func(m *facts.HostedMember) bool { _, broken := v.BrokenLinkOf(m.ID); return broken }, a, b),
			sortMatchingLast(func(m *facts.HostedMember) bool { return m.Syncs.Slow().Holds() }, a, b),
		)
	})
	return fit
}

// IsIsolated reports whether a voter has a broken link to each other healthy voter, and those are a quorum without it.
// A bad network card does that, and may still pass enough heartbeats to prevent an election.
func IsIsolated(v *facts.View, voter *facts.HostedMember) bool {
	others, _ := (&question{View: v, subject: voter}).otherVoters(isHealthy)
	areQuorum := len(others) >= facts.Quorum(v.Voters)
	for _, l := range v.BrokenLinks() {
		others = slices.DeleteFunc(others, func(m *facts.HostedMember) bool { return l.EndsAt(voter.ID) && l.EndsAt(m.ID) })
	}
	return areQuorum && len(others) == 0
}

// IsArbiter reports whether a member runs on an arbiter node, which is small and often far from the others.
func IsArbiter(v *facts.View, m *facts.HostedMember) bool {
	node := cmp.Or(m.Node, v.Node(facts.NodeName(m.Name)))
	return node != nil && node.Arbiter || m.Machine != nil && m.Machine.Arbiter
}

// AnyCanLead reports whether all other healthy voters may take over from a leader, so that an election is safe too.
func AnyCanLead(v *facts.View, leader *facts.HostedMember) bool {
	others, _ := (&question{View: v, subject: leader}).otherVoters(isHealthy)
	return len(Successors(v, leader)) == len(others)
}
