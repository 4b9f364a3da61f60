package etcdclient

import (
	"context"
	"errors"
	"fmt"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// ErrNoSuchRevision means that a member has applied all committed changes, and a revision is not among them.
var ErrNoSuchRevision = errors.New("the cluster has not reached this revision")

// HashAt returns the hash of a voter's data at a revision. It may take as long as ctx, but a member that does not serve
// costs only ProbeTimeout. A large database has only the hashes of PreviousCompaction; the error is ErrNotCompacted for others.
func (c *Client) HashAt(ctx context.Context, clusterID uint64, m *Member, revision int64) (hash Hash, err error) {
	probe, cancel := context.WithTimeout(ctx, ProbeTimeout)
	defer cancel()
	var status Status
	err = c.ask(probe, clusterID, m, func(ctx context.Context, conn Conn) (header Header, err error) {
		if _, status, err = conn.Status(ctx); err != nil {
			return header, err
		}
		return conn.Read(ctx, true)
	})
	if err != nil {
		return hash, err
	}
	err = c.ask(ctx, clusterID, m, func(ctx context.Context, conn Conn) (header Header, err error) {
		header, hash, err = hashOf(ctx, conn, revision, !status.IsLarge())
		return header, err
	})
	if errors.Is(err, rpctypes.ErrFutureRev) {
		err = ErrNoSuchRevision
	}
	return hash, err
}

// Acknowledged says that a member has told the leader of a term that its WAL has the entries up to an index.
type Acknowledged struct{ Term, Index uint64 }

// Acknowledged asks the leader how far a member's WAL must reach. It takes at most ProbeTimeout.
func (c *Client) Acknowledged(ctx context.Context, list MemberList, id facts.MemberID) (Acknowledged, error) {
	ctx, cancel := context.WithTimeout(ctx, ProbeTimeout)
	defer cancel()
	witness := list.Find(list.AnsweredBy)
	if witness == nil {
		return Acknowledged{}, errors.New("no member has answered")
	}
	var status Status
	err := c.ask(ctx, list.ClusterID, witness, func(ctx context.Context, conn Conn) (header Header, err error) {
		header, status, err = conn.Status(ctx)
		return header, err
	})
	leader := list.Find(status.Leader)
	if err != nil || leader == nil || checkURLs(leader.ClientURLs) != nil {
		return Acknowledged{}, errors.Join(errors.New("no leader is known"), err)
	}
	// etcd's gRPC API does not have raft's progress.
	var vars struct {
		Raft struct {
			ID       string
			Term     uint64
			Progress map[string]struct{ Match uint64 }
		} `json:"raft.status"`
	}
	config, err := c.pool.credentials()
	if err == nil {
		err = GetJSON(ctx, leader.ClientURLs[0]+"/debug/vars", config, &vars)
	}
	if err != nil {
		return Acknowledged{}, fmt.Errorf("read the raft status of member %s: %w", leader.ID, err)
	}
	progress, leads := vars.Raft.Progress[id.String()]
	if !leads || vars.Raft.ID != leader.ID.String() {
		return Acknowledged{}, fmt.Errorf("member %s does not report that it is the leader of member %s", leader.ID, id)
	}
	return Acknowledged{Term: vars.Raft.Term, Index: progress.Match}, nil
}
