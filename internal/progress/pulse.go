package progress

import (
	"context"
	"sync/atomic"
	"time"
)

// Pulse tells work that moves from work that hangs, across all of its steps. As an io.Writer, it beats with each write.
type Pulse struct{ moved atomic.Bool }

type pulseKey struct{}

// WhileMoving starts a step that calls report at once, and then after each second in which the Pulse of the returned
// context has beaten.
func WhileMoving(ctx context.Context, report func(done int64)) (context.Context, *Step) {
	p := &Pulse{}
	p.Beat()
	return context.WithValue(ctx, pulseKey{}, p), Start(0, time.Second, func(done int64) {
		if p.moved.Swap(false) {
			report(done)
		}
	})
}

// PulseOf returns that of a context, or one that nobody watches.
func PulseOf(ctx context.Context) *Pulse {
	if p, ok := ctx.Value(pulseKey{}).(*Pulse); ok {
		return p
	}
	return &Pulse{}
}

// Beat says that the work has moved.
func (p *Pulse) Beat() { p.moved.Store(true) }

func (p *Pulse) Write(data []byte) (int, error) {
	p.Beat()
	return len(data), nil
}
