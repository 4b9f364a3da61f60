//go:build integration

package etcd

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
)

// sharedDisk is the size that this machine's disk counts as for backups: it may be more than four fifths full.
const sharedDisk = 1 << 30

// R16.2, on a real disk that something else fills.
func TestBackupsLeaveAFifthOfTheDiskFree(t *testing.T) {
	t.Parallel()
	c := start(t, etcdclienttest.Options{Voters: 1})
	h, disk := c.hosts[0], t.TempDir()
	c.put(t, h, 0, 1000)
	giveDisk(t, disk)
	hourly, scheduled := filepath.Join(disk, "hourly"), filepath.Join(disk, "scheduled")
	must(t, os.Mkdir(hourly, 0o700))
	now := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	var log strings.Builder
	config := backup.Config{
		Endpoint: h.url(clientPort), TLS: c.files, DataDirectory: h.data(), Kubernetes: t.TempDir(), KubeletDisk: disk,
		Now: func() time.Time { return now }, Log: &log, Restore: func(context.Context, backup.Backup, string) error { return nil },
	}
	// nextHour runs the hourly job until it has reported, and returns the report and the backups.
	nextHour := func() (s backup.Status, kept []string) {
		now, config.StatusFolder = now.Add(time.Hour), t.TempDir()
		ctx, stop := context.WithCancel(t.Context())
		var running sync.WaitGroup
		running.Go(func() { backup.Keep(ctx, config, hourly) })
		c.eventually(t, "the host reports", func(*etcdclient.Client) error {
			if err := files.ReadJSON(filepath.Join(config.StatusFolder, backup.StatusFile), &s); s.Reason == "" {
				return errors.Join(errors.New("not yet"), err)
			}
			return nil
		})
		stop()
		running.Wait()
		kept, err := filepath.Glob(filepath.Join(hourly, "[^.]*"))
		must(t, err)
		return s, kept
	}
	for range 3 {
		nextHour()
		_, err := backup.TakeForSchedule(t.Context(), config, scheduled, 15, 0)
		must(t, err)
	}
	newest := now.Format("2006-01-02_150405")

	var space unix.Statfs_t
	must(t, unix.Statfs(disk, &space))
	filler, err := os.Create(filepath.Join(disk, "images"))
	must(t, err)
	must(t, unix.Fallocate(int(filler.Fd()), 0, 0, int64(space.Bavail-space.Blocks*17/100)*space.Bsize))
	must(t, filler.Close())
	restoring, err := files.Lock(h.data())
	must(t, err)
	if s, kept := nextHour(); s.Reason != reason.BackupWaitsForRoom || len(kept) != 3 {
		t.Errorf("during a restore: %s, with %v", s.Reason, kept)
	}
	must(t, restoring.Close())
	if s, kept := nextHour(); s.Reason != reason.BackupWaitsForRoom || len(kept) != 1 || filepath.Base(kept[0]) != newest {
		t.Errorf("with 17 %% free: %s, with %v", s.Reason, kept)
	}
	_, err = backup.TakeForSchedule(t.Context(), config, scheduled, 15, 0)
	if kept, _ := filepath.Glob(filepath.Join(scheduled, "*")); err == nil || len(kept) != 1 || filepath.Base(kept[0]) != newest {
		t.Errorf("a schedule with 17 %% free: %v, with %v", err, kept)
	}
	// 17 % of this disk is less than etcd needs for its WAL.
	if _, err := backup.Take(t.Context(), config, filepath.Join(disk, "requested")); !errors.Is(err, unix.ENOSPC) {
		t.Errorf("a requested backup: %v", err)
	}

	must(t, os.Remove(filler.Name()))
	mustRun(t, "sync", "--file-system", disk)
	if s, kept := nextHour(); s.Reason != reason.BackupsCurrent || len(kept) != 2 {
		t.Errorf("with room again: %s, with %v; the log:\n%s", s.Reason, kept, &log)
	}
}

// R16.3
func TestARequestedBackupLeavesRoomForAnEtcdThatWaitsForQuorum(t *testing.T) {
	t.Parallel()
	c := startAsPods(t, 2)
	h, disk := c.hosts[0], t.TempDir()
	c.put(t, h, 0, 10)
	c.commit(t, h)
	h.process.Kill()
	c.hosts[1].process.Kill()
	giveDisk(t, disk)
	free, err := files.Free(disk)
	must(t, err)
	filler, err := os.Create(filepath.Join(disk, "images"))
	must(t, err)
	must(t, errors.Join(unix.Fallocate(int(filler.Fd()), 0, 0, free-50<<20), filler.Close()))
	config := backup.Config{
		Endpoint: h.url(clientPort), TLS: c.restoreOn(t, h, "").TLS, DataDirectory: h.data(), Kubernetes: t.TempDir(), KubeletDisk: disk,
		Now: time.Now, Log: t.Output(),
	}
	_, err = backup.Take(t.Context(), config, filepath.Join(disk, "stopped"))
	must(t, err)
	c.startsWithoutQuorum(t, h)
	if _, err := backup.Take(t.Context(), config, filepath.Join(disk, "waiting")); !errors.Is(err, unix.ENOSPC) {
		t.Errorf("got %v", err)
	}
}

// The umask belongs to the process, so this test does not run in parallel.
func TestATestRestoreIsPrivateWhateverTheUmask(t *testing.T) {
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.put(t, h, 0, 10)
	made, _ := newest(t, c.backUp(t, h))
	config, work := c.restoreOn(t, h, ""), filepath.Join(t.TempDir(), "trial")
	defer unix.Umask(unix.Umask(0))
	must(t, restore.Try(t.Context(), config, made, work))
	for _, path := range []string{work, filepath.Join(work, "member", "snap", "db")} {
		info, err := os.Stat(path)
		must(t, err)
		if info.Mode()&fs.FileMode(0o077) != 0 {
			t.Errorf("%s has mode %v", path, info.Mode())
		}
	}
}
