package timeouts

import (
	"fmt"
	"strings"
	"time"
)

// Each is explained where it is used.
const (
	StalledLearner        = 5 * time.Minute
	ListSettle            = 10 * time.Second
	OpenCall              = 2 * time.Minute
	Drain                 = 10 * time.Minute
	SlowSync              = 25 * time.Millisecond
	SyncWindow            = 2 * time.Minute
	LeaderMoveInterval    = 30 * time.Minute
	LeaderReturn          = 24 * time.Hour
	DefragmentationWait   = 30 * time.Minute
	HoldOfCA              = 380 * day
	BackupRetry           = 10 * time.Minute
	RestoreJoin           = 10 * time.Minute
	HookSettle            = time.Minute
	ComparisonRetry       = time.Minute
	DailyComparisonRetry  = time.Hour
	ClockSkew             = time.Hour
	DefragmentationRest   = time.Hour
	CarryWindow           = time.Minute
	IdleLearner           = time.Minute
	BackupWait            = 30 * time.Minute
	JournalLag            = time.Minute
	GapBackup             = 10 * time.Minute
	GapReported           = time.Hour
	UploadRetry           = 10 * time.Minute
	DegradedInertia       = 10 * time.Minute
	LinkBroken            = 10 * time.Second
	JournalTarget         = 6 * time.Hour
	DefragmentationSwitch = 10 * time.Minute
)

const day = 24 * time.Hour

// Text writes a duration as "a second", "a minute", "an hour", or in the largest unit of which it is a whole number above one,
// such as "24 hours".
func Text(d time.Duration) string {
	switch d {
	case time.Second:
		return "a second"
	case time.Minute:
		return "a minute"
	case time.Hour:
		return "an hour"
	}
	for i, unit := range []time.Duration{day, time.Hour, time.Minute, time.Second} {
		if d > unit && d%unit == 0 {
			return fmt.Sprintf("%d %s", d/unit, []string{"days", "hours", "minutes", "seconds"}[i])
		}
	}
	return fmt.Sprintf("%d ms", d.Milliseconds())
}

// Last writes the time that ends now, such as "the last minute" or "the last 2 minutes".
func Last(d time.Duration) string {
	return "the last " + strings.TrimPrefix(strings.TrimPrefix(Text(d), "a "), "an ")
}
