package objects

import (
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

func TestARangeTakesEachDeletionOnceAndOfOneHistory(t *testing.T) {
	deletion := func(run int, revision int64, name string, began time.Time) *wave {
		w := &wave{run: run, first: revision, last: revision, time: began}
		w.removals = []*removal{{Key: keyspace.Key{Type: "namespaces", Name: name}, wave: w, root: revision}}
		return w
	}
	seen, underWay := time.Unix(1, 0), time.Time{}
	for name, test := range map[string]struct {
		later *wave
		taken bool
	}{
		"another after a gap":            {deletion(1, 20, "b", seen), true},
		"one that began in the gap":      {deletion(1, 20, "b", underWay), true},
		"the same, in a compacted copy":  {deletion(1, 20, "a", underWay), false},
		"that revision after a rollback": {deletion(1, 10, "b", seen), false},
	} {
		got := Undo{First: 10, Last: 20}.inRange([]*wave{deletion(0, 10, "a", seen), test.later})
		if len(got) == 0 || slices.Contains(got, test.later.removals[0]) != test.taken {
			t.Errorf("%s: %d are taken", name, len(got))
		}
	}
}
