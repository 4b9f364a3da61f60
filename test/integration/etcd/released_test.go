//go:build integration

package etcd

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
	"github.com/openshift/cluster-etcd-operator/test/integration/process"
	"github.com/openshift/cluster-etcd-operator/test/integration/s3"
)

// firstRelease made the oldest backups that must still restore, and previousRelease the first off-site copies.
const firstRelease, previousRelease = "75dd7b18", "7cec858d"

// journalRelease wrote the first journals.
const journalRelease = "c3cae7c9"

// memberOf builds the etcd-member of a commit.
func memberOf(t *testing.T, commit string) string {
	t.Helper()
	tree := t.TempDir()
	for _, words := range [][]string{
		{"git", "-C", "../../..", "archive", "--output=" + filepath.Join(tree, "source.tar"), commit},
		{"tar", "-C", tree, "-xf", filepath.Join(tree, "source.tar")},
		{"go", "-C", tree, "build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "./cmd/etcd-member"},
	} {
		if output, err := exec.CommandContext(t.Context(), words[0], words[1:]...).CombinedOutput(); err != nil {
			t.Fatalf("build commit %s (a shallow clone needs `git fetch --unshallow`): %s: %v\n%s", commit, words[0], err, output)
		}
	}
	return filepath.Join(tree, "etcd-member")
}

func TestABackupOfTheFirstReleaseIsRestored(t *testing.T) {
	old := memberOf(t, firstRelease)
	c := startAsPods(t, 1)
	h, folder := c.hosts[0], t.TempDir()
	c.put(t, h, 0, 100)
	command := c.backupOf(t, h, folder)
	command[0] = old
	if output, err := run(t, command); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	c.put(t, h, 100, 150)
	_, highest := c.countAt(t, h)

	if err := restore.Run(t.Context(), c.restoreOn(t, h, folder)); err != nil {
		t.Fatal(err)
	}
	if count, revision := c.countAt(t, h); count != 100 || revision <= highest {
		t.Errorf("%d keys at revision %d, want 100, above revision %d", count, revision, highest)
	}
}

// The release's own sidecar writes the hourly backup, the journal if it has one, and their copies in the bucket.
func TestWhatTheSidecarsOfEarlierReleasesWroteIsRestored(t *testing.T) {
	for release, keys := range map[string]int64{previousRelease: 10, journalRelease: 20} {
		t.Run(release, func(t *testing.T) {
			server, err := s3.Start()
			if errors.Is(err, s3.ErrNotInstalled) {
				t.Skip(err)
			}
			must(t, err)
			defer server.Stop()
			old, c := memberOf(t, release), startAsPods(t, 1)
			h := c.hosts[0]
			settings, identity := server.Bucket(t)
			settings[offsite.Since] = time.Now().UTC().Format(time.RFC3339)
			fetch := offsite.Options{
				Identity: identity,
				Settings: s3.WriteSettings(t, filepath.Join(h.folder, "kubernetes", "static-pod-resources", offsite.HostDirectory), settings),
			}
			bucket, err := fetch.BucketFor("")
			must(t, errors.Join(err, os.MkdirAll(h.backups(), 0o700)))
			c.put(t, h, 0, 10)
			sidecar, err := process.Start("sidecar", filepath.Join(t.TempDir(), "log"), old,
				c.backupOf(t, h, "--hourly", "--host-dir="+h.folder, h.backups())[1:]...)
			must(t, err)
			defer sidecar.Kill()
			awaitBucket := func(keys int64) {
				options := backupfile.Options{Options: fetch}
				options.At.Latest = true
				for began := time.Now(); ; time.Sleep(time.Second) {
					b, err := backupfile.Open(t.Context(), bucket, options)
					if err == nil {
						if b.Close(); b.Manifest.Revision > keys {
							return
						}
					}
					if time.Since(began) > 4*time.Minute {
						t.Fatalf("the bucket lacks some of %d keys: %v\n%s", keys, err, sidecar.Tail())
					}
				}
			}
			awaitBucket(10)
			c.put(t, h, 10, 20)
			awaitBucket(keys)
			sidecar.Kill()
			for _, location := range []string{h.backups(), bucket} {
				config := c.restoreOn(t, h, location)
				config.Fetch, config.At.Latest = fetch, true
				c.restores(t, h, config, keys)
				c.put(t, h, 20, 30)
			}
		})
	}
}
