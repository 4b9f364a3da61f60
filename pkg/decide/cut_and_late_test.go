package decide_test

import (
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason/reasontest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

// Each pair of rows is a trace of the model, with and without the step that makes it dangerous. Node a leads.
func TestCutLinksAndLateCallsBesideOtherWork(t *testing.T) {
	const a, b, c, d = world.A, world.B, world.C, world.D
	all := func(edits ...world.Edit) world.Edit {
		return func(w *world.World) {
			for _, edit := range edits {
				edit(w)
			}
		}
	}
	var (
		bIsDown       = all(world.Unhealthy(b, time.Hour), world.Member(b, func(m *facts.Member) { m.CannotServe = facts.True }))
		bMissesLeader = all(bIsDown, world.Cut(a, b))
		aIsDrained    = all(world.Cordoned(a), world.GuardGone(a))
		dMissesB      = all(world.Deleting(b), world.Learner(d), world.Cut(b, d))
		dMayVote      = all(world.Learner(d), world.OpenCall(facts.CallPromote, d))
		callsUnknown  = world.Facts(func(s *facts.Snapshot) { s.OpenCallsUnknown = true })
		newRevision   = world.Facts(func(s *facts.Snapshot) { s.LatestRevision++ })
		guardsUnknown = world.Facts(func(s *facts.Snapshot) { s.GuardList, s.Guards = facts.Unknown, nil })
		movesKnown    = world.Facts(func(s *facts.Snapshot) { s.LeaderMoveList = facts.True })
	)
	installing := func(h world.Host) world.Edit {
		return world.Status(h, func(s *facts.NodeStatus) { s.Installing = facts.True })
	}
	install := func(h world.Host) func(*decide.Decisions) reason.Finding {
		return func(ds *decide.Decisions) reason.Finding {
			nodes := ds.Rollout.Install
			return nodes[slices.IndexFunc(nodes, func(n rollout.NodePermission) bool { return n.Node == h.Node() })].Finding
		}
	}
	guardOfD := func(ds *decide.Decisions) reason.Finding {
		return ds.Guard.Pods[slices.IndexFunc(ds.Guard.Pods, func(p guard.Pod) bool { return p.Node == d.Node() })].Finding
	}
	members := func(ds *decide.Decisions) reason.Finding { return ds.Membership.Finding }
	learner := func(ds *decide.Decisions) reason.Finding {
		for _, r := range ds.Membership.Refused {
			if r.Member == d.ID() {
				return r.Finding
			}
		}
		return ds.Membership.Finding
	}
	leader := func(ds *decide.Decisions) reason.Finding { return ds.Leader.Finding }
	for name, test := range map[string]struct {
		world world.Edit
		about func(*decide.Decisions) reason.Finding
		says  reason.Reason
	}{
		"a voter that misses only the leader restarts": {
			all(bMissesLeader, newRevision), install(b), reason.OthersKeepQuorum},
		"it does not restart beside a drained leader": {
			all(bMissesLeader, newRevision, aIsDrained), install(b), reason.InstallWaitsForVoter},
		"one that misses all voters does": {
			all(bMissesLeader, world.Cut(b, c), newRevision, aIsDrained), install(b), reason.VoterIsDownAnyway},
		"so does one that is down with working links": {
			all(bIsDown, world.Linked(), newRevision, aIsDrained), install(b), reason.VoterIsDownAnyway},

		"a voter that misses only the leader is removed": {
			all(bMissesLeader, world.Deleting(b)), members, reason.RemovingDeadMember},
		"it is not removed beside a drained leader": {
			all(bMissesLeader, world.Deleting(b), aIsDrained), members, reason.WaitingForPeerLink},
		"it is not removed beside an install": {
			all(bMissesLeader, world.Deleting(b), installing(a)), members, reason.WaitingForPeerLink},
		"it is not removed beside an open call": {
			all(bMissesLeader, world.Deleting(b), world.OpenCall(facts.CallDefragment, c)), members, reason.WaitingForPeerLink},

		"unknown guards do not prove that quorum is at risk anyway": {
			all(world.Voter(d), world.Deleting(d), world.Cordoned(a, b), guardsUnknown), members, reason.WaitingForDrainedVoter},

		"a learner that misses a leaving voter is promoted": {dMissesB, learner, reason.PromotingLearner},
		"it is not promoted beside a drained voter":         {all(dMissesB, aIsDrained), learner, reason.LearnerWaitsForPeerLink},
		"one that reaches all is": {
			all(world.Deleting(b), world.Learner(d), world.Linked(), aIsDrained), learner, reason.PromotingLearner},

		"a learner restarts": {all(world.Learner(d), newRevision), install(d), reason.NodeHostsNoVoter},
		"it does not restart while its promotion may land": {all(dMayVote, newRevision), install(d), reason.WaitingForOpenCall},
		"it does not restart while that is unknown": {
			all(world.Learner(d), newRevision, callsUnknown), install(d), reason.OpenCallsUnknown},
		"a cordoned learner loses its guard":              {all(world.Learner(d), world.Cordoned(d)), guardOfD, reason.LearnerNodeCordoned},
		"it keeps its guard while its promotion may land": {all(dMayVote, world.Cordoned(d)), guardOfD, reason.WaitingForOpenCall},

		"leadership leaves a cut link while the other end restarts": {
			all(bMissesLeader, movesKnown, installing(b)), leader, reason.LeaderLeavesBrokenLink},
		"it does not go to a voter that restarts": {all(bMissesLeader, movesKnown, installing(c)), leader, reason.LeaderNotSlow},
	} {
		t.Run(name, func(t *testing.T) {
			got := test.about(new(decide.About(world.New(test.world))))
			reasontest.Complete(t, got)
			if got.Reason != test.says {
				t.Errorf("got %s (%s), want %s", got.Reason, got.Message(), test.says)
			}
		})
	}
}
