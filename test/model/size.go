package model

import (
	"fmt"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// configured is the size in the install-config: that of the world, then each of its sizes in turn.
func (w *world) configured(s *state) int {
	if edits := w.granted[resize] - s.left[resize]; edits > 0 {
		return w.sizes[edits-1]
	}
	return w.desired
}

// size is how many voters there should be: a single node grows once three Nodes stay, and never goes back (rule R1.4).
func (w *world) size(s *state) int {
	if n := w.configured(s); n != 1 {
		return n
	}
	staying := 0
	for i := range w.slots {
		if c := &s.slots[i]; c.node && (!w.machineAPI || c.machine == live || c.machine == noMachine && c.member != noMember) {
			staying++
		}
	}
	if s.grown || staying >= 3 {
		return 3
	}
	return 1
}

// machinesWanted is the size, or three if a single node is left at two voters: the administrator follows rule R1.5.
func (w *world) machinesWanted(s *state) int {
	if size := w.size(s); size > 1 || count(w.votersThat(s, func(c *slot) bool { return c.machine == live })) < 2 {
		return size
	}
	return 3
}

// largest is the most voters that the operator may ever have made.
func (w *world) largest(s *state) int {
	most := max(w.size(s), w.desired)
	for _, n := range w.sizes[:w.granted[resize]-s.left[resize]] {
		most = max(most, n)
	}
	return max(most+1, w.voters)
}

// restsAtItsSize reports whether as many members vote, and as many are spare, as these machines should have.
func (w *world) restsAtItsSize(s *state, machines, voters, learners int) bool {
	size := w.size(s)
	limit := size + 1
	switch {
	case size == 1:
		limit = 1
	case size < w.largest(s)-1:
		// A lower number alone removes nobody.
		limit = max(limit, voters)
	}
	return machines >= size && voters == min(machines, limit) && (learners == min(machines-voters, 1) || size == 1 && learners > 0)
}

// checkSecondVote keeps rule R5.7: a single node gets its second vote only to be replaced, or beside a learner that can follow.
func (e *examiner) checkSecondVote(s *state, t *truth, promoted int) string {
	if e.topology != facts.SingleReplica || t.voters != 1 {
		return ""
	}
	for i := range e.slots {
		c := &s.slots[i]
		replaced := c.member == voter && c.machine == deleting && e.size(s) == 1
		follows := i != promoted && c.member == caughtUpLearner && c.serving() && c.guardReady && !c.cordoned() && c.machine != deleting
		if replaced || follows {
			return ""
		}
	}
	return fmt.Sprintf("R5.7: %s gets the second vote, and no third member can follow", letter(promoted))
}
