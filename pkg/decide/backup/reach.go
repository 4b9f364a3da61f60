package backup

import (
	"slices"
	"strconv"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

// A replay begins with a backup, its base. To reach back N hours at all times, a host keeps two bases: the newest that is
// N hours old, and the next one, which takes over when it is that old itself. So the journal has up to 2N-1 hours.
//
// Where that does not fit, three hosts take turns. Each keeps one base, and moves it up every 3N/2 hours. Then one of them
// always reaches back N hours.
const (
	// targetHours is the reach below which a host warns.
	targetHours = int64(timeouts.JournalTarget / time.Hour)
	keptHours   = int64(JournalKept / time.Hour)
	// spareMinutes of journal are needed, since it is deleted in whole segments and grows while a backup is taken.
	spareMinutes = 10
)

// JournalReach returns JournalShort, with the disk size that would cure it, if the journal cannot always reach back six
// hours at its present rate; otherwise the zero Finding.
func JournalReach(s Situation) reason.Finding {
	const gib, step = 1 << 30, 10 << 30
	hours, _ := s.reach()
	if hours >= targetHours {
		return reason.Finding{}
	}
	// A larger disk also keeps the proved backup and the one from before an upgrade.
	for cured := hours; cured < targetHours; cured, _ = s.reachBeside(3) {
		more := step - s.Disk.Bytes%step
		s.Disk.Bytes, s.Disk.Free = s.Disk.Bytes+more, s.Disk.Free+more
	}
	return reason.Finding{Reason: reason.JournalShort, Have: int(hours), Need: int(targetHours), Other: strconv.FormatInt(s.Disk.Bytes/gib, 10)}
}

// jointRoom is what backups and journal may take together.
func (s Situation) jointRoom() int64 {
	return min(s.Disk.Bytes/JointShare, s.Disk.Free+bytesOf(s.Backups)-s.Needs(2))
}

// fitting returns the size of the newest backup, and how many of that size Prune keeps without a journal.
func (s Situation) fitting() (size, count int64) {
	size = max(slices.MaxFunc(s.Backups, func(a, b Backup) int { return a.Time.Compare(b.Time) }).Bytes, 1)
	return size, min(max(min(s.Disk.Bytes/Share, s.jointRoom())/size, 1), Most)
}

// reach returns how far back the journal can reach at all times, once the backups have filled their share, and whether
// the hosts must take turns for that.
func (s Situation) reach() (hours int64, inTurns bool) {
	beforeUpgrade := BeforeUpgrade(s.Backups).Name
	return s.reachBeside(1 + facts.Count(s.Backups, func(b Backup) bool { return b.Proved || b.Name == beforeUpgrade }))
}

// reachBeside is reach with so many backups that do not give way to a base, such as the newest.
func (s Situation) reachBeside(special int) (hours int64, inTurns bool) {
	var rate int64
	for _, b := range s.Backups {
		rate = max(rate, b.JournalRate)
	}
	if rate == 0 {
		return keptHours, false
	}
	size, fit := s.fitting()
	hoursBeside := func(bases int64) int64 {
		count := min(fit+bases, Most)
		if fit < Enough {
			count = max(fit, min(fit, int64(special))+bases)
		}
		return max(s.jointRoom()-count*size-rate*spareMinutes/60, 0) / rate
	}
	alone := min((hoursBeside(2)+1)/2, keptHours)
	for _, promised := range []int64{keptHours, targetHours} {
		if alone < promised && s.Members >= 3 && hoursBeside(1) > promised*3/2 {
			return promised, true
		}
	}
	return alone, false
}

// age is in whole hours. Backups are not made to the second, so it allows a few minutes.
func (s Situation) age(b Backup) int64 { return int64((s.Now.Sub(b.Time) + 5*time.Minute) / time.Hour) }

// bases returns the backups of one cluster that the journal needs, the newer one first.
func (s Situation) bases(made Backup) []Backup {
	var turn time.Time
	hours, inTurns := s.reach()
	if inTurns {
		// The first backup of a turn takes over when it is no longer the newest.
		earlier := s
		earlier.Now = s.Now.Add(-Every)
		turn = earlier.turn(time.Duration(hours) * time.Hour * 3 / 2)
	} else if hours == 0 {
		// There may still be room for one base, which then stays as long as its journal fits.
		hours = keptHours
	}
	var next, first Backup
	for _, b := range s.Backups {
		switch oldEnough := !inTurns && s.age(b) >= hours; {
		case !b.Journaled, b.Time.Before(turn), b.Time.After(s.Now), b.Cluster != made.Cluster, b.LacksKeys && !made.LacksKeys:
		case oldEnough && b.Time.After(first.Time):
			first = b
		case !oldEnough && (next.Name == "" || b.Time.Before(next.Time)):
			next = b
		}
	}
	return []Backup{next, first}
}

// keepJournalBases takes the bases off the list of backups to delete, if they fit with their journal. Where the backups are
// too few to reach back a day anyway, or as many as are allowed, an ordinary one goes instead.
func (s Situation) keepJournalBases(kept []Backup, gone []string, made string) []string {
	newest := slices.IndexFunc(kept, func(b Backup) bool { return b.Name == made })
	if newest < 0 {
		return gone
	}
	bases := s.bases(kept[newest])
	special := []string{made, BeforeUpgrade(kept).Name, lastComplete(kept, made), bases[0].Name, bases[1].Name}
	_, fit := s.fitting()
	for _, base := range bases {
		i := slices.Index(gone, base.Name)
		if i < 0 {
			continue
		}
		var instead Backup
		ordinary := slices.DeleteFunc(slices.Clone(kept), func(b Backup) bool { return b.Proved || slices.Contains(special, b.Name) })
		if len(ordinary) > 0 && (fit < Enough || len(kept) >= Most) {
			instead = ordinary[leastMissed(ordinary, made)]
		}
		if bytesOf(kept)-instead.Bytes+base.Bytes+(s.age(base)+1)*base.JournalRate > s.jointRoom() {
			continue
		}
		kept = append(slices.DeleteFunc(kept, func(b Backup) bool { return b.Name == instead.Name }), base)
		if gone = slices.Delete(gone, i, i+1); instead.Name != "" {
			gone = append(gone, instead.Name)
		}
	}
	return gone
}
