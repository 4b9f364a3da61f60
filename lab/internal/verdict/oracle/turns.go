package oracle

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

const (
	// wakeGrace is how long an operator that was stopped may go on looking and deciding:
	// for the 10 s in which a lease can be renewed it tries that before it ends.
	wakeGrace = 15 * time.Second
	// wakeRecordLag is how late the recording may note that an operator
	// has resumed.
	wakeRecordLag = time.Second
)

// operators are those that recorded passes.
func (j *judge) operators() []string {
	names := map[string]bool{}
	for _, p := range j.Passes {
		names[p.Operator] = true
	}
	return sortedKeys(names)
}

// findLate finds passes of processes whose turn was over: another one had made some
// after them. A process that leads no more ends, and never leads again.
func (j *judge) findLate() map[int]bool {
	late, over := map[int]bool{}, map[int]bool{}
	leads := 0
	for i, p := range j.Passes {
		switch {
		case over[p.Process]:
			late[i] = true
		case p.Process != leads:
			over[leads] = true
			leads = p.Process
		}
	}
	return late
}

// led reports whether the operator that made that pass had the lead still at that
// time, by who made passes.
func (j *judge) led(pass int, at time.Duration) bool {
	if j.late[pass] {
		return false
	}
	for i := pass + 1; i < len(j.Passes) && j.Passes[i].At < at; i++ {
		if j.Passes[i].Operator != j.Passes[pass].Operator && !j.late[i] {
			return false
		}
	}
	return true
}

// unled reports whether nobody may have led because of what the scenario did to the
// operator that the lab keeps running, now or lately. Another one may have taken over.
func (j *judge) unled(at time.Duration) bool {
	if j.restored && at < j.Facts[0].At+restartGrace {
		// Without an API server its lease has ended.
		return true
	}
	if j.awayWithHost(at) {
		return true
	}
	if !j.during(history.OperatorDown, "", at, restartGrace) && !j.during(history.Intercepted, "", at, restartGrace) {
		return false
	}
	for i, p := range slices.Backward(j.Passes) {
		if p.At <= at && !j.late[i] {
			return p.Operator == ""
		}
	}
	return true
}

// awayWithHost reports whether the operator's host is paused or cut off, or lately was, and no other process has made a pass since.
func (j *judge) awayWithHost(at time.Duration) bool {
	leader := func(at time.Duration) int {
		for _, p := range slices.Backward(j.Passes) {
			if p.At <= at {
				return p.Process
			}
		}
		return 0
	}
	return slices.ContainsFunc(j.Intervals, func(i history.Interval) bool {
		return i.WithOperator && i.From <= at && (i.To == 0 || at <= i.To+restartGrace) && leader(at) == leader(i.From)
	})
}

// turns: of several operators one decides and acts, and one that leads no more does
// not change the member list.
func (j *judge) turns() {
	const text = "one operator acts at a time"
	operators := j.operators()
	if len(operators) < 2 {
		return
	}
	var faults []fault
	for i, p := range j.Passes {
		if j.late[i] && !j.wokeUp(p) {
			faults = append(faults, faultAt(times(p.At), "%s made a pass at %s, after another one had led", operatorName(p.Operator), seconds(p.At)))
		}
	}
	changes := 0
	for _, c := range j.findChanges() {
		if c.byHand || c.decided == nil {
			continue
		}
		changes++
		i := slices.IndexFunc(j.Passes, func(p history.Pass) bool { return p.Process == c.decided.Process && p.Number == c.decided.Number })
		if !j.led(i, c.sent) {
			faults = append(faults, faultAt(times(c.decided.At, c.hi), "%s, which only %s had decided, at %s, and another one led since", c, operatorName(c.decided.Operator), seconds(c.decided.At)))
		}
	}
	var names []string
	for _, name := range operators {
		names = append(names, operatorName(name))
	}
	j.claim(text, "R10.4 I6", faults, fmt.Sprintf("%s; %d changes of the member list", strings.Join(names, " and "), changes))
	j.assume("that hooks, guards and the budget were written by the operator that led: the API server does not tell them apart")
}

func operatorName(name string) string {
	if name == "" {
		return "the lab's operator"
	}
	return "operator " + name
}

// wokeUp reports whether the scenario had stopped whoever made the pass, and let it go
// on a moment ago.
func (j *judge) wokeUp(p history.Pass) bool {
	return p.Operator == "" && slices.ContainsFunc(j.Intervals, func(i history.Interval) bool {
		return i.What == history.OperatorDown && i.To != 0 && p.At >= i.To-wakeRecordLag && p.At <= i.To+wakeGrace
	})
}

// fenceTime is how long a write may be on its way after the operator has checked its lease.
const fenceTime = 5 * time.Second

// deposed: once the operator of a later pod writes, that of an earlier one does not, unless a fault has held its write up.
func (j *judge) deposed() {
	var faults []fault
	// holder has last written the Lease, and writer is the last holder that has written anything else.
	var holder, writer string
	deposedAt := map[string]time.Duration{}
	for _, r := range j.Requests {
		if !r.Operator() || r.Pod == "" || !r.Granted() || r.Resource == "events" {
			continue
		}
		since, deposed := deposedAt[r.Pod]
		switch {
		case r.Resource == "leases":
			holder = r.Pod
			delete(deposedAt, r.Pod)
		case r.Pod == holder && r.Pod != writer:
			deposedAt[writer], writer = r.At, r.Pod
		case deposed && r.At > since+fenceTime && !j.mayHaveDelayed(since, r.At):
			faults = append(faults, faultAt(times(since, r.At), "pod %s: %s %s %s at %s", r.Pod, r.Verb, r.Resource, r.Name, seconds(r.At)))
		}
	}
	if len(deposedAt) > 1 {
		j.claim("a deposed operator stops writing", "R10.8", faults, "")
	}
}

// mayHaveDelayed reports whether a fault between two times can have held up a request of the operator.
func (j *judge) mayHaveDelayed(from, to time.Duration) bool {
	return slices.ContainsFunc(j.Intervals, func(i history.Interval) bool {
		return i.What != history.HookStripped && i.What != history.MachineForced && i.From <= to && (i.To == 0 || from <= i.To+fenceTime)
	})
}
