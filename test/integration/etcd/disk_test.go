//go:build integration

package etcd

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"unique"
	"unsafe"

	"golang.org/x/sys/unix"
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func mustRun(t *testing.T, command ...string) {
	t.Helper()
	if output, err := run(t, command); err != nil {
		t.Fatalf("%v: %v: %s", command, err, output)
	}
}

// entry is a copy of a file, a folder or a link. Hundreds of copies of a disk fit into memory: zeroes are left out, and equal blocks shared.
type entry struct {
	mode   fs.FileMode
	link   string
	size   int64
	blocks map[int64]unique.Handle[string]
}

func readEntry(path string) (e entry, err error) {
	info, err := os.Lstat(path)
	if err != nil {
		return e, err
	}
	if e.mode = info.Mode(); e.mode.IsDir() {
		return e, nil
	}
	if !e.mode.IsRegular() {
		e.link, err = os.Readlink(path)
		return e, err
	}
	file, err := os.Open(path)
	if err != nil {
		return e, err
	}
	defer file.Close()
	// What the kernel reads ahead would count as data.
	_ = unix.Fadvise(int(file.Fd()), 0, 0, unix.FADV_RANDOM)
	e.size, e.blocks = info.Size(), map[int64]unique.Handle[string]{}
	block, zeroes := make([]byte, 4096), make([]byte, 4096)
	for at := int64(0); ; at += int64(len(block)) {
		if at, err = file.Seek(at, unix.SEEK_DATA); errors.Is(err, unix.ENXIO) {
			return e, nil
		} else if err != nil {
			return e, err
		}
		n, err := file.Read(block)
		if err != nil && !errors.Is(err, io.EOF) {
			return e, err
		}
		if !bytes.Equal(block[:n], zeroes[:n]) {
			e.blocks[at] = unique.Make(string(block[:n]))
		}
	}
}

func (e entry) write(path string) error {
	if e.mode.IsDir() {
		return os.MkdirAll(path, e.mode)
	}
	if e.link != "" {
		return os.Symlink(e.link, path)
	}
	file, err := os.OpenFile(path, os.O_CREATE|os.O_EXCL|os.O_WRONLY, e.mode)
	if err != nil {
		return err
	}
	for at, block := range e.blocks {
		if err == nil {
			_, err = file.WriteAt([]byte(block.Value()), at)
		}
	}
	return errors.Join(err, file.Truncate(e.size), file.Close())
}

// tree is a copy of all that is at a path, by the rest of its path.
type tree map[string]entry

func (tr tree) equal(other tree) bool {
	return maps.EqualFunc(tr, other, func(a, b entry) bool { return a.link == b.link && a.size == b.size && maps.Equal(a.blocks, b.blocks) })
}

// readTree reads until it finds the same twice, since a write may be under way.
func readTree(t *testing.T, root string) (last tree) {
	t.Helper()
	for {
		found := tree{}
		must(t, filepath.WalkDir(root, func(path string, _ fs.DirEntry, err error) error {
			if err == nil && filepath.Base(path) != "lost+found" {
				found[strings.TrimPrefix(path, root)], err = readEntry(path)
			}
			if errors.Is(err, fs.ErrNotExist) {
				return nil
			}
			return err
		}))
		if found.equal(last) {
			return found
		}
		last = found
	}
}

func (tr tree) write(t *testing.T, root string) {
	t.Helper()
	for _, path := range slices.Sorted(maps.Keys(tr)) {
		must(t, tr[path].write(root+path))
	}
}

// disk is a file system in a file. That image has what the kernel has sent to the disk, and so what a power cut leaves.
type disk struct{ image, folder string }

// giveDisk moves the content of a folder to a disk of its own.
func giveDisk(t *testing.T, folder string) disk {
	t.Helper()
	d, content := disk{filepath.Join(t.TempDir(), "image"), folder}, readTree(t, folder)
	for _, command := range [][]string{
		{"mkfs.ext4", "-q", "-m0", "-b4096", "-N1000", "-O^resize_inode", "-Elazy_journal_init", d.image, "600M"},
		// With these options ext4 does not make up for a sync that a program has forgotten.
		{"mount", "-o", "loop,noatime,noauto_da_alloc,commit=600", d.image, folder},
	} {
		if output, err := run(t, command); err != nil {
			if os.Getenv("POWER_CUTS") != "" && os.Geteuid() == 0 {
				t.Fatalf("make a disk: %v: %s", err, output)
			}
			t.Skipf("no disk can be made: %v: %s", err, output)
		}
	}
	t.Cleanup(d.unmount)
	content.write(t, folder)
	mustRun(t, "sync", "--file-system", folder)
	return d
}

func (d disk) unmount() { _ = unix.Unmount(d.folder, unix.MNT_DETACH) }

// boot returns the files that a host finds on images of its disks.
func boot(t *testing.T, disks []disk, images []tree) tree {
	t.Helper()
	root := t.TempDir()
	for i, d := range disks {
		d = disk{filepath.Join(t.TempDir(), "image"), root + strings.TrimPrefix(d.folder, disks[0].folder)}
		images[i].write(t, d.image)
		defer os.Remove(d.image)
		mustRun(t, "mount", "-o", "loop", d.image, d.folder)
		defer d.unmount()
	}
	return readTree(t, root)
}

// cut is what a kill or a power cut leaves.
type cut struct {
	name  string
	files tree
	// done: the command had succeeded.
	done bool
}

// cutsOf runs a command, and returns what a kill and a power cut would have left before each of its changes, and after its end. Equal
// ones come once. All disks are mounted at or below the folder of the first.
func cutsOf(t *testing.T, command *exec.Cmd, disks ...disk) (cuts []cut) {
	t.Helper()
	type moment struct {
		name   string
		files  tree
		images []tree
	}
	var moments []moment
	keep := func(name string) {
		m := moment{name: name, files: readTree(t, disks[0].folder)}
		for _, d := range disks {
			m.images = append(m.images, readTree(t, d.image))
		}
		moments = append(moments, m)
	}
	trace(t, command, disks[0].folder, func(call string) { keep(fmt.Sprintf("before change %d, %s", len(moments)+1, call)) })
	keep("after the end")
	var booted tree
	for i, m := range moments {
		if i == 0 || !slices.EqualFunc(m.images, moments[i-1].images, tree.equal) {
			booted = boot(t, disks, m.images)
		}
		done := i == len(moments)-1
		for _, c := range []cut{{"killed " + m.name, m.files, done}, {"power cut " + m.name, booted, done}} {
			if !slices.ContainsFunc(cuts, func(other cut) bool { return other.done == done && other.files.equal(c.files) }) {
				cuts = append(cuts, c)
			}
		}
	}
	t.Logf("%d changes leave %d different states", len(moments)-1, len(cuts))
	return cuts
}

// trace runs a command, which must succeed. It holds the command and its children before each system call that may change a folder.
func trace(t *testing.T, command *exec.Cmd, folder string, before func(call string)) {
	t.Helper()
	// The tracer is a thread.
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	command.Stderr, command.SysProcAttr = os.Stderr, &syscall.SysProcAttr{Ptrace: true, Setpgid: true}
	must(t, command.Start())
	first := command.Process.Pid
	for {
		var status unix.WaitStatus
		thread, err := unix.Wait4(-first, &status, unix.WALL, nil)
		if errors.Is(err, unix.EINTR) {
			continue
		}
		must(t, err)
		signal := 0
		switch {
		case !status.Stopped() && thread != first:
			continue
		case !status.Stopped():
			if status.ExitStatus() != 0 {
				t.Fatalf("%v ended with status %d", command.Args, status.ExitStatus())
			}
			return
		case status.StopSignal() == unix.SIGTRAP|0x80:
			if call := changeOf(thread, folder); call != "" {
				before(call)
			}
		case status.StopSignal() == unix.SIGTRAP:
			_ = unix.PtraceSetOptions(thread, unix.PTRACE_O_TRACESYSGOOD|unix.PTRACE_O_EXITKILL|
				unix.PTRACE_O_TRACECLONE|unix.PTRACE_O_TRACEFORK|unix.PTRACE_O_TRACEVFORK|unix.PTRACE_O_TRACEEXEC)
		case status.StopSignal() != unix.SIGSTOP:
			signal = int(status.StopSignal())
		}
		// It may have been killed meanwhile.
		_ = unix.PtraceSyscall(thread, signal)
	}
}

// changeOf names the system call that a stopped thread is about to make, if that may change a folder.
func changeOf(thread int, folder string) string {
	// struct ptrace_syscall_info of ptrace(2).
	var call struct {
		op        uint8
		_         [23]byte
		number    uint64
		arguments [6]uint64
	}
	_, _, failed := unix.Syscall6(unix.SYS_PTRACE, unix.PTRACE_GET_SYSCALL_INFO, uintptr(thread), unsafe.Sizeof(call), uintptr(unsafe.Pointer(&call)), 0, 0)
	if failed != 0 || call.op != unix.PTRACE_SYSCALL_INFO_ENTRY {
		return ""
	}
	on := func(name string, descriptor uint64) string {
		if path, _ := os.Readlink(fmt.Sprintf("/proc/%d/fd/%d", thread, descriptor)); strings.HasPrefix(path, folder) {
			return name + " " + filepath.Base(path)
		}
		return ""
	}
	switch call.number {
	case unix.SYS_WRITE, unix.SYS_PWRITE64, unix.SYS_FTRUNCATE, unix.SYS_FALLOCATE, unix.SYS_FCHMOD:
		return on("write", call.arguments[0])
	case unix.SYS_COPY_FILE_RANGE:
		return on("write", call.arguments[2])
	case unix.SYS_FSYNC, unix.SYS_FDATASYNC, unix.SYS_SYNCFS:
		return on("sync", call.arguments[0])
	case unix.SYS_RENAMEAT, unix.SYS_RENAMEAT2:
		return "rename"
	case unix.SYS_MKDIRAT:
		return "mkdir"
	case unix.SYS_UNLINKAT:
		return "remove"
	case unix.SYS_OPENAT:
		if call.arguments[2]&(unix.O_CREAT|unix.O_TRUNC) != 0 {
			return "create"
		}
	}
	return ""
}
