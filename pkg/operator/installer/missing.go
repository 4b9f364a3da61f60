package installer

import (
	"sync"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/since"
)

// manifestGrace is how long a manifest may be missing before it is reinstalled (rule R13.4). OpenShift's recovery procedures move
// it away to stop etcd, and then move the data directory. One of its tests expects no install for a good two minutes.
const manifestGrace = 5 * time.Minute

// MissingPods remembers since when each node has been without its etcd pod. The zero value is ready for use, also by
// several goroutines.
type MissingPods struct {
	mu      sync.Mutex
	missing since.Tracker[facts.NodeName]
}

// AddFacts adds to a Snapshot until when a missing manifest is left alone.
func (m *MissingPods) AddFacts(s *facts.Snapshot) {
	m.mu.Lock()
	defer m.mu.Unlock()
	view := facts.NewView(s)
	for i := range s.NodeStatuses {
		status := &s.NodeStatuses[i]
		node := view.Node(status.Node)
		switch {
		case node == nil:
		case node.Etcd.Present.Holds() || status.Current == 0:
			m.missing.Forget(status.Node)
		case node.Etcd.Present.Fails():
			if until := m.missing.Found(status.Node, s.ObservedAt).Add(manifestGrace); s.ObservedAt.Before(until) {
				status.ManifestHeldUntil = until
			}
		}
	}
}
