package decide_test

import (
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason/reasontest"
)

// Node a leads.
func TestWhichDefragmentationsAHoldDelays(t *testing.T) {
	const a, b, c = world.A, world.B, world.C
	full := world.Member(a, func(m *facts.Member) { m.NoSpace = facts.True })
	for name, test := range map[string]struct {
		world      []world.Edit
		says       reason.Reason
		member, to facts.MemberID
	}{
		"a hold on the cluster":        {[]world.Edit{fragmented(b), world.Held()}, reason.DefragmentationHeld, 0, 0},
		"a hold on the node":           {[]world.Edit{fragmented(b), world.Held(b)}, reason.DefragmentationHeld, 0, 0},
		"the others do not wait":       {[]world.Edit{fragmented(b, c), world.Held(b)}, reason.Defragmenting, c.ID(), 0},
		"a held node does not lead":    {[]world.Edit{fragmented(a), world.Held(b)}, reason.LeaderHandsOver, a.ID(), c.ID()},
		"nobody may take over":         {[]world.Edit{fragmented(a), world.Held(b, c)}, reason.DefragmentationHeld, 0, 0},
		"a follower needs no handover": {[]world.Edit{fragmented(b), world.Held(a, c)}, reason.Defragmenting, b.ID(), 0},
		"one that runs finishes":       {[]world.Edit{fragmented(b), defragmenting(b), world.Held()}, reason.Defragmenting, 0, 0},
		"NOSPACE is left to the hosts": {[]world.Edit{fragmented(b), full, world.Held()}, reason.MemberOutOfSpace, 0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			d := decide.About(world.New(append(test.world, ready)...)).Defrag
			reasontest.Complete(t, d.Finding)
			if d.Reason != test.says || d.Member != test.member || d.MoveLeaderTo != test.to {
				t.Errorf("got %+v", d)
			}
		})
	}
}

func TestAHeldUpgradeDoesNotBlockDrains(t *testing.T) {
	upgrade := func(w *world.World) {
		w.VersionCurrent, w.Budget.MinAvailable, w.Budget.DisruptionsAllowed = facts.False, 4, 0
	}
	for name, test := range map[string]struct {
		world        []world.Edit
		minAvailable int
	}{
		"held":                  {[]world.Edit{newRevision, world.Held()}, 2},
		"the last node is held": {[]world.Edit{world.Held(world.C)}, 2},
		"not held":              {nil, 4},
		"the window is open":    {[]world.Edit{world.Held(), func(w *world.World) { w.Hold.InForce = false }}, 4},
		"an unknown version":    {[]world.Edit{world.Held(), func(w *world.World) { w.VersionCurrent = facts.Unknown }}, 4},
		"an install in flight":  {[]world.Edit{newRevision, world.Held(), func(w *world.World) { w.Status(world.B).Target = w.LatestRevision }}, 4},
	} {
		if got := decide.About(world.New(append([]world.Edit{upgrade}, test.world...)...)).Guard; got.MinAvailable != test.minAvailable {
			t.Errorf("%s: minAvailable is %d, want %d", name, got.MinAvailable, test.minAvailable)
		}
	}
}

func TestAHeldNodeKeepsAGuardThatWorks(t *testing.T) {
	replaced := func(works bool, held world.Host) bool {
		outdated := world.Guard(world.A, func(g *facts.Guard) { g.Outdated, g.Ready = true, works })
		return decide.About(world.New(ready, outdated, world.Held(held))).Guard.Pods[0].Action == guard.PodDelete
	}
	if replaced(true, world.A) || !replaced(false, world.A) || !replaced(true, world.B) {
		t.Error("an outdated guard must stay exactly if it is Ready and its node is held")
	}
}
