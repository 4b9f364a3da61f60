package offsite

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/progress"
)

// parallel is how many of the journal's small objects are read at a time.
const parallel = 8

// Journal is the copies and the journal of one cluster's directory.
type Journal struct {
	store   *Store
	options Options
	// copies are sorted by time.
	copies []Copy
	// receipts are those that were read, by hour.
	receipts map[time.Time][]receipt
}

// Base is a copy that the journal may continue.
type Base struct {
	Copy
	Revision int64
}

// OpenJournal opens the s3:// URL of a directory, or that of a copy to begin with. The caller closes the Journal.
func OpenJournal(ctx context.Context, location string, o Options) (*Journal, error) {
	o.Progress = cmp.Or(o.Progress, io.Discard)
	settings, _, err := o.readSettings(location)
	if err != nil {
		return nil, err
	}
	store, err := o.open(location, settings)
	if err != nil {
		return nil, err
	}
	j := &Journal{store: store, options: o, copies: []Copy{store.copyAt(store.directory, 0)}, receipts: map[time.Time][]receipt{}}
	if j.copies[0].URL == "" {
		if j.copies, err = store.List(ctx, time.Now()); err == nil {
			err = store.checkOneDirectory(j.copies)
		}
	}
	if err != nil {
		store.Close()
		return nil, err
	}
	store.directory = path.Dir(store.keyOf(j.copies[0]))
	return j, nil
}

// Close releases the connections.
func (j *Journal) Close() { j.store.Close() }

// Newest returns the time of the newest copy.
func (j *Journal) Newest() time.Time { return j.copies[len(j.copies)-1].Time }

// Bases returns the copies from the last one before a time to another time. It refuses if several clusters wrote to the
// directory around those times, since the last copy may then be of either.
func (j *Journal) Bases(ctx context.Context, from, to time.Time) ([]Base, error) {
	if err := j.checkNoClone(ctx, from, to); errors.Is(err, errShared) {
		return nil, fmt.Errorf("%w; name a copy of the one that you mean, from before that time", err)
	} else if err != nil {
		return nil, err
	}
	return j.bases(ctx, from, to)
}

// bases leaves out copies without a receipt, and those of release 7cec858d, which have no journal.
func (j *Journal) bases(ctx context.Context, from, to time.Time) (all []Base, err error) {
	for _, c := range slices.Backward(j.copies) {
		if c.Time.After(to) {
			continue
		}
		b, err := j.base(ctx, c)
		if err != nil {
			return nil, err
		}
		if b.Revision > 0 {
			all = append(all, b)
		}
		// A copy is dated before its snapshot.
		if b.Revision > 0 && c.Time.Before(from.Add(-time.Minute)) || c.Time.Before(from.Add(-RecentHours*time.Hour)) {
			break
		}
	}
	return all, nil
}

// base returns the zero Base if no receipt has the revision of a copy.
func (j *Journal) base(ctx context.Context, c Copy) (Base, error) {
	hour := c.Time.Truncate(time.Hour)
	receipts, known := j.receipts[hour]
	if !known {
		var err error
		versions := j.versions(ctx, strings.TrimSuffix(receiptKey(j.store.directory, hour, 0), "json"))
		if receipts, _, err = j.store.receiptsIn(ctx, j.store.directory, hour, versions); err != nil {
			return Base{}, j.store.settings.redact(err)
		}
		j.receipts[hour] = receipts
	}
	if i := slices.IndexFunc(receipts, func(r receipt) bool { return r.URL == c.URL }); i >= 0 {
		return Base{receipts[i].Copy, receipts[i].revision}, nil
	}
	return Base{}, nil
}

// versions has the first version of each object with a prefix, or "" if that is the current one. It is empty if the
// credentials cannot list versions.
func (j *Journal) versions(ctx context.Context, prefix string) map[string]string {
	listed, err := j.store.originals(ctx, prefix, true)
	j.store.passOver(listings, prefix, err)
	versions := map[string]string{}
	for _, object := range listed {
		if versions[object.Key] = ""; !object.IsLatest {
			versions[object.Key] = object.VersionID
		}
	}
	return versions
}

// Around returns the times of the copies before and after a revision. Restores raise it, so it only grows.
func (j *Journal) Around(ctx context.Context, revision int64) (from, to time.Time, err error) {
	from, to = j.Newest(), time.Now()
	next := ""
	for _, c := range slices.Backward(j.copies) {
		b, err := j.base(ctx, c)
		if from = c.Time; err != nil || b.Revision > 0 && b.Revision <= revision {
			if err == nil && next != "" && next != b.Cluster {
				// That copy may be a clone's, which casts no doubt on the revisions before it.
				var pieces []Piece
				pieces, err = j.Pieces(ctx, b.Cluster, from, to)
				if slices.ContainsFunc(pieces, func(p Piece) bool { return p.End().Last >= revision }) {
					to = to.Add(-time.Nanosecond)
				}
			}
			return from, to, err
		}
		if b.Revision > 0 {
			to, next = c.Time, b.Cluster
		}
	}
	return to, to, nil
}

// Pieces returns those of a cluster from a time on, until one has another time, or none follows.
func (j *Journal) Pieces(ctx context.Context, cluster string, from, to time.Time) (all []Piece, err error) {
	step := progress.Count(j.options.Progress, "looking for the journal in the bucket, pieces")
	defer step.Stop()
	for hour, last := from.Truncate(time.Hour), from; hour.Before(last.Add(Backlog)) && hour.Before(time.Now().Add(time.Hour)); hour = hour.Add(time.Hour) {
		found, err := j.hour(ctx, cluster, hour, from)
		if err != nil {
			return nil, j.store.settings.redact(err)
		}
		for _, p := range found {
			if all, last = append(all, p), p.Slot; p.End().To.After(to) {
				return all, nil
			}
		}
		step.Add(len(found))
	}
	return all, nil
}

// hour returns the pieces of an hour from a time on. A listing saves requests, and finds receipts that were deleted.
func (j *Journal) hour(ctx context.Context, cluster string, hour, from time.Time) ([]Piece, error) {
	versions := j.versions(ctx, strings.TrimSuffix(j.store.slotKey(cluster, hour), "0000.json"))
	found := make([]Piece, time.Hour/Slot)
	reading, ctx := errgroup.WithContext(ctx)
	reading.SetLimit(parallel)
	for i := range found {
		slot := hour.Add(time.Duration(i) * Slot)
		version, exists := versions[j.store.slotKey(cluster, slot)]
		if (exists || len(versions) == 0) && slot.After(from.Add(-Slot)) && slot.Before(time.Now().Add(time.Minute)) {
			reading.Go(func() (err error) {
				found[i], err = j.store.piece(ctx, cluster, slot, version)
				return err
			})
		}
	}
	err := reading.Wait()
	return slices.DeleteFunc(found, func(p Piece) bool { return p.Slot.IsZero() }), err
}

// Span returns the latest times that the bucket can restore without a gap; none if the newest copy has no journal.
func (j *Journal) Span(ctx context.Context) ([]journal.Span, error) {
	bases, err := j.bases(ctx, j.Newest().Add(time.Hour), j.Newest())
	if err != nil || len(bases) == 0 {
		return nil, err
	}
	pieces, err := j.Pieces(ctx, bases[0].Cluster, j.Newest(), time.Now())
	if err != nil || len(pieces) == 0 {
		return nil, err
	}
	last := pieces[len(pieces)-1]
	return Restorable(j.copies, journal.Span{From: last.Since, To: last.End().To, Location: j.store.URL()}), nil
}

// Restorable returns the part of some pieces without a gap that follows the first of some copies, if there is one.
func Restorable(copies []Copy, pieces journal.Span) []journal.Span {
	for _, c := range copies {
		// A new journal begins with the revisions before its first tick.
		if from := c.Time.Add(journal.Tolerance); from.After(pieces.From) && from.Before(pieces.To) {
			return []journal.Span{{From: from, To: pieces.To, Location: pieces.Location}}
		}
	}
	return nil
}

// Fetch writes the files of segments into a directory, with the others of their pieces.
func (j *Journal) Fetch(ctx context.Context, segments []string, directory string) error {
	identities, err := j.options.Identities()
	if err != nil {
		return err
	}
	keys, err := j.store.signingKeys()
	if err != nil {
		return err
	}
	objects := map[string]bool{}
	for _, segment := range segments {
		objects[path.Dir(j.store.keyOf(Copy{URL: segment}))] = true
	}
	step := progress.Count(j.options.Progress, fmt.Sprintf("fetching %d pieces of the journal", len(objects)))
	defer step.Stop()
	fetching, ctx := errgroup.WithContext(ctx)
	fetching.SetLimit(parallel)
	for key := range objects {
		fetching.Go(func() error {
			object, _, err := j.store.downloadOriginal(ctx, key)
			if err == nil {
				defer object.Close()
				err = unpack(object, pieceFormat, directory, identities, keys, func(s statement) error {
					if s.Object != path.Base(key) {
						return fmt.Errorf("%w under this name: it was signed as %.200q", ErrForged, s.Object)
					}
					return j.options.checkSpace(s)
				})
				err = cmp.Or(object.err, err)
			}
			if step.Add(1); err != nil {
				return j.store.settings.redact(fmt.Errorf("fetch %s: %w", j.store.url(key), err))
			}
			return nil
		})
	}
	return fetching.Wait()
}
