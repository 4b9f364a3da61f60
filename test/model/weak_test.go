package model

import "github.com/openshift/cluster-etcd-operator/pkg/decide/facts"

func measured(w *world)        { w.measures = true }
func halfBrokenLinks(w *world) { w.measures, w.halfBrokenLinks = true, true }

// weakWorlds have hosts that measure. In all other worlds they are of an earlier release, whose guards ask less.
func weakWorlds() []*world {
	return []*world{
		of(3, 3, "a member that stays weak, and drains", 3, faults{weakening: 1, upkeep: 2}, measured, until(linkStays)),
		of(3, 3, "weak members are replaced", 5, faults{weakening: 2}, prompt, measured, until(hostIsReplaced)),
		of(3, 3, "a weak member, a deletion and a drain", 4, faults{weakening: 1, deletion: 1, upkeep: 1}, prompt, measured),
		of(3, 3, "a weak member, a revision and a defragmentation", 3, faults{weakening: 1, revisionWish: 1, fragmentation: 1}, prompt, measured),
		of(3, 3, "a half-broken link that stays, and drains", 3, faults{linkCut: 1, upkeep: 2}, prompt, halfBrokenLinks, until(linkStays)),
		of(3, 3, "a host with a half-broken link is replaced", 4, faults{linkCut: 1}, prompt, halfBrokenLinks, until(hostIsReplaced)),
		of(3, 3, "no operator, a voter that cannot serve, and drains", 3, faults{operatorLoss: 1, peerCut: 1, weakening: 1, upkeep: 2}, prompt, measured),
	}
}

// faultsOfSingleProbes are the rules of the releases that took one answer for a member or a link that works.
var faultsOfSingleProbes = []earlierFault{
	{
		name: "a link that drops large frames passes its probe", granted: faults{linkCut: 1, upkeep: 1}, found: "I10",
		differ: []func(*world){halfBrokenLinks}, putBack: allSeeing(onlyTheLastProbe),
	},
	{
		// It has failed some and closed the budget, but the drain retries.
		name: "a lossy link passes one probe", granted: faults{linkCut: 1, upkeep: 1}, found: "I10",
		differ: []func(*world){halfBrokenLinks}, putBack: allSeeing(func(s *facts.Snapshot) {
			if len(facts.NewView(s).BrokenLinks()) > 0 && s.Budget.MinAvailable == 3 {
				onlyTheLastProbe(s)
			}
		}),
	},
	{
		name: "without an operator, the guard of a voter that has lost its peers stays Ready", found: "I10",
		granted: faults{operatorLoss: 1, peerCut: 1, upkeep: 1}, differ: []func(*world){measured},
		putBack: func(c *cores) { c.localGuards = true },
	},
	{
		name: "an install counts on a weak voter", granted: faults{weakening: 1, revisionWish: 1}, found: "I11",
		differ: []func(*world){measured}, putBack: allSeeing(onlyTheLastProbe),
	},
	{
		name: "a weak learner gets a vote", granted: faults{weakening: 1, deletion: 1}, found: "R21.6",
		differ: []func(*world){measured}, putBack: func(c *cores) { c.sees, c.localGuards = onlyTheLastProbe, true },
	},
}

func onlyTheLastProbe(s *facts.Snapshot) {
	for i := range s.Members {
		s.Members[i].Weakness = ""
	}
	for i := range s.Links {
		if l := &s.Links[i]; l.Weakness != "" {
			*l = facts.Link{From: l.From, To: l.To, Reaches: facts.True}
		}
	}
}
