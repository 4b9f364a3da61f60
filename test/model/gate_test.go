package model

import (
	"slices"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

func oneWay(w *world)      { w.oneWay = true }
func oneWayWorks(w *world) { w.oneWay, w.oneWayWorks = true, true }

func until(fate linkFate) func(*world) {
	return func(w *world) { w.fate = fate }
}

// removalIsOpen starts after a voter that was taken for dead has come back, while its removal got no answer.
func removalIsOpen(w *world) {
	w.begins = "a removal is open"
	w.start = func(s *state) {
		s.slots[1].open, s.minAvailable = openRemoval, uint8(w.voters)
		w.compute(s)
	}
}

// oneVoterIsFalse starts where an earlier release has updated a learner, and then removed the voter that it replaced.
func oneVoterIsFalse(w *world) {
	w.start = func(s *state) {
		s.slots[2].member, s.minAvailable = falseVoter, uint8(w.voters)
		w.compute(s)
	}
}

// everyFeature grants n of each fault that makes somebody ask the gate, or that the gate must know of.
func everyFeature(n uint8) faults {
	return faults{
		revisionWish: n, fragmentation: n, newAddress: n, dataLoss: n, deletion: n, upkeep: n, guardChange: n, holding: n,
		linkCut: n, lateCall: n, followedAdvice: n,
	}
}

// everything lets any few of them meet.
func everything(name string, most int) *world {
	w := of(3, 3, name, 4, everyFeature(1), prompt)
	w.most = most
	return w
}

// gateWorlds have cut links, late calls and new addresses. The first has everything.
func gateWorlds() []*world {
	return []*world{
		everything("everything, any two", 2),

		of(3, 3, "a link that stays cut, and drains", 3, faults{linkCut: 1, upkeep: 2}, oneWay, until(linkStays)),
		of(3, 3, "a link that works one way, and drains", 3, faults{linkCut: 1, upkeep: 2}, prompt, oneWayWorks, until(linkStays)),
		of(3, 3, "a host with a cut link is replaced", 4, faults{linkCut: 1}, prompt, oneWay, until(hostIsReplaced)),
		of(3, 3, "a link that stays cut, and a deletion", 4, faults{linkCut: 1, deletion: 1}, prompt, until(hostIsReplaced)),
		of(3, 3, "a link that stays cut, and a revision", 4, faults{linkCut: 1, revisionWish: 1}, prompt, until(hostIsReplaced)),
		of(3, 3, "a link that stays cut, and a new address", 4, faults{linkCut: 1, newAddress: 1}, prompt, until(hostIsReplaced)),
		of(3, 3, "a link that stays cut, and lost data", 4, faults{linkCut: 1, dataLoss: 1}, prompt, until(hostIsReplaced)),
		of(3, 3, "a cut link, a drain and a revision", 3, faults{linkCut: 1, upkeep: 1, revisionWish: 1}, prompt),
		of(3, 3, "a cut link, a hold and a revision", 3, faults{linkCut: 1, holding: 1, revisionWish: 1}, prompt),
		of(3, 3, "a cut link, a drain and a deletion", 4, faults{linkCut: 1, upkeep: 1, deletion: 1}, prompt),
		of(3, 3, "two cut links and a deletion", 4, faults{linkCut: 2, deletion: 1}, prompt),
		of(3, 3, "unknown links, a drain and a revision", 3, faults{linkCut: 1, upkeep: 1, revisionWish: 1, blinding: 1},
			prompt, blind(blindToLinks)),
		of(5, 5, "five voters, cut links and a drain", 5, faults{linkCut: 2, upkeep: 1}, prompt),

		of(3, 3, "a late call, a defragmentation and a drain", 3, faults{lateCall: 1, fragmentation: 1, upkeep: 1, blinding: 1},
			prompt, blind(blindToCalls)),
		of(3, 3, "a late call, a deletion and a revision", 4, faults{lateCall: 1, deletion: 1, revisionWish: 1}, prompt),
		of(3, 3, "a late call, a deletion and a drain", 4, faults{lateCall: 1, deletion: 1, upkeep: 1}, prompt),
		of(3, 3, "an open removal, a drain and a revision", 3, faults{upkeep: 1, revisionWish: 1}, prompt, removalIsOpen),
		of(3, 3, "late calls and lost data", 3, faults{lateCall: 2, dataLoss: 2}, prompt),
		of(1, 3, "a late call while one voter grows, and a drain", 3, faults{lateCall: 1, upkeep: 1}, prompt),

		of(3, 3, "new addresses and a drain", 3, faults{newAddress: 2, upkeep: 1}),
		of(3, 3, "a new address during a replacement", 4, faults{newAddress: 1, deletion: 1}, prompt),
		of(3, 3, "a false voter during a replacement, and a drain", 4, faults{learnerUpdate: 1, deletion: 1, upkeep: 1}, prompt),
		of(3, 3, "a false voter, unconfirmed votes and a drain", 4, faults{learnerUpdate: 1, deletion: 1, upkeep: 1, blinding: 1},
			prompt, blind(blindToVotes)),
		of(3, 3, "a false voter, unconfirmed votes and a revision", 3, faults{revisionWish: 1, blinding: 1},
			prompt, oneVoterIsFalse, blind(blindToVotes)),
		of(3, 3, "a false voter beside two voters, a drain and a revision", 3, faults{upkeep: 1, revisionWish: 1}, prompt, oneVoterIsFalse),
	}
}

// checkPurposes fails for a purpose of the gate that has no move, or whose move this world never takes.
func checkPurposes(t *testing.T, x *exploration) {
	for _, purpose := range gate.Purposes {
		if x.carriedOut[purpose] == 0 {
			t.Errorf("world %q never takes a member away for the purpose %s", x.name, purpose)
		}
	}
	t.Logf("moves with the gate's permission in world %q: %v", x.name, x.carriedOut)
}

// faultsBeforeTheGate are rules of releases that knew neither links nor open calls, and rules that the gate once lacked.
var faultsBeforeTheGate = []earlierFault{
	{
		name: "an install ignores links", granted: faults{linkCut: 1, revisionWish: 1}, found: "I11",
		putBack: seeingRollout(withoutLinks),
	},
	{
		name: "a promotion ignores links", granted: faults{linkCut: 1, deletion: 1}, found: "R5.2",
		putBack: seeing(func(s *facts.Snapshot) {
			// A learner without a link to the leader falls behind, which has always been noticed.
			s.Links = slices.DeleteFunc(slices.Clone(s.Links), func(l facts.Link) bool { return l.From != s.Leader && l.To != s.Leader })
			s.LinksAsked = false
		}),
	},
	{
		name: "a removal ignores links, and follows the transfer at once", granted: faults{linkCut: 1, deletion: 1},
		found: "I1: a healthy voter",
		putBack: func(c *cores) {
			c.removesAtOnce = true
			c.membership = func(s facts.Snapshot) membership.Decision {
				d := membership.DecideView(facts.NewView(&s))
				withoutLinks(&s)
				if old := membership.DecideView(facts.NewView(&s)); old.Action == membership.RemoveMember {
					return old
				}
				return d
			}
		},
	},
	{
		name: "the budget ignores links", granted: faults{linkCut: 1, upkeep: 1}, found: "I10",
		putBack: allSeeing(withoutLinks),
	},
	{
		name: "the restart for a new address asks only whether all voters answer", granted: faults{newAddress: 1, upkeep: 1},
		found: "I11", putBack: restartingIfAllAnswer,
	},
	{
		name: "the restart for a new address ignores a hold", granted: faults{newAddress: 1, holding: 1},
		found: "R20.2", putBack: restartingIfAllAnswer,
	},
	{
		name: "the peer URL of a learner is updated", granted: faults{newAddress: 1, deletion: 1}, found: "R5.5",
		putBack: func(c *cores) {
			c.membership = func(s facts.Snapshot) membership.Decision {
				d := membership.DecideView(facts.NewView(&s))
				if d.Reason == reason.RemovingMovedLearner {
					d.Action, d.PeerURL = membership.UpdatePeerURL, newPeerURLs[slotOfMember(d.Member)][0]
				}
				return d
			}
		},
	},
	{
		name: "a false voter replaces a real one", granted: faults{learnerUpdate: 1, deletion: 1}, found: "I1: a healthy voter",
		putBack: seeing(func(s *facts.Snapshot) {
			believeTheList(s)
			// The endpoints and the API servers would follow the list too.
			s.Endpoints, s.APIServers = nil, facts.False
			for _, m := range s.Members {
				s.Endpoints = append(s.Endpoints, m.PeerAddresses...)
			}
		}),
	},
	{
		name: "the budget counts a false voter", granted: faults{upkeep: 1}, differ: []func(*world){oneVoterIsFalse}, found: "I10",
		putBack: func(c *cores) {
			c.guard = func(s facts.Snapshot) guard.Decision {
				s.Members = slices.Clone(s.Members)
				believeTheList(&s)
				return guard.DecideView(facts.NewView(&s))
			}
		},
	},
	{
		name: "a hold yields as soon as a voter is down", granted: faults{holding: 1, revisionWish: 1, linkCut: 1}, found: "R20.3",
		putBack: seeingRollout(func(s *facts.Snapshot) {
			s.Members = slices.Clone(s.Members)
			for i := range s.Members {
				s.Members[i].UnhealthyFor *= 1000
			}
		}),
	},
	{
		name: "an open defragmentation is ignored", granted: faults{lateCall: 1, fragmentation: 1, upkeep: 1}, found: "I10",
		putBack: ignoring(facts.CallDefragment),
	},
	{
		name: "an open promotion is ignored", granted: faults{lateCall: 1, deletion: 1, revisionWish: 1}, found: "I11",
		putBack: ignoring(facts.CallPromote),
	},
	{
		name: "an open removal is ignored", granted: faults{upkeep: 1}, differ: []func(*world){removalIsOpen}, found: "I10",
		putBack: ignoring(facts.CallRemove),
	},
	{
		name: "a voter that misses only the leader is down anyway", granted: faults{linkCut: 1, upkeep: 1, revisionWish: 1},
		found: "I11", putBack: seeingRollout(func(s *facts.Snapshot) {
			s.Links = slices.Clone(s.Links)
			for i, l := range s.Links {
				if s.Members[slices.IndexFunc(s.Members, func(m facts.Member) bool { return m.ID == l.To })].Health != facts.Healthy {
					s.Links[i].Reaches = facts.False
				}
			}
		}),
	},
}

var brokenGates = []earlierFault{
	{
		name: "one direction of a link is enough", granted: faults{linkCut: 1, upkeep: 1}, differ: []func(*world){oneWay}, found: "I10",
		putBack: allSeeing(func(s *facts.Snapshot) {
			for i, l := range s.Links {
				if slices.Contains(s.Links, facts.Link{From: l.To, To: l.From, Reaches: facts.True}) {
					s.Links[i] = facts.Link{From: l.From, To: l.To, Reaches: facts.True}
				}
			}
		}),
	},
	{
		name: "an unknown link works", granted: faults{linkCut: 1, revisionWish: 1, blinding: 1}, found: "I4",
		differ:  []func(*world){blind(blindToLinks)},
		putBack: allSeeing(func(s *facts.Snapshot) { s.LinksAsked = false }),
	},
	{
		name: "leadership goes to a voter with a cut link", granted: faults{linkCut: 1, deletion: 1}, found: "R21.3",
		putBack: deciding(func(s *facts.Snapshot, d *membership.Decision) {
			if d.MoveLeaderTo != 0 && s.Linked(memberID(1), memberID(2)).Fails() {
				d.MoveLeaderTo = memberID(1)
			}
		}),
	},
	{
		name: "no drain passes beside a cut link", granted: faults{linkCut: 1, upkeep: 1}, found: "L3",
		differ: []func(*world){until(linkStays)},
		putBack: func(c *cores) {
			c.guard = func(s facts.Snapshot) guard.Decision {
				s.Budget.Observed = false
				return guard.DecideView(facts.NewView(&s))
			}
		},
	},
	{
		name: "a voter behind a cut link is advised to be destroyed", granted: faults{linkCut: 1, followedAdvice: 1}, found: "R9.7",
		putBack: allSeeing(withoutLinks),
	},
}

func withoutLinks(s *facts.Snapshot) { s.Links, s.LinksAsked = nil, false }

func allSeeing(change func(*facts.Snapshot)) func(*cores) {
	return func(c *cores) { c.sees = change }
}

func believeTheList(s *facts.Snapshot) {
	for i := range s.Members {
		if m := &s.Members[i]; m.FalseVoter {
			m.Learner, m.FalseVoter = false, false
		}
	}
}

func ignoring(kind facts.CallKind) func(*cores) {
	return allSeeing(func(s *facts.Snapshot) {
		s.OpenCalls = slices.DeleteFunc(s.OpenCalls, func(c facts.OpenCall) bool { return c.Kind == kind })
	})
}

// restartingIfAllAnswer restarts the first voter with an old address as soon as all voters are healthy.
var restartingIfAllAnswer = rolling(func(s *facts.Snapshot, d *rollout.Decision) {
	v := facts.NewView(s)
	i := slices.IndexFunc(v.SortedMembers, func(m *facts.HostedMember) bool { return m.OldAddress })
	if i >= 0 && v.HealthyVoters == v.Voters {
		node := v.SortedMembers[i].NodeName
		why := reason.Finding{Reason: reason.RestartingAtNewAddress, Subject: string(node)}
		d.Restart = rollout.NodePermission{Node: node, Answer: rollout.MayStart, Finding: why}
	}
})
