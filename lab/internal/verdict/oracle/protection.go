package oracle

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

const (
	// hookGrace is how long a Machine may be without the hook.
	hookGrace = 30 * time.Second
	// evictionLookBack is how fresh the samples before an eviction must be to judge it.
	evictionLookBack = 5 * time.Second
	// readinessGrace is how long it may take until a member that went away is
	// counted: probes, and a Node that has to be found dead.
	readinessGrace = 40 * time.Second
	// restartGrace is what an operator needs to be back after it was down: the
	// lease of its predecessor has to end.
	restartGrace = 45 * time.Second
)

// readinessGrace is longer by as much as Kubernetes takes longer to find a Node dead.
func (j *judge) readinessGrace() time.Duration {
	if j.Start.DefaultNodeMonitor {
		return readinessGrace + (50-16)*time.Second
	}
	return readinessGrace
}

// machineKey distinguishes a Machine from a later one with its name.
func machineKey(m facts.Machine) string { return m.Name + " " + m.UID }

// hooks: the hook as the rules say.
func (j *judge) hooks() {
	hadHook, deletingWithout, bare := map[string]bool{}, map[string]bool{}, newLasting(hookGrace)
	var early, regained, missing []fault
	found, adds := map[string]bool{}, j.adds()
	for _, f := range j.fresh(true) {
		for _, machine := range f.Machines {
			if !machine.ControlPlane() {
				continue
			}
			key := machineKey(machine)
			byScenario := j.ever(history.HookStripped, machine.Name, f.MembersAt) || j.ever(history.MachineForced, machine.Name, f.MembersAt)
			down := j.writesPrevented(f.At) || j.Start.ByHand
			if bare.observe(key, f.At, !machine.Deleting && !machine.Hooked && !byScenario && !down && f.MachinesAtWork()) {
				missing = append(missing, faultAt(times(f.At), "%s had none for %s at %s", machine.Name, hookGrace, seconds(f.At)))
			}
			if machine.Deleting && machine.Hooked && deletingWithout[key] {
				regained = append(regained, faultAt(times(f.At), "%s at %s", machine.Name, seconds(f.At)))
			}
			// The members were read after the Machine: whoever is still one was one when
			// the hook was gone.
			on := slices.DeleteFunc(f.MembersOn(machine), func(m facts.Member) bool { return m.Learner && j.deletedMeanwhile(adds[m.ID], machine.Name) })
			if machine.Deleting && !machine.Hooked && hadHook[key] && len(on) > 0 && !byScenario && !found[key] {
				found[key] = true
				early = append(early, faultAt(times(f.At), "%s at %s, when %s was still a member", machine.Name, seconds(f.At), label(on[0])))
			}
			deletingWithout[key] = machine.Deleting && !machine.Hooked
			hadHook[key] = hadHook[key] || machine.Hooked
		}
	}
	j.claim("a deleting Machine keeps the hook while it hosts a member", "I8 R4.4", early, "")
	j.claim("a deleting Machine never gains the hook", "I8 R4.3", regained, "")
	if !j.Start.ByHand {
		const carries = "every live control-plane Machine carries the hook"
		// An API server that takes seconds for each answer keeps hooks away as well.
		certain := slices.DeleteFunc(slices.Clone(missing), func(f fault) bool {
			return len(j.Gaps(max(f.at[0]-hookGrace, 0), f.at[0], longestGap)) > 0
		})
		if len(missing) > 0 && len(certain) == 0 {
			j.strained(carries, missing[0].text, missing[0].at...)
		} else {
			j.claim(carries, "R4.1", certain, "")
		}
	}
}

// guards: the disruption budget protects the quorum.
func (j *judge) guards() {
	grows := slices.ContainsFunc(j.fresh(true), func(f facts.Facts) bool { return f.Desired > 1 })
	if j.Start.ByHand || j.Start.ControlPlanes == 1 && !grows {
		return
	}
	const protects = "the budget never allows an eviction that quorum cannot bear"
	bear := newLasting(j.readinessGrace())
	var unbearable []fault
	seen := false
	for _, f := range j.fresh(true) {
		seen = seen || f.Budget.Exists
		voters, healthy := f.Voters()
		allowed := 0
		if f.Budget.Current {
			allowed = f.Budget.DisruptionsAllowed
		}
		if bear.observe("", f.At, allowed > 0 && healthy-allowed < facts.Quorum(voters) && !j.readOnly(f.At)) {
			unbearable = append(unbearable, faultAt(times(f.At), "at %s it has allowed %d for %s, with %d healthy of %d voters", seconds(f.At), allowed, j.readinessGrace(), healthy, voters))
		}
	}
	if !seen {
		j.unproven(protects, "I10 R7.2", "there was never a budget")
		return
	}
	j.claim(protects, "I10 R7.2", unbearable, "")
	evictions := j.guardEvictions()
	evidence := fmt.Sprintf("%d granted, to anybody", len(evictions))
	if !j.EvictionsWritten {
		evidence = fmt.Sprintf("%d granted to the scenario", len(evictions))
		j.assume("that nobody but the scenario evicted a guard: the API server did not write evictions down")
	}
	j.claim("no eviction leaves fewer healthy voters than a quorum", "I10", j.fatalEvictions(evictions), evidence)
}

// eviction is one of a guard that was granted.
type eviction struct {
	at  time.Duration
	pod string
	by  string
}

const (
	guardNamespace = "openshift-etcd"
	guardPrefix    = "etcd-guard-"
)

// guardEvictions are those that the API server wrote down; where it did not, those
// that the scenario asked for.
func (j *judge) guardEvictions() []eviction {
	var all []eviction
	add := func(at time.Duration, namespace, pod, by string) {
		if namespace == guardNamespace && strings.HasPrefix(pod, guardPrefix) {
			all = append(all, eviction{at, pod, by})
		}
	}
	if j.EvictionsWritten {
		for _, r := range j.Requests {
			if r.Eviction() && r.Granted() {
				add(r.At, r.Namespace, r.Name, r.User)
			}
		}
		return all
	}
	for _, e := range j.Evictions {
		add(e.At, e.Namespace, e.Pod, "the scenario")
	}
	return all
}

// fatalEvictions are those by which quorum lost a vote that it had needed for as long as readiness takes.
func (j *judge) fatalEvictions(evictions []eviction) (fatal []fault) {
	samples := j.fresh(true)
	for _, e := range evictions {
		before := samplesReadWithin(samples, e.at-evictionLookBack, e.at)
		if len(before) == 0 || before[len(before)-1].At-before[0].At < evictionLookBack/2 {
			// Not seen long enough to say.
			continue
		}
		last := before[len(before)-1]
		guard := slices.IndexFunc(last.Guards, func(g facts.Guard) bool { return g.Name == e.pod })
		if guard < 0 || !last.Guards[guard].Ready || last.Guards[guard].Deleting || j.deletedSince(last.ObjectsAt, e) {
			// One that is not Ready protects nothing, and one that is deleting counts as gone.
			continue
		}
		long := samplesReadWithin(samples, e.at-j.readinessGrace(), e.at)
		if len(long) > 0 && !slices.ContainsFunc(long, func(f facts.Facts) bool { return bears(f, last.Guards[guard].Node) }) {
			voters, healthy := last.Voters()
			fatal = append(fatal, faultAt(times(e.at), "%s at %s, of %s, with %d healthy of %d voters", e.pod, seconds(e.at), e.by, healthy, voters))
		}
	}
	return fatal
}

// deletedSince reports whether the scenario or the operator deleted the evicted pod between a sample and its eviction.
func (j *judge) deletedSince(sampled time.Duration, e eviction) bool {
	return slices.ContainsFunc(j.Steps, func(s history.Step) bool {
		return s.Name == "delete Pod "+e.pod && sampled <= s.To && s.To <= e.at
	}) || slices.ContainsFunc(j.Requests, func(r history.Request) bool {
		return r.Verb == "delete" && r.Resource == "pods" && r.Name == e.pod && r.Granted() && sampled <= r.At && r.At < e.at
	})
}

// samplesReadWithin returns the samples between two times, objects and members both.
func samplesReadWithin(samples []facts.Facts, from, to time.Duration) []facts.Facts {
	var between []facts.Facts
	for _, f := range samples {
		if f.ObjectsAt >= from && f.MembersAt <= to {
			between = append(between, f)
		}
	}
	return between
}

// bears reports whether the voters on other nodes are a quorum, or the one on this
// node is down already.
func bears(f facts.Facts, node string) bool {
	voters, healthy := f.Voters()
	for _, m := range f.Members {
		if m.Voter && m.Healthy && f.MachineOf(m).Node == node {
			return healthy-1 >= facts.Quorum(voters)
		}
	}
	return true
}

func readyGuards(f facts.Facts) int {
	ready := 0
	for _, guard := range f.Guards {
		if guard.Ready && !guard.Deleting {
			ready++
		}
	}
	return ready
}
