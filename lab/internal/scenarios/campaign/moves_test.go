package campaign

import (
	"slices"
	"strings"
	"testing"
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
