package journal

import (
	"cmp"
	"slices"
	"time"
)

const (
	// Tolerance is how much older than a time the tick may be that stands for it.
	Tolerance = 5 * time.Second
	// ProofDelay is how long after a change the hash is recorded that covers it. API servers compact every five minutes, to
	// the revision of five minutes before, and the recorder asks for that hash one compaction later.
	ProofDelay = 16 * time.Minute
	// snapshotDelay is how long after the time of a backup the ticks have reached its revision.
	snapshotDelay = 2 * time.Second
)

// Base is a backup that a replay can begin with.
type Base struct {
	Cluster  string
	Revision int64
	Time     time.Time
}

// Span is a time of which each second can be restored.
type Span struct {
	From time.Time `json:"from"`
	To   time.Time `json:"to"`
	// Location is a node, or an s3:// URL.
	Location string `json:"location,omitempty"`
}

// Stretch is segments of one cluster without a gap between them, sorted by their first revisions.
type Stretch struct {
	Segments []Segment
	// First and Last are revisions, From and To the times of ticks.
	First, Last int64
	From, To    time.Time
}

// Stretches groups segments, from old to new.
func Stretches(segments []Segment) (all []Stretch) {
	for _, s := range slices.SortedFunc(slices.Values(segments), func(a, b Segment) int {
		return cmp.Or(cmp.Compare(a.Cluster, b.Cluster), cmp.Compare(a.First, b.First), a.From.Compare(b.From))
	}) {
		if n := len(all) - 1; n < 0 || all[n].Segments[0].Cluster != s.Cluster || s.First > all[n].Last {
			all = append(all, Stretch{First: s.First})
		}
		last := &all[len(all)-1]
		if last.Segments, last.Last = append(last.Segments, s), max(last.Last, s.Last); s.To.After(last.To) {
			last.To = s.To
		}
		if last.From.IsZero() {
			last.From = s.From
		}
	}
	slices.SortStableFunc(all, func(a, b Stretch) int { return a.To.Compare(b.To) })
	return all
}

// Has reports whether a stretch has a revision of a cluster.
func (s Stretch) Has(cluster string, revision int64) bool {
	return s.Segments[0].Cluster == cluster && s.First <= revision && revision <= s.Last
}

// Chain returns the fewest segments that lead on from a revision, until one has the target and the next began after a
// time. It takes an arbiter's only if no other does, since they lack new encryption keys.
func (s Stretch) Chain(from, target int64, until time.Time) (chain []Segment) {
	for {
		var best Segment
		for _, next := range s.Segments {
			if next.First <= from && next.Last > from && (best.Last == 0 || best.Arbiter && !next.Arbiter || best.Arbiter == next.Arbiter && next.Last > best.Last) {
				best = next
			}
		}
		if best.Last == 0 || from >= target && best.From.After(until) {
			return chain
		}
		chain, from = append(chain, best), best.Last
	}
}

// Latest returns the segment with the last tick of the cluster that has served last. A clock may have been ahead.
func Latest(segments []Segment, now time.Time) (last Segment) {
	for _, s := range segments {
		if s.To.After(last.To) && s.To.Before(now.Add(time.Minute)) {
			last = s
		}
	}
	for _, s := range segments {
		if s.Cluster == cmp.Or(last.Cluster, s.Cluster) && !s.To.IsZero() && s.Last > last.Last {
			last = s
		}
	}
	return last
}

// Rival returns a segment of another cluster that served beside that of the latest one, until that one's last minute.
// It is the zero Segment if there is none.
func Rival(segments []Segment, latest Segment) Segment {
	for _, s := range segments {
		if s.Cluster != latest.Cluster && latest.To.Sub(s.To).Abs() < time.Minute && slices.ContainsFunc(segments, func(own Segment) bool {
			return own.Cluster == latest.Cluster && !own.From.IsZero() && s.To.Sub(own.From) > Tolerance
		}) {
			return s
		}
	}
	return Segment{}
}

// Anchor returns the time from which a stretch can be restored, and whether it has the revision of any backup.
func (s Stretch) Anchor(bases []Base) (since time.Time, ok bool) {
	for _, b := range bases {
		if ready := b.Time.Add(snapshotDelay); s.Has(b.Cluster, b.Revision) && (!ok || ready.Before(since)) {
			since, ok = ready, true
		}
	}
	return since, ok
}

// Spans returns the times that some backups and segments can restore, from old to new.
func Spans(bases []Base, segments []Segment, location string) (all []Span) {
	for _, stretch := range Stretches(segments) {
		since, anchored := stretch.Anchor(bases)
		first := len(all)
		for _, s := range slices.SortedFunc(slices.Values(stretch.Segments), func(a, b Segment) int { return a.From.Compare(b.From) }) {
			switch n := len(all) - 1; {
			case !anchored || s.To.Before(since):
			case n < first || s.From.Sub(all[n].To) > Tolerance:
				all = append(all, Span{slices.MaxFunc([]time.Time{since, s.From}, time.Time.Compare), s.To, location})
			case s.To.After(all[n].To):
				all[n].To = s.To
			}
		}
	}
	return all
}

// Text returns the whole seconds of a span, as --at takes them.
func (s Span) Text() (from, to string) {
	first := s.From.Add(time.Second - time.Microsecond).Truncate(time.Second)
	last := slices.MaxFunc([]time.Time{first, s.To.Add(time.Second / 2).Truncate(time.Second)}, time.Time.Compare)
	return first.UTC().Format(time.RFC3339), last.UTC().Format(time.RFC3339)
}
