package wal

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"syscall"

	etcdwal "go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"

	"github.com/openshift/cluster-etcd-operator/internal/database"
)

// maxLost bounds the entries that the database may be ahead of the WAL. A larger number is itself damaged.
const maxLost = 1 << 20

// GoOnAlone prepares a WAL for etcd --force-new-cluster. No etcd may run on the directory.
//
// It commits all entries, as the member would if it won an election. etcd would drop those after the commit index. But
// that index lags on the disk: the last writes that clients saw succeed are among those entries.
//
// It also keeps the member in the cluster, and makes it a voter. Otherwise etcd would not start. And it removes
// the other learners: before 3.6.6, etcd keeps those of its last snapshot, and would send them the new cluster's entries.
func GoOnAlone(directory string) error {
	if paths, err := Files(directory); err != nil || len(paths) == 0 {
		return err
	}
	l, err := Read(directory)
	if err != nil {
		return err
	}
	db := filepath.Join(directory, "member", "snap", "db")
	applied, err := database.AppliedIndex(context.Background(), db)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if l.Headless || l.Commit > max(l.LastIndex, applied) || applied > l.LastIndex+maxLost {
		return fmt.Errorf("%w: entries after %d are missing", ErrDamaged, l.LastIndex)
	}
	var first []raftpb.ConfChange
	// Files from before the snapshot may be damaged, and etcd does not need them.
	if votes, _, _ := ReadVotes(directory); applied > 0 && (votes[l.member] == Learner || votes[l.member] == PromotedAfterUpdate) {
		if first, err = listAsLearner(db, l.member); err != nil {
			return err
		}
	}
	entries, err := l.entriesAlone(applied, first)
	if err != nil {
		return err
	}
	last := entries[len(entries)-1]
	return l.appendTo(folderIn(directory), raftpb.HardState{Term: last.Term, Vote: l.Vote, Commit: last.Index}, entries)
}

// listAsLearner returns the change that gives a false voter its learner flag back, since etcd promotes no other member
// (rule R17.13). An edit of the database would not last: at its start, etcd takes the flag from its last snapshot.
func listAsLearner(db string, id uint64) ([]raftpb.ConfChange, error) {
	members, err := database.Members(context.Background(), db)
	i := slices.IndexFunc(members, func(m database.Member) bool { return m.ID == id })
	if err != nil || i < 0 {
		return nil, err
	}
	members[i].Learner = true
	member, err := json.Marshal(members[i])
	return []raftpb.ConfChange{{Type: raftpb.ConfChangeUpdateNode, NodeID: id, Context: member}}, err
}

// appendTo saves entries and a state in the WAL in a directory.
func (l Log) appendTo(folder string, state raftpb.HardState, entries []raftpb.Entry) error {
	// A program that this process starts meanwhile would hold the WAL's locks for a moment, and etcd does not wait for them.
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	if !etcdwal.Repair(zap.NewNop(), folder) {
		return errors.New("cannot remove a half-written record from the WAL; check that the disk is writable and not full")
	}
	w, err := etcdwal.Open(zap.NewNop(), folder, l.snapshot)
	if err != nil {
		return fmt.Errorf("open the WAL: %w", err)
	}
	// It takes new records only after it has been read.
	if _, _, _, err = w.ReadAll(); err == nil {
		err = w.Save(state, entries)
	}
	if err := errors.Join(err, w.Close()); err != nil {
		return fmt.Errorf("append to the WAL: %w", err)
	}
	return nil
}

// entriesAlone returns what replaces the entries after the commit index. changes come before the promotion.
func (l Log) entriesAlone(applied uint64, changes []raftpb.ConfChange) (entries []raftpb.Entry, err error) {
	term := l.Term
	for _, e := range l.entries {
		if e.Index <= l.Commit {
			continue
		}
		var change raftpb.ConfChange
		if e.Type == raftpb.EntryConfChange && change.Unmarshal(e.Data) == nil &&
			change.Type == raftpb.ConfChangeRemoveNode && change.NodeID == l.member {
			e = raftpb.Entry{Term: e.Term, Index: e.Index}
		}
		entries, term = append(entries, e), max(term, e.Term)
	}
	// The database has changes that the WAL lost. etcd would skip new entries with their indexes.
	next := l.LastIndex + 1
	for ; next <= applied; next++ {
		entries = append(entries, raftpb.Entry{Term: term, Index: next})
	}
	// etcd ignores the promotion of a voter.
	changes = append(changes, raftpb.ConfChange{
		Type: raftpb.ConfChangeAddNode, NodeID: l.member, Context: fmt.Appendf(nil, `{"id":%d,"isPromote":true}`, l.member),
	})
	if config := l.snapshot.ConfState; config != nil {
		for _, id := range config.Learners {
			if id != l.member {
				changes = append(changes, raftpb.ConfChange{Type: raftpb.ConfChangeRemoveNode, NodeID: id})
			}
		}
	}
	for i, change := range changes {
		data, err := change.Marshal()
		if err != nil {
			return nil, err
		}
		entries = append(entries, raftpb.Entry{Type: raftpb.EntryConfChange, Term: term, Index: next + uint64(i), Data: data})
	}
	return entries, nil
}
