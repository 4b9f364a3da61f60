package restore

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

func TestAnUndoGoesBackBeforeARestoreThatWasRepeated(t *testing.T) {
	at := func(backup string, minute int) start.Latest {
		return start.Latest{Backup: backup, Time: time.Date(2026, 1, 1, 0, minute, 0, 0, time.UTC)}
	}
	for name, test := range map[string]struct {
		restores []start.Latest
		want     string
	}{
		"it was run three times":         {[]start.Latest{at("y", 0), at("x", 1), at("x", 5), at("x", 9)}, "b"},
		"another backup":                 {[]start.Latest{at("x", 0), at("y", 5)}, "b"},
		"the same backup on a later day": {[]start.Latest{at("x", 0), at("x", 24*60)}, "b"},
		"an undo followed":               {[]start.Latest{at("x", 0), at("x", 5), {}}, "c"},
		"archives of an older release":   {[]start.Latest{{}, {}}, "b"},
	} {
		r := &restoring{Config: Config{DataDirectory: t.TempDir(), Out: io.Discard}}
		for i, latest := range test.restores {
			archive := filepath.Join(r.DataDirectory, start.BeforeRestore+"abcd"[i:i+1])
			if err := errors.Join(os.Mkdir(archive, 0o700), files.WriteJSON(t.Context(), filepath.Join(archive, start.LatestFile), latest)); err != nil {
				t.Fatal(err)
			}
		}
		if a, err := r.archiveToUndo(); err != nil || filepath.Base(a.Directory) != start.BeforeRestore+test.want {
			t.Errorf("%s: got %s, %v, want archive %s", name, a.Directory, err, test.want)
		}
		if err := os.MkdirAll(filepath.Join(r.DataDirectory, start.RestoredFolder, "member"), 0o700); err != nil {
			t.Fatal(err)
		}
		if a, err := r.archiveToUndo(); err == nil || !strings.Contains(err.Error(), "has not started") {
			t.Errorf("%s: while restored data waits: got %s, %v", name, a.Directory, err)
		}
	}
}

// R17.7
func TestAnUndoSaysWhatItCannotRead(t *testing.T) {
	var said strings.Builder
	r := &restoring{Config: Config{DataDirectory: t.TempDir(), Out: &said}}
	damaged := fstest.MapFS{
		start.BeforeRestore + "1/" + start.LatestFile: {Data: []byte("{")},
		"member-removed-archive-2/wal/0.wal":          {Data: []byte("damaged")},
	}
	if err := os.CopyFS(r.DataDirectory, damaged); err != nil {
		t.Fatal(err)
	}
	// The archive has no database, so this stops before it asks any host.
	err := r.saveArchive(t.Context())
	for _, want := range []string{"member-removed-archive-2 has later data", "another host has later data"} {
		if !strings.Contains(said.String(), want) {
			t.Errorf("%q is missing in %q, %v", want, &said, err)
		}
	}
}
