package journal

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash/crc32"
	"hash/maphash"
	"io"
	"math"
	"slices"

	"google.golang.org/protobuf/encoding/protowire"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/internal/progress"
)

// alive is the end of a row that nothing has replaced.
const alive = math.MaxUint32

// Replay is the state of etcd at one revision. It holds a few bytes for each row, and no values.
type Replay struct {
	// Tick is the first one that has the revision; zero if that is the snapshot's own.
	Tick Tick
	// Proved is the revision up to which etcd's hashes cover the state. They were compared once Check, Write or Digest has returned.
	Proved int64
	// Keys counts the keys, and Bytes their rows.
	Keys  int
	Bytes int64
	// Files is the archive of static pods of that moment; nil if the journal has none.
	Files []byte

	snapshot     string
	chain        []Segment
	log          io.Writer
	base, target int64
	// ends has, for each row, the revision that replaced or deleted it, counted from base; 0 if that is in the snapshot.
	ends   []uint32
	marks  []Mark
	leases map[int64]int64
}

// Prepare reads a checked snapshot of revision base, and a Chain up to revision target. It reads on to the first hash
// that covers the target, unless the journal ends or is damaged before.
func Prepare(ctx context.Context, snapshot string, base int64, chain []Segment, target int64, log io.Writer) (*Replay, error) {
	r := &Replay{Proved: base, snapshot: snapshot, chain: chain, log: log, base: base, target: target, leases: map[int64]int64{}}
	step := progress.Count(log, "reading changes")
	defer step.Stop()
	type place struct{ row, bytes uint32 }
	// With 128 bits, no two keys have the same hash. Their names would take much more memory.
	live, seeds := map[[2]uint64]place{}, [2]maphash.Seed{maphash.MakeSeed(), maphash.MakeSeed()}
	var done int64
	err := Walk(ctx, snapshot, chain, Visitor{
		Row: func(row Row) error {
			step.Add(1)
			name := keyOf(row.Value)
			id := [2]uint64{maphash.Bytes(seeds[0], name), maphash.Bytes(seeds[1], name)}
			earlier, existed := live[id]
			if existed {
				r.ends[earlier.row] = uint32(max(row.Revision-base, 0))
			}
			now := place{uint32(len(r.ends)), uint32(len(row.Value))}
			if done, r.ends = row.Revision, append(r.ends, 0); row.Deleted {
				delete(live, id)
				now.bytes = 0
			} else {
				live[id], r.ends[now.row] = now, alive
			}
			if row.Revision <= target {
				r.Tick, r.Bytes = row.Tick, r.Bytes+int64(now.bytes)-int64(earlier.bytes)
			}
			return nil
		},
		Lease: func(l Lease) { r.leases[l.ID] = l.TTL },
		Files: func(archive []byte) {
			if done <= target {
				r.Files = bytes.Clone(archive)
			}
		},
		Mark: func(m Mark) error {
			if m.Revision <= base || m.Revision > done || len(r.marks) > 0 && m.Revision <= r.marks[len(r.marks)-1].Revision {
				return nil
			}
			if r.marks = append(r.marks, m); m.Compacted <= r.Proved {
				r.Proved = min(m.Revision, target)
			}
			if m.Revision >= target {
				return errEnough
			}
			return nil
		},
	})
	switch {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case done < target && err == nil:
		return nil, fmt.Errorf("the journal ends at revision %d, before %d", done, target)
	case done < target, errors.Is(err, ErrDiffers):
		return nil, err
	}
	return r, nil
}

// keyOf returns the first field of an mvccpb.KeyValue, without the copy that decoding it makes.
func keyOf(value []byte) []byte {
	if field, _, tag := protowire.ConsumeTag(value); tag > 0 && field == 1 {
		key, _ := protowire.ConsumeBytes(value[tag:])
		return key
	}
	return nil
}

// rows visits the last row of each key, and the deletions of the target revision, without which a database has an earlier
// revision. It returns ErrDiffers afterwards if one of etcd's hashes is not met.
func (r *Replay) rows(ctx context.Context, visit func(Row) error) error {
	step := progress.Count(r.log, fmt.Sprintf("replaying %d changes", len(r.ends)))
	defer step.Stop()
	sums, last := make([]uint32, len(r.marks)), r.target
	for i, m := range r.marks {
		sums[i], last = crc32.Checksum([]byte("key"), castagnoli), max(last, m.Revision)
	}
	var index int
	var done int64
	r.Keys = 0
	err := Walk(ctx, r.snapshot, r.chain, Visitor{Row: func(row Row) error {
		if done = row.Revision; done > last || index == len(r.ends) {
			return errEnough
		}
		end := r.base + int64(r.ends[index])
		index++
		step.Add(1)
		// etcd hashes all rows since the compaction before, and the earlier ones that are still current.
		for i, m := range slices.Backward(r.marks) {
			if row.Revision > m.Revision {
				break
			}
			if row.Revision > m.Compacted || end > m.Revision {
				sums[i] = crc32.Update(crc32.Update(sums[i], castagnoli, row.Key), castagnoli, row.Value)
			}
		}
		if row.Revision > r.target || end <= r.target && (!row.Deleted || row.Revision < r.target) {
			return nil
		}
		if !row.Deleted && len(keyOf(row.Value)) > 0 {
			r.Keys++
		}
		return visit(row)
	}})
	// A revision is visited whole or not at all, so an error of the journal after the last one is of no concern.
	if ofJournal := errors.Is(err, errEnough) || errors.Is(err, ErrDamaged); err != nil && (!ofJournal || done < last) {
		return err
	}
	for i, m := range r.marks {
		if sums[i] != m.Hash {
			return fmt.Errorf("%w the hash that etcd computed at revision %d: the backup or the journal has other data than etcd had",
				ErrDiffers, m.Revision)
		}
	}
	return nil
}

// Check compares the state with etcd's hashes.
func (r *Replay) Check(ctx context.Context) error {
	if len(r.marks) == 0 {
		return nil
	}
	return r.rows(ctx, func(Row) error { return nil })
}

// Write writes an ordinary snapshot of the state.
func (r *Replay) Write(ctx context.Context, path string) (database.Written, error) {
	return database.Derive(ctx, r.snapshot, path, r.target, r.leases, func(put func(key, value []byte) error) error {
		return r.rows(ctx, func(row Row) error { return put(row.Key, row.Value) })
	})
}

// Digest returns a hash of all keys with their values, revisions and leases.
func (r *Replay) Digest(ctx context.Context) (digest [sha256.Size]byte, err error) {
	sum := sha256.New()
	err = r.rows(ctx, func(row Row) error {
		if !row.Deleted {
			sum.Write(row.Key)
			sum.Write(row.Value)
		}
		return nil
	})
	return [sha256.Size]byte(sum.Sum(nil)), err
}
