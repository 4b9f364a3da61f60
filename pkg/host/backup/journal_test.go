package backup

import (
	"context"
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/test/snapshottest"
)

// journaled is a host with a backup, and the journal that continues it.
type journaled struct {
	*snapshottest.Host
	t      *testing.T
	host   *host
	keeper *keeper
}

func newJournaled(t *testing.T) journaled {
	h := newHost(t)
	j := journaled{snapshottest.NewHost(t, h.folder, h.now), t, h, nil}
	j.Cluster, h.Now = "c", func() time.Time { return j.Now }
	j.keeper = &keeper{Config: h.Config, folder: h.folder, began: j.Now, askMember: func(context.Context) source { return h.from }}
	j.Record()
	j.BackUp()
	j.Pass(3)
	return j
}

func (j journaled) upkeep(want reason.Reason) Journal {
	j.t.Helper()
	hasRoom, err := j.keeper.upkeep(j.t.Context())
	got := readStatus(j.Directory).Journal
	if err != nil || got.Reason != want || hasRoom != (j.keeper.DiskBytes > 10<<20) {
		j.t.Fatalf("want %s, got %+v, %v, %v", want, got, hasRoom, err)
	}
	return got
}

func (j journaled) backups() []Backup {
	all, err := ours(j.Directory)
	if err != nil {
		j.t.Fatal(err)
	}
	return all
}

// R16.8
func TestALagAndAGapAreReportedAndAGapMakesABackupDue(t *testing.T) {
	j := newJournaled(t)
	stopped := j.upkeep(reason.JournalCurrent).Recorded
	j.Stop()
	j.Put("a", "1")
	j.Put("a", "2")
	j.Pass(61)
	j.upkeep(reason.JournalLate)
	if text := Metrics(j.Directory); !strings.Contains(text, `openshift_etcd_journal_failed{reason="JournalLate"} 1`) || strings.Contains(text, "journal_gap") {
		t.Error(text)
	}
	// This hour's backup was made, so only the gap makes another one due, and not within ten minutes.
	j.BackUp()
	j.Put("a", "3")
	j.Record()
	for _, step := range []struct{ seconds, backups int }{{1, 2}, {600, 3}} {
		j.Now = j.Now.Add(time.Duration(step.seconds) * time.Second)
		j.Pass(1)
		if got := j.upkeep(reason.JournalCurrent); !got.Gap.Equal(stopped) || j.Now.Sub(got.Since) > time.Second {
			t.Errorf("stopped at %v: %+v", stopped, got)
		}
		if err := j.host.backUpIfDue(t.Context(), j.host.from, j.Directory); err != nil || len(j.backups()) != step.backups {
			t.Errorf("%d backups after %d s: %v", len(j.backups()), step.seconds, err)
		}
	}
	j.Pass(1)
	j.BackUp()
	j.Now = j.Now.Add(time.Hour)
	j.Record()
	j.Pass(3)
	if got := j.upkeep(reason.JournalCurrent); !got.Gap.IsZero() {
		t.Errorf("an hour later: %+v", got)
	}
}

func TestTheJournalReachesBackADayAndGivesWayToBackups(t *testing.T) {
	j := newJournaled(t)
	for hour := range 40 {
		j.Stop()
		j.Now = j.Now.Add(time.Hour)
		j.Put("a", "1")
		if j.Record(); hour%8 == 0 {
			j.BackUp()
		}
		j.Pass(1)
		j.Stop()
		j.upkeep(reason.JournalCurrent)
	}
	// The last backup that is a day old was made 31 hours ago.
	all, _ := segmentFiles(j.Directory)
	if age := j.Now.Sub(all[0].ModTime()).Truncate(time.Hour); age != 31*time.Hour {
		t.Errorf("the oldest segment is %s old", age)
	}
	j.Now = j.Now.AddDate(1, 0, 0)
	for range 3 {
		j.upkeep(reason.JournalLate)
	}
	if later, _ := segmentFiles(j.Directory); len(later) != len(all) {
		t.Errorf("a wrong clock has left %d of %d", len(later), len(all))
	}
	j.Now = j.Now.AddDate(-1, 0, 0)

	if err := os.Truncate(filepath.Join(j.Directory, journal.Directory, all[2].Name()), j.keeper.DiskBytes/5); err != nil {
		t.Fatal(err)
	}
	_ = os.Chtimes(filepath.Join(j.Directory, journal.Directory, all[2].Name()), all[2].ModTime(), all[2].ModTime())
	// Nothing goes at the first check, as after a restart, nor while the member is down.
	for _, down := range []bool{false, true, true} {
		j.host.from.Runs = facts.Known(!down)
		j.upkeep(reason.JournalCurrent)
		if later, _ := segmentFiles(j.Directory); len(later) != len(all) {
			t.Fatalf("down: %v; %d of %d are left", down, len(later), len(all))
		}
	}
	j.host.from.Runs = facts.True
	j.upkeep(reason.JournalCurrent)
	if later, _ := segmentFiles(j.Directory); len(later) != len(all)-3 {
		t.Errorf("%d of %d are left within the share", len(later), len(all))
	}
	// One that cannot reach back to the last backup says so, and asks for no further backups.
	newest := all[len(all)-2]
	_ = os.Truncate(filepath.Join(j.Directory, journal.Directory, newest.Name()), j.keeper.DiskBytes/5)
	_ = os.Chtimes(filepath.Join(j.Directory, journal.Directory, newest.Name()), newest.ModTime(), newest.ModTime())
	j.upkeep(reason.JournalWaitsForRoom)
	j.keeper.DiskBytes = 10 << 20
	// A restore may need the rest, so nothing is deleted, and nothing is added.
	lock, err := lockDownload(j.Directory)
	for range 2 {
		j.upkeep(reason.JournalWaitsForRoom)
		if later, _ := segmentFiles(j.Directory); len(later) == 0 || err != nil {
			t.Errorf("during a restore: %d segments, %v", len(later), err)
		}
	}
	_ = lock.Close()
	j.upkeep(reason.JournalWaitsForRoom)
	if later, _ := segmentFiles(j.Directory); len(later) > 0 || len(j.backups()) != 6 {
		t.Errorf("without room, there are %d segments and %d backups", len(later), len(j.backups()))
	}
}

func TestTheJournalIsComparedWithTheNextBackup(t *testing.T) {
	for value, want := range map[string]reason.Reason{"1": reason.JournalCurrent, "2": reason.JournalDiffers} {
		j, other := newJournaled(t), newJournaled(t)
		j.Put("a", "1")
		other.Put("a", value)
		for _, host := range []journaled{j, other} {
			host.Put("first", "")
			host.Pass(1)
			host.Now = host.Now.Add(time.Hour)
		}
		other.Directory = j.Directory
		other.BackUp()
		j.host.Restore = func(context.Context, Backup, string) error { return nil }
		if err := j.host.try(t.Context(), j.host.from, j.Directory); err != nil || readStatus(j.Directory).Journal.Checked.Reason != want {
			t.Errorf("want %s, got %+v, %v", want, readStatus(j.Directory), err)
		}
		// No journal leads to the next day's backup, so the last result stands.
		other.Now, j.Now = other.Now.Add(25*time.Hour), j.Now.Add(25*time.Hour)
		other.Put("a", "3")
		tried := filepath.Base(filepath.Dir(other.BackUp()))
		err := j.host.try(t.Context(), j.host.from, j.Directory)
		if got := readStatus(j.Directory); err != nil || got.Trial.Tried != tried || got.Journal.Checked.Reason != want {
			t.Errorf("a day later: want %s, got %+v, %v", want, got, err)
		}
	}
}

func TestABucketThatFallsBehindIsReported(t *testing.T) {
	now := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	for behind, want := range map[time.Duration]int{75 * time.Second: 0, 3 * time.Minute: 1} {
		if got := (Journal{Recorded: now, Offsite: journal.Span{To: now.Add(-behind)}}).Failures(); len(got) != want {
			t.Errorf("%s: %v", behind, got)
		}
	}
}

func TestAnArchiveWithoutTheAPIServersKeysIsNotRecorded(t *testing.T) {
	j := newJournaled(t)
	r := &recorder{Config: j.host.Config, writer: j.Writer}
	if r.addFiles(); j.Writer.Pending() > 0 {
		t.Error("it was recorded")
	}
	write(t, filepath.Join(r.Kubernetes, "manifests/kube-apiserver-pod.yaml"), "static-pod-resources/kube-apiserver-pod-2")
	write(t, filepath.Join(r.Kubernetes, "static-pod-resources/kube-apiserver-pod-2/key"), "key")
	if r.addFiles(); j.Writer.Pending() == 0 {
		t.Error("the one with the keys was not recorded")
	}
}

// R16.8
func TestAHostReportsItsReachAndWarnsIfThatCannotLast(t *testing.T) {
	j := newJournaled(t)
	noise := make([]byte, 1<<20)
	_, _ = rand.Read(noise)
	j.Put("a", string(noise))
	j.Now = j.Now.Add(time.Hour)
	j.Pass(1)
	j.upkeep(reason.JournalCurrent)
	if text := Metrics(j.Directory); !strings.Contains(text, "openshift_etcd_journal_reach_seconds 3602\n") {
		t.Error(text)
	}
	if _, s, err := j.keeper.survey(source{}, j.Directory, ""); err != nil || !s.Backups[0].Journaled {
		t.Errorf("the journal does not hold its backup: %+v, %v", s, err)
	}
	j.keeper.DiskBytes = 30 << 20
	if got := j.upkeep(reason.JournalShort); !strings.Contains(got.Message, "only 3 of 6 hours; it needs a disk of 10 GiB") {
		t.Error(got.Message)
	}
}

// R16.8
func TestAHostCountsOnTurnsOnlyAmongThreeVoters(t *testing.T) {
	j := newJournaled(t)
	noise := make([]byte, 1<<20)
	_, _ = rand.Read(noise)
	j.Put("a", string(noise))
	j.Now = j.Now.Add(time.Hour)
	j.Pass(1)
	// Beside the backups, there is room for ten and a half hours.
	j.keeper.DiskBytes = 5 * (24*j.backups()[0].bytes() + 21<<20/2)
	// A member that does not answer has no voters, which changes nothing.
	for _, step := range []struct {
		voters int
		want   reason.Reason
	}{{1, reason.JournalShort}, {3, reason.JournalCurrent}, {0, reason.JournalCurrent}, {2, reason.JournalShort}} {
		j.host.from.voters = step.voters
		j.upkeep(step.want)
	}
}

// R16.8
func TestTheJournalStillContinuesTheNewestBackupAfterDaysWithoutAnother(t *testing.T) {
	j := newJournaled(t)
	first, _ := segmentFiles(j.Directory)
	for range 60 {
		j.Stop()
		j.Now = j.Now.Add(time.Hour)
		j.Record()
		j.Put("a", "1")
		j.Pass(1)
		j.Stop()
		j.upkeep(reason.JournalCurrent)
	}
	if all, _ := segmentFiles(j.Directory); all[0].Name() != first[0].Name() {
		t.Errorf("the journal begins with %s, and the backup is in %s", all[0].Name(), first[0].Name())
	}
}
