package wal

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// Files returns the files of the log in a data directory, the oldest first.
func Files(directory string) (paths []string, err error) {
	folder := filepath.Join(directory, "member", "wal")
	entries, err := os.ReadDir(folder)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("list the log of etcd: %w", err)
	}
	for _, e := range entries {
		if filepath.Ext(e.Name()) == ".wal" {
			paths = append(paths, filepath.Join(folder, e.Name()))
		}
	}
	return paths, nil
}

// IDs returns the ids of member and cluster with which each file of the log begins. They are zero if their checksum does not hold:
// a flipped bit would make them those of another cluster. An error is one of the file system.
func IDs(path string) (ids pb.Metadata, err error) {
	opened, err := os.Open(path)
	if err != nil {
		return ids, fmt.Errorf("open the log of etcd: %w", err)
	}
	defer opened.Close()
	head, err := io.ReadAll(io.LimitReader(opened, sector))
	if err != nil {
		return ids, fmt.Errorf("read the log of etcd: %w", err)
	}
	f := file{content: head}
	kind, data, err := f.next()
	if err == nil && kind == recordChecksum {
		kind, data, err = f.next()
	}
	if err != nil || kind != recordMetadata || ids.Unmarshal(data) != nil {
		return pb.Metadata{}, nil
	}
	return ids, nil
}

// CommitAll marks the entries of a log as committed, as the member would if it won an election. No etcd may run on the directory.
//
// etcd --force-new-cluster drops the entries that lack this mark. But a member acknowledges an entry before it learns that a quorum
// has it, and writes the mark later still. The last writes that clients saw succeed are among those entries.
func CommitAll(directory string) error {
	paths, err := Files(directory)
	if err != nil || len(paths) == 0 {
		return err
	}
	var l log
	var f file
	for _, path := range paths {
		f = file{checksum: f.checksum}
		if f.content, err = os.ReadFile(path); err == nil {
			err = l.read(&f)
		}
		if err != nil {
			return fmt.Errorf("read %s of etcd's log: %w", filepath.Base(path), err)
		}
	}
	last := l.lastToCommit()
	if last.index <= l.commit {
		return nil
	}
	f.add(recordState, encode(max(l.term, last.term), l.vote, last.index))
	return os.WriteFile(paths[len(paths)-1], f.content, 0o600)
}

// log is what the records say together.
type log struct {
	member             uint64
	term, vote, commit uint64
	entries            []entry
}

type entry struct {
	term, index uint64
	// removes is the id of the member that the entry removes, or 0.
	removes uint64
}

// The type of an entry that changes the members, and the type of the change that removes one.
const entryChange, changeRemove = 1, 1

func (l *log) read(f *file) error {
	for {
		kind, data, err := f.next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err == nil {
			err = l.take(kind, data)
		}
		if err != nil {
			return err
		}
	}
}

func (l *log) take(kind uint64, data []byte) error {
	m, err := parse(data)
	switch n := m.numbers; kind {
	case recordMetadata:
		l.member = n[1]
	case recordState:
		l.term, l.vote, l.commit = n[1], n[2], n[3]
	case recordEntry:
		e := entry{term: n[2], index: n[3]}
		if n[1] == entryChange {
			if change, err := parse(m.bytes); err == nil && change.numbers[2] == changeRemove {
				e.removes = change.numbers[3]
			}
		}
		// A new leader replaces entries by writing their index again.
		for len(l.entries) > 0 && l.entries[len(l.entries)-1].index >= e.index {
			l.entries = l.entries[:len(l.entries)-1]
		}
		l.entries = append(l.entries, e)
	case recordSnapshot:
		// A snapshot that is not of this log came from a leader, and replaces it.
		if !slices.ContainsFunc(l.entries, func(e entry) bool { return e.index == n[1] && e.term == n[2] }) {
			l.entries = nil
		}
	}
	return err
}

// lastToCommit stops before an entry that removes the member itself: etcd would end there.
func (l *log) lastToCommit() (last entry) {
	for _, e := range l.entries {
		if e.index > l.commit && e.removes == l.member {
			break
		}
		last = e
	}
	return last
}
