package backup

import (
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// load is a host's disk in GiB, of which other files take 25, its database in MiB, and the journal's bytes in a second.
type load struct {
	disk, database, rate int64
	upgraded             bool
}

const plainWrite, encryptedWrite = 1126, 5325

// playHost plays ten days, in which the rules decide on backups and test restores. It returns the journal's reach in
// hours for each step of the last seven: the lesser of those before and after a new backup.
func playHost(t *testing.T, l load, place, members int) (reach []int64, s Situation) {
	const archive, segmentAndBackup = 1 << 20, 10 * time.Minute
	s = Situation{Database: l.database << 20, Place: place, Members: members}
	begins, trial := noon, Trial{AllHealthy: facts.True, Memory: 64 * gib}
	measure := func() {
		s.Disk = Disk{Bytes: l.disk * gib, Free: (l.disk-25)*gib - s.Database - bytesOf(s.Backups)}
	}
	trim := func() (hours int64) {
		measure()
		room := JournalRoom(s)
		fits := s.Now.Add(segmentAndBackup - time.Duration(room/l.rate)*time.Second)
		begins = slices.MaxFunc([]time.Time{begins, JournalBegins(s), fits}, time.Time.Compare)
		for i, b := range s.Backups {
			if s.Backups[i].Journaled = !b.Time.Before(begins); s.Backups[i].Journaled {
				hours = max(hours, int64(s.Now.Sub(b.Time)/time.Hour))
			}
		}
		if used := bytesOf(s.Backups) + room; used > s.Disk.Bytes/5 || s.Disk.Free-room < s.Disk.Bytes/5 || len(s.Backups) > Most {
			t.Fatalf("%+v: %d backups and the journal take %d MiB", l, len(s.Backups), used>>20)
		}
		return hours
	}
	for s.Now = noon; s.Now.Before(noon.AddDate(0, 0, 10)); s.Now = s.Now.Add(Every / 3) {
		before := trim()
		if s.isDue() {
			made := Backup{Name: s.Now.String(), Time: s.Now, Bytes: s.Database + archive, Release: "4.21.0", JournalRate: 3600 * l.rate}
			if l.upgraded && s.Now.Sub(noon) > 2*Every {
				made.Release = "4.22.0"
			}
			s.Backups = append(s.Backups, made)
			measure()
			gone, _ := s.Prune(made.Name)
			s.Backups = slices.DeleteFunc(s.Backups, func(b Backup) bool { return slices.Contains(gone, b.Name) })
		}
		if after := trim(); s.Now.After(noon.AddDate(0, 0, 3)) {
			reach = append(reach, min(before, after, keptHours))
		}
		trial.Situation = s
		if name, _ := Try(trial); name != "" {
			for i, b := range s.Backups {
				s.Backups[i].Proved, trial.Proved = b.Name == name, s.Now
			}
		}
	}
	if _, fit := s.fitting(); fit >= 2 && !slices.ContainsFunc(s.Backups, func(b Backup) bool { return b.Proved }) ||
		fit >= 3 && l.upgraded && BeforeUpgrade(s.Backups).Name == "" {
		t.Errorf("%+v: the journal has cost the proved backup, or that from before the upgrade", l)
	}
	return reach, s
}

// leastReach returns the hours that at least one of some hosts reaches back at all times. One with the zero load is down.
func leastReach(t *testing.T, hosts ...load) (least int64, last Situation) {
	var longest []int64
	for place, l := range hosts {
		if l == (load{}) {
			continue
		}
		reach, s := playHost(t, l, place, len(hosts))
		for i, hours := range longest {
			reach[i] = max(reach[i], hours)
		}
		longest, last = reach, s
	}
	return slices.Min(longest), last
}

// R16.8. Up to 4,095 MiB, the backup from before an upgrade takes room too.
func TestTheJournalReachesSixHoursWhenBusyAndADayOtherwise(t *testing.T) {
	sizes := []int64{1754, 4095}
	for database := int64(128); database <= 4096; database += 128 {
		sizes = append(sizes, database)
	}
	for _, database := range sizes {
		for writes, want := range map[int64]int64{7: 24, 50: 24, 200: 6} {
			for _, upgraded := range []bool{false, true} {
				l := load{120, database, writes * plainWrite, upgraded}
				if got, s := leastReach(t, l, l, l); got < want || JournalReach(s).Reason != "" {
					t.Errorf("%+v: %d hours, %+v", l, got, JournalReach(s))
				}
			}
		}
	}
}

func TestHostsThatDifferStillTakeTurns(t *testing.T) {
	busy := load{120, 4095, 200 * plainWrite, true}
	// By itself, this one aims for a day.
	large := load{270, 4095, busy.rate, true}
	for _, c := range []struct {
		hosts []load
		want  int64
	}{
		{[]load{busy, large, busy}, 6}, {[]load{large, busy, large}, 6}, {slices.Repeat([]load{busy}, 5), 6},
		{[]load{{}, busy, busy}, 3}, {[]load{busy, {}, busy}, 3}, {[]load{busy, busy, {}}, 3},
	} {
		if got, _ := leastReach(t, c.hosts...); got < c.want {
			t.Errorf("%+v: %d hours", c, got)
		}
	}
}

// With -v, it prints the table of docs/backups.md.
func TestAShortReachIsReportedWithTheDiskThatCuresIt(t *testing.T) {
	for _, hosts := range []int{3, 1} {
		for _, database := range []int64{100, 410, 1024, 2048, 3072, 4095, 4096, 8192} {
			var row []int64
			for _, rate := range []int64{50 * plainWrite, 200 * plainWrite, 1000 * plainWrite, 50 * encryptedWrite, 200 * encryptedWrite} {
				row = append(row, min(checkReport(t, load{120, database, rate, false}, hosts), checkReport(t, load{120, database, rate, true}, hosts)))
			}
			t.Logf("%d hosts, %d MiB: %v", hosts, database, row)
		}
	}
}

func checkReport(t *testing.T, l load, hosts int) (hours int64) {
	hours, s := leastReach(t, slices.Repeat([]load{l}, hosts)...)
	short := JournalReach(s)
	if (hours < targetHours) != (short.Reason != "") || hours < int64(short.Have) {
		t.Errorf("%d of %+v: %d hours, %+v", hosts, l, hours, short)
	}
	if l.disk, _ = strconv.ParseInt(short.Other, 10, 64); l.disk > 0 {
		if cured, _ := leastReach(t, slices.Repeat([]load{l}, hosts)...); cured < targetHours {
			t.Errorf("%d of %+v: the advised disk gives %d hours", hosts, l, cured)
		}
	}
	return hours
}

func TestTheJournalAndItsBasesGiveWayOnAFullDisk(t *testing.T) {
	_, s := leastReach(t, load{120, 2048, 200 * plainWrite, false})
	s.Disk.Free = s.Disk.Bytes/Headroom - bytesOf(s.Backups)
	if gone, _ := Prune(s.Now, s.Backups, s.Backups[len(s.Backups)-1].Name, s.Disk, s.Database); len(gone) != len(s.Backups)-1 || JournalRoom(s) > 0 {
		t.Errorf("%d of %d backups go, and the journal may take %d", len(gone), len(s.Backups), JournalRoom(s))
	}
}
