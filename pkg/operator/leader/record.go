package leader

import (
	"maps"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	corelisters "k8s.io/client-go/listers/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
)

// configMap maps the ID of a member to the time at which leadership was last moved away from it.
const configMap = "etcd-leader-moves"

// clockSkew is how far ahead the clock of an earlier operator pod may have been. A later time is a mistake, and would
// block all moves until then without saying so.
const clockSkew = time.Hour

// AddFacts adds the earlier moves to a Snapshot. The cache may lag, so the controller reads them again before a move.
func AddFacts(s *facts.Snapshot, cached corelisters.ConfigMapNamespaceLister) {
	switch record, err := cached.Get(configMap); {
	case err == nil:
		s.LeaderMoves, s.LeaderMoveList = readMoves(record.Data, s.ObservedAt)
	case apierrors.IsNotFound(err):
		s.LeaderMoveList = facts.True
	}
}

func readMoves(data map[string]string, now time.Time) (moves []facts.LeaderMove, complete facts.Fact) {
	for _, key := range slices.Sorted(maps.Keys(data)) {
		id, badID := names.ParseID(key)
		at, badTime := time.Parse(time.RFC3339, data[key])
		if badID != nil || badTime != nil || at.Sub(now) > clockSkew {
			return nil, facts.Unknown
		}
		moves = append(moves, facts.LeaderMove{From: facts.MemberID(id), Ago: now.Sub(at)})
	}
	return moves, facts.True
}
