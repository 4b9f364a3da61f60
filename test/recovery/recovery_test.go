package recovery

import (
	"os"
	"testing"
)

func of(hosts int, name string, b budget, changes ...func(*world)) *world {
	w := &world{name: name, hosts: hosts, budget: b, code: shipped()}
	for _, change := range changes {
		change(w)
	}
	return w
}

func lags(w *world)  { w.lags = true }
func races(w *world) { w.races = true }
func tight(w *world) { w.tight = true }

func defaultWorlds() []*world {
	return []*world{
		of(3, "a restore, a write, a power cut, a cut link", budget{writes: 1, restores: 1, powerCuts: 1, cuts: 1}),
		of(3, "a restore, two power cuts", budget{restores: 1, powerCuts: 2}),
		of(3, "a restore, a crash, a disabled host", budget{restores: 1, crashes: 1, disables: 1}),
		of(3, "a restore, a write, damage", budget{writes: 1, restores: 1, damages: 1}),
		of(3, "a restore, damage, a power cut", budget{restores: 1, damages: 1, powerCuts: 1}),
		of(3, "a restore, a power cut, late files", budget{restores: 1, powerCuts: 1}, lags),
		of(3, "a restore that races the operator", budget{writes: 1, restores: 1}, races),
		of(3, "two restores, a write, a backup", budget{writes: 1, backups: 1, restores: 2}),
		of(3, "two restores, a backup, a power cut", budget{backups: 1, restores: 2, powerCuts: 1}),
		of(3, "two restores, a backup, a cut link", budget{backups: 1, restores: 2, cuts: 1}),
		of(3, "a restore, a write, damage, tight disks", budget{writes: 1, restores: 1, damages: 1}, tight),
		of(3, "damage twice, a write", budget{writes: 1, damages: 2}),
		of(3, "damage, a disabled host, a write", budget{writes: 1, damages: 1, disables: 1}),
		of(5, "a restore, a power cut", budget{restores: 1, powerCuts: 1}),
		of(5, "a restore, a cut link", budget{restores: 1, cuts: 1}),
		of(5, "damage twice, a write", budget{writes: 1, damages: 2}),
	}
}

func fullWorlds() []*world {
	return []*world{
		of(3, "two restores, two power cuts", budget{restores: 2, powerCuts: 2}),
		of(3, "two restores, a power cut, a cut link", budget{restores: 2, powerCuts: 1, cuts: 1}),
		of(3, "two restores, a write, damage", budget{writes: 1, restores: 2, damages: 1}),
		of(3, "two restores, late files", budget{restores: 2}, lags),
		of(3, "two restores that race the operator, a write", budget{writes: 1, restores: 2}, races),
		of(3, "a restore, damage, a cut link", budget{restores: 1, damages: 1, cuts: 1}),
		of(3, "a restore, a crash, a cut link, late files", budget{restores: 1, crashes: 1, cuts: 1}, lags),
		of(3, "damage twice, a power cut", budget{damages: 2, powerCuts: 1}),
		of(5, "two restores", budget{restores: 2}),
		of(5, "a restore, damage", budget{restores: 1, damages: 1}),
		of(5, "a restore, a crash, a cut link", budget{restores: 1, crashes: 1, cuts: 1}),
	}
}

// TestRecovery explores the default worlds. Every move must be taken in one of them.
func TestRecovery(t *testing.T) {
	taken := exploreAll(t, defaultWorlds())
	for _, m := range moves {
		if !taken[m] {
			t.Errorf("no world takes this move: %s", m.text)
		}
	}
}

func TestRecoveryFull(t *testing.T) {
	if os.Getenv("MODEL_FULL") == "" {
		t.Skip("MODEL_FULL is not set: `make test-model-full` explores the larger worlds")
	}
	exploreAll(t, fullWorlds())
}

func exploreAll(t *testing.T, worlds []*world) (taken map[*move]bool) {
	const row = "%5v  %-56s %9v %11v %9v"
	taken = map[*move]bool{}
	var all exploration
	t.Logf(row, "hosts", "world", "states", "transitions", "excluded")
	for _, w := range worlds {
		x := explore(w)
		t.Logf(row, w.hosts, w.name, x.states, x.transitions, x.excluded)
		if x.violation != "" {
			t.Errorf("%s\n%s", x.violation, x.trace)
		}
		all.states, all.transitions, all.excluded = all.states+x.states, all.transitions+x.transitions, all.excluded+x.excluded
		for m := range x.taken {
			taken[m] = true
		}
	}
	t.Logf(row, "", "all", all.states, all.transitions, all.excluded)
	return taken
}
