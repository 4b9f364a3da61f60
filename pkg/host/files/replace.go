package files

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"
)

const (
	private = 0o700
	secret  = 0o600
	program = 0o755
)

// beside is where the new content of a file or folder is written. Nobody takes a name with a dot for a revision or a manifest.
func beside(path string) string {
	return filepath.Join(filepath.Dir(path), "."+filepath.Base(path)+".new")
}

// modeOf lets root alone read a file that is no program. Programs are in folders named bin.
func modeOf(path string) fs.FileMode {
	if filepath.Base(filepath.Dir(path)) == "bin" {
		return program
	}
	return secret
}

// inOrder makes the steps of a change. It can be ended before each of them, and the host is as good as after a power cut. If one
// fails, nothing is left of the new content: the disk may be full.
func inOrder(ctx context.Context, fresh string, steps ...func() error) error {
	for _, step := range steps {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := step(); err != nil {
			return errors.Join(err, os.RemoveAll(fresh))
		}
	}
	return nil
}

// Replace replaces a file in one step.
func Replace(ctx context.Context, path string, content []byte) error {
	return ReplaceThrough(ctx, filepath.Dir(path), path, content)
}

// ReplaceThrough is Replace for a file in a folder that somebody watches. The new content is written in another folder of the
// same file system.
func ReplaceThrough(ctx context.Context, folder, path string, content []byte) error {
	if holds(path, content) {
		return nil
	}
	// Another program may replace the same file.
	lock, err := Lock(folder)
	if err != nil {
		return err
	}
	defer lock.Close()
	return replaceThrough(ctx, folder, path, content)
}

// ReplaceLocked is Replace for whoever has locked the folder of the file.
func ReplaceLocked(ctx context.Context, path string, content []byte) error {
	return replaceThrough(ctx, filepath.Dir(path), path, content)
}

func replaceThrough(ctx context.Context, folder, path string, content []byte) error {
	fresh := beside(filepath.Join(folder, filepath.Base(path)))
	return inOrder(ctx, fresh,
		func() error { return write(fresh, content, modeOf(path)) },
		func() error { return os.Rename(fresh, path) },
		func() error { return Sync(filepath.Dir(path)) },
	)
}

// ReplaceFolder gives a folder these files and no others, all in one step.
func ReplaceFolder(ctx context.Context, path string, files map[string][]byte) error {
	fresh := beside(path)
	// A program that was killed may have left a key there.
	if err := os.RemoveAll(fresh); err != nil || folderHolds(path, files) {
		return err
	}
	return inOrder(ctx, fresh,
		func() error { return os.Mkdir(fresh, private) },
		func() (err error) {
			for name, content := range files {
				err = errors.Join(err, write(filepath.Join(fresh, name), content, modeOf(filepath.Join(path, name))))
			}
			return err
		},
		func() error { return Sync(fresh) },
		func() error { return exchange(fresh, path) },
		func() error { return Sync(filepath.Dir(path)) },
		func() error { return os.RemoveAll(fresh) },
	)
}

func holds(path string, content []byte) bool {
	info, err := os.Stat(path)
	if err != nil || info.Mode() != modeOf(path) || info.Size() != int64(len(content)) {
		return false
	}
	there, err := os.ReadFile(path)
	return err == nil && bytes.Equal(there, content)
}

func folderHolds(path string, files map[string][]byte) bool {
	info, err := os.Stat(path)
	if err != nil || info.Mode().Perm() != private {
		return false
	}
	for name, content := range files {
		if !holds(filepath.Join(path, name), content) {
			return false
		}
	}
	there, err := os.ReadDir(path)
	return err == nil && len(there) == len(files)
}

// write leaves a new file on the disk. It never writes through a link that is at path: a container that may write the
// directory could have root overwrite any file of the host that way.
func write(path string, content []byte, mode fs.FileMode) error {
	if err := unix.Unlink(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return &os.PathError{Op: "remove", Path: path, Err: err}
	}
	file, err := os.OpenFile(path, os.O_CREATE|os.O_EXCL|os.O_WRONLY, mode)
	if err != nil {
		return err
	}
	_, err = file.Write(content)
	return errors.Join(err, file.Chmod(mode), file.Sync(), file.Close())
}

// Exists reports whether something is at path, or may be: a path that cannot be checked counts as existing.
func Exists(path string) bool {
	_, err := os.Lstat(path)
	return !errors.Is(err, fs.ErrNotExist)
}

// Sync brings the names in a folder, or the content of a file, to the disk.
func Sync(path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(file.Sync(), file.Close())
}

// exchange puts a new folder in the place of the old one, and the old one in its.
func exchange(fresh, path string) error {
	err := unix.Renameat2(unix.AT_FDCWD, fresh, unix.AT_FDCWD, path, unix.RENAME_EXCHANGE)
	switch {
	case errors.Is(err, unix.ENOENT):
		return os.Rename(fresh, path)
	case errors.Is(err, unix.EINVAL), errors.Is(err, unix.ENOSYS), errors.Is(err, unix.EOPNOTSUPP):
		return replaceEach(fresh, path)
	case err != nil:
		return &os.LinkError{Op: "exchange", Old: fresh, New: path, Err: err}
	}
	return nil
}

// replaceEach is for file systems that cannot exchange folders. Each file is the old one or the new one, but for a moment
// not all of them are of the same age; and files that are wanted no more stay.
func replaceEach(fresh, path string) error {
	entries, err := os.ReadDir(fresh)
	for _, entry := range entries {
		if !entry.IsDir() {
			err = errors.Join(err, os.Rename(filepath.Join(fresh, entry.Name()), filepath.Join(path, entry.Name())))
		}
	}
	return errors.Join(err, Sync(path))
}

// Make makes a folder below root. Only the root user can read it, or the folders that lead to it.
func Make(root, path string) error {
	err := os.MkdirAll(path, private)
	for ; err == nil && path != root; path = filepath.Dir(path) {
		err = errors.Join(os.Chmod(path, private), Sync(filepath.Dir(path)))
	}
	return err
}

// Lock waits until no other program has locked a folder. Closing the file, or the end of the program, lets the next one in.
func Lock(folder string) (*os.File, error) {
	file, err := os.Open(folder)
	if err != nil {
		return nil, err
	}
	for err = unix.EINTR; errors.Is(err, unix.EINTR); {
		err = unix.Flock(int(file.Fd()), unix.LOCK_EX)
	}
	if err != nil {
		return nil, errors.Join(&os.PathError{Op: "lock", Path: folder, Err: err}, file.Close())
	}
	return file, nil
}
