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

// CommitAll raises the commit index of a log to its last entry, as the member would if it won an election. No etcd may run on the directory.
//
// etcd --force-new-cluster drops the entries after the commit index. But that index lags on the disk: the last writes that clients
// saw succeed are among those entries.
func CommitAll(directory string) error {
	paths, err := Files(directory)
	if err != nil {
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
	if len(l.tail) == 0 {
		return nil
	}
	for _, e := range l.tail {
		if e.removes == l.member {
			// etcd would shut down at this entry. An empty one takes its place.
			e.data = encode(entryNormal, e.term, e.index)
		}
		f.add(recordEntry, e.data)
	}
	last := l.tail[len(l.tail)-1]
	f.add(recordState, encode(max(l.term, last.term), l.vote, last.index))
	return os.WriteFile(paths[len(paths)-1], f.content, 0o600)
}

// log is what the records say together.
type log struct {
	member             uint64
	term, vote, commit uint64
	// tail are the entries after the commit index.
	tail []entry
}

type entry struct {
	term, index uint64
	// removes is the id of the member that the entry removes, or 0.
	removes uint64
	data    []byte
}

// The types of entries, and the type of the change of members that removes one.
const entryNormal, entryChange, changeRemove = 0, 1, 1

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

func (l *log) take(kind uint64, data []byte) (err error) {
	var m message
	switch kind {
	case recordMetadata:
		m, err = parse(data, 3)
		l.member = m.numbers[1]
	case recordState:
		m, err = parse(data, 4)
		l.term, l.vote, l.commit = m.numbers[1], m.numbers[2], m.numbers[3]
		l.tail = slices.DeleteFunc(l.tail, func(e entry) bool { return e.index <= l.commit })
	case recordEntry:
		m, err = parse(data, 4)
		e := entry{term: m.numbers[2], index: m.numbers[3], data: data}
		if m.numbers[1] == entryChange {
			if change, err := parse(m.bytes, 4); err == nil && change.numbers[2] == changeRemove {
				e.removes = change.numbers[3]
			}
		}
		// A new leader replaces entries by writing their index again.
		l.tail = append(slices.DeleteFunc(l.tail, func(old entry) bool { return old.index >= e.index }), e)
	}
	return err
}
