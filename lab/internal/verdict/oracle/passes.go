package oracle

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// tornLines is how many lines of its record each operator may leave unfinished when it is killed.
const tornLines = 2

// passes compares what the operator says it saw with what was there. What it decided on that is judged by its outcome.
func (j *judge) passes() {
	const text, rules = "passes saw what was there", "I4 R10.1"
	switch {
	case j.Start.ByHand:
	case len(j.Passes) == 0:
		j.unproven(text, rules, "the operator's passes were not recorded")
	case j.TornPasses > tornLines*len(j.operators()):
		j.unproven(text, rules, fmt.Sprintf("%d lines of the operator's record are not whole", j.TornPasses))
	default:
		var wrong []fault
		processes := map[int]bool{}
		for _, p := range j.Passes {
			processes[p.Process] = true
			if why := j.sawOtherwise(p); why != "" {
				wrong = append(wrong, faultAt(times(p.At), "the one of %s: %s", seconds(p.At), why))
			}
		}
		j.claim(text, rules, wrong, fmt.Sprintf("%d passes of %d processes", len(j.Passes), len(processes)))
	}
}

// well: it answered, and is known to have no CORRUPT alarm.
func well(m history.PassMember) bool {
	return m.Started && m.Health == history.HealthGood && history.False(m.Corrupt)
}

// Around a pass, this long before and after it began, members must have been at
// some time as it saw them.
const (
	seenBefore = time.Second
	seenAfter  = 8 * time.Second
)

// longestObservation is what a pass takes whose two tries to list the members, and then its probes, wait for their timeouts.
const longestObservation = 15 * time.Second

// onTheWay reports whether a list is what stands between two changes. Both can happen between two samples. A member that
// only the list has may be an invention, so it does not count.
func onTheWay(before, list, after []string) bool {
	first, second := changedMember(before, list), changedMember(list, after)
	return first != "" && second != "" && (first != second || slices.Contains(before, role(first, true)))
}

// changedMember returns the member that left, joined as a learner or was promoted, if that is all that differs.
func changedMember(from, to []string) string {
	only := func(in, notIn []string) []string {
		return slices.DeleteFunc(slices.Clone(in), func(m string) bool { return slices.Contains(notIn, m) })
	}
	gone, come := only(from, to), only(to, from)
	differs := slices.Concat(gone, come)
	if len(differs) == 0 {
		return ""
	}
	id, _, _ := strings.Cut(differs[0], " ")
	learner, voter := role(id, true), role(id, false)
	if len(gone) == 1 && len(come) == 0 || len(gone) == 0 && slices.Equal(come, []string{learner}) ||
		slices.Equal(gone, []string{learner}) && slices.Equal(come, []string{voter}) {
		return id
	}
	return ""
}

// sawOtherwise compares what a pass saw with what was recorded around it.
func (j *judge) sawOtherwise(pass history.Pass) string {
	if !history.True(pass.Snapshot.MemberList) {
		return ""
	}
	var around []facts.Facts
	until := j.observedBy(pass)
	for _, f := range j.fresh(false) {
		if f.MembersAt >= pass.At-seenBefore && f.At <= until {
			around = append(around, f)
		}
	}
	if len(around) == 0 || around[0].At > pass.At || around[len(around)-1].MembersAt < pass.At+seenAfter/2 || !j.Complete && j.closing() < until {
		// Not all of it was recorded.
		return ""
	}
	roles := func(list []string) string { slices.Sort(list); return strings.Join(list, " ") }
	var saw []string
	for _, m := range pass.Snapshot.Members {
		saw = append(saw, role(string(m.ID), m.Learner))
	}
	var before []string
	alike := false
	for i, f := range around {
		var list []string
		for _, m := range f.Members {
			list = append(list, role(m.ID, m.Learner))
		}
		alike = alike || roles(list) == roles(saw) || i > 0 && onTheWay(before, saw, list)
		before = list
	}
	if !alike {
		return "it saw the members " + roles(saw) + ", which were never these then"
	}
	for _, m := range pass.Snapshot.Members {
		if !well(m) || !j.cutOff(m.Name, pass.At-seenBefore, until) {
			continue
		}
		if !slices.ContainsFunc(around, func(f facts.Facts) bool { return f.Member(m.Name).Healthy || runsUnasked(f, m.Name) }) {
			return "it found " + m.Name + " healthy, which was cut off"
		}
	}
	return ""
}

// runsUnasked reports whether a member's etcd runs at a new address. A sample asks it
// only at the one in the member list, so it says nothing about its health.
func runsUnasked(f facts.Facts, name string) bool {
	addresses := f.NodeNamed(name).Addresses
	return f.Process(name).PID != 0 && len(addresses) > 0 && !slices.Contains(addresses, f.Member(name).Address)
}

// observedBy is when the pass finished observing. One that no other follows for long may still be waiting for etcd. A pass
// that is stopped meanwhile sees the rest when it resumes.
func (j *judge) observedBy(pass history.Pass) time.Duration {
	next := slices.IndexFunc(j.Passes, func(p history.Pass) bool { return p.Process == pass.Process && p.At > pass.At })
	endIfRunningFrom := func(from time.Duration) time.Duration {
		if next < 0 || pass.Overtaken {
			return from + longestObservation
		}
		return min(max(j.Passes[next].At+seenBefore, from+seenAfter), from+longestObservation)
	}
	until := endIfRunningFrom(pass.At)
	for _, i := range j.Intervals {
		stopped := i.What == history.OperatorDown && i.From >= pass.At || j.pausedWithHost(pass, i)
		if pass.Operator != "" || !stopped || i.From > until {
			continue
		}
		if i.To == 0 {
			return j.closing()
		}
		until = max(until, endIfRunningFrom(i.To))
	}
	return until
}

// pausedWithHost reports whether a host was paused, and no pass followed this one until it resumed: the operator ran there.
func (j *judge) pausedWithHost(pass history.Pass, down history.Interval) bool {
	return down.What == history.HostDown && pass.At < down.To &&
		slices.ContainsFunc(j.Steps, func(s history.Step) bool {
			return s.Name == "pause "+down.Subject && s.From <= down.From && down.From <= s.To
		}) &&
		!slices.ContainsFunc(j.Passes, func(p history.Pass) bool { return pass.At < p.At && p.At < down.To })
}

func role(id string, learner bool) string {
	if learner {
		return id + " (learner)"
	}
	return id
}

// cutOff reports whether the scenario had taken the host away for all of that
// time. One that is slow answers at times.
func (j *judge) cutOff(host string, from, to time.Duration) bool {
	slow := slices.ContainsFunc(j.Steps, func(s history.Step) bool { return effectOn(host, s) == faults.Slow })
	return !slow && slices.ContainsFunc(j.Intervals, func(i history.Interval) bool {
		return i.What == history.HostDown && i.Subject == host && i.From <= from && (i.To == 0 || i.To >= to)
	})
}
