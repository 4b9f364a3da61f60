package serve

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/host/carry"
)

// syncTotals count from the start of etcd.
type syncTotals struct {
	count   uint64
	seconds float64
}

// syncWindow holds the mean duration of a WAL sync in each of the last periods, without a gap.
type syncWindow struct {
	mu    sync.Mutex
	last  syncTotals
	means []time.Duration
}

// WatchSyncs reads etcd's metrics until ctx is cancelled, so that the status has the sync times (rule R18.5).
func (s *Status) WatchSyncs(ctx context.Context, every time.Duration) {
	for ticks := time.Tick(every); ; {
		totals, err := s.readSyncs(ctx)
		if s.syncs.add(totals) && err != nil {
			slog.Warn("cannot read etcd's sync times", "error", err)
		}
		select {
		case <-ctx.Done():
			return
		case <-ticks:
		}
	}
}

func (s *Status) readSyncs(ctx context.Context) (syncTotals, error) {
	ctx, cancel := context.WithTimeout(ctx, facts.SyncPeriod)
	defer cancel()
	syncs, err := carry.SyncsAt(s.Local)(ctx)
	return syncTotals{syncs.Count, syncs.Seconds}, err
}

// add closes a period. The window starts again if etcd did not answer (zero totals), was restarted or synced nothing.
// It reports whether that discarded any periods.
func (w *syncWindow) add(now syncTotals) (discarded bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	last := w.last
	w.last = now
	if last.count == 0 || now.count <= last.count || now.seconds <= last.seconds {
		discarded, w.means = len(w.means) > 0, nil
		return discarded
	}
	mean := (now.seconds - last.seconds) / float64(now.count-last.count)
	w.means = append(w.means, time.Duration(mean*float64(time.Second)))
	w.means = w.means[max(0, len(w.means)-facts.SyncPeriods):]
	return false
}

func (w *syncWindow) times() facts.SyncTimes {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.means) < facts.SyncPeriods {
		return facts.SyncTimes{}
	}
	return facts.SyncTimes{Best: slices.Min(w.means), Worst: slices.Max(w.means)}
}
