package model

import "github.com/openshift/cluster-etcd-operator/pkg/decide/facts"

// This file has the states in which the last probe and the truth differ. A weak member answers every probe, but its disk
// is too slow for a quorum that needs it. In a world with halfBrokenLinks, a cut link passes every probe too. Only what
// the hosts have measured shows either.

// weakVoters returns the voters that carry no quorum, but for those that have become weak within the last probe period.
func (w *world) weakVoters(s *state) uint16 {
	return w.votersThat(s, func(c *slot) bool { return c.weak && !c.fresh })
}

// weakness is what the host in a slot measures. A weak leader delays the reads of all.
func (w *world) weakness(s *state, t *truth, i int) facts.Weakness {
	switch {
	case !w.measures:
		return ""
	case s.slots[i].weak:
		return facts.WeakSlowDisk
	case !w.follows(s, t, i) || s.slots[i].cut == cutFromPeers:
		return facts.WeakSilent
	case s.slots[t.leader].weak:
		return facts.WeakUnsteady
	}
	return ""
}

// guardProbe is what the probe of a guard gets.
func (w *world) guardProbe(s *state, t *truth, i int) bool {
	return s.slots[i].readyz() && (w.localGuards || w.weakness(s, t, i) == "")
}

func (w *world) weakFaults(s *state, t *truth, i int, out []step) []step {
	c := &s.slots[i]
	return w.spend(s, out, weakening, faultWeakening, i, c.serving() && c.started() && !c.weak, func(n *state) {
		n.slots[i].weak, n.slots[i].fresh = true, c.fresh || t.alive&bit(i) != 0
	})
}

// weakMoves gets past a weak member as the world gets past a cut link.
func (w *world) weakMoves(s *state, i int, out []step) []step {
	c := &s.slots[i]
	if !c.weak {
		return out
	}
	recovers := diskIsRepaired
	if w.fate != linkHeals {
		recovers = chanceDiskRecovers
	}
	if w.fate == hostIsReplaced && !c.fresh && c.machine == live {
		out = w.step(s, out, weakMachineIsDeleted, i, func(n *state) { w.deleteMachine(n, i) })
	}
	return w.step(s, out, recovers, i, func(n *state) { n.slots[i].weak = false })
}
