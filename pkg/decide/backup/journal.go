package backup

import (
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

// The promises of rule R16.8.
const (
	// JournalKept is how far back the journal reaches, if there is room.
	JournalKept = 24 * time.Hour
	// JournalLag is how far behind etcd the journal may be, on the host and off site.
	JournalLag = timeouts.JournalLag
	// GapReported is how long after its end a gap is reported.
	GapReported = timeouts.GapReported
	// JointShare is the part of the disk that backups and journal may take together: a fifth.
	JointShare = 5
	// anchorInterval is the least time between a backup and the next one that a gap makes due.
	anchorInterval = timeouts.GapBackup
	// leastJournal is the room without which none is begun.
	leastJournal = 4 << 20
)

// JournalRoom returns how many bytes the journal may take: what the backups leave of a fifth of the disk, and of the
// free space that they need. Disk.Free includes what the journal has now. With 0, nothing is recorded.
func JournalRoom(s Situation) int64 {
	room := min(s.Disk.Bytes/JointShare-bytesOf(s.Backups), s.Disk.Free-s.Needs(1))
	if room < leastJournal {
		return 0
	}
	return room
}

// JournalBegins returns the time before which no journal is needed: that of the last backup that is a day old. Without
// the changes since that backup, the first hours of the day could not be restored. One that is over two days old counts
// only while it is the newest: the journal then has the only copy of all that came after it.
func JournalBegins(s Situation) time.Time {
	day, begins := s.Now.Add(-JournalKept), time.Time{}
	for _, b := range s.Backups {
		if !b.Time.After(day) && b.Time.After(begins) {
			begins = b.Time
		}
	}
	superseded := slices.ContainsFunc(s.Backups, func(b Backup) bool { return b.Time.After(begins) })
	if begins.IsZero() || superseded && day.Sub(begins) > JournalKept {
		return day
	}
	return begins
}

// isAnchorDue reports whether the journal needs a backup to begin with.
func (s Situation) isAnchorDue() bool {
	return s.Unanchored && !slices.ContainsFunc(s.Backups, func(b Backup) bool {
		return !b.Time.After(s.Now) && s.Now.Sub(b.Time) < anchorInterval
	})
}

// Coverage is the end of one host's journal.
type Coverage struct {
	// Since is the time from which it can restore without a gap; the present if it waits for a backup.
	Since time.Time `json:"since,omitzero"`
	// Gap is where it had stopped before that; zero if there is no gap, or that was long ago.
	Gap time.Time `json:"gap,omitzero"`
}

// JournalGap returns a finding if all hosts lack the same time. One host's gap is routine after a reboot.
func JournalGap(hosts []Coverage) reason.Finding {
	var from, to time.Time
	for _, h := range hosts {
		if h.Gap.After(from) {
			from = h.Gap
		}
		if !h.Since.IsZero() && (to.IsZero() || h.Since.Before(to)) {
			to = h.Since
		}
	}
	if from.IsZero() || !from.Before(to) {
		return reason.Finding{}
	}
	return reason.Finding{Reason: reason.JournalGap, Subject: from.UTC().Format(time.RFC3339)}
}
