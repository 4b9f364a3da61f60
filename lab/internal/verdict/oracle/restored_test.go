package oracle

import (
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// restored makes the recording of a restore between 10 and 14 s, after which the cluster grows from one member.
func restored() *world {
	w := play([]stage{
		{10 * second, "a b c", "a b c", 2},
		{4 * second, "a", "a b c", 2},
		{5 * second, "a", "a b c", 2},
		{5 * second, "a -b", "a b c", 2},
		{5 * second, "a b", "a b c", 2},
		{5 * second, "a b -c", "a b c", 2},
		{20 * second, "a b c", "a b c", 2},
	})
	w.Start.Gone, w.Start.MaxWriteGap = nil, 0
	w.Steps = append(w.Steps, history.Step{Name: "run on master-0 etcd-member restore /backup", From: 10 * second, To: 14 * second})
	w.change(0, 10*second, func(f *facts.Facts) { f.Lists[0].Cluster, f.Lists[0].Serves = "old", true })
	w.change(10*second, 14*second, func(f *facts.Facts) { f.MembersProblem, f.ObjectsProblem = "no", "no" })
	w.change(14*second, 55*second, func(f *facts.Facts) {
		f.Lists[0].Cluster, f.Lists[0].Serves, f.Revision = "new", true, 102
		for i := range f.Members {
			f.Members[i].ID += " of the new cluster"
		}
	})
	return w
}

func TestARestoredClusterIsJudgedFromItsBeginning(t *testing.T) {
	if v := Judge(restored().Recording); v.Claim("one cluster serves at a time").Result != Holds || v.Claim("a member's first vote comes by promotion").Result != Holds ||
		v.Claim("no healthy voter is removed that desired needs").Result != Holds || v.Claim("reads and writes are linearizable").Result != Holds ||
		v.Claim("no acknowledged write is lost").Result != Holds {
		t.Error(v)
	}
	w := restored()
	w.change(20*second, 21*second, func(f *facts.Facts) {
		f.Lists = append(f.Lists, facts.List{From: "10.b", Cluster: "old", Serves: true})
	})
	if c := Judge(w.Recording).Claim("one cluster serves at a time"); c.Result != Broken || !strings.Contains(c.Evidence, "20.0 s") {
		t.Errorf("two clusters: %s", c)
	}
}

func TestTheAPIServerFillsItsCachesAfterARestore(t *testing.T) {
	noObjects := func(f *facts.Facts) { f.ObjectsProblem = "no" }
	for name, test := range map[string]struct {
		from   time.Duration
		unseen func(*facts.Facts)
		want   Result
	}{
		"it answers from the old ones first": {17 * second, noObjects, Holds},
		"a later gap is not excused":         {45 * second, noObjects, NotProven},
		"nor are members that nobody saw":    {17 * second, func(f *facts.Facts) { f.MembersProblem = "no" }, NotProven},
	} {
		w := restored()
		w.change(test.from, test.from+3*second, test.unseen)
		if c := Judge(w.Recording).Claim("everything was recorded"); c.Result != test.want {
			t.Errorf("%s: %s", name, c)
		}
	}
}

func TestTheAPIServersBackoffOutlastsARestore(t *testing.T) {
	for name, test := range map[string]struct {
		down, stale time.Duration
		want        Result
	}{
		"the old budget stands until it connects": {60 * second, 50 * second, Holds},
		"a budget that stands longer is wrong":    {60 * second, 110 * second, Broken},
		"a short outage excuses little":           {4 * second, 50 * second, Broken},
	} {
		back := 10*second + test.down
		w := play([]stage{{10 * second, "a b c", "a b c", 2}, {200 * second, "a", "a b c", 2}})
		w.Steps = append(w.Steps, history.Step{Name: "run on master-0 etcd-member restore /backup", From: 10 * second, To: 14 * second})
		w.change(10*second, back, func(f *facts.Facts) { f.MembersProblem = "no" })
		w.change(10*second, back+test.stale, func(f *facts.Facts) { f.Budget.DisruptionsAllowed = 1 })
		if c := Judge(w.Recording).Claim("the budget never allows an eviction that quorum cannot bear"); c.Result != test.want {
			t.Errorf("%s: %s", name, c)
		}
	}
}

func TestNoObjectIsMissedWithoutQuorum(t *testing.T) {
	for name, test := range map[string]struct {
		down []string
		from time.Duration
		want bool
	}{
		"two of three are down": {[]string{"a", "b"}, 20 * second, true},
		"one is down":           {[]string{"a"}, 20 * second, false},
		"it began before":       {[]string{"a", "b"}, 5 * second, false},
	} {
		j := &judge{Recording: history.Recording{Start: history.Start{ControlPlanes: 3}}}
		for _, host := range test.down {
			j.Intervals = append(j.Intervals, history.Interval{What: history.HostDown, Subject: host, From: 10 * second, To: 40 * second})
		}
		if got := j.withoutQuorum(history.Gap{From: test.from, To: 45 * second, Of: "objects"}); got != test.want {
			t.Errorf("%s: excused: %t", name, got)
		}
	}
}
