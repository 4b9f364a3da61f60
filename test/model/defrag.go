package model

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/defrag"
)

// databaseState is that of a voter's database.
type databaseState uint8

const (
	dense databaseState = iota
	fragmented
	// requested: the operator has asked for a defragmentation, and the member still answers. Only the lock shows it to others.
	requested
	// defragmenting: the member answers nothing.
	defragmenting
)

// defragment is the controller. It may give the lock back while the member is still away: its request times out, or it crashes.
func (w *world) defragment(s *state, t *truth, d *defrag.Decision, out []step) []step {
	switch i := slotOfMember(d.Member); {
	case d.Step == defrag.MoveLeader:
		return w.moveLeader(s, t, out, opMoveLeader, d.MoveLeaderTo)
	case d.Step == defrag.Defragment:
		out = w.delay(s, out, faultLateDefragmentation, i, openDefragmentation)
		return w.step(s, out, opDefragment, i, func(n *state) { n.locked, n.slots[i].database = uint8(i+1), requested })
	case s.locked != 0 && s.slots[s.locked-1].database != requested:
		return w.step(s, out, opUnlock, -1, func(n *state) { n.locked = 0 })
	}
	return out
}

func (w *world) databaseMoves(s *state, i int, out []step) []step {
	switch s.slots[i].database {
	case requested:
		return w.step(s, out, defragmentationBegins, i, func(n *state) { n.slots[i].database = defragmenting })
	case defragmenting:
		return w.step(s, out, defragmentationEnds, i, func(n *state) { n.slots[i].database = dense })
	}
	return out
}

// holdsLock returns the member that the operator has taken, or else one that says that it defragments; -1 for none.
func (s *state) holdsLock() int {
	if s.locked != 0 {
		return int(s.locked) - 1
	}
	return slices.IndexFunc(s.slots[:], saysThatItDefragments)
}

func saysThatItDefragments(c slot) bool { return c.database == defragmenting && c.node && c.ready }

// checkLock keeps rules R18.1 and R18.2.
func (e *examiner) checkLock(s *state, t *truth, m *step) string {
	if m.kind == opDefragment {
		switch {
		case t.connected&^e.going(s)&^e.unheld(s) != t.voterMask:
			return "R18.2: a member is defragmented while a voter is away, or about to be"
		case !e.keepQuorum(s, t, t.alive&^bit(int(m.slot))):
			return "R21.1: a member is defragmented although the others cannot do without it"
		case int(m.slot) == t.leader:
			return "R18.1: the leader is defragmented"
		}
	}
	taken := s.locked != 0 && s.slots[s.locked-1].database >= requested
	if !taken && !slices.ContainsFunc(s.slots[:], saysThatItDefragments) {
		return ""
	}
	switch m.kind {
	case opAddLearner, opPromote, opRemove:
		return "R18.2: the member list changes beside a defragmentation"
	case opInstall:
		return "R18.2: an install begins beside a defragmentation"
	case opDeleteGuard, upkeepEvictsGuard, drainEvictsGuard:
		if t.connected&bit(int(m.slot)) != 0 && s.asked(int(m.slot)) && s.slots[m.slot].guardReady {
			return "R18.2: a drain passes beside a defragmentation"
		}
	}
	return ""
}
