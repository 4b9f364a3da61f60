package backupfile

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
)

const milliseconds = "2006-01-02T15:04:05.000Z07:00"

func (b *Backup) findMoment(ctx context.Context, location string) error {
	p, err := b.past(ctx, location)
	if err == nil {
		_, err = p.At(ctx, b.options.At)
	}
	return err
}

// moment is a revision, and the segments around it.
type moment struct {
	// Time is zero if a revision was asked for.
	journal.Tick
	stretch       journal.Stretch
	node, cluster string
}

// At makes an ordinary backup of a moment. It can be called once, and closing that backup closes p.
func (p *Past) At(ctx context.Context, target journal.Target) (*Backup, error) {
	defer p.release()
	from, to, err := p.around(ctx, target)
	if err != nil {
		return nil, err
	}
	return p.result, p.Retry(ctx, func() error { return p.replay(ctx, target, from, to) })
}

// around returns two times that a target lies between, as far as the shelf needs them.
func (p *Past) around(ctx context.Context, target journal.Target) (from, to time.Time, err error) {
	if b, ok := p.shelf.(bucket); ok && target.Revision > 0 {
		return b.Around(ctx, target.Revision)
	}
	return cmp.Or(target.Time, p.now), cmp.Or(target.Time, time.Now()), nil
}

func (p *Past) replay(ctx context.Context, target journal.Target, from, to time.Time) error {
	l, err := p.list(ctx, from, to)
	if target.Latest && (err == nil || errors.Is(err, errNoJournal)) {
		if taken, err := p.takeLaterBackup(ctx, l); taken {
			return err
		}
	}
	if err != nil {
		return err
	}
	m, err := p.locate(ctx, l, target)
	if err != nil {
		return err
	}
	run, err := l.runTo(m)
	if err != nil {
		return err
	}
	base, err := p.base(ctx, run.base)
	if err != nil {
		return err
	}
	chain, err := p.segments(ctx, proofChain(m.stretch, base.Manifest.Revision, m.Revision))
	if err != nil {
		return err
	}
	fmt.Fprintf(p.log(), "Replaying the journal onto %s, up to revision %d...\n", base.Name(), m.Revision)
	replay, err := journal.Prepare(ctx, base.Database, base.Manifest.Revision, chain, m.Revision, p.log())
	if err == nil {
		err = p.write(ctx, base, replay, m)
	}
	if err != nil {
		return withRemedy(err)
	}
	p.describe(m, base.Manifest.Revision, replay.Proved)
	return nil
}

func withRemedy(err error) error {
	if errors.Is(err, journal.ErrDiffers) {
		return fmt.Errorf("%w; use the backups and the journal of another host or of the bucket, or choose an earlier time", err)
	}
	return err
}

// proofChain returns the segments from one revision to another, and on to the hash that covers that.
func proofChain(s journal.Stretch, from, target int64) []journal.Segment {
	until := s.To
	if i := slices.IndexFunc(s.Segments, func(s journal.Segment) bool { return s.Last >= target }); i >= 0 {
		until = cmp.Or(s.Segments[i].To, until)
	}
	return s.Chain(from, target, until.Add(journal.ProofDelay))
}

// describe says what the data of a moment has, and up to which revision that is proved.
func (p *Past) describe(m moment, base, proved int64) {
	if !m.Time.IsZero() {
		fmt.Fprintf(p.log(), "By the clock of %s, the data has every write that was acknowledged before %s, and none that began after %s.\n",
			escape(m.node), m.Time.Add(-m.Took).Format(milliseconds), m.Time.Add(time.Millisecond-1).Format(milliseconds))
	}
	switch {
	case m.Revision == base:
	case proved == m.Revision:
		fmt.Fprintln(p.log(), "etcd's own hashes prove all of it.")
	default:
		fmt.Fprintf(p.log(), "It is proved up to revision %d. The %d changes after that are intact by their checksums, but the journal has no hash of etcd for them.\n",
			proved, m.Revision-proved)
	}
}

// locate finds the revision that a target means. It ignores the journal of clusters that have no backup in the list.
func (p *Past) locate(ctx context.Context, l List, target journal.Target) (m moment, err error) {
	segments := slices.DeleteFunc(slices.Clone(l.Segments), func(s journal.Segment) bool {
		return !slices.ContainsFunc(l.Backups, func(e Entry) bool { return e.Cluster == s.Cluster })
	})
	if len(segments) == 0 {
		return m, errors.New("no backup of the journal's cluster was found: copy one from the same directory of the host")
	}
	asked := fmt.Sprint("revision ", target.Revision)
	if m.Revision = target.Revision; m.Revision == 0 {
		// The newest history counts even if it has no backup yet: latest must not mean an abandoned one.
		among := segments
		if target.Latest {
			last := journal.Latest(l.Segments, time.Now())
			if other := journal.Rival(segments, last); other.Cluster != "" {
				return m, journal.TwoClusters(last, other)
			}
			target.Time, among = last.To, []journal.Segment{last}
		}
		var in journal.Segment
		m.Tick, in, err = journal.Choose(among, target.Time, func(near []journal.Segment) ([]journal.Segment, error) { return p.ticks(ctx, near) })
		if m.node, m.cluster, asked = in.Node, in.Cluster, target.Time.Format(time.RFC3339); err != nil {
			return m, err
		}
	}
	found := slices.DeleteFunc(journal.Stretches(segments), func(s journal.Stretch) bool {
		return !s.Has(cmp.Or(m.cluster, s.Segments[0].Cluster), m.Revision)
	})
	switch len(found) {
	case 0:
		return m, fmt.Errorf("the journal does not have %s%s", asked, l.restorable())
	case 1:
		m.stretch = found[0]
		return m, nil
	}
	return m, fmt.Errorf("several clusters have %s: name a backup of the one that you mean", asked)
}

// write makes the files and the manifest of the result.
func (p *Past) write(ctx context.Context, base *Backup, replay *journal.Replay, m moment) (err error) {
	at := cmp.Or(m.Time, replay.Tick.Time, base.Manifest.Time)
	f := Found{name: at.UTC().Format("2006-01-02_150405")}
	f.Snapshot, f.Manifest = SnapshotFile(f.name), &Manifest{Time: at, Cluster: base.Manifest.Cluster, Revision: m.Revision, Files: map[string]File{}}
	if f.Directory, err = p.Scratch(); err != nil {
		return err
	}
	if check := p.result.options.CheckSpace; check != nil {
		// Values do not fill their pages.
		if err := check(2 * replay.Bytes); err != nil {
			return err
		}
	}
	written, err := replay.Write(ctx, filepath.Join(f.Directory, f.Snapshot))
	if err != nil {
		return err
	}
	f.Manifest.Keys, f.Manifest.Files[f.Snapshot] = replay.Keys, File(written)
	if replay.Files != nil || base.Archive != "" {
		f.Archive = ArchiveFile(f.name)
		path, content := filepath.Join(f.Directory, f.Archive), replay.Files
		if content == nil {
			content, err = os.ReadFile(filepath.Join(base.Directory, base.Archive))
		}
		if err = cmp.Or(err, os.WriteFile(path, content, 0o600)); err == nil {
			f.Manifest.Files[f.Archive], err = DescribeFile(path)
		}
		if replay.Files == nil {
			// It may be encrypted, and a manifest describes the plain form.
			f.Manifest.Files[f.Archive] = base.Manifest.Files[ArchiveFile(base.name)]
		}
	}
	// What was fetched takes room that a restore needs.
	for _, b := range p.bases {
		_ = os.RemoveAll(b.scratch)
	}
	p.result.Found, p.result.Replayed = f, true
	return err
}
