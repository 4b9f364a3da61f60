package etcd

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"io"
	"log"
	"math/rand/v2"
	"slices"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/members"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// requestTimeout is that of OpenShift's etcd.
const requestTimeout = 27 * time.Second

// Server is one process of etcd.
type Server struct {
	*Data
	Name, Address string
	// Paused and SyncTime are faults.
	Paused   bool
	SyncTime time.Duration
	// Syncs and SyncSeconds are the metrics of the WAL.
	Syncs       uint64
	SyncSeconds float64

	cluster *Cluster
	raft    *raft.RawNode
	exited  bool
	inbox   []raftpb.Message
	// syncing has waited for the disk since syncBegan.
	syncing   *raft.Ready
	syncBegan time.Time
	streams   map[facts.MemberID]*stream
	// readIndex is Raft's answer to read number readDone; readAsked counts the questions.
	readAsked, readDone, readIndex uint64
	// readPrefix tells its questions from those of other processes.
	readPrefix []byte
	// published tells the cluster this member's name and URL. It serves clients only after that.
	published   *command
	publishedAt time.Time
	// defragmentedAt is when a defragmentation ends, unless it waits for copies; zero if there is none.
	defragmentedAt      time.Time
	copies, connections int
}

type stream struct{ connected, heard, busyUntil time.Time }

// command is applied by every member, and answered by the one that was asked.
type command struct {
	apply    func(*Server) error
	asked    *Server
	done     bool
	err      error
	revision int64
}

// Start starts a process.
func (c *Cluster) Start(name, address string, data *Data) *Server {
	node, err := raft.NewRawNode(&raft.Config{
		ID: uint64(data.ID), ElectionTick: 10, HeartbeatTick: 1, Storage: storage{data.log, data.config}, Applied: data.applied,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 512, CheckQuorum: true, PreVote: true,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	utilruntime.Must(err)
	s := &Server{Data: data, Name: name, Address: address, cluster: c, raft: node, streams: map[facts.MemberID]*stream{}, published: &command{}}
	s.readPrefix = slices.Clip(binary.BigEndian.AppendUint64(nil, rand.Uint64()))
	c.servers = append(c.servers, s)
	return s
}

// Bootstrap makes a new cluster of all processes, which must have empty data.
func (c *Cluster) Bootstrap() {
	var peers []raft.Peer
	for _, s := range c.servers {
		m := etcdclient.Member{ID: s.ID, PeerURLs: []string{members.PeerURL(s.Address)}}
		peers = append(peers, raft.Peer{ID: uint64(s.ID), Context: c.register(&command{apply: func(s *Server) error { return s.add(m) }})})
	}
	for _, s := range c.servers {
		utilruntime.Must(s.raft.Bootstrap(peers))
	}
}

func (c *Cluster) register(what *command) []byte {
	c.commands = append(c.commands, what)
	return binary.BigEndian.AppendUint32(nil, uint32(len(c.commands)-1))
}

// Kill ends the process. It may be called on nil, as may Stop, Exited and Serves.
func (s *Server) Kill() {
	if s != nil {
		s.exited = true
	}
}

// Stop is Kill after SIGTERM, on which a leader first hands over to a voter that it is connected with.
func (s *Server) Stop() {
	if !s.Exited() && s.Leader() == s.ID {
		to := facts.First(s.members, func(m etcdclient.Member) bool {
			return m.ID != s.ID && !m.Learner && !s.streamTo(m.ID).connected.IsZero()
		})
		s.raft.TransferLeader(uint64(to.ID))
		s.cluster.settle()
	}
	s.Kill()
}

// Exited reports whether it was killed, or has learned that it was removed.
func (s *Server) Exited() bool { return s == nil || s.exited }

// Serves reports whether it answers what needs no quorum.
func (s *Server) Serves() bool {
	return !s.Exited() && !s.Paused && s.published.done && !s.Defragmenting()
}

// Defragmenting reports whether a defragmentation blocks its database.
func (s *Server) Defragmenting() bool { return !s.defragmentedAt.IsZero() }

// Leader returns the one that it knows; 0 for none.
func (s *Server) Leader() facts.MemberID { return facts.MemberID(s.raft.BasicStatus().Lead) }

func (s *Server) isLearner() bool {
	m := s.member(s.ID)
	return m == nil || m.Learner
}

func (s *Server) streamTo(id facts.MemberID) *stream {
	if s.streams[id] == nil {
		s.streams[id] = &stream{}
	}
	return s.streams[id]
}

func (s *Server) tick() {
	if s.Paused {
		return
	}
	now := time.Now()
	for _, m := range s.members {
		switch peer, stream := s.cluster.find(m.ID), s.streamTo(m.ID); {
		case peer != nil && !peer.Paused && !s.cluster.Link(s.Address, peer.Address).Cut:
			stream.connected, stream.heard = cmp.Or(stream.connected, now), now
			s.exited = s.exited || peer.removed[s.ID]
		case peer == nil || now.Sub(stream.heard) > streamTimeout:
			stream.connected = time.Time{}
		}
	}
	if s.Defragmenting() && s.copies == 0 && now.After(s.defragmentedAt) {
		s.fileBytes, s.defragmentedAt = s.usedBytes, time.Time{}
	}
	s.raft.Tick()
	if !s.published.done && s.Leader() != 0 && s.member(s.ID) != nil && now.Sub(s.publishedAt) > requestTimeout {
		s.publishedAt, s.published = now, &command{asked: s, apply: func(at *Server) error {
			if m := at.member(s.ID); m != nil {
				m.Name, m.ClientURLs = s.Name, []string{members.ClientURL(s.Address)}
			}
			return nil
		}}
		_ = s.raft.Propose(s.cluster.register(s.published)) // One that is dropped times out.
	}
}

// step is one round of etcd's Raft loop. It reports whether there was one.
func (s *Server) step() bool {
	if s.exited || s.Paused {
		return false
	}
	for _, m := range s.inbox {
		_ = s.raft.Step(m) // It refuses answers from former members.
	}
	s.inbox = s.inbox[:0]
	begins := s.syncing == nil
	if begins {
		if !s.raft.HasReady() {
			return false
		}
		s.beginRound(s.raft.Ready())
	}
	ready := s.syncing
	if took := time.Since(s.syncBegan); ready.MustSync && took < s.SyncTime {
		return begins
	} else if ready.MustSync {
		s.Syncs, s.SyncSeconds = s.Syncs+1, s.SyncSeconds+took.Seconds()
	}
	utilruntime.Must(s.log.Append(ready.Entries))
	if !raft.IsEmptyHardState(ready.HardState) {
		utilruntime.Must(s.log.SetHardState(ready.HardState))
	}
	s.sendMessages()
	for _, entry := range ready.CommittedEntries {
		s.apply(entry)
	}
	s.raft.Advance(*ready)
	s.syncing = nil
	return true
}

// beginRound does what need not wait for the disk.
func (s *Server) beginRound(ready raft.Ready) {
	s.syncing, s.syncBegan = &ready, time.Now()
	for _, read := range ready.ReadStates {
		if number, own := bytes.CutPrefix(read.RequestCtx, s.readPrefix); own {
			s.readDone, s.readIndex = max(s.readDone, binary.BigEndian.Uint64(number)), max(s.readIndex, read.Index)
		}
	}
	// What is committed and on this disk already is applied beside the sync.
	for last, _ := s.log.LastIndex(); len(ready.CommittedEntries) > 0; ready.CommittedEntries = ready.CommittedEntries[1:] {
		entry := ready.CommittedEntries[0]
		if entry.Index > last || len(ready.Entries) > 0 && entry.Index >= ready.Entries[0].Index {
			break
		}
		hard, _, _ := s.log.InitialState()
		hard.Commit = max(hard.Commit, entry.Index)
		utilruntime.Must(s.log.SetHardState(hard))
		s.apply(entry)
	}
	if s.Leader() == s.ID {
		s.sendMessages()
	}
	if ready.MustSync && s.SyncTime > 0 {
		time.AfterFunc(s.SyncTime, func() { s.cluster.Do(func() {}) })
	}
}

func (s *Server) sendMessages() {
	for _, m := range s.syncing.Messages {
		s.cluster.send(s, m)
	}
	s.syncing.Messages = nil
}

func (s *Server) apply(entry raftpb.Entry) {
	var change raftpb.ConfChange
	if s.applied = entry.Index; entry.Type == raftpb.EntryConfChange {
		utilruntime.Must(change.Unmarshal(entry.Data))
		entry.Data = change.Context
	}
	if len(entry.Data) == 0 {
		return
	}
	what := s.cluster.commands[binary.BigEndian.Uint32(entry.Data)]
	err := what.apply(s)
	if entry.Type == raftpb.EntryConfChange {
		if err != nil {
			change.NodeID = raft.None
		}
		s.config = *s.raft.ApplyConfChange(change)
	}
	if what.asked == s {
		what.done, what.err, what.revision = true, err, s.revision()
	}
}
