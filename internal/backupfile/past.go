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

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
	"github.com/openshift/cluster-etcd-operator/internal/progress"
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
	// broken has the locations of backups and the file names of segments that could not be read.
	broken []string
	warned bool
	// location is what was opened.
	location string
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

// Ago returns a time before the present. For a bucket that gets no copies any more, that is the time of its last.
func (p *Past) Ago(d time.Duration) time.Time { return p.now.Add(-d) }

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
	l.Segments = slices.DeleteFunc(l.Segments, func(s journal.Segment) bool { return slices.Contains(p.broken, filepath.Base(s.Path)) })
	// The backups with their keys come first, from new to old.
	l.Backups = slices.DeleteFunc(l.Backups, func(e Entry) bool { return e.Stale || slices.Contains(p.broken, e.Node+e.Location) })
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
		if err := p.shelf.Fetch(ctx, node, locations, directory); err != nil {
			return nil, err
		}
	}
	for i, s := range wanted {
		result[i].Path = p.fetched[s]
	}
	return result, nil
}

// brokenBase is the error of a backup that was fetched, and is not intact.
type brokenBase struct {
	error
	location string
}

// Retry calls do again as long as it fails on a damaged file, which is then left out. Other files give the same result.
func (p *Past) Retry(ctx context.Context, do func() error) error {
	for {
		err, name := do(), ""
		if base, ok := errors.AsType[brokenBase](err); ok {
			name = base.location
		} else if segment, ok := errors.AsType[journal.SegmentError](err); ok && errors.Is(err, journal.ErrDamaged) {
			name = filepath.Base(segment.Path)
		}
		if name == "" || ctx.Err() != nil || slices.Contains(p.broken, name) {
			return err
		}
		fmt.Fprintf(p.log(), "WARNING: %s. Trying without that file.\n", escape(err.Error()))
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
		location, err = b.scratch, p.shelf.Fetch(ctx, e.Node, []string{e.Location}, b.scratch)
	}
	if err == nil {
		err = b.find(ctx, location)
	}
	if err != nil {
		return nil, err
	}
	if _, err = b.Check(ctx, nil); err == nil && (b.Manifest == nil || b.Manifest.Revision != e.Revision || b.Manifest.Cluster != e.Cluster) {
		err = fmt.Errorf("%s is not the backup of revision %d that was listed", escape(e.Location), e.Revision)
	}
	if err != nil {
		return nil, brokenBase{err, e.Node + e.Location}
	}
	p.bases[e] = b
	return b, nil
}

// Run is a backup, and the journal from it to the next gap or to the present.
type Run struct {
	// From is the time of the backup, and To that of the last tick.
	From, To time.Time

	base  Entry
	chain []journal.Segment
}

// Runs returns those that reach from a time to the present, from old to new. There is a gap or a restore between two.
// The zero time means as far back as hosts keep the journal.
func (p *Past) Runs(ctx context.Context, since time.Time) (all []Run, err error) {
	l, err := p.list(ctx, cmp.Or(since, p.Ago(retained)), time.Now())
	if err != nil {
		return nil, err
	}
	for _, stretch := range journal.Stretches(l.Segments) {
		var base Entry
		for _, e := range l.Backups {
			if stretch.Has(e.Cluster, e.Revision) && (base.Location == "" || base.Time.After(since) && e.LacksKeys == base.LacksKeys) {
				base = e
			}
		}
		if base.Location != "" && stretch.To.After(since) {
			all = append(all, Run{base.Time, stretch.To, base, stretch.Chain(base.Revision, stretch.Last, stretch.To)})
		}
	}
	if len(all) == 0 {
		return nil, fmt.Errorf("the journal of that time continues no backup%s", l.restorable())
	}
	return all, nil
}

// Walk visits the changes of a run, those of its backup first. It returns the keys that the API server had meanwhile.
func (p *Past) Walk(ctx context.Context, r Run, visit keyspace.Visitor) (keys []Key, err error) {
	b, err := p.base(ctx, r.base)
	if err != nil {
		return nil, err
	}
	chain, err := p.segments(ctx, r.chain)
	if err != nil {
		return nil, err
	}
	// Objects whose key is missing are reported.
	archived, _ := b.Encryption()
	step := progress.Count(p.log(), "reading changes")
	defer step.Stop()
	err = journal.Walk(ctx, b.Database, chain, journal.Visitor{
		Row: func(row journal.Row) error {
			c, err := database.ParseChange(row.Key, row.Value)
			if step.Add(1); err != nil || len(c.Key) == 0 {
				return err
			}
			if row.Revision > r.base.Revision {
				c.Since, c.Time = cmp.Or(row.Since, r.From), cmp.Or(row.Tick.Time, r.To)
			}
			return visit(c)
		},
		Files: func(content []byte) {
			later := Backup{Found: Found{Directory: b.scratch, Archive: "later.tar.gz", name: "later"}}
			if os.WriteFile(filepath.Join(later.Directory, later.Archive), content, 0o600) == nil {
				e, _ := later.Encryption()
				archived.Add(e)
			}
		},
	})
	return archived.Keys(), err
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
