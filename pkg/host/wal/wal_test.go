package wal

import (
	"bytes"
	"context"
	"errors"
	"os"
	"os/exec"
	"sync"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	etcdwal "go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/server/v3/storage/wal/walpb"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
)

const (
	self, other = 7, 0x8899aabbccddeeff
	sector      = 512
	fileSize    = 16 * sector
)

type record func(*etcdwal.WAL) error

func entry(e raftpb.Entry) record {
	return func(w *etcdwal.WAL) error { return w.Save(raftpb.HardState{}, []raftpb.Entry{e}) }
}

func sized(term, index uint64, size int) record {
	return entry(raftpb.Entry{Term: term, Index: index, Data: bytes.Repeat([]byte{1}, size)})
}

func put(term, index uint64) record { return sized(term, index, 3*sector) }

// fill is an entry after which etcd begins a new file.
func fill(term, index uint64) record { return sized(term, index, 2*fileSize) }

func remove(term, index, member uint64) record {
	data, _ := (&raftpb.ConfChange{Type: raftpb.ConfChangeRemoveNode, NodeID: member}).Marshal()
	return entry(raftpb.Entry{Type: raftpb.EntryConfChange, Term: term, Index: index, Data: data})
}

func state(term, commit uint64) record {
	return func(w *etcdwal.WAL) error {
		return w.Save(raftpb.HardState{Term: term, Vote: other, Commit: commit}, nil)
	}
}

func snapshot(term, index uint64) record {
	return func(w *etcdwal.WAL) error {
		return w.SaveSnapshot(walpb.Snapshot{Term: term, Index: index, ConfState: &raftpb.ConfState{}})
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// write makes a WAL with etcd's own package.
func write(t *testing.T, records ...record) (directory string, files []string) {
	t.Helper()
	etcdwal.SegmentSizeBytes = fileSize
	directory = t.TempDir()
	w := must(etcdwal.Create(zap.NewNop(), folderIn(directory), must((&pb.Metadata{NodeID: self, ClusterID: 1}).Marshal())))
	w.SetUnsafeNoFsync()
	var err error
	for _, r := range records {
		err = errors.Join(err, r(w))
	}
	if err := errors.Join(err, w.Close()); err != nil {
		t.Fatal(err)
	}
	return directory, must(Files(directory))
}

// change rewrites a file, whose records end at end.
func change(t *testing.T, path string, how func(content []byte, end int) []byte) []byte {
	t.Helper()
	content := must(os.ReadFile(path))
	content = how(content, len(bytes.TrimRight(content, "\x00")))
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return content
}

func zeroFirstSector(c []byte, _ int) []byte { return append(make([]byte, sector), c[sector:]...) }

// R17.5. test/integration/etcd shows that etcd starts on the result.
func TestAllThatAMemberMayHaveAcknowledgedIsCommitted(t *testing.T) {
	for name, test := range map[string]struct {
		more       []record
		crash      func(content []byte, end int) []byte
		term, last uint64
	}{
		"entries after the commit index":  {nil, nil, 1, 3},
		"a new file has no entry yet":     {[]record{fill(1, 4)}, nil, 1, 4},
		"a new leader replaced entries":   {[]record{put(2, 2), state(2, 1)}, nil, 2, 2},
		"and then a snapshot was taken":   {[]record{put(2, 2), state(2, 2), snapshot(2, 2)}, nil, 2, 2},
		"the new term is not written yet": {[]record{put(2, 4)}, nil, 2, 4},
		"it stood for election since":     {[]record{state(5, 1)}, nil, 5, 3},
		"a leader's snapshot replaced it": {[]record{snapshot(2, 9), state(2, 9)}, nil, 2, 9},
		"the file ends in an entry":       {nil, func(c []byte, end int) []byte { return c[:end-100] }, 1, 2},
		"a sector was not written": {nil, func(c []byte, end int) []byte {
			clear(c[(end/sector-1)*sector:][:sector])
			return c
		}, 1, 2},
	} {
		t.Run(name, func(t *testing.T) {
			directory, files := write(t, append([]record{put(1, 1), state(1, 1), put(1, 2), put(1, 3)}, test.more...)...)
			if test.crash != nil {
				change(t, files[len(files)-1], test.crash)
			}
			if err := GoOnAlone(directory); err != nil {
				t.Fatal(err)
			}
			// The promotion follows the last entry.
			l, want := must(Read(directory)), raftpb.HardState{Term: test.term, Vote: other, Commit: test.last + 1}
			if l.HardState != want || l.LastIndex != want.Commit {
				t.Errorf("got %+v with last index %d, want %+v", l.HardState, l.LastIndex, want)
			}
		})
	}
}

func TestAMemberDoesNotCommitItsOwnRemoval(t *testing.T) {
	directory, _ := write(t, state(1, 0), remove(1, 1, other), remove(1, 2, self), put(1, 3))
	if err := GoOnAlone(directory); err != nil {
		t.Fatal(err)
	}
	e := must(Read(directory)).entries
	if len(e) != 4 || e[0].Type != raftpb.EntryConfChange || e[1].Type != raftpb.EntryNormal || e[1].Data != nil ||
		len(e[2].Data) != 3*sector {
		t.Errorf("the entries are %v", e)
	}
}

// If the WAL were cut off there, the restore would succeed without the later entries.
func TestADamagedLogIsLeftAsItIs(t *testing.T) {
	for name, damage := range map[string]func([]byte, int) []byte{
		"a flipped bit": func(c []byte, end int) []byte {
			c[end/2] ^= 4
			return c
		},
		"the newest file begins with zeroes": zeroFirstSector,
	} {
		directory, files := write(t, state(1, 0), fill(1, 1), put(1, 2), put(1, 3), put(1, 4))
		before := change(t, files[1], damage)
		if err := GoOnAlone(directory); !errors.Is(err, ErrDamaged) {
			t.Errorf("%s: got %v", name, err)
		}
		if !bytes.Equal(before, must(os.ReadFile(files[1]))) {
			t.Errorf("%s: the WAL was changed", name)
		}
	}
}

func TestAProgramThatStartsMeanwhileDoesNotKeepTheLogLocked(t *testing.T) {
	directory, _ := write(t, put(1, 1), state(1, 1))
	ctx, cancel := context.WithCancel(t.Context())
	var starters sync.WaitGroup
	defer starters.Wait()
	defer cancel()
	for range 4 {
		starters.Go(func() {
			for ctx.Err() == nil {
				_ = exec.Command("true").Run()
			}
		})
	}
	for range 200 {
		if err := GoOnAlone(directory); err != nil {
			t.Fatal(err)
		}
	}
}

func TestAFileFromBeforeTheSnapshotIsNotNeeded(t *testing.T) {
	directory, files := write(t, state(1, 0), fill(1, 1), put(1, 2), state(1, 2), snapshot(1, 2), put(1, 3))
	change(t, files[0], zeroFirstSector)
	if l, err := Read(directory); err != nil || l.Headless || l.SnapshotIndex != 2 || l.LastIndex != 3 {
		t.Errorf("got %+v, %v", l, err)
	}
}

// A WAL that only seems shorter is found by comparing its last index with the database and the leader.
func TestNoFlippedBitChangesAnEntryUnnoticed(t *testing.T) {
	directory, files := write(t, sized(2, 1, 3), state(2, 1), sized(2, 2, 3), sized(2, 3, 3), state(2, 3))
	whole := must(os.ReadFile(files[0]))
	want := must(Read(directory)).entries
	for bit := range 8 * len(bytes.TrimRight(whole, "\x00")) {
		change(t, files[0], func([]byte, int) []byte {
			flipped := bytes.Clone(whole)
			flipped[bit/8] ^= 1 << (bit % 8)
			return flipped
		})
		l, err := Read(directory)
		if errors.Is(err, ErrDamaged) {
			continue
		}
		if err != nil || len(l.entries) > len(want) {
			t.Fatalf("bit %d: got %v, %v", bit, l.entries, err)
		}
		for i, e := range l.entries {
			if e.String() != want[i].String() {
				t.Errorf("bit %d: got entry %v, want %v", bit, e, want[i])
			}
		}
	}
}
