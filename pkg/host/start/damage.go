package start

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"path/filepath"
	"sync"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wal"
)

// Markers in the member directory record damage that etcd would start with, and that only other members may be able to
// show. They move aside with the data.
const (
	lostEndFile = "lost-end"
	differsFile = "differs"
)

var markers = map[string]string{
	lostEndFile: "the WAL has lost entries that the member may have acknowledged",
	differsFile: "the database differs from that of a majority of the voters",
}

// errDamaged stops a start: etcd must not run on this data.
var errDamaged = errors.New("the data is damaged")

// Checks says how the data is compared with that of the other members once etcd starts.
type Checks struct {
	// SkipInitial turns off etcd's InitialCorruptCheck. It exits if any peer differs, even if that peer is the damaged
	// one. It also delays the start, and has all peers hash their databases.
	SkipInitial bool
	// CompareLater asks for CompareRunning beside etcd.
	CompareLater bool
}

// noteDamage adds what is known about damage to a Situation. broken is the data that inspect has refused in this process.
// Without a marker that counts only while the cluster answers: otherwise etcd may as well try.
func (c Config) noteDamage(s *Situation, broken Data) {
	if s.Data.Condition != Readable || s.List != nil && s.List.ClusterID != s.Data.Cluster {
		return
	}
	for _, name := range []string{differsFile, lostEndFile} {
		if path := filepath.Join(c.DataDirectory, memberFolder, name); files.Exists(path) {
			s.Damage = fmt.Sprintf("%s (see %s)", markers[name], path)
		}
	}
	if s.Damage != "" || s.List != nil && s.Data == broken {
		s.Data.Condition = Damaged
	}
}

// mark records damage for all later starts, and returns errDamaged with the evidence.
func (c Config) mark(ctx context.Context, name, evidence string) error {
	if err := files.Replace(ctx, filepath.Join(c.DataDirectory, memberFolder, name), []byte(evidence+"\n")); err != nil {
		// The disk may be full. The refusal holds all the same, for this process.
		c.logger().Warn("Cannot record the damage for later starts", "error", err)
	}
	return fmt.Errorf("%w: %s: %s", errDamaged, markers[name], evidence)
}

// inspect checks the files of a member before etcd starts on them (R12.2). Nothing tells how etcd last exited, and bits
// also flip while it is stopped, so every start checks. If the cluster may need this member for quorum, only the check
// that cannot come later is made: a member that has forgotten entries must not vote.
func (c Config) inspect(ctx context.Context, client *etcdclient.Client, s Situation) (Checks, error) {
	spare := s.List != nil && othersAreQuorum(*s.List, s.Data.Member)
	unverified := Checks{SkipInitial: true, CompareLater: true}
	if spare {
		status, err := statusOfAnyVoter(ctx, client, *s.List)
		unverified.SkipInitial = err != nil || status.IsLarge()
	}
	// The WAL is read last: the previous etcd may still be writing, and both other numbers must not be newer.
	var acknowledged etcdclient.Acknowledged
	if spare {
		var err error
		if acknowledged, err = client.Acknowledged(ctx, *s.List, s.Data.Member); err != nil {
			c.logger().Warn("Cannot get this member's last acknowledged index from the leader", "error", err)
		}
	}
	path := DatabaseIn(c.DataDirectory)
	applied, err := database.AppliedIndex(ctx, path)
	if errors.Is(err, database.ErrInUse) {
		return unverified, nil
	}
	if errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	// The voter is away meanwhile, so the database is checked while the WAL is read. etcd needs the check's lock.
	checking, stop := context.WithCancel(ctx)
	check := sync.OnceValues(func() (database.State, error) { return database.Check(checking, path) })
	var running sync.WaitGroup
	defer running.Wait()
	defer stop()
	if spare {
		running.Go(func() { _, _ = check() })
	}
	log, unread := wal.Read(c.DataDirectory)
	// etcd applies what others have committed before it saves that to its own WAL, so a crash can leave the database of
	// a healthy member ahead. Only a member that is alone commits nothing that it has not saved.
	var saved uint64
	if c.isOnlyMember(s) {
		saved = applied
	}
	if evidence := lostEnd(log, saved, acknowledged); unread == nil && evidence != "" {
		return Checks{}, c.mark(ctx, lostEndFile, evidence)
	}
	if !spare {
		return unverified, nil
	}
	err = errors.Join(err, unread, log.CheckSnapshot(c.DataDirectory))
	// etcd can finish the installation of a snapshot that the leader has sent.
	received := filepath.Join(filepath.Dir(path), fmt.Sprintf("%016x.snap.db", log.SnapshotIndex))
	if err == nil && applied < log.SnapshotIndex {
		if files.Exists(received) {
			return unverified, nil
		}
		err = fmt.Errorf("%w: it ends at entry %d, and the WAL begins after entry %d",
			database.ErrDamaged, applied, log.SnapshotIndex)
	}
	var state database.State
	if err == nil {
		state, err = check()
	}
	if errors.Is(err, database.ErrDamaged) || errors.Is(err, wal.ErrDamaged) {
		return Checks{}, fmt.Errorf("%w: %w", errDamaged, err)
	}
	if err != nil {
		c.logger().Warn("Cannot check the data; etcd starts on it", "error", err)
		return unverified, nil
	}
	result, err := c.compare(ctx, client, *s.List, s.Data.Member, state.Revision, state.Hash)
	if result == agrees {
		return Checks{SkipInitial: true}, nil
	}
	return unverified, err
}

func (c Config) isOnlyMember(s Situation) bool {
	var known Cluster
	_ = files.ReadJSON(c.remembered(ClusterFile), &known)
	return len(known.Endpoints) == 1 && s.List == nil && hostOf(known.Endpoints[0]) != "" &&
		len(c.otherHosts(known.Endpoints, s.PeerURL)) == 0
}

// lostEnd returns the evidence that a WAL has lost its end; empty if there is none. applied is an entry that the database
// has and that the WAL must have had. A leader of an earlier term proves nothing: its successor may have replaced the acknowledged entries.
func lostEnd(log wal.Log, applied uint64, acknowledged etcdclient.Acknowledged) string {
	beyond := func(index uint64, what string) string {
		if index <= log.LastIndex {
			return ""
		}
		return fmt.Sprintf("it ends at entry %d, but %s entry %d", log.LastIndex, what, index)
	}
	if log.Headless {
		return "the beginning of its newest file is unreadable"
	}
	if acknowledged.Term < log.Term {
		acknowledged.Index = 0
	}
	return cmp.Or(beyond(log.Commit, "it has committed"), beyond(applied, "the database has"),
		beyond(acknowledged.Index, "the leader has its acknowledgment of"))
}

func (c Config) logger() *slog.Logger { return slog.New(slog.NewTextHandler(c.Log, nil)) }
