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

func lags(w *world)    { w.lags = true }
func races(w *world)   { w.races = true }
func tight(w *world)   { w.tight = true }
func apart(w *world)   { w.apart, w.late = true, true }
func late(w *world)    { w.late = true }
func undoes(w *world)  { w.undoes = true }
func partial(w *world) { w.partial = true }
func private(w *world) { w.private = true }

func offsite(w *world)      { w.offsite, w.wrongClock = true, true }
func replacesKeys(w *world) { w.replacesKeys = true }

func defaultWorlds() []*world {
	return []*world{
		of(3, "a restore, a write, a power cut, a cut link", budget{writes: 1, restores: 1, powerCuts: 1, cuts: 1}),
		of(3, "a restore, two power cuts, a mistake", budget{restores: 1, powerCuts: 2, mistakes: 1}),
		of(3, "a restore, a crash, a disabled host", budget{restores: 1, crashes: 1, disables: 1}),
		of(3, "a restore, a write, damage", budget{writes: 1, restores: 1, damages: 1}),
		of(3, "a restore, damage, a power cut", budget{restores: 1, damages: 1, powerCuts: 1}),
		of(3, "a restore, a power cut, late files", budget{restores: 1, powerCuts: 1}, lags),
		of(3, "a restore that races the operator", budget{writes: 1, restores: 1}, races),
		of(3, "two restores or an undo, a write, a backup", budget{writes: 1, backups: 1, restores: 2}, undoes),
		of(3, "two restores, a backup, a cut link", budget{backups: 1, restores: 2, cuts: 1}),
		of(3, "a restore, a write, damage, tight disks", budget{writes: 1, restores: 1, damages: 1}, tight),
		of(3, "damage twice, a write", budget{writes: 1, damages: 2}),
		of(3, "damage, a disabled host, a write", budget{writes: 1, damages: 1, disables: 1}),
		of(3, "a restore in phases, a write, a power cut", budget{writes: 1, restores: 1, powerCuts: 1}, apart),
		of(3, "a restore in phases, a new key, a new CA", budget{restores: 1, keyRotations: 1, caRotations: 1}, apart),
		of(3, "two restores in phases", budget{restores: 2}, apart),
		of(3, "two restores that wait, a power cut", budget{restores: 2, powerCuts: 1}, late),
		of(3, "a restore, a backup, three new keys", budget{backups: 1, restores: 1, keyRotations: 3}),
		of(3, "a restore, a power cut, a new CA", budget{restores: 1, powerCuts: 1, caRotations: 1}),
		of(3, "the same with private records, and a crash", budget{restores: 1, crashes: 1, powerCuts: 1, caRotations: 1}, private),
		of(3, "readable damage twice, a write, a crash", budget{writes: 1, damages: 2, crashes: 1}, partial),
		of(3, "two restores, two crashes", budget{restores: 2, crashes: 2}),
		of(3, "two disasters, a write, only the clock", budget{writes: 1, disasters: 2}),
		of(3, "two disasters, a restore, the bucket, a wrong clock", budget{restores: 1, disasters: 2}, offsite),
		of(3, "a disaster, a write, a crash, the bucket", budget{writes: 1, crashes: 1, disasters: 1}, offsite),
		of(3, "a restore with replaced keys, a backup, three new keys", budget{backups: 1, restores: 1, keyRotations: 3}, replacesKeys),
		of(5, "a restore, a cut link", budget{restores: 1, cuts: 1}),
		of(5, "damage twice, a write", budget{writes: 1, damages: 2}),
	}
}

// moreWorlds are explored if ALL_WORLDS is set.
func moreWorlds() []*world {
	return []*world{
		of(3, "two restores, a backup, a power cut", budget{backups: 1, restores: 2, powerCuts: 1}),
		of(5, "a restore, a power cut", budget{restores: 1, powerCuts: 1}),
		of(3, "a restore in phases, a write, a cut link", budget{writes: 1, restores: 1, cuts: 1}, apart),
		of(3, "a restore in phases, a disabled host, a mistake", budget{restores: 1, disables: 1, mistakes: 1, powerCuts: 1}, apart),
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
		of(3, "two restores in phases, a cut link", budget{restores: 2, cuts: 1}, apart),
		of(3, "two restores in phases, a power cut", budget{restores: 2, powerCuts: 1}, apart),
		of(3, "a restore in phases that races the operator, a write", budget{writes: 1, restores: 1}, apart, races),
		of(5, "two restores", budget{restores: 2}),
		of(5, "a restore, damage", budget{restores: 1, damages: 1}),
		of(5, "a restore, a crash, a cut link", budget{restores: 1, crashes: 1, cuts: 1}),
	}
}

// TestRecovery explores the default worlds. Every move must be taken in one of them.
func TestRecovery(t *testing.T) {
	worlds := defaultWorlds()
	if os.Getenv("ALL_WORLDS") != "" {
		worlds = append(worlds, moreWorlds()...)
	}
	taken := exploreAll(t, worlds)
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
