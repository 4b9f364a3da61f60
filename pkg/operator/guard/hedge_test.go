package guard

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// R7.2
func TestARequestThatHangsIsSentAgain(t *testing.T) {
	for name, test := range map[string]struct {
		// takes is how long each attempt takes, the last one for all further ones.
		takes []time.Duration
		want  time.Duration
		err   error
	}{
		"the first is answered": {[]time.Duration{time.Millisecond}, time.Millisecond, nil},
		"two hang":              {[]time.Duration{time.Hour, time.Hour, 0}, 2 * hedgeInterval, nil},
		"all are slow":          {[]time.Duration{3 * time.Second}, 3 * time.Second, nil},
		"all hang":              {[]time.Duration{time.Hour}, timeout, context.DeadlineExceeded},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), timeout)
			defer cancel()
			var attempts atomic.Int32
			began := time.Now()
			_, err := hedged(ctx, func(ctx context.Context) (struct{}, error) {
				select {
				case <-time.After(test.takes[min(int(attempts.Add(1)), len(test.takes))-1]):
					return struct{}{}, nil
				case <-ctx.Done():
					return struct{}{}, ctx.Err()
				}
			})
			if took := time.Since(began); took != test.want || !errors.Is(err, test.err) {
				t.Errorf("%s: got %v after %s, want %v after %s", name, err, took, test.err, test.want)
			}
		})
	}
}
