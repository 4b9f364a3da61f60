package model

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

// operatorMoves appends every write that the operator could do next. Each is judged on the state right before it, and
// each is a move of its own, so a crash, or any move of others, can fall between any two.
func (w *world) operatorMoves(s *state, t *truth, d *decisions, c *cores, out []step) []step {
	// Without links it does not matter who leads, and the transfer before a removal is no move of its own.
	transfers := w.hasLinks() && !c.removesAtOnce && d.membership.MoveLeaderTo != 0
	if transfers {
		out = w.moveLeader(s, t, out, opHandOver, d.membership.MoveLeaderTo)
	}
	if !transfers || d.anyCanLead {
		out = w.changeMembers(s, t, &d.membership, c.removesAtOnce, out)
	}
	out = w.moveLeader(s, t, out, opLeaveCutLink, d.leaderTo)
	for i := range d.hook.Machines {
		out = w.changeHook(s, &d.hook.Machines[i], out)
	}
	out = w.changeGuards(s, &d.guard, c.guardsFirst, out)
	if t.listReadable && s.blind != blindToMembers {
		out = w.changeEndpoints(s, d.membership.Endpoints, out)
	}
	out = w.defragment(s, t, &d.defrag, out)
	out = w.runRestarters(s, &d.rollout, out)
	return w.takeoverMoves(s, t, c, w.changeRevisions(s, &d.rollout, out))
}

func (w *world) changeMembers(s *state, t *truth, d *membership.Decision, movesLeader bool, out []step) []step {
	switch d.Action {
	case membership.UpdatePeerURL:
		i := slotOfMember(d.Member)
		return w.step(s, out, opUpdatePeerURL, i, func(n *state) {
			if n.slots[i].relisted = true; n.slots[i].learns() {
				n.slots[i].member = falseVoter
			}
		})
	case membership.AddLearner:
		i := slotOfNode(d.Node)
		if !w.etcdAdds(s, t) {
			return out
		}
		return w.step(s, out, opAddLearner, i, func(n *state) { n.slots[i].member = unstartedLearner })
	case membership.PromoteLearner:
		i := slotOfMember(d.Member)
		if !w.etcdPromotes(s, t, i) {
			return out
		}
		out = w.delay(s, out, faultLatePromotion, i, openPromotion)
		return w.step(s, out, opPromote, i, func(n *state) { n.slots[i].member = voter })
	case membership.RemoveMember:
		i := slotOfMember(d.Member)
		if !w.etcdRemoves(s, t, i) {
			return out
		}
		out = w.delay(s, out, faultLateRemoval, i, openRemoval)
		return w.step(s, out, opRemove, i, func(n *state) {
			n.slots[i].loseMember()
			if movesLeader && d.MoveLeaderTo != 0 {
				n.leader = uint8(slotOfMember(d.MoveLeaderTo))
			}
		})
	}
	return out
}

func (c *slot) loseMember() {
	c.member = noMember
	if c.cut == withoutData {
		// Nothing is missing for joining anew.
		c.cut = notCut
	}
}

// etcdAdds: what etcd itself asks of adding a learner with its strict check on: a live quorum, and no voter that has been
// unreachable for the last seconds.
func (w *world) etcdAdds(_ *state, t *truth) bool {
	return t.hasQuorum && t.connected == t.voterMask
}

// etcdPromotes: a live quorum, and a learner that has caught up at some time; etcd does not ask whether it still lives.
func (w *world) etcdPromotes(s *state, t *truth, i int) bool {
	return t.hasQuorum && s.slots[i].member == caughtUpLearner
}

// etcdRemoves: a live quorum; and a voter that is up is removed only if the others that are up are a quorum of what remains.
// That check goes by the member list.
func (w *world) etcdRemoves(s *state, t *truth, i int) bool {
	if !t.hasQuorum {
		return false
	}
	listed, connected := t.voters, t.connected
	for j := range w.slots {
		if s.slots[j].member == falseVoter {
			if listed++; w.follows(s, t, j) {
				connected |= bit(j)
			}
		}
	}
	return connected&bit(i) == 0 || count(connected)-1 >= 1+(listed-1)/2
}

func (w *world) changeHook(s *state, v *hook.Verdict, out []step) []step {
	i := slotOfMachine(v.Machine)
	if v.Cordon != "" && w.apiServers {
		out = w.step(s, out, opCordon, i, func(n *state) { n.slots[slotOfNode(v.Cordon)].cordonedByOperator = true })
	}
	switch v.Action {
	case hook.AddHook:
		return w.step(s, out, opAddHook, i, func(n *state) { n.slots[i].hook = hookPresent })
	case hook.RepairHook:
		return w.step(s, out, opRepairHook, i, func(n *state) { n.slots[i].hook = hookPresent })
	case hook.RemoveHook:
		return w.step(s, out, opRemoveHook, i, func(n *state) { n.slots[i].hook = hookMissing })
	}
	return out
}

// changeGuards is the guard's controller. In each pass it first raises the budget if that is to be raised, and touches
// guards only after that: a guard that is ready before the budget has grown would let another one go.
func (w *world) changeGuards(s *state, d *guard.Decision, guardsFirst bool, out []step) []step {
	raises := !guardsFirst && d.Budget == guard.SetBudget && (!s.budget || d.MinAvailable > int(s.minAvailable))
	for j := range d.Pods {
		if raises {
			break
		}
		i := slotOfNode(d.Pods[j].Node)
		switch d.Pods[j].Action {
		case guard.PodCreate:
			out = w.step(s, out, opCreateGuard, i, func(n *state) { n.slots[i].guard = guardPending })
		case guard.PodDelete:
			out = w.step(s, out, opDeleteGuard, i, func(n *state) {
				// Until it is back, a drain of the node asks nobody: the operator has let one through.
				n.slots[i].granted = !s.slots[i].exposed
				n.slots[i].deleteGuard()
			})
		}
	}
	switch d.Budget {
	case guard.SetBudget:
		out = w.step(s, out, opSetBudget, -1, func(n *state) {
			n.budget, n.minAvailable, n.observed = true, uint8(d.MinAvailable), false
		})
	case guard.DeleteBudget:
		out = w.step(s, out, opDeleteBudget, -1, func(n *state) {
			n.budget, n.minAvailable, n.observed, n.allowed, n.enough = false, 0, false, 0, false
		})
	}
	return out
}

// deleteGuard: a working kubelet ends the pod within its grace period, which settle does; else it stays until the node
// is removed.
func (c *slot) deleteGuard() { c.guardDeleting = true }

// changeEndpoints is the endpoints controller.
func (w *world) changeEndpoints(s *state, d membership.Endpoints, out []step) []step {
	if d.Stay {
		return out
	}
	var want uint16
	for i := range w.slots {
		if s.slots[i].member == voter && memberID(i) != d.Without {
			want |= bit(s.addressOf(i))
		}
	}
	return w.step(s, out, opWriteEndpoints, -1, func(n *state) { n.endpoints = want })
}

func (w *world) changeRevisions(s *state, d *rollout.Decision, out []step) []step {
	if s.wanted && d.Create.Allowed {
		out = w.step(s, out, opCreateRevision, -1, func(n *state) { n.newRevision(false) })
		if s.left[badRevision] > 0 {
			out = w.step(s, out, opCreateBadRevision, -1, func(n *state) {
				n.left[badRevision]--
				n.newRevision(true)
			})
		}
	}
	return w.runInstallers(s, d, out)
}

// runInstallers is the installer controller: it makes installer pods where they may run and deletes all others, and gives a
// voter's node its target once no other has one.
func (w *world) runInstallers(s *state, d *rollout.Decision, out []step) []step {
	var answers [maxSlots]rollout.Answer
	for _, p := range d.Install {
		answers[slotOfNode(p.Node)] = p.Answer
	}
	targets := 0
	for i := range w.slots {
		c := &s.slots[i]
		reported := c.target != noRevision && !c.unreported
		if reported {
			targets++
		}
		switch answer := answers[i]; {
		case answer == rollout.MayStart && reported:
			out = w.step(s, out, opStopInstaller, i, func(n *state) { n.slots[i].unreported = true })
		case answer == rollout.MayStart && c.installer == noInstaller, answer == rollout.MayGoOn && c.installer == noInstaller && (!c.landed || c.etcd == noProcess):
			out = w.step(s, out, opMakeInstaller, i, func(n *state) {
				c := &n.slots[i]
				c.target, c.unreported, c.landed, c.bad, c.installer = latestRevision, answer == rollout.MayStart, false, n.latestBad, installerRuns
			})
		case answer != rollout.MayStart && answer != rollout.MayGoOn && (reported || c.installer == installerRuns):
			out = w.step(s, out, opStopInstaller, i, func(n *state) { n.slots[i].stopInstall() })
		}
	}
	if d.Step == rollout.Install && targets == 0 && s.slots[slotOfNode(d.Next)].installer == noInstaller {
		i := slotOfNode(d.Next)
		out = w.step(s, out, opInstall, i, func(n *state) {
			c := &n.slots[i]
			c.target, c.unreported, c.landed, c.bad = latestRevision, false, false, n.latestBad
		})
	}
	return out
}

// stopInstall deletes the installer pod, if there is one, and clears the target.
func (c *slot) stopInstall() {
	c.unreported = c.target != noRevision
	if c.installer == installerRuns {
		c.installer = installerEnds
	}
	if c.installer == noInstaller {
		c.forgetInstall()
	}
}

func (s *state) newRevision(bad bool) {
	s.wanted, s.latestBad = false, bad
	for i := range s.slots {
		c := &s.slots[i]
		if c.current == latestRevision {
			c.current = oldRevision
		}
		if c.target == latestRevision {
			c.target = oldRevision
		}
	}
}

// step appends a move, unless it changes nothing. If an election follows, it appends one for each winner.
func (w *world) step(s *state, out []step, kind moveKind, i int, change func(*state)) []step {
	out = append(out, step{move: move{kind, int8(i)}, to: *s})
	change(&out[len(out)-1].to)
	winners := w.elections(&out[len(out)-1].to)
	if winners == 0 {
		return w.settleLast(s, out)
	}
	before, out := out[len(out)-1], out[:len(out)-1]
	for winner := range noLeader + 1 {
		if winners&bit(winner) != 0 {
			before.to.leader = uint8(winner)
			out = w.settleLast(s, append(out, before))
		}
	}
	return out
}

func (w *world) settleLast(s *state, out []step) []step {
	to := &out[len(out)-1].to
	w.settle(to)
	if w.prompt {
		w.hasten(to)
	}
	if *to == *s {
		return out[:len(out)-1]
	}
	return out
}
