package backup

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

func (h *host) backUp(t *testing.T) {
	t.Helper()
	if err := h.backUpIfDue(t.Context(), h.from, h.folder); err != nil {
		t.Fatal(err)
	}
}

// R16.7. test/integration/s3 has the uploads that succeed.
func TestAStoreThatHangsAndRefusesIsReportedAndCostsNoBackup(t *testing.T) {
	h := newHost(t)
	var requests atomic.Int32
	arrived, release := make(chan struct{}), make(chan struct{})
	store := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if requests.Add(1) == 1 {
			close(arrived)
			<-release
		}
		w.WriteHeader(http.StatusForbidden)
	}))
	defer store.Close()
	u := &uploader{Config: h.Config, folder: h.folder}
	attempts := func(after time.Duration) bool {
		t.Helper()
		h.now = h.now.Add(after)
		before := requests.Load()
		if err := u.uploadIfDue(t.Context()); err != nil {
			t.Error(err)
		}
		return requests.Load() > before
	}
	h.backUp(t)
	h.now = h.now.Add(time.Minute)
	settings := filepath.Join(h.Kubernetes, resourcesFolder, offsite.HostDirectory)
	for key, value := range map[string]string{
		offsite.Endpoint: store.URL, offsite.Bucket: "backups", offsite.AccessKeyID: "the-id", offsite.SecretAccessKey: "the-secret",
		offsite.Recipients: "age1kv5l7mpemkck8q34nrm7pcg6d0w848ke5chyxj4a6fxjlckk0dqq7z084f",
		offsite.SigningKey: strings.Repeat("k", 32), offsite.Since: h.now.Format(time.RFC3339),
	} {
		write(t, filepath.Join(settings, key), value)
	}
	if attempts(0) {
		t.Fatal("a backup from before the Secret was uploaded")
	}
	if h.backUp(t); h.count(t) != 2 {
		t.Fatal("switching copies on made no backup")
	}

	done := make(chan error)
	go func() { done <- u.uploadIfDue(t.Context()) }()
	<-arrived
	h.now = h.now.Add(time.Hour)
	h.backUp(t)
	close(release)
	if err := <-done; err != nil {
		t.Fatal(err)
	}
	if s := h.status(t); h.count(t) != 3 || s.Reason != reason.BackupsCurrent || s.Offsite.Reason != reason.OffsiteAccessDenied {
		t.Errorf("%d backups, %+v", h.count(t), s)
	}

	if !attempts(0) || attempts(9*time.Minute) || !attempts(time.Minute) {
		t.Error("a new backup is uploaded at once, and a failed one after ten minutes")
	}
	if write(t, filepath.Join(settings, offsite.SecretAccessKey), "another"); !attempts(0) {
		t.Error("new settings were not tried at once")
	}
	if got := Metrics(h.folder); !strings.Contains(got, `openshift_etcd_offsite_backup_failed{reason="OffsiteAccessDenied"} 1`) {
		t.Errorf("the metrics are\n%s", got)
	}
	if err := os.RemoveAll(settings); err != nil || attempts(time.Hour) || strings.Contains(Metrics(h.folder), "offsite") {
		t.Errorf("without settings: %v, %+v", err, h.status(t).Offsite)
	}
}

func TestADownloadStaysWhileItIsUsedAndNoLonger(t *testing.T) {
	h := newHost(t)
	lock, err := lockDownload(h.folder)
	if err != nil {
		t.Fatal(err)
	}
	plain := filepath.Join(h.folder, downloadFolder, "snapshot.db")
	write(t, plain, "decrypted")
	h.backUp(t)
	if _, err := lockDownload(h.folder); err == nil || !files.Exists(plain) {
		t.Errorf("a download in use was removed: %v", err)
	}
	// The command is killed.
	lock.Close()
	if h.backUp(t); files.Exists(plain) {
		t.Error("the decrypted files stay")
	}
}

func TestTheListSaysWhichBackupsATestRestoreHasProved(t *testing.T) {
	h := newHost(t)
	h.Node = "a"
	for range 3 {
		h.backUp(t)
		h.now = h.now.Add(time.Hour)
	}
	_, err := h.take(t.Context(), h.from, filepath.Join(h.folder, "backup-mine"), false)
	if err == nil {
		err = h.updateStatus(t.Context(), h.folder, func(s *Status) {
			s.Trial = Trial{Proved: "2026-03-01_140000", Earlier: []string{"2026-03-01_120000"}}
		})
	}
	var got []string
	l := backupfile.Merge(List(h.Config, h.folder))
	for _, b := range l.Backups {
		got = append(got, filepath.Base(b.Location)+" "+b.Kind+map[bool]string{true: " proved"}[b.Proved])
	}
	const want = "backup-mine requested, 2026-03-01_140000 hourly proved, 2026-03-01_130000 hourly, 2026-03-01_120000 hourly proved"
	if err != nil || strings.Join(got, ", ") != want || len(l.Problems) > 0 || l.Backups[0].Bytes == 0 {
		t.Errorf("got %q, %v, %v", got, l.Problems, err)
	}
}

func TestASnapshotThatTheStockScriptHasRenamedKeepsItsManifestAndArchive(t *testing.T) {
	h := newHost(t)
	made, err := h.take(t.Context(), h.from, h.folder, false)
	if err == nil {
		err = os.Rename(filepath.Join(h.folder, made.Snapshot), filepath.Join(h.folder, "snapshot.db"))
	}
	if err != nil {
		t.Fatal(err)
	}
	found, err := Find(h.folder)
	if err != nil || len(found) != 1 || found[0].Resources != made.Resources || found[0].Manifest == nil {
		t.Fatalf("found %+v, %v", found, err)
	}
	if contents, err := found[0].Check(); err != nil || contents.Revision != made.Manifest.Revision {
		t.Errorf("revision %d, %v", contents.Revision, err)
	}
	// With two archives that lack their snapshot, neither is known to belong to it.
	write(t, filepath.Join(h.folder, "static_kuberesources_2020-01-01_000000.tar.gz"), "")
	if found, _ = Find(h.folder); len(found) != 1 || found[0].Manifest != nil || found[0].Resources != "" {
		t.Errorf("found %+v", found)
	}
}

func TestARestoreFromTheBucketDoesNotWaitForABackup(t *testing.T) {
	folder := t.TempDir()
	backingUp, err := files.Lock(folder)
	if err != nil {
		t.Fatal(err)
	}
	defer backingUp.Close()
	lock, err := lockDownload(folder)
	if err != nil {
		t.Fatal(err)
	}
	defer lock.Close()
}
