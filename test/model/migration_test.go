package model

import (
	"slices"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
)

// onClusterAPI starts from a cluster whose Machines have all migrated.
func onClusterAPI(w *world) {
	w.begins = "on Cluster API"
	w.start = func(s *state) {
		for i := range w.voters {
			s.slots[i].api = clusterAPIRules
		}
	}
}

func migrationWorlds() []*world {
	return []*world{
		of(3, 3, "a deletion and a migration", 4, faults{deletion: 1, migration: 1}),
		of(3, 3, "a deletion and two migrations", 4, faults{deletion: 1, migration: 2}, prompt),
		of(3, 3, "a dead host and a migration", 4, faults{hostDeath: 1, migration: 1}, prompt),
		of(3, 3, "on Cluster API: a deletion and a migration back", 4, faults{deletion: 1, migration: 1}, prompt, onClusterAPI),
	}
}

func TestAChangeDuringAMigrationIsFound(t *testing.T) {
	blind := func(s facts.Snapshot) facts.Snapshot {
		s.Machines = slices.Clone(s.Machines)
		for i := range s.Machines {
			s.Machines[i].Migrating = false
		}
		return s
	}
	for name, faulty := range map[string]cores{
		"hook":       {hook: func(s facts.Snapshot) hook.Decision { return hook.DecideView(facts.NewView(new(blind(s)))) }},
		"membership": {membership: func(s facts.Snapshot) membership.Decision { return membership.DecideView(facts.NewView(new(blind(s)))) }},
	} {
		x := explore(of(3, 3, name, 4, faults{deletion: 1, migration: 1}, prompt), faulty)
		if x.violation == nil || !strings.HasPrefix(x.violation.what, "R4.10") {
			t.Errorf("%s: found %+v", name, x.violation)
		}
	}
}

func TestTheAuthorityFitsIntoAPackedState(t *testing.T) {
	for _, w := range migrationWorlds() {
		var s, back state
		s.slots[w.slots-1].api, s.left = migratesToMachineAPI, w.granted
		if back.unpack(w.slots, s.pack(w.slots, new(key))); back != s {
			t.Errorf("%s: the packed state has no room for %d slots", w.name, w.slots)
		}
	}
}
