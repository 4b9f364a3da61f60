package decide_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	w "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

func migrating(h w.Host) w.Edit  { return w.Machine(h, func(m *facts.Machine) { m.Migrating = true }) }
func clusterAPI(h w.Host) w.Edit { return w.Machine(h, func(m *facts.Machine) { m.ClusterAPI = true }) }

// replacementSteps are situations in which the operator changes a member, with the host of that member. They are urgent
// if etcd lacks a healthy voter.
var replacementSteps = map[string]struct {
	edits  []w.Edit
	action membership.Action
	host   w.Host
	urgent bool
}{
	"add":                 {[]w.Edit{w.Waiting(w.D), w.Deleting(w.A)}, membership.AddLearner, w.D, false},
	"promote":             {[]w.Edit{w.Learner(w.D), w.Deleting(w.A)}, membership.PromoteLearner, w.D, false},
	"remove":              {[]w.Edit{w.Voter(w.D), w.Deleting(w.A)}, membership.RemoveMember, w.A, false},
	"remove a dead voter": {[]w.Edit{w.HostDead(w.A, time.Hour), w.Deleting(w.A)}, membership.RemoveMember, w.A, true},
	"remove a dead fourth voter": {[]w.Edit{w.Voter(w.D), w.HostDead(w.A, time.Hour), w.Deleting(w.A)},
		membership.RemoveMember, w.A, true},
	"add a third voter": {[]w.Edit{w.Released(w.A), w.MemberGone(w.A), w.Waiting(w.D)}, membership.AddLearner, w.D, true},
}

// R4.10
func TestMembersWaitForAMigrationUnlessAVoterIsLost(t *testing.T) {
	for name, step := range replacementSteps {
		for _, h := range []w.Host{step.host, w.B} {
			got := decide.About(w.New(append(step.edits, migrating(h))...)).Membership
			if step.urgent && (h != step.host || step.action == membership.RemoveMember) {
				if got.Action != step.action {
					t.Errorf("%s, while %s migrates: %s", name, h.Machine(), got.Message())
				}
			} else if got.Action != membership.Wait || !refusesFor(&got, step.action, h) {
				t.Errorf("%s, while %s migrates: %s, refused: %+v", name, h.Machine(), got.Action, got.Refused)
			}
		}
	}
	byHand := decide.About(w.New(w.Waiting(w.D), w.Desired(5), migrating(w.D), w.NoMachineAPI())).Membership
	if byHand.Action != membership.AddLearner {
		t.Errorf("Machines that manage no host hold a member back: %s", byHand.Message())
	}
}

func refusesFor(d *membership.Decision, action membership.Action, h w.Host) bool {
	for _, r := range d.Refused {
		if r.Action == action && r.Reason == reason.WaitingForMigration && r.Other == string(h.Machine()) {
			return true
		}
	}
	return false
}

// R4.10
func TestTheHookOfAMigratingMachineIsLeftAlone(t *testing.T) {
	with := func(h facts.Hook) w.Edit { return w.Machine(w.A, func(m *facts.Machine) { m.Hook = h }) }
	for want, edits := range map[hook.Action][]w.Edit{
		hook.None:       nil,
		hook.AddHook:    {with(facts.HookMissing)},
		hook.RepairHook: {with(facts.HookWrongOwner)},
		hook.RemoveHook: {w.Deleting(w.A), w.MemberGone(w.A)},
	} {
		got := decide.About(w.New(append(edits, migrating(w.A))...)).Hooks.Machines[0]
		if got.Action != hook.None || got.Refused != want || got.Reason != reason.MachineMigrating {
			t.Errorf("%s: %+v", want, got)
		}
		if got := decide.About(w.New(append(edits, migrating(w.B))...)).Hooks.Machines[0]; got.Action != want {
			t.Errorf("%s, while another Machine migrates: %+v", want, got)
		}
	}
}

// R4.8
func TestTheDecisionsAreTheSameForClusterAPI(t *testing.T) {
	inClusterAPI := w.Facts(func(s *facts.Snapshot) {
		for i := range s.Machines {
			s.Machines[i].ClusterAPI = true
		}
	})
	butAdvice := cmp.Comparer(func(reason.Advice, reason.Advice) bool { return true })
	for name, step := range replacementSteps {
		want, got := decide.About(w.New(step.edits...)), decide.About(w.New(append(step.edits, inClusterAPI)...))
		if got.Membership.Action != step.action {
			t.Errorf("%s: %s", name, got.Membership.Message())
		}
		if diff := cmp.Diff(want.Hooks, got.Hooks, butAdvice) + cmp.Diff(want.Guard, got.Guard, butAdvice); diff != "" {
			t.Errorf("%s (-Machine API +Cluster API):\n%s", name, diff)
		}
	}
}

// R4.11
func TestTheOperatorDrainsOnlyALivingNodeThatIsTheMachinesOwn(t *testing.T) {
	type edits = []w.Edit
	left := w.MemberGone(w.A)
	names := func(h, other w.Host) w.Edit { return w.Machine(h, func(m *facts.Machine) { m.NodeRef = other.Node() }) }
	for name, row := range map[string]struct {
		edits edits
		want  reason.Reason
	}{
		"its member has left":  {edits{left}, reason.DrainingNode},
		"its member votes":     {nil, reason.HookHoldsMember},
		"the host is dead":     {edits{w.HostDead(w.A, time.Hour), left}, reason.RemovingHook},
		"the Node is gone":     {edits{left, w.NodeGone(w.A)}, reason.RemovingHook},
		"it names a voter's":   {edits{left, names(w.A, w.B)}, reason.RemovingHook},
		"it names a new one's": {edits{left, w.Waiting(w.D), names(w.A, w.D)}, reason.RemovingHook},
		"Nodes are unknown":    {edits{left, func(world *w.World) { world.NodeList = facts.Unknown }}, reason.HostedMemberUnknown},
	} {
		skipped := w.Machine(w.A, func(m *facts.Machine) { m.ClusterAPI, m.DrainSkipped = true, true })
		got := decide.About(w.New(append(edits{w.Deleting(w.A), skipped}, row.edits...)...)).Hooks.Machines[0]
		if got.Reason != row.want || (got.Drain != "") != (row.want == reason.DrainingNode) {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

// R4.7, R9.5
func TestLimitsOfTheMachineAPIAreNotReportedForClusterAPI(t *testing.T) {
	unlinked := w.Machine(w.A, func(m *facts.Machine) { m.NodeRef = "" })
	if got := decide.About(w.New(unlinked, clusterAPI(w.A))).Hooks.Warnings; len(got) > 0 {
		t.Errorf("the pre-terminate hook holds without a nodeRef, yet: %+v", got)
	}
	s := w.New(w.Released(w.A), w.MemberGone(w.A), w.Cordoned(w.B), clusterAPI(w.A))
	if view := facts.NewView(&s); view.CordonedBeside(view.SortedMachines[0]) != "" {
		t.Error("Cluster API is said to wait for a cordoned node")
	}
}

func TestRemediesNameTheAuthoritativeObject(t *testing.T) {
	const ofA = "machines.cluster.x-k8s.io machine-a -n openshift-cluster-api"
	s := w.New(w.NewMachine(w.D), w.Unhealthy(w.A, time.Hour), clusterAPI(w.A), clusterAPI(w.D))
	view := facts.NewView(&s)
	for f, want := range map[reason.Finding]string{
		{Reason: reason.HostedMemberUnknown, Subject: "machine-a"}:             ofA,
		{Reason: reason.HostedMemberUnknown, Subject: "machine-b"}:             "machines.machine.openshift.io machine-b",
		{Reason: reason.MachineHasNoNode, Other: "machine-a"}:                  ofA,
		{Reason: reason.HookStrippedFromDeletingMachine, Subject: "machine-a"}: "may skip the drain",
		// A member can have the name of its Machine.
		{Reason: reason.WaitingForMigration, Subject: "machine-a", Other: "machine-b"}: "machines.machine.openshift.io machine-b",
	} {
		if got := decide.Advise(view, f).Unblock(); !strings.Contains(got, want) {
			t.Errorf("%s: want %q in: %s", f.Reason, want, got)
		}
	}
	if got := decide.MayDestroy(view, reason.LosesHost, "node-a").Instruction(); !strings.Contains(got, "oc delete "+ofA) {
		t.Errorf("to replace node-a: %q", got)
	}
	if got := decide.MayDestroy(view, reason.LosesMachine, "machine-d").Instruction(); !strings.Contains(got, "cluster.x-k8s.io machine-d") {
		t.Errorf("to delete machine-d: %q", got)
	}
}
