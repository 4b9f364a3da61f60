package start

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"time"
)

// aside is the beginning of the name of each folder with the data of a removed member. The operator that OpenShift ships
// today uses the same.
const aside = "member-removed-archive-"

// setAside renames the data in a data directory, and then deletes what was set aside before. If the disk has no room for as
// much again, it deletes the new copy too: the cluster has the data, and a full disk would stop the new member.
func setAside(directory string, now time.Time, log io.Writer) error {
	older, err := filepath.Glob(filepath.Join(directory, aside+"*"))
	if err != nil {
		return fmt.Errorf("list data that were set aside: %w", err)
	}
	kept := filepath.Join(directory, aside+now.UTC().Format("2006-01-02_150405.000"))
	if err := os.Rename(filepath.Join(directory, memberFolder), kept); err != nil {
		return fmt.Errorf("set data aside: %w", err)
	}
	fmt.Fprintf(log, "the log and the database of the former member are in %s\n", kept)
	for _, folder := range older {
		if err := os.RemoveAll(folder); err != nil {
			return fmt.Errorf("delete data that were set aside before: %w", err)
		}
	}
	if enough, err := hasRoomFor(kept); err != nil || enough {
		return err
	}
	fmt.Fprintf(log, "%s is deleted: it leaves no room for the data of the new member\n", kept)
	if err := os.RemoveAll(kept); err != nil {
		return fmt.Errorf("delete data that leave no room for new ones: %w", err)
	}
	return nil
}

// emptyDatabase is more than a database takes on the disk as long as it has no data.
const emptyDatabase = 256 << 10

// clearForJoin takes away a database without a log, which etcd would take for its own. A first start that was broken off leaves an
// empty one: etcd gets data only once it has a log. Any other may be the only copy, and is set aside (invariant I14).
func clearForJoin(directory string, now time.Time, log io.Writer) error {
	rest := filepath.Join(directory, memberFolder)
	size, err := sizeOf(filepath.Join(rest, "snap"))
	if err != nil {
		return err
	}
	if size > emptyDatabase {
		return setAside(directory, now, log)
	}
	if err := os.RemoveAll(rest); err != nil {
		return fmt.Errorf("remove the rest of a first start: %w", err)
	}
	return nil
}

// hasRoomFor reports whether the disk has as much free space as a folder takes.
func hasRoomFor(folder string) (bool, error) {
	var disk syscall.Statfs_t
	if err := syscall.Statfs(folder, &disk); err != nil {
		return false, fmt.Errorf("read free space: %w", err)
	}
	size, err := sizeOf(folder)
	return int64(disk.Bavail)*disk.Bsize >= size, err
}

// sizeOf returns what a folder takes on the disk; 0 if it is not there. etcd makes files longer than what it writes to them.
func sizeOf(folder string) (size int64, err error) {
	err = filepath.WalkDir(folder, func(path string, _ fs.DirEntry, err error) error {
		var info syscall.Stat_t
		if err == nil {
			err = syscall.Lstat(path, &info)
		}
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		size += info.Blocks * 512
		return err
	})
	if err != nil {
		return 0, fmt.Errorf("read size of data: %w", err)
	}
	return size, nil
}
