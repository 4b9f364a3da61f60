package wal

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"go.etcd.io/etcd/client/pkg/v3/fileutil"
	etcdwal "go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
)

// Vote is the role of a member in Raft's configuration. Hosts send these values to the operator.
type Vote string

// The values of Vote.
const (
	Voter   Vote = "voter"
	Learner Vote = "learner"
	// PromotedAfterUpdate: the member's peer URL was updated while it was a learner, and a promotion followed. etcd
	// before 3.6.12 has rejected that promotion, and later versions have applied it. The WAL does not say which.
	PromotedAfterUpdate Vote = "promotedAfterUpdate"
)

// ReadVotes returns Raft's own configuration by member ID, as of the last entry of the WAL, and the index of that entry.
//
// etcd's API has only the member list, which can name a voter that Raft does not count (rule R17.13). The database has
// the configuration too, but etcd locks it. So this takes the configuration of the last snapshot, and applies the
// changes since. etcd may run meanwhile. It reads all WAL files, but keeps no entries in memory.
func ReadVotes(directory string) (votes map[uint64]Vote, index uint64, err error) {
	paths, err := Files(directory)
	if err != nil {
		return nil, 0, err
	}
	var readers []fileutil.FileReader
	for _, path := range paths {
		file, err := os.Open(path)
		if err != nil {
			return nil, 0, fmt.Errorf("open the WAL: %w", err)
		}
		defer file.Close()
		readers = append(readers, fileutil.NewFileReader(file))
	}
	var h configHistory
	if err := h.read(etcdwal.NewDecoder(readers...)); err != nil {
		return nil, 0, fmt.Errorf("read the WAL: %w", err)
	}
	return h.votes(), max(h.lastIndex, h.snapshot.Index), nil
}

// configHistory is what a WAL says about Raft's configuration.
type configHistory struct {
	snapshot  walpb.Snapshot
	changes   []indexedChange
	lastIndex uint64
}

type indexedChange struct {
	raftpb.ConfChange
	index uint64
}

func (h *configHistory) read(decoder etcdwal.Decoder) error {
	for {
		var record walpb.Record
		err := decoder.Decode(&record)
		switch {
		case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
			// etcd may be writing the last record.
			return nil
		case err != nil:
		case record.Type == etcdwal.CrcType:
			decoder.UpdateCRC(record.Crc)
		case record.Type == etcdwal.EntryType:
			var entry raftpb.Entry
			if err = entry.Unmarshal(record.Data); err == nil {
				err = h.addEntry(entry)
			}
		case record.Type == etcdwal.SnapshotType:
			var snapshot walpb.Snapshot
			if err = snapshot.Unmarshal(record.Data); snapshot.ConfState != nil && snapshot.Index > h.snapshot.Index {
				h.snapshot = snapshot
			}
		}
		if err != nil {
			return err
		}
	}
}

func (h *configHistory) addEntry(entry raftpb.Entry) error {
	if entry.Index <= h.lastIndex {
		// A new leader has replaced the entries from here on.
		h.changes = slices.DeleteFunc(h.changes, func(c indexedChange) bool { return c.index >= entry.Index })
	}
	if h.lastIndex = entry.Index; entry.Type != raftpb.EntryConfChange {
		return nil
	}
	h.changes = append(h.changes, indexedChange{index: entry.Index})
	return h.changes[len(h.changes)-1].Unmarshal(entry.Data)
}

func (h *configHistory) votes() map[uint64]Vote {
	votes, updated := map[uint64]Vote{}, map[uint64]bool{}
	if config := h.snapshot.ConfState; config != nil {
		for _, id := range config.Learners {
			votes[id] = Learner
		}
		for _, id := range config.Voters {
			votes[id] = Voter
		}
	}
	// etcd rejects some changes when it applies them, and the WAL has those too. It never takes a vote away from a
	// member, and never uses an ID again.
	for _, c := range h.changes {
		switch id := c.NodeID; {
		case c.Type == raftpb.ConfChangeUpdateNode:
			updated[id] = true
		case c.index <= h.snapshot.Index:
		case c.Type == raftpb.ConfChangeRemoveNode:
			delete(votes, id)
		case votes[id] == Voter:
		case c.Type == raftpb.ConfChangeAddLearnerNode:
			votes[id] = Learner
		case updated[id]:
			votes[id] = PromotedAfterUpdate
		default:
			votes[id] = Voter
		}
	}
	return votes
}
