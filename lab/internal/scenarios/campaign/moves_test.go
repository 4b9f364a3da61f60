package campaign

import (
	"slices"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
)

// movesOf returns the names of a walk's moves, as its file lists them.
func movesOf(t *testing.T, w Walk) []string {
	t.Helper()
	_, list, _ := strings.Cut(parsed(t, w).About, ": ")
	return strings.Split(strings.TrimSuffix(list, "."), ", ")
}

func TestARoundOfWalksTakesEveryMoveWithTheOperatorAsAPod(t *testing.T) {
	for seed := range int64(10) {
		var taken []string
		for n := 1; n <= fullRound; n++ {
			w := NewWalk(n+int(seed), seedOf(seed, n), All)
			if !parsed(t, w).OperatorPod {
				t.Fatalf("%s of seed %d runs the operator as a process", w.Name, seed)
			}
			taken = append(taken, movesOf(t, w)...)
		}
		for _, m := range moves() {
			if !slices.Contains(taken, m.name) {
				t.Errorf("seed %d: no walk takes the move %q", seed, m.name)
			}
		}
	}
}

// The faults that cost quorum were each a restart or a removal beside something else.
func TestWorkOfTheOperatorMeetsLinksDrainsAndHolds(t *testing.T) {
	met := map[[2]string]bool{}
	for seed := range int64(seeds) {
		taken := movesOf(t, NewWalk(int(seed)+1, seed, All))
		for i, name := range taken {
			for _, before := range taken[max(0, i-2):i] {
				met[[2]string{before, name}] = true
			}
		}
	}
	for _, obstacle := range []string{"cut-link", "drain and switch off", "hold"} {
		for _, work := range []string{"redeploy", "add-address", "defragment", "replace", "replace by command", "outdate the guards"} {
			if !met[[2]string{obstacle, work}] {
				t.Errorf("%q never comes soon after %q", work, obstacle)
			}
		}
	}
}

// Whatever can take a voter away asks the gate, so a new feature of that kind cannot stay out of the walk.
func TestEachPurposeOfTheGateHasAMove(t *testing.T) {
	var asked []gate.Purpose
	for _, m := range moves() {
		for _, name := range m.asks {
			if asked = append(asked, gate.Purpose(name)); !slices.Contains(gate.Purposes, gate.Purpose(name)) {
				t.Errorf("the move %q names the purpose %s, which the gate does not have", m.name, name)
			}
		}
	}
	for _, purpose := range gate.Purposes {
		if !slices.Contains(asked, purpose) {
			t.Errorf("no move makes the operator ask the gate for %s: add one to moves.go", purpose)
		}
	}
}

func TestHarshWalksNeedNoLab(t *testing.T) {
	for number := 1; number <= 500; number++ {
		if s := parsed(t, NewHarshWalk(number, 1)); len(s.NotSimulated()) > 0 || !s.NeedsSimulation() {
			t.Fatalf("it needs %q, or intercepts nothing:\n%s", s.NotSimulated(), s.Source)
		}
	}
}
