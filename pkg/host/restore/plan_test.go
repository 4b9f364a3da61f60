package restore

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

func TestRevisionsThatARestoreSkippedAreNotCountedAsLost(t *testing.T) {
	for newest, want := range map[int64]string{
		5007:          "At most 7 changes are lost",
		4800 + margin: "cannot be counted",
		9000 + margin: "cannot be counted",
	} {
		var said strings.Builder
		r := restoring{Config: Config{Out: &said}, contents: backup.Contents{Revision: 5000}, newest: newest}
		r.printLoss()
		if !strings.Contains(said.String(), want) {
			t.Errorf("newest revision %d: %q is missing in %q", newest, want, &said)
		}
	}
}

func TestNoUpperBoundIsPromisedIfAHostDidNotAnswer(t *testing.T) {
	var said strings.Builder
	r := restoring{Config: Config{Out: &said}, contents: backup.Contents{Revision: 5000}, newest: 5000, silent: []string{"a", "b"}}
	r.printLoss()
	if got := said.String(); strings.Contains(got, "At most") || !strings.Contains(got, "later ones that only a or b had") {
		t.Errorf("the plan says %q", got)
	}
	r.silent, r.lagging = nil, true
	if r.printLoss(); strings.Contains(said.String(), "At most") {
		t.Errorf("without quorum, the plan says %q", &said)
	}
}

func TestDataAboveTheQuotaIsReported(t *testing.T) {
	root := t.TempDir()
	manifest := []byte("env:\n- name: ETCD_QUOTA_BACKEND_BYTES\n  value: \"8589934592\"\n")
	if err := os.CopyFS(root, fstest.MapFS{"manifests/etcd-pod.yaml": {Data: manifest}}); err != nil {
		t.Fatal(err)
	}
	for size, warns := range map[int64]bool{7 << 30: false, 9 << 30: true} {
		var said strings.Builder
		r := restoring{Config: Config{Out: &said, HostFolder: root + "/resources/host"}, size: size}
		if r.warnOfQuota(t.Context()); strings.Contains(said.String(), "is 8192 MiB") != warns {
			t.Errorf("for %d bytes: %q", size, &said)
		}
	}
}

func TestThePlanOfAnUndoIsAboutItsArchive(t *testing.T) {
	for name, member := range map[string]string{"member-removed-archive-1": "", "before-restore-1": "member/"} {
		archive := filepath.Join(t.TempDir(), name)
		if err := os.CopyFS(archive, fstest.MapFS{member + "wal/0.wal": {}}); err != nil {
			t.Fatal(err)
		}
		var said strings.Builder
		r := restoring{Config: Config{Out: &said, Undo: true, Backup: archive}, member: start.ReadArchive(archive).Member}
		if r.saveArchive(t.Context()) == nil {
			t.Fatal("an archive without a database was copied")
		}
		r.printCommand()
		if _, at := r.dataTime(); at.IsZero() || !strings.HasSuffix(said.String(), "undo-restore.sh "+reason.ShellWord(archive)+"\n") {
			t.Errorf("%s is of %s: %s", name, at, &said)
		}
	}
}

func TestTheTimeoutGrowsWithTheDatabase(t *testing.T) {
	data := t.TempDir()
	if err := os.CopyFS(data, fstest.MapFS{"member/snap/db": {}}); err != nil {
		t.Fatal(err)
	}
	for size, want := range map[int64]time.Duration{0: 30 * time.Minute, 600 << 20: 34 * time.Minute} {
		if err := os.Truncate(start.DatabaseIn(data), size); err != nil || serveTimeoutFor(data) != want {
			t.Errorf("%d bytes get %s: %v", size, serveTimeoutFor(data), err)
		}
	}
}
