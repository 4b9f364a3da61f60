//go:build integration

package etcd

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
	memberstart "github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

func skipUnlessAsked(t *testing.T) {
	t.Helper()
	if os.Getenv("POWER_CUTS") == "" {
		t.Skip("it takes minutes, and needs root: make test-power-cuts")
	}
}

// keysOfBackups returns how many keys each backup has that a person would find in a folder. Each must be whole.
func keysOfBackups(t *testing.T, folder string) (keys []int) {
	t.Helper()
	folders, err := filepath.Glob(filepath.Join(folder, "[0-9]*"))
	must(t, err)
	for _, place := range append(folders, folder) {
		found, err := backup.Find(place)
		if err != nil || len(found) == 0 && place != folder {
			t.Fatalf("no backup in %s: %v", place, err)
		}
		for _, b := range found {
			contents, err := checkBackup(t.Context(), b)
			if err != nil || b.Manifest == nil {
				t.Fatalf("%+v is not whole: %v", b, err)
			}
			keys = append(keys, contents.Keys)
		}
	}
	return keys
}

// I14
func TestABackupIsCutBeforeEachChange(t *testing.T) {
	skipUnlessAsked(t)
	for name, flag := range map[string]string{"beside the old one": "--keep=0", "in place of the old one": "--keep=1"} {
		t.Run(name, func(t *testing.T) {
			const before, after = 10, 20
			c := start(t, etcdclienttest.Options{Voters: 1})
			h, folder := c.hosts[0], t.TempDir()
			command := c.backupOf(t, h, flag, folder)
			c.put(t, h, 0, before)
			mustRun(t, command...)
			c.put(t, h, before, after)
			cuts := cutsOf(t, exec.Command(command[0], command[1:]...), giveDisk(t, folder))
			if len(cuts) < 10 {
				t.Errorf("only %d states were seen", len(cuts))
			}
			for _, cut := range cuts {
				t.Run(cut.name, func(t *testing.T) {
					folder := t.TempDir()
					cut.files.write(t, folder)
					if keys := keysOfBackups(t, folder); len(keys) == 0 || cut.done && !slices.Contains(keys, after) {
						t.Errorf("backups have %v keys", keys)
					}
					mustRun(t, c.backupOf(t, h, flag, folder)...)
					rests, _ := filepath.Glob(filepath.Join(folder, ".*"))
					if keys := keysOfBackups(t, folder); !slices.Contains(keys, after) || len(rests) > 0 {
						t.Errorf("after the next one backups have %v keys, and %v is left", keys, rests)
					}
				})
			}
		})
	}
}

// T4: first the command with etcdutl and its own etcd, then the start that takes the restored data.
func TestARestoreIsCutBeforeEachChange(t *testing.T) {
	skipUnlessAsked(t)
	const restored, present = 10, 20
	c := startAsPods(t, 1)
	h := c.hosts[0]
	c.put(t, h, 0, restored)
	folder, id := c.backUp(t, h), c.id(t)
	c.put(t, h, restored, present)
	_, highest := c.countAt(t, h)
	h.process.Kill()
	h.more = []string{"--heartbeat-interval=10", "--election-timeout=100"}
	old := readTree(t, filepath.Join(h.data(), "member"))

	// What is synced on one disk brings nothing to the other.
	disks := []disk{giveDisk(t, h.folder), giveDisk(t, h.data())}
	cuts := cutsOf(t, restoreProcess(t, c.restoreOn(t, h, folder)), disks...)
	next := c.startOf(t, h, "true")
	for _, cut := range cutsOf(t, exec.Command(next[0], next[1:]...), disks...) {
		cut.name, cut.done = "the next start is "+cut.name, true
		cuts = append(cuts, cut)
	}
	disks[0].unmount()

	for _, cut := range cuts {
		t.Run(cut.name, func(t *testing.T) {
			h.process.Kill()
			must(t, os.RemoveAll(h.folder))
			cut.files.write(t, h.folder)
			// The host remembers that its data have a disk of their own.
			giveDisk(t, h.data())
			c.startAgain(t, h)
			count, revision := c.countAt(t, h)
			if count == present && !cut.done {
				must(t, restore.Run(t.Context(), c.restoreOn(t, h, folder)))
				count, revision = c.countAt(t, h)
			} else if kept, _ := filepath.Glob(filepath.Join(h.data(), "before-restore-*", "member")); len(kept) != 1 || !old.equal(readTree(t, kept[0])) {
				t.Errorf("the data from before are not in %v", kept)
			}
			if count != restored || revision <= highest {
				t.Errorf("%d keys at revision %d, want %d above %d", count, revision, restored, highest)
			}
			// Other hosts and the next restore rely on these.
			var last memberstart.Revision
			must(t, files.ReadJSON(filepath.Join(h.data(), memberstart.RevisionFile), &last))
			client := etcdclient.New(etcdclient.Config{TLS: c.TLS()})
			defer client.Close()
			if replaced, err := client.Replaced(t.Context(), c.Endpoints()); !slices.Contains(replaced, id) || last.MaxRevision <= highest {
				t.Errorf("it has replaced %x, want %x, and has revision %d on record: %v", replaced, id, last.MaxRevision, err)
			}
		})
	}
}
