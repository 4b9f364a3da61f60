package oracle

import (
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

func TestAPassMayFindAMemberHealthyAtItsNewAddress(t *testing.T) {
	for runs, want := range map[bool]Result{true: Holds, false: Broken} {
		w := play(stages())
		w.Intervals = []history.Interval{{From: second, To: 30 * second, What: history.HostDown, Subject: "mb"}}
		w.change(second, 30*second, func(f *facts.Facts) {
			f.Members[1].Healthy = false
			f.Nodes = slices.Clone(f.Nodes)
			f.Nodes[slices.IndexFunc(f.Nodes, func(n facts.Node) bool { return n.Name == "mb" })].Addresses = []string{"10.new"}
			f.Processes = slices.DeleteFunc(slices.Clone(f.Processes), func(p facts.Process) bool { return p.Member == "mb" && !runs })
		})
		if got := Judge(w.Recording).Claim("passes saw what was there"); got.Result != want {
			t.Errorf("its etcd runs: %t; the claim is %q (%s), want %q", runs, got.Result, got.Evidence, want)
		}
	}
}

func TestALearnerThatWasUpdatedByHandReplacesNoVoter(t *testing.T) {
	for command, want := range map[string]Result{"etcdctl member list": Holds, "etcdctl member update d": Broken} {
		w := play(stages())
		w.Steps = append(w.Steps, history.Step{Name: "run " + command, From: 19 * second, To: 21 * second})
		if got := Judge(w.Recording).Claim("voters never drop below what is wanted"); got.Result != want {
			t.Errorf("after %s the claim is %q (%s), want %q", command, got.Result, got.Evidence, want)
		}
	}
}

func TestNobodyLeadsWhileTheOperatorIsAwayWithItsHost(t *testing.T) {
	for name, test := range map[string]struct {
		withOperator bool
		next         int
		at           time.Duration
		want         bool
	}{
		"its host is down":           {true, 1, 25 * second, true},
		"another host is down":       {false, 1, 25 * second, false},
		"another process took over":  {true, 2, 25 * second, false},
		"its host is back for a bit": {true, 1, 30*second + restartGrace, true},
		"its host is back for long":  {true, 1, 31*second + restartGrace, false},
	} {
		j := &judge{Recording: history.Recording{
			Intervals: []history.Interval{{From: 9 * second, To: 30 * second, What: history.HostDown, Subject: "mb", WithOperator: test.withOperator}},
			Passes:    []history.Pass{{At: 8 * second, Process: 1}, {At: 20 * second, Process: test.next}},
		}}
		if got := j.unled(test.at); got != test.want {
			t.Errorf("%s: unled is %t", name, got)
		}
	}
}

func TestWhenAPassHasObserved(t *testing.T) {
	for name, test := range map[string]struct {
		step        string
		next, until time.Duration
		overtaken   bool
	}{
		"the operator's host is paused":         {"pause mb", 31 * second, 30*second + seenAfter, false},
		"another host is paused":                {"pause mb", 11 * second, 10*second + seenAfter, false},
		"it waits for etcd until the next pass": {"partition mb", 20 * second, 21 * second, false},
		"it does not wait past its timeouts":    {"terminate mb", 31 * second, 10*second + longestObservation, false},
		"the next pass is another operator's":   {"partition mb", 15 * second, 10*second + longestObservation, true},
	} {
		j := &judge{Recording: history.Recording{
			Steps:     []history.Step{{Name: test.step, From: 9 * second, To: 9 * second}},
			Intervals: []history.Interval{{From: 9 * second, To: 30 * second, What: history.HostDown, Subject: "mb"}},
			Passes:    []history.Pass{{At: 10 * second, Overtaken: test.overtaken}, {At: test.next}},
		}}
		if until := j.observedBy(j.Passes[0]); until != test.until {
			t.Errorf("%s: the pass has observed by %s, want %s", name, until, test.until)
		}
	}
}
