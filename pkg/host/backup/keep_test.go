package backup

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

func (h *host) status(t *testing.T) (s Status) {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(h.folder, StatusFile))
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(content, &s); err != nil {
		t.Fatal(err)
	}
	return s
}

func (h *host) count(t *testing.T) int {
	t.Helper()
	own, err := ours(h.folder)
	if err != nil {
		t.Fatal(err)
	}
	return len(own)
}

func TestAHostMakesABackupAnHourAndReportsTheNewest(t *testing.T) {
	h := newHost(t)
	backUpIfDue := func(want int) {
		t.Helper()
		if err := h.backUpIfDue(t.Context(), h.from, h.folder); err != nil {
			t.Fatal(err)
		}
		if got := h.count(t); got != want {
			t.Fatalf("%s: %d backups, want %d", h.now, got, want)
		}
	}
	if got := Metrics(h.folder); !strings.Contains(got, "last_backup_timestamp_seconds 0\n") {
		t.Errorf("before the first backup: %s", got)
	}
	backUpIfDue(1)
	backUpIfDue(1)
	if got := Metrics(h.folder); !strings.Contains(got, fmt.Sprintf("last_backup_timestamp_seconds %d\n", h.now.Unix())) {
		t.Errorf("after the first backup: %s", got)
	}
	h.now = h.now.Add(time.Hour)
	backUpIfDue(2)
	if s := h.status(t); s.Reason != reason.BackupsCurrent || !s.Newest.Time.Equal(h.now) || s.Newest.Revision != 10 {
		t.Errorf("unexpected status: %+v", s)
	}

	// A member that is cut off makes none, and says why.
	h.now = h.now.Add(time.Hour)
	h.from.Current = facts.False
	backUpIfDue(2)
	if s := h.status(t); s.Reason != reason.BackupOfLateMember || s.Newest == nil || s.Remedy == "" {
		t.Errorf("unexpected status: %+v", s)
	}
	h.from.Current = facts.True

	// One that fails costs none of the others.
	whole := h.from.copy
	h.from.copy = func(context.Context, io.Writer) error { return errors.New("the member hangs") }
	if err := h.backUpIfDue(t.Context(), h.from, h.folder); err == nil {
		t.Error("no error")
	}
	if s := h.status(t); s.Reason != reason.BackupFailed || !strings.Contains(s.Message, "the member hangs") || h.count(t) != 2 {
		t.Errorf("unexpected status: %+v", s)
	}
	h.from.copy = whole
	backUpIfDue(3)

	// An old one is deleted for each new one.
	h.now = h.now.Add(15 * 24 * time.Hour)
	backUpIfDue(3)
	h.now = h.now.Add(time.Hour)
	backUpIfDue(3)
}

// A member that does not answer has no place among the others, so its turn seems to have come.
func TestAHostTakesBackThatEtcdIsAwayAfterARestart(t *testing.T) {
	h := newHost(t)
	h.from.place, h.from.voters = 2, 3
	well := h.from
	h.pass(t, 40*time.Minute)
	h.from = source{allHealthy: well.allHealthy}
	h.pass(t, 21*time.Minute)
	h.from = well
	h.pass(t, time.Minute)
	if s := h.status(t); s.Reason != reason.BackupsCurrent || h.count(t) != 1 {
		t.Errorf("with %d backups: %+v", h.count(t), s.Outcome)
	}
}

func TestABackupForAScheduleMakesRoomOnlyIfItIsGood(t *testing.T) {
	h := newHost(t)
	for range 3 {
		h.now = h.now.Add(time.Hour)
		if _, err := h.takeForSchedule(t.Context(), h.from, h.folder, 2, 0); err != nil {
			t.Fatal(err)
		}
	}
	if got := h.count(t); got != 2 {
		t.Errorf("%d backups, want 2", got)
	}
	h.from.Current = facts.False
	if _, err := h.takeForSchedule(t.Context(), h.from, h.folder, 1, 1); err == nil || h.count(t) != 2 {
		t.Errorf("of a member that is cut off: %v", err)
	}
}

// R16.2: it may be reading any of them.
func TestNoBackupIsDeletedDuringARestore(t *testing.T) {
	for name, backUp := range map[string]func(*host) error{
		"hourly": func(h *host) error { return h.backUpIfDue(t.Context(), h.from, h.folder) },
		"scheduled": func(h *host) error {
			_, err := h.takeForSchedule(t.Context(), h.from, h.folder, 1, 0)
			return err
		},
	} {
		h := newHost(t)
		h.DataDirectory = t.TempDir()
		afterWeeks := func() int {
			h.now = h.now.Add(15 * 24 * time.Hour)
			if err := backUp(h); err != nil {
				t.Fatal(err)
			}
			return h.count(t)
		}
		afterWeeks()
		restoring, err := files.Lock(h.DataDirectory)
		if err != nil {
			t.Fatal(err)
		}
		during := afterWeeks()
		restoring.Close()
		if after := afterWeeks(); during != 2 || after > during {
			t.Errorf("%s: %d backups during a restore, and %d after it", name, during, after)
		}
	}
}

// R16.5: a Backup without a volume keeps fifteen, whatever they take.
func TestAScheduleLeavesRoomOnTheDiskOfTheHost(t *testing.T) {
	h := newHost(t)
	h.from.database = 1 << 58
	rest := filepath.Join(h.folder, unfinished+"2026-03-01_110000")
	write(t, filepath.Join(rest, "snapshot"), "half of it")
	if _, err := h.takeForSchedule(t.Context(), h.from, h.folder, 15, 0); err == nil || !strings.Contains(err.Error(), "MiB free") || h.count(t) != 0 {
		t.Errorf("it has made %d: %v", h.count(t), err)
	}
	if files.Exists(rest) {
		t.Error("what a power cut has left takes the room for ever")
	}
	// A volume may be as small as its owner likes.
	h.Kubernetes = "/proc"
	if _, err := h.takeForSchedule(t.Context(), h.from, h.folder, 15, 0); err != nil {
		t.Errorf("on another disk: %v", err)
	}
}

// R16.5: only a new backup deletes old ones, so they must not take the room that it needs.
func TestAScheduleKeepsFewerBackupsRatherThanLockItselfOut(t *testing.T) {
	for name, test := range map[string]struct {
		kubernetes string
		want       int
	}{"on the disk of the host": {"", 1}, "on another disk": {"/proc", 2}} {
		h := newHost(t)
		h.Kubernetes = cmp.Or(test.kubernetes, h.Kubernetes)
		for range 2 {
			s, err := h.situation(h.from, h.folder, nil)
			if err != nil {
				t.Fatal(err)
			}
			// Half a size more is free than a backup needs, and half a size less than must stay: others use this disk too.
			h.from.database = 2 * s.Disk.Free / (2*(2+decide.Free) + 1)
			h.now = h.now.Add(time.Hour)
			if _, err := h.takeForSchedule(t.Context(), h.from, h.folder, 15, 0); err != nil {
				t.Fatal(err)
			}
		}
		if got := h.count(t); got != test.want {
			t.Errorf("%s: %d backups, want %d", name, got, test.want)
		}
	}
}

// K3: what is not known to be ours stays, whatever its name is.
func TestTheHostDeletesOnlyWhatItMadeByItself(t *testing.T) {
	h := newHost(t)
	if _, err := h.take(t.Context(), h.from, filepath.Join(h.folder, "2026-01-01_000000"), false); err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(h.folder, "2026-01-02_000000", "thesis.txt"), "mine")
	write(t, filepath.Join(h.folder, "snapshot_2026-01-01_000000.db"), "mine")
	before := filesIn(t, h.folder)
	if err := h.backUpIfDue(t.Context(), h.from, h.folder); err != nil {
		t.Fatal(err)
	}
	if after := filesIn(t, h.folder); len(after) != len(before)+4 {
		t.Errorf("before: %v, after: %v", before, after)
	}
}

func TestBackupsGoIntoTheFolderThatTheFormerOperatorMade(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "etcd-auto-backup")
	if err := os.Mkdir(folder, 0o600); err != nil {
		t.Fatal(err)
	}
	ended, end := context.WithCancel(t.Context())
	end()
	Keep(ended, Config{Log: t.Output()}, folder)
	if info, err := os.Stat(folder); err != nil || info.Mode().Perm() != 0o700 {
		t.Errorf("a container without privileges cannot enter it: %v, %v", info.Mode(), err)
	}
}

func TestOnlyAStartingMemberIsCheckedOften(t *testing.T) {
	for name, test := range map[string]struct {
		member        decide.Member
		empty         bool
		running, want time.Duration
	}{
		"not started yet": {decide.Member{}, false, 0, 5 * time.Second},
		"a learner":       {decide.Member{Runs: facts.True}, false, time.Minute, 5 * time.Second},
		"a voter":         {decide.Member{Runs: facts.True, Current: facts.True}, false, 0, time.Minute},
		"never written":   {decide.Member{Runs: facts.True, Current: facts.True}, true, 0, 5 * time.Second},
		"down for long":   {decide.Member{}, false, time.Hour, time.Minute},
	} {
		if got := checkInterval(source{Member: test.member, empty: test.empty}, test.running); got != test.want {
			t.Errorf("%s: checked every %s, want %s", name, got, test.want)
		}
	}
}
