package snapshottest

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
)

// Host writes hourly backups and a journal into a directory. test/integration/etcd reads those of real members.
type Host struct {
	Directory, Cluster, Node string
	// Now is the time of the last tick.
	Now time.Time
	// Writer is nil while nothing is recorded.
	Writer *journal.Writer

	t       testing.TB
	changes [][2]string
}

// NewHost returns a host that records, and whose first tick is 0.1 s before a second after a time.
func NewHost(t testing.TB, directory string, now time.Time) *Host {
	h := &Host{t: t, Directory: directory, Cluster: "c1", Node: "master-0", Now: now.Add(-100 * time.Millisecond)}
	h.Put("first", "1")
	h.Record()
	t.Cleanup(h.Stop)
	return h
}

func (h *Host) must(err error) {
	if h.t.Helper(); err != nil {
		h.t.Fatal(err)
	}
}

// Revision returns that of the last change.
func (h *Host) Revision() int64 { return int64(len(h.changes)) + 1 }

func (h *Host) last() journal.Revision {
	change := h.changes[len(h.changes)-1]
	e := &mvccpb.Event{Kv: &mvccpb.KeyValue{Key: []byte(change[0]), Value: []byte(change[1]), ModRevision: h.Revision()}}
	if change[1] == "" {
		e.Type = mvccpb.DELETE
	}
	return journal.NewRevision([]*mvccpb.Event{e})
}

// Put makes a revision. An empty value deletes its key.
func (h *Host) Put(key, value string) {
	if h.changes = append(h.changes, [2]string{key, value}); h.Writer != nil {
		h.Writer.Add(h.last())
	}
}

// Pass lets some seconds pass, and returns the next whole second.
func (h *Host) Pass(seconds int) time.Time {
	for range seconds {
		if h.Now = h.Now.Add(time.Second); h.Writer != nil {
			h.must(h.Writer.Flush(h.Now, time.Millisecond))
		}
	}
	return h.Now.Round(time.Second)
}

// Record begins a segment with the last revision.
func (h *Host) Record() {
	h.Stop()
	var err error
	h.Writer, err = journal.Create(filepath.Join(h.Directory, journal.Directory), h.Cluster, h.Node, h.Now, h.last())
	h.must(err)
}

// Stop seals the segment, and dates its file.
func (h *Host) Stop() {
	if h.Writer != nil {
		h.must(h.Writer.Close())
		// One without a frame is gone.
		_ = os.Chtimes(h.Writer.Path, h.Now, h.Now)
		h.Writer = nil
	}
}

// BackUp returns the path of the snapshot of a new backup.
func (h *Host) BackUp() string {
	name, live := h.Now.UTC().Format("2006-01-02_150405"), map[string]bool{}
	path := filepath.Join(h.Directory, name, "snapshot_"+name+".db")
	h.must(os.MkdirAll(filepath.Dir(path), 0o700))
	Write(h.t, path, func(put func(key, value string)) {
		for _, change := range h.changes {
			put(change[0], change[1])
			if live[change[0]] = true; change[1] == "" {
				delete(live, change[0])
			}
		}
	})
	content, err := os.ReadFile(path)
	h.must(err)
	manifest, err := json.Marshal(map[string]any{
		"name": name, "time": h.Now.UTC().Truncate(time.Second), "scheduled": true, "cluster": h.Cluster, "revision": h.Revision(), "keys": len(live),
		"files": map[string]any{filepath.Base(path): map[string]any{"bytes": len(content), "sha256": fmt.Sprintf("%x", sha256.Sum256(content))}},
	})
	h.must(err)
	h.must(os.WriteFile(filepath.Join(filepath.Dir(path), "backup_"+name+".json"), manifest, 0o600))
	return path
}
