package unpack

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"regexp"
	"strings"
	"sync/atomic"
	"time"
)

// The limits of one walk. docs/explain.md states them.
const (
	// MaxNesting bounds archives within archives, and the layers of compression of one file.
	MaxNesting = 4
	// MaxDepth bounds directories within directories.
	MaxDepth = 64
	// MaxFiles bounds the files and directories that are listed.
	MaxFiles = 2_000_000
	// MaxBytes bounds what is decompressed.
	MaxBytes = 100 << 30
)

// ErrLimit is wrapped by the error of a walk that exceeds a limit.
var ErrLimit = errors.New("that is over the limit; unpack it and give the directory that you need")

// ErrNotFile is returned for a link, a pipe or a device that is opened.
var ErrNotFile = errors.New("it is not a regular file")

// Visitor chooses what is read. An error that it returns stops the walk.
type Visitor interface {
	// Enter reports whether a directory is listed. In an archive, all files are visited.
	Enter(directory string) bool
	// Unlisted is told of a directory that could not be listed.
	Unlisted(directory string, err error)
	// Take is offered each file.
	Take(*File) (taken bool, err error)
	// Other gets the files that were not taken: at once in a tar archive, otherwise after all files were offered.
	Other(*File) error
}

// Each is a Visitor that takes every file.
type Each func(*File) error

func (Each) Enter(string) bool            { return true }
func (Each) Unlisted(string, error)       {}
func (e Each) Take(f *File) (bool, error) { return true, e(f) }
func (Each) Other(*File) error            { return nil }

// File is valid during the call that it is passed to. It can be opened once.
type File struct {
	// Name is the path below what is walked, with slashes. An archive counts as a directory.
	Name string
	// Archive is the Name of the archive that holds the file, or "." if that is what is walked.
	Archive string
	// Size and Modified are known in archives. In a directory, Size is known once the file is open.
	Size     int64
	Modified time.Time

	walk    *Walker
	nesting int
	open    func() (io.ReadCloser, error)
}

// Walker makes one walk.
type Walker struct {
	Visitor Visitor
	// Decrypt, if set, returns the plain form of a stream that is encrypted, and nil for any other.
	Decrypt func(*bufio.Reader) (io.Reader, error)
	// Files counts what was listed, and Bytes what was decompressed. Both may be read during the walk.
	Files, Bytes atomic.Int64
}

// Walk visits the files of a directory or an archive.
func (w *Walker) Walk(name string) error {
	info, err := os.Stat(name)
	if err != nil {
		return err
	}
	if info.IsDir() {
		root, err := os.OpenRoot(name)
		if err != nil {
			return err
		}
		defer func() { _ = root.Close() }()
		return w.WalkFS(root.FS())
	}
	return w.File(name).Walk(nil)
}

// Stream returns a pipe as the root of the walk.
func (w *Walker) Stream(in io.Reader) *File {
	return &File{Name: ".", walk: w, open: func() (io.ReadCloser, error) { return io.NopCloser(in), nil }}
}

// oldTar matches a header without a magic number: a padded name, and then the mode.
var oldTar = regexp.MustCompile(`^[^\x00]+\x00{2,}[ 0-7]{6}`)

// Walk visits the files of an archive. Any other content goes to plain, unless that is nil.
func (f *File) Walk(plain func(*Archive) error) error {
	archive, err := f.Open()
	if err != nil {
		return damaged(err)
	}
	defer func() { _ = archive.Close() }()
	if head, err := archive.Peek(512); plain != nil && (err == nil || err == io.EOF) && archive.Format() == "" && !oldTar.Match(head) {
		return plain(archive)
	}
	return archive.Walk()
}

// File returns a file on the disk, as the root of the walk.
func (w *Walker) File(name string) *File {
	return &File{Name: ".", walk: w, open: func() (io.ReadCloser, error) { return os.Open(name) }}
}

// Raw opens the file as it is stored.
func (f *File) Raw() (io.ReadCloser, error) { return f.open() }

// WalkFS visits the files of a tree.
func (w *Walker) WalkFS(tree fs.FS) error {
	var others []string
	err := fs.WalkDir(tree, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil && name == ".":
			return err
		case err != nil:
			w.Visitor.Unlisted(name, err)
			return fs.SkipDir
		case entry.IsDir() && (leftover(name) || !w.Visitor.Enter(name)):
			return fs.SkipDir
		}
		if err := w.count(name); err != nil || entry.IsDir() || leftover(name) {
			return err
		}
		taken, err := w.Visitor.Take(w.fileIn(tree, name))
		if !taken {
			others = append(others, name)
		}
		return err
	})
	for i := 0; err == nil && i < len(others); i++ {
		err = w.Visitor.Other(w.fileIn(tree, others[i]))
	}
	return err
}

func (w *Walker) fileIn(tree fs.FS, name string) *File {
	f := &File{Name: name, Archive: ".", walk: w}
	f.open = func() (io.ReadCloser, error) {
		// Opening a pipe would wait for a writer.
		info, err := fs.Stat(tree, name)
		if err != nil {
			return nil, err
		}
		if !info.Mode().IsRegular() {
			return nil, ErrNotFile
		}
		f.Size = info.Size()
		return tree.Open(name)
	}
	return f
}

func (w *Walker) count(name string) error {
	if w.Files.Add(1) > MaxFiles {
		return fmt.Errorf("it has more than %d files: %w", MaxFiles, ErrLimit)
	}
	if strings.Count(name, "/") > MaxDepth {
		return fmt.Errorf("it has directories more than %d deep: %w", MaxDepth, ErrLimit)
	}
	return nil
}

// fits returns an error unless size more bytes are within the limit.
func (w *Walker) fits(size int64) error {
	if size < 0 || size > MaxBytes-w.Bytes.Load() {
		return fmt.Errorf("it unpacks to more than %d GiB: %w", MaxBytes>>30, ErrLimit)
	}
	return nil
}

func (w *Walker) counted(from io.Reader) io.Reader {
	return readFunc(func(p []byte) (int, error) {
		if err := w.fits(0); err != nil {
			return 0, err
		}
		n, err := from.Read(p)
		w.Bytes.Add(int64(n))
		return n, err
	})
}
