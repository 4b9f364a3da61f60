package etcdclient

import (
	"cmp"
	"context"
	"errors"
	"strconv"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// A member serves nobody while it reads its database for a hash. But each compaction computes one in small steps, and etcd
// keeps the last ten in memory. This file finds those (rule R18.6).

// IsLarge reports whether a member must not be asked to hash its database without the gate's permit.
func (s Status) IsLarge() bool { return s.DatabaseUsed > facts.LargeDatabaseBytes }

// PreviousCompaction returns the revision of the API servers' last compaction but one; ErrNotCompacted if there is none.
// The last one would not do: a member that lacks its hash reads the database instead, and nothing says whether it has it.
func (c *Client) PreviousCompaction(ctx context.Context, endpoint string) (revision int64, err error) {
	ctx, cancel := context.WithTimeout(ctx, ProbeTimeout)
	defer cancel()
	err = c.call(ctx, []string{endpoint}, func(ctx context.Context, conn Conn) error {
		// Each compaction is announced in this key, so its value at the last one names the one before.
		for range 2 {
			value, err := readAt(ctx, conn, keyspace.CompactionKey, revision)
			if errors.Is(err, rpctypes.ErrCompacted) {
				// Another client has compacted since.
				return nil
			}
			if revision, _ = strconv.ParseInt(value, 10, 64); revision <= 0 {
				return err
			}
		}
		return nil
	})
	if err == nil && revision <= 0 {
		err = ErrNotCompacted
	}
	return revision, err
}

// hashOf returns the hash at a revision. Unless mayRead is set, it asks only once a later revision has been compacted, since
// etcd then answers from memory or fails.
func hashOf(ctx context.Context, conn Conn, revision int64, mayRead bool) (Header, Hash, error) {
	if !mayRead {
		if _, err := readAt(ctx, conn, probeKey, revision); !errors.Is(err, rpctypes.ErrCompacted) {
			return Header{}, Hash{}, cmp.Or(err, ErrNotCompacted)
		}
	}
	return conn.Hash(ctx, revision)
}

// readAt returns the value that a member has for a key at a revision, or now for 0. Only a real etcd has a history.
func readAt(ctx context.Context, conn Conn, key string, revision int64) (string, error) {
	member, ok := conn.(*etcdConn)
	if !ok {
		return "", nil
	}
	answer, err := member.client.Get(ctx, key, clientv3.WithRev(revision), clientv3.WithSerializable())
	if err != nil || len(answer.Kvs) == 0 {
		return "", err
	}
	return string(answer.Kvs[0].Value), nil
}
