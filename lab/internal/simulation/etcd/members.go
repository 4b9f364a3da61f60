package etcd

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// healthInterval is how long a voter must have been connected for etcd to count on it in a change.
const healthInterval = 5 * time.Second

func (s *Server) list() etcdclient.MemberList {
	return etcdclient.MemberList{ClusterID: ClusterID, AnsweredBy: s.ID, Members: slices.Clone(s.members)}
}

func (c *Conn) List(ctx context.Context) (etcdclient.MemberList, error) {
	return call(ctx, c, "list", (*Server).list, votes, hasLeader, current())
}

func (c *Conn) OwnList(ctx context.Context) (etcdclient.MemberList, error) {
	return call(ctx, c, "list", (*Server).list, votes)
}

func (s *Server) countVoters() (all, connected int) {
	for _, m := range s.members {
		if since := s.streamTo(m.ID).connected; !m.Learner {
			if all++; m.ID == s.ID || s.cluster.find(m.ID) != nil && !since.IsZero() && time.Since(since) > healthInterval {
				connected++
			}
		}
	}
	return all, connected
}

// change proposes a change of Raft's configuration about a member that must exist.
func change(kind raftpb.ConfChangeType, id facts.MemberID, apply func(*Server, *etcdclient.Member) error) step {
	return (&command{apply: func(s *Server) error {
		if m := s.member(id); m != nil || kind == raftpb.ConfChangeAddLearnerNode {
			return apply(s, m)
		}
		return rpctypes.ErrMemberNotFound
	}}).propose(&raftpb.ConfChange{Type: kind, NodeID: uint64(id)})
}

func (s *Server) hasOtherAt(id facts.MemberID, peerURL string) bool {
	return slices.ContainsFunc(s.members, func(m etcdclient.Member) bool { return m.ID != id && slices.Contains(m.PeerURLs, peerURL) })
}

func (s *Server) add(m etcdclient.Member) error {
	switch {
	case s.hasOtherAt(m.ID, m.PeerURLs[0]):
		return rpctypes.ErrPeerURLExist
	case m.Learner && facts.Count(s.members, func(m etcdclient.Member) bool { return m.Learner }) >= s.cluster.MaxLearners:
		return rpctypes.ErrTooManyLearners
	}
	s.members = append(s.members, m)
	return nil
}

func (c *Conn) AddLearner(ctx context.Context, peerURLs []string) (facts.MemberID, error) {
	m := etcdclient.Member{ID: facts.MemberID(rand.Int64()), PeerURLs: peerURLs, Learner: true}
	return call(ctx, c, "add "+peerURLs[0], func(*Server) facts.MemberID { return m.ID }, votes, func(s *Server) error {
		all, connected := s.countVoters()
		return unless(connected == all, rpctypes.ErrUnhealthy)
	}, change(raftpb.ConfChangeAddLearnerNode, m.ID, func(s *Server, _ *etcdclient.Member) error { return s.add(m) }))
}

func (c *Conn) Promote(ctx context.Context, id facts.MemberID) error {
	return c.do(ctx, "promote "+id.String(), votes, func(s *Server) error {
		leader := s.cluster.find(s.Leader())
		if leader == nil || leader.Leader() != leader.ID {
			return errPending
		}
		progress := leader.raft.Status().Progress
		learner, known := progress[uint64(id)]
		return cmp.Or(unless(known, rpctypes.ErrMemberNotFound),
			unless(learner.Match*10 >= progress[uint64(leader.ID)].Match*9, rpctypes.ErrMemberLearnerNotReady))
	}, change(raftpb.ConfChangeAddNode, id, func(_ *Server, m *etcdclient.Member) error {
		err := unless(m.Learner, rpctypes.ErrMemberNotLearner)
		m.Learner = false
		return err
	}))
}

// Update lists a learner as a voter, as etcd before 3.6.12 does. Raft gives it no vote.
func (c *Conn) Update(ctx context.Context, id facts.MemberID, peerURL string) error {
	return c.do(ctx, "update "+id.String(), votes, change(raftpb.ConfChangeUpdateNode, id, func(s *Server, m *etcdclient.Member) error {
		if s.hasOtherAt(id, peerURL) {
			return rpctypes.ErrPeerURLExist
		}
		m.PeerURLs, m.Learner = []string{peerURL}, false
		return nil
	}))
}

func (c *Conn) Remove(ctx context.Context, id facts.MemberID) error {
	return c.do(ctx, "remove "+id.String(), votes, func(s *Server) error {
		m := s.member(id)
		all, connected := s.countVoters()
		costsNoVote := m == nil || m.Learner || id != s.ID && s.streamTo(id).connected.IsZero()
		return unless(costsNoVote || connected-1 >= facts.Quorum(all-1), rpctypes.ErrUnhealthy)
	}, change(raftpb.ConfChangeRemoveNode, id, func(s *Server, _ *etcdclient.Member) error {
		s.members = slices.DeleteFunc(s.members, func(m etcdclient.Member) bool { return m.ID == id })
		s.removed[id], s.exited = true, s.exited || id == s.ID
		return nil
	}))
}

func (c *Conn) MoveLeader(ctx context.Context, to facts.MemberID) error {
	return c.do(ctx, "move-leader "+to.String(), votes, func(s *Server) error {
		m := s.member(to)
		err := cmp.Or(unless(s.Leader() == s.ID, rpctypes.ErrNotLeader), unless(m != nil && !m.Learner, rpctypes.ErrBadLeaderTransferee))
		if err == nil {
			s.raft.TransferLeader(uint64(to))
			s.cluster.settle()
		}
		return err
	}, func(s *Server) error { return unless(s.Leader() == to, errPending) })
}
