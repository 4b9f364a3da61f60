package etcdclient

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// Probe is a listed member, and what it reported through its own endpoint.
type Probe struct {
	Member
	// Err is nil when the member served the read that its role asks for: a linearizable one for a voter, a serializable
	// one for a learner. Else it is ErrCannotServe, ErrLearnerCannotServe, ErrOtherMember, ErrUnstarted, ErrClosed or
	// ErrNoAnswer.
	Err error
	// CannotServe is True when the member itself, known by the id in its status, answered that it cannot serve; False
	// when it served; else unknown (rule R6.1). Silence is never a witness.
	CannotServe facts.Fact
	// StatusKnown: the member answered with Status.
	StatusKnown bool
	Status      Status
	// Defragmenting: the member did not serve, and its metrics say that this is why.
	Defragmenting bool
	// Corrupt and NoSpace say whether the member has that alarm; unknown when the alarms could not be read, Corrupt also
	// when it has an alarm of a kind that is not known.
	Corrupt, NoSpace facts.Fact
	// Alarms is the whole alarm list, the same for all members. It may name members that are gone.
	Alarms []Alarm
	// OtherCluster is the ID of the cluster that answered at the member's address, if that is another one; else 0.
	OtherCluster uint64
	// AlarmsErr is why the alarms could not be read, the same for all members: one of the errors of MemberList.
	AlarmsErr error
}

// Status asks whoever answers at a client URL what it knows of itself; a member answers without the others. It takes at
// most ProbeTimeout. Errors: those of Probe.Err.
func (c *Client) Status(ctx context.Context, endpoint string) (header Header, status Status, err error) {
	ctx, cancel := context.WithTimeout(ctx, ProbeTimeout)
	defer cancel()
	err = c.call(ctx, []string{endpoint}, func(ctx context.Context, conn Conn) (err error) {
		header, status, err = conn.Status(ctx)
		return err
	})
	if err != nil {
		return header, status, fmt.Errorf("read status of %s: %w", endpoint, explainRead(err))
	}
	return header, status, nil
}

// Count returns how many keys whoever answers at a client URL had at a revision. It fails if the member has not come so far.
func (c *Client) Count(ctx context.Context, endpoint string, revision int64) (count int64, err error) {
	what := fmt.Sprintf("count the keys at revision %d", revision)
	err = c.callAt(ctx, endpoint, what, func(ctx context.Context, conn Conn) (err error) {
		count, err = conn.Count(ctx, revision)
		return err
	})
	return count, err
}

// Snapshot writes the database of whoever answers at a client URL, and then its SHA-256. While it lasts, the member cannot
// use the space of what is deleted. So give ctx a deadline: the member keeps it too, even if this process hangs.
func (c *Client) Snapshot(ctx context.Context, endpoint string, to io.Writer) error {
	return c.callAt(ctx, endpoint, "read the database of "+endpoint, func(ctx context.Context, conn Conn) error {
		return conn.Snapshot(ctx, to)
	})
}

// Probe asks every member of list through its own endpoint, all at the same time, each for at most ProbeTimeout. It
// returns one Probe per member, in the order of list; a member that did not answer says so in its own Probe.
//
// It has an error only when ctx ended first. Then some members had less time than others, and there is no result: that a
// member was not asked for long enough must not look like its death (invariant I4).
func (c *Client) Probe(ctx context.Context, list MemberList) ([]Probe, error) {
	probes := make([]Probe, len(list.Members))
	var (
		alarms []Alarm
		unread error
		tasks  sync.WaitGroup
	)
	tasks.Go(func() { alarms, unread = c.alarms(ctx, list) })
	for i := range list.Members {
		tasks.Go(func() { probes[i] = c.probe(ctx, list.ClusterID, &list.Members[i]) })
	}
	tasks.Wait()
	if err := ctx.Err(); err != nil {
		return nil, fmt.Errorf("probe members: %w", err)
	}
	for i := range probes {
		if p := &probes[i]; unread == nil {
			p.Alarms = alarms
			p.Corrupt, p.NoSpace = AlarmsOf(p.ID, alarms)
		} else {
			p.AlarmsErr = fmt.Errorf("read alarms: %w", unread)
		}
	}
	return probes, nil
}

// alarms asks the voters for the alarms; learners refuse.
func (c *Client) alarms(ctx context.Context, list MemberList) ([]Alarm, error) {
	ctx, cancel := context.WithTimeout(ctx, ProbeTimeout)
	defer cancel()
	var voters [][]string
	for _, m := range list.Members {
		if m.Started() && !m.Learner {
			voters = append(voters, m.ClientURLs)
		}
	}
	return firstAnswer(ctx, c, voters, func(ctx context.Context, conn Conn) ([]Alarm, error) { return conn.Alarms(ctx) })
}

// AlarmsOf says which alarms a member has. A CORRUPT alarm of member 0 is everybody's: etcd raises it when the
// members' data differ and no majority says whose are right (etcd 3.6, server/etcdserver/corrupt.go). What an alarm of
// another kind says of the data nobody knows.
func AlarmsOf(member facts.MemberID, alarms []Alarm) (corrupt, noSpace facts.Fact) {
	corrupt = facts.False
	for _, a := range alarms {
		switch {
		case a.Kind == AlarmNoSpace || a.Member != member && a.Member != 0:
		case a.Kind == AlarmCorrupt:
			corrupt = facts.True
		case !corrupt.Holds():
			corrupt = facts.Unknown
		}
	}
	return corrupt, facts.Known(slices.Contains(alarms, Alarm{Member: member, Kind: AlarmNoSpace}))
}

// probe makes the read and asks for the status at the same time, since a member whose read hangs may still report that it
// knows no leader.
func (c *Client) probe(ctx context.Context, clusterID uint64, m *Member) Probe {
	if !m.Started() {
		return Probe{Member: *m, Err: ErrUnstarted}
	}
	if err := c.enter(ctx); err != nil {
		return Probe{Member: *m, Err: explainRead(err)}
	}
	defer c.leave()
	ctx, cancel := context.WithTimeout(ctx, ProbeTimeout)
	defer cancel()
	var (
		expected = Header{ClusterID: clusterID, Member: m.ID}
		p        = Probe{Member: *m}
		status   Status
		unknown  error
		activity Activity
		calls    sync.WaitGroup
	)
	reading, answered := context.WithCancel(ctx)
	calls.Go(func() {
		// Metrics are costly, so only a member that is late is asked for them.
		select {
		case <-reading.Done():
		case <-time.After(ProbeTimeout / 5):
			activity = c.Activity(reading, m.ClientURLs...)
		}
	})
	calls.Go(func() {
		defer answered()
		p.Err = explainRead(c.call(ctx, m.ClientURLs, func(ctx context.Context, conn Conn) error {
			header, err := conn.Read(ctx, !m.Learner)
			return expect(expected, header, err)
		}))
	})
	calls.Go(func() {
		unknown = c.call(ctx, m.ClientURLs, func(ctx context.Context, conn Conn) error {
			header, s, err := conn.Status(ctx)
			status = s
			if err == nil && header.ClusterID != clusterID {
				p.OtherCluster = header.ClusterID
			}
			return expect(expected, header, err)
		})
	})
	calls.Wait()
	p.Defragmenting = p.Err != nil && activity.Defragmenting
	if unknown == nil {
		p.StatusKnown, p.Status = true, status
	}
	switch {
	case p.Err == nil:
		p.CannotServe = facts.False
	case errors.Is(p.Err, ErrCannotServe) && p.StatusKnown:
		p.CannotServe = facts.True
	}
	return p
}

// expect turns an answer of somebody else into an error: an address may have passed to another member.
func expect(want, got Header, err error) error {
	switch {
	case err != nil:
		return err
	case got != want:
		return fmt.Errorf("%w: member %s of cluster %x answered", ErrOtherMember, got.Member, got.ClusterID)
	}
	return nil
}
