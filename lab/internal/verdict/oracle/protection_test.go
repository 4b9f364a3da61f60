package oracle

import (
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

func TestAnEvictionIsFatalOnlyIfItTakesAVoteThatQuorumNeeds(t *testing.T) {
	const (
		guard = "etcd-guard-mb"
		// One of three voters has been dead for long enough by then.
		late = 85 * second
	)
	for name, test := range map[string]struct {
		at   time.Duration
		pod  string
		code int
		bend func(*world)
		want Result
	}{
		"one of two votes":          {late, guard, 201, nil, Broken},
		"one of three votes":        {8 * second, guard, 201, nil, Holds},
		"soon after the third died": {late - 30*second, guard, 201, nil, Holds},
		"refused":                   {late, guard, 429, nil, Holds},
		"of a pod that is no guard": {late, "other", 201, nil, Holds},
		"of the dead voter's guard": {late, "etcd-guard-md", 201, nil, Holds},
		"of a guard that is unready": {late, guard, 201, func(w *world) {
			w.change(0, time.Hour, func(f *facts.Facts) { f.Guards = []facts.Guard{{Name: guard, Node: "mb"}} })
		}, Holds},
		"of a guard that the scenario deleted": {late + 10*time.Millisecond, guard, 201, func(w *world) {
			w.Steps = append(w.Steps, history.Step{Name: "delete Pod " + guard, From: late + time.Millisecond, To: late + time.Millisecond})
		}, Holds},
		"of a guard that the operator deleted": {late + 10*time.Millisecond, guard, 201, func(w *world) {
			w.Requests = append(w.Requests, history.Request{At: late + time.Millisecond, Verb: "delete", Resource: "pods", Name: guard, Code: 200})
		}, Holds},
	} {
		t.Run(name, func(t *testing.T) {
			w := play(append(stages(), stage{50 * second, "b c D", "b c d", 2}, stage{5 * second, "b c d", "b c d", 2}))
			if test.bend != nil {
				test.bend(w)
			}
			w.evict(test.at, test.pod, test.code)
			if got := Judge(w.Recording).Claim("no eviction leaves fewer healthy voters than a quorum"); got.Result != test.want {
				t.Errorf("%s %s, want %s", got.Result, got, test.want)
			}
		})
	}
}
