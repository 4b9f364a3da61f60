package carry

import (
	"context"
	"log/slog"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const (
	linkInterval = 2 * time.Second
	// linkDeadline is etcd's election timeout.
	linkDeadline = time.Second
	// So many samples in a window show each cause. Loss takes about 10 % of the packets. A link that loses 30 % rarely
	// stalls five times in a row.
	lossySamples, delayedSamples, stalledSamples = 6, 3, 5
	cleanSamples                                 = 3
	// tailBytes is more than the last packet of a request, which the kernel also repeats if its acknowledgement is slow.
	tailBytes = 1000
	// maxLinks is more than the largest cluster has.
	maxLinks = 32
)

// NewProbe returns a function that takes one sample of a link, and one that releases its connection.
type NewProbe func(address string) (probe func(context.Context) Sample, release func())

// Links measures the links from this host to the peer ports that it was asked about.
type Links struct {
	ctx      context.Context
	newProbe NewProbe

	mu    sync.Mutex
	links map[string]*link
	// asked is the time of the last question about any peer.
	asked time.Time
}

type link struct {
	record
	// clean counts the last samples in a row in which nothing was lost.
	clean int
	// refusedSince is set while a peer that has worked refuses connections. refused is when it last did so for long.
	refusedSince, refused time.Time
	refusedAgain          bool
	asked                 time.Time
	stop                  context.CancelFunc
}

// NewLinks returns Links that measure until ctx ends.
func NewLinks(ctx context.Context, newProbe NewProbe) *Links {
	return &Links{ctx: ctx, links: map[string]*link{}, newProbe: newProbe}
}

// Weakness returns why the link to host:port cannot carry the quorum; empty if it can. If the peer answers, it waits a
// moment for the first samples. Measuring goes on without an operator, and ends when a window has passed in which
// only other peers were asked about.
func (l *Links) Weakness(ctx context.Context, address string, answers bool) facts.Weakness {
	watched := l.watch(address)
	read := func() facts.Weakness {
		l.mu.Lock()
		defer l.mu.Unlock()
		return watched.weakness(time.Now())
	}
	if !answers {
		return read()
	}
	return await(ctx, read)
}

// NoteMembers forgets the refused connections of all other hosts. A host that waits to be added refuses them too, and
// that must not count against the first restart of its new member.
func (l *Links) NoteMembers(hosts []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for address, watched := range l.links {
		if host, _, _ := net.SplitHostPort(address); !slices.Contains(hosts, host) {
			watched.refusedSince, watched.refused = time.Time{}, time.Time{}
		}
	}
}

func (l *Links) watch(address string) *link {
	l.mu.Lock()
	defer l.mu.Unlock()
	for other, watched := range l.links {
		if l.asked.Sub(watched.asked) > facts.CarryWindow && other != address {
			watched.stop()
			delete(l.links, other)
		}
	}
	if pause := time.Since(l.asked); pause > facts.CarryWindow/2 {
		// A time without questions does not age any peer.
		for _, watched := range l.links {
			watched.asked = watched.asked.Add(pause)
		}
	}
	l.asked = time.Now()
	watched := l.links[address]
	if watched == nil {
		if watched = (&link{}); len(l.links) >= maxLinks {
			return watched
		}
		ctx, stop := context.WithCancel(l.ctx)
		watched.stop, l.links[address] = stop, watched
		go l.run(ctx, address, watched)
	}
	watched.asked = l.asked
	return watched
}

func (l *Links) run(ctx context.Context, address string, watched *link) {
	probe, release := l.newProbe(address)
	defer release()
	for logged := facts.WeakStarting; ; {
		began := time.Now()
		s := probe(ctx)
		l.mu.Lock()
		now := time.Now()
		pause := watched.take(s, now, now.Sub(began))
		weakness := watched.weakness(now)
		l.mu.Unlock()
		if weakness != logged {
			logged = weakness
			slog.Info("whether a link can carry the quorum has changed", "peer", address, "carries", weakness == "", "weakness", weakness,
				"requestTime", s.Took, "requestBytes", paddingBytes, "retransmittedBytes", s.Resent, "roundTrip", s.RoundTrip, "error", s.Err)
		}
		if !sleep(ctx, pause) {
			return
		}
	}
}

// take records a sample, and returns the time until the next one.
func (l *link) take(s Sample, now time.Time, took time.Duration) (pause time.Duration) {
	if s.Refused {
		l.takeRefusal(now)
		return retryInterval
	}
	l.refusedSince, pause = time.Time{}, max(linkInterval-took, 0)
	answered, delayed := s.Err == nil, s.RoundTrip >= linkDeadline/2
	good := answered && s.Took <= linkDeadline
	// If the peer's kernel has acknowledged everything in time, etcd stalls there. Its own host knows that.
	if connected := s.Took > 0 || s.Connect == AtOnce; !good && connected && !delayed && s.Resent < tailBytes && s.Connect != AfterLoss {
		if !l.last.IsZero() {
			l.last = now
		}
		return pause
	}
	if answered || s.Connect != AtOnce {
		delete(l.strikes, facts.WeakSize)
	}
	if l.clean++; !good || s.Resent > 0 || s.Connect == AfterLoss {
		l.clean = 0
	}
	switch {
	case l.clean >= cleanSamples:
		// What was lost before was lost in an outage, or by rare chance.
		delete(l.strikes, facts.WeakLoss)
	case !good && delayed:
		// Beside that much delay, the kernel also retransmits what was not lost.
		l.strike(facts.WeakDelay, now, delayedSamples)
	case s.Connect == AfterLoss, answered && s.Resent >= paddingBytes/5:
		if l.strike(facts.WeakLoss, now, lossySamples); answered {
			// Large packets do pass, so any stalls were chance.
			l.blameUntil(facts.WeakLoss, l.until[facts.WeakSize])
			delete(l.until, facts.WeakSize)
		}
	case !answered && s.Connect == AtOnce:
		// Small packets have passed in both directions, and large ones have not.
		l.strike(facts.WeakSize, now, stalledSamples)
	}
	if l.add(now, good, took+pause); l.proving(now) {
		return proofInterval
	}
	return pause
}

// takeRefusal assumes that the peer restarts; if that was not planned, its own host knows. A firewall can refuse
// connections too, so a second time within a window is an outage. A member that joins restarts faster than that.
func (l *link) takeRefusal(now time.Time) {
	if !l.last.IsZero() {
		l.refusedSince, l.refusedAgain = now, now.Sub(l.refused) < facts.CarryWindow
	}
	if l.forgive(); l.refusedSince.IsZero() || now.Sub(l.refusedSince) < tolerance {
		return
	}
	if l.refused = now; l.refusedAgain {
		l.blame(facts.WeakRecovering, now)
	}
}

// JudgeLink joins the error of one attempt with what the host has measured before. One success opens nothing.
func JudgeLink(l *facts.Link, failure string, weakness facts.Weakness) {
	l.Reaches, l.Error, l.Weakness = facts.False, facts.OneLine(failure), weakness
	switch {
	case weakness.Lasting() != "":
		// Attempts succeed now and then, and the report must not change with them.
		l.Error = "the host has measured this fault: " + facts.OneLine(string(weakness))
	case failure != "" && weakness == facts.WeakRecovering:
		l.Weakness = facts.WeakSilent
	case failure != "":
	case weakness == "":
		l.Reaches = facts.True
	case weakness == facts.WeakStarting:
		l.Reaches = facts.Unknown
	case weakness == facts.WeakSilent:
		l.Error = "a small request is answered, and a large one is not"
	default:
		l.Error = "it has failed within the last minute"
	}
}
