package serve

import (
	"slices"
	"sync"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// etcd has two probers for each peer. It looks at each every 30 s while it succeeds and every 5 s while it fails, and
// counts those checks. Their rate is the only metric that soon shows a link that drops packets (rule R21.2).
const (
	probersPerPeer  = 2
	healthyInterval = 30 * time.Second
	failingInterval = 5 * time.Second
	// proberWindow is long enough for one failing prober to be checked more often than two that succeed.
	proberWindow = 3*failingInterval + time.Second
	// readingsKept covers a window and the time before it, also if passes are slow.
	readingsKept = 45 * time.Second
)

// ProberHistory keeps recent metrics of the members whose hosts do not probe links. Its zero value is empty. A nil
// history believes etcd's own count of active peers.
type ProberHistory struct {
	mu       sync.Mutex
	readings map[facts.MemberID][]reading
}

type reading struct {
	at    time.Time
	peers map[facts.MemberID]etcdclient.PeerCounts
}

// judge adds a member's reading, and fills in the links from that member.
func (h *ProberHistory) judge(from facts.MemberID, now reading, links []facts.Link) {
	readings := h.add(from, now)
	for i := range links {
		switch l := &links[i]; {
		case !now.peers[l.To].Active:
			l.Reaches, l.Error = facts.False, "the peer is inactive; etcd's container log has the cause"
		case h == nil:
			l.Reaches = facts.True
		default:
			if l.Reaches = proberSucceeds(readings, l.To); l.Reaches.Fails() {
				l.Error = "etcd's probe of the peer fails; its container log has the cause"
			}
		}
	}
}

func (h *ProberHistory) add(from facts.MemberID, now reading) []reading {
	if h == nil {
		return nil
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	kept := map[facts.MemberID][]reading{}
	for id, readings := range h.readings {
		if i := slices.IndexFunc(readings, func(r reading) bool { return now.at.Sub(r.at) <= readingsKept }); i >= 0 {
			kept[id] = readings[i:]
		}
	}
	kept[from] = append(kept[from], now)
	h.readings = kept
	return kept[from]
}

// proberSucceeds judges the link to a peer that is active in the last of some readings.
func proberSucceeds(readings []reading, to facts.MemberID) facts.Fact {
	last := len(readings) - 1
	now := readings[last].peers[to]
	// first is the oldest reading of today's connection.
	first := last
	for ; first > 0; first-- {
		before := readings[first-1].peers[to]
		if !before.Active || before.Disconnects != now.Disconnects || before.Checks > readings[first].peers[to].Checks {
			break
		}
	}
	reconnected := first > 0
	for _, then := range slices.Backward(readings[first:]) {
		elapsed := readings[last].at.Sub(then.at)
		if elapsed < proberWindow {
			continue
		}
		if now.Checks-then.peers[to].Checks <= probersPerPeer*uint64(elapsed/healthyInterval+1) {
			return facts.True
		}
		// The probers of a peer that has just come back fail once more.
		if !reconnected || then.at.Sub(readings[first].at) >= failingInterval {
			return facts.False
		}
	}
	// A restart of the peer may count twice. A link that breaks more often would never be judged.
	if reconnected && now.Disconnects <= readings[0].peers[to].Disconnects+2 {
		return facts.True
	}
	return facts.Unknown
}
