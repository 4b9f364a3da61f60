package backupfile

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"

	"filippo.io/age"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
)

// Options say how a backup is opened.
type Options struct {
	offsite.Options
	// At, if set, is the moment for which Open makes a backup, from an earlier one and the journal.
	At journal.Target
	// Hosts are asked for those if the location is empty.
	Hosts Shelf
	// Scratch makes an empty private directory, and is called only if one is needed. The default is one in TMPDIR.
	Scratch func() (directory string, remove func(), err error)
}

// Backup is a backup that was chosen. Nothing is known of its contents before Check or Read.
type Backup struct {
	Found
	// Origin is the exact location of the off-site copy that it was fetched from; empty for any other.
	Origin string
	// Database is the path of the snapshot's plain form, once Check or Read has returned without an error.
	Database string
	// Replayed means that it was made with the journal. Its member list is that of the backup before.
	Replayed bool

	options    Options
	identities func() ([]age.Identity, error)
	scratch    string
	remove     func()
	// journal: segments are unpacked too.
	journal bool
	// recorded is an archive of static pods from the journal, which takes the place of the file.
	recorded []byte
}

// Open opens a directory, a file or an s3:// address. The caller closes the Backup.
func Open(ctx context.Context, location string, o Options) (*Backup, error) {
	b := newBackup(ctx, o)
	find := b.find
	if o.At != (journal.Target{}) {
		find = b.findMoment
	}
	if err := find(ctx, location); err != nil {
		b.Close()
		return nil, err
	}
	return b, nil
}

func newBackup(ctx context.Context, o Options) *Backup {
	if o.Progress = cmp.Or(o.Progress, io.Discard); o.Scratch == nil {
		o.Scratch = func() (string, func(), error) { return temporary(ctx) }
	}
	return &Backup{options: o, identities: sync.OnceValues(o.Identities)}
}

// temporary also removes its directory as soon as ctx is canceled, since the caller may be blocked.
func temporary(ctx context.Context) (string, func(), error) {
	directory, err := os.MkdirTemp("", "oc-etcd-")
	if err != nil {
		return "", nil, fmt.Errorf("%w: set TMPDIR to a directory with room for the backup", err)
	}
	remove := func() { _ = os.RemoveAll(directory) }
	stop := context.AfterFunc(ctx, remove)
	return directory, func() { stop(); remove() }, nil
}

// Scratch returns a private directory, which Close removes.
func (b *Backup) Scratch() (_ string, err error) {
	if b.remove == nil {
		b.scratch, b.remove, err = b.options.Scratch()
	}
	return b.scratch, err
}

// Close removes the temporary files. It may be called again.
func (b *Backup) Close() {
	if b.remove != nil {
		b.remove()
		b.remove = nil
	}
}

// Name returns the snapshot's file name, safe for a terminal.
func (f Found) Name() string { return keyspace.Printable(f.Snapshot) }

func (b *Backup) find(ctx context.Context, location string) (err error) {
	path := location
	if offsite.IsCopy(location) {
		if path, err = b.Scratch(); err == nil {
			b.Origin, err = offsite.Fetch(ctx, location, path, b.options.Options)
		}
	} else if _, err = os.Stat(path); err != nil {
		return fmt.Errorf("there is no backup: %w; name a backup's directory, or a file", err)
	} else if !isDirectory(path) && !snapshotName.MatchString(filepath.Base(path)) {
		// Only its content tells a snapshot from an archive with a whole backup.
		if path, err = b.unpack(ctx, path); !isDirectory(path) {
			b.Database = path
		}
	}
	switch {
	case err != nil:
	case isDirectory(path):
		b.Found, err = newestIn(path, b.options.Progress)
	default:
		b.Found, err = list(filepath.Dir(location)).beside(filepath.Base(location))
	}
	return err
}

func isDirectory(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}
