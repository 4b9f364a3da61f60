package backupfile

import (
	"archive/tar"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/klauspost/compress/zstd"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/internal/progress"
)

// Shelf is where backups lie with their journal.
type Shelf interface {
	// List has at least the backups and segments that lead to the times from one to another.
	List(ctx context.Context, from, to time.Time) (List, error)
	// Fetch writes the files of some segments, or of a backup, into a directory. Only Past calls it.
	Fetch(ctx context.Context, node string, locations []string, directory string) error
}

// local is a directory with backups and segments, at most two levels down, or one backup beside its journal.
type local string

func (l local) List(context.Context, time.Time, time.Time) (all List, err error) {
	root, snapshot := string(l), ""
	if !isDirectory(root) {
		root, snapshot = filepath.Split(root)
	}
	root, err = filepath.Abs(root)
	directories, journals := []string{root}, []string{filepath.Join(root, journal.Directory)}
	if len(list(root).snapshots) > 0 {
		journals = append(journals, root, filepath.Join(filepath.Dir(root), journal.Directory))
	} else {
		for _, pattern := range []string{"[^.]*", "[^.]*/[^.]*"} {
			// Glob fails only for a malformed pattern.
			names, _ := fs.Glob(os.DirFS(root), pattern)
			for _, name := range names {
				if isDirectory(filepath.Join(root, name)) {
					directories = append(directories, filepath.Join(root, name))
				}
			}
		}
		journals = directories
	}
	for _, directory := range slices.Compact(slices.Sorted(slices.Values(slices.Concat(directories, journals)))) {
		if _, unread := os.ReadDir(directory); !errors.Is(unread, fs.ErrNotExist) {
			all.note(unread)
		}
	}
	for _, directory := range directories {
		found, unread := Find(directory)
		all.note(unread)
		for _, f := range found {
			if m := f.Manifest; m != nil && (snapshot == "" || snapshot == f.Snapshot) {
				all.Backups = append(all.Backups, Entry{
					ID: ID{Time: m.Time}, Location: filepath.Join(directory, f.Snapshot), Cluster: m.Cluster, Revision: m.Revision,
					Stale: m.Doubt != "", LacksKeys: len(m.MissingKeys) > 0,
				})
			}
		}
	}
	for _, directory := range journals {
		segments, unread := journal.List(directory)
		all.note(unread)
		all.Segments = append(all.Segments, segments...)
	}
	return all, err
}

func (local) Fetch(context.Context, string, []string, string) error { return errors.ErrUnsupported }

func (l *List) note(problem error) {
	if problem != nil {
		l.Problems = append(l.Problems, problem.Error())
	}
}

// bucket is the off-site copies and their journal.
type bucket struct{ *offsite.Journal }

func (b bucket) List(ctx context.Context, from, to time.Time) (all List, err error) {
	bases, err := b.Bases(ctx, from, to)
	oldest := map[string]time.Time{}
	for _, c := range bases {
		all.Backups = append(all.Backups, Entry{ID: ID{c.Node, c.Time}, Location: c.URL, Cluster: c.Cluster, Revision: c.Revision, LacksKeys: c.LacksKeys})
		oldest[c.Cluster] = c.Time
	}
	for _, cluster := range slices.Sorted(maps.Keys(oldest)) {
		// The revision of a backup is as old as the last write before it, which the piece of that time repeats.
		pieces, err := b.Pieces(ctx, cluster, oldest[cluster], to.Add(journal.ProofDelay))
		if err != nil {
			return List{}, err
		}
		for _, p := range pieces {
			all.Segments = append(all.Segments, p.Segments...)
		}
	}
	all.Problems = b.Problems()
	return all, err
}

func (b bucket) Fetch(ctx context.Context, _ string, locations []string, directory string) error {
	return b.Journal.Fetch(ctx, locations, directory)
}

// JournalIn returns the latest times that the journal of each cluster with some copies can restore.
func JournalIn(ctx context.Context, copies []offsite.Copy, o offsite.Options) (l List) {
	directories := map[string]bool{}
	for _, c := range copies {
		directory, _ := path.Split(c.URL)
		directories[directory] = true
	}
	for directory := range directories {
		j, err := offsite.OpenJournal(ctx, directory, o)
		if err == nil {
			var spans []journal.Span
			spans, err = j.Span(ctx)
			l.Restorable, l.Problems = append(l.Restorable, spans...), append(l.Problems, j.Problems()...)
			j.Close()
		}
		l.note(err)
	}
	return l
}

// Send writes segments, or the files in the directories of backups, for Receive. They must be below root.
func Send(to io.Writer, root string, locations []string) error {
	below, err := os.OpenRoot(root)
	if err != nil {
		return err
	}
	defer below.Close()
	compressed, err := zstd.NewWriter(to, zstd.WithEncoderConcurrency(1), zstd.WithEncoderLevel(zstd.SpeedFastest))
	if err != nil {
		return err
	}
	archive := tar.NewWriter(compressed)
	for _, location := range locations {
		name, ok := strings.CutPrefix(location, root+"/")
		if !ok {
			return fmt.Errorf("%q is not in %s", location, root)
		}
		err := fs.WalkDir(below.FS(), name, func(name string, entry fs.DirEntry, err error) error {
			if err != nil || !entry.Type().IsRegular() {
				return err
			}
			return send(archive, below, name)
		})
		if err != nil {
			return err
		}
	}
	return cmp.Or(archive.Close(), compressed.Close())
}

// send takes as much of a growing file as it has at first.
func send(to *tar.Writer, below *os.Root, name string) error {
	file, err := below.Open(name)
	if err != nil {
		return err
	}
	defer file.Close()
	info, err := file.Stat()
	if err == nil {
		err = to.WriteHeader(&tar.Header{Name: path.Base(name), Size: info.Size(), Mode: 0o600})
	}
	if err == nil {
		_, err = io.CopyN(to, file, info.Size())
	}
	return err
}

// Receive writes the files that Send has sent into a directory.
func Receive(from io.Reader, directory string, log io.Writer) error {
	step := progress.Count(log, "MiB fetched")
	defer step.Stop()
	decompressed, err := zstd.NewReader(from, zstd.WithDecoderConcurrency(1))
	if err != nil {
		return err
	}
	defer decompressed.Close()
	for archive, rest := tar.NewReader(decompressed), int64(0); ; {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		file, err := os.OpenFile(filepath.Join(directory, filepath.Base(header.Name)), os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
		if err != nil {
			return err
		}
		for n := int64(0); err == nil; rest %= 1 << 20 {
			n, err = io.CopyN(file, archive, 1<<20)
			rest += n
			step.Add(int(rest >> 20))
		}
		if closed := file.Close(); !errors.Is(err, io.EOF) || closed != nil {
			return cmp.Or(closed, err)
		}
	}
}
