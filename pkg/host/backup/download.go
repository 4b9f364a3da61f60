package backup

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
)

// downloadFolder, beside the hourly backups, has a fetched or unpacked backup for as long as a command holds its lock.
const downloadFolder = ".download"

// UnpackingIn returns options that put what is fetched, decrypted or unpacked into the directory of the hourly backups,
// which no container that listens on the network can read. They leave etcd room on that disk.
func UnpackingIn(folder string, o offsite.Options) backupfile.Options {
	o.CheckSpace = func(bytes int64) error {
		free, err := files.Free(folder)
		if need := bytes + walSegments; err == nil && free < need {
			return fmt.Errorf("the disk with %s has %d MiB free, and the copy and etcd need %d: free space there", folder, free>>20, need>>20+1)
		}
		return err
	}
	return backupfile.Options{Options: o, Scratch: func() (string, func(), error) {
		lock, err := lockDownload(folder)
		if err != nil {
			return "", nil, err
		}
		return lock.Name(), func() { _, _ = os.RemoveAll(lock.Name()), lock.Close() }, nil
	}}
}

// WithCopy calls use with the directory and the exact location of an off-site copy, and deletes the files afterwards.
//
// Deprecated: restore.Run takes an off-site copy itself.
func WithCopy(ctx context.Context, folder, location string, o offsite.Options, use func(directory, location string) error) error {
	b, err := backupfile.Open(ctx, location, UnpackingIn(folder, o))
	if err != nil {
		return fmt.Errorf("nothing was changed: %w", err)
	}
	defer b.Close()
	return use(b.Directory, b.Origin)
}

var errDownloading = errors.New("another command on this host is using an off-site copy or a packed backup: wait for it")

// lockDownload makes an empty downloadFolder and locks it. It does not take the lock of the folder, because a restore must
// not wait for a backup.
func lockDownload(folder string) (*os.File, error) {
	if err := removeDownload(folder); err != nil {
		return nil, err
	}
	directory := filepath.Join(folder, downloadFolder)
	if err := os.MkdirAll(directory, 0o700); err != nil {
		return nil, err
	}
	return tryLock(directory)
}

func tryLock(directory string) (*os.File, error) {
	lock, err := os.Open(directory)
	if err == nil && unix.Flock(int(lock.Fd()), unix.LOCK_EX|unix.LOCK_NB) != nil {
		return nil, errors.Join(errDownloading, lock.Close())
	}
	return lock, err
}

// removeDownload removes what a killed command has left, and nothing that a command uses.
func removeDownload(folder string) error {
	directory := filepath.Join(folder, downloadFolder)
	lock, err := tryLock(directory)
	if errors.Is(err, os.ErrNotExist) || errors.Is(err, errDownloading) {
		return nil
	}
	if err != nil {
		return err
	}
	return errors.Join(os.RemoveAll(directory), lock.Close())
}
