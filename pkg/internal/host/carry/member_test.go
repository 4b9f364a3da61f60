package carry

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// host is a Member beside an etcd whose answers a test decides. The integration tests have a real one.
type host struct {
	*testing.T
	member *Member

	mu    sync.Mutex
	state etcdState
	syncs Syncs
}

type etcdState struct {
	id                facts.MemberID
	readTime, perSync time.Duration
	stopped, cutOff   bool
	hung, defragments bool
	metricsError      error
	free              int64
}

var sound = etcdState{id: 1, readTime: time.Millisecond, perSync: time.Millisecond, free: 1 << 30}

func onHost(t *testing.T, first etcdState, prepare func(*Member), test func(*host)) {
	synctest.Test(t, func(t *testing.T) {
		h := &host{T: t, state: first}
		h.member = &Member{Etcd: Etcd{
			Read: h.read, Syncs: h.readSyncs,
			Free: func() (int64, error) { return h.now().free, nil },
			ID:   func() (uint64, facts.MemberID) { return 7, h.now().id },
		}}
		if prepare != nil {
			prepare(h.member)
		}
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		go h.member.Run(ctx)
		test(h)
	})
}

func (h *host) now() etcdState {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.state
}

func (h *host) read(ctx context.Context) error {
	switch s := h.now(); {
	case s.stopped:
		return syscall.ECONNREFUSED
	case s.cutOff || s.hung || s.defragments:
		<-ctx.Done()
	default:
		sleep(ctx, s.readTime)
	}
	return ctx.Err()
}

func (h *host) readSyncs(context.Context) (Syncs, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.state.stopped {
		return Syncs{}, errors.New("refused")
	}
	if h.state.metricsError != nil {
		return Syncs{}, h.state.metricsError
	}
	h.syncs.Defragmenting = h.state.defragments
	if h.syncs.HasLeader = !h.state.cutOff; !h.state.cutOff && !h.state.hung {
		h.syncs.Count, h.syncs.Seconds = h.syncs.Count+4, h.syncs.Seconds+4*h.state.perSync.Seconds()
	}
	return h.syncs, nil
}

// is keeps etcd in a changed state for some time, and then makes it sound.
func (h *host) is(change func(*etcdState), long time.Duration) facts.Weakness {
	h.mu.Lock()
	change(&h.state)
	h.mu.Unlock()
	time.Sleep(long)
	weakness := h.member.Weakness()
	h.mu.Lock()
	defer h.mu.Unlock()
	id := h.state.id
	h.state = sound
	h.state.id = id
	return weakness
}

func (h *host) expect(what string, got, want facts.Weakness) {
	h.Helper()
	if got != want {
		h.Errorf("%s: got %q, want %q", what, got, want)
	}
}

func fine(*etcdState)      {}
func stopped(s *etcdState) { s.stopped = true }
func cutOff(s *etcdState)  { s.cutOff = true }

func TestAFaultOfTheMemberIsFoundInTimeAndLastsAWindow(t *testing.T) {
	for name, test := range map[string]struct {
		change       func(*etcdState)
		within       time.Duration
		during, then facts.Weakness
	}{
		"it has lost its peers": {cutOff, 7 * time.Second, facts.WeakSilent, facts.WeakRecovering},
		"it has crashed":        {stopped, 7 * time.Second, facts.WeakSilent, facts.WeakRecovering},
		"its disk hangs":        {func(s *etcdState) { s.hung = true }, 25 * time.Second, facts.WeakHungDisk, facts.WeakRecovering},
		"it hangs in a commit": {
			func(s *etcdState) { s.hung, s.metricsError = true, errMetricsBlocked }, 25 * time.Second, facts.WeakHungDisk, facts.WeakRecovering,
		},
		"its process is frozen": {
			func(s *etcdState) { s.hung, s.metricsError = true, context.DeadlineExceeded }, 25 * time.Second, facts.WeakSilent, facts.WeakRecovering,
		},
		"its disk is slow": {func(s *etcdState) { s.perSync = 501 * time.Millisecond }, 12 * time.Second, facts.WeakSlowDisk, facts.WeakSlowDisk},
		"its disk is full": {func(s *etcdState) { s.free = facts.MinFreeBytes - 1 }, 6 * time.Second, facts.WeakFullDisk, facts.WeakFullDisk},
	} {
		onHost(t, sound, nil, func(h *host) {
			h.expect("before", h.is(fine, 90*time.Second), "")
			h.expect(name, h.is(test.change, test.within), test.during)
			h.expect(name+", and is fine again", h.is(fine, 25*time.Second), test.then)
			h.expect(name+", half a window later", h.is(fine, 25*time.Second), test.then.Lasting())
			h.expect(name+", a window later", h.is(fine, 15*time.Second), "")
		})
	}
}

func TestADiskThatBlocksMostReadingsOfTheMetricsIsNamedSteadily(t *testing.T) {
	blocked := func(s *etcdState) { s.hung, s.metricsError = true, errMetricsBlocked }
	onHost(t, sound, nil, func(h *host) {
		h.is(fine, time.Minute)
		h.is(blocked, 10*time.Second)
		h.expect("after one reading", h.is(func(s *etcdState) { s.perSync = time.Second }, 6*time.Second), facts.WeakSlowDisk)
		h.expect("until the next one", h.is(blocked, 30*time.Second), facts.WeakSlowDisk)
	})
}

func TestAPoorMemberCarries(t *testing.T) {
	onHost(t, sound, nil, func(h *host) {
		h.is(fine, time.Minute)
		for range 60 {
			h.expect("slow", h.is(func(s *etcdState) { s.readTime, s.perSync = 1900*time.Millisecond, 499*time.Millisecond }, time.Second), "")
		}
		for range 5 {
			h.expect("an election", h.is(cutOff, 3*time.Second), "")
			h.is(fine, 10*time.Second)
			h.expect("a stall of the disk", h.is(func(s *etcdState) { s.perSync = time.Second }, 4*time.Second), "")
			h.expect("afterwards", h.is(fine, 55*time.Second), "")
		}
	})
}

func TestReadsMayTakeLongerOnAPoorDisk(t *testing.T) {
	for _, test := range []struct {
		perSync, readTime time.Duration
		want              facts.Weakness
	}{
		{time.Millisecond, 2100 * time.Millisecond, facts.WeakSilent},
		{100 * time.Millisecond, 3900 * time.Millisecond, ""},
		{400 * time.Millisecond, 4100 * time.Millisecond, facts.WeakSilent},
	} {
		onHost(t, sound, nil, func(h *host) {
			h.is(func(s *etcdState) { s.perSync = test.perSync }, time.Minute+time.Second/3)
			h.expect(test.perSync.String(), h.is(func(s *etcdState) { s.perSync, s.readTime = test.perSync, test.readTime }, 10*time.Second), test.want)
		})
	}
}

func TestAMemberWithoutALeaderDoesNotBlameItsDisk(t *testing.T) {
	onHost(t, sound, nil, func(h *host) {
		h.is(fine, time.Minute)
		h.expect("cut off", h.is(cutOff, 5*time.Minute), facts.WeakSilent)
	})
}

func TestAMemberThatCrashesAgainAndAgainNeverCarries(t *testing.T) {
	onHost(t, sound, nil, func(h *host) {
		h.is(fine, time.Minute)
		h.is(stopped, 10*time.Second)
		h.is(fine, 40*time.Second)
		for range 5 {
			h.expect("down", h.is(stopped, 10*time.Second), facts.WeakUnsteady)
			for range 40 {
				h.expect("up", h.is(fine, time.Second), facts.WeakUnsteady)
			}
		}
	})
}

func TestAStartDoesNotSitOutTheWindow(t *testing.T) {
	down := sound
	down.stopped = true
	onHost(t, down, nil, func(h *host) {
		h.expect("before etcd runs", h.is(stopped, time.Hour+time.Millisecond), facts.WeakStarting)
		h.expect("while it catches up", h.is(cutOff, time.Minute), facts.WeakStarting)
		for proving, began := false, time.Now(); !proving && time.Since(began) < time.Minute; time.Sleep(50 * time.Millisecond) {
			h.member.mu.Lock()
			proving = h.member.record.proving(time.Now())
			h.member.mu.Unlock()
		}
		h.expect("after one good read", h.member.Weakness(), facts.WeakStarting)
		h.expect("for an operator that asks then", h.member.Await(h.Context()), "")
		h.expect("while it defragments", h.is(func(s *etcdState) { s.defragments = true }, time.Minute), facts.WeakStarting)
		h.expect("afterwards", h.is(fine, 3*time.Second), "")
		h.is(stopped, time.Minute)
		h.expect("another member on this host", h.is(func(s *etcdState) { s.id++ }, time.Second), "")
	})
}

func TestANewMemberWithASlowDiskNeverCarries(t *testing.T) {
	slow := sound
	slow.perSync = time.Second
	onHost(t, slow, nil, func(h *host) {
		for range 1000 {
			if h.is(func(s *etcdState) { *s = slow }, 130*time.Millisecond) == "" {
				t.Fatal("it carries")
			}
		}
	})
}

func TestAHostThatCrashesAgainAndAgainSitsOutTheWindow(t *testing.T) {
	directory := t.TempDir()
	start := func(what string, orderly bool, want facts.Weakness) {
		m := &Member{}
		if stopped := m.CountCrashes(directory); orderly {
			stopped()
		}
		onHost(t, sound, func(to *Member) { to.crashed = m.crashed }, func(h *host) { h.expect(what, h.is(fine, 55*time.Second), want) })
	}
	start("the first start", false, "")
	start("after a crash", false, "")
	start("after two", true, facts.WeakRecovering)
	start("after an orderly stop", false, "")
	start("after a crash", false, "")
	if err := os.Chtimes(filepath.Join(directory, startsFile), time.Time{}, time.Unix(0, 0)); err != nil {
		t.Fatal(err)
	}
	start("after a second one, much later", false, "")
}

func TestSyncsAreReadFromTheMetrics(t *testing.T) {
	got, err := parseSyncs(strings.NewReader("# TYPE etcd_disk_wal_fsync_duration_seconds histogram\n" +
		"etcd_disk_wal_fsync_duration_seconds_bucket{le=\"+Inf\"} 1e+06\netcd_disk_wal_fsync_duration_seconds_sum 2.5\n" +
		"etcd_disk_wal_fsync_duration_seconds_count 1e+06\netcd_server_has_leader 1\n"))
	if want := (Syncs{Count: 1e6, Seconds: 2.5, HasLeader: true}); err != nil || got != want {
		t.Errorf("got %+v, %v, want %+v", got, err, want)
	}
}
