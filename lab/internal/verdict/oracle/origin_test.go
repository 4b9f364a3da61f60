package oracle

import (
	"slices"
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
		"a missing condition":       {withoutCondition, "the conditions that"},
		"a condition not due yet":   {func(w *world) { withoutCondition(w); w.Passes = w.Passes[50:] }, ""},
		"20 events":                 {func(w *world) { repeat(w, operator, 20) }, ""},
		"21 events":                 {func(w *world) { repeat(w, operator, 21) }, "no event"},
		"21 events of a kubelet":    {func(w *world) { repeat(w, "kubelet", 21) }, ""},
		"21 events for a host down": {func(w *world) { repeat(w, operator, 21); w.Intervals = append(w.Intervals, hostDown) }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			w := play([]stage{{100 * second, "a b c", "a b c", 2}})
			w.Steps = []history.Step{{Name: "wait until", To: 20 * second}, {Name: "reboot ma", From: 20 * second, To: 40 * second}}
			w.Intervals = []history.Interval{{From: 22 * second, To: 24 * second, What: history.HostDown, Subject: "ma"}}
			between(w, 0, time.Hour, func(f *facts.Facts) { f.OperatorConditions = []facts.Condition{{Type: "Progressing", Status: "False"}} })
			between(w, 20*second, 40*second, func(f *facts.Facts) { f.Nodes[0].Cordoned = true })
			test.change(w)
			j := &judge{Recording: w.Recording, samples: map[bool][]facts.Facts{}}
			j.origin()
			if len(j.claims) != 3 {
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
