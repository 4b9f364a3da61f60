package keyspace

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"hash/maphash"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"unique"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/internal/progress"
)

// Revisions maps each live key to the revision of its last change.
type Revisions map[string]int64

// Visitor gets a change, whose slices are valid until it returns.
type Visitor func(database.Change) error

// Walk checks a snapshot or the database of a stopped member, and returns what is in it. visit, if set, gets the changes,
// oldest first. Progress goes to log.
func Walk(ctx context.Context, path string, log io.Writer, visit Visitor) (Contents, error) {
	return walk(ctx, path, log, visit, database.Walk)
}

// Salvage is Walk for a damaged database. It reads only the changes, and may not notice that some are missing.
func Salvage(ctx context.Context, path string, log io.Writer, visit Visitor) (Contents, error) {
	return walk(ctx, path, log, visit, database.WalkChanges)
}

func walk(ctx context.Context, path string, log io.Writer, visit Visitor,
	with func(context.Context, string, database.Visitor) error) (Contents, error) {
	info, err := os.Stat(path)
	if err != nil {
		return Contents{}, err
	}
	step := progress.Bytes(log, "reading the database", info.Size())
	defer step.Stop()
	r := reader{visit: visit, live: map[uint64]unique.Handle[string]{}, seed: maphash.MakeSeed()}
	r.Stored = map[string]int64{}
	err = with(ctx, path, func(bucket string, key, value []byte) error {
		step.Add(len(key) + len(value))
		return r.read(bucket, key, value)
	})
	if err == nil && r.Revision == 0 {
		err = errors.New("it has no data")
	}
	if err != nil {
		return Contents{}, cmp.Or(ctx.Err(), r.failed, err)
	}
	used := map[string]bool{}
	for _, key := range r.live {
		used[key.Value()] = true
	}
	delete(used, "")
	r.Keys, r.EncryptionKeys = len(r.live), slices.Sorted(maps.Keys(used))
	return r.Contents, nil
}

// reader collects Contents.
type reader struct {
	Contents
	visit Visitor
	// failed is the error of visit, which package database would report as damage.
	failed error
	// live maps the hash of each key that was not deleted to its encryption key. Names would take much more memory.
	live map[uint64]unique.Handle[string]
	seed maphash.Seed
}

func (r *reader) read(bucket string, key, value []byte) error {
	switch bucket {
	case "key":
		return r.readChange(key, value)
	case "members":
		var m database.Member
		if err := json.Unmarshal(value, &m); err != nil {
			return fmt.Errorf("read member %s: %w", key, err)
		}
		r.Members = append(r.Members, m)
	case "cluster":
		if string(key) == "clusterVersion" {
			r.Etcd = string(value)
		}
	}
	return nil
}

func (r *reader) readChange(key, value []byte) error {
	change, err := database.ParseChange(key, value)
	if err != nil {
		return err
	}
	r.Revision = change.Revision
	if len(change.Key) == 0 {
		// A restore has raised the revision with it. It is no key.
		return nil
	}
	kind, encryptionKey := Parse(string(change.Key)).Type, ""
	if kind == Other {
		kind = "others"
	}
	r.Stored[kind] += int64(len(key) + len(value))
	// Other API servers encrypt other types, with keys of the same names.
	if kind == "secrets" || kind == "configmaps" {
		encryptionKey, _ = Encrypted(change.Value)
	}
	if name := maphash.Bytes(r.seed, change.Key); change.Deleted {
		delete(r.live, name)
	} else {
		r.live[name] = unique.Make(encryptionKey)
	}
	r.Identify(string(change.Key), change.Value)
	if r.visit != nil {
		r.failed = r.visit(change)
	}
	return r.failed
}

// Add is a Visitor that collects the live keys.
func (live Revisions) Add(c database.Change) error {
	if c.Deleted {
		delete(live, string(c.Key))
	} else {
		live[string(c.Key)] = c.Revision
	}
	return nil
}

// Read returns the live keys of a database file.
func Read(ctx context.Context, path string, log io.Writer) (Revisions, error) {
	live := Revisions{}
	if _, err := Walk(ctx, path, log, live.Add); err != nil {
		return nil, fmt.Errorf("read %s: %w", filepath.Base(path), err)
	}
	return live, nil
}
