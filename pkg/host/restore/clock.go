package restore

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

// history returns what decides the first revision (rule R17.2).
func (r *restoring) history() decide.History {
	h := decide.History{
		Highest:  max(r.highest, r.contents.Revision, r.newest, int64(r.last.MaxRaftIndex)),
		Complete: r.found.Quorum.Holds(), Blank: r.empty, Now: r.Now(), Progress: r.lastProgress(),
	}
	if r.predecessor != nil {
		h.Highest = max(h.Highest, r.predecessor.MaxRevision)
	}
	return h
}

// lastProgress returns when this host's member was last seen to serve; the zero time if there is no record.
func (r *restoring) lastProgress() time.Time {
	return slices.MaxFunc([]time.Time{r.ticked, r.last.Created}, time.Time.Compare)
}

// checkClock refuses a clock that is behind the data, if nothing else tells of the time after the backup. Otherwise it
// only warns, since the records probably include the last recovery.
func (r *restoring) checkClock(context.Context) error {
	h := r.history()
	times, remembers := []time.Time{h.Progress}, !r.empty || h.Highest > r.contents.Revision
	if m := r.backup.Manifest; m != nil {
		times = append(times, m.Time)
	}
	if p := r.predecessor; p != nil {
		// Its revision is always above the backup's.
		times, remembers = append(times, p.Time), len(p.Clusters) > 1
	}
	for _, s := range r.sources {
		times = append(times, s.Time)
	}
	written := slices.MaxFunc(times, time.Time.Compare)
	f := reason.Finding{
		Reason: reason.ClockBehindData, Subject: h.Now.UTC().Format(time.RFC3339), Other: written.UTC().Format(time.RFC3339),
	}
	switch {
	case !decide.ClockIsBehind(h, written):
	case remembers:
		fmt.Fprintf(r.Out, "WARNING: %s: %s.\n", f.Message(), f.Unblock())
	default:
		r.refuse(f)
	}
	return nil
}

// printClock says what only the administrator can check, if a host that is gone may have known of a later recovery.
func (r *restoring) printClock() {
	if !r.found.Quorum.Holds() && (r.empty || len(r.silent) > 0) {
		fmt.Fprintf(r.Out, "Note: the new revisions follow the clock, which shows %s here. If that is wrong, or an earlier recovery had a wrong "+
			"clock or was in %s, see docs/restore.md#if-clients-miss-changes afterwards.\n", r.Now().UTC().Format(time.RFC3339), timeouts.Last(decide.LeadEnds))
	}
}
