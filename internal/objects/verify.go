package objects

import (
	"context"
	"errors"
	"fmt"
	"hash/maphash"
	"maps"
	"slices"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

// Summary is what Verify found in a snapshot.
type Summary struct {
	Revision int64
	Keys     int
	// Encrypted counts the encrypted objects whose key is in the backup, and KMS those whose key is in a KMS.
	Encrypted, KMS int
	// Locked describes the objects whose key should be in the backup, and is not.
	Locked []string
}

// Verify reads a whole snapshot. For each type and encryption key, it decrypts one object.
func Verify(ctx context.Context, from Source) (Summary, error) {
	type sample struct {
		key, value []byte
		live       int
	}
	samples := map[string]*sample{}
	// The encrypted objects, by a hash that takes much less memory than their key.
	live, seed := map[uint64]*sample{}, maphash.MakeSeed()
	s, err := load(ctx, from, func(k keyspace.Key, c database.Change) bool {
		id := maphash.Bytes(seed, c.Key)
		delete(live, id)
		if key, _ := keyspace.Encrypted(c.Value); key != "" && !c.Deleted {
			name := keyspace.Printable(k.Type + " with key " + key)
			if samples[name] == nil {
				samples[name] = &sample{key: slices.Clone(c.Key), value: slices.Clone(c.Value)}
			}
			live[id] = samples[name]
		}
		return false
	})
	if err != nil {
		return Summary{}, err
	}
	defer s.close()
	for _, sample := range live {
		sample.live++
	}
	summary := Summary{Revision: s.contents.Revision, Keys: s.contents.Keys}
	for _, name := range slices.Sorted(maps.Keys(samples)) {
		sample := samples[name]
		switch _, err := s.keys.read(sample.key, sample.value); {
		case sample.live == 0:
		case errors.Is(err, errKMS):
			summary.KMS += sample.live
		case errors.Is(err, errNoKey):
			summary.Locked = append(summary.Locked, fmt.Sprintf("%d %s", sample.live, name))
		default:
			summary.Encrypted += sample.live
		}
	}
	return summary, nil
}
