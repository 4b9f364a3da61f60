package hosts

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"
)

const (
	// dataDiskBytes is the size of a data disk. Only what is written takes memory.
	dataDiskBytes = 10 << 30
	// leftBytes is what a full disk leaves, so that etcd goes on until it needs another WAL segment.
	leftBytes = 32 << 20
)

func (h *Host) dataDirectory() string { return filepath.Join(h.Root(), "var/lib/etcd") }

func (h *Host) mountDataDisk() error {
	if !h.settings.DataDisks {
		return nil
	}
	if err := os.MkdirAll(h.dataDirectory(), 0o755); err != nil {
		return err
	}
	return h.sizeDataDisk(0, dataDiskBytes)
}

func (h *Host) unmountDataDisk() error {
	if !h.settings.DataDisks {
		return nil
	}
	return unix.Unmount(h.dataDirectory(), unix.MNT_DETACH)
}

func (h *Host) sizeDataDisk(flags uintptr, bytes uint64) error {
	if !h.settings.DataDisks {
		return errors.New("all hosts share one disk in this lab: put `data-disks: true` into the scenario, or start it with --data-disks")
	}
	if err := unix.Mount("data", h.dataDirectory(), "tmpfs", flags, fmt.Sprintf("size=%d,mode=700", bytes)); err != nil {
		return fmt.Errorf("mount the data disk of %s: %w", h.Name, err)
	}
	return nil
}

// FillDisk shrinks the data disk to what is on it, until FreeDisk.
func (h *Host) FillDisk() error {
	var fs unix.Statfs_t
	if err := unix.Statfs(h.dataDirectory(), &fs); err != nil {
		return fmt.Errorf("read the size of the data disk of %s: %w", h.Name, err)
	}
	return h.sizeDataDisk(unix.MS_REMOUNT, (fs.Blocks-fs.Bfree)*uint64(fs.Bsize)+leftBytes)
}

// FreeDisk undoes FillDisk.
func (h *Host) FreeDisk() error { return h.sizeDataDisk(unix.MS_REMOUNT, dataDiskBytes) }
