package backup

import (
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// R16.1
func TestABackupWaitsForAReplacementOrARolloutUntilItIsOverdue(t *testing.T) {
	const long, minute = 24 * time.Hour, time.Minute
	up := func(uptimes ...time.Duration) Cluster { return Cluster{Uptimes: uptimes} }
	for name, row := range map[string]struct {
		cluster      Cluster
		waited, last time.Duration
		small, waits bool
	}{
		"at rest":                      {cluster: up(long, long, long)},
		"a learner":                    {cluster: Cluster{1, []time.Duration{long, long, long}}, small: true, waits: true},
		"the old member is not gone":   {cluster: up(long, long, long, 10*minute), small: true, waits: true},
		"four voters for good":         {cluster: up(long, long, long, long)},
		"a voter restarts":             {cluster: up(long, 0, long), last: 89 * minute, waits: true},
		"between two restarts":         {cluster: up(long, minute, long), waited: 29 * minute, waits: true},
		"after a slow opening":         {cluster: up(long, 5*minute, long), waits: true},
		"after the last restart":       {cluster: up(long, 6*minute, long)},
		"a dead host is replaced":      {cluster: Cluster{1, []time.Duration{long, long}}, small: true, waits: true},
		"two voters":                   {cluster: up(long, minute)},
		"a backup that takes a second": {cluster: up(long, minute, long), small: true},
		"it has waited half an hour":   {cluster: up(long, 0, long), waited: 30 * minute},
		"the last one is old":          {cluster: up(long, 0, long), last: 90 * minute},
		"it grows after a restore":     {cluster: Cluster{1, []time.Duration{minute}}},
	} {
		s := Situation{Now: time.Unix(1e9, 0), Database: 2 << 30}
		if row.small {
			s.Database = 5 << 20
		}
		if row.last > 0 {
			s.Backups = []Backup{{Time: s.Now.Add(-row.last)}}
		}
		if got := WaitsForMembers(s, row.cluster, row.waited); (got.Reason == reason.BackupWaitsForMembers) != row.waits {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}
