package backupfile

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/internal/progress"
)

// minPage divides the size of every database. What a snapshot has beyond whole pages is the hash that etcd appends.
const minPage = 512

var errNoHash = errors.New("the snapshot is truncated, or is a member's database: it has no hash at its end, so a restore would refuse it")

// File is what a file must be like.
type File struct {
	Bytes  int64  `json:"bytes"`
	SHA256 string `json:"sha256"`
}

// Describe reads to the end.
func Describe(from io.Reader) (File, error) {
	sum := sha256.New()
	size, err := io.Copy(sum, from)
	return File{size, hex.EncodeToString(sum.Sum(nil))}, err
}

// Check reads the whole backup, and returns an error unless it is intact. visit, if set, gets each change meanwhile.
// With ErrArchive the snapshot is intact, and its contents are returned.
func (b *Backup) Check(ctx context.Context, visit keyspace.Visitor) (keyspace.Contents, error) {
	if err := b.unpackSnapshot(ctx); err != nil {
		return keyspace.Contents{}, err
	}
	s, err := b.readSnapshot(ctx, visit)
	if err == nil {
		err = s.intact()
	}
	if m := b.Manifest; err == nil && m != nil && (m.Keys != s.Keys || m.Revision != s.Revision) {
		err = fmt.Errorf("it has %d keys at revision %d, but its manifest says %d at %d", s.Keys, s.Revision, m.Keys, m.Revision)
	}
	if err == nil {
		// Only the manifest tells a restore that the data is in doubt.
		if err = b.checkOtherFiles(); err != nil && b.Manifest.Doubt == "" {
			err = fmt.Errorf("%w (the snapshot is intact: to restore it without that file, move %s away)", err, ManifestFile(b.name))
		}
	}
	if err != nil {
		return keyspace.Contents{}, b.refusal(err)
	}
	_, err = b.Archived("")
	return s.Contents, err
}

// checkUnchanged compares the files with the manifest, which the host wrote after it had checked the database's pages.
// Unlike that check, it shows progress throughout, so a disk that hangs can be told from a large backup.
func (b *Backup) checkUnchanged(ctx context.Context) error {
	file, err := checkHash(ctx, b.Database)
	if err = cmp.Or(err, b.Manifest.compare(SnapshotFile(b.name), file), b.checkOtherFiles()); err != nil {
		return b.refusal(err)
	}
	return nil
}

// Read is for those who take what a snapshot still has. It refuses a wrong hash, but only warns of a missing one, and of
// damage that leaves the keys readable. visit may then get the changes a second time, from the first on.
func (b *Backup) Read(ctx context.Context, visit keyspace.Visitor) (keyspace.Contents, error) {
	if err := b.unpackSnapshot(ctx); err != nil {
		return keyspace.Contents{}, err
	}
	s, err := b.readSnapshot(ctx, visit)
	if err == nil && !s.sealed() {
		fmt.Fprintf(b.options.Progress, "WARNING: %s does not end with a hash, so damage can go unnoticed.\n", b.Name())
	}
	if err == nil && errors.Is(s.unreadable, database.ErrDamaged) {
		if contents, err := keyspace.Salvage(ctx, b.Database, b.options.Progress, visit); err == nil {
			fmt.Fprintf(b.options.Progress, "WARNING: %s: %s. Its keys can be read, but objects may be missing or outdated, "+
				"and a restore would refuse it.\n", b.Name(), keyspace.Printable(s.unreadable.Error()))
			return contents, nil
		}
	}
	if err = cmp.Or(err, s.unreadable); err != nil {
		return keyspace.Contents{}, b.refusal(err)
	}
	return s.Contents, nil
}

// refusal names the backup, and adds the remedy unless the cause is elsewhere.
func (b *Backup) refusal(err error) error {
	if _, ofSystem := errors.AsType[*fs.PathError](err); ofSystem || errors.Is(err, context.Canceled) {
		return fmt.Errorf("check %s: %w", b.Name(), err)
	}
	if errors.Is(err, errNoHash) && b.Manifest == nil {
		return fmt.Errorf("check %s: %w; copy the backup again, or use another. If it is DIR/member/snap/db, and DIR/member/wal "+
			"is there too, `undo-restore.sh DIR` restores it", b.Name(), err)
	}
	return fmt.Errorf("check %s: %w; copy the backup again, or use another", b.Name(), err)
}

// ReadSnapshot checks a plain snapshot that has no manifest yet.
func ReadSnapshot(ctx context.Context, path string) (keyspace.Contents, File, error) {
	s, err := read(ctx, path, io.Discard, nil)
	return s.Contents, s.File, cmp.Or(err, s.intact())
}

// snapshot is a database file without a wrong hash.
type snapshot struct {
	keyspace.Contents
	File
	// unreadable is why there are no Contents.
	unreadable error
}

func (s snapshot) sealed() bool { return s.Bytes%minPage == sha256.Size }

func (s snapshot) intact() error {
	if !s.sealed() {
		return errNoHash
	}
	return s.unreadable
}

func (b *Backup) readSnapshot(ctx context.Context, visit keyspace.Visitor) (s snapshot, err error) {
	if s, err = read(ctx, b.Database, b.options.Progress, visit); err != nil {
		return s, err
	}
	return s, b.Manifest.compare(SnapshotFile(b.name), s.File)
}

// read reads the hash and the keys at the same time.
func read(ctx context.Context, path string, log io.Writer, visit keyspace.Visitor) (s snapshot, err error) {
	walking, cancel := context.WithCancel(ctx)
	defer cancel()
	var hashing sync.WaitGroup
	hashing.Go(func() {
		if s.File, err = checkHash(ctx, path); err != nil {
			cancel()
		}
	})
	s.Contents, s.unreadable = keyspace.Walk(walking, path, log, visit)
	hashing.Wait()
	return s, err
}

// checkHash compares a file with the hash at its end, if it has one.
func checkHash(ctx context.Context, path string) (File, error) {
	file, err := os.Open(path)
	if err != nil {
		return File{}, err
	}
	defer file.Close()
	defer context.AfterFunc(ctx, func() { _ = file.Close() })()
	info, err := file.Stat()
	if err != nil {
		return File{}, err
	}
	sum, appended := sha256.New(), make([]byte, info.Size()%minPage)
	if len(appended) != 0 && len(appended) != sha256.Size {
		return File{}, errors.New("the snapshot is truncated: it was cut off or converted as text")
	}
	if _, err = io.CopyN(io.MultiWriter(sum, progress.PulseOf(ctx)), file, info.Size()-int64(len(appended))); err == nil {
		_, err = io.ReadFull(file, appended)
	}
	if err != nil {
		return File{}, cmp.Or(ctx.Err(), err)
	}
	if len(appended) > 0 && !bytes.Equal(sum.Sum(nil), appended) {
		return File{}, errors.New("the snapshot is damaged: its hash is wrong")
	}
	sum.Write(appended)
	return File{info.Size(), hex.EncodeToString(sum.Sum(nil))}, nil
}

// compare returns an error if there is a manifest, and it describes a file otherwise.
func (m *Manifest) compare(name string, got File) error {
	if m == nil || m.Files[name] == got {
		return nil
	}
	return fmt.Errorf("%s has %d bytes with hash %s, but the manifest says %d with %q",
		keyspace.Printable(name), got.Bytes, got.SHA256, m.Files[name].Bytes, m.Files[name].SHA256)
}

// checkOtherFiles compares all files but the snapshot with the manifest, if there is one.
func (b *Backup) checkOtherFiles() error {
	if b.Manifest == nil {
		return nil
	}
	// The files on the disk, by their names in the manifest.
	files := map[string]string{}
	for name := range b.Manifest.Files {
		files[name] = filepath.Base(name)
	}
	if delete(files, SnapshotFile(b.name)); b.Archive != "" {
		files[ArchiveFile(b.name)] = b.Archive
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		file, err := os.Open(filepath.Join(b.Directory, files[name]))
		if errors.Is(err, os.ErrNotExist) {
			return fmt.Errorf("%s, which the manifest lists, is not beside the snapshot", keyspace.Printable(name))
		} else if err != nil {
			return err
		}
		defer file.Close()
		in := bufio.NewReader(file)
		plain, err := b.decrypt(in)
		var got File
		if err == nil {
			got, err = Describe(cmp.Or[io.Reader](plain, in))
		}
		if err != nil {
			return fmt.Errorf("read %s: %w", keyspace.Printable(files[name]), err)
		}
		if err := b.Manifest.compare(name, got); err != nil {
			return err
		}
	}
	return nil
}

// DescribeFile is Describe for the file at a path.
func DescribeFile(path string) (File, error) {
	file, err := os.Open(path)
	if err != nil {
		return File{}, err
	}
	defer file.Close()
	return Describe(file)
}
