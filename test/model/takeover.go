package model

import "slices"

// lateWrite is a write that an operator had decided on, and checked the lease for, when another one took the lease (rule
// R10.8). It may land at any later time, unless its precondition fails then. Removals, promotions and defragmentations
// are open calls instead. A late transfer of leadership is an election, and a late revision a wish for one.
type lateWrite struct {
	pending bool
	kind    moveKind
	slot    uint8
	// value is minAvailable. For a new guard it is 0 if the write is the label of a pod that exists, and 1 if it is the pod.
	value uint8
}

const lateBits = 16

func (s *state) packLate() uint64 {
	var p packer
	p.flag(s.unclaimed)
	p.flag(s.late.pending)
	p.put(uint64(s.late.kind), 5)
	p.put(uint64(s.late.slot), 4)
	p.put(uint64(s.late.value), 5)
	return p.word
}

func (s *state) unpackLate(word uint64) {
	u := unpacker{word}
	s.unclaimed = u.flag()
	s.late = lateWrite{pending: u.flag(), kind: moveKind(u.get(5)), slot: uint8(u.get(4)), value: uint8(u.get(5))}
}

func (l lateWrite) is(kinds ...moveKind) bool { return l.pending && slices.Contains(kinds, l.kind) }

func (l lateWrite) restarts() bool { return l.is(opInstall, opMakeInstaller, opMakeRestarter) }

func (l lateWrite) ofBudget() bool { return l.is(opSetBudget, opDeleteBudget) }

var mayComeLate = []moveKind{
	opAddLearner, opAddHook, opRemoveHook, opCreateGuard, opDeleteGuard, opSetBudget, opDeleteBudget,
	opInstall, opMakeInstaller, opStopInstaller, opMakeRestarter, opStopRestarter,
}

// takeoverMoves gets the writes that the operator could make next. It appends a takeover beside each, and what follows one.
func (w *world) takeoverMoves(s *state, t *truth, c *cores, out []step) []step {
	if w.granted[takeover] == 0 {
		return out
	}
	for j := range len(out) {
		write := out[j]
		late := lateWrite{pending: true, kind: write.kind, slot: uint8(max(write.slot, 0))}
		if late.ofBudget() {
			late.value = write.to.minAvailable
			if s.late.ofBudget() {
				// The budget gets another resourceVersion.
				out[j].to.late = lateWrite{}
			}
		}
		out = w.spend(s, out, takeover, faultTakeover, -1, !s.late.pending && late.is(mayComeLate...), func(n *state) {
			n.late, n.unclaimed = late, true
			if late.restarts() && !c.recordsNoRestart && n.slots[late.slot].member == voter {
				n.slots[late.slot].open |= openRestart
			}
			if late.is(opCreateGuard) && c.createsGuardAtOnce {
				n.late.value = 1
			}
		})
	}
	if s.unclaimed {
		out = w.step(s, out, opClaim, -1, func(n *state) {
			n.unclaimed = false
			if !c.claimsNothing && (s.late.ofBudget() && s.budget || s.late.is(opDeleteGuard)) {
				n.late = lateWrite{}
			}
		})
	}
	if s.late.pending && t.hasQuorum {
		out = w.step(s, out, chanceLateWriteLands, -1, func(n *state) { w.land(n, t) })
	}
	return out
}

// land makes the late write, as far as the API server or etcd accepts it.
func (w *world) land(s *state, t *truth) {
	late := s.late
	s.late = lateWrite{}
	switch c := &s.slots[late.slot]; {
	case late.kind == opSetBudget:
		s.budget, s.minAvailable, s.observed = true, late.value, false
	case late.kind == opDeleteBudget:
		s.budget, s.minAvailable, s.observed, s.allowed, s.enough = false, 0, false, 0, false
	case late.kind == opAddLearner && c.member == noMember && w.etcdAdds(s, t):
		c.member = unstartedLearner
	case late.kind == opAddHook && c.machine == live:
		c.hook = hookPresent
	case late.kind == opRemoveHook:
		c.hook = hookMissing
	case late.kind == opCreateGuard && c.guard == noGuard:
		c.guard = guardPending
	case late.kind == opDeleteGuard:
		c.granted = !c.exposed
		c.deleteGuard()
	case late.kind == opInstall:
		// The write has the whole list of nodes, in which no other one has a target.
		for i := range w.slots {
			other := &s.slots[i]
			other.unreported = other.target != noRevision
			if other.installer == noInstaller {
				other.forgetInstall()
			}
		}
		if c.target == noRevision {
			c.target, c.landed, c.bad = latestRevision, false, s.latestBad
		}
		c.unreported = false
	case late.kind == opMakeInstaller && c.installer == noInstaller && !c.landed:
		c.unreported = c.unreported || c.target == noRevision
		c.target, c.bad, c.installer = latestRevision, s.latestBad, installerRuns
	case late.kind == opStopInstaller:
		c.stopInstall()
	case late.kind == opMakeRestarter && c.restarter == noRestarter && c.moved == servesAtOld:
		c.restarter = restarterRuns
	case late.kind == opStopRestarter && c.restarter == restarterRuns:
		c.restarter = restarterEnds
	}
}

// settleLate drops a write whose object is gone: each names a UID, or a pod's node. The API also refuses a list of nodes in
// which a revision goes back, and a second pod with the name of the one that has installed a revision.
func (s *state) settleLate() {
	c := &s.slots[s.late.slot]
	switch {
	case !s.late.pending, s.late.ofBudget():
	case s.late.is(opAddHook, opRemoveHook):
		if c.machine == noMachine {
			s.late = lateWrite{}
		}
	case *c == slot{}, !c.node && !s.late.is(opAddLearner),
		s.late.is(opDeleteGuard) && c.guard == noGuard,
		s.late.is(opCreateGuard) && s.late.value == 0 && (c.guard != noGuard || c.upkeep == upkeepDrained || c.drain == drained),
		s.late.is(opInstall, opMakeInstaller) && c.current == latestRevision:
		s.late = lateWrite{}
	}
}
