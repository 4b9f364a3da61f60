package metrics

import (
	"testing"

	w "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

// Planned work silences alerts, so a rollout that only waits for a hold must not count.
func TestAHeldRolloutIsNoPlannedWork(t *testing.T) {
	s, pending := newScene(t), func(world *w.World) { world.LatestRevision++ }
	s.saw(0, pending, w.Held())
	s.expect("planned_work")
	s.saw(0, pending, w.Held(w.B))
	s.expect("planned_work", "kind=rollout 1")
	s.expect("hold_in_force", "node=node-b 1")
}
