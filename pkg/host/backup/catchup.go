package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"
)

const (
	// For each watchBatch revisions that it sends to a watch that is behind, etcd reads all that follow, and its writes
	// wait meanwhile. Beyond maxBehind revisions or maxBehindBytes, the journal has a gap instead.
	watchBatch, maxBehind, maxBehindBytes = 1000, 20_000, 64 << 20
	// fewRevisions are within that limit even if each is as large as etcd allows a request to be.
	fewRevisions = 32
	// maxFailures is how many attempts in a row may fail before the recorder skips to the present. The first may
	// only have timed out while etcd was applying a large revision.
	maxFailures = 3
)

// catchUpFrom returns the earliest revision, from wanted on, for which etcd has to read about maxBehindBytes at most.
// etcd does not tell that size. So it is measured backwards from the present, in steps that are expected to fit.
func (r *recorder) catchUpFrom(ctx context.Context, member follower, cluster uint64, wanted, current int64) (int64, error) {
	from, left, step := current+1, int64(maxBehindBytes), int64(fewRevisions)
	for from-step > wanted {
		if step < fewRevisions {
			return from, nil
		}
		bytes, err := r.measureRevisions(ctx, member, cluster, from-step, from-1)
		if left -= bytes; err != nil || left < 0 {
			return from, err
		}
		from, step = from-step, min(4*step, watchBatch, left*step/max(bytes, 1))
	}
	return wanted, nil
}

func (r *recorder) measureRevisions(ctx context.Context, member follower, cluster uint64, first, last int64) (bytes int64, err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, r.timeout(), fmt.Errorf("etcd has not sent revision %d", last))
	defer cancel()
	measured := errors.New("measured")
	err = member.Changes(ctx, cluster, first, func(events []*mvccpb.Event) error {
		for _, e := range events {
			bytes += int64(e.Size())
		}
		if events[0].Kv.ModRevision >= last {
			return measured
		}
		return nil
	})
	if errors.Is(err, measured) {
		return bytes, nil
	}
	return 0, cmp.Or(context.Cause(ctx), err)
}

// countFailure gives up on revisions that cannot be recorded, since each attempt costs etcd as much as the first.
func (r *recorder) countFailure(current int64, cause error) {
	if current <= max(r.last.Number, r.earliest-1, 1) {
		return
	}
	if r.failures++; r.failures >= maxFailures {
		r.logger().Warn("skipping revisions that cannot be recorded", "after", r.last.Number, "through", current, "error", cause)
		r.earliest = current + 1
	}
}

// timeout grows with each failure, so that a revision which is only slow to arrive is not given up.
func (r *recorder) timeout() time.Duration { return watchTimeout << min(r.failures, maxFailures-1) }

// backoff is a second while the member is down, so that there is little to catch up on, and at most half a minute.
func (r *recorder) backoff() time.Duration { return time.Second << min(max(r.failures-1, 0), 5) }
