package carry

import (
	"context"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const (
	// tolerance is how much of the window may be lost. An election or a lost packet takes less.
	tolerance = facts.CarryWindow / 10
	// proofSamples good samples in a row, proofInterval apart, stand for the window after a start.
	proofSamples  = 5
	proofInterval = 100 * time.Millisecond
	// retryInterval is between two attempts while etcd does not listen, so that its start is seen at once.
	retryInterval = 200 * time.Millisecond
	// maxGap is longer than any sample takes. What happened in a longer gap is unknown, so it counts as lost.
	maxGap = 10 * time.Second
)

// causes are the weaknesses that outlast their samples, the most telling first.
var causes = []facts.Weakness{
	facts.WeakFullDisk, facts.WeakSlowDisk, facts.WeakSize, facts.WeakLoss, facts.WeakDelay, facts.WeakUnsteady, facts.WeakRecovering,
}

// record is what a member or a link has shown since etcd started. Its zero value has no samples.
type record struct {
	// last is when the last sample ended. It is zero until one was good: a start takes as long as it takes.
	last time.Time
	// streak counts good samples in a row, until it is proofSamples.
	streak  int
	failing bool
	outages []outage
	// strikes are the recent samples that point to a cause, and until is when each cause expires.
	strikes map[facts.Weakness][]time.Time
	until   map[facts.Weakness]time.Time
	// unsteadyBefore is when WeakUnsteady would expire without the last outage.
	unsteadyBefore time.Time
}

type outage struct {
	end    time.Time
	length time.Duration
}

// add takes a sample that stands for a span of time.
func (r *record) add(now time.Time, good bool, span time.Duration) {
	switch gap := now.Sub(r.last); {
	case r.last.IsZero() && !good:
		return
	case !r.last.IsZero() && gap > maxGap:
		good, span = false, gap
	}
	r.last = now
	if good {
		r.failing, r.streak = false, min(r.streak+1, proofSamples)
		return
	}
	r.restartProof()
	r.outages = slices.DeleteFunc(r.outages, func(o outage) bool { return now.Sub(o.end) >= facts.CarryWindow })
	if r.failing && len(r.outages) > 0 {
		span += r.outages[len(r.outages)-1].length
		r.outages = r.outages[:len(r.outages)-1]
	} else {
		r.unsteadyBefore = r.until[facts.WeakUnsteady]
	}
	r.failing, r.outages = true, append(r.outages, outage{now, span})
	var lost, longest time.Duration
	for _, o := range r.outages {
		inWindow := min(o.length, facts.CarryWindow-now.Sub(o.end))
		lost, longest = lost+inWindow, max(longest, inWindow)
	}
	if lost >= tolerance {
		// Most outages come alone. A second one within the window is WeakUnsteady.
		r.blameUntil(facts.WeakRecovering, now.Add(facts.CarryWindow/2))
		if lost-longest >= tolerance/2 {
			r.blame(facts.WeakUnsteady, now)
		}
	}
}

// restartProof discards the good samples of a proof that is not complete.
func (r *record) restartProof() {
	if r.streak < proofSamples {
		r.streak = 0
	}
}

// strike counts a sample that points to a cause, and blames that cause once the window has limit of them. Half as many
// keep it blamed, so that the result does not flap.
func (r *record) strike(cause facts.Weakness, now time.Time, limit int) {
	if r.strikes == nil {
		r.strikes = map[facts.Weakness][]time.Time{}
	}
	recent := slices.DeleteFunc(r.strikes[cause], func(at time.Time) bool { return now.Sub(at) >= facts.CarryWindow })
	r.strikes[cause] = append(recent, now)
	if n := len(recent) + 1; n >= limit || 2*n >= limit && now.Before(r.until[cause]) {
		r.blame(cause, now)
	}
	r.restartProof()
}

func (r *record) blame(cause facts.Weakness, now time.Time) {
	r.blameUntil(cause, now.Add(facts.CarryWindow))
}

func (r *record) blameUntil(cause facts.Weakness, end time.Time) {
	if r.until == nil {
		r.until = map[facts.Weakness]time.Time{}
	}
	if end.After(r.until[cause]) {
		r.until[cause] = end
	}
}

// forgive forgets the outages, which a restart of etcd explains. A cause that was found stays.
func (r *record) forgive() {
	delete(r.until, facts.WeakRecovering)
	if r.failing {
		// The outage that leads up to the restart is part of it, as when a host has lost power. It is no flapping.
		delete(r.until, facts.WeakUnsteady)
		r.blameUntil(facts.WeakUnsteady, r.unsteadyBefore)
	}
	*r = record{strikes: r.strikes, until: r.until}
}

func (r *record) weakness(now time.Time) facts.Weakness {
	cause := facts.First(causes, func(cause facts.Weakness) bool { return now.Before(r.until[cause]) })
	switch {
	case cause == facts.WeakRecovering && r.failing, cause == "" && !r.last.IsZero() && now.Sub(r.last) > maxGap:
		return facts.WeakSilent
	case cause == "" && r.streak < proofSamples:
		return facts.WeakStarting
	}
	return cause
}

// proving reports whether a few more good samples would complete the proof.
func (r *record) proving(now time.Time) bool {
	return r.streak > 0 && r.weakness(now) == facts.WeakStarting
}

// sleep reports false if ctx ends first.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}

// await calls read until its result is not WeakStarting, for as long as a proof takes on a good link. The operator's next
// question may be 15 s away.
func await(ctx context.Context, read func() facts.Weakness) facts.Weakness {
	ctx, cancel := context.WithTimeout(ctx, 3*proofSamples*proofInterval)
	defer cancel()
	for {
		if weakness := read(); weakness != facts.WeakStarting || !sleep(ctx, proofInterval/2) {
			return weakness
		}
	}
}
