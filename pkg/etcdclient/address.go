package etcdclient

import (
	"context"
	"errors"
	"fmt"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// Updater is a Conn that can replace the peer URLs of a member. Conn itself is released, so it gains no method.
type Updater interface {
	Update(ctx context.Context, id facts.MemberID, peerURL string) error
}

func update(ctx context.Context, conn Conn, id facts.MemberID, peerURL string) error {
	updater, ok := conn.(Updater)
	if !ok {
		return fmt.Errorf("%T: %w", conn, errors.ErrUnsupported)
	}
	// Before 3.6.12, etcd lists an updated learner as a voter, and Raft goes on without its vote. A member never becomes
	// a learner again, so a voter in this list is one whenever the update lands.
	list, err := conn.List(ctx)
	if err != nil {
		return unsent{explainRead(err)}
	}
	switch m := list.Find(id); {
	case m == nil:
		return unsent{ErrMemberNotFound}
	case m.Learner:
		return unsent{explained{ErrRefused, errors.New("a learner must be removed and added again")}}
	}
	return updater.Update(ctx, id, peerURL)
}

// UpdatePeerURL gives a voter another peer URL (rule R5.5). It may be asked of that member itself, which stays in the
// cluster. Errors, besides those of all changes: ErrAlreadyExists, ErrMemberNotFound, and ErrRefused for a learner.
func (c *Client) UpdatePeerURL(ctx context.Context, change Change, member facts.MemberID, url string) error {
	what := fmt.Sprintf("update the peer URL of member %s to %s", member, url)
	return c.change(ctx, what, change, 0, func(ctx context.Context, conn Conn) error { return update(ctx, conn, member, url) })
}

// UpdatePeerURLAt does the same through whoever answers at a client URL. It is for a host that can reach its member
// only on localhost.
func (c *Client) UpdatePeerURLAt(ctx context.Context, endpoint string, member facts.MemberID, url string) error {
	ctx, cancel := context.WithTimeout(ctx, WriteTimeout)
	defer cancel()
	err := c.call(ctx, []string{endpoint}, func(ctx context.Context, conn Conn) error { return update(ctx, conn, member, url) })
	if err != nil {
		return fmt.Errorf("update the peer URL of member %s to %s: %w", member, url, explainWrite(err))
	}
	return nil
}

func (c *etcdConn) Update(ctx context.Context, id facts.MemberID, peerURL string) error {
	_, err := c.client.MemberUpdate(ctx, uint64(id), []string{peerURL})
	return err
}
