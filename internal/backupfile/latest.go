package backupfile

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
)

var errNoJournal = errors.New("no journal was found for that time: `oc etcd backups` lists the times that can be restored. " +
	"On a host, it is in /var/lib/etcd-auto-backup/journal; copy that directory with a backup")

// Reach is how far the data in a directory or a bucket goes.
type Reach struct {
	Location string
	// Base is the newest data. Its revision is 0 if there is none, or if no receipt tells it.
	journal.Base
	// Highest is the highest revision and Clusters are the IDs of all recent data, also of abandoned histories.
	Highest  int64
	Clusters []string
	// Rivals take the place of Base if a bucket has several clusters and none could be chosen. Each begins at a copy.
	Rivals []Reach
	// Problems say what could not be read.
	Problems []string
}

// ReachOf reads only manifests and receipts, so it needs no private key. The URL of a copy stands for its directory.
func ReachOf(ctx context.Context, location string, o offsite.Options) Reach {
	return reachOf(ctx, offsite.DirectoryOf(location), o)
}

func reachOf(ctx context.Context, location string, o offsite.Options) Reach {
	r := Reach{Location: location}
	o.Progress = nil
	p, err := OpenPast(ctx, r.Location, Options{Options: o})
	if err != nil {
		r.Problems = []string{escape(err.Error())}
		return r
	}
	defer p.Close()
	l, err := p.shelf.List(ctx, p.now, time.Now())
	r.Base, _ = l.end()
	if b, ok := p.shelf.(bucket); ok {
		recent, unread := b.Recent(ctx)
		newest := map[string]string{}
		for _, c := range recent {
			r.note(c.Cluster, c.Revision)
			newest[c.Cluster] = c.URL
		}
		if err != nil && len(r.Clusters) > 1 {
			for _, cluster := range r.Clusters {
				rival := reachOf(ctx, newest[cluster], o)
				r.Rivals, r.Highest = append(r.Rivals, rival), max(r.Highest, rival.Highest)
				r.Problems = append(r.Problems, rival.Problems...)
			}
		}
		if err = cmp.Or(err, unread); err == nil && b.Newest().After(r.Time.Add(journal.Tolerance)) {
			err = fmt.Errorf("no receipt has the revision of the newest copy, of %s", b.Newest().Format(time.RFC3339))
		}
	}
	for _, e := range l.Backups {
		r.note(e.Cluster, e.Revision)
	}
	for _, s := range l.Segments {
		r.note(s.Cluster, s.Last)
	}
	l.note(err)
	for _, problem := range l.Problems {
		r.Problems = append(r.Problems, escape(problem))
	}
	return r
}

func (r *Reach) note(cluster string, revision int64) {
	if r.Highest = max(r.Highest, revision); cluster != "" && !slices.Contains(r.Clusters, cluster) {
		r.Clusters = append(r.Clusters, cluster)
	}
}

// Options returns those that the backup was opened with.
func (b *Backup) Options() Options { return b.options }

// end returns the newest data in a list, and the backup that has it if the journal does not.
func (l List) end() (end journal.Base, backup Entry) {
	last := journal.Latest(l.Segments, time.Now())
	end = journal.Base{Cluster: last.Cluster, Revision: last.Last, Time: last.To}
	for _, e := range l.Backups {
		later := e.Revision > end.Revision
		if e.Cluster != end.Cluster && end.Cluster != "" {
			// As for segments, a clock may have been ahead.
			later = e.Time.After(end.Time) && e.Time.Before(time.Now().Add(time.Minute))
		}
		if later && !e.Stale {
			end, backup = journal.Base{Cluster: e.Cluster, Revision: e.Revision, Time: e.Time}, e
		}
	}
	return end, backup
}

// takeLaterBackup makes the newest backup the result, if no journal continues it.
func (p *Past) takeLaterBackup(ctx context.Context, l List) (taken bool, err error) {
	const warning = "WARNING: no journal continues the newest backup, so it is taken as it is, without any later write."
	end, newest := l.end()
	if p.hasCopyAfter(ctx, end) {
		if err = p.result.find(ctx, p.location); err == nil {
			fmt.Fprintln(p.log(), warning)
		}
		if err == nil || end.Revision == 0 || ctx.Err() != nil {
			return true, err
		}
		p.result.Origin = ""
		fmt.Fprintf(p.log(), "WARNING: the newest copy is left out, and may have later data: %s.\n", escape(err.Error()))
	}
	_, isLocal := p.shelf.(local)
	switch {
	// The stock operator writes no manifest.
	case isLocal && end.Revision == 0 && len(p.broken) == 0 && (!isDirectory(p.location) || len(list(p.location).snapshots) > 0):
		fmt.Fprintln(p.log(), warning)
		return true, p.result.find(ctx, p.location)
	case newest.Location != "":
		base, err := p.base(ctx, newest)
		if err == nil {
			fmt.Fprintln(p.log(), warning)
			p.result.Found, p.result.Origin, p.result.Database = base.Found, base.Origin, base.Database
		}
		return true, err
	case isLocal:
		p.warnOfUnreadEnd(journal.Latest(l.Segments, time.Now()).Path)
	}
	return false, nil
}

// hasCopyAfter reports whether a bucket's newest copy is later than the end of its list. Its time decides only if no
// receipt has its revision, as with release 7cec858d.
func (p *Past) hasCopyAfter(ctx context.Context, end journal.Base) bool {
	store, ok := p.shelf.(bucket)
	if !ok || len(p.broken) > 0 || !store.Newest().After(end.Time.Add(journal.Tolerance)) {
		return false
	}
	recent, err := store.Recent(ctx)
	if err == nil && slices.ContainsFunc(recent, func(c offsite.Base) bool {
		return !c.Time.Before(store.Newest()) && c.Cluster == end.Cluster && c.Revision > 0 && c.Revision <= end.Revision
	}) {
		return false
	}
	if end.Revision > 0 && time.Until(store.Newest()) > time.Minute {
		fmt.Fprintf(p.log(), "WARNING: the newest copy is left out, and may have later data. It was made %s.\n", Age(store.Newest(), time.Now()))
		return false
	}
	return true
}

// warnOfUnreadEnd reports bytes after the last intact frame of a segment. Its size is read first, since it may grow.
func (p *Past) warnOfUnreadEnd(path string) {
	info, err := os.Stat(path)
	// The replay reports a segment that cannot be opened.
	if s, unread := journal.Describe(path); err == nil && unread == nil && s.Bytes < info.Size() {
		fmt.Fprintf(p.log(), "WARNING: the last %d bytes of %s are torn or damaged, so the journal of another host may go further.\n",
			info.Size()-s.Bytes, escape(path))
	}
}

// Age says how long ago a time was, and when.
func Age(at, now time.Time) string {
	when := at.UTC().Format(time.RFC3339)
	switch age := now.Sub(at).Round(time.Second); {
	case age < -time.Minute:
		return "at " + when + ", which this clock has not reached: one of the clocks is wrong"
	case age >= 48*time.Hour:
		return fmt.Sprintf("%d days ago, at %s", age/(24*time.Hour), when)
	default:
		return fmt.Sprintf("%s ago, at %s", max(age, 0), when)
	}
}
