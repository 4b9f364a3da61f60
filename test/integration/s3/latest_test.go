//go:build integration

package s3

import (
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/test/snapshottest"
)

// serveFor uploads a copy of a cluster, and one piece with one write for each signing key.
func (w *world) serveFor(cluster string, from time.Time, signingKeys ...string) (copied offsite.Copy) {
	h := snapshottest.NewHost(w, w.TempDir(), from)
	h.Cluster = cluster
	h.Record()
	h.Pass(2)
	found, err := backup.Find(filepath.Dir(h.BackUp()))
	w.check(err)
	store, err := offsite.Open(w.settings)
	w.check(err)
	defer store.Close()
	copied, err = found[0].Upload(w.Context(), store, h.Node)
	w.check(err)
	var last offsite.Piece
	for _, key := range signingKeys {
		w.settings[offsite.SigningKey] = key
		h.Put("key", "value")
		h.Pass(30)
		segments, err := journal.List(filepath.Join(h.Directory, journal.Directory))
		w.check(err)
		last, err = store.UploadPiece(w.Context(), h.Now.Truncate(offsite.Slot), last, last.Beyond(segments))
		w.check(err)
	}
	return copied
}

// opensWith checks what a command says, followed by its error or its revision.
func (w *world) opensWith(location string, latest bool, wants ...string) string {
	w.Helper()
	var said strings.Builder
	b, err := backupfile.Open(w.Context(), location, backupfile.Options{
		At:      journal.Target{Latest: latest},
		Options: offsite.Options{Identity: w.identity, Settings: WriteSettings(w, w.TempDir(), w.settings), Progress: &said},
	})
	if fmt.Fprintln(&said, err); err == nil {
		defer b.Close()
		contents, err := b.Check(w.Context(), nil)
		w.check(err)
		fmt.Fprintf(&said, "got %d.", contents.Revision)
	}
	for _, want := range wants {
		if !strings.Contains(said.String(), want) {
			w.Errorf("%q is missing in:\n%s", want, &said)
		}
	}
	return said.String()
}

func yesterdaysHour() time.Time { return time.Now().Truncate(time.Hour).Add(-24 * time.Hour) }

// R17.14
func TestWhatCannotBeReadIsCounted(t *testing.T) {
	w := newWorld(t)
	old, next := w.settings[offsite.SigningKey], strings.Repeat("x", 32)
	w.serveFor("c1", yesterdaysHour(), old, next, next)
	w.asAdministrator()
	w.settings[offsite.SigningKey] = next + "\n" + old
	if said := w.opensWith(w.root(), true, "got 5."); strings.Contains(said, "WARNING") {
		t.Error(said)
	}
	w.settings[offsite.SigningKey] = old
	w.opensWith(w.root(), true, "WARNING: 2 of the pieces", "signing-key", "got 3.")
	w.inject(always, func(r *http.Request) bool {
		return strings.Contains(r.URL.Path, "/receipts/") || r.URL.Query().Has("versions")
	},
		func(to http.ResponseWriter, _ *http.Request, _ http.Handler) {
			http.Error(to, "<Error><Code>AccessDenied</Code></Error>", http.StatusForbidden)
		})
	w.opensWith(w.root(), false, "WARNING: 1 of the receipts", "of the listings", "got 2.")
	w.opensWith(w.root(), true, "WARNING: 1 of the receipts", "no journal continues", "got 2.")
}

// R17.14
func TestACloneIsToldFromARestoredCluster(t *testing.T) {
	for after, want := range map[time.Duration]string{20 * time.Second: "perhaps a drill", 5 * time.Minute: "got 2."} {
		t.Run(want, func(t *testing.T) {
			w, began := newWorld(t), yesterdaysHour()
			key := w.settings[offsite.SigningKey]
			original := w.serveFor("c1", began, key, key)
			w.serveFor("c2", began.Add(after))
			w.asAdministrator()
			w.opensWith(w.root(), true, want)
			w.opensWith(w.root(), false, want)
			w.opensWith(original.URL, true, "got 4.")
		})
	}
}

// R17.14
func TestACloneDoesNotHideTheOriginal(t *testing.T) {
	w, began := newWorld(t), yesterdaysHour()
	key := w.settings[offsite.SigningKey]
	original := w.serveFor("c1", began, key, key, key)
	clone := snapshottest.NewHost(w, w.TempDir(), began.Add(40*time.Second))
	clone.Cluster = "c2"
	clone.Record()
	for range 10 {
		clone.Put("key", "value")
	}
	clone.Pass(2)
	found, err := backup.Find(filepath.Dir(clone.BackUp()))
	w.check(err)
	store, err := offsite.Open(w.settings)
	w.check(err)
	defer store.Close()
	_, err = found[0].Upload(w.Context(), store, clone.Node)
	w.check(err)
	w.asAdministrator()
	o := offsite.Options{Identity: w.identity, Settings: WriteSettings(w, w.TempDir(), w.settings)}
	if r := backupfile.ReachOf(w.Context(), w.root(), o).Rivals; len(r) != 2 || r[0].Location != original.URL || r[0].Revision != 5 {
		t.Errorf("the rivals are %+v", r)
	}
	b, err := backupfile.Open(w.Context(), w.root(), backupfile.Options{At: journal.Target{Revision: 3}, Options: o})
	w.check(err)
	b.Close()
}

// R17.14
func TestAMisdatedCopyDoesNotReplaceTheJournal(t *testing.T) {
	for _, cluster := range []string{"c1", "c2"} {
		t.Run(cluster, func(t *testing.T) {
			w := newWorld(t)
			key := w.settings[offsite.SigningKey]
			w.serveFor("c1", time.Now().Add(-20*time.Minute), key, key)
			w.serveFor(cluster, time.Now().Add(30*time.Minute))
			w.asAdministrator()
			w.opensWith(w.root(), true, "got 4.")
		})
	}
}
