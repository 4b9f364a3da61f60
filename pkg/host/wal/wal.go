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

// GoOnAlone prepares a log for etcd --force-new-cluster. No etcd may run on the directory.
//
// It commits all entries, as the member would if it won an election. etcd would drop those after the commit index. But that index
// lags on the disk: the last writes that clients saw succeed are among those entries.
//
// It also keeps the member in the cluster, and makes it a voter. Otherwise etcd would not start.
func GoOnAlone(directory string) error {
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
	for _, e := range l.tail {
		if e.removes == l.member {
			e.data = encode(entryNormal, e.term, e.index)
		}
		f.add(recordEntry, e.data)
		l.term, l.commit = max(l.term, e.term), e.index
	}
	// etcd ignores the promotion of a voter.
	promotion := encodeWith(fmt.Appendf(nil, `{"id":%d,"isPromote":true}`, l.member), 0, changeAdd, l.member)
	f.add(recordEntry, encodeWith(promotion, entryChange, l.term, l.commit+1))
	f.add(recordState, encode(l.term, l.vote, l.commit+1))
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

// The types of entries, and of changes of the members.
const (
	entryNormal, entryChange = 0, 1
	changeAdd, changeRemove  = 0, 1
)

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
