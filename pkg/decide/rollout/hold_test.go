package rollout_test

import (
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason/reasontest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

func etcdFailsOn(h world.Host) world.Edit {
	return func(w *world.World) {
		world.Unhealthy(h, 3*time.Minute)(w)
		pod := &w.Node(h).Etcd
		pod.ContainerRunning, pod.ContainerReady, pod.Ready = facts.False, facts.False, facts.False
	}
}

func TestWhichInstallsAHoldDelays(t *testing.T) {
	const a, b, c, d, e = world.A, world.B, world.C, world.D, world.E
	type edits = []world.Edit
	noManifest := func(w *world.World) {
		etcdFailsOn(b)(w)
		w.Node(b).Etcd.Present, w.Node(b).Etcd.Revision = facts.False, 0
	}
	briefly := world.Member(b, func(m *facts.Member) { m.UnhealthyFor -= time.Second })
	inFlight := func(w *world.World) { w.Status(b).Target = w.LatestRevision }
	single := func(w *world.World) {
		world.MemberGone(a, c)(w)
		w.Topology, w.Desired.Replicas = facts.SingleReplica, 1
	}
	for name, test := range map[string]struct {
		world edits
		// says is the answer for node b, and allHeld what Decision.Held reports.
		says    reason.Reason
		allHeld bool
	}{
		"a hold on the cluster":     {edits{world.Held()}, reason.InstallHeld, true},
		"a hold on the node":        {edits{world.Held(b)}, reason.InstallHeld, false},
		"a hold on another node":    {edits{world.Held(c)}, reason.OthersKeepQuorum, false},
		"an open window":            {edits{world.Held(), func(w *world.World) { w.Hold.InForce = false }}, reason.OthersKeepQuorum, false},
		"a single node":             {edits{single, world.Held()}, reason.InstallHeld, false},
		"an install that has begun": {edits{inFlight, world.Held()}, reason.OthersKeepQuorum, false},
		"a node without a voter":    {edits{world.Voter(d), world.MemberGone(b), world.Held(), world.Held(b)}, reason.NodeHostsNoVoter, false},
		"an urgent rotation":        {edits{world.Held(), func(w *world.World) { w.RotationOverridesHold = true }}, reason.OthersKeepQuorum, false},
		"an installation":           {edits{world.Held(), func(w *world.World) { w.BootstrapComplete = facts.False }}, reason.OthersKeepQuorum, false},
		"an unknown member list":    {edits{world.Held(), func(w *world.World) { w.MemberList = facts.Unknown }}, reason.InstallHeld, true},

		"no timeout for a node that is off":    {edits{world.HostDead(b, time.Hour), world.Held(b)}, reason.InstallHeld, false},
		"no timeout for another that is off":   {edits{world.HostDead(c, time.Hour), world.Held()}, reason.InstallHeld, true},
		"a failed probe alone is no repair":    {edits{world.Member(b, func(m *facts.Member) { m.Health = facts.Unhealthy }), world.Held()}, reason.InstallHeld, true},
		"etcd fails on a held node":            {edits{etcdFailsOn(b), world.Held(b)}, reason.VoterIsDownAnyway, false},
		"etcd has only just failed":            {edits{etcdFailsOn(b), briefly, world.Held()}, reason.InstallHeld, true},
		"a manifest is lost in a held cluster": {edits{noManifest, world.Held()}, reason.VoterIsDownAnyway, false},
		"etcd was stopped on a held node":      {edits{noManifest, world.Held(b)}, reason.InstallHeld, false},
		"and another voter of five fails": {
			edits{world.Desired(5), world.Voter(d, e), noManifest, world.HostDead(c, time.Hour), world.Held(b)}, reason.VoterIsDownAnyway, false,
		},
	} {
		t.Run(name, func(t *testing.T) {
			decision := rollout.Decide(world.New(append(edits{func(w *world.World) { w.LatestRevision++ }}, test.world...)...))
			got := decision.Install[slices.IndexFunc(decision.Install, func(p rollout.NodePermission) bool { return p.Node == b.Node() })]
			reasontest.Complete(t, got.Finding)
			if got.Reason != test.says || (got.Answer == rollout.MustWait) != (test.says == reason.InstallHeld) || decision.Held() != test.allHeld {
				t.Errorf("got %s %s and Held %t, want %s and %t", got.Answer, got.Reason, decision.Held(), test.says, test.allHeld)
			}
		})
	}
}

func TestAHeldNodeKeepsItsBinaryUnlessItsVoterIsDown(t *testing.T) {
	may := func(edits ...world.Edit) bool {
		s := world.New(edits...)
		return rollout.MayTakeBinary(facts.NewView(&s), world.B.Node())
	}
	got := []bool{may(world.Held()), may(world.Held(world.B)), may(world.Held(world.C)), may(world.Held(), etcdFailsOn(world.B))}
	if want := []bool{false, false, true, true}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestTheDailyComparisonGoesOnWhileARolloutIsHeld(t *testing.T) {
	pending := func(w *world.World) { w.LatestRevision++ }
	play(t, []event{
		sees(pending), after(2 * time.Hour), rolloutSays(reason.WaitingForBudgetToClose), beginsNone,
		rolloutSays(reason.InstallHeld), sees(pending, etcdFailsOn(world.B)), beginsNone,
		sees(pending, func(w *world.World) { w.PlannedInstall = world.B.Node() }), beginsNone,
		sees(pending), begins,
	})
}
