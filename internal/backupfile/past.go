package backupfile

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
)

// retained is how far back a bucket is searched unless a time is named. It keeps the journal as long as the copies.
const retained = 24 * time.Hour

// Past is the backups and the journal of one Shelf. It fetches and checks each file once.
type Past struct {
	// result owns the scratch directory, and is what At returns.
	result *Backup
	shelf  Shelf
	// now is the present, or for a bucket the time of its newest copy if that is over.
	now     time.Time
	release func()
	bases   map[Entry]*Backup
	// fetched has the local file of each segment. One that has grown since is another.
	fetched map[journal.Segment]string
	// broken has the locations of backups, the file names of segments and the nodes that could not be read.
	broken []string
	warned bool
	// location is what was opened.
	location string
	// checked has the backups that their hosts have checked.
	checked []Entry
}

// OpenPast opens a directory, an archive of one, an s3:// address, or for an empty location o.Hosts. The caller closes it.
func OpenPast(ctx context.Context, location string, o Options) (*Past, error) {
	b := newBackup(ctx, o)
	p, err := b.past(ctx, location)
	if err != nil {
		b.Close()
	}
	return p, err
}

func (b *Backup) past(ctx context.Context, location string) (_ *Past, err error) {
	p := &Past{result: b, shelf: local(location), now: time.Now(), release: func() {}, bases: map[Entry]*Backup{}, fetched: map[journal.Segment]string{}}
	switch _, missing := os.Stat(location); {
	case location == "" && b.options.Hosts != nil:
		p.shelf = b.options.Hosts
	case strings.HasPrefix(location, "s3://"):
		j, err := offsite.OpenJournal(ctx, location, b.options.Options)
		if err != nil {
			return nil, err
		}
		if p.shelf, p.release = (bucket{j}), j.Close; time.Since(j.Newest()) > offsite.Backlog {
			p.now = j.Newest()
		}
	case missing != nil:
		return nil, fmt.Errorf("there is no backup: %w; name a directory with backups and their journal", missing)
	case offsite.IsCopy(location):
		return nil, errors.New("a downloaded copy has no journal: name the bucket, as s3://BUCKET")
	case !isDirectory(location) && !snapshotName.MatchString(filepath.Base(location)):
		b.journal = true
		if location, err = b.unpack(ctx, location); err != nil {
			return nil, err
		}
		p.shelf = local(location)
	}
	p.location = location
	return p, nil
}

// Close removes the temporary files, also those of the Backup that At has returned.
func (p *Past) Close() {
	p.release()
	p.result.Close()
}

// Scratch returns a private directory, which Close removes.
func (p *Past) Scratch() (string, error) {
	root, err := p.result.Scratch()
	if err != nil {
		return "", err
	}
	return os.MkdirTemp(root, "")
}

func (p *Past) log() io.Writer { return p.result.options.Progress }

// list returns what the shelf has, and warns once of what it lacks.
func (p *Past) list(ctx context.Context, from, to time.Time) (List, error) {
	l, err := p.shelf.List(ctx, from, to)
	for _, problem := range l.Problems {
		if !p.warned {
			fmt.Fprintf(p.log(), "WARNING: %s\n", escape(problem))
		}
	}
	if p.warned = true; err == nil && len(l.Segments) == 0 {
		err = errNoJournal
	}
	l.Segments = slices.DeleteFunc(l.Segments, func(s journal.Segment) bool {
		return slices.Contains(p.broken, filepath.Base(s.Path)) || slices.Contains(p.broken, s.Node)
	})
	// The backups with their keys come first, from new to old.
	l.Backups = slices.DeleteFunc(l.Backups, func(e Entry) bool {
		return e.Stale || slices.Contains(p.broken, e.Node+e.Location) || slices.Contains(p.broken, e.Node)
	})
	slices.SortStableFunc(l.Backups, func(a, b Entry) int { return b.Time.Compare(a.Time) })
	complete := slices.DeleteFunc(slices.Clone(l.Backups), func(e Entry) bool { return e.LacksKeys })
	l.Backups = append(complete, slices.DeleteFunc(l.Backups, func(e Entry) bool { return !e.LacksKeys })...)
	return l, err
}

// segments returns segments with the paths of local files.
func (p *Past) segments(ctx context.Context, wanted []journal.Segment) ([]journal.Segment, error) {
	if _, ok := p.shelf.(local); ok {
		return wanted, nil
	}
	missing, result := map[string][]journal.Segment{}, slices.Clone(wanted)
	for _, s := range wanted {
		if p.fetched[s] == "" {
			missing[s.Node] = append(missing[s.Node], s)
		}
	}
	for node, segments := range missing {
		directory, err := p.Scratch()
		if err != nil {
			return nil, err
		}
		var locations []string
		for _, s := range segments {
			locations, p.fetched[s] = append(locations, s.Path), filepath.Join(directory, path.Base(s.Path))
		}
		if err := p.fetch(ctx, node, locations, directory); err != nil {
			return nil, err
		}
	}
	for i, s := range wanted {
		result[i].Path = p.fetched[s]
	}
	return result, nil
}

// fetch lets another host stand in for one that fails, unless the fault is that of the local disk.
func (p *Past) fetch(ctx context.Context, node string, locations []string, directory string) error {
	err := p.shelf.Fetch(ctx, node, locations, directory)
	if _, isLocal := errors.AsType[*os.PathError](err); err != nil && !isLocal && p.shelf == p.result.options.Hosts {
		return unusable{err, node}
	}
	return err
}

// unusable is the error of a backup that is not intact, or of a host that has stopped answering.
type unusable struct {
	error
	// name is as in Past.broken.
	name string
}

// culprit returns what an error says should be left out; empty for nothing.
func culprit(err error) string {
	if u, ok := errors.AsType[unusable](err); ok {
		return u.name
	} else if segment, ok := errors.AsType[journal.SegmentError](err); ok && errors.Is(err, journal.ErrDamaged) {
		return filepath.Base(segment.Path)
	}
	return ""
}

// Retry calls do again as long as it fails on a damaged file or a silent host, which is then left out. Others give the
// same result.
func (p *Past) Retry(ctx context.Context, do func() error) error {
	for {
		err := do()
		name := culprit(err)
		if name == "" || ctx.Err() != nil || slices.Contains(p.broken, name) {
			return err
		}
		fmt.Fprintf(p.log(), "WARNING: %s. Trying without it.\n", escape(err.Error()))
		p.broken = append(p.broken, name)
	}
}

// base fetches and checks a backup.
func (p *Past) base(ctx context.Context, e Entry) (b *Backup, err error) {
	if p.bases[e] != nil {
		return p.bases[e], nil
	}
	b = &Backup{options: p.result.options, identities: p.result.identities, remove: func() {}}
	if b.scratch, err = p.Scratch(); err != nil {
		return nil, err
	}
	location := e.Location
	if p.shelf == b.options.Hosts {
		fmt.Fprintf(p.log(), "Fetching %s from node %s (%.1f MiB)...\n", escape(e.Location), escape(e.Node), float64(e.Bytes)/(1<<20))
		location, err = b.scratch, p.fetch(ctx, e.Node, []string{e.Location}, b.scratch)
	}
	if err == nil {
		err = b.find(ctx, location)
	}
	if err != nil {
		return nil, err
	}
	_, err = b.Check(ctx, nil)
	if err = cmp.Or(err, b.checkListedAs(e)); err != nil {
		return nil, unusable{err, e.Node + e.Location}
	}
	p.bases[e] = b
	return b, nil
}

func (b *Backup) checkListedAs(e Entry) error {
	if b.Manifest == nil || b.Manifest.Revision != e.Revision || b.Manifest.Cluster != e.Cluster {
		return fmt.Errorf("%s is not the backup of revision %d that was listed", escape(e.Location), e.Revision)
	}
	return nil
}

// restorable ends a refusal with the times that would work.
func (l List) restorable() string {
	var times []string
	for _, span := range slices.Backward(journal.Spans(l.Bases(), l.Segments, "")) {
		from, to := span.Text()
		times = append(times, from+" to "+to)
	}
	return ". These times can be restored from here: " + cmp.Or(keyspace.Some(times, 5), "none") + ". `oc etcd backups` lists those of all hosts"
}
