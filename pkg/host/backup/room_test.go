package backup

import (
	"context"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

func TestAHostReportsTooLittleHistoryUntilItHasRoom(t *testing.T) {
	h := newHost(t)
	h.pass(t, 0)
	h.DiskBytes = 25 * (Backup{Manifest: h.status(t).Newest}).bytes()
	h.Restore = func(context.Context, Backup, string) error { return nil }
	h.pass(t, time.Hour)
	h.pass(t, time.Hour)
	// The member restarts before its next turn.
	well := h.from
	h.from = source{allHealthy: well.allHealthy}
	h.pass(t, time.Hour)
	h.from = well
	h.pass(t, -time.Minute)
	s := h.status(t)
	if h.count(t) != 2 || s.Reason != reason.BackupHistoryShort || !strings.Contains(s.History.Message, "room for 2 of the 7") {
		t.Errorf("with %d backups: %+v, %+v", h.count(t), s.Outcome, s.History)
	}
	h.DiskBytes = 1 << 30
	h.pass(t, time.Hour)
	if s := h.status(t); s.Reason != reason.BackupsCurrent || s.History.Reason != "" {
		t.Errorf("on a larger disk: %+v, %+v", s.Outcome, s.History)
	}
}

func TestTheStatusMovesOutOfTheFolderWithTheBackups(t *testing.T) {
	h, tried := trying(t, func(context.Context) error { return nil })
	h.StatusFolder = t.TempDir()
	write(t, filepath.Join(h.StatusFolder, StatusFile), `{"trial":{"proved":"before a rollback"}}`)
	ended, end := context.WithCancel(t.Context())
	end()
	// Interrupted, it loses nothing.
	Keep(ended, h.Config, h.folder)
	if err := h.moveStatus(t.Context(), h.folder); err != nil {
		t.Fatal(err)
	}
	h.pass(t, time.Hour)
	if s := readStatus(h.StatusFolder); len(*tried) != 1 || s.Trial.Proved != (*tried)[0] || !s.Newest.Time.Equal(h.now) {
		t.Errorf("after test restores of %v: %+v", *tried, s)
	}
	if entries, err := os.ReadDir(h.folder); err != nil || len(entries) != h.count(t) {
		t.Errorf("the folder has more than backups: %v, %v", entries, err)
	}
}

// private reports every file and directory below a folder that others have any access to.
func private(t *testing.T, folder string) (checked int) {
	t.Helper()
	err := filepath.Walk(folder, func(path string, info fs.FileInfo, err error) error {
		if err == nil && path != folder && info.Mode().Perm()&0o077 != 0 {
			t.Errorf("%s has mode %v", path, info.Mode())
		}
		checked++
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return checked - 1
}

func TestNoBackupIsEverReadableByOthersWhateverTheUmask(t *testing.T) {
	h := newHost(t)
	defer unix.Umask(unix.Umask(0))
	// It is called while each backup is being written.
	whole := h.from.copy
	h.from.copy = func(ctx context.Context, to io.Writer) error {
		private(t, h.folder)
		return whole(ctx, to)
	}
	h.pass(t, 0)
	if _, err := h.takeForSchedule(t.Context(), h.from, filepath.Join(h.folder, "backup-nightly"), 1, 0); err != nil {
		t.Fatal(err)
	}
	for _, folder := range []string{h.folder, filepath.Join(h.folder, "new", "directory")} {
		if _, err := h.take(t.Context(), h.from, folder, false); err != nil {
			t.Fatal(err)
		}
	}
	if checked := private(t, h.folder); checked < 4*3 || !files.Exists(filepath.Join(h.folder, StatusFile)) {
		t.Errorf("only %d files were checked", checked)
	}
}
