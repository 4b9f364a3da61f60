package model

import (
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
)

// resized lets an administrator write these sizes into the install-config, one after the other.
func resized(sizes ...int) func(*world) {
	return func(w *world) { w.sizes, w.granted[resize] = sizes, uint8(len(sizes)) }
}

// grownToThree starts a single node that has grown, and whose topology still says SingleReplica.
func grownToThree(w *world) { w.topology, w.voters = facts.SingleReplica, 3 }

// sizeWorlds change between one voter, three and five.
func sizeWorlds() []*world {
	single := topology(facts.SingleReplica)
	return []*world{
		of(1, 1, "a single node gets two more", 3, faults{extraMachine: 2}, single),
		of(1, 1, "a single node grows, a drain and a revision", 3, faults{extraMachine: 2, upkeep: 1, revisionWish: 1}, single, prompt),
		of(1, 1, "a single node grows and a host dies", 3, faults{extraMachine: 2, hostDeath: 1}, single, prompt),
		of(1, 1, "a single node grows and a machine is deleted", 4, faults{extraMachine: 2, deletion: 1}, single, prompt),
		of(1, 1, "a single node grows and a fact is unreadable", 3, faults{extraMachine: 2, blinding: 1}, single, prompt, blindToAny),
		of(1, 1, "a single node is told to be three", 3, faults{revisionWish: 1}, single, prompt, resized(3)),
		of(1, 1, "a grown cluster loses a host and a machine", 4, faults{hostDeath: 1, deletion: 1}, grownToThree, prompt),
		of(1, 1, "a grown cluster, drains and a revision", 3, faults{upkeep: 2, revisionWish: 1}, grownToThree, prompt),
		of(3, 3, "three grow to five, and a drain", 5, faults{upkeep: 1}, prompt, resized(5)),
		of(5, 5, "five shrink to three", 5, faults{deletion: 2}, prompt, resized(3)),
		of(3, 3, "three grow to five and back at any moment", 5, faults{deletion: 1}, prompt, resized(5, 3)),
	}
}

// TestFaultsOfSizeAreFound seeds the two faults that the rules about growth prevent.
func TestFaultsOfSizeAreFound(t *testing.T) {
	for want, seeded := range map[string]struct {
		world *world
		lie   func(*facts.Snapshot)
	}{
		"R5.7": {of(1, 1, "the second vote does not wait", 2, faults{extraMachine: 1}, topology(facts.SingleReplica), prompt),
			func(s *facts.Snapshot) {
				s.Desired.Replicas = 2
				if len(s.Members) > 1 {
					s.Guards = []facts.Guard{{Node: nodeNames[1], Ready: true}}
				}
			}},
		"I1": {of(1, 1, "the size falls back to one", 3, faults{deletion: 1}, grownToThree, prompt),
			func(s *facts.Snapshot) { s.Desired.Replicas = 1 }},
	} {
		x := explore(seeded.world, cores{membership: func(s facts.Snapshot) membership.Decision {
			seeded.lie(&s)
			return membership.DecideView(facts.NewView(&s))
		}})
		if x.violation == nil || !strings.HasPrefix(x.violation.what, want) {
			t.Errorf("%s: got %+v, want a violation of %s", seeded.world.name, x.violation, want)
		}
	}
}
