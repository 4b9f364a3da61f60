package files

import (
	"fmt"

	"golang.org/x/sys/unix"
)

// Free returns how many bytes an ordinary user may still write to the disk with a path.
func Free(path string) (int64, error) {
	var disk unix.Statfs_t
	if err := unix.Statfs(path, &disk); err != nil {
		return 0, fmt.Errorf("read the free space of %s: %w", path, err)
	}
	return int64(disk.Bavail) * disk.Bsize, nil
}
