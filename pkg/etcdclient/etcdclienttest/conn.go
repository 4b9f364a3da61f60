package etcdclienttest

import (
	"cmp"
	"context"
	"crypto/tls"
	"io"
	"net"
	"slices"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// errLearnerRefuses is the client's form of an error for which rpctypes has none.
var errLearnerRefuses = rpctypes.Error(rpctypes.ErrGRPCNotSupportedForLearner)

// Dial is the cluster's etcdclient.Dialer.
func (c *Cluster) Dial(clientURLs []string, credentials func() (*tls.Config, error)) (etcdclient.Conn, error) {
	return &conn{cluster: c, urls: clientURLs, credentials: credentials, turn: make(chan struct{}, 1)}, nil
}

type conn struct {
	cluster     *Cluster
	urls        []string
	credentials func() (*tls.Config, error)
	// turn lets one call connect; a mutex would hold up the time of a synctest bubble.
	turn chan struct{}

	// Guarded by the cluster's lock. node is nil until connected, process the one that was connected to.
	node    *node
	process int
}

func (c *conn) Broken() bool {
	c.cluster.mu.Lock()
	defer c.cluster.mu.Unlock()
	return c.lost()
}

// lost is called with the lock held.
func (c *conn) lost() bool { return c.node != nil && (!c.node.running || c.node.process != c.process) }

func (c *conn) Close() error {
	c.cluster.mu.Lock()
	defer c.cluster.mu.Unlock()
	if c.node != nil && !c.lost() {
		c.node.connections--
	}
	return nil
}

// serve runs a request at the connected node. step is called with the lock held, at once and after every change, until
// it is done. A paused process takes no step.
func (c *conn) serve(ctx context.Context, step func(n *node) (done bool, err error)) error {
	return c.reach(ctx, func(n *node) (bool, error) {
		if n.defragmenting {
			return false, nil
		}
		return step(n)
	})
}

// reach is serve for what needs no database.
func (c *conn) reach(ctx context.Context, step func(n *node) (done bool, err error)) error {
	if err := c.connect(ctx); err != nil {
		return err
	}
	return c.await(ctx, func() (bool, error) {
		switch {
		case c.lost():
			return true, status.Error(codes.Unavailable, "the connection was closed by the other side")
		case c.node.paused:
			return false, nil
		default:
			return step(c.node)
		}
	})
}

func (c *conn) await(ctx context.Context, step func() (bool, error)) error {
	for {
		c.cluster.mu.Lock()
		done, err := step()
		changed := c.cluster.changed
		c.cluster.mu.Unlock()
		if done {
			return err
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func (c *conn) connect(ctx context.Context) error {
	select {
	case c.turn <- struct{}{}:
		defer func() { <-c.turn }()
	case <-ctx.Done():
		return ctx.Err()
	}
	var (
		host, target *node
		connected    bool
	)
	err := c.await(ctx, func() (bool, error) {
		connected = c.node != nil
		host, target = c.cluster.listener(c.urls)
		switch {
		case connected:
			return true, nil
		case target == nil:
			return true, status.Error(codes.Unavailable, "connection refused")
		default:
			return !target.paused, nil
		}
	})
	if err != nil || connected {
		return err
	}
	if err := c.handshake(ctx, host); err != nil {
		// gRPC would go on connecting for the next call; this one only learns that it was given up.
		if ctx.Err() != nil {
			return ctx.Err()
		}
		return status.Errorf(codes.Unavailable, "handshake failed: %v", err)
	}
	c.cluster.mu.Lock()
	defer c.cluster.mu.Unlock()
	c.node, c.process = target, target.process
	target.connections++
	return nil
}

// listener returns whose address the first usable of some client URLs is, and which running node answers there. It is
// called with the lock held.
func (c *Cluster) listener(clientURLs []string) (host, answers *node) {
	for _, u := range clientURLs {
		for _, n := range c.nodes {
			if n.clientURL != u {
				continue
			}
			if by := cmp.Or(c.routes[u], n); by.running {
				return n, by
			}
		}
	}
	return nil, nil
}

// handshake is a real one, over a pipe, so that the files that the client reads matter. Whoever answers at the host's
// address has a certificate for it.
func (c *conn) handshake(ctx context.Context, host *node) error {
	config, err := c.credentials()
	if err != nil {
		return err
	}
	c.cluster.mu.Lock()
	server := host.server
	c.cluster.mu.Unlock()
	config.ServerName = host.address.String()
	near, far := net.Pipe()
	defer near.Close()
	accepted := make(chan error, 1)
	go func() {
		defer far.Close()
		accepted <- tls.Server(far, server).HandshakeContext(ctx)
	}()
	if err := tls.Client(near, config).HandshakeContext(ctx); err != nil {
		near.Close()
		<-accepted
		return err
	}
	// In TLS 1.3 the client is done before the server has checked its certificate.
	return <-accepted
}

func (c *conn) header(n *node) etcdclient.Header {
	return etcdclient.Header{ClusterID: c.cluster.id, Member: n.id}
}

// linearizable returns a step that is done when the node may serve a linearizable read, or knows that it may not.
func (c *conn) linearizable(then func(n *node)) func(*node) (bool, error) {
	var asked bool
	var leader facts.MemberID
	return func(n *node) (bool, error) {
		cluster := c.cluster
		switch {
		case n.learner:
			return true, errLearnerRefuses
		case n.sees == 0 && !asked:
			return true, rpctypes.ErrNoLeader
		case asked && n.sees != leader:
			return true, rpctypes.ErrLeaderChanged
		}
		asked, leader = true, n.sees
		if !n.reachable() || !cluster.canCommit() || n.sees != cluster.leader.id || n.match < cluster.index {
			return false, nil
		}
		then(n)
		return true, nil
	}
}

func (c *conn) List(ctx context.Context) (etcdclient.MemberList, error) {
	var list etcdclient.MemberList
	err := c.serve(ctx, c.linearizable(func(n *node) { list = c.cluster.listOf(n) }))
	return list, err
}

func (c *conn) OwnList(ctx context.Context) (etcdclient.MemberList, error) {
	var list etcdclient.MemberList
	err := c.serve(ctx, func(n *node) (bool, error) {
		list = c.cluster.listOf(n)
		return true, nil
	})
	return list, err
}

// listOf is called with the lock held.
func (c *Cluster) listOf(n *node) etcdclient.MemberList {
	list := etcdclient.MemberList{ClusterID: c.id, AnsweredBy: n.id}
	for _, m := range c.nodes {
		if m.id == 0 {
			continue
		}
		member := etcdclient.Member{ID: m.id, PeerURLs: slices.Clone(m.peerURLs), Learner: m.learner}
		if m.started {
			member.Name, member.ClientURLs = m.name, []string{m.clientURL}
		}
		list.Members = append(list.Members, member)
	}
	return list
}

// Hash takes the revision for the data: all that was written up to it is the same everywhere, unless a test has damaged it.
func (c *conn) Hash(ctx context.Context, revision int64) (etcdclient.Header, etcdclient.Hash, error) {
	var header etcdclient.Header
	var hash etcdclient.Hash
	err := c.serve(ctx, func(n *node) (bool, error) {
		if uint64(revision) > n.match {
			return true, rpctypes.ErrFutureRev
		}
		header, hash = c.header(n), etcdclient.Hash{Sum: uint32(revision) + n.damage}
		return true, nil
	})
	return header, hash, err
}

func (c *conn) Read(ctx context.Context, linearizable bool) (etcdclient.Header, error) {
	var header etcdclient.Header
	step := func(n *node) (bool, error) {
		header = c.header(n)
		return true, nil
	}
	if linearizable {
		step = c.linearizable(func(n *node) { header = c.header(n) })
	}
	err := c.serve(ctx, step)
	return header, err
}

func (c *conn) Get(ctx context.Context, key string) (string, error) {
	var value string
	err := c.serve(ctx, c.linearizable(func(*node) { value = c.cluster.values[key] }))
	return value, err
}

func (c *conn) Put(ctx context.Context, key, value string) error {
	return c.serve(ctx, c.propose(func(*node) error { return nil }, func() error {
		c.cluster.values[key] = value
		return nil
	}))
}

func (c *conn) Status(ctx context.Context) (etcdclient.Header, etcdclient.Status, error) {
	var header etcdclient.Header
	var answer etcdclient.Status
	err := c.serve(ctx, func(n *node) (bool, error) {
		header = c.header(n)
		answer = etcdclient.Status{
			Leader: n.sees, Version: version, DatabaseBytes: int64(n.match+1)<<10 + n.free, DatabaseUsed: int64(n.match+1) << 10, AppliedIndex: n.match, Revision: int64(n.match),
		}
		for _, alarm := range c.cluster.alarms {
			answer.Errors += (&pb.AlarmMember{MemberID: uint64(alarm.Member), Alarm: pb.AlarmType(alarm.Kind)}).String() + "\n"
		}
		return true, nil
	})
	return header, answer, err
}

func (c *conn) Alarms(ctx context.Context) ([]etcdclient.Alarm, error) {
	var alarms []etcdclient.Alarm
	leads := func(n *node) error {
		if n.sees == 0 {
			return rpctypes.ErrNoLeader
		}
		return nil
	}
	err := c.serve(ctx, c.propose(leads, func() error {
		alarms = slices.Clone(c.cluster.alarms)
		return nil
	}))
	return alarms, err
}

func (c *conn) Disarm(ctx context.Context, alarm etcdclient.Alarm) error {
	return c.serve(ctx, c.propose(func(*node) error { return nil }, func() error {
		c.cluster.alarms = slices.DeleteFunc(c.cluster.alarms, func(a etcdclient.Alarm) bool { return a == alarm || alarm == etcdclient.Alarm{} })
		return nil
	}))
}

// Compact does nothing: a fake remembers no past.
func (c *conn) Compact(ctx context.Context, _ int64) error {
	return c.serve(ctx, c.propose(func(*node) error { return nil }, func() error { return nil }))
}

// Count fails, as Snapshot does: a fake has no database.
func (c *conn) Count(context.Context, int64) (int64, error) {
	return 0, status.Error(codes.Unimplemented, "a fake has no database")
}

// Snapshot fails: a fake has no database.
func (c *conn) Snapshot(context.Context, io.Writer) error {
	return status.Error(codes.Unimplemented, "a fake has no database")
}

func (c *conn) Activity(ctx context.Context) (activity etcdclient.Activity, err error) {
	err = c.reach(ctx, func(n *node) (bool, error) {
		activity = etcdclient.Activity{Reading: n.copies > 0, Defragmenting: n.defragmenting}
		return true, nil
	})
	return activity, err
}

// Defragment takes as long as the database is copied: a fake has none to write.
func (c *conn) Defragment(ctx context.Context) error {
	return c.serve(ctx, func(n *node) (bool, error) {
		n.free, n.defragmenting = 0, n.copies > 0
		return !n.defragmenting, nil
	})
}

// propose returns a step that checks once at the node, puts an entry into the leader's log and is done when it has been
// applied. A node that knows no leader waits.
func (c *conn) propose(check func(n *node) error, apply func() error) func(*node) (bool, error) {
	var checked bool
	var p *proposal
	return func(n *node) (bool, error) {
		cluster := c.cluster
		if p != nil {
			return p.done, p.err
		}
		if !checked {
			checked = true
			if n.learner {
				return true, errLearnerRefuses
			}
			if err := check(n); err != nil {
				return true, err
			}
		}
		leader := cluster.leader
		if leader == nil || n.sees != leader.id || n != leader && !(n.reachable() && leader.reachable()) {
			return false, nil
		}
		p = &proposal{owner: leader, apply: apply}
		cluster.proposals = append(cluster.proposals, p)
		cluster.settle()
		return p.done, p.err
	}
}

func (c *conn) AddLearner(ctx context.Context, peerURLs []string) (facts.MemberID, error) {
	var id facts.MemberID
	cluster := c.cluster
	mayAdd := func(n *node) error {
		if voters := cluster.voters(); voters > 1 && cluster.connectedVoters(n) < facts.Quorum(voters+1) {
			return rpctypes.ErrUnhealthy
		}
		return nil
	}
	err := c.serve(ctx, c.propose(mayAdd, func() error {
		for _, m := range cluster.nodes {
			if m.id != 0 && slices.ContainsFunc(peerURLs, func(u string) bool { return slices.Contains(m.peerURLs, u) }) {
				return rpctypes.ErrPeerURLExist
			}
		}
		if cluster.count(func(m *node) bool { return m.learner }) >= cluster.maxLearners {
			return rpctypes.ErrTooManyLearners
		}
		m := cluster.place(peerURLs...)
		cluster.join(m, true)
		id = m.id
		return nil
	}))
	return id, err
}

func (c *conn) Promote(ctx context.Context, id facts.MemberID) error {
	// Only the leader knows how far a learner is. Another member passes the question on, and repeats it after any
	// answer but these three.
	passedBack := []error{rpctypes.ErrMemberLearnerNotReady, rpctypes.ErrMemberNotFound, rpctypes.ErrMemberNotLearner}
	propose := c.propose(func(*node) error { return nil }, func() error {
		m := c.cluster.member(id)
		switch {
		case m == nil:
			return rpctypes.ErrMemberNotFound
		case !m.learner:
			return rpctypes.ErrMemberNotLearner
		}
		m.learner = false
		return nil
	})
	proposed := false
	return c.serve(ctx, func(n *node) (bool, error) {
		if !proposed {
			if n.learner {
				return true, errLearnerRefuses
			}
			leader := c.cluster.leader
			if leader == nil || n.sees != leader.id || n != leader && !(n.reachable() && leader.reachable()) {
				return false, nil
			}
			if err := c.cluster.mayPromote(leader, id); err != nil {
				return n == leader || slices.Contains(passedBack, err), err
			}
		}
		proposed = true
		return propose(n)
	})
}

// mayPromote is called with the lock held.
func (c *Cluster) mayPromote(leader *node, id facts.MemberID) error {
	m := c.member(id)
	switch {
	case m == nil:
		return rpctypes.ErrMemberNotFound
	case float64(m.match)/float64(leader.match) < readyPercent:
		return rpctypes.ErrMemberLearnerNotReady
	case c.count(func(n *node) bool { return !n.learner && n.started })+1 < facts.Quorum(c.voters()+1):
		return rpctypes.ErrMemberNotEnoughStarted
	}
	return nil
}

func (c *conn) Update(ctx context.Context, id facts.MemberID, peerURL string) error {
	return c.serve(ctx, c.propose(func(*node) error { return nil }, func() error {
		m := c.cluster.member(id)
		if m == nil {
			return rpctypes.ErrMemberNotFound
		}
		for _, other := range c.cluster.nodes {
			if other != m && other.id != 0 && slices.Contains(other.peerURLs, peerURL) {
				return rpctypes.ErrPeerURLExist
			}
		}
		// As etcd before 3.6.12 does it.
		m.peerURLs, m.learner, m.falseVoter = []string{peerURL}, false, !m.votes()
		return nil
	}))
}

func (c *conn) Remove(ctx context.Context, id facts.MemberID) error {
	return c.serve(ctx, c.propose(
		func(n *node) error { return c.cluster.mayRemove(n, id) },
		func() error {
			m := c.cluster.member(id)
			if m == nil {
				return rpctypes.ErrMemberNotFound
			}
			m.id, m.started = 0, false
			if !m.paused {
				m.stop()
			}
			return nil
		}))
}

// mayRemove is what etcd's strict reconfiguration check asks of the member that was asked. It is called with the lock
// held.
func (c *Cluster) mayRemove(n *node, id facts.MemberID) error {
	m := c.member(id)
	if m != nil && m.learner {
		return nil
	}
	remaining := c.count(func(v *node) bool { return !v.learner && v != m })
	started := c.count(func(v *node) bool { return !v.learner && v != m && v.started })
	switch {
	case started < facts.Quorum(remaining):
		return rpctypes.ErrMemberNotEnoughStarted
	case n != m && (m == nil || !m.linked() || !n.linked()):
		return nil
	case c.connectedVoters(n)-1 < 1+(c.voters()-1)/2:
		return rpctypes.ErrUnhealthy
	}
	return nil
}

func (c *conn) MoveLeader(ctx context.Context, to facts.MemberID) error {
	checked := false
	return c.serve(ctx, func(n *node) (bool, error) {
		cluster := c.cluster
		target := cluster.member(to)
		if !checked {
			switch {
			case n.learner:
				return true, errLearnerRefuses
			case n.sees != n.id:
				return true, rpctypes.ErrNotLeader
			case target == nil || target.learner:
				return true, rpctypes.ErrBadLeaderTransferee
			}
			checked = true
		}
		if cluster.leader == n && cluster.canCommit() && target != nil && target.reachable() && target.match == cluster.index {
			cluster.lead(target)
		}
		return n.sees == to, nil
	})
}

// Attend is left by a paused process when a client gives it up, and by one without a leader after three election timeouts.
func (c *conn) Attend(ctx context.Context, begun func(etcdclient.Header)) error {
	var by etcdclient.Header
	agree := func(n *node) (bool, error) {
		switch {
		case n.learner:
			return true, errLearnerRefuses
		case n.sees == 0:
			return true, rpctypes.ErrNoLeader
		}
		by = c.header(n)
		return true, nil
	}
	if err := c.serve(ctx, agree); err != nil {
		return err
	}
	begun(by)
	var silent, leaderless time.Time
	for {
		c.cluster.mu.Lock()
		lost := c.lost()
		since(&silent, c.node.paused)
		since(&leaderless, !c.node.paused && c.node.sees == 0)
		changed := c.cluster.changed
		c.cluster.mu.Unlock()
		switch {
		case lost:
			return status.Error(codes.Unavailable, "the connection was closed by the other side")
		case lasted(silent, etcdclient.PingEvery+etcdclient.PingTimeout):
			return status.Error(codes.Unavailable, "nothing was heard")
		case lasted(leaderless, maxNoLeader):
			return rpctypes.ErrNoLeader
		}
		select {
		case <-changed:
		case <-time.After(electionTimeout):
		case <-ctx.Done():
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}
}

// since keeps the moment from which on something has been so; zero while it is not.
func since(moment *time.Time, isSo bool) {
	switch {
	case !isSo:
		*moment = time.Time{}
	case moment.IsZero():
		*moment = time.Now()
	}
}

func lasted(since time.Time, d time.Duration) bool { return !since.IsZero() && time.Since(since) >= d }
