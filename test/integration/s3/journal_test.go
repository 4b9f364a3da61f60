//go:build integration

package s3

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"filippo.io/age"
	"github.com/minio/minio-go/v7"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/test/snapshottest"
)

// R16.8
func TestAMomentIsRestoredFromPiecesOfTheJournal(t *testing.T) {
	w := newWorld(t)
	must := func(err error) {
		if t.Helper(); err != nil {
			t.Fatal(err)
		}
	}
	store, err := offsite.Open(w.settings)
	must(err)
	defer store.Close()
	// The cluster was lost days ago, and the pieces cross an hour.
	h := snapshottest.NewHost(t, t.TempDir(), time.Now().Truncate(time.Hour).Add(-72*time.Hour-time.Minute))
	h.Pass(2)
	found, err := backup.Find(filepath.Dir(h.BackUp()))
	must(err)
	_, err = found[0].Upload(t.Context(), store, h.Node)
	must(err)
	var last offsite.Piece
	var times []time.Time
	for i := range 5 {
		h.Put("key", string(rune('a'+i)))
		times = append(times, h.Pass(1))
		if h.Pass(29); i == 1 {
			h.Record()
			// The store was down for this slot.
			continue
		}
		segments, err := journal.List(filepath.Join(h.Directory, journal.Directory))
		must(err)
		last, err = store.UploadPiece(t.Context(), h.Now.Truncate(offsite.Slot), last, last.Beyond(segments))
		must(err)
	}
	options := backupfile.Options{Options: offsite.Options{Identity: w.identity, Settings: WriteSettings(t, t.TempDir(), w.settings)}}
	wants := func(target journal.Target, revision int64, refusal string) {
		t.Helper()
		options.At = target
		b, err := backupfile.Open(t.Context(), w.root(), options)
		if err != nil {
			if refusal == "" || !strings.Contains(err.Error(), refusal) {
				t.Errorf("%+v: %v", target, err)
			}
			return
		}
		defer b.Close()
		if contents, err := b.Check(t.Context(), nil); err != nil || contents.Revision != revision {
			t.Errorf("%+v: revision %d, want %d: %v", target, contents.Revision, revision, err)
		}
	}
	for i, at := range times {
		wants(journal.Target{Time: at}, int64(3+i), "")
	}
	wants(journal.Target{Latest: true}, 7, "")
	wants(journal.Target{Revision: 4}, 4, "")
	copies, err := offsite.List(t.Context(), w.root(), options.Options)
	must(err)
	if l := backupfile.JournalIn(t.Context(), copies, options.Options); len(copies) != 1 || len(l.Restorable) != 1 || !l.Restorable[0].To.Equal(h.Now) {
		t.Errorf("%+v, %+v", copies, l)
	}

	// That was with the hosts' credentials, which cannot list. With others, a locked bucket gives what was deleted.
	w.asAdministrator()
	options.Settings = WriteSettings(t, t.TempDir(), w.settings)
	for _, key := range w.keys() {
		if content := w.get(w.root() + key); strings.HasSuffix(key, ".age") && !strings.HasPrefix(string(content), offsite.AgeHeader) {
			t.Errorf("%s is not encrypted", key)
		}
		must(shared.Admin.RemoveObject(t.Context(), w.settings[offsite.Bucket], key, minio.RemoveObjectOptions{}))
	}
	wants(journal.Target{Time: times[3]}, 6, "")

	// Whoever lacks the signing key cannot continue the journal.
	w.settings[offsite.SigningKey] = strings.Repeat("x", 32)
	forger, err := offsite.Open(w.settings)
	must(err)
	defer forger.Close()
	h.Put("key", "forged")
	h.Pass(30)
	segments, err := journal.List(filepath.Join(h.Directory, journal.Directory))
	must(err)
	_, err = forger.UploadPiece(t.Context(), h.Now.Truncate(offsite.Slot), last, last.Beyond(segments))
	must(err)
	wants(journal.Target{Revision: 8}, 0, "does not have revision 8")
}

func TestAMomentBesideACloneNeedsANamedCopy(t *testing.T) {
	w, start := newWorld(t), time.Now().Truncate(time.Hour).Add(-72*time.Hour)
	var own offsite.Copy
	for hour, cluster := range []string{"own", "clone", "own", "own", "own", "own", "own"} {
		b := backupAt(start.Add(time.Duration(hour)*time.Hour), "a", 10)
		b.Cluster, b.Revision = cluster, int64(hour+1)
		// Hosts report the clone, and go on.
		if made, _ := w.tryUpload(b); hour == 0 {
			own = made
		}
	}
	options := offsite.Options{Settings: WriteSettings(t, t.TempDir(), w.settings)}
	for _, c := range []struct {
		location string
		hours    time.Duration
		revision int64
	}{{w.root(), 1, 0}, {own.URL, 1, 1}, {w.root(), 6, 7}} {
		j, err := offsite.OpenJournal(t.Context(), c.location, options)
		if err != nil {
			t.Fatal(err)
		}
		at := start.Add(c.hours*time.Hour + 30*time.Minute)
		bases, err := j.Bases(t.Context(), at, at)
		j.Close()
		if refused := offsite.Cause(err) == offsite.DirectoryShared; refused != (c.revision == 0) || !refused && (len(bases) != 1 || bases[0].Revision != c.revision) {
			t.Errorf("%+v: %+v, %v", c, bases, err)
		}
	}
}

func TestACopyFromBeforeAGapInTheJournalStandsInForNoLaterBackup(t *testing.T) {
	w, hour := newWorld(t), time.Now().Truncate(time.Hour).Add(-time.Hour)
	for _, c := range []struct{ made, since, want time.Duration }{{1, 0, 1}, {5, 0, 1}, {5, 10, 1}, {11, 10, 11}, {20, 10, 11}} {
		b := backupAt(hour.Add(c.made*time.Minute), "a", 10)
		if b.JournalSince = hour.Add(c.since * time.Minute); !w.upload(b).Time.Equal(hour.Add(c.want * time.Minute)) {
			t.Errorf("another copy stands for the backup: %+v", c)
		}
	}
}

func TestTheJournalInTheBucketBeginsAnewForNewRecipients(t *testing.T) {
	w := newWorld(t)
	h := snapshottest.NewHost(t, t.TempDir(), time.Now().Add(-time.Hour))
	var last offsite.Piece
	for i, changes := range []bool{true, false, true, false} {
		if changes {
			//lint:ignore SA1019 users have X25519 keys, which must keep working
			identity, _ := age.GenerateX25519Identity()
			w.settings[offsite.Recipients] = identity.Recipient().String()
		}
		h.Put("key", "value")
		h.Pass(30)
		h.Put("key", "value")
		h.Pass(1)
		segments, _ := journal.List(filepath.Join(h.Directory, journal.Directory))
		store, err := offsite.Open(w.settings)
		if err != nil {
			t.Fatal(err)
		}
		made, err := store.UploadPiece(t.Context(), h.Now.Truncate(offsite.Slot), last, last.Beyond(segments))
		if store.Close(); err != nil || made.Since.After(last.Since) != changes {
			t.Errorf("piece %d is since %v, the one before since %v: %v", i, made.Since, last.Since, err)
		}
		last = made
	}
}
