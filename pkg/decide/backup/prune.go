package backup

import (
	"math/bits"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Prune returns the names of the backups to delete after a new one was read back. The new one always stays. The last one that was
// restored in a trial is deleted only if there is no room for two (invariant I14). A finding says that the new one alone takes more
// space than all backups may.
//
// The older the backups, the wider apart they are. With room for ten they reach back five days, with room for all eleven. Up to
// two more stay for the journal, in its room.
func Prune(now time.Time, backups []Backup, made string, disk Disk, database int64) (gone []string, tight reason.Finding) {
	return Situation{Now: now, Backups: backups, Disk: disk, Database: database}.Prune(made)
}

// Prune is the function Prune for a host that knows its place among the members, with whom it may take turns.
func (s Situation) Prune(made string) (gone []string, tight reason.Finding) {
	now, disk, used := s.Now, s.Disk, bytesOf(s.Backups)
	kept := slices.Clone(s.Backups)
	slices.SortFunc(kept, func(a, b Backup) int { return b.Time.Compare(a.Time) })
	drop := func(i int) {
		gone = append(gone, kept[i].Name)
		used, disk.Free = used-kept[i].Bytes, disk.Free+kept[i].Bytes
		kept = slices.Delete(kept, i, i+1)
	}
	// One size more than the next backup needs, so that it finds room if others have written meanwhile.
	need := s.Needs(2)
	for len(kept) > 1 && (used > disk.Bytes/Share || disk.Free < need || len(kept) > Most) {
		drop(leastMissed(kept, made))
	}
	// While the clock is wrong, all backups seem too old or from the future. So delete only one for each new one.
	beforeUpgrade, complete := BeforeUpgrade(kept).Name, lastComplete(kept, made)
	for i, b := range slices.Backward(kept) {
		if b.Name != made && !b.Proved && b.Name != beforeUpgrade && b.Name != complete && (b.Time.After(now) || now.Sub(b.Time) > Oldest) {
			drop(i)
			break
		}
	}
	if used > disk.Bytes/Share {
		tight = reason.Finding{Reason: reason.BackupExceedsShare, Subject: made, Have: mebibytes(used), Need: mebibytes(disk.Bytes / Share)}
	}
	return s.keepJournalBases(kept, gone, made), tight
}

// Retain returns the names of a schedule's backups to delete after a new one was made. It picks the oldest until both limits, most
// and bytes, are kept. Zero is no limit. The new one always stays (invariant I14), and so does lastComplete.
func Retain(backups []Backup, made string, most int, bytes int64) (gone []string) {
	used := bytesOf(backups)
	kept := slices.Clone(backups)
	slices.SortFunc(kept, func(a, b Backup) int { return a.Time.Compare(b.Time) })
	left, complete := len(kept), lastComplete(kept, made)
	for _, b := range kept {
		if b.Name != made && b.Name != complete && (most > 0 && left > most || bytes > 0 && used > bytes) {
			gone = append(gone, b.Name)
			left, used = left-1, used-b.Bytes
		}
	}
	return gone
}

// lastComplete returns the name of the newest backup that has all its encryption keys. One without them does not replace it.
func lastComplete(backups []Backup, made string) string {
	var last Backup
	for _, b := range backups {
		if !b.LacksKeys && last.Name != made && (b.Name == made || b.Time.After(last.Time)) {
			last = b
		}
	}
	return last.Name
}

// leastMissed returns the backup with the most newer ones of at least its rank; of several, the oldest. backups is sorted from new
// to old. It never picks the one just made. It picks the last one from before an upgrade, or lastComplete, only if no
// ordinary one is left, and the proved one only if there is no other.
func leastMissed(backups []Backup, made string) int {
	var least, most int
	special := []string{BeforeUpgrade(backups).Name, lastComplete(backups, made)}
	ordinary := slices.ContainsFunc(backups, func(b Backup) bool { return b.Name != made && !b.Proved && !slices.Contains(special, b.Name) })
	for i, b := range backups {
		if b.Name == made || b.Proved && len(backups) > 2 || slices.Contains(special, b.Name) && ordinary {
			continue
		}
		substitutes := facts.Count(backups[:i], func(newer Backup) bool { return rank(newer) >= rank(b) })
		if substitutes >= most {
			least, most = i, substitutes
		}
	}
	return least
}

// rank is higher for fewer hours: 1 for every second, 2 for every fourth, and so on. So the newest of each rank are about 1, 2, 4, 8
// hours old, and so on.
func rank(b Backup) int {
	return bits.TrailingZeros64(uint64(b.Time.Unix() / int64(Every/time.Second)))
}
