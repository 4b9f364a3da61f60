package database

import (
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"go.etcd.io/bbolt"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

const pageSize = 4096

// open returns a database with two buckets and a stored list of free pages.
func open(t *testing.T) *bbolt.DB {
	db, err := bbolt.Open(filepath.Join(t.TempDir(), "db"), 0o600, &bbolt.Options{NoSync: true, PageSize: pageSize})
	must(t, err)
	t.Cleanup(func() { _ = db.Close() })
	for _, entry := range [][2]string{{"key", "b"}, {"key", "a"}, {"meta", "c"}} {
		must(t, db.Update(func(tx *bbolt.Tx) error {
			bucket, err := tx.CreateBucketIfNotExists([]byte(entry[0]))
			must(t, err)
			return bucket.Put([]byte(entry[1]), make([]byte, pageSize/3))
		}))
	}
	return db
}

// changed returns the path of that database after a change to each page of a type.
func changed(t *testing.T, pageType string, change func(page []byte)) string {
	db := open(t)
	path := db.Path()
	content, err := os.ReadFile(path)
	must(t, err)
	must(t, db.View(func(tx *bbolt.Tx) error {
		for id := range int(tx.Size()) / pageSize {
			if page, _ := tx.Page(id); page.Type == pageType {
				change(content[id*pageSize:][:pageSize])
			}
		}
		return nil
	}))
	must(t, errors.Join(db.Close(), os.WriteFile(path, content, 0o600)))
	return path
}

// The offsets in a page.
const flags, count, overflow, elements = 8, 10, 12, 16

func TestWalkVisitsEveryKeyInOrder(t *testing.T) {
	var got []string
	must(t, Walk(t.Context(), changed(t, "", nil), func(bucket string, key, value []byte) error {
		if got = append(got, bucket+"/"+string(key)); len(value) != pageSize/3 {
			t.Errorf("%s has %d bytes", key, len(value))
		}
		return nil
	}))
	if want := []string{"key/a", "key/b", "meta/c"}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestDamageIsFoundAndOnlyThatOfTheFreeListLeavesTheChangesReadable(t *testing.T) {
	for name, c := range map[string]struct {
		pageType string
		change   func([]byte)
	}{
		"a free page is not listed":   {"freelist", func(p []byte) { p[count]-- }},
		"a free page is listed twice": {"freelist", func(p []byte) { copy(p[elements+8:], p[elements:elements+8]) }},
		"the checker panics":          {"freelist", func(p []byte) { p[flags] = 0 }},
		"a page is zeroed":            {"leaf", func(p []byte) { clear(p) }},
		"a key is beyond the file":    {"leaf", func(p []byte) { binary.LittleEndian.PutUint32(p[elements+4:], 1<<30) }},
		"both meta pages are wrong":   {"meta", func(p []byte) { p[elements+20]++ }},
	} {
		path, keys := changed(t, c.pageType, c.change), 0
		visit := func(string, []byte, []byte) error { keys++; return nil }
		if err := Walk(t.Context(), path, visit); !errors.Is(err, ErrDamaged) {
			t.Errorf("%s: got %v", name, err)
		}
		keys = 0
		err := WalkChanges(t.Context(), path, visit)
		if readable := c.pageType == "freelist"; readable && (err != nil || keys != 2) || !readable && !errors.Is(err, ErrDamaged) {
			t.Errorf("%s: WalkChanges visits %d keys: %v", name, keys, err)
		}
	}
}

func TestAPageThatEndsBeyondTheFileIsDamage(t *testing.T) {
	path := changed(t, "freelist", func(p []byte) { p[overflow] = 200 })
	if err := Walk(t.Context(), path, func(string, []byte, []byte) error { return nil }); !errors.Is(err, ErrDamaged) {
		t.Errorf("got %v", err)
	}
}

// A checker that panics closes its channel, and stays in bbolt until the process dies.
func TestAClosedChannelIsNoVerdictWhileTheCheckerRuns(t *testing.T) {
	db, problems := open(t), make(chan error)
	var finished atomic.Bool
	go db.View(func(*bbolt.Tx) error {
		close(problems)
		time.Sleep(100 * time.Millisecond)
		finished.Store(true)
		return nil
	})
	if err := verdict(problems); err != nil || !finished.Load() {
		t.Errorf("got %v; the checker had finished: %t", err, finished.Load())
	}
}

func TestWhatIsNotDamageIsToldApart(t *testing.T) {
	visit := func(string, []byte, []byte) error { return nil }
	if err := Walk(t.Context(), open(t).Path(), visit); !errors.Is(err, ErrInUse) {
		t.Errorf("a locked database: %v", err)
	}
	if err := Walk(t.Context(), filepath.Join(t.TempDir(), "none"), visit); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("a missing database: %v", err)
	}
}
