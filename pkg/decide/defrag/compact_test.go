package defrag

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestAFullEtcdIsCompactedRarelyAndKeepsRecentHistory(t *testing.T) {
	for name, test := range map[string]struct {
		// revision is etcd's after so many seconds, and want maps seconds to the revision that is compacted to.
		revision func(seconds int64) int64
		want     map[int64]int64
	}{
		"nothing is deleted":    {func(int64) int64 { return 100 }, map[int64]int64{60: 100, 120: 100, 180: 100, 240: 100}},
		"deletions for 30 s":    {func(s int64) int64 { return 100 + min(s, 30) }, map[int64]int64{90: 130, 150: 130, 210: 130}},
		"deletions go on":       {func(s int64) int64 { return 100 + s }, map[int64]int64{120: 100, 240: 220}},
		"they stop just before": {func(s int64) int64 { return 100 + min(s, 70) }, map[int64]int64{120: 100, 180: 170, 240: 170}},
		"the revision falls":    {func(s int64) int64 { return 100 + s%115 }, map[int64]int64{}},
	} {
		var c Compactions
		got := map[int64]int64{}
		for s := int64(0); s <= 240; s += 5 {
			if revision := c.Due(time.Unix(1e9+s, 0), test.revision(s)); revision > 0 {
				got[s] = revision
			}
		}
		if diff := cmp.Diff(test.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
