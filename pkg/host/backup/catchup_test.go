package backup

import (
	"context"
	"errors"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"go.etcd.io/etcd/api/v3/mvccpb"

	"github.com/openshift/cluster-etcd-operator/internal/journal"
)

// watched is a member whose revisions have certain sizes. It sends the revision stuck only after a delay.
type watched struct {
	follower
	current, stuck int64
	delay          time.Duration
	size           func(revision int64) int
	// mostRead is the most bytes that one watch made it read, and attempts counts the watches that got stuck.
	mostRead, attempts int
}

func (w *watched) Revision(ctx context.Context) (uint64, int64, error) {
	return 1, w.current, ctx.Err()
}

func (w *watched) Changes(ctx context.Context, _ uint64, from int64, visit func([]*mvccpb.Event) error) error {
	read, value := 0, make([]byte, 1<<20)
	for revision := from; revision <= w.current; revision++ {
		read += w.size(revision)
	}
	w.mostRead = max(w.mostRead, read)
	for revision := from; revision <= w.current; revision++ {
		if revision == w.stuck {
			w.attempts++
			if sleep(ctx, w.delay); ctx.Err() != nil {
				break
			}
		}
		kv := &mvccpb.KeyValue{Key: []byte("k"), Value: value[:w.size(revision)], ModRevision: revision}
		if err := visit([]*mvccpb.Event{{Kv: kv}}); err != nil {
			return err
		}
	}
	<-ctx.Done()
	return ctx.Err()
}

// R16.8
func TestCatchingUpIsLimitedInBytes(t *testing.T) {
	for _, test := range []struct {
		older, newer int
		gap          bool
	}{{1 << 10, 1 << 10, false}, {30 << 10, 30 << 10, true}, {30 << 10, 100, true}, {1 << 20, 1 << 20, true}} {
		member := &watched{current: 19_000, size: func(revision int64) int {
			if revision < 10_000 {
				return test.older
			}
			return test.newer
		}}
		r := &recorder{Config: Config{Log: io.Discard}, cluster: "1", last: journal.Revision{Number: 5}}
		from, err := r.resume(t.Context(), member, 1, member.current)
		_ = member.Changes(t.Context(), 1, from, func([]*mvccpb.Event) error { return io.EOF })
		if err != nil || (from != 5) != test.gap || member.mostRead > maxBehindBytes {
			t.Errorf("%+v: from revision %d, etcd reads %d MiB: %v", test, from, member.mostRead>>20, err)
		}
	}
}

// R16.8
func TestARevisionThatCannotBeTakenBecomesAGap(t *testing.T) {
	for delay, attempts := range map[time.Duration][]bool{time.Hour: {true, false, false, false, true}, 15 * time.Second: {true, false, true}} {
		synctest.Test(t, func(t *testing.T) {
			folder := t.TempDir()
			r := &recorder{Config: Config{Log: io.Discard, Now: time.Now, Kubernetes: folder}, directory: folder + "/" + journal.Directory}
			member := &watched{stuck: 7, delay: delay, size: func(int64) int { return 1 }}
			for i, records := range attempts {
				member.current += 5
				ctx, cancel := context.WithTimeout(t.Context(), 45*time.Second)
				if err := r.record(ctx, member); errors.Is(err, context.DeadlineExceeded) != records {
					t.Errorf("%s, attempt %d: %v", delay, i, err)
				}
				cancel()
			}
			_, coverage, _ := coverageOf(folder, nil, time.Now())
			if member.attempts > 3 || r.last.Number != member.current || coverage.Gap.IsZero() == (delay == time.Hour) {
				t.Errorf("%s: %d attempts, recorded up to %d, %+v", delay, member.attempts, r.last.Number, coverage)
			}
		})
	}
}

// applying is a member whose reads time out between two times.
type applying struct {
	*watched
	from, to time.Time
}

func (a applying) Revision(ctx context.Context) (uint64, int64, error) {
	if time.Now().After(a.from) && time.Now().Before(a.to) {
		sleep(ctx, 5*time.Second)
		return 0, 0, context.DeadlineExceeded
	}
	return a.watched.Revision(ctx)
}

// R16.8
func TestTheWatchOutlastsALargeRevisionButNotAHungMember(t *testing.T) {
	for busy, want := range map[time.Duration]error{30 * time.Second: io.EOF, time.Hour: context.DeadlineExceeded} {
		synctest.Test(t, func(t *testing.T) {
			r := &recorder{Config: Config{Log: io.Discard, Now: time.Now, Kubernetes: t.TempDir()}, directory: t.TempDir()}
			member := applying{&watched{current: 5, size: func(int64) int { return 1 }}, time.Now().Add(time.Second), time.Now().Add(busy)}
			ctx, cancel := context.WithTimeoutCause(t.Context(), 70*time.Second, io.EOF)
			defer cancel()
			if err := r.record(ctx, member); !errors.Is(err, want) {
				t.Errorf("busy for %s: %v", busy, err)
			}
		})
	}
}
