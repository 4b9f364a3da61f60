package player

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
)

// throughLeader makes a call at the leader, with each new sample, until it succeeds.
func (p *Player) throughLeader(ctx context.Context, what string, call func(context.Context, *clientv3.Client, facts.Facts) error) error {
	return p.await(ctx, what, waitDeadline, func(f facts.Facts) (bool, error) {
		i := slices.IndexFunc(f.Members, func(m facts.Member) bool { return m.Leader })
		if i < 0 {
			return false, errors.New("there is no leader")
		}
		client, err := p.target.Member(f.Members[i].Address)
		if err != nil {
			return false, err
		}
		ctx, cancel := context.WithTimeout(ctx, attemptTimeout)
		defer cancel()
		return true, call(ctx, client, f)
	})
}

// member makes a member the leader, or removes it if it is still listed.
func (p *Player) member(ctx context.Context, kind, name string) error {
	return p.throughLeader(ctx, kind, func(ctx context.Context, client *clientv3.Client, f facts.Facts) (err error) {
		switch id, unlisted := strconv.ParseUint(f.Member(name).ID, 16, 64); {
		case kind == "move-leader" && unlisted != nil:
			err = errors.New("there is no member " + name)
		case kind == "move-leader":
			_, err = client.MoveLeader(ctx, id)
		case unlisted == nil:
			_, err = client.MemberRemove(ctx, id)
		}
		return err
	})
}

// fragment overwrites one key again and again, and then compacts its history.
func (p *Player) fragment(ctx context.Context, megabytes int) error {
	var written *clientv3.PutResponse
	for _, value := range append(slices.Repeat([]string{strings.Repeat("x", 1e6)}, megabytes), "") {
		if err := p.throughLeader(ctx, "a write", func(ctx context.Context, client *clientv3.Client, _ facts.Facts) (err error) {
			written, err = client.Put(ctx, "filling", value)
			return err
		}); err != nil {
			return err
		}
	}
	// The API server's watches get past that revision meanwhile.
	p.pass(ctx, 3*time.Second)
	return p.throughLeader(ctx, "a compaction", func(ctx context.Context, client *clientv3.Client, _ facts.Facts) error {
		if _, err := client.Compact(ctx, written.Header.Revision, clientv3.WithCompactPhysical()); !errors.Is(err, rpctypes.ErrCompacted) {
			return err
		}
		return nil
	})
}
