package model

import (
	"fmt"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// noLeader is the leader while no voter can win an election.
const noLeader = maxSlots

// linkFate says how a world gets past a cut link on its way to the goal. The link can heal in every world.
type linkFate uint8

const (
	linkHeals linkFate = iota
	// hostIsReplaced: healing is no progress. An administrator deletes the Machine at one end, whichever.
	hostIsReplaced
	// linkStays: healing is no progress, the goal may have the link, and a drain of either end is never given up.
	linkStays
)

func (w *world) hasLinks() bool { return w.granted[linkCut] > 0 }

// cutOff returns the slots with which a slot has a cut link, in either direction.
func (w *world) cutOff(s *state, i int) uint16 { return s.slots[i].unreached | w.unreachedBy(s, i) }

func (w *world) anyCut(s *state) bool {
	for i := range w.slots {
		if s.slots[i].unreached != 0 {
			return true
		}
	}
	return false
}

// talksTo returns the slots with which a slot can exchange Raft messages, itself included.
func (w *world) talksTo(s *state, i int) uint16 {
	if w.oneWayWorks {
		return ^(s.slots[i].unreached & w.unreachedBy(s, i))
	}
	return ^w.cutOff(s, i)
}

func (w *world) unreachedBy(s *state, i int) (mask uint16) {
	for j := range w.slots {
		if s.slots[j].unreached&bit(i) != 0 {
			mask |= bit(j)
		}
	}
	return mask
}

// canLead reports whether a slot is one of some voters, and talks to a quorum of them.
func (w *world) canLead(s *state, i int, voters uint16, quorum int) bool {
	return voters&bit(i) != 0 && count(voters&w.talksTo(s, i)) >= quorum
}

// elections returns who may win, if a link is cut and the leader has lost its quorum; 0 if there is no election.
// Without a cut link it does not matter who leads, so one order of succession stands for all.
func (w *world) elections(s *state) uint16 {
	if !w.hasLinks() || !w.anyCut(s) {
		return 0
	}
	t := w.truth(s)
	if t.hasQuorum {
		return 0
	}
	var winners uint16
	for i := range w.slots {
		if w.canLead(s, i, t.alive, t.quorum) {
			winners |= bit(i)
		}
	}
	if winners == 0 {
		return bit(noLeader)
	}
	return winners
}

// commits reports whether some voters are sure to have a leader with a quorum. A new leader is sure only in a quorum
// whose voters all talk to each other, since any other candidate's log may be too short.
func (w *world) commits(s *state, voters uint16, quorum int) bool {
	if !w.anyCut(s) {
		return count(voters) >= quorum
	}
	if w.canLead(s, int(s.leader), voters, quorum) {
		return true
	}
	for group := voters; group != 0; group = (group - 1) & voters {
		all := count(group) == quorum
		for i := 0; all && i < w.slots; i++ {
			all = group&bit(i) == 0 || group&^w.talksTo(s, i) == 0
		}
		if all {
			return true
		}
	}
	return false
}

// linkFaults cuts a link between two hosts. One of them may have no member yet, as if it had come with that link.
func (w *world) linkFaults(s *state, t *truth, out []step) []step {
	if s.left[linkCut] == 0 || s.freshLink != 0 {
		return out
	}
	for i := range w.slots {
		for j := range w.slots {
			a, b := &s.slots[i], &s.slots[j]
			if i == j || a.host != up || b.host != up || a.member == noMember && b.member == noMember || w.cutOff(s, i)&bit(j) != 0 {
				continue
			}
			cut := func(n *state) {
				n.slots[i].unreached |= bit(j)
				n.freshLink, n.leader = bit(i)|bit(j), uint8(t.leader)
			}
			out = w.spend(s, out, linkCut, faultOneWayCut, i, w.oneWay, cut)
			out = w.spend(s, out, linkCut, faultLinkCut, i, i < j, func(n *state) {
				cut(n)
				n.slots[j].unreached |= bit(i)
			})
		}
	}
	return out
}

func (s *state) heal(i, j int) {
	s.slots[i].unreached &^= bit(j)
	s.slots[j].unreached &^= bit(i)
}

func (w *world) linkMoves(s *state, t *truth, d *decisions, out []step) []step {
	if !w.anyCut(s) {
		return out
	}
	if s.freshLink != 0 && t.answered && w.budgetIsSettled(s, d) {
		out = w.step(s, out, linkIsReported, -1, func(n *state) { n.freshLink = 0 })
	}
	heals := linkIsRepaired
	if w.fate != linkHeals {
		heals = chanceLinkHeals
	}
	for i := range w.slots {
		for j := range w.slots {
			if w.cutOff(s, i)&bit(j) == 0 {
				continue
			}
			if i < j {
				out = w.step(s, out, heals, i, func(n *state) { n.heal(i, j) })
			}
			if w.fate == hostIsReplaced && s.freshLink == 0 && s.slots[i].machine == live && s.slots[j].machine == live {
				out = w.step(s, out, cutMachineIsDeleted, i, func(n *state) { w.deleteMachine(n, i) })
			}
		}
	}
	return out
}

// settleLinks drops the links of hosts that are gone.
func (w *world) settleLinks(s *state) {
	var hosts uint16
	for i := range w.slots {
		if host := s.slots[i].host; host == up || host == rebooting {
			hosts |= bit(i)
		} else {
			s.slots[i].unreached = 0
		}
	}
	fresh := false
	for i := range w.slots {
		s.slots[i].unreached &= hosts
		fresh = fresh || s.freshLink&bit(i) != 0 && s.slots[i].unreached&s.freshLink != 0
	}
	if !fresh {
		s.freshLink = 0
	}
}

// withoutFreshLink returns a state as it was before the cut to which the budget has had no time to react.
func (w *world) withoutFreshLink(s *state) *state {
	if s.freshLink == 0 {
		return s
	}
	before := new(*s)
	for i := range w.slots {
		if s.freshLink&bit(i) != 0 {
			before.slots[i].unreached &^= s.freshLink
		}
	}
	return before
}

// listens reports whether the peer port of a member accepts connections at the address that its peers know.
func (c *slot) listens() bool {
	return c.host == up && c.etcd == running && c.cut != withoutData && !c.lostToPeers()
}

// drawLinks adds what each host that runs etcd says about the peer ports of all other members.
func (sc *scene) drawLinks(w *world, s *state) {
	sc.snap.LinksAsked, sc.snap.LeaderMoveList, sc.links = true, facts.True, sc.links[:0]
	for _, from := range sc.snap.Members {
		i := slotOfMember(from.ID)
		a := &s.slots[i]
		for _, to := range sc.snap.Members {
			j := slotOfMember(to.ID)
			b := &s.slots[j]
			if i == j || !a.listens() || a.cut == cutFromOperator {
				continue
			}
			cut := a.unreached&bit(j) != 0 || a.cut == cutFromPeers || b.cut == cutFromPeers
			link := facts.Link{From: from.ID, To: to.ID, Reaches: facts.Known(!cut && b.listens())}
			if cut && b.listens() && s.freshLink != bit(i)|bit(j) {
				link.FailedFor, link.Error = durations[halfMinute], "timeout"
			}
			if w.halfBrokenLinks && a.unreached&bit(j) != 0 && b.listens() {
				link.Weakness = facts.WeakLoss
			}
			sc.links = append(sc.links, link)
		}
	}
	sc.snap.Links = sc.links
}

// moveLeader is a transfer of leadership. It fails unless the leader talks to its successor.
func (w *world) moveLeader(s *state, t *truth, out []step, kind moveKind, to facts.MemberID) []step {
	if to == 0 || t.connected&bit(slotOfMember(to)) == 0 {
		return out
	}
	return w.step(s, out, kind, t.leader, func(n *state) { n.leader = uint8(slotOfMember(to)) })
}

// checkTransfer keeps rule R21.3: a transfer cuts off no voter, except a leader whose Machine is deleting.
func (e *examiner) checkTransfer(s *state, t *truth, m *step) string {
	lost := t.connected &^ e.truth(&m.to).connected
	if s.slots[t.leader].machine == deleting {
		lost &^= bit(t.leader)
	}
	if lost != 0 {
		return "R21.3: a transfer of leadership cuts off " + maskWords(lost)
	}
	return ""
}

// checkNewVote keeps rule R5.2: a learner gets its vote only if it talks to every connected voter that stays.
func (e *examiner) checkNewVote(s *state, t *truth, i int) string {
	stay := t.connected & e.votersThat(s, func(c *slot) bool { return c.machine != deleting })
	if missed := stay &^ e.talksTo(s, i); missed != 0 {
		return fmt.Sprintf("R5.2: %s gets a vote although it does not reach %s", letter(i), maskWords(missed))
	}
	return ""
}
