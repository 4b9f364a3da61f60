package pass

import (
	"context"
	"io"
	"sync"
	"time"

	"k8s.io/client-go/util/flowcontrol"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// The pace of passes, measured from the beginning of one to the beginning of the next.
const (
	// Busy is the pace while anything is in flight.
	Busy = 15 * time.Second
	// Idle is the pace while nothing is.
	Idle = time.Minute
	// Rest is the least time between the end of a pass and the beginning of the next, except while members change.
	Rest = time.Second
	// Limit bounds one observation. All reads have shorter deadlines of their own; together they stay below it.
	Limit = time.Minute
)

// A replacement is a chain of steps, each in a pass of its own. So while members change, a controller that has taken one
// gets its pass after fastPassDelay. Changed objects do not: most are echoes of those steps, and a pass costs each host
// several TLS handshakes. For the same reason there are at most fastPassBurst in a row, and then fastPassesPerSecond.
const (
	fastPassDelay       = 100 * time.Millisecond
	fastPassBurst       = 60
	fastPassesPerSecond = 0.2
)

// Observer observes the cluster, once at a time.
type Observer interface {
	// Observe returns what it saw; what it could not see is unknown and among the Faults.
	Observe(ctx context.Context) observe.Observation
	// Reread returns what was judged with all objects read live. It may be called while Observe runs.
	Reread(ctx context.Context, etcd observe.Etcd, judged *facts.Snapshot) observe.Observation
	// OnChange has changed called when something changed that a pass would see.
	OnChange(changed func())
}

// LoopConfig is what a Loop is made from. Observer and Clock must be set.
type LoopConfig struct {
	Observer Observer
	Clock    clock.Clock
	// Record receives each pass as one line of JSON, before anybody can act on the pass. Nil: nothing is recorded.
	Record io.Writer
	// AddFacts add to each Snapshot what controllers know and the Observer does not. The operator sets none: its Observer adds them.
	AddFacts []func(*facts.Snapshot)
}

// Loop makes passes, one after the other, and publishes each. It implements Source.
type Loop struct {
	config LoopConfig
	record recorder
	// wake has a value once a pass is due. asked has one too if a controller wants it.
	wake, asked chan struct{}

	mu       sync.Mutex
	latest   *Pass
	notify   []func()
	finished time.Time
}

var _ Source = (*Loop)(nil)

// NewLoop returns a Loop that Run starts.
func NewLoop(config LoopConfig) *Loop {
	l := &Loop{config: config, record: recorder{to: config.Record}, wake: make(chan struct{}, 1), asked: make(chan struct{}, 1)}
	config.Observer.OnChange(func() { signal(l.wake) })
	return l
}

// Run makes passes until ctx ends: at once, then Busy or Idle apart, and earlier if something changed or AskForPass was
// called, but with a rest between two.
func (l *Loop) Run(ctx context.Context) {
	fastPassLimiter := flowcontrol.NewTokenBucketPassiveRateLimiterWithClock(fastPassesPerSecond, fastPassBurst, l.config.Clock)
	for ctx.Err() == nil {
		began := l.config.Clock.Now()
		pace := l.runOnePass(ctx)
		var skipDelay <-chan struct{}
		if p := l.Latest(); p != nil && isMembershipChanging(&p.Decisions) && fastPassLimiter.TryAccept() {
			skipDelay = l.asked
		}
		l.sleep(ctx, fastPassDelay, nil)
		l.sleep(ctx, Rest-fastPassDelay, skipDelay)
		l.sleep(ctx, pace-l.config.Clock.Since(began), l.wake)
	}
}

// sleep returns after d, or when wake or ctx ends it.
func (l *Loop) sleep(ctx context.Context, d time.Duration, wake <-chan struct{}) {
	timer := l.config.Clock.NewTimer(d)
	defer timer.Stop()
	select {
	case <-ctx.Done():
	case <-wake:
	case <-timer.C():
	}
}

// runOnePass makes a pass and returns how long after its beginning the next one is due.
func (l *Loop) runOnePass(ctx context.Context) time.Duration {
	// What changes from here on may not be seen by this pass, so it asks for another.
	for _, c := range []chan struct{}{l.asked, l.wake} {
		select {
		case <-c:
		default:
		}
	}
	limited, cancel := context.WithTimeout(ctx, Limit)
	defer cancel()
	seen := l.config.Observer.Observe(limited)
	if ctx.Err() != nil {
		// An observation that was broken off knows less than there is to know.
		return 0
	}
	p := l.decidePass(seen)
	l.publish(ctx, p)
	if InFlight(&p.Decisions) {
		return Busy
	}
	return Idle
}

// decidePass makes a pass of what was seen.
func (l *Loop) decidePass(seen observe.Observation) *Pass {
	for _, add := range l.config.AddFacts {
		add(&seen.Snapshot)
	}
	return &Pass{Objects: seen.Objects, Etcd: seen.Etcd, Endpoints: seen.Endpoints, Faults: seen.Faults, Decisions: decide.About(seen.Snapshot)}
}

// JudgeAgain implements Source.
func (l *Loop) JudgeAgain(ctx context.Context, p *Pass) *Pass {
	seen := l.config.Observer.Reread(ctx, p.Etcd, &p.Snapshot)
	seen.Endpoints = p.Endpoints
	now := l.decidePass(seen)
	now.Number = p.Number
	return now
}

// publish records the pass first, so that nothing is done that is not in the record.
func (l *Loop) publish(ctx context.Context, p *Pass) {
	logger := klog.FromContext(ctx)
	l.record.write(logger, &p.Decisions)
	l.mu.Lock()
	p.Number = 1
	if l.latest != nil {
		p.Number = l.latest.Number + 1
	}
	l.latest = p
	l.finished = l.config.Clock.Now()
	notify := l.notify
	l.mu.Unlock()
	logger.V(4).Info("Finished a pass", "number", p.Number, "membership", p.Membership.Reason, "faults", len(p.Faults))
	for _, f := range notify {
		f()
	}
}

// Latest implements Source.
func (l *Loop) Latest() *Pass {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.latest
}

// Subscribe implements Source.
func (l *Loop) Subscribe(notify func()) {
	l.mu.Lock()
	l.notify = append(l.notify, notify)
	known := l.latest != nil
	l.mu.Unlock()
	if known {
		notify()
	}
}

// AskForPass implements Source.
func (l *Loop) AskForPass() {
	signal(l.wake)
	signal(l.asked)
}

// signal leaves a value in a channel that has room for one.
func signal(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// LastFinished returns when the last pass was published; the zero time before the first.
func (l *Loop) LastFinished() time.Time {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.finished
}
