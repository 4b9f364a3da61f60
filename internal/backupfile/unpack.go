package backupfile

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"filippo.io/age"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/internal/progress"
	"github.com/openshift/cluster-etcd-operator/internal/unpack"
)

const (
	// maxUnpacked is twice the largest quota of etcd.
	maxUnpacked = 32 << 30
	// piece is how much is written between two checks of the free space.
	piece = 8 << 20
)

// isDatabase looks for the number of bbolt's first page, and for its magic.
func isDatabase(in *unpack.Archive) bool {
	return unpack.Has(in.Reader, 0, "\x00\x00\x00\x00") && unpack.Has(in.Reader, 16, "\xed\xda\x0c\xed")
}

// decrypt returns the plain form of what age has encrypted; nil for anything else.
func (b *Backup) decrypt(in *bufio.Reader) (io.Reader, error) {
	if !unpack.Has(in, 0, offsite.AgeHeader) {
		return nil, nil
	}
	identities, err := b.identities()
	if err != nil {
		return nil, fmt.Errorf("%w; or decrypt the files with `age --decrypt` first", err)
	}
	plain, err := age.Decrypt(in, identities...)
	if err != nil {
		return nil, fmt.Errorf("decrypt it with the key of --identity: %w", err)
	}
	return plain, nil
}

// unpackSnapshot sets b.Database.
func (b *Backup) unpackSnapshot(ctx context.Context) error {
	if b.Database != "" {
		return nil
	}
	plain, err := b.unpack(ctx, filepath.Join(b.Directory, b.Snapshot))
	if err == nil && isDirectory(plain) {
		if inside, _ := Find(plain); len(inside) == 1 {
			plain, err = b.unpack(ctx, filepath.Join(plain, inside[0].Snapshot))
		}
	}
	if err == nil && isDirectory(plain) {
		return fmt.Errorf("%s is an archive with more than a snapshot: unpack it first", b.Name())
	}
	b.Database = plain
	return err
}

// unpack returns the path of a plain database, or of a directory with the backups that were in a tar or zip archive.
// It goes by content, since files get renamed.
func (b *Backup) unpack(ctx context.Context, name string) (_ string, err error) {
	defer func() {
		if err != nil {
			err = fmt.Errorf("read %s: %w", keyspace.Printable(filepath.Base(name)), err)
		}
	}()
	x := &extraction{Backup: b, ctx: ctx, sources: map[string]string{}}
	in, err := (&unpack.Walker{Visitor: unpack.Each(x.take), Decrypt: b.decrypt}).File(name).Open()
	if err != nil {
		return "", err
	}
	defer in.Close()
	if info, err := os.Stat(name); err == nil && info.Mode().IsRegular() && !in.Packed() && isDatabase(in) {
		return name, nil
	}
	if !isDatabase(in) && in.Format() == "" {
		if _, err := io.CopyN(io.Discard, in, 1<<20); err != nil && !errors.Is(err, io.EOF) {
			return "", fmt.Errorf("it is damaged: %w; copy it again", err)
		}
		return "", errors.New("it is not an etcd snapshot, nor one that was packed with age, gzip, bzip2, zstd, xz, tar or zip")
	}
	if x.directory, err = b.Scratch(); err == nil {
		x.directory, err = os.MkdirTemp(x.directory, "")
	}
	switch {
	case err != nil:
		return "", err
	case isDatabase(in):
		return filepath.Join(x.directory, renamed), x.save(renamed, name, in)
	}
	return x.directory, x.all(in)
}

// renamed is the file name of a snapshot whose backup has no name.
const renamed = "snapshot.db"

// extraction writes the files of backups into one directory, wherever they are in an archive.
type extraction struct {
	*Backup
	ctx       context.Context
	directory string
	// sources has the path in the archive of each file that was written.
	sources map[string]string
	// others are the databases with an unusual name, and unread is why a file could not be looked into.
	others []string
	unread error
}

// other is where the first of those databases waits, in case that there is no snapshot with a usual name.
const other = "other"

func (x *extraction) all(archive *unpack.Archive) error {
	switch err := archive.Walk(); {
	case err != nil || len(list(x.directory).snapshots) > 0:
		return err
	case len(x.others) == 0:
		return cmp.Or(x.unread, errors.New("the archive has no etcd snapshot: if that is in another archive inside, unpack it first"))
	case len(x.others) > 1:
		return fmt.Errorf("the archive has several databases (%s): unpack it, and name one", keyspace.Some(x.others, 5))
	}
	fmt.Fprintf(x.options.Progress, "Using %s from the archive, as %s.\n", x.others[0], renamed)
	return os.Rename(filepath.Join(x.directory, other), filepath.Join(x.directory, renamed))
}

func (x *extraction) take(f *unpack.File) error {
	name, source := path.Base(f.Name), keyspace.Printable(f.Name)
	switch {
	case name == offsite.SignatureFile:
		fmt.Fprintln(x.options.Progress, "WARNING: this off-site copy was decrypted or renamed, so its signature is not checked.")
	case snapshotName.MatchString(name) || archiveName.MatchString(name) || manifestName.MatchString(name),
		x.journal && strings.HasSuffix(name, journal.Suffix):
		in, err := f.Raw()
		if errors.Is(err, unpack.ErrNotFile) {
			fmt.Fprintf(x.options.Progress, "WARNING: %s in the archive is a link, and is ignored.\n", source)
			return nil
		} else if err != nil {
			return err
		}
		defer in.Close()
		return x.save(name, source, in)
	case len(list(x.directory).snapshots) == 0:
		in, err := f.Open()
		if err != nil {
			if !errors.Is(err, unpack.ErrNotFile) {
				x.unread = fmt.Errorf("%s: %w", source, err)
			}
			break
		}
		defer in.Close()
		if !isDatabase(in) {
			break
		}
		if x.others = append(x.others, source); len(x.others) == 1 {
			return x.save(other, source, in)
		}
	}
	return x.ctx.Err()
}

func (x *extraction) save(name, source string, from io.Reader) error {
	to, err := os.OpenFile(filepath.Join(x.directory, name), os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if errors.Is(err, fs.ErrExist) {
		return fmt.Errorf("the archive has both %s and %s: unpack it, and name one backup", x.sources[name], source)
	} else if err != nil {
		return err
	}
	defer to.Close()
	x.sources[name] = source
	step := progress.Count(x.options.Progress, "MiB unpacked")
	defer step.Stop()
	for range maxUnpacked / piece {
		progress.PulseOf(x.ctx).Beat()
		if err = x.ctx.Err(); err == nil && x.options.CheckSpace != nil {
			// The disk is shared with etcd, whose syncs would wait behind a pile of unwritten pages.
			err = cmp.Or(to.Sync(), x.options.CheckSpace(piece))
		}
		if err != nil {
			return err
		}
		if _, err := io.CopyN(to, from, piece); errors.Is(err, io.EOF) {
			return to.Close()
		} else if _, ofDisk := errors.AsType[*fs.PathError](err); ofDisk {
			return fmt.Errorf("%w: free space there (oc etcd unpacks into TMPDIR)", err)
		} else if err != nil {
			return fmt.Errorf("it is damaged: %w; copy it again", err)
		}
		step.Add(piece >> 20)
	}
	return fmt.Errorf("it unpacks to more than %d GiB, which no etcd database does", maxUnpacked>>30)
}
