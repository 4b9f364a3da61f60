package model

import "github.com/openshift/cluster-etcd-operator/pkg/decide/facts"

// calls is the set of calls about one member that are recorded and got no answer (rule R10.6).
type calls uint8

const (
	openRemoval calls = 1 << iota
	openPromotion
	openDefragmentation
	// landedDefragmentation is recorded like an open one, since its effect proves nothing. It cannot land again.
	landedDefragmentation
	// openRestart is recorded for a target or an installer pod. The write itself is the state's lateWrite.
	openRestart

	callBits = 5
)

// delay is a call that gets no answer: it times out, or the operator crashes after it has recorded the call.
func (w *world) delay(s *state, out []step, kind moveKind, i int, call calls) []step {
	return w.spend(s, out, lateCall, kind, i, s.slots[i].open&call == 0, func(n *state) { n.slots[i].open |= call })
}

// callMoves lands a call at any time, without any check of etcd's: that may have passed long before. Landing is no
// progress, since the call may be lost. The model assumes that none lands after all voters were healthy for long.
func (w *world) callMoves(s *state, t *truth, i int, out []step) []step {
	c := &s.slots[i]
	if c.open&openRemoval != 0 && t.hasQuorum {
		out = w.step(s, out, chanceRemovalLands, i, func(n *state) { n.slots[i].loseMember() })
	}
	if c.open&openPromotion != 0 && t.hasQuorum {
		out = w.step(s, out, chancePromotionLands, i, func(n *state) { n.slots[i].member = voter })
	}
	if c.open&openDefragmentation != 0 && c.serving() {
		out = w.step(s, out, chanceDefragmentationLands, i, func(n *state) {
			n.slots[i].database, n.slots[i].open = defragmenting, c.open&^openDefragmentation|landedDefragmentation
		})
	}
	if c.open != 0 && t.seen == t.voterMask {
		out = w.step(s, out, callsAreRuledOut, i, func(n *state) {
			n.slots[i].open = 0
			if c.open&openRestart != 0 && n.late.restarts() && int(n.late.slot) == i {
				n.late = lateWrite{}
			}
		})
	}
	return out
}

// settleCalls drops the calls that can change nothing any more. A later member in this slot has another ID.
func (c *slot) settleCalls() {
	switch c.member {
	case noMember:
		c.open = 0
	case voter:
		c.open &^= openPromotion
	}
}

func (sc *scene) drawCalls(w *world, s *state) {
	sc.calls = sc.calls[:0]
	for i := range w.slots {
		add := func(which calls, kind facts.CallKind) {
			if s.slots[i].open&which != 0 {
				sc.calls = append(sc.calls, facts.OpenCall{Kind: kind, ClusterID: clusterID, Member: memberID(i)})
			}
		}
		add(openRemoval, facts.CallRemove)
		add(openPromotion, facts.CallPromote)
		add(openDefragmentation|landedDefragmentation, facts.CallDefragment)
		add(openRestart, facts.CallRestart)
	}
	sc.snap.OpenCalls = sc.calls
	if s.unclaimed {
		sc.snap.Unclaimed()
	}
}

// keepQuorum reports whether the voters that stay can commit by themselves, whichever open calls land. A learner
// that gets its vote late does not count among them: etcd does not ask whether it still lives.
func (w *world) keepQuorum(s *state, t *truth, stay uint16) bool {
	var removed, promoted uint16
	stay &^= w.weakVoters(s)
	for i := range w.slots {
		c := &s.slots[i]
		if c.open&openRemoval != 0 && c.member == voter {
			removed |= bit(i)
		}
		if c.open&openPromotion != 0 {
			promoted |= bit(i)
		}
		if c.open&openDefragmentation != 0 {
			stay &^= bit(i)
		}
	}
	for gone := removed; ; gone = (gone - 1) & removed {
		if !w.commits(s, stay&^gone, majority(t.voters+count(promoted)-count(gone))) {
			return false
		}
		if gone == 0 {
			return true
		}
	}
}
