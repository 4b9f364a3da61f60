package facts

import (
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

const (
	// A host reports the mean duration of its member's WAL syncs in each of the last SyncPeriods periods (rule R18.5).
	SyncPeriod  = timeouts.SyncWindow / SyncPeriods
	SyncPeriods = 8
	// SlowSync is the mean duration from which on syncs are slow. etcd asks for a 99th percentile below 10 ms.
	SlowSync = timeouts.SlowSync
)

// SyncTimes are the lowest and the highest mean duration of a WAL sync among the last SyncPeriods periods. The zero
// value is unknown: the host is of an older release or did not answer, or etcd has not run for that long.
type SyncTimes struct {
	Best  time.Duration `json:"bestNanoseconds"`
	Worst time.Duration `json:"worstNanoseconds"`
}

// Slow says whether the syncs were slow in every period, which a single stall cannot cause.
func (t SyncTimes) Slow() Fact {
	if t.Best <= 0 || t.Worst < t.Best {
		return Unknown
	}
	return Known(t.Best >= SlowSync)
}

// LeaderMove is the last attempt of the operator to move leadership away from a member's slow disk.
type LeaderMove struct {
	From MemberID
	Ago  time.Duration
}
