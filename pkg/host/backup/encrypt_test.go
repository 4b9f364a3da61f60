package backup

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/test/fipstest"
)

func newKey(t *testing.T) *age.X25519Identity {
	t.Helper()
	//lint:ignore SA1019 users have X25519 keys, which must keep working
	key, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	return key
}

// R16.5. The other files are what `age --decrypt` makes of them.
func TestAnEncryptedBackupIsReadWithAnyOfItsKeys(t *testing.T) {
	h := newHost(t)
	first, second := newKey(t), newKey(t)
	h.EncryptFor = []age.Recipient{first.Recipient(), second.Recipient()}
	made, err := h.take(t.Context(), h.from, h.folder, false)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := made.Check(); err == nil || !strings.Contains(err.Error(), "age --decrypt") {
		t.Errorf("somebody who restores it reads: %v", err)
	}
	if found, err := Find(h.folder); err != nil || len(found) != 1 {
		t.Errorf("found %+v, %v", found, err)
	}
	for _, name := range filesIn(t, h.folder) {
		content, err := os.ReadFile(filepath.Join(h.folder, name))
		if err != nil {
			t.Fatal(err)
		}
		if !strings.HasSuffix(name, ".json") && !strings.HasPrefix(string(content), "age-encryption.org/") {
			t.Errorf("%s is not encrypted", name)
		}
	}
	for _, key := range []age.Identity{first, second} {
		for _, name := range []string{made.Resources, made.Snapshot} {
			file, err := os.Open(filepath.Join(h.folder, name))
			if err != nil {
				t.Fatal(err)
			}
			defer file.Close()
			plain, err := age.Decrypt(file, key)
			if err != nil {
				t.Fatal(err)
			}
			content, err := io.ReadAll(plain)
			if err != nil {
				t.Fatal(err)
			}
			write(t, filepath.Join(h.folder, strings.TrimSuffix(name, ".age")), string(content))
		}
		if found := good(t, h.folder); len(found) != 1 {
			t.Errorf("found %+v", found)
		}
	}
}

func TestFIPSModeRefusesAnEncryptedBackupAndMakesNoPlainOneInstead(t *testing.T) {
	if !fipstest.Enter(t) {
		return
	}
	h := newHost(t)
	h.EncryptFor = []age.Recipient{newKey(t).Recipient()}
	if _, err := h.take(t.Context(), h.from, h.folder, false); err == nil || !strings.Contains(err.Error(), "FIPS mode") {
		t.Errorf("got %v", err)
	}
	if left := filesIn(t, h.folder); len(left) > 0 {
		t.Errorf("left: %v", left)
	}
	h.EncryptFor = nil
	if _, err := h.take(t.Context(), h.from, h.folder, false); err != nil {
		t.Errorf("a backup that nobody wants encrypted: %v", err)
	}
}

// Making room can delete old backups, and no new one would take their place.
func TestFIPSModeRefusesAnEncryptedScheduleBeforeItAsksForRoom(t *testing.T) {
	if !fipstest.Enter(t) {
		return
	}
	h := newHost(t)
	h.from.database, h.EncryptFor = 1<<58, []age.Recipient{newKey(t).Recipient()}
	if _, err := h.takeForSchedule(t.Context(), h.from, h.folder, 15, 0); err == nil || !strings.Contains(err.Error(), "FIPS mode") {
		t.Errorf("got %v", err)
	}
}

func TestAnEncryptedBackupOfAScheduleMakesRoomForTheNext(t *testing.T) {
	h := newHost(t)
	h.EncryptFor = []age.Recipient{newKey(t).Recipient()}
	for range 3 {
		h.now = h.now.Add(time.Hour)
		if _, err := h.takeForSchedule(t.Context(), h.from, h.folder, 2, 0); err != nil {
			t.Fatal(err)
		}
	}
	if left := filesIn(t, h.folder); len(left) != 6 || !strings.HasPrefix(left[0], "2026-03-01_140000/") {
		t.Errorf("left: %v", left)
	}
}

// K1. What a host makes by itself goes on, whatever is wrong with another place.
func TestAPlaceThatIsFullMissingOrHangsHarmsNoBackupOnTheHost(t *testing.T) {
	h := newHost(t)
	full := t.TempDir()
	if err := unix.Mount("none", full, "tmpfs", 0, "size=8k"); err != nil {
		t.Skipf("no right to mount a small disk: %v", err)
	}
	t.Cleanup(func() { _ = unix.Unmount(full, unix.MNT_DETACH) })
	// Whoever holds the lock does not let go.
	hangs := t.TempDir()
	lock, err := os.Open(hangs)
	if err == nil {
		err = unix.Flock(int(lock.Fd()), unix.LOCK_EX)
	}
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_, _ = h.take(t.Context(), h.from, hangs, false)
	}()
	for place, want := range map[string]string{full: "no space left on device", "/proc/none": "create the backup directory"} {
		for _, keys := range [][]age.Recipient{nil, {newKey(t).Recipient()}} {
			c := h.Config
			c.EncryptFor = keys
			if _, err := c.take(t.Context(), h.from, place, false); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("got %v, want %s", err, want)
			}
		}
	}
	if left := filesIn(t, full); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
	if _, err := h.take(t.Context(), h.from, h.folder, true); err != nil {
		t.Errorf("on the host: %v", err)
	}
	if left, err := filepath.Glob(filepath.Join(scratch, "etcd-backup-*")); err != nil || len(left) > 0 {
		t.Errorf("left behind: %v, %v", left, err)
	}
	_ = lock.Close()
	<-ended
}

// A power cut leaves what has a name.
func TestNobodyFindsWhatIsNotEncryptedYet(t *testing.T) {
	h := newHost(t)
	h.EncryptFor = []age.Recipient{newKey(t).Recipient()}
	copied := h.from.copy
	h.from.copy = func(ctx context.Context, to io.Writer) error {
		err := copied(ctx, to)
		if found, _ := filepath.Glob(filepath.Join(scratch, "etcd-backup-*")); len(found) > 0 {
			t.Errorf("there are %v", found)
		}
		if found := filesIn(t, h.folder); len(found) > 0 {
			t.Errorf("at the place of the backup are %v", found)
		}
		return err
	}
	if _, err := h.take(t.Context(), h.from, h.folder, false); err != nil {
		t.Fatal(err)
	}
	// etcd may write to the same disk.
	h.from.database = 1 << 60
	if _, err := h.take(t.Context(), h.from, h.folder, false); err == nil || !strings.Contains(err.Error(), "MiB free") {
		t.Errorf("a database that is larger than the disk: %v", err)
	}
}
