package objects

import (
	"context"
	"errors"
	"fmt"
	"hash/maphash"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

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

// Taker gets some objects of a snapshot that is verified.
type Taker struct {
	Wants func(keyspace.Key) bool
	// Take is called once. The keys include all that were wanted, and get works until it returns.
	Take func(keys []keyspace.Key, get func(keyspace.Key) (*unstructured.Unstructured, error))
}

// Verify reads a whole snapshot. For each type and encryption key, it decrypts one object.
func Verify(ctx context.Context, from Source, takers ...Taker) (Summary, error) {
	type sample struct {
		key, value []byte
		live       int
	}
	samples := map[string]*sample{}
	// The encrypted objects, by a hash that takes much less memory than their key.
	live, seed := map[uint64]*sample{}, maphash.MakeSeed()
	var s store
	err := s.fill(ctx, from, func(k keyspace.Key, c database.Change) bool {
		id := maphash.Bytes(seed, c.Key)
		delete(live, id)
		if key, _ := keyspace.Encrypted(c.Value); key != "" && !c.Deleted {
			name := keyspace.Printable(k.Type + " with key " + key)
			if samples[name] == nil {
				samples[name] = &sample{key: slices.Clone(c.Key), value: slices.Clone(c.Value)}
			}
			live[id] = samples[name]
		}
		return slices.ContainsFunc(takers, func(t Taker) bool { return t.Wants(k) })
	})
	if err != nil {
		return Summary{}, err
	}
	defer s.close()
	for _, t := range takers {
		t.Take(slices.Collect(s.all), func(k keyspace.Key) (*unstructured.Unstructured, error) {
			o, err := s.get(k)
			if err != nil {
				return nil, err
			}
			return &o.Unstructured, nil
		})
	}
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
