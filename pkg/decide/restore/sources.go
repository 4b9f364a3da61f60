package restore

import (
	"cmp"
	"slices"
	"time"
)

// Source is data that could be restored: a member's, or the end of some backups and their journal.
type Source struct {
	// Name is for the administrator, and Command is what restores it.
	Name, Command string
	// Location is set if this host can restore it without a further question.
	Location string
	// Either of Revision and Time may be unknown.
	Revision int64
	Time     time.Time
}

// timeTolerance covers the difference between two hosts' clocks, and the interval of their reports.
const timeTolerance = 30 * time.Second

// Later returns the sources that have later data than a chosen one, the latest first (rule R17.14). Revisions decide,
// since they also rise across restores. Times count only for a source that tells no revision.
func Later(chosen Source, all []Source) []Source {
	later := slices.DeleteFunc(slices.Clone(all), func(s Source) bool {
		if s.Revision > 0 {
			return s.Revision <= chosen.Revision
		}
		return chosen.Time.IsZero() || s.Time.Sub(chosen.Time) <= timeTolerance
	})
	slices.SortStableFunc(later, func(a, b Source) int { return cmp.Compare(b.Revision, a.Revision) })
	return later
}
