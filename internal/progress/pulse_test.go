package progress

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestWorkThatHangsFallsSilent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var reports atomic.Int64
		ctx, step := WhileMoving(t.Context(), func(int64) { reports.Add(1) })
		defer step.Stop()
		hang := func(after string, want int64) {
			time.Sleep(time.Minute + time.Millisecond)
			if got := reports.Swap(0); got != want {
				t.Errorf("after %s: %d reports, want %d", after, got, want)
			}
		}
		hang("the start", 1)
		for range 20 {
			_, _ = PulseOf(ctx).Write([]byte("x"))
			time.Sleep(time.Second)
		}
		hang("slow work", 20)
		PulseOf(t.Context()).Beat()
		hang("other work", 0)
	})
}
