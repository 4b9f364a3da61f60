package etcd

import (
	"context"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const (
	// ClusterID is that of every simulated cluster.
	ClusterID = 0xc1
	heartbeat = 100 * time.Millisecond
	// streamTimeout is how long a silent peer still counts as connected, and how long a message may queue.
	streamTimeout = 5 * time.Second
)

// Link is the state of the network between two members.
type Link struct {
	Cut bool
	// Narrow drops the messages that carry entries. Heartbeats and votes are small, and have a stream of their own.
	Narrow bool
	// Loss is the share of packets that is dropped, and Delay is added in each direction.
	Loss  float64
	Delay time.Duration
}

// Transit draws how long TCP takes to bring one packet across and have it acknowledged, beyond Delay.
func (l Link) Transit() (took time.Duration) {
	for timeout := heartbeat; l.Loss > 0 && rand.Float64() > (1-l.Loss)*(1-l.Loss) && took < 2*streamTimeout; timeout *= 2 {
		took += timeout
	}
	return took
}

// Cluster has the one lock of a simulation. Apart from Run, Do, Await and the methods of Conn, everything in this
// package must be called with it held.
type Cluster struct {
	// Link returns the link between two addresses.
	Link        func(from, to string) Link
	MaxLearners int

	mu sync.Mutex
	// changed is closed when anything may have changed; nil while nobody waits.
	changed chan struct{}
	servers []*Server
	// commands are what the log's entries stand for. An entry holds only the index.
	commands []*command
}

// Run keeps the members' clocks going until ctx ends.
func (c *Cluster) Run(ctx context.Context) {
	for ; ctx.Err() == nil; time.Sleep(heartbeat) {
		c.Do(func() {
			c.servers = slices.DeleteFunc(c.servers, func(s *Server) bool { return s.exited })
			for _, s := range c.servers {
				s.tick()
			}
		})
	}
}

// Do makes a change with the lock held, and wakes all who wait.
func (c *Cluster) Do(change func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	change()
	c.settle()
}

// Await calls step with the lock held, now and after each change, until it is done.
func (c *Cluster) Await(ctx context.Context, step func() (done bool, err error)) error {
	for ctx.Err() == nil {
		c.mu.Lock()
		done, err := step()
		if done {
			c.mu.Unlock()
			return err
		}
		if c.changed == nil {
			c.changed = make(chan struct{})
		}
		changed := c.changed
		c.mu.Unlock()
		select {
		case <-changed:
		case <-ctx.Done():
		}
	}
	return ctx.Err()
}

// settle runs the Raft loops until all wait for time to pass.
func (c *Cluster) settle() {
	for busy := true; busy; {
		busy = false
		for _, s := range c.servers {
			busy = s.step() || busy
		}
	}
	if c.changed != nil {
		close(c.changed)
		c.changed = nil
	}
}

// At returns the process at an address; nil if none runs.
func (c *Cluster) At(address string) *Server {
	return facts.First(c.servers, func(s *Server) bool { return !s.exited && s.Address == address })
}

func (c *Cluster) find(id facts.MemberID) *Server {
	return facts.First(c.servers, func(s *Server) bool { return !s.exited && s.ID == id })
}

// send passes a message on as a TCP stream does: in order, so that a lost packet delays all that follow.
func (c *Cluster) send(from *Server, m raftpb.Message) {
	to := c.find(facts.MemberID(m.To))
	if to == nil {
		return
	}
	link, stream := c.Link(from.Address, to.Address), from.streamTo(to.ID)
	queued := time.Until(stream.busyUntil)
	if link.Cut || link.Narrow && m.Type == raftpb.MsgApp && len(m.Entries) > 0 || queued > streamTimeout {
		return
	}
	receive := func() {
		if to.removed[from.ID] && !to.Paused {
			from.Kill()
		} else if len(to.inbox) < 512 {
			to.inbox = append(to.inbox, m)
		}
	}
	delay := max(link.Delay, queued+1) + link.Transit()
	if delay == 0 {
		receive()
		return
	}
	stream.busyUntil = time.Now().Add(delay)
	time.AfterFunc(delay, func() { c.Do(receive) })
}
