package since

import (
	"testing"
	"time"
)

func TestOnlyABreakBeginsTheTimeAgain(t *testing.T) {
	first, later := time.Unix(1, 0), time.Unix(2, 0)
	for name, test := range map[string]struct {
		between func(*Tracker[string])
		want    time.Time
	}{
		"nothing":                 {func(*Tracker[string]) {}, first},
		"the end of its pass":     {(*Tracker[string]).Sweep, first},
		"a pass that finds it":    {func(k *Tracker[string]) { k.Sweep(); k.Found("a", later); k.Sweep() }, first},
		"a pass that does not":    {func(k *Tracker[string]) { k.Sweep(); k.Found("b", later); k.Sweep() }, later},
		"another one's end":       {func(k *Tracker[string]) { k.Forget("b") }, first},
		"its own end":             {func(k *Tracker[string]) { k.Forget("a") }, later},
		"everything is forgotten": {(*Tracker[string]).Reset, later},
	} {
		var tracker Tracker[string]
		tracker.Found("a", first)
		test.between(&tracker)
		if _, known := tracker.First("a"); known != test.want.Equal(first) {
			t.Errorf("after %s, it is known: %t", name, known)
		}
		if got := tracker.Found("a", later); !got.Equal(test.want) {
			t.Errorf("after %s, it has been so since %v, want %v", name, got, test.want)
		}
	}
}
