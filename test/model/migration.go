package model

// authority says which API is in charge of a Machine.
type authority uint8

const (
	machineAPIRules authority = iota
	migratesToClusterAPI
	// clusterAPIRules: it skips the drain, as it does in OpenShift, so that only the pre-terminate hook holds the host.
	clusterAPIRules
	migratesToMachineAPI
)

var authorityWords = [...]string{"", " that migrates to Cluster API", " of Cluster API", " that migrates to the Machine API"}

// migrates: the controllers of both APIs leave the Machine alone.
func (c *slot) migrates() bool { return c.api == migratesToClusterAPI || c.api == migratesToMachineAPI }

// migrationFaults: a migration in either direction may begin at any moment, also on a Machine that is being deleted.
func (w *world) migrationFaults(s *state, i int, out []step) []step {
	c := &s.slots[i]
	return w.spend(s, out, migration, faultMigration, i, c.machine != noMachine && !c.migrates(), func(n *state) { n.slots[i].api++ })
}

func (w *world) migrationMoves(s *state, i int, out []step) []step {
	if !s.slots[i].migrates() {
		return out
	}
	return w.step(s, out, migrationEnds, i, func(n *state) { n.slots[i].api = (n.slots[i].api + 1) % (migratesToMachineAPI + 1) })
}

// checkMigration is rule R4.10.
func (e *examiner) checkMigration(s *state, t *truth, m *step) string {
	changesMember := m.kind == opAddLearner || m.kind == opPromote || m.kind == opRemove
	changesHook := m.kind == opAddHook || m.kind == opRepairHook || m.kind == opRemoveHook
	if !changesMember && !changesHook {
		return ""
	}
	fullStrength := count(t.seen&t.connected) >= max(t.voters, e.desired)
	for i := range e.slots {
		leaves := m.kind == opRemove && s.slots[i].machine == deleting
		if s.slots[i].migrates() && (i == int(m.slot) && !leaves || changesMember && fullStrength) {
			return "R4.10: a change while machine " + letter(i) + " migrates"
		}
	}
	return ""
}
