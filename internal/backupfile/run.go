package backupfile

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/database"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/internal/progress"
)

// Run is a backup, and the journal from it to the next gap, to the present or to a moment.
type Run struct {
	// From is the time of the backup, and To that of the last tick before the gap or the present.
	From, To time.Time

	base Entry
	last int64
	// The moment is the one that etcd's hashes are to prove; its Revision is 0 for none.
	moment
	// listed has the backups that were known, in the order of preference.
	listed List
}

// IsCurrent reports whether hosts are still recording the run, by their own clocks. Of a copy, that is unknown.
func (r Run) IsCurrent() bool {
	now := r.listed.Time
	end := journal.Latest(r.listed.Segments, now)
	return now.Sub(end.To).Abs() < time.Minute && r.stretch.Has(end.Cluster, end.Last)
}

// Runs returns those that reach from a time to the present, from old to new. There is a gap or a restore between two.
// The zero time means as far back as hosts keep the journal.
func (p *Past) Runs(ctx context.Context, since time.Time) ([]Run, error) {
	all, l, err := p.runs(ctx, since)
	if all = slices.DeleteFunc(all, func(r Run) bool { return !r.To.After(since) }); err == nil && len(all) == 0 {
		err = fmt.Errorf("the journal of that time continues no backup%s", l.restorable())
	}
	return all, err
}

// LastRun returns the shortest run to the journal's end.
func (p *Past) LastRun(ctx context.Context) (Run, error) {
	all, l, err := p.runs(ctx, p.now)
	if len(all) == 0 {
		return Run{}, cmp.Or(err, fmt.Errorf("the end of the journal continues no backup%s", l.restorable()))
	}
	return all[len(all)-1], nil
}

func (p *Past) runs(ctx context.Context, since time.Time) (all []Run, l List, err error) {
	if l, err = p.list(ctx, cmp.Or(since, p.now.Add(-retained)), time.Now()); err != nil {
		return nil, l, err
	}
	stretches := journal.Stretches(l.Segments)
	for i, stretch := range stretches {
		var base Entry
		for _, e := range l.Backups {
			if stretch.Has(e.Cluster, e.Revision) && (base.Location == "" || base.Time.After(since) && e.LacksKeys == base.LacksKeys) {
				base = e
			}
		}
		if base.Location != "" {
			all = append(all, Run{base.Time, stretch.To, base, stretch.Last, moment{stretch: stretch}, l})
		} else if i == len(stretches)-1 {
			fmt.Fprintf(p.log(), "WARNING: the changes since %s are not read, because no backup leads to them. "+
				"After a restore or a gap, the hosts take one within minutes.\n", stretch.From.Format(time.RFC3339))
		}
	}
	if n := len(stretches) - 1; n >= 0 && len(l.Backups) > 0 && l.Backups[0].Time.Sub(stretches[n].To) > time.Minute {
		fmt.Fprintf(p.log(), "WARNING: the journal ends at %s, and later changes are not read. Backup %s has some of them.\n",
			stretches[n].To.Format(time.RFC3339), escape(l.Backups[0].Location))
	}
	return all, l, nil
}

// RunTo returns the shortest run that ends with a moment, and proves it.
func (p *Past) RunTo(ctx context.Context, target journal.Target) (Run, error) {
	from, to, err := p.around(ctx, target)
	if err != nil {
		return Run{}, err
	}
	l, err := p.list(ctx, from, to)
	if err != nil {
		return Run{}, err
	}
	m, err := p.locate(ctx, l, target)
	if err != nil {
		return Run{}, err
	}
	return l.runTo(m)
}

func (l List) runTo(m moment) (Run, error) {
	i := slices.IndexFunc(l.Backups, func(e Entry) bool { return m.stretch.Has(e.Cluster, e.Revision) && e.Revision <= m.Revision })
	if i < 0 {
		return Run{}, fmt.Errorf("no backup leads to revision %d without a gap in the journal%s", m.Revision, l.restorable())
	}
	return Run{l.Backups[i].Time, m.stretch.To, l.Backups[i], m.Revision, m, l}, nil
}

// Through returns the shortest run with the same end that has two revisions, and proves the later one.
func (r Run) Through(first, last int64) Run {
	r.Revision = first
	if shorter, err := r.listed.runTo(r.moment); err == nil {
		r.base, r.From = shorter.base, shorter.From
	}
	r.Revision = max(last, r.base.Revision)
	return r
}

// Unproved returns the run for a further scan, which need not check etcd's hashes again.
func (r Run) Unproved() Run {
	r.Revision = 0
	return r
}

// Scanned is what a scan has found besides its records.
type Scanned struct {
	// Keys are those that the API server had meanwhile.
	Keys Keyring `json:"keys,omitempty"`
	// Counted is as in keyspace.Filter.
	Counted  map[string]int   `json:"counted,omitempty"`
	Proved   int64            `json:"proved,omitempty"`
	Position journal.Position `json:"position"`
}

// scan is a run, or the part of it that one host has.
type scan struct {
	Query keyspace.Query `json:"query"`
	// It begins with Base, unless it goes on After another part, and ends with revision Last.
	Base  Entry            `json:"base"`
	After journal.Position `json:"after,omitzero"`
	Last  int64            `json:"last"`
	// Prove is the revision to check against etcd's hashes, and To the time of a change that no tick follows.
	Prove int64     `json:"prove,omitempty"`
	To    time.Time `json:"to"`
}

// Scan visits the records that a query selects in a run.
func (p *Past) Scan(ctx context.Context, r Run, q keyspace.Query, visit func(keyspace.Record) error) (found Scanned, err error) {
	s := scan{Query: q, Base: r.base, Last: r.last, Prove: r.Revision, To: r.To}
	if hosts, ok := p.shelf.(Scanner); ok && hosts.CanScan() {
		found, err = p.scanOnHosts(ctx, r.stretch, s, visit)
	} else {
		found, err = p.scanHere(ctx, r.stretch, s, visit)
	}
	if err == nil && r.Revision > 0 {
		p.describe(r.moment, r.base.Revision, found.Proved)
	}
	return found, err
}

func (p *Past) scanHere(ctx context.Context, stretch journal.Stretch, s scan, visit func(keyspace.Record) error) (Scanned, error) {
	b, err := p.base(ctx, s.Base)
	if err != nil {
		return Scanned{}, err
	}
	chain, err := p.segments(ctx, proofChain(stretch, s.Base.Revision, s.Last))
	if err != nil {
		return Scanned{}, err
	}
	step := progress.Count(p.log(), "reading changes")
	defer step.Stop()
	return s.read(ctx, b, chain, step, visit)
}

// read does the work of a scan. base was checked, and is nil for a later part.
func (s scan) read(ctx context.Context, base *Backup, chain []journal.Segment, step *progress.Step,
	visit func(keyspace.Record) error) (found Scanned, err error) {
	filter := keyspace.NewFilter(s.Query, found.Keys.Decrypt, visit)
	v := journal.Visitor{
		Row: func(row journal.Row) error {
			c, err := database.ParseChange(row.Key, row.Value)
			if step.Add(1); err != nil || len(c.Key) == 0 {
				return err
			}
			if row.Revision > s.Base.Revision {
				c.Since, c.Time = cmp.Or(row.Since, s.Base.Time), cmp.Or(row.Tick.Time, s.To)
			}
			return filter.Add(c)
		},
		Files: func(archive []byte) { found.Keys.Add(recordedKeys(archive)) },
	}
	if base != nil {
		// Objects whose key is missing are reported.
		archived, _ := base.Encryption()
		found.Keys.Add(archived.Keys())
		if found.Proved, err = s.prove(ctx, base, chain); err == nil {
			s.After, err = journal.WalkSnapshot(ctx, base.Database, v)
		}
	}
	if err == nil {
		found.Position, err = journal.WalkOn(ctx, s.After, chain, s.Last, v)
	}
	if err == nil && found.Position.Revision < s.Last {
		err = fmt.Errorf("the journal now ends at revision %d, before %d: run the command again", found.Position.Revision, s.Last)
	}
	if found.Counted = filter.Counted; err == nil {
		err = filter.Close()
	}
	return found, withRemedy(err)
}

func (s scan) prove(ctx context.Context, base *Backup, chain []journal.Segment) (int64, error) {
	target := min(s.Prove, s.Last)
	if target <= s.Base.Revision {
		return s.Base.Revision, nil
	}
	replay, err := journal.Prepare(ctx, base.Database, s.Base.Revision, chain, target, io.Discard)
	if err != nil {
		return 0, err
	}
	return replay.Proved, replay.Check(ctx)
}
