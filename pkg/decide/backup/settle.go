package backup

import (
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

const (
	// overdueAfter is how long a due backup waits for a replacement or a rollout.
	overdueAfter = timeouts.BackupWait
	// rolloutStep is longer than the time between two restarts of a rollout, without the check and opening of the database.
	rolloutStep = 2 * time.Minute
)

// Cluster is what a host can see of a replacement or a rollout without an API server.
type Cluster struct {
	Learners int
	// Uptimes has for how long each voter has been running; 0 if it does not answer.
	Uptimes []time.Duration
}

// WaitsForMembers returns why a backup that has been due for some time does not begin yet; the zero Finding if it does
// (rule R16.1). Fewer than three members have too few copies of the data to put one off.
func WaitsForMembers(s Situation, c Cluster, waited time.Duration) reason.Finding {
	// A container that restarts again and again forgets how long it has waited.
	recent := func(b Backup) bool { return s.Now.Sub(b.Time) < Every+overdueAfter }
	if len(c.Uptimes)+min(c.Learners, 1) < 3 || waited >= overdueAfter || len(s.Backups) > 0 && !slices.ContainsFunc(s.Backups, recent) {
		return reason.Finding{}
	}
	switch youngest := slices.Min(c.Uptimes); {
	case c.Learners > 0, len(c.Uptimes)%2 == 0 && youngest < overdueAfter:
		return reason.Finding{Reason: reason.BackupWaitsForMembers, Other: "a member is joining or being replaced"}
	case youngest < rolloutStep+facts.SlowReadTime(s.Database) && s.Database > facts.LargeDatabaseBytes:
		return reason.Finding{Reason: reason.BackupWaitsForMembers, Other: "a voter is down or has just restarted"}
	}
	return reason.Finding{}
}

// ScheduleDelay returns how long a scheduled backup waits for a replacement or a rollout (rule R16.4). A rollout that has
// not begun does not count: it may be held for days.
func ScheduleDelay(s *facts.Snapshot) time.Duration {
	var installs, updated, outdated bool
	for _, n := range s.NodeStatuses {
		installs = installs || n.Target != 0
		updated = updated || n.Current == s.LatestRevision
		outdated = outdated || n.Current != 0 && n.Current != s.LatestRevision
	}
	if installs || updated && outdated || s.Desired.Known() && len(s.Members) > s.Desired.Replicas ||
		slices.ContainsFunc(s.Members, func(m facts.Member) bool { return m.Learner }) {
		return overdueAfter
	}
	return 0
}
