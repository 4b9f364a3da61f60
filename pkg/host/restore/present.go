package restore

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/internal/progress"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// readPresent calls read with this host's database, and again with a private copy if etcd has locked it.
func (r *restoring) readPresent(ctx context.Context, read func(path string) error) error {
	path := start.DatabaseIn(r.DataDirectory)
	if err := read(path); !errors.Is(err, database.ErrInUse) {
		return err
	}
	locked, err := os.Open(path)
	if err != nil {
		return err
	}
	defer locked.Close()
	// Closing the file stops the copy.
	defer context.AfterFunc(ctx, func() { _ = locked.Close() })()
	info, err := locked.Stat()
	if free, _ := files.Free(path); err != nil || free < info.Size()+logs {
		return errors.New("there is no room for a copy of this host's database")
	}
	// If this process is killed, the next restore removes that directory.
	directory := filepath.Join(r.DataDirectory, ownData)
	if err := os.MkdirAll(directory, 0o700); err != nil {
		return err
	}
	file, err := os.CreateTemp(directory, "present")
	if err != nil {
		return err
	}
	defer os.Remove(file.Name())
	defer file.Close()
	step := progress.Bytes(r.Out, "copying this host's database", info.Size())
	if _, _, silent := r.client.Status(ctx, r.Endpoint); silent == nil {
		err = r.client.Snapshot(ctx, r.Endpoint, io.MultiWriter(file, step))
	} else {
		// A member that has started without quorum answers no client, and does not change its database.
		_, err = io.Copy(io.MultiWriter(file, step), locked)
	}
	if step.Stop(); err != nil {
		return err
	}
	return read(file.Name())
}
