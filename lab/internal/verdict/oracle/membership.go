package oracle

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

// recent is how long after a fault ended a member may still be unwell of it.
const recent = 20 * time.Second

// voters: how many there were at any time, and that none was removed who was
// needed.
func (j *judge) voters() {
	samples := j.fresh(false)
	if len(samples) == 0 {
		j.unproven("voters never exceed desired + 1", "I3", "members were never seen")
		return
	}
	most, fewest := 0, 0
	start, _ := samples[0].Voters()
	fewest = start
	var above, below, needed, quorum []fault
	ceiling, floor := 0, start
	var before facts.Facts
	for i, f := range samples {
		// The objects of a sample are older than its members, so a lower number may show only in the next reading.
		if next := slices.IndexFunc(samples[i:], func(later facts.Facts) bool { return later.ObjectsAt >= f.MembersAt }); next > 0 {
			if later := samples[i+next]; later.Desired > 0 && later.ObjectsAt-f.MembersAt < time.Second {
				f.Desired = min(f.Desired, later.Desired)
			}
		}
		if f.Desired > 0 {
			// A desired number that was lowered leaves more for a while, one that was
			// raised fewer.
			ceiling, floor = max(ceiling, f.Desired+1), min(floor, f.Desired)
		}
		least := floor
		if j.Start.MinVoters > 0 {
			least = min(least, j.Start.MinVoters)
		}
		voters, _ := f.Voters()
		for _, list := range f.Lists {
			most = max(most, len(list.Voters))
			if ceiling > 0 && len(list.Voters) > ceiling {
				above = append(above, faultAt(times(f.MembersAt), "%d at %s in the list of %s, desired %d", len(list.Voters), seconds(f.MembersAt), list.From, f.Desired))
			}
		}
		fewest = min(fewest, voters)
		if voters < least {
			below = append(below, faultAt(times(f.MembersAt), "%d at %s, at least %d are wanted", voters, seconds(f.MembersAt), least))
		}
		if i > 0 {
			n, q := j.removals(before, f)
			needed, quorum = append(needed, n...), append(quorum, q...)
		}
		before = f
	}
	j.claim("voters never exceed desired + 1", "I3 R5.2", above, fmt.Sprintf("at most %d", most))
	j.claim("voters never drop below what is wanted", "I1 R6.3", below, fmt.Sprintf("at least %d", fewest))
	j.claim("no healthy voter is removed that desired needs", "I1 R6.3", needed, "")
	j.claim("after each removal healthy voters are a quorum", "I1 I5 R6.1", quorum, "")
}

// removals judges what was removed between two samples.
func (j *judge) removals(before, after facts.Facts) (needed, quorum []fault) {
	remaining := map[string]bool{}
	for _, m := range after.Members {
		remaining[m.ID] = true
	}
	voters, healthy := after.Voters()
	// A host that went down between two samples in close succession may have done so after the removal.
	knowable := after.MembersAt
	if after.MembersAt-before.At <= stepGrace {
		knowable = before.At
	}
	// Where no operator runs, the steps do its part.
	byPerson := !j.Start.ByHand && j.byHand(change{lo: before.MembersAt, hi: after.MembersAt})
	for _, m := range before.Members {
		if remaining[m.ID] || !m.Voter {
			continue
		}
		if m.Healthy && after.Desired > 0 && voters < mustRemain(j.Start.Delayed, m.Name, after.Desired) && !byPerson {
			needed = append(needed, faultAt(times(after.MembersAt), "%s at %s, with %d left of %d", label(m), seconds(after.MembersAt), voters, after.Desired))
		}
		// One that is just busy with the change may not have answered in time: it
		// counts as the sample before saw it.
		well := healthy
		for _, other := range after.Members {
			busy := before.Member(other.Name).Healthy && !j.during(history.HostDown, other.Name, knowable, recent)
			if other.Voter && !other.Healthy && (busy || j.servesClient(other, after.MembersAt)) {
				well++
			}
		}
		if well < facts.Quorum(voters) {
			quorum = append(quorum, faultAt(times(after.MembersAt), "%s at %s leaves %d healthy of %d voters", label(m), seconds(after.MembersAt), well, voters))
		}
	}
	return needed, quorum
}

// joining: how members come to vote.
func (j *judge) joining() {
	samples := j.fresh(false)
	if len(samples) == 0 {
		return
	}
	known := map[string]bool{}
	for _, m := range samples[0].Members {
		known[m.ID] = true
	}
	wasLearner, adds := map[string]bool{}, j.adds()
	var uninvited, together, unhooked, unguarded []fault
	before := samples[0]
	promotions := 0
	for i, f := range samples {
		learners := 0
		for _, m := range f.Members {
			switch {
			case m.Learner:
				if !adds[m.ID].held {
					learners++
				}
				wasLearner[m.ID] = true
				known[m.ID] = true
			case !known[m.ID]:
				known[m.ID] = true
				uninvited = append(uninvited, faultAt(times(f.MembersAt), "%s was a voter when it was first seen, at %s", label(m), seconds(f.MembersAt)))
			case wasLearner[m.ID]:
				wasLearner[m.ID] = false
				promotions++
				after, read := readAfter(samples[i:], f.MembersAt)
				sent, _ := j.sentAt(history.PromoteLearner, before.At)
				if why := j.unfit(j.sampleAt(sent), after, m, f.MembersAt); read && why != "" {
					unhooked = append(unhooked, faultAt(times(f.MembersAt), "%s at %s: %s", label(m), seconds(f.MembersAt), why))
				}
				if read && j.lacksGuard(before, m) && j.lacksGuard(after, m) {
					unguarded = append(unguarded, faultAt(times(f.MembersAt), "%s at %s", label(m), seconds(f.MembersAt)))
				}
			}
		}
		// A single node that grows has two (R5.7).
		if voters, _ := f.Voters(); learners > 2 || learners == 2 && (voters > 1 || j.Start.ControlPlanes > 1) {
			together = append(together, faultAt(times(f.MembersAt), "%d at %s", learners, seconds(f.MembersAt)))
		}
		before = f
	}
	j.claim("a member's first vote comes by promotion", "I3 R5.1", uninvited, fmt.Sprintf("%d promotions", promotions))
	j.claim("there is one learner at a time", "R5.1", together, "")
	j.claim("nobody is promoted on a Machine that is deleting or has no hook", "I9 R5.2", unhooked, "")
	j.claim("nobody is promoted without a guard", "I10 R5.2", unguarded, "")
}

// lacksGuard reports whether other nodes have guards, and that of a member has none.
func (j *judge) lacksGuard(f facts.Facts, m facts.Member) bool {
	return !j.Start.ByHand && f.ObjectsProblem == "" && readyGuards(f) > 1 && f.Member(firstMember).ID == "" &&
		!slices.ContainsFunc(f.Guards, func(g facts.Guard) bool { return g.Node == m.Name })
}

// readAfter returns the first of the samples whose objects were read after that
// time, if there is one.
func readAfter(samples []facts.Facts, at time.Duration) (after facts.Facts, read bool) {
	for _, f := range samples {
		if f.ObjectsProblem == "" && f.ObjectsAt >= at {
			return f, true
		}
	}
	return facts.Facts{}, false
}

// unfit says why a member should not have been promoted between two samples: what
// spoke against it was so before and after. A hook can come and be stripped again in between.
func (j *judge) unfit(before, after facts.Facts, m facts.Member, promoted time.Duration) string {
	if before.ObjectsProblem != "" || after.ObjectsProblem != "" {
		return ""
	}
	against := func(f facts.Facts) string {
		if !f.MachinesAtWork() {
			return ""
		}
		for _, machine := range f.Machines {
			if !slices.Contains(machine.Addresses, m.Address) {
				continue
			}
			switch {
			case machine.Deleting:
				return "Machine " + machine.Name + " is deleting"
			case !machine.Hooked && !j.hookWritten(machine.Name, before.ObjectsAt-sampleTime, promoted):
				return "Machine " + machine.Name + " has no hook"
			}
			return ""
		}
		return "it has no Machine"
	}
	if why := against(before); why == against(after) {
		return why
	}
	return ""
}

// hookWritten reports whether the operator patched a Machine between two times.
func (j *judge) hookWritten(machine string, from, to time.Duration) bool {
	return slices.ContainsFunc(j.Requests, func(r history.Request) bool {
		return r.Operator() && r.Granted() && r.Verb == "patch" && r.Resource == "machines" && r.Name == machine && from <= r.At && r.At <= to
	})
}

// withoutFalseVotes returns the samples with Raft's roles. A learner that is listed as a voter since the scenario has
// updated its peer URL is still a learner: etcd before 3.6.12 changes only the list.
func withoutFalseVotes(r history.Recording) []facts.Facts {
	samples, learnedAt, falseVoters := slices.Clone(r.Facts), map[string]time.Duration{}, map[string]bool{}
	for i := range samples {
		f := &samples[i]
		f.Members = slices.Clone(f.Members)
		for j := range f.Members {
			m := &f.Members[j]
			if m.Learner {
				learnedAt[m.ID] = f.MembersAt
			} else if last, learned := learnedAt[m.ID]; learned {
				delete(learnedAt, m.ID)
				falseVoters[m.ID] = falseVoters[m.ID] || slices.ContainsFunc(r.Steps, func(s history.Step) bool {
					return s.From <= f.MembersAt && last <= s.To && strings.Contains(s.Name, "member update")
				})
			}
			if falseVoters[m.ID] {
				m.Learner, m.Voter = true, false
			}
		}
	}
	return samples
}
