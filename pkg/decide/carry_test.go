package decide_test

import (
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// weak is what a host of this release reports. Its guard is not Ready either.
func weak(weakness facts.Weakness, hosts ...world.Host) world.Edit {
	return func(w *world.World) {
		for _, h := range hosts {
			w.Member(h).Weakness, w.Guard(h).Ready = weakness, false
		}
	}
}

func syncs(best, worst time.Duration, hosts ...world.Host) world.Edit {
	return func(w *world.World) {
		for _, h := range hosts {
			w.Member(h).Syncs = facts.SyncTimes{Best: best, Worst: worst}
		}
	}
}

func free(bytes int64, h world.Host) world.Edit {
	return world.Member(h, func(m *facts.Member) { m.Disk = facts.Disk{Reported: true, FreeBytes: bytes} })
}

// weaknesses are all ways in which a member that answers cannot carry the quorum, by the words that name them.
func weaknesses(h world.Host) map[string]world.Edit {
	return map[string]world.Edit{
		"is still starting":         weak(facts.WeakStarting, h),
		"away or slow":              weak(facts.WeakRecovering, h),
		"several times":             weak(facts.WeakUnsteady, h),
		"failed to serve":           weak("OfALaterRelease", h),
		"no WAL sync finishes":      weak(facts.WeakHungDisk, h),
		"is too slow":               weak(facts.WeakSlowDisk, h),
		"is full":                   weak(facts.WeakFullDisk, h),
		"take 500 ms or more":       syncs(facts.TooSlowSync, facts.TooSlowSync, h),
		"within the last 2 minutes": syncs(time.Millisecond, facts.TooSlowSync, h),
		"has less than the 128 MB":  free(facts.MinFreeBytes-1, h),
	}
}

// R21.6.
func TestTheGateDoesNotCountOnAWeakVoterAndSparesIt(t *testing.T) {
	for words, edit := range weaknesses(world.C) {
		s := world.New(world.Linked(), edit)
		v := facts.NewView(&s)
		for _, purpose := range []gate.Purpose{gate.Install, gate.NewAddress, gate.Defragmentation, gate.Budget, gate.NewGuard} {
			_, no := gate.Ask(v, purpose, v.Member(world.B.ID()))
			if no.Reason != reason.WaitingForWeakVoter || !strings.Contains(no.Message(), words) || !strings.Contains(no.Unblock(), "node-c") {
				t.Errorf("%s of node-b: got %s: %s (%s), want a wait with %q", purpose, no.Reason, no.Message(), no.Unblock(), words)
			}
			if permit, no := gate.Ask(v, purpose, v.Member(world.C.ID())); !permit.Granted() {
				t.Errorf("%s of node-c, which %s: %s", purpose, words, no.Message())
			}
		}
		if permit, _ := gate.Ask(v, gate.Drain, v.Member(world.B.ID())); permit.Granted() {
			t.Errorf("%s: node-b may be drained", words)
		}
		if d := decide.About(s).Guard; d.MinAvailable != 3 || d.Reason != reason.WaitingForWeakVoter {
			t.Errorf("%s: minAvailable is %d: %s", words, d.MinAvailable, d.Message())
		}
		closed := func(w *world.World) { w.Budget.MinAvailable, w.Budget.DisruptionsAllowed = 3, 0 }
		if pod := decide.About(world.New(world.Linked(), edit, closed, world.Cordoned(world.C))).Guard.Pods[2]; pod.Action != guard.PodDelete {
			t.Errorf("%s: the drain of node-c is held: %s", words, pod.Message())
		}
		d := decide.About(world.New(world.Learner(world.D), world.Linked(), weaknesses(world.D)[words])).Membership
		if d.Reason != reason.LearnerCannotCarry || !strings.Contains(d.Message(), words) {
			t.Errorf("a learner: got %s: %s, want %q", d.Reason, d.Message(), words)
		}
	}
}

// R21.6: a wrong refusal blocks an upgrade.
func TestWhatIsOnlyPoorOrNotNeededBlocksNoRestart(t *testing.T) {
	just := facts.TooSlowSync - 1
	for name, edits := range map[string][]world.Edit{
		"all syncs are just fast enough": {syncs(just, just, world.A, world.B, world.C)},
		"a disk has recovered, as its host has measured": {
			syncs(0, time.Hour, world.C), world.Member(world.C, func(m *facts.Member) { m.Measured = true }),
		},
		"a disk has just enough room": {free(facts.MinFreeBytes, world.C)},
		"a host does not answer":      {world.Member(world.C, func(m *facts.Member) { m.Disk.Unreadable = true })},
		"two helper containers hang":  {func(w *world.World) { w.Guard(world.A).Ready, w.Guard(world.C).Ready = false, false }},
		"those of this host and another one": {func(w *world.World) {
			for _, h := range []world.Host{world.B, world.C} {
				w.Guard(h).Ready, w.Member(h).Disk.Unreadable = false, true
			}
		}},
		"one of five is weak":        {world.Desired(5), world.Voter(world.D, world.E), weak(facts.WeakSlowDisk, world.C)},
		"the unsafe override is set": {weak(facts.WeakSlowDisk, world.C), func(w *world.World) { w.UnsafeNonHA = true }},
	} {
		s := world.New(append(edits, world.Linked())...)
		if permit, no := gate.AskNode(facts.NewView(&s), gate.Install, world.B.Node()); !permit.Granted() {
			t.Errorf("%s: %s", name, no.Message())
		}
	}
	for name, edit := range map[string]world.Edit{
		"whose host does not answer":  world.Member(world.C, func(m *facts.Member) { m.Disk.Unreadable = true }),
		"the same, for a weak voter":  func(w *world.World) { w.Member(world.C).Disk.Unreadable = true; weak(facts.WeakRecovering, world.B)(w) },
		"that is Pending":             world.Guard(world.C, func(g *facts.Guard) { g.Phase = facts.PodPending }),
		"while another one has gone":  world.GuardGone(world.B),
		"after the budget has opened": world.Status(world.B, func(s *facts.NodeStatus) { s.Target = world.Revision + 1 }),
	} {
		s := world.New(world.Guard(world.C, func(g *facts.Guard) { g.Ready = false }), edit)
		if permit, _ := gate.AskNode(facts.NewView(&s), gate.Install, world.B.Node()); permit.Granted() {
			t.Errorf("a restart counts on an unready guard %s", name)
		}
	}
}

func TestMembersChangeBesideWeakOnes(t *testing.T) {
	stuck := func(since time.Duration) world.Edit {
		return func(w *world.World) {
			world.Unhealthy(world.C, since)(w)
			w.Member(world.C).AppliedIndex = world.Index - 1
		}
	}
	stalled := func(behind uint64, since time.Duration) world.Edit {
		return world.Member(world.D, func(m *facts.Member) { m.AppliedIndex, m.StalledFor = world.Index-behind, since })
	}
	type edits = []world.Edit
	slow := facts.WeakSlowDisk
	for name, test := range map[string]struct {
		world edits
		want  reason.Reason
	}{
		"a learner votes beside three weak voters": {edits{world.Learner(world.D), weak(slow, world.A, world.B, world.C)}, reason.PromotingLearner},
		"an idle learner votes":                    {edits{world.Learner(world.D), stalled(0, time.Hour)}, reason.PromotingLearner},
		"one that has paused briefly too":          {edits{world.Learner(world.D), stalled(1, facts.CarryWindow-1)}, reason.PromotingLearner},
		"one that applies nothing does not":        {edits{world.Learner(world.D), stalled(1, facts.CarryWindow)}, reason.LearnerAppliesNothing},
		"one of three weak voters is replaced": {
			edits{world.Voter(world.D), world.Deleting(world.C), weak(slow, world.A, world.B, world.C)}, reason.RemovingReplacedMember,
		},
		"a good voter goes where the quorum needs a weak one already": {
			edits{world.Voter(world.D), world.Deleting(world.C), weak(slow, world.A, world.B)}, reason.RemovingReplacedMember,
		},
		"five do not shrink by one of their three good voters": {
			edits{world.Voter(world.D, world.E), world.Deleting(world.C), weak(slow, world.D, world.E)}, reason.WaitingForWeakVoter,
		},
		"they do by a weak one": {
			edits{world.Voter(world.D, world.E), world.Deleting(world.C), weak(slow, world.C, world.D, world.E)}, reason.RemovingReplacedMember,
		},
		"and by a good one of four": {
			edits{world.Voter(world.D, world.E), world.Deleting(world.C), weak(slow, world.E)}, reason.RemovingReplacedMember,
		},
		"the only voter that links the good ones stays": {
			edits{world.Voter(world.D), world.Deleting(world.C), weak(slow, world.D), world.Linked(), world.Cut(world.A, world.B)}, reason.WaitingForPeerLink,
		},
		"a helper container that crashes delays no removal": {
			edits{world.Voter(world.D), world.Deleting(world.C), world.Node(world.B, func(n *facts.Node) { n.Etcd.Ready = facts.False })},
			reason.RemovingReplacedMember,
		},
		"a voter that reports its status and serves no read is dead": {
			edits{world.Waiting(world.D), world.Deleting(world.C), stuck(facts.CarryWindow)}, reason.RemovingDeadMember,
		},
		"but not at once": {edits{world.Deleting(world.C), stuck(facts.CarryWindow - 1)}, reason.WaitingForSecondWitness},
	} {
		d := decide.About(world.New(test.world...)).Membership
		if acts := d.Action != membership.Wait; d.Reason != test.want || acts != (test.want == reason.PromotingLearner || strings.HasPrefix(string(test.want), "Removing")) {
			t.Errorf("%s: got %s, %s: %s, want %s", name, d.Action, d.Reason, d.Message(), test.want)
		}
	}
}

// R21.3: the reads of all members wait for the leader's disk.
func TestLeadershipLeavesADiskThatCannotCarryTheQuorum(t *testing.T) {
	for name, test := range map[string]struct {
		world world.Edit
		want  facts.MemberID
	}{
		"its node is being drained":     {world.Cordoned(world.A), world.B.ID()},
		"the followers are late":        {weak(facts.WeakUnsteady, world.B, world.C), world.B.ID()},
		"its own reads time out":        {world.Member(world.A, func(m *facts.Member) { m.Health = facts.Unhealthy }), world.B.ID()},
		"one of them is late":           {weak(facts.WeakUnsteady, world.B), world.C.ID()},
		"one has a full disk":           {func(w *world.World) { weak(facts.WeakFullDisk, world.B)(w); weak(facts.WeakUnsteady, world.C)(w) }, world.C.ID()},
		"all disks are slow":            {weak(facts.WeakSlowDisk, world.B, world.C), 0},
		"the leader has been restarted": {weak(facts.WeakRecovering, world.A), 0},
	} {
		if d := decide.About(world.New(world.Linked(), weak(facts.WeakSlowDisk, world.A), test.world)).Leader; d.To != test.want {
			t.Errorf("%s: leadership goes to %s, want %s: %s", name, d.To, test.want, d.Message())
		}
	}
}

// R21.3.
func TestLeadershipLeavesHalfBrokenLinksOnlyForABetterPlace(t *testing.T) {
	type edits = []world.Edit
	a, b, c := world.A, world.B, world.C
	for name, test := range map[string]struct {
		world edits
		want  facts.MemberID
	}{
		"all links of the leader":            {edits{world.Cut(a, b), world.Cut(a, c)}, b.ID()},
		"its Machine is deleting too":        {edits{world.Cut(a, b), world.Cut(a, c), world.Deleting(a)}, b.ID()},
		"so the others have nothing to sync": {edits{world.Cut(a, b), world.Cut(a, c), weak(facts.WeakHungDisk, b, c)}, b.ID()},
		"its own reads time out":             {edits{world.Cut(a, b), world.Cut(a, c), func(w *world.World) { w.Member(a).Health = facts.Unhealthy }}, b.ID()},
		"the others are no quorum":           {edits{world.Cut(a, b), world.Cut(a, c), world.Unhealthy(c, time.Minute)}, 0},
		"all links of a follower":            {edits{world.Cut(a, c), world.Cut(b, c)}, 0},
		"all links":                          {edits{world.Cut(a, b), world.Cut(a, c), world.Cut(b, c)}, 0},
		"the bridge has a failing disk":      {edits{world.Cut(a, c), weak(facts.WeakSlowDisk, b)}, 0},
		"and a voter is down without that":   {edits{world.Cut(a, c), weak(facts.WeakSlowDisk, b), world.Unhealthy(c, time.Minute)}, b.ID()},
	} {
		if d := decide.About(world.New(append(edits{world.Linked()}, test.world...)...)).Leader; d.To != test.want {
			t.Errorf("%s: leadership goes to %s, want %s: %s", name, d.To, test.want, d.Message())
		}
	}
}

// R7.5: the upgrade waits for the repair of that host.
func TestAHalfBrokenHostIsDrainedDuringAnUpgrade(t *testing.T) {
	upgrading := func(w *world.World) {
		w.VersionCurrent, w.Budget.MinAvailable, w.Budget.DisruptionsAllowed = facts.False, 4, 0
	}
	for name, test := range map[string]struct {
		fault world.Edit
		want  guard.PodAction
	}{
		"its disk":            {weak(facts.WeakSlowDisk, world.C), guard.PodDelete},
		"its link":            {world.Cut(world.B, world.C), guard.PodDelete},
		"its disk hangs":      {func(w *world.World) { world.Unhealthy(world.C, time.Minute)(w); weak(facts.WeakHungDisk, world.C)(w) }, guard.PodDelete},
		"it has just started": {weak(facts.WeakStarting, world.C), guard.PodKeep},
		"another host's disk": {weak(facts.WeakSlowDisk, world.B), guard.PodKeep},
	} {
		if pod := decide.About(world.New(world.Linked(), upgrading, test.fault, world.Cordoned(world.C))).Guard.Pods[2]; pod.Action != test.want {
			t.Errorf("%s: got %s: %s", name, pod.Action, pod.Message())
		}
	}
}

// R21.4.
func TestOnlyTheCauseIsReported(t *testing.T) {
	for name, test := range map[string]struct {
		weakness facts.Weakness
		beside   world.Edit
		reported bool
	}{
		"late reads":                       {facts.WeakUnsteady, world.Linked(), true},
		"late reads beside a slow disk":    {facts.WeakUnsteady, weak(facts.WeakSlowDisk, world.A), false},
		"late reads beside a broken link":  {facts.WeakUnsteady, world.Cut(world.A, world.B), false},
		"a hung disk beside a slow one":    {facts.WeakHungDisk, weak(facts.WeakSlowDisk, world.A), true},
		"no syncs behind a broken link":    {facts.WeakHungDisk, world.Cut(world.A, world.C), false},
		"a hung disk beside a broken link": {facts.WeakHungDisk, world.Cut(world.A, world.B), true},
		"a full disk behind a broken link": {facts.WeakFullDisk, world.Cut(world.A, world.C), true},
		"a single outage":                  {facts.WeakRecovering, world.Linked(), false},
	} {
		s := world.New(world.Linked(), weak(test.weakness, world.C), test.beside)
		v := facts.NewView(&s)
		if got := v.Fault(v.Member(world.C.ID())); (got == test.weakness) != test.reported {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

// R7.2: with five voters the gate can spare each, and the guard that is not Ready uses up the budget.
func TestDrainsNameTheWeakVoterOfFive(t *testing.T) {
	d := decide.About(world.New(world.Desired(5), world.Voter(world.D, world.E), world.Linked(), weak(facts.WeakFullDisk, world.C))).Guard
	if want := "drains are blocked because the disk of node-c is full"; !strings.HasPrefix(d.Message(), want) {
		t.Errorf("got %q, want %q", d.Message(), want)
	}
}

// R7.5.
func TestAnOperatorWithoutEtcdClosesTheBudget(t *testing.T) {
	for name, test := range map[string]struct {
		world world.Edit
		want  guard.BudgetAction
	}{
		"it is open":        {func(*world.World) {}, guard.SetBudget},
		"it is missing":     {func(w *world.World) { w.Budget = facts.Budget{Present: facts.False} }, guard.SetBudget},
		"it is closed":      {func(w *world.World) { w.Budget.MinAvailable = 3 }, guard.KeepBudget},
		"it cannot be read": {func(w *world.World) { w.Budget = facts.Budget{} }, guard.KeepBudget},
		"etcd is external":  {func(w *world.World) { w.Topology, w.ExternalEtcd = facts.DualReplica, facts.True }, guard.KeepBudget},
	} {
		d := decide.About(world.New(test.world, func(w *world.World) { w.MemberList, w.Members = facts.Unknown, nil })).Guard
		if d.Budget != test.want || test.want == guard.SetBudget && d.MinAvailable != 3 {
			t.Errorf("%s: got %s %d", name, d.Budget, d.MinAvailable)
		}
	}
}
