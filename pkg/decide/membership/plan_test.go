package membership_test

import (
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
)

// R13.9
func TestEndpointsChangeNoMoreOftenThanNeeded(t *testing.T) {
	type all = []world.Edit
	first := func(count int) world.Edit {
		return world.Facts(func(s *facts.Snapshot) { s.Endpoints = s.Endpoints[:count] })
	}
	blind := world.Facts(func(s *facts.Snapshot) { s.Topology = facts.TopologyUnknown })
	for name, test := range map[string]struct {
		edits all
		want  membership.Endpoints
	}{
		"of two that can go, the first is dropped":  {all{world.Voter(d), world.Deleting(a, b), first(3)}, membership.Endpoints{Without: a.ID()}},
		"in doubt, one of two voters stays dropped": {all{blind, world.MemberGone(c), first(1)}, membership.Endpoints{Stay: true}},
		"an empty list never stays":                 {all{blind, world.MemberGone(b, c), first(0)}, membership.Endpoints{}},
		"a learner is not missed":                   {all{blind, world.Learner(d)}, membership.Endpoints{}},
		"an unread list lacks nobody":               {all{blind, world.Facts(func(s *facts.Snapshot) { s.EndpointsKnown = facts.Unknown })}, membership.Endpoints{}},
	} {
		if got := membership.Decide(world.New(test.edits...)).Endpoints; got != test.want {
			t.Errorf("%s: got %+v, want %+v", name, got, test.want)
		}
	}
}

// R6.6
func TestADeadLearnerDoesNotGoBeforeAnEarlierOne(t *testing.T) {
	if got := membership.Decide(world.New(world.Learner(d, e), world.Deleting(d, e), world.Unhealthy(e, time.Hour))); got.Member != d.ID() {
		t.Errorf("%s: %s", got.Action, got.Message())
	}
}

func TestASingleReplicaWaitsForNoFormerGuard(t *testing.T) {
	s := world.New(world.MemberGone(b, c), world.Deleting(a))
	s.Topology, s.GuardList, s.Guards = facts.SingleReplica, facts.Unknown, nil
	if got := membership.Decide(s); got.Action != membership.AddLearner {
		t.Errorf("%s: %s", got.Action, got.Message())
	}
}
