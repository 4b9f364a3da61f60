package diagnosis

import (
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

// From these figures on, a finding is a risk. The rules apply them, and the catalog quotes them.
const (
	// Slow syncs in one member's log: recent ones, the worst of these, and those of a day.
	slowSyncs, stalledSync, slowSyncsToday = 3, 3 * time.Second, 10
	// The 99th percentiles of etcd's histograms.
	riskySyncs, riskyCommits, riskyRoundTrips = 100 * time.Millisecond, 250 * time.Millisecond, 150 * time.Millisecond

	// A minute of a log is slow if an event in it took slowEvent. A member may have fewer than slowMinutes of them.
	slowEvent, slowMinutes = time.Second, 5
	// Slow applies: so many, or a burst with one stalledApply or on an outlier.
	slowApplies, burstOfApplies, stalledApply = 300, 50, 5 * time.Second
	// outlierFactor is how many times more events an outlier logs than any other member.
	outlierFactor = 10

	lateHeartbeats  = 50
	longCompaction  = 10 * time.Second
	slowHealthCheck = 2 * time.Second

	manyElections, manyElectionsInUpgrade = 5, 10
	// extraLeaderLosses are those that no election explains.
	extraLeaderLosses = 5

	failedSnapshots, failedSnapshotsAwaited = 10, 2

	manyRestarts = 3
	// leftStopped is how long after a shutdown etcd should have started again.
	leftStopped = 5 * time.Minute

	// fragmentedWarning is the percentage of its quota from which a fragmented database is a warning.
	fragmentedWarning = 50
)

// LargeReadBytes is the size from which the answer to a slow request is a LargeRead.
const LargeReadBytes = 10_000_000

// recently is how messages name the time in which trouble counts as current.
var recently = "in " + timeouts.Last(recent)
