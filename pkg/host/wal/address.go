package wal

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

// SetPeerURLs puts new peer URLs into the earlier updates of these members. etcd replays every update since its last
// snapshot when it starts, and would return to the old addresses. Terms and indexes stay as they are. No etcd may run on
// the directory.
func SetPeerURLs(directory string, urls map[uint64]string) error {
	l, err := Read(directory)
	if err != nil {
		return err
	}
	first := len(l.entries)
	for i, e := range l.entries {
		var change raftpb.ConfChange
		if e.Type != raftpb.EntryConfChange || change.Unmarshal(e.Data) != nil ||
			change.Type != raftpb.ConfChangeUpdateNode || urls[change.NodeID] == "" {
			continue
		}
		if change.Context, err = database.WithPeerURL(change.Context, urls[change.NodeID]); err == nil {
			l.entries[i].Data, err = change.Marshal()
		}
		if err != nil {
			return fmt.Errorf("rewrite entry %d: %w", e.Index, err)
		}
		if !bytes.Equal(e.Data, l.entries[i].Data) {
			first = min(first, i)
		}
	}
	if first == len(l.entries) {
		return nil
	}
	return l.replace(directory, l.entries[first:])
}

// replace appends entries that supersede those with the same indexes. A crash in between would cut off the rest of the
// log, so it appends to a copy of the newest file, and then renames that.
func (l Log) replace(directory string, entries []raftpb.Entry) error {
	paths, err := Files(directory)
	staging := folderIn(directory) + ".new"
	if err := errors.Join(err, os.RemoveAll(staging), os.Mkdir(staging, 0o700)); err != nil {
		return err
	}
	defer os.RemoveAll(staging)
	staged := func(path string) string { return filepath.Join(staging, filepath.Base(path)) }
	newest := paths[len(paths)-1]
	content, err := os.ReadFile(newest)
	err = errors.Join(err, os.WriteFile(staged(newest), content, 0o600))
	for _, path := range paths[:len(paths)-1] {
		err = errors.Join(err, os.Link(path, staged(path)))
	}
	if err != nil {
		return fmt.Errorf("copy the WAL: %w", err)
	}
	if err := l.appendTo(staging, l.HardState, entries); err != nil {
		return err
	}
	if err := files.Sync(staged(newest)); err != nil {
		return err
	}
	if err := os.Rename(staged(newest), newest); err != nil {
		return err
	}
	return files.Sync(folderIn(directory))
}
