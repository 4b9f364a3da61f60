package database

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
)

// revisionLength is that of a key in the bucket "key": two numbers with '_' between them. A deletion adds 't'.
const revisionLength = 17

const appliedKey = "consistent_index"

// Change is an entry of the bucket "key". Its Key is empty if a restore wrote it to raise the revision.
type Change struct {
	mvccpb.KeyValue
	Revision int64
	Deleted  bool
	// The journal knows that it was made between Since and Time. They are zero in a database.
	Since, Time time.Time
}

// ParseChange decodes an entry of the bucket "key".
func ParseChange(key, value []byte) (c Change, err error) {
	c.Deleted = len(key) == revisionLength+1 && key[revisionLength] == 't'
	if len(key) != revisionLength && !c.Deleted || key[8] != '_' || int8(key[0]) < 0 || int8(key[9]) < 0 {
		return c, fmt.Errorf("%.20x is not a revision", key)
	}
	c.Revision = int64(binary.BigEndian.Uint64(key))
	if err := c.Unmarshal(value); err != nil {
		return c, fmt.Errorf("read revision %d: %w", c.Revision, err)
	}
	if c.ModRevision != 0 && c.ModRevision != c.Revision {
		return c, fmt.Errorf("revision %d is stored as revision %d", c.ModRevision, c.Revision)
	}
	return c, nil
}

// AppliedIndex returns the index of the last WAL entry that is in the database; 0 if there is none. It reads only a few
// pages, whatever the size of the file.
func AppliedIndex(ctx context.Context, path string) (index uint64, err error) {
	err = walk(ctx, path, "meta", func(_ string, key, value []byte) error {
		if string(key) == appliedKey && len(value) == 8 {
			index = binary.BigEndian.Uint64(value)
		}
		return nil
	})
	return index, err
}

// Check reads a member's whole database and decodes what etcd decodes when it starts. It accepts buckets and keys that
// it does not know. A changed value is not found here: the file has no checksums.
func Check(ctx context.Context, path string) (State, error) {
	s := State{Revision: 1, Compacted: -1, path: path, live: map[string][revisionLength]byte{}}
	var applied bool
	err := walk(ctx, path, withoutValues, func(bucket string, key, value []byte) error {
		if bucket == "key" {
			c, err := ParseChange(key, value)
			if err != nil {
				return err
			}
			if s.Revision = c.Revision; c.Deleted {
				delete(s.live, string(c.Key))
			} else {
				s.live[string(c.Key)] = [revisionLength]byte(key)
			}
			return nil
		}
		switch bucket + "/" + string(key) {
		case "meta/" + appliedKey:
			applied = true
		case "meta/finishedCompactRev", "meta/scheduledCompactRev":
			c, err := ParseChange(value, nil)
			s.Compacted = max(s.Compacted, c.Revision)
			return err
		}
		if !isIntact(bucket, string(key), value) {
			return fmt.Errorf("cannot decode key %.40q of bucket %s", key, bucket)
		}
		return nil
	})
	if err == nil && len(s.live) > 0 && !applied {
		// etcd would apply its WAL a second time.
		err = fmt.Errorf("%w: it has keys, but no %s", ErrDamaged, appliedKey)
	}
	s.Revision = max(s.Revision, s.Compacted)
	return s, err
}

var version = regexp.MustCompile(`^3\.\d+\.\d+`)

func isIntact(bucket, key string, value []byte) bool {
	switch bucket {
	case "members":
		var m struct{ ID uint64 }
		return json.Unmarshal(value, &m) == nil && strconv.FormatUint(m.ID, 16) == key
	case "members_removed":
		_, err := strconv.ParseUint(key, 16, 64)
		return err == nil
	case "alarm":
		return new(pb.AlarmMember).Unmarshal([]byte(key)) == nil
	}
	switch bucket + "/" + key {
	case "meta/" + appliedKey, "meta/term":
		return len(value) == 8
	case "meta/confState", "cluster/downgrade":
		return json.Valid(value)
	case "meta/storageVersion", "cluster/clusterVersion":
		return version.Match(value)
	}
	return true
}
