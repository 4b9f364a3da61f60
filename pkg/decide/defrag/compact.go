package defrag

import "time"

// A compaction breaks every paged list that began before its revision, and a cleanup of many objects needs those.
const (
	// quietPeriod is how long the revision must stand still before the history up to it is compacted.
	quietPeriod = time.Minute
	// busyPeriod is the interval between compactions while deletions go on, and how much history each one keeps.
	busyPeriod = 2 * time.Minute
)

// Compactions paces the compactions of one host while etcd is full (rule R18.3). The zero value is ready to use.
type Compactions struct {
	// latest is the newest revision, and start the one at the last compaction or the first call.
	latest, start sighting
}

type sighting struct {
	revision int64
	at       time.Time
}

// Due takes etcd's current revision, and returns the revision to compact to, or 0. It returns one at most once a minute,
// and never one that became current less than a minute ago.
func (c *Compactions) Due(now time.Time, revision int64) (compactTo int64) {
	current := sighting{revision, now}
	if c.start.revision == 0 || revision < c.latest.revision {
		c.start = current
	}
	if revision != c.latest.revision {
		c.latest = current
	}
	switch {
	case now.Sub(c.latest.at) >= quietPeriod:
		compactTo = c.latest.revision
	case now.Sub(c.start.at) >= busyPeriod:
		compactTo = c.start.revision
	default:
		return 0
	}
	c.latest, c.start = current, current
	return compactTo
}
