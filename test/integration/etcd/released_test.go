//go:build integration

package etcd

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
)

// firstRelease made the oldest backups that must still restore, and previousRelease the first off-site copies.
const firstRelease, previousRelease = "75dd7b18", "7cec858d"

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
