package hostinit

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"
)

// path is the search path in hosts.
const path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

// LocalDir is mounted at /usr/local, which is writable as on RHCOS.
const LocalDir = "/var/usrlocal"

// devices of the machine that programs need; none gives access to hardware.
var devices = []string{"null", "zero", "full", "random", "urandom", "tty"}

// prepareRoot makes root, an existing folder, ready to become the root of the
// calling process: the machine's programs, devices, and a fresh /proc, /sys and /run. It
// must run in the host's own namespaces.
func prepareRoot(root string) error {
	// Nothing of what follows may spread to the namespace this one was made from.
	if err := unix.Mount("", "/", "", unix.MS_REC|unix.MS_PRIVATE, ""); err != nil {
		return fmt.Errorf("make mounts private: %w", err)
	}
	if err := bind(root, root, false); err != nil {
		return err
	}
	for _, dir := range []string{"proc", "sys", "dev", "tmp", "run", "etc", "var/log", "usr"} {
		if err := os.MkdirAll(filepath.Join(root, dir), 0o755); err != nil {
			return fmt.Errorf("prepare root: %w", err)
		}
	}
	if err := bind("/usr", filepath.Join(root, "usr"), true); err != nil {
		return err
	}
	for _, dir := range []string{"/bin", "/sbin", "/lib", "/lib32", "/lib64"} {
		if err := mirror(dir, root); err != nil {
			return err
		}
	}
	local := filepath.Join(root, LocalDir)
	if err := os.MkdirAll(filepath.Join(local, "bin"), 0o755); err != nil {
		return fmt.Errorf("prepare root: %w", err)
	}
	if err := bind(local, filepath.Join(root, "usr/local"), false); err != nil {
		return err
	}
	// The empty /sys/fs/cgroup keeps the machine's cgroups out of reach.
	for _, m := range []struct{ kind, dir, options string }{
		{"proc", "proc", ""}, {"sysfs", "sys", ""}, {"tmpfs", "sys/fs/cgroup", "mode=755"}, {"tmpfs", "run", "mode=755"},
	} {
		if err := unix.Mount(m.kind, filepath.Join(root, m.dir), m.kind, unix.MS_NOSUID|unix.MS_NODEV, m.options); err != nil {
			return fmt.Errorf("mount /%s: %w", m.dir, err)
		}
	}
	if err := os.Symlink("../run", filepath.Join(root, "var/run")); err != nil && !errors.Is(err, os.ErrExist) {
		return fmt.Errorf("prepare root: %w", err)
	}
	return prepareDevices(filepath.Join(root, "dev"))
}

// mirror gives root what dir is on this machine: a link, a folder, or nothing.
func mirror(dir, root string) error {
	inside := filepath.Join(root, dir)
	info, err := os.Lstat(dir)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("prepare root: %w", err)
	}
	if info.Mode()&os.ModeSymlink == 0 {
		return mount(dir, inside, true)
	}
	target, err := os.Readlink(dir)
	if err != nil {
		return fmt.Errorf("prepare root: %w", err)
	}
	if err := os.Symlink(target, inside); err != nil && !errors.Is(err, os.ErrExist) {
		return fmt.Errorf("prepare root: %w", err)
	}
	return nil
}

// prepareDevices builds a /dev of its own: mount points for volumes are made
// below it, and must not appear on the machine.
func prepareDevices(dev string) error {
	if err := unix.Mount("dev", dev, "tmpfs", unix.MS_NOSUID, "mode=755,size=1m"); err != nil {
		return fmt.Errorf("mount /dev: %w", err)
	}
	for _, name := range devices {
		if err := mount(filepath.Join("/dev", name), filepath.Join(dev, name), false); err != nil {
			return err
		}
	}
	// The kubelet reads the kernel's log where it may.
	if _, err := os.Stat("/dev/kmsg"); err == nil {
		if err := mount("/dev/kmsg", filepath.Join(dev, "kmsg"), false); err != nil {
			return err
		}
	}
	for name, target := range map[string]string{
		"fd": "/proc/self/fd", "stdin": "/proc/self/fd/0", "stdout": "/proc/self/fd/1", "stderr": "/proc/self/fd/2", "ptmx": "pts/ptmx",
	} {
		if err := os.Symlink(target, filepath.Join(dev, name)); err != nil {
			return fmt.Errorf("prepare /dev: %w", err)
		}
	}
	for name, kind := range map[string]string{"pts": "devpts", "shm": "tmpfs"} {
		dir := filepath.Join(dev, name)
		if err := os.Mkdir(dir, 0o755); err != nil {
			return fmt.Errorf("prepare /dev: %w", err)
		}
		options := "mode=1777,size=16m"
		if kind == "devpts" {
			options = "newinstance,ptmxmode=0666,mode=0620"
		}
		if err := unix.Mount(name, dir, kind, unix.MS_NOSUID|unix.MS_NOEXEC, options); err != nil {
			return fmt.Errorf("mount /dev/%s: %w", name, err)
		}
	}
	return nil
}

// mount makes source, a file or a folder, visible at target, which is created
// where it is missing.
func mount(source, target string, readOnly bool) error {
	info, err := os.Stat(source)
	if err != nil {
		return fmt.Errorf("bind %s: %w", source, err)
	}
	if err := makeMountPoint(target, info.IsDir()); err != nil {
		return fmt.Errorf("bind %s: %w", source, err)
	}
	return bind(source, target, readOnly)
}

func makeMountPoint(target string, dir bool) error {
	if dir {
		return os.MkdirAll(target, 0o755)
	}
	if err := os.MkdirAll(filepath.Dir(target), 0o755); err != nil {
		return err
	}
	file, err := os.OpenFile(target, os.O_CREATE|os.O_RDONLY, 0o644)
	if err != nil {
		return err
	}
	return file.Close()
}

func bind(source, target string, readOnly bool) error {
	if err := unix.Mount(source, target, "", unix.MS_BIND|unix.MS_REC, ""); err != nil {
		return fmt.Errorf("bind %s to %s: %w", source, target, err)
	}
	if !readOnly {
		return nil
	}
	// In a user namespace the flags that the mount already has are locked and
	// must be repeated.
	var fs unix.Statfs_t
	if err := unix.Statfs(target, &fs); err != nil {
		return fmt.Errorf("read flags of %s: %w", target, err)
	}
	const kept = unix.MS_NOSUID | unix.MS_NODEV | unix.MS_NOEXEC | unix.MS_NOATIME | unix.MS_NODIRATIME | unix.MS_RELATIME
	flags := uintptr(fs.Flags)&kept | unix.MS_BIND | unix.MS_REMOUNT | unix.MS_RDONLY
	if err := unix.Mount("", target, "", flags, ""); err != nil {
		return fmt.Errorf("make %s read-only: %w", target, err)
	}
	return nil
}

// enterRoot makes root the root folder of this process and its namespace and
// lets go of the old one.
func enterRoot(root string) error {
	if err := os.Chdir(root); err != nil {
		return fmt.Errorf("enter root: %w", err)
	}
	// Stacks the old root on the new one, which needs no folder to put it in.
	if err := unix.PivotRoot(".", "."); err != nil {
		return fmt.Errorf("change root: %w", err)
	}
	if err := unix.Unmount(".", unix.MNT_DETACH); err != nil {
		return fmt.Errorf("let go of the old root: %w", err)
	}
	if err := os.Chdir("/"); err != nil {
		return fmt.Errorf("enter root: %w", err)
	}
	return nil
}
