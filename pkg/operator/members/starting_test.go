package members

import (
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

// R9.3
func TestAMemberThatStartsNormallyIsNotDegraded(t *testing.T) {
	const requestTimeout = 27 * time.Second
	installs := world.Status(b, func(s *facts.NodeStatus) { s.Target = 2 })
	large := world.Member(a, func(m *facts.Member) { m.DatabaseBytes = 8 << 30 })
	receives := world.Member(d, func(m *facts.Member) { m.Transfer.ReceivedBytes = 6e9 })
	crashes := world.Node(b, func(n *facts.Node) { n.Etcd.ContainerRunning = facts.False })
	for name, test := range map[string]struct {
		edits    []world.Edit
		degraded bool
	}{
		"a new learner":                {[]world.Edit{world.Learner(d), world.Unhealthy(d, requestTimeout)}, false},
		"a learner that stays silent":  {[]world.Edit{world.Learner(d), world.Unhealthy(d, startLimit)}, true},
		"a learner on a dead host":     {[]world.Edit{world.Learner(d), world.HostDead(d, time.Second)}, true},
		"a learner that cannot start":  {[]world.Edit{world.Learner(d), world.Unhealthy(d, time.Second), says(d, facts.HostDisabled)}, true},
		"a voter in its install":       {[]world.Edit{installs, world.Unhealthy(b, requestTimeout)}, false},
		"a voter that stays down":      {[]world.Edit{installs, world.Unhealthy(b, startLimit)}, true},
		"a learner that receives 8 GB": {[]world.Edit{large, world.Learner(d), world.Unhealthy(d, time.Hour), receives}, false},
		"a voter that opens 8 GB":      {[]world.Edit{large, installs, world.Unhealthy(b, 10*time.Minute)}, false},
		"a voter that crashes on 8 GB": {[]world.Edit{large, installs, world.Unhealthy(b, startLimit), crashes}, true},
		"a voter that hangs on 8 GB":   {[]world.Edit{large, installs, world.Unhealthy(b, 15*time.Minute)}, true},
		"a voter in another install":   {[]world.Edit{installs, world.Unhealthy(c, time.Second)}, true},
	} {
		h := newHarness(t, operatorv1.Managed)
		h.mustSee(test.edits...)
		sick, moving := h.condition(degraded), h.condition(progressing)
		if (sick.Status == operatorv1.ConditionTrue) != test.degraded || (moving.Status == operatorv1.ConditionTrue) == test.degraded {
			t.Errorf("%s: got %+v and %+v", name, sick, moving)
		}
	}
}
