package livegather

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"sync"
)

// files is a must-gather that is being collected in memory. It is safe for concurrent use.
type files struct {
	mutex  sync.Mutex
	text   map[string][]byte
	failed map[string]error
}

// add stores a file. One with an error exists but cannot be opened, so that nobody takes its objects to be absent.
func (f *files) add(name string, text []byte, err error) {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	if f.text == nil {
		f.text, f.failed = map[string][]byte{}, map[string]error{}
	}
	f.text[name] = text
	if err != nil {
		f.failed[name] = err
	}
}

// failure returns the first error among the files whose names have a prefix.
func (f *files) failure(prefix string) error {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	for _, name := range slices.Sorted(maps.Keys(f.failed)) {
		if strings.HasPrefix(name, prefix) {
			return f.failed[name]
		}
	}
	return nil
}

// tree returns the files as a file system. Outside of tests, a zip archive is the standard library's only one in memory.
func (f *files) tree() (fs.FS, error) {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	var packed bytes.Buffer
	archive := zip.NewWriter(&packed)
	for name, text := range f.text {
		file, err := archive.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store})
		if err == nil {
			_, err = file.Write(text)
		}
		if err != nil {
			return nil, fmt.Errorf("store %s: %w", name, err)
		}
	}
	if err := archive.Close(); err != nil {
		return nil, fmt.Errorf("store the answers: %w", err)
	}
	reader, err := zip.NewReader(bytes.NewReader(packed.Bytes()), int64(packed.Len()))
	return tree{reader, f.failed}, err
}

type tree struct {
	all    fs.FS
	failed map[string]error
}

func (t tree) Stat(name string) (fs.FileInfo, error) { return fs.Stat(t.all, name) }

func (t tree) Open(name string) (fs.File, error) {
	if err := t.failed[name]; err != nil {
		return nil, err
	}
	return t.all.Open(name)
}
