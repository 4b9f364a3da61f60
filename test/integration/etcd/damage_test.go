//go:build integration

package etcd

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"golang.org/x/sys/unix"
	"google.golang.org/grpc"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
)

// log returns etcd's newest log, and how many bytes of it are used.
func (h *host) log(t *testing.T) (string, int) {
	t.Helper()
	logs, err := filepath.Glob(filepath.Join(h.data(), "member", "wal", "*.wal"))
	if err != nil || len(logs) == 0 {
		t.Fatalf("no log: %v", err)
	}
	content, err := os.ReadFile(logs[len(logs)-1])
	if err != nil {
		t.Fatal(err)
	}
	return logs[len(logs)-1], len(bytes.TrimRight(content, "\x00"))
}

func (h *host) database() string { return filepath.Join(h.data(), "member", "snap", "db") }

// spoil changes a part of a file.
func spoil(path string, at, length int, change func([]byte)) error {
	file, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer file.Close()
	content := make([]byte, length)
	if _, err = file.ReadAt(content, int64(at)); err != nil {
		return err
	}
	change(content)
	_, err = file.WriteAt(content, int64(at))
	return err
}

const (
	// initialCheck is what the pod passes.
	initialCheck  = "--feature-gates=InitialCorruptCheck=true"
	reportsDamage = "are damaged; the operator removes it"
)

func flip(b []byte) { b[0] ^= 0x40 }

// spoilKey changes the database at a distance from a key that put has written, also in the copies on free pages.
func (h *host) spoilKey(number, distance, length int, change func([]byte)) error {
	content, err := os.ReadFile(h.database())
	found := regexp.MustCompile(fmt.Sprintf("key-%06d", number)).FindAllIndex(content, -1)
	if len(found) == 0 {
		return errors.Join(err, errors.New("the key is not in the database"))
	}
	for _, at := range found {
		err = errors.Join(err, spoil(h.database(), at[0]+distance, length, change))
	}
	return err
}

// runsUnwatched starts a member again as plain etcd, for a test that damages it while it runs. Its host would stop it, if
// the comparison that follows a start had not ended yet (R12.2).
func (c *cluster) runsUnwatched(t *testing.T, h *host) {
	t.Helper()
	h.process.Kill()
	c.run(t, h)
	c.serves(t, h)
}

// commit returns when a member has written all changes to its database. It does that before it hashes the whole file.
func (c *cluster) commit(t *testing.T, h *host) {
	t.Helper()
	c.countAt(t, h)
	err := c.at(t, h, func(conn *grpc.ClientConn) error {
		_, err := pb.NewMaintenanceClient(conn).Hash(t.Context(), &pb.HashRequest{})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// follower returns a host whose member does not lead.
func (c *cluster) follower(t *testing.T) (found *host) {
	t.Helper()
	c.eventually(t, "there is a follower", func(client *etcdclient.Client) error {
		for _, h := range c.hosts {
			if header, status, err := client.Status(t.Context(), h.url(clientPort)); err == nil && status.Leader != 0 && status.Leader != header.Member {
				found = h
				return nil
			}
		}
		return errors.New("none")
	})
	return found
}

// ended returns what a member said that exited by itself, and begins a new log.
func (c *cluster) ended(t *testing.T, h *host) string {
	t.Helper()
	c.eventually(t, "etcd ends", func(*etcdclient.Client) error {
		if h.process.Runs() {
			return errors.New("it runs")
		}
		return nil
	})
	path := filepath.Join(h.folder, "log")
	said, err := os.ReadFile(path)
	if err := errors.Join(err, os.Rename(path, filepath.Join(h.folder, "0.log"))); err != nil {
		t.Fatal(err)
	}
	return string(said)
}

// R17.4, T5. docs/restore.md lists what happens.
func TestDamagedDataAreReportedByTheNextStart(t *testing.T) {
	const tail = 16 << 10
	t.Parallel()
	c := startAsPods(t, 3)
	whole := t.TempDir()
	h := c.follower(t)
	h.process.Kill()
	// A member in use has a log that does not reach back to the beginning.
	h.more = []string{"--snapshot-count=100", initialCheck}
	c.startAgain(t, h)
	c.serves(t, h)
	c.commit(t, h)
	earlier, err := os.ReadFile(h.database())
	must(t, err)
	c.put(t, h, 0, 500)
	c.commit(t, h)
	h.process.Kill()
	if err := os.CopyFS(whole, os.DirFS(h.data())); err != nil {
		t.Fatal(err)
	}
	for name, damage := range map[string]func() error{
		"the log ends in zeroes": func() error {
			path, used := h.log(t)
			return spoil(path, used-tail, tail, func(b []byte) { clear(b) })
		},
		"the log was cut": func() error {
			path, used := h.log(t)
			return os.Truncate(path, int64(used-tail))
		},
		"a bit of the log is wrong": func() error {
			path, used := h.log(t)
			return spoil(path, used/2, 1, func(b []byte) { b[0] ^= 1 })
		},
		"the database begins with zeroes": func() error { return spoil(h.database(), 0, tail, func(b []byte) { clear(b) }) },
		"a part of the database is zero":  func() error { return spoil(h.database(), 4*tail, 16*tail, func(b []byte) { clear(b) }) },
		"the database was cut":            func() error { return os.Truncate(h.database(), 6*tail) },
		"the database is gone":            func() error { return os.Remove(h.database()) },
		// etcd 3.6.5 does not sync the directory after it has replaced the file, so a power cut can undo that.
		"an earlier database is back": func() error { return os.WriteFile(h.database(), earlier, 0o600) },
		"a bit of the snapshot is wrong": func() error {
			paths, _ := filepath.Glob(filepath.Join(h.data(), "member", "snap", "*.snap"))
			return spoil(paths[len(paths)-1], 100, 1, flip)
		},
		// A revision is 17 bytes long, and the protobuf of the key and its value follows it.
		"a bit of a bbolt key is wrong":       func() error { return h.spoilKey(250, -2-17+5, 1, flip) },
		"a bit of a value's framing is wrong": func() error { return h.spoilKey(250, -1, 1, flip) },
		"a bit of a value is wrong":           func() error { return h.spoilKey(250, 100, 1, flip) },
		"a sector within a value is zero":     func() error { return h.spoilKey(250, 512, 512, func(b []byte) { clear(b) }) },
	} {
		t.Run(name, func(t *testing.T) {
			if err := errors.Join(os.RemoveAll(h.data()), os.CopyFS(h.data(), os.DirFS(whole)), damage()); err != nil {
				t.Fatal(err)
			}
			c.startAgain(t, h)
			c.waits(t, h, reportsDamage)
			h.process.Kill()
			// The copy itself must not be the reason.
			_, err := os.Stat(filepath.Join(h.data(), "member", "lost-end"))
			if err == nil && !strings.Contains(name, "the log") {
				t.Errorf("the WAL counts as too short: %s", h.process.Tail())
			}
		})
	}
	t.Run("the log is gone", func(t *testing.T) {
		h.process.Kill()
		if err := os.RemoveAll(filepath.Join(h.data(), "member", "wal")); err != nil {
			t.Fatal(err)
		}
		c.startAgain(t, h)
		c.waits(t, h, "are lost; the operator removes it")
	})
	t.Run("the member joins anew", func(t *testing.T) {
		h.process.Kill()
		if err := errors.Join(os.RemoveAll(h.data()), os.CopyFS(h.data(), os.DirFS(whole)), spoil(h.database(), 0, tail, func(b []byte) { clear(b) })); err != nil {
			t.Fatal(err)
		}
		c.startAgain(t, h)
		c.waits(t, h, reportsDamage)
		c.eventually(t, "it is removed", func(client *etcdclient.Client) error {
			list, err := client.MemberList(t.Context(), c.Endpoints())
			if err != nil {
				return err
			}
			return client.Remove(t.Context(), etcdclient.Change{Endpoints: c.Endpoints(), Judged: list.Judged(), Through: list.AnsweredBy}, idOf(list, h))
		})
		c.waits(t, h, "has not added a member")
		if copies := asideIn(t, h); copies != 1 {
			t.Errorf("%d copies of damaged data, want 1", copies)
		}
		if said := h.process.Tail(); !strings.Contains(said, "are in "+filepath.Join(h.data(), "member-removed-archive-")) {
			t.Errorf("it does not say where they are: %s", said)
		}
	})
}

// A disk with errors is often made read-only by the kernel. Nobody may take the data for damaged.
func TestADiskThatCannotBeWrittenCostsNoData(t *testing.T) {
	c := startAsPods(t, 3)
	c.put(t, c.hosts[0], 0, 100)
	h := c.follower(t)
	h.process.Kill()
	err := unix.Mount(h.data(), h.data(), "", unix.MS_BIND, "")
	if err == nil {
		err = unix.Mount("", h.data(), "", unix.MS_REMOUNT|unix.MS_BIND|unix.MS_RDONLY, "")
	}
	if err != nil {
		t.Skipf("no right to mount: %v", err)
	}
	t.Cleanup(func() { _ = unix.Unmount(h.data(), unix.MNT_DETACH) })
	for range 2 {
		c.startAgain(t, h)
		if said := c.ended(t, h); !strings.Contains(said, "read-only file system") {
			t.Errorf("it says %s", said)
		}
		time.Sleep(time.Millisecond)
	}
	if err := unix.Unmount(h.data(), unix.MNT_DETACH); err != nil {
		t.Fatal(err)
	}
	c.startAgain(t, h)
	c.serves(t, h)
}

// fillDisk takes all free space with a file in a folder, and returns its path.
func fillDisk(t *testing.T, folder string) string {
	t.Helper()
	file, err := os.CreateTemp(folder, "filler")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	for at, piece := int64(0), int64(16<<20); piece > 0; {
		switch err := unix.Fallocate(int(file.Fd()), 0, at, piece); {
		case err == nil:
			at += piece
		case errors.Is(err, unix.ENOSPC):
			piece /= 2
		case !errors.Is(err, unix.EINTR):
			t.Fatal(err)
		}
	}
	return file.Name()
}

// K1. Nobody may take the data for damaged: a new member would find no room either.
func TestAFullDiskCostsNoData(t *testing.T) {
	c := startAsPods(t, 3)
	h, other := c.hosts[0], c.hosts[1]
	c.put(t, h, 0, 100)
	h.process.Kill()
	giveDisk(t, h.data())
	c.startAgain(t, h)
	c.serves(t, h)
	folder := filepath.Join(h.data(), "backups")
	if output, err := run(t, c.backupOf(t, h, folder)); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	mustRun(t, "sync", "--file-system", h.data())
	filler := fillDisk(t, h.data())
	const full = "no space left on device"
	if output, err := run(t, c.backupOf(t, h, folder)); err == nil || !strings.Contains(output, full) {
		t.Errorf("a backup: %v: %s", err, output)
	}
	if err := restore.Run(t.Context(), c.restoreOn(t, h, folder)); err == nil || !strings.Contains(err.Error(), "nothing was changed: the etcd data disk has 0 MiB free") {
		t.Errorf("a restore: %v", err)
	}
	c.put(t, other, 100, 1000)
	if said := c.ended(t, h); !strings.Contains(said, full) {
		t.Errorf("etcd says %s", said)
	}
	if err := os.Remove(filler); err != nil {
		t.Fatal(err)
	}
	c.startAgain(t, h)
	if count, _ := c.countAt(t, h); count != 1000 {
		t.Errorf("%d keys, want 1000", count)
	}
}

// T7
func TestTwoDamagedHostsOfThreeKeepTheirDataAndNameTheSurvivor(t *testing.T) {
	c := startAsPods(t, 3)
	wiped, damaged, survivor := c.hosts[0], c.hosts[1], c.hosts[2]
	c.put(t, survivor, 0, 50)
	damaged.process.Kill()
	c.put(t, survivor, 50, 100)
	wiped.process.Kill()
	log, _ := damaged.log(t)
	if err := errors.Join(os.RemoveAll(filepath.Join(wiped.data(), "member")), spoil(log, 0, 512, func(b []byte) { clear(b) })); err != nil {
		t.Fatal(err)
	}
	before := readTree(t, damaged.data())
	c.startAgain(t, wiped)
	c.startAgain(t, damaged)
	for _, h := range []*host{wiped, damaged} {
		if err := restore.Run(t.Context(), c.restoreOn(t, h, "")); err == nil || !strings.Contains(err.Error(), "run the command on "+survivor.address.String()) {
			t.Errorf("on %s: %v", h.name, err)
		}
		c.waits(t, h, "quorum-restore.sh")
	}
	if !before.equal(readTree(t, damaged.data())) {
		t.Error("the damaged data were changed")
	}
}
