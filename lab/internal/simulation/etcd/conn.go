package etcd

import (
	"cmp"
	"context"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	labfacts "github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// Caller is the process that makes calls.
type Caller interface {
	// Send brings a call to where serve answers it, and brings the answer back. Either may be late or lost.
	Send(ctx context.Context, what string, serve func(context.Context) (any, error)) (any, error)
	// Reaches reports whether its packets get to an address. The error is that of the TLS handshake. It has the lock.
	Reaches(address string) (bool, error)
}

// Conn implements etcdclient.Conn and etcdclient.Updater.
type Conn struct {
	cluster *Cluster
	from    Caller
	address string
	server  *Server
}

// Connect returns a connection to the member at an address.
func (c *Cluster) Connect(from Caller, address string) *Conn {
	return &Conn{cluster: c, from: from, address: address}
}

// Dialer returns the way to the members for an etcdclient.Client.
func (c *Cluster) Dialer(from Caller) etcdclient.Dialer {
	return func(urls []string, _ func() (*tls.Config, error)) (etcdclient.Conn, error) {
		return c.Connect(from, labfacts.HostOf(urls[0])), nil
	}
}

var (
	// errPending makes a call wait for the next change.
	errPending = errors.New("pending")
	errLearner = rpctypes.Error(rpctypes.ErrGRPCNotSupportedForLearner)
	errRefused = status.Error(codes.Unavailable, "connection refused")
	errReset   = status.Error(codes.Unavailable, "connection reset by peer")
)

// step is the part of a call that runs in the server. It is repeated while it returns errPending.
type step func(*Server) error

// call runs the steps in order, and then returns the answer.
func call[T any](ctx context.Context, c *Conn, what string, answer func(*Server) T, steps ...step) (T, error) {
	result, err := c.from.Send(ctx, "etcd "+what+" at "+c.address, func(ctx context.Context) (result any, err error) {
		var s *Server
		err = c.cluster.Await(ctx, func() (bool, error) {
			if reaches, err := c.from.Reaches(c.address); !reaches {
				return false, nil
			} else if s == nil {
				if s, err = c.connect(err); err != nil {
					return true, err
				}
			}
			if s.exited {
				return true, errReset
			}
			if s.Paused || !s.published.done {
				return false, nil
			}
			for ; len(steps) > 0; steps = steps[1:] {
				if err := steps[0](s); err != nil {
					return err != errPending, err
				}
			}
			result = answer(s)
			return true, nil
		})
		return result, err
	})
	typed, _ := result.(T)
	return typed, err
}

// connect returns the process that has the connection. Only a new connection makes a handshake.
func (c *Conn) connect(handshake error) (*Server, error) {
	switch s := c.cluster.At(c.address); {
	case s == nil:
		return nil, errRefused
	case s == c.server:
	case handshake != nil:
		return nil, status.Error(codes.Unavailable, handshake.Error())
	default:
		c.server = s
		s.connections++
	}
	return c.server, nil
}

// do is call without an answer.
func (c *Conn) do(ctx context.Context, what string, steps ...step) error {
	_, err := call(ctx, c, what, (*Server).header, steps...)
	return err
}

// unless returns err unless all is well.
func unless(well bool, err error) error {
	if well {
		return nil
	}
	return err
}

func votes(s *Server) error     { return unless(!s.isLearner(), errLearner) }
func hasLeader(s *Server) error { return unless(s.Leader() != 0, rpctypes.ErrNoLeader) }
func unblocked(s *Server) error { return unless(!s.Defragmenting(), errPending) }

// current waits until the server has all that was committed before.
func current() step {
	var first, index uint64
	var leader facts.MemberID
	var asked time.Time
	return func(s *Server) error {
		if now := s.Leader(); first != 0 && now != leader && now != 0 {
			return rpctypes.ErrLeaderChanged
		}
		if index == 0 && time.Since(asked) >= 500*time.Millisecond {
			s.readAsked++
			first, leader, asked = cmp.Or(first, s.readAsked), s.Leader(), time.Now()
			s.raft.ReadIndex(binary.BigEndian.AppendUint64(s.readPrefix, s.readAsked))
			s.cluster.settle()
		}
		if index == 0 && s.readDone >= first {
			index = s.readIndex
		}
		return unless(index > 0 && s.applied >= index && !s.Defragmenting(), errPending)
	}
}

// propose puts a command into the log once, and waits for it. It may be applied after the caller has given up.
func (what *command) propose(change *raftpb.ConfChange) step {
	return func(s *Server) (err error) {
		if what.asked == nil && s.Leader() != 0 {
			if what.asked = s; change == nil {
				err = s.raft.Propose(s.cluster.register(what))
			} else {
				change.Context = s.cluster.register(what)
				err = s.raft.ProposeConfChange(*change)
			}
			s.cluster.settle()
		}
		return cmp.Or(err, what.err, unless(what.done && !s.Defragmenting(), errPending))
	}
}

func write(apply func(*Server)) step {
	return (&command{apply: func(s *Server) error { apply(s); return nil }}).propose(nil)
}

func (s *Server) header() etcdclient.Header {
	return etcdclient.Header{ClusterID: ClusterID, Member: s.ID}
}

// Await is a linearizable read that waits for a leader. API servers read so, and so does a learner's HTTP port.
func (c *Conn) Await(ctx context.Context) error { return c.do(ctx, "read", current()) }

// Commit calls landed once, with the lock held, when the first member applies an entry. API servers write so.
func (c *Conn) Commit(ctx context.Context, landed func()) error {
	once := sync.OnceFunc(landed)
	return c.do(ctx, "write", votes, write(func(*Server) { once() }))
}

func (c *Conn) Read(ctx context.Context, linearizable bool) (etcdclient.Header, error) {
	if linearizable {
		return call(ctx, c, "read", (*Server).header, votes, hasLeader, current())
	}
	return call(ctx, c, "read", (*Server).header, unblocked)
}

func (c *Conn) Get(ctx context.Context, key string) (string, error) {
	value := func(s *Server) string { return string(cmp.Or(s.keys[key], &mvccpb.KeyValue{}).Value) }
	return call(ctx, c, "get", value, votes, hasLeader, current())
}

func (c *Conn) Put(ctx context.Context, key, value string) error {
	return c.do(ctx, "put", votes, hasLeader, write(func(s *Server) { s.put(key, []byte(value)) }))
}

// signed is an answer, and who gave it.
type signed[T any] struct {
	by    etcdclient.Header
	value T
}

func (c *Conn) Hash(ctx context.Context, revision int64) (etcdclient.Header, etcdclient.Hash, error) {
	a, err := call(ctx, c, "hash", func(s *Server) signed[uint32] { return signed[uint32]{s.header(), s.hashes[revision]} },
		unblocked, func(s *Server) error { return unless(revision <= s.revision(), rpctypes.ErrFutureRev) })
	return a.by, etcdclient.Hash{Sum: a.value}, err
}

func (c *Conn) Status(ctx context.Context) (etcdclient.Header, etcdclient.Status, error) {
	a, err := call(ctx, c, "status", func(s *Server) signed[etcdclient.Status] {
		var lines []string
		for _, alarm := range s.alarms {
			lines = append(lines, (&pb.AlarmMember{MemberID: uint64(alarm.Member), Alarm: pb.AlarmType(alarm.Kind)}).String())
		}
		return signed[etcdclient.Status]{s.header(), etcdclient.Status{
			Leader: s.Leader(), Version: "3.6.5", DatabaseBytes: s.fileBytes, DatabaseUsed: s.usedBytes, DatabaseLimit: 8 << 30,
			AppliedIndex: s.applied, Revision: s.revision(), Errors: strings.Join(lines, "\n"),
		}}
	}, unblocked)
	return a.by, a.value, err
}

func (c *Conn) Alarms(ctx context.Context) ([]etcdclient.Alarm, error) {
	alarms := func(s *Server) []etcdclient.Alarm { return slices.Clone(s.alarms) }
	return call(ctx, c, "alarms", alarms, votes, hasLeader, write(func(*Server) {}))
}

func (c *Conn) Disarm(ctx context.Context, alarm etcdclient.Alarm) error {
	return c.do(ctx, "disarm", votes, hasLeader, write(func(s *Server) {
		s.alarms = slices.DeleteFunc(s.alarms, func(a etcdclient.Alarm) bool { return a == alarm || alarm == etcdclient.Alarm{} })
	}))
}

// Compact frees all history, whatever the revision.
func (c *Conn) Compact(ctx context.Context, _ int64) error {
	return c.do(ctx, "compact", votes, write(func(s *Server) {
		s.usedBytes = emptyDatabase
		for _, kv := range s.keys {
			s.usedBytes += int64(len(kv.Value))
		}
	}))
}

func (c *Conn) Activity(ctx context.Context) (etcdclient.Activity, error) {
	return call(ctx, c, "activity", func(s *Server) etcdclient.Activity {
		return etcdclient.Activity{Reading: s.copies > 0, Defragmenting: s.Defragmenting()}
	})
}

func (c *Conn) Defragment(ctx context.Context) error {
	return c.do(ctx, "defragment", func(s *Server) error {
		s.defragmentedAt = time.Now().Add(time.Second)
		return nil
	}, unblocked)
}

// Count and Snapshot are for the hosts' backups, which are not simulated.
func (c *Conn) Count(context.Context, int64) (int64, error) { return 0, errors.ErrUnsupported }
func (c *Conn) Snapshot(context.Context, io.Writer) error   { return errors.ErrUnsupported }

func (c *Conn) Attend(ctx context.Context, begun func(etcdclient.Header)) error {
	s, err := call(ctx, c, "watch", func(s *Server) *Server { return s }, votes, hasLeader)
	if err != nil {
		return err
	}
	begun(s.header())
	reached, pinged, led := time.Now(), time.Now(), time.Now()
	for err = errPending; err == errPending; {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(2 * heartbeat):
		}
		err = c.cluster.Await(ctx, func() (bool, error) {
			reaches, _ := c.from.Reaches(c.address)
			switch {
			case lasts(&reached, !reaches) > 3*time.Second, reaches && s.exited,
				lasts(&pinged, s.Paused) > etcdclient.PingEvery+etcdclient.PingTimeout:
				return true, errReset
			case lasts(&led, !s.Paused && s.Leader() == 0) > 3*time.Second:
				return true, rpctypes.ErrNoLeader
			}
			return true, errPending
		})
	}
	return err
}

// lasts returns for how long something has been wrong, and notes when it last was not.
func lasts(well *time.Time, wrong bool) time.Duration {
	if !wrong {
		*well = time.Now()
	}
	return time.Since(*well)
}

// Broken is false, since each call connects again if it must.
func (c *Conn) Broken() bool { return false }

func (c *Conn) Close() error {
	c.cluster.Do(func() {
		if c.server != nil {
			c.server.connections--
		}
	})
	return nil
}
