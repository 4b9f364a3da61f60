package oracle

import (
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

func TestACallThatWasHeldBackIsJudgedByWhenItWasSent(t *testing.T) {
	// In stages, d is added at 15 s and promoted at 20 s, and a is removed at 25 s.
	deleted := func(hooked bool) func(*facts.Facts) {
		return func(f *facts.Facts) { f.Machines[3].Deleting, f.Machines[3].Hooked = true, hooked }
	}
	installs := func(f *facts.Facts) { f.Revisions = []facts.Revision{{Node: "mb", Current: 1, Target: 2}} }
	for _, test := range []struct {
		call, claim string
		lands       time.Duration
		meanwhile   func(*facts.Facts)
	}{
		{"etcd add", "a deleting Machine keeps the hook while it hosts a member", 15 * second, deleted(false)},
		{"etcd promote", "nobody is promoted on a Machine that is deleting or has no hook", 20 * second, deleted(true)},
		{"etcd remove", "no healthy voter is removed while an install is in flight", 25 * second, installs},
	} {
		for before, want := range map[time.Duration]Result{4 * second: Holds, second / 2: Broken} {
			w, sent := play(stages()), test.lands-before
			w.change(test.lands-3*second, test.lands+second, test.meanwhile)
			w.Steps = append(w.Steps, history.Step{Name: "intercept " + test.call, From: 5 * second, To: sent})
			w.Intervals = append(w.Intervals, history.Interval{What: history.Intercepted, From: 5 * second, To: test.lands})
			if got := Judge(w.Recording).Claim(test.claim); got.Result != want {
				t.Errorf("%s, sent at %s: %s %s, want %s", test.call, sent, got.Result, got, want)
			}
		}
	}
}

func TestWhatMayOvertakeARemovalThatWasHeldBack(t *testing.T) {
	for name, test := range map[string]struct {
		before, after string
		held          bool
		want          Result
	}{
		"an add":                       {"a b c d", "a b c d -e", true, Holds},
		"an add, but nothing was held": {"a b c d", "a b c d -e", false, Broken},
		"a promotion":                  {"a b c d -e", "a b c d e", true, Broken},
	} {
		const machines = "-a b c d e"
		w := play([]stage{{10 * second, test.before, machines, 3}, {5 * second, test.after, machines, 3}, {5 * second, test.after[2:], machines, 3}})
		// The last pass that decided the removal began before the other change.
		w.pass(8*second).Membership, w.pass(14*second).Membership = w.pass(14*second).Membership, w.pass(8*second).Membership
		if test.held {
			w.Steps = append(w.Steps, history.Step{Name: "intercept etcd remove", From: 2 * second, To: 8 * second})
			w.Intervals = append(w.Intervals, history.Interval{What: history.Intercepted, From: 2 * second, To: 15 * second})
		}
		if got := Judge(w.Recording).Claim("no change is made before the last one was seen"); got.Result != test.want {
			t.Errorf("%s: %s %s, want %s", name, got.Result, got, test.want)
		}
	}
}

func TestAnAddThatWasHeldBackMayLeaveASecondLearner(t *testing.T) {
	for step, want := range map[string]Result{"intercept etcd add": Holds, "intercept etcd list": Broken} {
		w := play([]stage{{10 * second, "a b c", "a b c d e", 3}, {5 * second, "a b c -d -e", "a b c d e", 3}})
		w.Steps = append(w.Steps, history.Step{Name: step, From: 2 * second, To: 3 * second})
		w.Intervals = append(w.Intervals, history.Interval{What: history.Intercepted, From: 2 * second, To: 10 * second})
		if got := Judge(w.Recording).Claim("there is one learner at a time"); got.Result != want {
			t.Errorf("after %s: %s %s, want %s", step, got.Result, got, want)
		}
	}
}

func TestTheLoadIsNotJudgedWhileTheScenarioKeepsAMajorityDown(t *testing.T) {
	down := func(host string) history.Interval {
		return history.Interval{What: history.HostDown, Subject: host, From: 37 * second}
	}
	cut := func(host, peer string) history.Interval {
		return history.Interval{What: history.LinkCut, Subject: host, Peer: peer, From: 37 * second}
	}
	for name, test := range map[string]struct {
		faults []history.Interval
		want   Result
	}{
		"two hosts":                     {[]history.Interval{down("mb"), down("mc")}, Holds},
		"one host":                      {[]history.Interval{down("mb")}, NotProven},
		"a host and the others' link":   {[]history.Interval{down("mb"), cut("md", "mc")}, Holds},
		"a host and one of its links":   {[]history.Interval{down("mb"), cut("mb", "mc")}, NotProven},
		"both links of the same member": {[]history.Interval{cut("mb", "mc"), cut("mb", "md")}, NotProven},
	} {
		w := play(append(stages(), stage{60 * second, "B C D", "b c d", 2}))
		w.Operations = slices.DeleteFunc(w.Operations, func(o history.Operation) bool { return o.Call > 37*second })
		w.Intervals = append(w.Intervals, test.faults...)
		if got := Judge(w.Recording).Claim("the load was as strong as asked"); got.Result != test.want {
			t.Errorf("%s: %s %s, want %s", name, got.Result, got, test.want)
		}
	}
}

func TestARemovalIsNotBlamedForHostsThatWentDownRightAfterIt(t *testing.T) {
	for down, want := range map[time.Duration]Result{10*second - time.Millisecond: Holds, 9 * second: Broken} {
		w := play([]stage{{10 * second, "a b c d", "-a b c d", 3}, {10 * second, "B C d", "-a b c d", 3}})
		for _, host := range []string{"mb", "mc"} {
			w.Intervals = append(w.Intervals, history.Interval{What: history.HostDown, Subject: host, From: down, To: 20 * second})
		}
		if got := Judge(w.Recording).Claim("after each removal healthy voters are a quorum"); got.Result != want {
			t.Errorf("down at %s: %s %s, want %s", down, got.Result, got, want)
		}
	}
}

func TestAHookMayBeStrippedRightAfterThePromotion(t *testing.T) {
	const operator = "system:serviceaccount:openshift-etcd-operator:etcd-operator"
	for name, test := range map[string]struct {
		machine string
		written time.Duration
		code    int
		want    Result
	}{
		"written just before": {"md", 20*second - time.Millisecond, 200, Holds},
		"refused":             {"md", 20*second - time.Millisecond, 409, Broken},
		"of another Machine":  {"mc", 20*second - time.Millisecond, 200, Broken},
		"stripped long ago":   {"md", 14 * second, 200, Broken},
		"written afterwards":  {"md", 21 * second, 200, Broken},
	} {
		w := play(stages())
		w.change(15*second, 25*second, func(f *facts.Facts) { f.Machines[3].Hooked = false })
		w.Requests = append(w.Requests, history.Request{At: test.written, User: operator, Verb: "patch", Resource: "machines", Name: test.machine, Code: test.code})
		if got := Judge(w.Recording).Claim("nobody is promoted on a Machine that is deleting or has no hook"); got.Result != test.want {
			t.Errorf("%s: %s %s, want %s", name, got.Result, got, test.want)
		}
	}
}
