package facts

import (
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

const (
	// CarryWindow is for how long a member or a link must have been good enough for Raft (rule R21.6).
	CarryWindow = timeouts.CarryWindow
	// TooSlowSync is half of etcd's election timeout. A write waits for the sync in progress, and then for its own.
	TooSlowSync = 500 * time.Millisecond
	// MinFreeBytes is what etcd preallocates: the current WAL segment and the next one.
	MinFreeBytes = 2 * 64_000_000
)

// Weakness is why a member or a link cannot carry the quorum, although it may answer a probe (rule R21.6). Hosts measure
// it. It is empty if they know of none. A value of a later release counts like any other.
type Weakness string

// The values of Weakness.
const (
	// WeakStarting: there are too few samples yet. WeakSilent: an outage goes on. WeakRecovering: it is over.
	WeakStarting   Weakness = "Starting"
	WeakSilent     Weakness = "Silent"
	WeakRecovering Weakness = "Recovering"
	// WeakUnsteady: there were several outages, or many late answers.
	WeakUnsteady Weakness = "Unsteady"

	WeakFullDisk Weakness = "FullDisk"
	WeakSlowDisk Weakness = "SlowDisk"
	WeakHungDisk Weakness = "HungDisk"

	WeakLoss  Weakness = "Loss"
	WeakSize  Weakness = "Size"
	WeakDelay Weakness = "Delay"
)

// OfDisk reports whether the member's own disk is the cause.
func (w Weakness) OfDisk() bool { return w == WeakFullDisk || w == WeakSlowDisk || w == WeakHungDisk }

// Lasting returns the weakness, unless it is only a start or a single outage.
func (w Weakness) Lasting() Weakness {
	if w == WeakStarting || w == WeakSilent || w == WeakRecovering {
		return ""
	}
	return w
}

// Weak returns why the gate must not count on a member that answers; empty if nothing is known against it. Disk and Syncs
// are all that the host of an earlier release reports.
func (m *Member) Weak() Weakness {
	switch {
	case m.Measured:
	case m.Disk.Reported && m.Disk.FreeBytes < MinFreeBytes:
		return WeakFullDisk
	case m.Syncs.Best >= TooSlowSync:
		return WeakSlowDisk
	case m.Syncs.Worst >= TooSlowSync && m.Weakness == "":
		return WeakRecovering
	}
	return m.Weakness
}

// Fault returns the weakness of a member if it is worth a report (rule R21.4). A single outage is not, and neither are reads
// that fail because of a link or of another member's disk.
func (v *View) Fault(m *HostedMember) Weakness {
	weak := m.Weak().Lasting()
	if weak == WeakUnsteady || weak == WeakHungDisk {
		isCause := func(l Link) bool {
			// Any link can cause elections, but only one of its own keeps a member from syncing.
			return l.FailedFor > 0 && (l.EndsAt(m.ID) || weak == WeakUnsteady) || l.Reaches.Fails() && l.From == m.ID && l.To == v.Leader
		}
		hasSlowDisk := func(other *HostedMember) bool { return other.Weak() == WeakSlowDisk }
		if slices.ContainsFunc(v.Links, isCause) || weak == WeakUnsteady && slices.ContainsFunc(v.SortedMembers, hasSlowDisk) {
			return ""
		}
	}
	return weak
}
