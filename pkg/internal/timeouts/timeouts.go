package timeouts

import (
	"fmt"
	"time"
)

// Each is explained where it is used.
const (
	StalledLearner      = 5 * time.Minute
	ListSettle          = 10 * time.Second
	OpenCall            = 2 * time.Minute
	Drain               = 10 * time.Minute
	SlowSync            = 25 * time.Millisecond
	SyncWindow          = 2 * time.Minute
	LeaderMoveInterval  = 30 * time.Minute
	LeaderReturn        = 24 * time.Hour
	DefragmentationWait = 30 * time.Minute
	HoldOfCA            = 380 * day
	BackupRetry         = 10 * time.Minute
	RestoreJoin         = 10 * time.Minute
)

const day = 24 * time.Hour

// Text writes a duration in the largest unit of which it is a whole number above one, such as "24 hours".
func Text(d time.Duration) string {
	for i, unit := range []time.Duration{day, time.Hour, time.Minute, time.Second} {
		if d > unit && d%unit == 0 {
			return fmt.Sprintf("%d %s", d/unit, []string{"days", "hours", "minutes", "seconds"}[i])
		}
	}
	return fmt.Sprintf("%d ms", d.Milliseconds())
}
