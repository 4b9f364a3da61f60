package oracle

import (
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

func TestABudgetIsNotJudgedWhileNobodyCanUpdateIt(t *testing.T) {
	for private, want := range map[bool]Result{false: Holds, true: Broken} {
		w := play(append(stages(), stage{50 * second, "b C D", "b c d", 0}, stage{5 * second, "b c d", "b c d", 2}))
		w.Start.PrivateEtcd = private
		if got := Judge(w.Recording).Claim("the budget never allows an eviction that quorum cannot bear"); got.Result != want {
			t.Errorf("with a private etcd %t: %s %s, want %s", private, got.Result, got, want)
		}
	}
}

func TestAMemberMayStartLongAfterTheScenarioStoppedIt(t *testing.T) {
	for stopped, want := range map[string]Result{"mb": Holds, "mc": Broken} {
		w := play(append(stages(), stage{200 * second, "b c d", "b c d", 2}))
		w.Intervals = append(w.Intervals, history.Interval{What: history.HostDown, Subject: stopped, From: 50 * second, To: 55 * second})
		w.change(50*second, time.Hour, func(f *facts.Facts) {
			f.Processes = slices.DeleteFunc(slices.Clone(f.Processes), func(p facts.Process) bool { return p.Member == "mb" })
			if f.At > 200*second {
				f.Processes = append(f.Processes, facts.Process{Member: "mb", PID: 4711, Began: 1})
			}
		})
		if got := Judge(w.Recording).Claim("no voter is restarted but by the scenario"); got.Result != want {
			t.Errorf("after the scenario stopped %s: %s %s, want %s", stopped, got.Result, got, want)
		}
	}
}

func TestTheLongestAbsenceOfAVoterIsNoted(t *testing.T) {
	w := play(append(stages(), stage{12 * second, "b c D", "b c d", 2}, stage{5 * second, "b c d", "b c d", 2},
		stage{4 * second, "b c D", "b c d", 2}, stage{5 * second, "b c d", "b c d", 2}))
	if notes := Judge(w.Recording).Notes; !slices.Contains(notes, "a voter that came back was away for 12.0 s at most") {
		t.Errorf("notes: %q", notes)
	}
}
