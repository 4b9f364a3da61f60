package model

import (
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

func onOneNode(w *world) { w.holdsNode = true }
func upgrade(w *world)   { w.upgrades = true }

func replacementDuringHeldUpgrade() *world {
	return of(3, 3, "a hold, an upgrade and a deletion", 4, faults{holding: 1, revisionWish: 1, deletion: 1}, prompt, upgrade)
}

// TestHolds lets a hold begin at any moment, and in some worlds end at any later one.
func TestHolds(t *testing.T) {
	exploreAll(t, []*world{
		of(3, 3, "a hold that ends, a revision and a drain", 3, faults{holding: 2, revisionWish: 1, upkeep: 1}),
		of(3, 3, "a hold and revisions, a broken one", 3, faults{holding: 1, revisionWish: 1, badRevision: 1}),
		of(3, 3, "a hold, a defragmentation and changed guards", 3, faults{holding: 1, fragmentation: 1, guardChange: 1}, prompt),
		of(3, 3, "a hold, a revision and a lost manifest", 3, faults{holding: 1, revisionWish: 1, manifestLoss: 1}, prompt),
		of(3, 3, "a hold, a revision and lost data", 3, faults{holding: 1, revisionWish: 1, dataLoss: 1}, prompt),
		of(3, 3, "a hold, a revision and a dead host", 4, faults{holding: 1, revisionWish: 1, hostDeath: 1}, prompt),
		replacementDuringHeldUpgrade(),
		of(3, 3, "a held node, an upgrade and a deletion", 4, faults{holding: 1, revisionWish: 1, deletion: 1}, prompt, upgrade, onOneNode),
		of(3, 3, "a held node and defragmentations", 3, faults{holding: 1, fragmentation: 2}, prompt, onOneNode),
		of(5, 5, "five voters, a hold and a revision", 5, faults{holding: 1, revisionWish: 1}, prompt),
		of(1, 1, "a single node, a hold that ends and a revision", 1, faults{holding: 2, revisionWish: 1}, topology(facts.SingleReplica)),
	}, 10_000)
}

func TestCoresThatIgnoreAHoldAreFound(t *testing.T) {
	for found, c := range map[string]cores{
		"R20.2": {rollout: func(s facts.Snapshot) rollout.Decision {
			s.Hold = facts.Hold{}
			return rollout.DecideView(facts.NewView(&s))
		}},
		// The guards then wait for the end of the upgrade, and the replacement waits for them.
		"L": {guard: func(s facts.Snapshot) guard.Decision {
			s.Hold = facts.Hold{}
			return guard.DecideView(facts.NewView(&s))
		}},
	} {
		if x := explore(replacementDuringHeldUpgrade(), c); x.violation == nil || !strings.HasPrefix(x.violation.what, found) {
			t.Errorf("want a violation of %s, got %+v", found, x.violation)
		}
	}
}
