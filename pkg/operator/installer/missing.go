package installer

import (
	"sync"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// manifestGrace is how long a manifest may be missing before it is reinstalled (rule R13.4). OpenShift's recovery procedures move
// it away to stop etcd, and then move the data directory. One of its tests expects no install for a good two minutes.
const manifestGrace = 5 * time.Minute

// MissingPods remembers since when each node has been without its etcd pod. A restart of the operator starts the wait again, and
// never shortens it. The zero value is ready for use, also by several goroutines.
type MissingPods struct {
	mu    sync.Mutex
	since map[facts.NodeName]time.Time
}

// AddFacts adds to a Snapshot until when a missing manifest is left alone.
func (m *MissingPods) AddFacts(s *facts.Snapshot) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.since == nil {
		m.since = map[facts.NodeName]time.Time{}
	}
	view := facts.NewView(s)
	for i := range s.NodeStatuses {
		status := &s.NodeStatuses[i]
		node := view.Node(status.Node)
		switch {
		case node == nil:
		case node.Etcd.Present.Holds() || status.Current == 0:
			delete(m.since, status.Node)
		case node.Etcd.Present.Fails():
			if m.since[status.Node].IsZero() {
				m.since[status.Node] = s.ObservedAt
			}
			if until := m.since[status.Node].Add(manifestGrace); s.ObservedAt.Before(until) {
				status.ManifestHeldUntil = until
			}
		}
	}
}
