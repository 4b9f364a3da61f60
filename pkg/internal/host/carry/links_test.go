package carry

import (
	"context"
	"crypto/tls"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// A network returns the sample of a link at a time.
type network func(since time.Duration) Sample

var (
	good    = Sample{Took: time.Millisecond}
	timeout = Sample{Err: os.ErrDeadlineExceeded, Took: stepTimeout, Resent: 1448}
	refused = Sample{Err: syscall.ECONNREFUSED, Refused: true}
)

// measure returns the weakness of a link in each second.
func measure(t *testing.T, seconds int, n network) (found []facts.Weakness) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		began := time.Now()
		links := &Links{ctx: ctx, links: map[string]*link{}, newProbe: func(string) (func(context.Context) Sample, func()) {
			return func(ctx context.Context) Sample {
				s := n(time.Since(began))
				sleep(ctx, s.Took)
				return s
			}, func() {}
		}}
		for range seconds {
			found = append(found, links.Weakness(ctx, "peer", false))
			time.Sleep(time.Second)
		}
	})
	return found
}

// losing drops a share of the packets of that size, and retransmits them in time.
func losing(share float64, packetBytes uint64) network {
	random := rand.New(rand.NewPCG(1, 2))
	return func(time.Duration) Sample {
		s := good
		for left := paddingBytes / packetBytes; left > 0; {
			if random.Float64() < share {
				s.Resent += packetBytes
			} else {
				left--
			}
		}
		return s
	}
}

func always(s Sample) network { return func(time.Duration) Sample { return s } }

func between(from, to time.Duration, n network) network {
	return func(at time.Duration) Sample {
		if from <= at && at < to {
			return n(at)
		}
		return good
	}
}

func flapping(down, every time.Duration) network {
	return func(at time.Duration) Sample { return between(0, down, always(timeout))(at % every) }
}

func TestALossyLinkThatHasStalledByChanceIsNotCalledNarrowForLong(t *testing.T) {
	stalls := Sample{Err: os.ErrDeadlineExceeded, Took: stepTimeout, Connect: AtOnce, Resent: 9000}
	found := measure(t, 200, between(time.Minute, 100*time.Second, func(at time.Duration) Sample {
		if at < 90*time.Second {
			return stalls
		}
		return Sample{Took: linkDeadline / 2, Resent: paddingBytes / 2}
	}))
	if found[89] != facts.WeakSize || found[96] != facts.WeakLoss || found[145] != facts.WeakLoss {
		t.Errorf("got %q, then %q and %q", found[89], found[96], found[145])
	}
}

func TestAHalfBrokenLinkIsNamedAndTheNameDoesNotFlap(t *testing.T) {
	for name, test := range map[string]struct {
		network network
		want    facts.Weakness
	}{
		"30 % loss":            {losing(0.3, 1448), facts.WeakLoss},
		"30 % of jumbo frames": {losing(0.3, 8948), facts.WeakLoss},
		"lost SYNs":            {always(Sample{Err: os.ErrDeadlineExceeded, Took: stepTimeout, Connect: AfterLoss}), facts.WeakLoss},
		"large frames":         {always(Sample{Err: os.ErrDeadlineExceeded, Took: stepTimeout, Connect: AtOnce, Resent: 9000}), facts.WeakSize},
		"delay":                {always(Sample{Took: linkDeadline + 1, RoundTrip: linkDeadline / 2}), facts.WeakDelay},
		"down for 5 s of 15":   {flapping(5*time.Second, 15*time.Second), facts.WeakUnsteady},
		"down for 10 s of 30":  {flapping(10*time.Second, 30*time.Second), facts.WeakUnsteady},
		"retransmissions after each outage": {func(at time.Duration) Sample {
			return []Sample{timeout, {Took: time.Second, Resent: paddingBytes, Connect: AfterLoss}, good, good, good}[at/(3*time.Second)%5]
		}, facts.WeakUnsteady},
		"so much delay that SYNs are repeated": {
			always(Sample{Err: os.ErrDeadlineExceeded, Took: stepTimeout, Connect: AfterLoss, RoundTrip: 2 * time.Second}), facts.WeakDelay,
		},
		"a cut": {always(timeout), facts.WeakSilent},
	} {
		found := measure(t, 800, between(time.Minute, 10*time.Minute, test.network))
		for second := 60 + 30; second < 600; second++ {
			if found[second] == "" || second >= 60+45 && found[second] != test.want {
				t.Fatalf("%s: got %q after %d s, want %q", name, found[second], second-60, test.want)
			}
		}
		if found[59] != "" || found[620] == "" || found[670] != "" {
			t.Errorf("%s: got %q before, and %q and %q at 20 s and 70 s after the end", name, found[59], found[620], found[670])
		}
	}
}

func TestAPoorLinkCarries(t *testing.T) {
	for name, n := range map[string]network{
		"1 % loss":                 losing(0.01, 1448),
		"1 % of jumbo frames":      losing(0.01, 8948),
		"much delay":               always(Sample{Took: linkDeadline, RoundTrip: linkDeadline / 2}),
		"busy processors":          between(time.Minute, 5*time.Minute, always(Sample{Took: 2 * linkDeadline, Resent: 87})),
		"a peer whose etcd stalls": between(time.Minute, 5*time.Minute, always(Sample{Err: os.ErrDeadlineExceeded, Took: stepTimeout})),
		"a short outage":           between(time.Minute, time.Minute+2*time.Second, always(timeout)),
	} {
		for second, weakness := range measure(t, 600, n) {
			if weakness != "" && second > 10 {
				t.Fatalf("%s: got %q after %d s", name, weakness, second)
			}
		}
	}
}

func TestARebootOfThePeerDoesNotSitOutTheWindow(t *testing.T) {
	found := measure(t, 300, func(at time.Duration) Sample {
		// The host is off, then it is up, then etcd listens and opens its database.
		return []Sample{good, timeout, refused, {Err: os.ErrDeadlineExceeded, Took: stepTimeout, Connect: AtOnce}, good}[at/time.Minute]
	})
	if found[100] != facts.WeakSilent || found[200] != facts.WeakStarting || found[245] != "" {
		t.Errorf("got %q, %q and %q", found[100], found[200], found[245])
	}
}

func TestAPeerThatLostPowerIsNotTheSecondOutageOfItsLink(t *testing.T) {
	for name, test := range map[string]struct {
		before network
		want   facts.Weakness
	}{
		"after one outage": {between(45*time.Second, 54*time.Second, always(timeout)), ""},
		"after flapping":   {flapping(5*time.Second, 15*time.Second), facts.WeakUnsteady},
	} {
		// The peer is off for 20 s, and then refuses connections until its etcd listens.
		found := measure(t, 100, func(at time.Duration) Sample {
			return []Sample{test.before(at), timeout, timeout, refused, good}[max(at/(10*time.Second)-5, 0)]
		})
		if found[95] != test.want {
			t.Errorf("%s: got %q, want %q", name, found[95], test.want)
		}
	}
}

func TestAFirewallThatRejectsNowAndThenIsNoRestart(t *testing.T) {
	found := measure(t, 300, func(at time.Duration) Sample { return []Sample{good, refused, refused}[at/(10*time.Second)%3] })
	if again := slices.Index(found[43:], ""); found[35] != "" || again >= 0 {
		t.Errorf("got %q after the first time, and it carries again %d s after the second", found[35], again)
	}
	found = measure(t, 300, func(at time.Duration) Sample {
		return []Sample{good, good, good, good, good, refused}[at/(9*time.Second)%6]
	})
	if again := slices.Index(found[105:], ""); again >= 0 {
		t.Errorf("with 45 s between the times, it carries again %d s after the second", again)
	}
}

func TestAMemberThatJoinsAgainAtItsAddressDoesNotSitOutTheWindow(t *testing.T) {
	// It waits to be added, catches up, and restarts.
	found := measure(t, 40, func(at time.Duration) Sample {
		return []Sample{good, refused, refused, refused, good, good, refused, good}[min(at/(5*time.Second), 7)]
	})
	if found[37] != "" {
		t.Errorf("got %q", found[37])
	}
}

func TestRefusalsFromBeforeAHostJoinedDoNotCountAgainstItsRestart(t *testing.T) {
	for member, want := range map[string]facts.Weakness{"a": facts.WeakRecovering, "another": ""} {
		watched, now := &link{}, time.Now()
		links := &Links{links: map[string]*link{"a:2380": watched}}
		for second := range 50 {
			now = now.Add(time.Second)
			if watched.take([]Sample{good, refused}[second/10%2], now, 0); second == 17 {
				links.NoteMembers([]string{member})
			}
		}
		if got := watched.weakness(now); got != want {
			t.Errorf("with member %s during the first refusals: got %q, want %q", member, got, want)
		}
	}
}

func TestOnlyPeersThatAreNoLongerAskedAboutAreForgotten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		var started, running atomic.Int32
		links := &Links{ctx: ctx, links: map[string]*link{}, newProbe: func(string) (func(context.Context) Sample, func()) {
			started.Add(1)
			running.Add(1)
			return func(context.Context) Sample { return good }, func() { running.Add(-1) }
		}}
		ask := func(after time.Duration, peers ...string) {
			time.Sleep(after)
			for _, peer := range peers {
				if got := links.Weakness(ctx, peer, true); got != "" {
					t.Errorf("%s: got %q", peer, got)
				}
			}
			synctest.Wait()
		}
		ask(0, "a", "b")
		if ask(time.Hour, "a", "b"); started.Load() != 2 {
			t.Errorf("%d links were started, want the same two after an hour without an operator", started.Load())
		}
		for range 8 {
			ask(10*time.Second, "a")
		}
		if running.Load() != 1 {
			t.Errorf("%d links are measured, want one", running.Load())
		}
	})
}

func TestAProbeIsLargeAndKeepsItsConnectionForAWhile(t *testing.T) {
	var padding atomic.Int64
	server := httptest.NewTLSServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		padding.Store(int64(len(r.Header.Get("X-Padding"))))
	}))
	defer server.Close()
	p := &prober{address: server.Listener.Addr().String(), config: func() (*tls.Config, error) {
		return server.Client().Transport.(*http.Transport).TLSClientConfig, nil
	}}
	for i := range requestsPerConnection + 1 {
		if s := p.probe(t.Context()); s.Err != nil || (s.Connect == AtOnce) != (i%requestsPerConnection == 0) || padding.Load() != paddingBytes {
			t.Fatalf("sample %d: %+v, with %d bytes", i, s, padding.Load())
		}
	}
	server.CloseClientConnections()
	if s := p.probe(t.Context()); s.Err != nil {
		t.Errorf("after the peer has closed the connection: %v", s.Err)
	}
	server.Close()
	if s := p.probe(t.Context()); !s.Refused {
		t.Errorf("after the peer has stopped: %+v", s)
	}
}

// R21.6: one good attempt opens nothing.
func TestALinkCountsOnlyIfItWorksNowAndHasWorkedThroughout(t *testing.T) {
	for _, test := range []struct {
		failure        string
		measured, kept facts.Weakness
		want           facts.Fact
	}{
		{"", "", "", facts.True},
		{"", facts.WeakStarting, facts.WeakStarting, facts.Unknown},
		{"", facts.WeakRecovering, facts.WeakRecovering, facts.False},
		{"", facts.WeakSilent, facts.WeakSilent, facts.False},
		{"", facts.WeakSize, facts.WeakSize, facts.False},
		{"", "OfALaterRelease", "OfALaterRelease", facts.False},
		{"timeout", "", "", facts.False},
		{"timeout", facts.WeakStarting, facts.WeakStarting, facts.False},
		{"timeout", facts.WeakRecovering, facts.WeakSilent, facts.False},
	} {
		var l facts.Link
		if JudgeLink(&l, test.failure, test.measured); l.Reaches != test.want || l.Weakness != test.kept || (l.Error != "") != test.want.Fails() {
			t.Errorf("%+v: got %+v", test, l)
		}
	}
}
