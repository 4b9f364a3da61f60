package replacement

import (
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	ft "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
)

// copyOfA is the Machine that the command creates for host a.
var copyOfA = successor(&facts.Machine{Name: ft.A.Machine(), UID: "uid-a"})

func all(edits ...ft.Edit) ft.Edit {
	return func(w *ft.World) {
		for _, edit := range edits {
			edit(w)
		}
	}
}

// created adds a host as the copy of a.
func created(add func(...ft.Host) ft.Edit, edits ...ft.Edit) ft.Edit {
	return all(add(ft.F), all(edits...), ft.Machine(ft.F, func(m *facts.Machine) { m.Name = copyOfA }))
}

// input is about host a. The first three Machines are a month old, and each of the others a minute newer than the last.
func input(set bool, edits ...ft.Edit) Input {
	in := Input{Snapshot: ft.New(edits...), Old: ft.A.Machine(), SetCreates: facts.Known(set), Age: map[facts.MachineName]time.Duration{}}
	for i, m := range in.Machines {
		if in.Age[m.Name] = time.Duration(len(in.Machines)-i) * time.Minute; i < 3 {
			in.Age[m.Name] = month
		}
	}
	return in
}

const month = 30 * 24 * time.Hour

func failed(h ft.Host) ft.Edit { return ft.Machine(h, func(m *facts.Machine) { m.Phase = "Failed" }) }
func dead(h ft.Host) ft.Edit   { return ft.HostDead(h, time.Second) }

var (
	five     = all(ft.Voter(ft.D, ft.E), ft.Desired(5))
	aIsGone  = all(ft.MemberGone(ft.A), ft.NodeGone(ft.A), ft.MachineGone(ft.A))
	noHook   = ft.Machine(ft.A, func(m *facts.Machine) { m.Hook = facts.HookMissing })
	excluded = ft.Machine(ft.A, func(m *facts.Machine) { m.ExcludedFromDrain = true })
	corrupt  = ft.Member(ft.A, func(m *facts.Member) { m.Corrupt = facts.True })
	migrates = ft.Machine(ft.A, func(m *facts.Machine) { m.Migrating = true })
	held     = ft.Node(ft.A, func(n *facts.Node) { n.Hold = facts.Hold{On: n.Name, InForce: true} })
	learner  = ft.Member(ft.A, func(m *facts.Member) { m.Learner = true })
	noList   = ft.Facts(func(s *facts.Snapshot) { s.MemberList, s.Members = facts.Unknown, nil })
	differ   = ft.Facts(func(s *facts.Snapshot) { s.VotersAgree = facts.False })
)

func TestTheNextStep(t *testing.T) {
	type want struct {
		action Action
		why    string
	}
	both := func(action Action, why string) [2]want { return [2]want{{action, why}, {action, why}} }
	begins := [2]want{{action: Create}, {action: Delete}}
	own := func(action Action) [2]want { return [2]want{{action: action}} }
	// Each row says what happens to host a without a ControlPlaneMachineSet, and with one.
	for name, test := range map[string]struct {
		edit ft.Edit
		want [2]want
	}{
		"at rest":                {all(), begins},
		"five voters":            {five, begins},
		"the copy has no node":   {created(ft.NewMachine), both(Wait, "")},
		"the copy has no member": {created(ft.Waiting), own(Wait)},
		"the copy is a learner":  {created(ft.Learner), own(Delete)},
		"its learner is down":    {created(ft.Learner, dead(ft.F)), own(Wait)},
		"the copy votes":         {created(ft.Voter), own(Delete)},
		"the copy has failed":    {created(ft.NewMachine, failed(ft.F)), both(Refuse, "has failed")},
		"it failed with a node":  {created(ft.NewNode, failed(ft.F)), both(Refuse, "has failed")},
		"the copy is deleted":    {created(ft.NewMachine, ft.Deleting(ft.F)), both(Pending, "is being deleted")},
		"a spare joins":          {ft.NewNode(ft.D), [2]want{{Wait, ""}, {Blocked, "is replacing a Machine"}}},
		"a spare votes":          {ft.Voter(ft.D), [2]want{{Delete, ""}, {Blocked, "is replacing a Machine"}}},
		"deleted by hand":        {ft.Deleting(ft.A), [2]want{{action: Create}, {action: Wait}}},
		"deleted, one joins":     {all(ft.Deleting(ft.A), ft.NewMachine(ft.D)), both(Wait, "")},
		"deleted, one failed":    {all(ft.Deleting(ft.A), ft.NewMachine(ft.D), failed(ft.D)), both(Refuse, "machine-d has failed")},
		"gone, one joins":        {all(aIsGone, ft.Learner(ft.D)), both(Wait, "")},
		"gone, one votes":        {all(aIsGone, ft.Voter(ft.D)), both(Done, "")},
		"gone, none comes":       {aIsGone, [2]want{{Refuse, "none takes its place"}, {Wait, ""}}},

		"dead":                          {dead(ft.A), begins},
		"dead, the copy has no node":    {all(dead(ft.A), created(ft.NewMachine)), own(Wait)},
		"dead, the copy has a node":     {all(dead(ft.A), created(ft.NewNode)), own(Delete)},
		"dead, its Node deleted":        {all(dead(ft.A), ft.NodeGone(ft.A)), begins},
		"dead, its member removed":      {all(dead(ft.A), ft.MemberGone(ft.A)), begins},
		"dead, without a hook":          {all(dead(ft.A), noHook), begins},
		"dead during a replacement":     {all(dead(ft.A), ft.Deleting(ft.B), ft.NewNode(ft.D)), begins},
		"dead like another one of five": {all(five, dead(ft.A), dead(ft.B)), begins},
		"alive, its Node deleted":       {ft.NodeGone(ft.A), begins},
		"only the probe fails":          {ft.Unhealthy(ft.A, time.Hour), [2]want{{Create, ""}, {Pending, "nothing else shows"}}},
		"it fails, the copy has a node": {all(ft.Unhealthy(ft.A, 0), created(ft.NewNode)), both(Pending, "NotReady")},
		"it fails, on hold":             {all(ft.Unhealthy(ft.A, 0), held), both(Blocked, "on hold")},
		"its health is unknown":         {ft.Member(ft.A, func(m *facts.Member) { m.Health = facts.HealthUnknown }), both(Pending, "")},
		"a dead learner":                {all(learner, dead(ft.A)), begins},
		"a living learner":              {learner, both(Pending, "may be joining")},
		"a learner without a kubelet":   {all(learner, ft.NodeGone(ft.A)), both(Pending, "may be joining")},
		"it failed before it joined":    {all(ft.MemberGone(ft.A), failed(ft.A)), begins},
		"gone, and another has failed":  {all(aIsGone, ft.Voter(ft.D), ft.MemberGone(ft.B), failed(ft.B)), both(Wait, "other lost hosts")},
		"corrupt":                       {corrupt, both(Blocked, "CORRUPT")},
		"it is joining itself":          {ft.MemberGone(ft.A), both(Pending, "may be joining")},

		"dead, migrating":        {all(dead(ft.A), migrates), begins},
		"it fails, migrating":    {all(ft.Unhealthy(ft.A, 0), migrates), [2]want{{Create, ""}, {Pending, "nothing else shows"}}},
		"migrating, with a copy": {all(dead(ft.A), migrates, created(ft.NewNode)), own(Delete)},
		"migrating, it may join": {all(ft.MemberGone(ft.A), migrates), both(Pending, "may be joining")},
		"migrating, deleted":     {all(migrates, ft.Deleting(ft.A), created(ft.Voter)), both(Wait, "a-migration-is-stuck")},
		"migrating, one joins":   {all(dead(ft.A), migrates, ft.Deleting(ft.A), ft.MemberGone(ft.A), created(ft.Learner)), both(Wait, "")},
		"only a migration is left": {all(dead(ft.A), migrates, ft.Deleting(ft.A), ft.MemberGone(ft.A), created(ft.Voter)),
			both(Refuse, "a-migration-is-stuck")},

		"another voter is down":   {dead(ft.B), both(Blocked, "voter node-b is not healthy")},
		"it went down meanwhile":  {all(created(ft.Learner), dead(ft.B)), both(Blocked, "voter node-b is not healthy")},
		"another Node is deleted": {ft.NodeGone(ft.B), both(Blocked, "node-b")},
		"another is deleting":     {ft.Deleting(ft.B), both(Blocked, "oc etcd replace machine-b")},
		"another has a copy": {all(ft.NewMachine(ft.D), func(w *ft.World) { w.Machine(ft.D).Name = successor(w.Machine(ft.B)) }),
			both(Blocked, "oc etcd replace machine-b")},
		"growing":   {ft.Desired(5), both(Blocked, "5 voters are desired")},
		"shrinking": {ft.Voter(ft.D, ft.E), [2]want{{Blocked, "3 voters are desired"}, {Blocked, ""}}},

		"it has a broken link":           {ft.Cut(ft.A, ft.B), begins},
		"it is the bridge":               {ft.Cut(ft.B, ft.C), begins},
		"the copy is the next bridge":    {all(created(ft.Learner), ft.Cut(ft.B, ft.C)), own(Delete)},
		"the copy reaches only it":       {all(created(ft.Learner), ft.Cut(ft.F, ft.B), ft.Cut(ft.F, ft.C)), own(Wait)},
		"the copy misses one that stays": {all(created(ft.Learner), ft.CutOneWay(ft.C, ft.F)), own(Wait)},
		"a bridge without a hook":        {all(ft.Cut(ft.B, ft.C), noHook), both(Blocked, "deletion hook")},

		"no quorum": {all(dead(ft.A), dead(ft.B)), both(Pending, "fewer than a quorum")},
		"no health is known": {func(w *ft.World) {
			for i := range w.Members {
				w.Members[i].Health = facts.HealthUnknown
			}
		}, both(Pending, "0 of 3 voters are known to be healthy")},
		"no member list":       {noList, both(Pending, "member list")},
		"the data differs":     {differ, both(Blocked, "same data")},
		"no Machine API":       {ft.NoMachineAPI(), both(Refuse, "without-the-machine-api")},
		"a single node":        {ft.Desired(1), both(Refuse, "one or two nodes")},
		"no desired number":    {ft.Desired(0), both(Blocked, "not known")},
		"still installing":     {ft.Facts(func(s *facts.Snapshot) { s.BootstrapComplete = facts.False }), both(Blocked, "bootstrap")},
		"no hook":              {noHook, both(Blocked, "deletion hook")},
		"the hook is skipped":  {excluded, both(Blocked, "exclude-node-draining")},
		"it migrates":          {migrates, both(Pending, "has migrated")},
		"in Cluster API":       {ft.Machine(ft.A, func(m *facts.Machine) { m.ClusterAPI = true }), begins},
		"a hold on the node":   {held, both(Blocked, "oc etcd resume node-a")},
		"a hold on everything": {ft.Facts(func(s *facts.Snapshot) { s.Hold.InForce = true }), begins},
	} {
		t.Run(name, func(t *testing.T) {
			for i, want := range test.want {
				got := Next(input(i == 1, test.edit))
				if want.action != "" && (got.Action != want.action || !strings.Contains(got.Why, want.why)) {
					t.Errorf("with a set: %t: got %+v, want %+v", i == 1, got, want)
				}
			}
		})
	}
}

func TestAnObstacleCountsOnlyWhileAMachineIsMissing(t *testing.T) {
	for _, test := range []struct {
		edit ft.Edit
		set  facts.Fact
		want Action
	}{{all(), facts.False, Refuse}, {all(), facts.True, Refuse}, {ft.Learner(ft.D), facts.False, Delete}, {all(), facts.Unknown, Pending}} {
		in := input(false, test.edit)
		in.SetCreates, in.NoNewMachine = test.set, "no host"
		if got := Next(in); got.Action != test.want {
			t.Errorf("got %+v, want %s", got, test.want)
		}
	}
}

func TestTheNameOfTheCopyKeepsTheIndexAndDoesNotGrow(t *testing.T) {
	for old, pattern := range map[string]string{
		"abc-x7k2p-master-0": "abc-x7k2p-master-TAG-0", "abc-master-q8w2z-12": "abc-master-TAG-12", "alpha": "alpha-TAG",
		"cp1.example.com": "cp1.example.com-TAG", strings.Repeat("a", 52) + ".bbbbbbbbbb-1": strings.Repeat("a", 52) + "-TAG-1",
	} {
		got := successor(&facts.Machine{Name: facts.MachineName(old), UID: "uid-a"})
		want := strings.Replace(pattern, "TAG", string(copyOfA[len(copyOfA)-5:]), 1)
		again := successor(&facts.Machine{Name: got, UID: "other"})
		if string(got) != want || again == got || len(again) != len(got) || len(validation.IsDNS1123Subdomain(want)) > 0 {
			t.Errorf("%s is followed by %s and %s, want %s", old, got, again, want)
		}
	}
}

// TestNoStepHarmsAnySmallCluster tries every combination of these states, and checks each step by counting for itself.
func TestNoStepHarmsAnySmallCluster(t *testing.T) {
	states := func(h ft.Host) []ft.Edit {
		return []ft.Edit{
			all(), dead(h), ft.Unhealthy(h, time.Hour), ft.Deleting(h), all(dead(h), ft.Deleting(h)), ft.NodeGone(h),
			all(dead(h), ft.MemberGone(h)), ft.Member(h, func(m *facts.Member) { m.Health = facts.HealthUnknown }),
		}
	}
	dimensions := [][]ft.Edit{
		{all(), five, ft.Desired(5)},
		{all(), noHook, excluded, corrupt, held, migrates},
		states(ft.A), states(ft.B), {all(), dead(ft.C)},
		{all(), created(ft.NewMachine), created(ft.NewNode), created(ft.Learner), created(ft.Voter),
			created(ft.Learner, dead(ft.F)), created(ft.NewMachine, failed(ft.F)), ft.NewMachine(ft.F), ft.Voter(ft.F),
			all(ft.Voter(ft.F), ft.Arbiter(ft.F))},
	}
	seen := map[Action]int{}
	var try func(edits []ft.Edit, path []int)
	try = func(edits []ft.Edit, path []int) {
		if len(edits) < len(dimensions) {
			for i, edit := range dimensions[len(edits)] {
				try(append(edits, edit), append(path, i))
			}
			return
		}
		for _, set := range []bool{false, true} {
			in := input(set, edits...)
			step := Next(in)
			seen[step.Action]++
			if harm := harmOf(in, step); harm != "" {
				t.Fatalf("world %v, with a set: %t: %+v, but %s", path, set, step, harm)
			}
		}
	}
	try(nil, nil)
	t.Log(seen)
	if seen[Create] == 0 || seen[Delete] == 0 || seen[Wait] == 0 || seen[Done] != 0 {
		t.Errorf("the steps were %v", seen)
	}
}

// harmOf says what is wrong with a step. It changes in.
func harmOf(in Input, step Step) string {
	if waits := step.Action != Create && step.Action != Delete; waits && !strings.ContainsAny(step.Why, ";`") {
		return "it names no way out"
	}
	if step.Action != Create && step.Action != Delete {
		return ""
	}
	w := ft.World{Snapshot: in.Snapshot}
	voters, healthy, needed, othersWork := 0, 0, false, 0
	for _, m := range w.Members {
		if !m.Learner {
			voters++
		}
		switch {
		case !m.IsHealthy():
			continue
		case m.ID == ft.A.ID():
			needed = true
		default:
			othersWork++
		}
		if !m.Learner {
			healthy++
		}
	}
	if 2*healthy <= voters {
		return "there is no quorum"
	}
	for _, forget := range []func(*Input){
		func(in *Input) { in.MemberList = facts.Unknown }, func(in *Input) { in.MachineList = facts.Unknown },
		func(in *Input) { in.NodeList = facts.Unknown }, func(in *Input) { in.SetCreates = facts.Unknown },
	} {
		unsure := in
		if forget(&unsure); Next(unsure).Action != Pending {
			return "an unknown fact does not block it"
		}
	}
	old := w.Machine(ft.A)
	if step.Action == Create {
		if in.SetCreates.Holds() || slices.ContainsFunc(w.Machines, func(m facts.Machine) bool { return m.Name == copyOfA }) {
			return "that is a second Machine"
		}
		in.Machines = append(in.Machines, facts.Machine{Name: step.New, UID: "new"})
		if Next(in).Action == Create {
			return "the next run creates another one"
		}
		return ""
	}
	switch {
	case old.Deleting || old.Migrating && needed || w.Node(ft.A).Hold.InForce:
		return "the Machine is deleting or on hold, or migrates with a healthy member"
	case slices.ContainsFunc(w.Machines, func(m facts.Machine) bool { return m.Name == step.New && m.Arbiter }):
		return "an arbiter takes the place of a master"
	case !needed:
		return ""
	case old.Hook != facts.HookPresent || old.ExcludedFromDrain:
		return "no hook holds the voter"
	case healthy < voters:
		return "another voter is down"
	case in.SetCreates.Fails() && othersWork < 3:
		return "no new member works"
	}
	old.Deleting = true
	d := decide.About(w.Snapshot)
	if d.Membership.Action == membership.RemoveMember && d.Membership.Member == ft.A.ID() && healthy-1 < w.Desired.Replicas ||
		slices.ContainsFunc(d.Hooks.Machines, func(v hook.Verdict) bool { return v.Machine == old.Name && v.Action == hook.RemoveHook }) {
		return "the operator would let the voter go too early"
	}
	return ""
}

func TestANodeThatHoldsUpAnotherReplacementDoesNotWaitForItsTurn(t *testing.T) {
	var (
		replacingB = all(ft.Voter(ft.D), ft.Deleting(ft.B))
		installing = ft.APIServer(ft.A, func(s *facts.APIServerNode) { s.Target = new(*s) })
		behind     = ft.APIServer(ft.C, func(s *facts.APIServerNode) { s.EtcdServers = s.EtcdServers[1:3] })
	)
	for name, test := range map[string]struct {
		edit ft.Edit
		want Action
	}{
		"it is lost":                           {ft.Node(ft.A, func(n *facts.Node) { n.Ready = facts.False }), Create},
		"the removal waits for its API server": {all(installing, behind), Create},
		"the removal does not wait":            {installing, Blocked},
		"the removal waits for another node":   {behind, Blocked},
	} {
		if got := Next(input(false, replacingB, test.edit)); got.Action != test.want {
			t.Errorf("%s: got %+v, want %s", name, got, test.want)
		}
	}
}
