package restore

import "time"

// Margin is how much a restore adds to the highest revision that it knows of. A member that is silent may have served
// later ones: as many as come in eleven days at a thousand writes a second.
const Margin = 1_000_000_000

// LeadEnds is when, after a recovery, the clock alone is above its revisions: the lead of a blank host, and as much again
// for restores that followed it.
const LeadEnds = 2 * blankLead

const (
	// The clock's revision counts microseconds since 2025, which is faster than any cluster writes. The limit keeps
	// revisions exact in a float64, and the revision numbers of the etcd pod, which follow them, within an int32.
	clockEpoch = 1_735_689_600
	clockLimit = 30 * 365 * 24 * time.Hour
	// blankLead covers restores in quick succession, each of which gets ahead of the clock by up to Margin.
	blankLead = time.Hour
	// staleAfter is how long a member must have been away for a recovery to fit in, as at its start.
	staleAfter = 5 * time.Minute
	// clockTolerance is how far a clock may be behind the data before it counts as wrong.
	clockTolerance = time.Hour
)

// History is what a restore knows of the revisions that clients have seen.
type History struct {
	// Highest is the highest one in the data, on any host, in a backup, in a journal or in the bucket.
	Highest int64
	// Complete: the old cluster has quorum, so there is no higher one. Blank: this host has no data.
	Complete, Blank bool
	// Progress is when this host's member was last seen to serve; zero if that is unknown.
	Now, Progress time.Time
}

// FirstRevision returns where a restored cluster begins (rule R17.2). The disks that knew of an earlier restore may be
// gone, and the clock may be wrong, so it takes whichever gives more.
func FirstRevision(h History) int64 {
	if h.Complete {
		return h.Highest + Margin
	}
	// A host that was away may have missed a recovery on a blank one, and must not stay behind that one's lead.
	if h.Blank || !h.Progress.IsZero() && h.Now.Sub(h.Progress) > staleAfter {
		h.Now = h.Now.Add(blankLead)
	}
	return max(h.Highest+Margin, min(h.Now.Sub(time.Unix(clockEpoch, 0)), clockLimit).Microseconds())
}

// ClockIsBehind reports whether the clock has not reached a time at which data was written, and no record makes up for it.
func ClockIsBehind(h History, written time.Time) bool {
	right := h
	right.Now = written.Add(-clockTolerance)
	return FirstRevision(right) > FirstRevision(h)
}

// RebuildRevision returns where a rebuilt cluster begins at least. It stays with the clock if that is ahead of all that is
// known, because the clock may be all that the next rebuild has.
func RebuildRevision(highest int64, now time.Time) int64 {
	if byClock := FirstRevision(History{Blank: true, Now: now}); byClock > highest && byClock > Margin {
		return byClock
	}
	return highest + blankLead.Microseconds()
}
