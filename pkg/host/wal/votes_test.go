package wal

import (
	"maps"
	"testing"

	etcdwal "go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
)

func confChange(kind raftpb.ConfChangeType, index, member uint64) record {
	data := must((&raftpb.ConfChange{Type: kind, NodeID: member}).Marshal())
	return entry(raftpb.Entry{Type: raftpb.EntryConfChange, Term: 1, Index: index, Data: data})
}

func snapshotOf(index uint64, voters []uint64, learners ...uint64) record {
	return func(w *etcdwal.WAL) error {
		return w.SaveSnapshot(walpb.Snapshot{Term: 1, Index: index, ConfState: &raftpb.ConfState{Voters: voters, Learners: learners}})
	}
}

// R17.13
func TestVotesFollowFromTheLastSnapshotAndTheChangesSince(t *testing.T) {
	promote := func(index uint64) record { return confChange(raftpb.ConfChangeAddNode, index, other) }
	update := func(index uint64) record { return confChange(raftpb.ConfChangeUpdateNode, index, other) }
	learning, voting := func(index uint64) record { return snapshotOf(index, []uint64{self}, other) }, []uint64{self, other}
	for name, test := range map[string]struct {
		more  []record
		want  Vote
		index uint64
	}{
		"added":                                 {nil, Learner, 2},
		"promoted":                              {[]record{promote(3)}, Voter, 3},
		"updated":                               {[]record{update(3)}, Learner, 3},
		"updated as a voter":                    {[]record{promote(3), update(4), promote(5)}, Voter, 5},
		"updated, then promoted":                {[]record{update(3), promote(4)}, PromotedAfterUpdate, 4},
		"with a snapshot in between":            {[]record{update(3), learning(3), promote(4)}, PromotedAfterUpdate, 4},
		"a snapshot shows that it was rejected": {[]record{update(3), promote(4), learning(4)}, Learner, 4},
		"a snapshot shows that it was applied":  {[]record{update(3), promote(4), snapshotOf(4, voting)}, Voter, 4},
		"a snapshot is saved after later ones":  {[]record{promote(3), learning(2)}, Voter, 3},
		"a leader's snapshot has the promotion": {[]record{snapshotOf(9, voting)}, Voter, 9},
		"a new leader replaced the promotion":   {[]record{promote(3), put(1, 4), put(2, 3)}, Learner, 3},
		"promoted in a later file":              {[]record{fill(1, 3), promote(4)}, Voter, 4},
		"removed":                               {[]record{remove(1, 3, other)}, "", 3},
	} {
		first := []record{confChange(raftpb.ConfChangeAddNode, 1, self), confChange(raftpb.ConfChangeAddLearnerNode, 2, other)}
		directory, _ := write(t, append(first, test.more...)...)
		want := map[uint64]Vote{self: Voter}
		if test.want != "" {
			want[other] = test.want
		}
		if got, index, err := ReadVotes(directory); err != nil || !maps.Equal(got, want) || index != test.index {
			t.Errorf("%s: got %v at %d, %v; want %v at %d", name, got, index, err, want, test.index)
		}
	}
}

func TestVotesAreReadUpToAHalfWrittenRecordButNotPastDamage(t *testing.T) {
	directory, files := write(t, confChange(raftpb.ConfChangeAddLearnerNode, 1, other), put(1, 2), put(1, 3), put(1, 4))
	change(t, files[0], func(c []byte, end int) []byte { return c[:end-100] })
	if votes, index, err := ReadVotes(directory); err != nil || votes[other] != Learner || index != 3 {
		t.Errorf("got %v at %d, %v", votes, index, err)
	}
	change(t, files[0], func(c []byte, end int) []byte {
		c[end/2] ^= 4
		return c
	})
	if votes, _, err := ReadVotes(directory); err == nil {
		t.Errorf("got %v from a WAL with a flipped bit", votes)
	}
}
