package etcdclient

import (
	"context"
	"errors"
	"fmt"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// Copy is what one voter holds. Equal digests mean equal data, or equal member lists.
type Copy struct {
	Member        facts.MemberID
	Data, Members uint64
}

// errCompacted: hashes from before and after cannot be compared.
var errCompacted = errors.New("the revision was compacted in the meantime, which happens every few minutes")

// Copies reads what voters hold: their data, all at one revision, and their own member lists. Each reads its whole database for it,
// and applies no change meanwhile. So they do it one after the other. Errors: those of MemberList, or that one has to try again.
func (c *Client) Copies(ctx context.Context, clusterID uint64, voters []Member) ([]Copy, error) {
	return c.PermittedCopies(ctx, clusterID, voters, func(facts.MemberID) error { return nil })
}

// PermittedCopies is Copies, and calls permit right before a member reads a large database. Its error ends the comparison.
func (c *Client) PermittedCopies(ctx context.Context, clusterID uint64, voters []Member, permit func(facts.MemberID) error) ([]Copy, error) {
	var revision int64
	large := map[facts.MemberID]bool{}
	for i := range voters {
		err := c.ask(ctx, clusterID, &voters[i], func(ctx context.Context, conn Conn) (Header, error) {
			header, status, err := conn.Status(ctx)
			if large[voters[i].ID] = status.IsLarge(); i == 0 || status.Revision < revision {
				revision = status.Revision
			}
			return header, err
		})
		if err != nil {
			return nil, err
		}
	}
	return c.copiesAt(ctx, clusterID, voters, revision, func(id facts.MemberID) error {
		if !large[id] {
			return nil
		}
		return permit(id)
	})
}

// StoredCopies is Copies as of PreviousCompaction, which costs the voters nothing. It fails if one has restarted since.
func (c *Client) StoredCopies(ctx context.Context, clusterID uint64, voters []Member) ([]Copy, error) {
	if len(voters) == 0 || !voters[0].Started() {
		return nil, ErrNotCompacted
	}
	revision, err := c.PreviousCompaction(ctx, voters[0].ClientURLs[0])
	if err != nil {
		return nil, err
	}
	return c.copiesAt(ctx, clusterID, voters, revision, nil)
}

// copiesAt takes only stored hashes if permit is nil.
func (c *Client) copiesAt(ctx context.Context, clusterID uint64, voters []Member, revision int64, permit func(facts.MemberID) error) ([]Copy, error) {
	copies, hashes := make([]Copy, len(voters)), make([]Hash, len(voters))
	for i := range voters {
		if permit != nil {
			if err := permit(voters[i].ID); err != nil {
				return nil, err
			}
		}
		err := c.ask(ctx, clusterID, &voters[i], func(ctx context.Context, conn Conn) (header Header, err error) {
			list, err := conn.OwnList(ctx)
			if err != nil {
				return header, err
			}
			header, hashes[i], err = hashOf(ctx, conn, revision, permit != nil)
			copies[i] = Copy{Member: voters[i].ID, Data: uint64(hashes[i].Sum), Members: list.Judged().Digest}
			return header, err
		})
		if err != nil {
			return nil, err
		}
		if hashes[i].Compacted != hashes[0].Compacted {
			return nil, errCompacted
		}
	}
	return copies, nil
}

// ask makes calls to one member, and makes sure that it is the one that answers.
func (c *Client) ask(ctx context.Context, clusterID uint64, m *Member, call func(context.Context, Conn) (Header, error)) error {
	err := c.call(ctx, m.ClientURLs, func(ctx context.Context, conn Conn) error {
		header, err := call(ctx, conn)
		return expect(Header{ClusterID: clusterID, Member: m.ID}, header, err)
	})
	if err != nil {
		return fmt.Errorf("read the data hash of member %s (%s): %w", m.Name, m.ID, err)
	}
	return nil
}
