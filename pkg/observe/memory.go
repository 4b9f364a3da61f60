package observe

import (
	"maps"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/since"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/replicas"
)

const (
	// MaxGap is how far two passes may be apart and still count as consecutive. The slowest regular pace is a pass a
	// minute; what happened in a longer gap nobody observed.
	MaxGap = 2 * time.Minute
	// Elapsed is the duration that a Memory without a clock reports: longer than any that a rule asks for.
	Elapsed = 24 * time.Hour
)

// Memory counts how long something was observed in every pass, without a break (rules R6.1, R6.4, R6.5, R5.3), and keeps
// what the desired size was made of when it was last readable (rule R1.3). It is not safe for use by several goroutines: one observer has one Memory.
type Memory struct {
	clock func() time.Time
	// last is when this pass began, and previous when the one before did.
	last, previous time.Time
	observed       since.Tracker[observation]
	// applied holds, per learner, the highest applied index that it reported.
	applied map[facts.MemberID]uint64
	// seenHealthy has the members that some pass found healthy.
	seenHealthy map[facts.MemberID]bool
	// weak and transfers have the last answer of each member's host.
	weak      map[facts.MemberID]weakReport
	transfers map[facts.MemberID]transferReport
	// sources of the desired size, as they were last readable.
	sources replicas.Sources
	// grown is Snapshot.Grown of the pass before.
	grown bool
}

type weakReport struct {
	weakness facts.Weakness
	at       time.Time
}

type subject uint8

const (
	unhealthy subject = iota
	unclaimed
	stalled
	unlinked
	refused
)

type observation struct {
	subject subject
	member  facts.MemberID
	// peer is the other end of a link.
	peer facts.MemberID
}

// NewMemory returns a Memory that reads clock once in each pass. A clock with a monotonic reading (time.Now) keeps a
// corrected wall clock from counting as time.
func NewMemory(clock func() time.Time) *Memory {
	return &Memory{
		clock: clock, applied: map[facts.MemberID]uint64{}, seenHealthy: map[facts.MemberID]bool{}, weak: map[facts.MemberID]weakReport{},
		transfers: map[facts.MemberID]transferReport{},
	}
}

// ElapsedMemory returns a Memory for a single pass over what was recorded: it has no earlier passes to count, so all that
// is observed counts as having lasted for Elapsed. One pass cannot show whether a started learner makes progress, so it assumes
// progress.
func ElapsedMemory() *Memory { return &Memory{} }

// begin starts a pass.
func (m *Memory) begin() {
	if m.clock == nil {
		return
	}
	now := m.clock()
	m.observed.Sweep()
	if now.Sub(m.last) > MaxGap {
		m.observed.Reset()
	}
	m.previous, m.last = m.last, now
}

// lasting returns for how long, up to this pass, every pass observed it. What a pass does not report is forgotten.
func (m *Memory) lasting(what subject, member facts.MemberID) time.Duration {
	return m.since(observation{subject: what, member: member})
}

func (m *Memory) since(key observation) time.Duration {
	if m.clock == nil {
		return Elapsed
	}
	return m.last.Sub(m.observed.Found(key, m.last))
}

// hadLasted reports whether the pass before observed something, and had done so for that long.
func (m *Memory) hadLasted(key observation, long time.Duration) bool {
	first, known := m.observed.First(key)
	return known && m.previous.Sub(first) >= long
}

// weakness returns what a member's host reports. While the host does not answer, its last report stands for a window.
func (m *Memory) weakness(member facts.MemberID, host Host) facts.Weakness {
	switch last := m.weak[member]; {
	case m.clock == nil:
	case host.Status.Format != "":
		m.weak[member] = weakReport{host.Status.Weakness, m.last}
	case m.last.Sub(last.at) < facts.CarryWindow && last.weakness != facts.WeakStarting:
		return last.weakness
	}
	return host.Status.Weakness
}

// stalledFor returns how long a learner has neither received a snapshot nor advanced its applied index.
func (m *Memory) stalledFor(member *facts.Member) time.Duration {
	if m.clock == nil {
		if member.Started || member.Transfer.Receiving() {
			return 0
		}
		return Elapsed
	}
	if member.AppliedIndex > m.applied[member.ID] || member.Transfer.Receiving() {
		m.applied[member.ID] = member.AppliedIndex
		m.observed.Forget(observation{subject: stalled, member: member.ID})
	}
	return m.lasting(stalled, member.ID)
}

// end finishes a pass: of members that are gone nothing is kept.
func (m *Memory) end(members []facts.Member) {
	maps.DeleteFunc(m.applied, func(id facts.MemberID, _ uint64) bool {
		return !slices.ContainsFunc(members, func(member facts.Member) bool { return member.ID == id })
	})
	maps.DeleteFunc(m.transfers, func(_ facts.MemberID, r transferReport) bool { return m.last.Sub(r.at) >= MaxGap })
	maps.DeleteFunc(m.weak, func(_ facts.MemberID, r weakReport) bool { return m.last.Sub(r.at) >= facts.CarryWindow })
}
