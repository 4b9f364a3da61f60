package backup

import (
	"cmp"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// The promises of rule R16.
const (
	// Every is the time between two backups of a host.
	Every = time.Hour
	// Share is the part of the disk that backups may take: a tenth.
	Share = 10
	// Free is how many times the size of the database always stays free, if that is more than Headroom.
	Free = 2
	// Most is how many backups are kept, and Oldest for how long.
	Most   = 24
	Oldest = 14 * 24 * time.Hour
)

// Backup is one that a host made by itself, and that was read back.
type Backup struct {
	Name  string
	Time  time.Time
	Bytes int64
	// Proved: it is the last one that was restored in a trial.
	Proved bool
	// Release is the OpenShift version that the cluster had or was upgrading to; empty if unknown.
	Release string
	// Cluster is etcd's ID; empty if unknown.
	Cluster string
	// LacksKeys: it has objects whose encryption keys are not in it.
	LacksKeys bool
	// Journaled: the journal has its revision, so a replay can begin with it.
	Journaled bool
	// JournalRate is how many bytes of journal each hour after it takes; 0 if that is unknown.
	JournalRate int64
}

// Member is what a member reports about its data.
type Member struct {
	// Runs: etcd runs on this host.
	Runs facts.Fact
	// Current: it has served a linearizable read, so it has all that a quorum has.
	Current facts.Fact
	// Corrupt: it has alarm CORRUPT.
	Corrupt facts.Fact
	// Outvoted: a majority of the voters was found to have other data.
	Outvoted bool
}

// Disk is the one with the backups.
type Disk struct {
	Bytes, Free int64
}

// Situation is what the decision about the next backup rests on.
type Situation struct {
	Now     time.Time
	Backups []Backup
	Member  Member
	// Place is the member's among all Members, from 0. They take turns within the hour, so that a quorum is never slow.
	Place, Members int
	Disk           Disk
	// Database is the size of the database in bytes.
	Database int64
	// Defragmenting is the name of a member that does; empty for none.
	Defragmenting string
	// OffsiteSince is when off-site copies were switched on; zero if they are off.
	OffsiteSince time.Time
	// Cluster is the ID of the member's cluster; empty if unknown. Each restore makes a new one.
	Cluster string
	// Unanchored: no backup has a revision that the journal has recorded since its last gap.
	Unanchored bool
}

// Decide returns BackupDue if the host makes a backup now, or else why it makes none.
func Decide(s Situation) reason.Finding {
	if !s.isDue() {
		return reason.Finding{Reason: reason.BackupsCurrent}
	}
	if doubt := Doubt(s.Member); doubt.Reason != "" {
		return doubt
	}
	if need := s.Needs(1); s.Disk.Free < need {
		return reason.Finding{Reason: reason.BackupWaitsForRoom, Have: mebibytes(s.Disk.Free), Need: mebibytes(need) + 1}
	}
	// A defragmentation that hangs must not cost the backup (rules R18.1, R16.1).
	if s.Defragmenting != "" && s.Now.Sub(s.turn(Every)) < Every/2 {
		return reason.Finding{Reason: reason.WaitingForDefragmentation, Subject: "the backup", Other: s.Defragmenting}
	}
	return reason.Finding{Reason: reason.BackupDue}
}

// RoomForSchedule returns why a schedule makes no backup on a disk; the zero Finding if it does. On one of the host it leaves what the
// next hourly backup needs. A volume may get full: that harms nobody else (rule R16.5).
func RoomForSchedule(s Situation, ofHost bool) reason.Finding {
	if need := s.Needs(2); ofHost && s.Disk.Free < need {
		return reason.Finding{Reason: reason.BackupWaitsForRoom, Have: mebibytes(s.Disk.Free), Need: mebibytes(need) + 1}
	}
	return reason.Finding{}
}

// BytesForSchedule returns how much the backups of a schedule may take after a new one, if their owner allows so many bytes; zero is
// no limit. On a disk of the host they leave one size more than the next one needs. Else they would keep it from being made.
func BytesForSchedule(s Situation, ofHost bool, bytes int64) int64 {
	if !ofHost {
		return bytes
	}
	room := s.Disk.Free + bytesOf(s.Backups) - s.Needs(3)
	return max(min(room, cmp.Or(bytes, room)), 1)
}

// turn returns when the member's last turn was: all take turns within each period.
func (s Situation) turn(period time.Duration) time.Time {
	var offset time.Duration
	if s.Place > 0 {
		offset = period * time.Duration(s.Place) / time.Duration(s.Members)
	}
	return s.Now.Add(-offset).Truncate(period).Add(offset)
}

// isDue reports whether the member's turn in this hour has come since the last backup. One that seems to be of the future was
// made when the clock was wrong. One from before a restore belongs to an abandoned history.
func (s Situation) isDue() bool {
	turn := s.turn(Every)
	return !slices.ContainsFunc(s.Backups, func(b Backup) bool {
		return !b.Time.Before(turn) && !b.Time.After(s.Now) && (s.Cluster == "" || b.Cluster == s.Cluster)
	}) || s.isFirstCopyDue() || s.isAnchorDue()
}

// Late says that a node has missed backups, whatever the node itself reports. It returns the zero Finding if the node has missed
// none. newest is the time of its last good backup; zero if it has none.
func Late(now time.Time, node string, newest time.Time) reason.Finding {
	if now.Sub(newest) <= 2*Every {
		return reason.Finding{}
	}
	since := "it began"
	if !newest.IsZero() {
		since = newest.UTC().Format(time.RFC3339)
	}
	return reason.Finding{Reason: reason.BackupLate, Subject: node, Other: since}
}

// Doubt returns why the data of a member may not be those of the cluster; the zero Finding if they are.
func Doubt(m Member) reason.Finding {
	switch {
	case m.Outvoted:
		// It comes first, because a restore refuses only this one (rule R17.6).
		return reason.Finding{Reason: reason.BackupOfOutvotedMember}
	case !m.Runs.Holds():
		return reason.Finding{Reason: reason.BackupOfStoppedMember}
	case !m.Current.Holds():
		return reason.Finding{Reason: reason.BackupOfLateMember}
	case !m.Corrupt.Fails():
		return reason.Finding{Reason: reason.BackupOfCorruptMember}
	}
	return reason.Finding{}
}

func mebibytes(bytes int64) int {
	const one = 1 << 20
	return int(bytes / one)
}
