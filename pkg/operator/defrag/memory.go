package defrag

import (
	"slices"
	"sync"
	"time"

	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

const (
	// pause is how long a member is left alone after a defragmentation, and all members after one that failed. After a backup that
	// was in the way it is shorter.
	pause      = timeouts.DefragmentationRest
	shortPause = time.Minute
	// mostWaits is how many short pauses in a row a backup may cause. A copy that takes longer hangs.
	mostWaits = int(timeouts.DefragmentationWait / shortPause)
	// reportLasts is how long a silent member counts as defragmenting after it last said so. Its metrics may come too late once,
	// and it has to catch up afterwards.
	reportLasts = 2 * time.Minute
)

// Memory is what this process remembers of its defragmentations. If it ends during one, its successor learns of it from the
// member. Several goroutines may use it.
type Memory struct {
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

// NewMemory returns what a process knows that has just started.
func NewMemory(c clock.PassiveClock) *Memory {
	return &Memory{clock: c, rests: map[facts.MemberID]time.Time{}}
}

// AddFacts adds to a Snapshot what is remembered.
func (m *Memory) AddFacts(s *facts.Snapshot) {
	m.mu.Lock()
	defer m.mu.Unlock()
	s.MayDefragment = m.allowed
	if s.Defragmenting != 0 {
		m.reported, m.reportedAt = s.Defragmenting, m.clock.Now()
	} else if m.clock.Since(m.reportedAt) > reportLasts || slices.ContainsFunc(s.Members, func(member facts.Member) bool { return member.ID == m.reported && member.IsHealthy() }) {
		m.reported = 0
	}
	s.Defragmenting = m.reported
	if m.member != 0 && m.concerns(s.ObservedAt) {
		s.Defragmenting = m.member
	}
	for i := range s.Members {
		member := &s.Members[i]
		member.DefragmentedLately = m.clock.Now().Before(m.stopped) || m.clock.Now().Before(m.rests[member.ID])
	}
}

// concerns reports whether a pass that began at a time may have seen the member from before it was away.
func (m *Memory) concerns(began time.Time) bool { return m.ended.IsZero() || began.Before(m.ended) }

// begin takes a member for a pass that began at a time, unless another one is taken.
func (m *Memory) begin(member facts.MemberID, began time.Time) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.member != 0 && m.concerns(began) {
		return false
	}
	m.member, m.ended = member, time.Time{}
	return true
}

// leave gives back a member to which nothing was sent.
func (m *Memory) leave() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.member = 0
}

// end gives back a member that was defragmented.
func (m *Memory) end() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.ended = m.clock.Now()
	m.rests[m.member], m.waits = m.ended.Add(pause), 0
}

// countWait counts a wait for a backup, and reports whether it is still worth while.
func (m *Memory) countWait() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.waits++
	return m.waits <= mostWaits
}

// stop gives back a member, and leaves all alone for some time.
func (m *Memory) stop(problem reason.Finding, lasts time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.ended = m.clock.Now()
	m.problem, m.stopped = problem, m.ended.Add(lasts)
	if problem.Reason != reason.DefragmentationWaitsForBackup {
		m.waits = 0
	}
}

// stoppedBy returns because of what all members are left alone; the zero Finding if they are not.
func (m *Memory) stoppedBy() reason.Finding {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.clock.Now().Before(m.stopped) {
		return reason.Finding{}
	}
	return m.problem
}

// allow notes whether people let the operator defragment, and reports whether that is news.
func (m *Memory) allow(allowed facts.Fact) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	news := m.allowed != allowed
	m.allowed = allowed
	return news
}
