package leader_test

import (
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason/reasontest"
)

const (
	a, b, c, d, e = world.A, world.B, world.C, world.D, world.E

	ms  = time.Millisecond
	day = 24 * time.Hour
)

type edits = []world.Edit

func syncs(h world.Host, best, worst time.Duration) world.Edit {
	return world.Member(h, func(m *facts.Member) { m.Syncs = facts.SyncTimes{Best: best, Worst: worst} })
}

func left(h world.Host, ago time.Duration) world.Edit {
	return func(w *world.World) { w.LeaderMoves = append(w.LeaderMoves, facts.LeaderMove{From: h.ID(), Ago: ago}) }
}

// slowLeader is a world in which leadership moves from a to c.
func slowLeader(more ...world.Edit) facts.Snapshot {
	known := func(w *world.World) { w.LeaderMoveList, w.MayDefragment = facts.True, facts.True }
	return world.New(append(edits{known, syncs(a, 100*ms, 110*ms), syncs(b, ms, 3*ms), syncs(c, 2*ms, 2*ms)}, more...)...)
}

// obstacles forbid a move, whatever the disks are like.
var obstacles = map[string]struct {
	edit world.Edit
	says reason.Reason
}{
	"a voter is down":       {world.Unhealthy(b, time.Second), reason.LeaderMoveWaitsForMember},
	"a node is drained":     {world.Cordoned(b), reason.LeaderMoveWaitsForMember},
	"the database is full":  {world.Member(b, func(m *facts.Member) { m.NoSpace = facts.True }), reason.LeaderMoveWaitsForMember},
	"a member is corrupt":   {world.Member(c, func(m *facts.Member) { m.Corrupt = facts.True }), reason.LeaderMoveWaitsForMember},
	"a Machine is replaced": {world.Deleting(b), reason.LeaderMoveWaits},
	"a revision is due":     {func(w *world.World) { w.LatestRevision++ }, reason.LeaderMoveWaits},
	"a member defragments":  {func(w *world.World) { w.Defragmenting = b.ID() }, reason.LeaderMoveWaits},
	"a defragmentation is due": {
		world.Member(b, func(m *facts.Member) { m.Fragmented = facts.True }), reason.LeaderMoveWaits,
	},
	"the cluster is held":     {func(w *world.World) { w.Hold = facts.Hold{InForce: true} }, reason.LeaderMoveHeld},
	"a third node is held":    {hold(b), reason.LeaderMoveHeld},
	"the record is not known": {func(w *world.World) { w.LeaderMoveList = facts.Unknown }, reason.LeaderMovesUnknown},
	"a move was too recent":   {left(e, 30*time.Minute-1), reason.LeaderMoveTooEarly},
	"there is no leader":      {func(w *world.World) { w.Leader = 0 }, reason.LeaderNotSlow},
	"the members are unknown": {func(w *world.World) { w.MemberList = facts.Unknown }, reason.LeaderNotSlow},
}

func hold(h world.Host) world.Edit {
	return world.Node(h, func(n *facts.Node) { n.Hold = facts.Hold{On: n.Name, InForce: true} })
}

func TestDecide(t *testing.T) {
	const moves = reason.LeaderLeavesSlowDisk
	type row struct {
		world edits
		to    world.Host
		says  reason.Reason
	}
	rows := map[string]row{
		"to the voter whose worst period is best": {nil, c, moves},
		"not to a faster voter that is weak":      {edits{world.Member(c, func(m *facts.Member) { m.Weakness = facts.WeakUnsteady })}, b, moves},
		"of equal voters to the first by name":    {edits{syncs(b, 2*ms, 2*ms)}, b, moves},
		"among five":                              {edits{world.Desired(5), world.Voter(d, e), syncs(e, ms, ms)}, e, moves},
		"at the floor":                            {edits{syncs(a, 25*ms, 25*ms)}, c, moves},
		"not below the floor":                     {edits{syncs(a, 25*ms-1, 25*ms)}, "", reason.LeaderNotSlow},
		"not for one stall":                       {edits{syncs(a, ms, 5*time.Second)}, "", reason.LeaderNotSlow},
		"not for a slow follower":                 {edits{syncs(a, ms, ms), syncs(b, 100*ms, 100*ms)}, "", reason.LeaderNotSlow},
		"not from an old host":                    {edits{syncs(a, 0, 0)}, "", reason.LeaderNotSlow},
		"not on a report that contradicts itself": {edits{syncs(a, 100*ms, ms)}, "", reason.LeaderNotSlow},
		"not to an old host":                      {edits{syncs(b, 0, 0), syncs(c, 0, 0)}, "", reason.NoFasterDisk},
		"past an arbiter":                         {edits{world.Arbiter(c)}, b, moves},
		"never to an arbiter":                     {edits{world.Arbiter(c), syncs(b, 0, 0)}, "", reason.NoFasterDisk},
		"past an old host":                        {edits{syncs(c, 0, 0)}, b, moves},
		"at four times":                           {edits{syncs(b, 0, 0), syncs(c, 1, 25*ms)}, c, moves},
		"not below four times":                    {edits{syncs(b, 0, 0), syncs(c, ms, 25*ms+1)}, "", reason.NoFasterDisk},
		"not if all are slow, however unequally": {
			edits{syncs(a, time.Second, time.Second), syncs(b, 30*ms, 30*ms), syncs(c, 30*ms, 30*ms)}, "", reason.NoFasterDisk,
		},
		"not to a learner": {
			edits{world.Learner(d), syncs(d, ms, ms), syncs(b, 0, 0), syncs(c, 0, 0)}, "", reason.NoFasterDisk,
		},
		"not while a learner joins": {edits{world.Desired(5), world.Learner(d), world.Waiting(e)}, "", reason.LeaderMoveWaits},
		"not while a learner is down": {
			edits{world.Learner(d), world.Unhealthy(d, time.Second)}, "", reason.LeaderMoveWaitsForMember,
		},
		"not while a revision is due that cannot be installed": {
			edits{world.Runs(world.Revision-1, b), world.Status(b, func(n *facts.NodeStatus) { n.Unfit = true })},
			"", reason.LeaderMoveWaits,
		},
		"not while a member is listed twice": {
			edits{func(w *world.World) { w.Members = append(w.Members, w.Members[1]) }}, "", reason.LeaderMoveWaits,
		},
		"from a hung disk, despite a hold": {edits{hold(a), world.Member(a, func(m *facts.Member) { m.Weakness = facts.WeakHungDisk })}, b, reason.LeaderLeavesFailingDisk},
		"not from a held node":             {edits{hold(a)}, "", reason.LeaderMoveHeld},
		"not to a held node":               {edits{hold(c)}, "", reason.LeaderMoveHeld},
		"after a hold":                     {edits{func(w *world.World) { w.Hold = facts.Hold{Value: "over"} }}, c, moves},
		"again after 30 minutes":           {edits{left(a, 30*time.Minute)}, c, moves},
		"past a disk that it has left":     {edits{left(c, day-1)}, b, moves},
		"back after a day":                 {edits{left(c, day)}, c, moves},
		"not back within a day":            {edits{left(b, time.Hour), left(c, day-1)}, "", reason.LeaderDoesNotMoveBack},
	}
	for name, o := range obstacles {
		rows["not while "+name] = row{edits{o.edit}, "", o.says}
	}
	for name, test := range rows {
		t.Run(name, func(t *testing.T) {
			s := slowLeader(test.world...)
			got := decide.About(s).Leader
			var to facts.MemberID
			if test.to != "" {
				to = test.to.ID()
			}
			if got.To != to || got.Reason != test.says {
				t.Errorf("got %+v", got)
			}
			if to != 0 && (got.Subject != string(a.Node()) || got.Other != string(test.to.Node())) ||
				got.Reason == reason.LeaderDoesNotMoveBack && got.Other != string(c.Node()) {
				t.Errorf("it names the wrong members: %s", got.Message())
			}
			reasontest.Complete(t, got.Finding)
			for _, other := range world.Reordered(s) {
				if again := decide.About(other.Snapshot).Leader; again != got {
					t.Errorf("%s: got %+v, want %+v", other.Name, again, got)
				}
			}
			for what, less := range world.Forgotten(s) {
				// No defragmentation begins without these facts, so there is none to wait for.
				cancelsDefrag := what == "MayDefragment" || strings.HasSuffix(what, ".Fragmented")
				if again := decide.About(less).Leader; again.To != 0 && to == 0 && !cancelsDefrag {
					t.Errorf("without %s it becomes possible: %+v", what, again)
				}
			}
		})
	}
}

// Otherwise each defragmentation could put the leader back on the disk that it has left.
func TestOtherHandOversAvoidASlowDisk(t *testing.T) {
	for name, test := range map[string]struct {
		second, third time.Duration
		want          world.Host
	}{
		"none is slow": {ms, ms, b}, "the first is slow": {50 * ms, ms, c}, "the other is unknown": {50 * ms, 0, c},
		"all are slow": {50 * ms, 50 * ms, b},
	} {
		disks := edits{syncs(b, test.second, test.second), syncs(c, test.third, test.third)}
		fragmented := slowLeader(append(disks, func(w *world.World) {
			w.Member(a).Fragmented, w.Budget.MinAvailable, w.Budget.DisruptionsAllowed = facts.True, 4, 0
		})...)
		if got := decide.About(fragmented).Defrag; got.MoveLeaderTo != test.want.ID() {
			t.Errorf("%s: before a defragmentation: %+v", name, got)
		}
		replaced := slowLeader(append(disks, world.Voter(d), syncs(d, test.second, test.second), world.Deleting(a))...)
		if got := decide.About(replaced).Membership; got.MoveLeaderTo != test.want.ID() {
			t.Errorf("%s: before a removal: %+v", name, got)
		}
	}
}
