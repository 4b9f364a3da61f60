package membership

import (
	"testing"
	"time"

	testclock "k8s.io/utils/clock/testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

func TestOnlyANewLearnerThatStartsIsProbedAgainSoon(t *testing.T) {
	unstarted := world.Member(world.D, func(m *facts.Member) { m.Started = false })
	for name, test := range map[string]struct {
		learner world.Edit
		age     time.Duration
		soon    bool
	}{
		"it has not started":     {unstarted, time.Second, true},
		"it does not answer yet": {world.Unhealthy(world.D, 0), time.Second, true},
		"it is stuck":            {unstarted, learnerWindow, false},
		"it waits for its guard": {world.GuardGone(world.D), time.Second, false},
	} {
		now := testclock.NewFakePassiveClock(world.Epoch)
		c := &controller{
			Operator: &pass.Operator{Clock: now}, changedAt: now.Now().Add(-test.age), blockedRemovalEvents: eventThrottle{},
		}
		r := c.act(t.Context(), &pass.Pass{Decisions: decide.About(world.New(world.Learner(world.D), test.learner))})
		if r.Next.Equal(now.Now().Add(learnerInterval)) != test.soon {
			t.Errorf("%s: the next pass is due at %s", name, r.Next)
		}
	}
}
