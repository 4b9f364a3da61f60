package etcdclient

import (
	"context"
	"errors"
	"fmt"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// Change is what every change of the member set rests on.
type Change struct {
	// Endpoints are the client URLs that the list is first read from, as for MemberList.
	Endpoints []string
	// Judged is the member set that the decision was made from.
	Judged Judged
	// Through is the member that is asked: a healthy voter that is not the subject of the change. Promotions are best
	// asked of the leader, which alone knows how far a learner is: another voter passes the question on, and of some
	// refusals only a time limit comes back.
	Through facts.MemberID
}

// AddLearner adds a member that does not vote, and returns its id.
//
// This and every other change lists the members again, compares, and writes within WriteTimeout. Errors of all: before
// anything is sent, ErrSetChanged, ErrMisdirected, and those of MemberList; ErrOutcomeUnknown; a definite refusal. Of
// this one: ErrAlreadyExists, ErrTooManyLearners, ErrQuorumAtRisk, ErrRefused.
func (c *Client) AddLearner(ctx context.Context, change Change, peerURLs []string) (facts.MemberID, error) {
	// etcd's client refuses some URLs itself, with an error that is indistinguishable from a lost answer.
	if err := checkURLs(peerURLs); err != nil {
		return 0, fmt.Errorf("add learner: %w", explained{ErrRefused, err})
	}
	var added facts.MemberID
	err := c.change(ctx, fmt.Sprintf("add learner %q", peerURLs), change, 0, func(ctx context.Context, conn Conn) (err error) {
		added, err = conn.AddLearner(ctx, peerURLs)
		return err
	})
	return added, err
}

// Promote gives a learner its vote. Errors, besides those of all changes: ErrNotInSync, ErrNotLearner, ErrQuorumAtRisk,
// ErrMemberNotFound.
func (c *Client) Promote(ctx context.Context, change Change, learner facts.MemberID) error {
	what := "promote member " + learner.String()
	err := c.change(ctx, what, change, learner, func(ctx context.Context, conn Conn) error { return conn.Promote(ctx, learner) })
	if err == nil {
		c.lastPromoted.Store(uint64(learner))
	}
	return err
}

// LastPromoted returns the last member whose promotion etcd has confirmed to this Client; 0 for none.
func (c *Client) LastPromoted() facts.MemberID { return facts.MemberID(c.lastPromoted.Load()) }

// Remove removes a voter or learner. Errors, besides those of all changes: ErrQuorumAtRisk, ErrMemberNotFound.
func (c *Client) Remove(ctx context.Context, change Change, member facts.MemberID) error {
	what := "remove member " + member.String()
	return c.change(ctx, what, change, member, func(ctx context.Context, conn Conn) error { return conn.Remove(ctx, member) })
}

// MoveLeader moves leadership from change.Through, which must have it, to another voter (rule R6.7). Errors, besides
// those of all changes: ErrNotLeader, ErrBadTransferee.
//
// It compares the leader's own list. A linearizable one waits for up to four of the leader's WAL syncs, so leadership
// could never leave a very slow disk. Raft ignores the transfer if that member no longer leads.
func (c *Client) MoveLeader(ctx context.Context, change Change, to facts.MemberID) error {
	what := fmt.Sprintf("move leadership from %s to %s", change.Through, to)
	move := func(ctx context.Context, conn Conn) error { return conn.MoveLeader(ctx, to) }
	return c.changeAfter(ctx, what, change, to, change.ownListIfJudged, move)
}

// ownListIfJudged spares the linearizable read if the member has the set that was judged. Any other list of its own
// may merely be behind.
func (change *Change) ownListIfJudged(ctx context.Context, conn Conn) (MemberList, error) {
	if list, err := conn.OwnList(ctx); err != nil || change.permits(&list) == nil {
		return list, err
	}
	return listThrough(ctx, conn)
}

// Defragment has change.Through write its database anew, which takes as long as ctx allows: the member answers nothing meanwhile.
// Errors, besides those of all changes: ErrDatabaseBeingRead. etcd would wait for the end of the copy then, and answer nothing until that.
// A copy that begins later waits for etcd.
func (c *Client) Defragment(ctx context.Context, change Change) error {
	return c.change(ctx, "defragment member "+change.Through.String(), change, 0, func(short context.Context, conn Conn) error {
		switch activity, err := conn.Activity(short); {
		case err != nil:
			return unsent{fmt.Errorf("check whether its database is being copied: %w", err)}
		case activity.Reading:
			return ErrDatabaseBeingRead
		}
		return conn.Defragment(ctx)
	})
}

// change is changeAfter with linearizable lists.
func (c *Client) change(ctx context.Context, what string, change Change, subject facts.MemberID,
	write func(context.Context, Conn) error) error {
	return c.changeAfter(ctx, what, change, subject, listThrough, write)
}

// changeAfter keeps invariant I6, and of rule R6 that a change is not asked of its subject. The list comes from any endpoint
// first, since that is where the address of change.Through is, and then once more through change.Through: it must be
// the member it is taken for, and see the set that was judged; and the change follows on the same
// connection.
func (c *Client) changeAfter(ctx context.Context, what string, change Change, subject facts.MemberID,
	listAgain func(context.Context, Conn) (MemberList, error), write func(context.Context, Conn) error) (err error) {
	defer func() {
		if err != nil {
			err = fmt.Errorf("%s: %w", what, err)
		}
	}()
	if change.Through == subject {
		return fmt.Errorf("%w: member %s is the target, and was asked to make the change", ErrMisdirected, subject)
	}
	ctx, cancel := context.WithTimeout(ctx, WriteTimeout)
	defer cancel()
	list, err := firstAnswer(ctx, c, oneEach(change.Endpoints), listAgain)
	if err != nil {
		return fmt.Errorf("list members again: %w", err)
	}
	if err := change.permits(&list); err != nil {
		return err
	}
	through := list.Find(change.Through)
	if through == nil || !through.Started() || through.Learner {
		return fmt.Errorf("%w: member %s", ErrMisdirected, change.Through)
	}
	if err := c.enter(ctx); err != nil {
		return explainRead(err)
	}
	defer c.leave()
	sent := false
	err = c.call(ctx, through.ClientURLs, func(ctx context.Context, conn Conn) error {
		list, err := listAgain(ctx, conn)
		header := Header{ClusterID: list.ClusterID, Member: list.AnsweredBy}
		if err := expect(Header{ClusterID: change.Judged.ClusterID, Member: change.Through}, header, err); err != nil {
			return err
		}
		if err := change.permits(&list); err != nil {
			return err
		}
		sent = true
		return write(ctx, conn)
	})
	switch {
	case err == nil:
		return nil
	case errors.Is(err, ErrSetChanged), errors.Is(err, ErrDatabaseBeingRead):
		return err
	case sent:
		return explainWrite(err)
	default:
		return fmt.Errorf("list members again through member %s: %w", change.Through, explainRead(err))
	}
}

// permits compares a list that was just read with what was judged.
func (change *Change) permits(list *MemberList) error {
	if now := list.Judged(); now != change.Judged {
		return fmt.Errorf("%w: cluster %x, digest %x; expected cluster %x, digest %x",
			ErrSetChanged, now.ClusterID, now.Digest, change.Judged.ClusterID, change.Judged.Digest)
	}
	return nil
}
