package database

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"

	"go.etcd.io/bbolt"
	"google.golang.org/protobuf/encoding/protowire"
)

const (
	// batch is how much is synced at a time. etcd's own syncs would wait behind much more.
	batch = 8 << 20
	// unknownTTL is for a lease that was gone before its lifetime was read. Without a lease, its keys would never expire.
	unknownTTL = 60
)

// otherBuckets are all but "key" in the storage versions that knownStorage matches. A walk misses those that are empty.
var (
	otherBuckets = []string{"meta", "lease", "alarm", "cluster", "members", "members_removed", "auth", "authUsers", "authRoles"}
	knownStorage = regexp.MustCompile(`^3\.[5-7]\.`)
)

// AppendRevision appends a key of the bucket "key". position is that of the row in its transaction.
func AppendRevision(to []byte, revision, position int64, deleted bool) []byte {
	to = binary.BigEndian.AppendUint64(append(binary.BigEndian.AppendUint64(to, uint64(revision)), '_'), uint64(position))
	if deleted {
		return append(to, 't')
	}
	return to
}

// Written describes a whole file.
type Written struct {
	Bytes  int64
	SHA256 string
}

// Derive writes a snapshot that is like base, but has other rows in the bucket "key", and is compacted to a revision. rows
// puts them in order. leases has the lifetimes of those that base may lack. It calls bbolt only on the new file.
func Derive(ctx context.Context, base, path string, revision int64, leases map[int64]int64,
	rows func(put func(key, value []byte) error) error) (Written, error) {
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{NoFreelistSync: true, NoGrowSync: true})
	if err != nil {
		return Written{}, err
	}
	w := &writer{db: db}
	err = w.fill(ctx, base, revision, leases, rows)
	if w.tx != nil {
		_ = w.tx.Rollback()
	}
	if err := cmp.Or(w.err, err, db.Close()); err != nil {
		return Written{}, err
	}
	file, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return Written{}, err
	}
	sum := sha256.New()
	size, err := io.Copy(sum, file)
	if err == nil {
		_, err = io.MultiWriter(file, sum).Write(sum.Sum(nil))
	}
	return Written{size + sha256.Size, hex.EncodeToString(sum.Sum(nil))}, errors.Join(err, file.Close())
}

// writer keeps its first error, which walk would report as damage.
type writer struct {
	db      *bbolt.DB
	tx      *bbolt.Tx
	pending int
	err     error
}

func (w *writer) fill(ctx context.Context, base string, revision int64, leases map[int64]int64,
	rows func(put func(key, value []byte) error) error) error {
	for _, name := range otherBuckets {
		w.bucket(name)
	}
	err := walk(ctx, base, allButKey, func(name string, key, value []byte) error {
		if name == "meta" && string(key) == "storageVersion" && !knownStorage.Match(value) {
			w.err = fmt.Errorf("the backup has storage version %.20q, which this version cannot write: use a newer one", value)
		}
		return w.put(name, key, value)
	})
	if err != nil {
		return err
	}
	used := map[int64]bool{}
	err = rows(func(key, value []byte) error {
		c, err := ParseChange(key, value)
		used[c.Lease] = true
		return cmp.Or(err, w.put("key", key, value))
	})
	if err != nil {
		return err
	}
	delete(used, 0)
	for id := range used {
		key := binary.BigEndian.AppendUint64(nil, uint64(id))
		if b := w.bucket("lease"); b != nil && (leases[id] > 0 || b.Get(key) == nil) {
			// A leasepb.Lease.
			value := protowire.AppendVarint(protowire.AppendTag(nil, 1, protowire.VarintType), uint64(id))
			value = protowire.AppendVarint(protowire.AppendTag(value, 2, protowire.VarintType), uint64(cmp.Or(max(leases[id], 0), unknownTTL)))
			_ = w.put("lease", key, value)
		}
	}
	for _, key := range []string{"scheduledCompactRev", "finishedCompactRev"} {
		_ = w.put("meta", []byte(key), AppendRevision(nil, revision, 0, false))
	}
	return w.commit()
}

// bucket returns nil after an error.
func (w *writer) bucket(name string) (b *bbolt.Bucket) {
	if w.tx == nil && w.err == nil {
		w.tx, w.err = w.db.Begin(true)
	}
	if w.err == nil {
		b, w.err = w.tx.CreateBucketIfNotExists([]byte(name))
	}
	return b
}

func (w *writer) put(name string, key, value []byte) error {
	if b := w.bucket(name); b != nil {
		// As in etcd, which only appends.
		b.FillPercent = 0.9
		w.err = b.Put(key, bytes.Clone(value))
	}
	if w.pending += len(key) + len(value); w.pending >= batch {
		return w.commit()
	}
	return w.err
}

func (w *writer) commit() error {
	if w.tx != nil && w.err == nil {
		w.err = w.tx.Commit()
		w.tx, w.pending = nil, 0
	}
	return w.err
}
