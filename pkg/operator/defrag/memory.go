package defrag

import (
	"slices"
	"sync"
	"time"

	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

const (
	// pause is how long a member is left alone after a defragmentation, and all members after one that failed. After a backup that
	// was in the way it is shorter.
	pause      = time.Hour
	shortPause = time.Minute
	// mostWaits is how many short pauses in a row a backup may cause. A copy that takes longer hangs.
	mostWaits = 30
	// reportLasts is how long a silent member counts as defragmenting after it last said so. Its metrics may come too late once,
	// and it has to catch up afterwards.
	reportLasts = 2 * time.Minute
)

// Work is what this process remembers of its defragmentations. If it ends during one, its successor learns of it from the
// member. Several goroutines may use it.
type Work struct {
	clock clock.PassiveClock

	mu sync.Mutex
	// member is the last that was taken, ended when that was over; zero while it goes on.
	member facts.MemberID
	ended  time.Time
	// rests says until when members are left alone. All are until stopped, because of problem.
	rests   map[facts.MemberID]time.Time
	problem reason.Finding
	stopped time.Time
	allowed facts.Fact
	// waits counts those for a backup since the last defragmentation ended or failed.
	waits int
	// reported is the member that last said that it defragments, and has not been healthy since.
	reported   facts.MemberID
	reportedAt time.Time
}

// NewWork returns what a process knows that has just started.
func NewWork(c clock.PassiveClock) *Work {
	return &Work{clock: c, rests: map[facts.MemberID]time.Time{}}
}

// AddFacts adds to a Snapshot what is remembered.
func (w *Work) AddFacts(s *facts.Snapshot) {
	w.mu.Lock()
	defer w.mu.Unlock()
	s.MayDefragment = w.allowed
	if s.Defragmenting != 0 {
		w.reported, w.reportedAt = s.Defragmenting, w.clock.Now()
	} else if w.clock.Since(w.reportedAt) > reportLasts || slices.ContainsFunc(s.Members, func(m facts.Member) bool { return m.ID == w.reported && m.IsHealthy() }) {
		w.reported = 0
	}
	s.Defragmenting = w.reported
	if w.member != 0 && w.concerns(s.ObservedAt) {
		s.Defragmenting = w.member
	}
	for i := range s.Members {
		m := &s.Members[i]
		m.DefragmentedLately = w.clock.Now().Before(w.stopped) || w.clock.Now().Before(w.rests[m.ID])
	}
}

// concerns reports whether a pass that began at a time may have seen the member from before it was away.
func (w *Work) concerns(began time.Time) bool { return w.ended.IsZero() || began.Before(w.ended) }

// begin takes a member for a pass that began at a time, unless another one is taken.
func (w *Work) begin(m facts.MemberID, began time.Time) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.member != 0 && w.concerns(began) {
		return false
	}
	w.member, w.ended = m, time.Time{}
	return true
}

// leave gives back a member to which nothing was sent.
func (w *Work) leave() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.member = 0
}

// end gives back a member that was defragmented.
func (w *Work) end() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.ended = w.clock.Now()
	w.rests[w.member], w.waits = w.ended.Add(pause), 0
}

// countWait counts a wait for a backup, and reports whether it is still worth while.
func (w *Work) countWait() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.waits++
	return w.waits <= mostWaits
}

// stop gives back a member, and leaves all alone for some time.
func (w *Work) stop(problem reason.Finding, lasts time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.ended = w.clock.Now()
	w.problem, w.stopped = problem, w.ended.Add(lasts)
	if problem.Reason != reason.DefragmentationWaitsForBackup {
		w.waits = 0
	}
}

// stoppedBy returns because of what all members are left alone; the zero Finding if they are not.
func (w *Work) stoppedBy() reason.Finding {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.clock.Now().Before(w.stopped) {
		return reason.Finding{}
	}
	return w.problem
}

// allow notes whether people let the operator defragment, and reports whether that is news.
func (w *Work) allow(allowed facts.Fact) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	news := w.allowed != allowed
	w.allowed = allowed
	return news
}
