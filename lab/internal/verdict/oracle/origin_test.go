package oracle

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

func TestTheRulesOfOrigin(t *testing.T) {
	between := func(w *world, from, to time.Duration, change func(*facts.Facts)) {
		for i := range w.Facts {
			if from <= w.Facts[i].At && w.Facts[i].At < to {
				change(&w.Facts[i])
			}
		}
	}
	progressing := func(w *world, from time.Duration) {
		between(w, from, from+20*second, func(f *facts.Facts) { f.OperatorConditions[0].Status = "True" })
	}
	unavailable := func(w *world) {
		between(w, 60*second, 65*second, func(f *facts.Facts) { f.OperatorConditions[1].Status = "False" })
	}
	withoutCondition := func(w *world) {
		between(w, 0, time.Hour, func(f *facts.Facts) {
			f.EtcdConditions = slices.DeleteFunc(f.EtcdConditions, func(c facts.Condition) bool { return c.Type == "FSyncControllerDegraded" })
		})
	}
	repeat := func(w *world, source string, count int) {
		for i := range count {
			w.Events = append(w.Events, facts.Event{At: time.Duration(10+i) * second, Reason: "R", Source: source, Count: i + 1})
		}
	}
	hostDown := history.Interval{From: 5 * second, To: 40 * second, What: history.HostDown, Subject: "ma"}
	const operator = "openshift-cluster-etcd-operator-etcd"
	for name, test := range map[string]struct {
		change func(*world)
		breaks string
	}{
		"a quiet drain":             {func(*world) {}, ""},
		"Progressing in a drain":    {func(w *world) { progressing(w, 25*second) }, "a drain does not"},
		"Progressing right after":   {func(w *world) { progressing(w, 45*second) }, "a drain does not"},
		"Progressing long after":    {func(w *world) { progressing(w, 75*second) }, ""},
		"Progressing before":        {func(w *world) { progressing(w, 15*second) }, ""},
		"Progressing for a fault":   {func(w *world) { progressing(w, 25*second); w.Intervals = append(w.Intervals, hostDown) }, ""},
		"Progressing for a change":  {func(w *world) { progressing(w, 25*second); w.Steps[1].Name = "edit Etcd cluster" }, ""},
		"unavailable":               {unavailable, "the ClusterOperator stays"},
		"unavailable for a fault":   {func(w *world) { unavailable(w); w.Intervals = append(w.Intervals, hostDown) }, ""},
		"a missing condition":       {withoutCondition, "the conditions that"},
		"a condition not due yet":   {func(w *world) { withoutCondition(w); w.Passes = w.Passes[50:] }, ""},
		"20 events":                 {func(w *world) { repeat(w, operator, 20) }, ""},
		"21 events":                 {func(w *world) { repeat(w, operator, 21) }, "no event"},
		"21 events for a host down": {func(w *world) { repeat(w, operator, 21); w.Intervals = append(w.Intervals, hostDown) }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			w := play([]stage{{100 * second, "a b c", "a b c", 2}})
			w.Steps = []history.Step{{Name: "wait until", To: 20 * second}, {Name: "reboot ma", From: 20 * second, To: 40 * second}}
			w.Intervals = []history.Interval{{From: 22 * second, To: 24 * second, What: history.HostDown, Subject: "ma"}}
			between(w, 0, time.Hour, func(f *facts.Facts) {
				f.OperatorConditions = []facts.Condition{{Type: "Progressing", Status: "False"}, {Type: "Available", Status: "True"}}
			})
			between(w, 20*second, 40*second, func(f *facts.Facts) { f.Nodes[0].Cordoned = true })
			test.change(w)
			j := &judge{Recording: w.Recording, samples: map[bool][]facts.Facts{}}
			j.origin()
			if len(j.claims) != 5 {
				t.Fatalf("claims: %+v", j.claims)
			}
			for _, c := range j.claims {
				if want := test.breaks != "" && strings.HasPrefix(c.Text, test.breaks); want != (c.Result == Broken) {
					t.Errorf("%+v", c)
				}
			}
		})
	}
}

func TestEventsOfOthers(t *testing.T) {
	const (
		member, guard = "Pod/etcd-a", "Pod/etcd-guard-a"
		unready       = "Readiness probe failed: HTTP probe failed with statuscode: 503"
		refused       = `Readiness probe failed: Get "https://192.0.2.1:9980/readyz": dial tcp 192.0.2.1:9980: connect: connection refused`
	)
	// repeat has an event occur every 2 s from 10 s on.
	repeat := func(count int, reason, object, message string) (events []facts.Event) {
		for i := range count {
			events = append(events, facts.Event{
				At: time.Duration(10+2*i) * second, Type: "Warning", Reason: reason, Namespace: etcdNamespace, Object: object,
				Message: message, Source: "kubelet", Count: i + 1, Name: "one",
			})
		}
		return events
	}
	each := func(change func(i int, e *facts.Event)) func(*history.Recording) {
		return func(r *history.Recording) {
			for i := range r.Events {
				change(i, &r.Events[i])
			}
		}
	}
	command := func(r *history.Recording) {
		r.Steps = []history.Step{{Name: "run damage", From: 5 * second, To: 6 * second}}
	}
	revision := func(r *history.Recording) { r.Facts = []facts.Facts{{Revision: 3}} }
	late := func(count int) []facts.Event {
		events := repeat(2, "Unhealthy", member, unready)
		events[1].At, events[1].Count = 310*second, count
		return events
	}
	for name, test := range map[string]struct {
		events []facts.Event
		change func(*history.Recording)
		broken bool
	}{
		"20 failed probes":        {repeat(20, "Unhealthy", member, unready), nil, false},
		"21 failed probes":        {repeat(21, "Unhealthy", member, unready), nil, true},
		"a member that refuses":   {repeat(21, "Unhealthy", member, refused), nil, true},
		"an exec probe":           {repeat(21, "Unhealthy", member, "Readiness probe failed: not yet"), nil, false},
		"a guard that is refused": {repeat(99, "Unhealthy", guard, refused), nil, false},
		"a guard's 3 revisions":   {repeat(36, "Unhealthy", guard, unready), revision, false},
		"more than that":          {repeat(37, "Unhealthy", guard, unready), revision, true},
		"a guard's startup probe": {repeat(21, "Unhealthy", guard, strings.Replace(refused, "Readiness", "Startup", 1)), revision, true},
		"a crash loop":            {repeat(21, "BackOff", member, "Back-off restarting failed container"), nil, true},
		"no node is selected":     {repeat(21, "FailedScheduling", member, "3 node(s) didn't match Pod's node affinity/selector"), nil, false},
		"a pod outlives its Node": {repeat(21, "FailedToUpdateEndpointSlices", "Service/etcd", "Error updating Endpoint Slices"), nil, false},
		"no node has room":        {repeat(21, "FailedScheduling", member, "3 Insufficient cpu"), nil, true},

		"the operator's namespace":  {repeat(21, "FailedMount", member, ""), each(func(_ int, e *facts.Event) { e.Namespace = operatorNamespace }), true},
		"another namespace":         {repeat(21, "FailedMount", member, ""), each(func(_ int, e *facts.Event) { e.Namespace = "shop" }), false},
		"an older recording":        {repeat(21, "Unhealthy", member, unready), each(func(_ int, e *facts.Event) { e.Name = "" }), true},
		"21 events that look alike": {repeat(21, "Pulled", member, ""), each(func(i int, e *facts.Event) { e.Name, e.Count = strconv.Itoa(i), 1 }), false},
		"an earlier release":        {repeat(21, "Unhealthy", member, unready), func(r *history.Recording) { r.Start.Release = "old" }, false},

		"a fault that outlasts its step": {repeat(99, "Unhealthy", member, unready), command, false},
		"repeats after it has ended": {repeat(22, "Unhealthy", member, unready), func(r *history.Recording) {
			command(r)
			each(func(i int, e *facts.Event) { e.At += time.Duration(min(i, 1)) * time.Minute })(r)
		}, true},
		"repeats reported late":            {late(150), nil, true},
		"repeats of a fault reported late": {late(150), command, false},
	} {
		t.Run(name, func(t *testing.T) {
			j := &judge{Recording: history.Recording{Events: test.events, Complete: true}}
			if test.change != nil {
				test.change(&j.Recording)
			}
			if j.otherEventsDoNotRepeat(); (j.claims[0].Result == Broken) != test.broken {
				t.Errorf("%+v", j.claims[0])
			}
		})
	}
}

func TestTheRulesForPods(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*facts.Pod, *facts.Container)
		says   string
	}{
		"a good pod":             {func(*facts.Pod, *facts.Container) {}, ""},
		"a mirror pod":           {func(p *facts.Pod, _ *facts.Container) { p.ServiceAccount = "" }, ""},
		"the default account":    {func(p *facts.Pod, _ *facts.Container) { p.ServiceAccount = "default" }, "default service account"},
		"an earlier release":     {func(p *facts.Pod, c *facts.Container) { p.ServiceAccount, c.Image = "default", "released" }, ""},
		"no priority":            {func(p *facts.Pod, _ *facts.Container) { p.PriorityClass = "" }, "priority class"},
		"an operator that stays": {func(p *facts.Pod, _ *facts.Container) { p.Namespace = operatorNamespace }, "never evicted"},
		"no memory request":      {func(_ *facts.Pod, c *facts.Container) { c.Requests = []string{"cpu"} }, "requests no"},
		"a limit":                {func(_ *facts.Pod, c *facts.Container) { c.Limits = []string{"memory"} }, "has limits"},
		"a pruner's limit": {func(p *facts.Pod, c *facts.Container) {
			p.Name, c.Name, c.Limits = "revision-pruner-7-a", "pruner", []string{"memory"}
		}, ""},
		"an image that is always pulled": {func(_ *facts.Pod, c *facts.Container) { c.PullPolicy = "Always" }, "imagePullPolicy"},
		"no log in the message":          {func(_ *facts.Pod, c *facts.Container) { c.MessagePolicy = "File" }, "terminationMessagePolicy"},
	} {
		t.Run(name, func(t *testing.T) {
			pod := facts.Pod{
				Namespace: etcdNamespace, Name: "etcd-guard-a", ServiceAccount: "installer-sa", PriorityClass: "system-cluster-critical",
				ToleratesForever: []string{""},
				Containers: []facts.Container{{
					Name: "guard", Image: "operator", PullPolicy: "IfNotPresent", MessagePolicy: "FallbackToLogsOnError", Requests: []string{"cpu", "memory"},
				}},
			}
			test.change(&pod, &pod.Containers[0])
			j := &judge{Recording: history.Recording{Pods: []facts.Pod{pod}}}
			j.podsFollowConventions()
			if c := j.claims[0]; (c.Result == Broken) != (test.says != "") || !strings.Contains(c.Evidence, test.says) {
				t.Errorf("%+v", c)
			}
		})
	}
}
