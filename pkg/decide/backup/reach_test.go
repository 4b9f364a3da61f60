package backup

import (
	"slices"
	"strconv"
	"testing"
	"time"
)

// load is a host's disk in GiB, of which other files take 25, its database in MiB, and the journal's bytes in a second.
type load struct {
	disk, database, rate int64
	upgraded             bool
}

const plainWrite, encryptedWrite = 1126, 5325

// leastReach plays ten days with a daily test restore, and returns the journal's least reach in the last seven, in hours.
func leastReach(t *testing.T, l load) (least int64, s Situation) {
	s = Situation{Now: noon, Database: l.database << 20}
	begins, least := s.Now, keptHours
	measure := func() {
		s.Disk = Disk{Bytes: l.disk * gib, Free: (l.disk-25)*gib - s.Database - bytesOf(s.Backups)}
	}
	for quarter := range 4 * 240 {
		if s.Now = noon.Add(time.Duration(quarter) * Every / 4); quarter%4 == 0 {
			made := Backup{Name: s.Now.String(), Time: s.Now, Bytes: s.Database, Release: "4.21.0", JournalRate: 3600 * l.rate}
			if l.upgraded && quarter > 8 {
				made.Release = "4.22.0"
			}
			s.Backups = append(s.Backups, made)
			measure()
			gone, _ := Prune(s.Now, s.Backups, made.Name, s.Disk, s.Database)
			s.Backups = slices.DeleteFunc(s.Backups, func(b Backup) bool { return slices.Contains(gone, b.Name) })
			measure()
		}
		room := JournalRoom(s)
		begins = slices.MaxFunc([]time.Time{begins, JournalBegins(s), s.Now.Add(-time.Duration(room/l.rate) * time.Second)}, time.Time.Compare)
		var reach int64
		for i := range s.Backups {
			b := &s.Backups[i]
			if b.Journaled = !b.Time.Before(begins); b.Journaled {
				reach = max(reach, int64(s.Now.Sub(b.Time)/time.Hour))
			}
			if quarter%96 == 0 {
				b.Proved = b.Time.Equal(s.Now)
			}
		}
		if quarter > 4*72 {
			least = min(least, reach)
		}
		if used := bytesOf(s.Backups) + room; used > s.Disk.Bytes/5 || s.Disk.Free-room < s.Disk.Bytes/5 || len(s.Backups) > Most {
			t.Fatalf("%+v: %d backups and the journal take %d MiB", l, len(s.Backups), used>>20)
		}
	}
	return least, s
}

// R16.8
func TestTheJournalReachesSixHoursWhenBusyAndADayOtherwise(t *testing.T) {
	for database := int64(100); database <= 3800; database += 100 {
		for writes, want := range map[int64]int64{7: 24, 50: 24, 200: 6} {
			if got, s := leastReach(t, load{120, database, writes * plainWrite, false}); got < want || JournalReach(s).Reason != "" {
				t.Errorf("%d MiB at %d writes/s: %d hours, %+v", database, writes, got, JournalReach(s))
			}
			if got, _ := leastReach(t, load{120, database, writes * plainWrite, true}); got < want && database <= 3<<10 {
				t.Errorf("%d MiB at %d writes/s, after an upgrade: %d hours", database, writes, got)
			}
		}
	}
}

// With -v, it prints the table of docs/backups.md.
func TestAShortReachIsReportedWithTheDiskThatCuresIt(t *testing.T) {
	for _, upgraded := range []bool{false, true} {
		for _, database := range []int64{100, 400, 1024, 2048, 3072, 3800, 4000, 4096, 4100, 8192} {
			var row []int64
			for _, rate := range []int64{50 * plainWrite, 200 * plainWrite, 1000 * plainWrite, 50 * encryptedWrite, 200 * encryptedWrite} {
				l := load{120, database, rate, upgraded}
				got, s := leastReach(t, l)
				short := JournalReach(s)
				if row = append(row, got); (got < targetHours) != (short.Reason != "") || got < int64(short.Have) {
					t.Errorf("%+v: %d hours, %+v", l, got, short)
				}
				if l.disk, _ = strconv.ParseInt(short.Other, 10, 64); l.disk > 0 {
					if cured, _ := leastReach(t, l); cured < targetHours {
						t.Errorf("%+v: the advised disk gives %d hours", l, cured)
					}
				}
			}
			t.Logf("%d MiB, upgraded %v: %v", database, upgraded, row)
		}
	}
}

func TestTheJournalAndItsBasesGiveWayOnAFullDisk(t *testing.T) {
	_, s := leastReach(t, load{120, 2048, 200 * plainWrite, false})
	s.Disk.Free = s.Disk.Bytes/Headroom - bytesOf(s.Backups)
	if gone, _ := Prune(s.Now, s.Backups, s.Backups[len(s.Backups)-1].Name, s.Disk, s.Database); len(gone) != len(s.Backups)-1 || JournalRoom(s) > 0 {
		t.Errorf("%d of %d backups go, and the journal may take %d", len(gone), len(s.Backups), JournalRoom(s))
	}
}
