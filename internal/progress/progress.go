package progress

import (
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"time"
)

const interval = 3 * time.Second

// Counter counts the bytes that are written to it.
type Counter struct{ atomic.Int64 }

func (c *Counter) Write(p []byte) (int, error) {
	c.Add(int64(len(p)))
	return len(p), nil
}

// Step counts the work of one step. As an io.Writer, it counts bytes.
type Step struct {
	Counter
	stop    chan struct{}
	printer sync.WaitGroup
}

// Bytes starts a step that handles up to total bytes. Nothing else may write to out until Stop has returned.
func Bytes(out io.Writer, what string, total int64) *Step {
	return Start(interval, interval, func(done int64) { fmt.Fprintf(out, "  %s: %d of %d MiB\n", what, done>>20, max(done, total)>>20) })
}

// Count starts a step that handles things such as keys. Nothing else may write to out until Stop has returned.
func Count(out io.Writer, what string) *Step {
	return Start(interval, interval, func(done int64) { fmt.Fprintf(out, "  %s: %d so far\n", what, done) })
}

// Start calls report after a delay, and then in intervals, until Stop.
func Start(delay, interval time.Duration, report func(done int64)) *Step {
	s := &Step{stop: make(chan struct{})}
	s.printer.Go(func() {
		for wait := delay; ; wait = interval {
			select {
			case <-time.After(wait):
				report(s.Counter.Load())
			case <-s.stop:
				return
			}
		}
	})
	return s
}

// Add counts work that is done.
func (s *Step) Add(n int) { s.Counter.Add(int64(n)) }

// Stop returns after the last line was printed.
func (s *Step) Stop() {
	close(s.stop)
	s.printer.Wait()
}
