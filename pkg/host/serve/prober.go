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
	// probersSettle is how long after a break they have surely failed for a whole window: a probe may hang for three
	// intervals, and etcd may look at it only one healthyInterval later.
	probersSettle = 3*failingInterval + healthyInterval + proberWindow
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
	// inactiveSince has the first reading of each inactive peer's outage, which may no longer be kept.
	inactiveSince map[facts.MemberID]time.Time
}

// judge adds a member's reading, and fills in the links from that member.
func (h *ProberHistory) judge(from facts.MemberID, now reading, links []facts.Link) {
	readings := h.add(from, now)
	for i := range links {
		switch l := &links[i]; {
		case !now.peers[l.To].Active && recovered(readings, l.To):
			l.Reaches = facts.True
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
	var before reading
	if n := len(kept[from]); n > 0 {
		before = kept[from][n-1]
	}
	now.inactiveSince = map[facts.MemberID]time.Time{}
	for id, counts := range now.peers {
		if since, was := before.inactiveSince[id]; was && unbroken(before.peers[id], counts) {
			now.inactiveSince[id] = since
		} else if !counts.Active {
			now.inactiveSince[id] = now.at
		}
	}
	kept[from] = append(kept[from], now)
	h.readings = kept
	return kept[from]
}

// unbroken reports whether the peer has neither come nor gone between two readings, and the member has not restarted.
func unbroken(before, after etcdclient.PeerCounts) bool {
	return before.Active == after.Active && before.Disconnects == after.Disconnects && before.Checks <= after.Checks
}

// recovered reports whether the probers reach a peer that has long been inactive. One failed request makes a peer inactive,
// and while its streams stay open, nothing makes it active again.
func recovered(readings []reading, to facts.MemberID) bool {
	if len(readings) == 0 {
		return false
	}
	now := readings[len(readings)-1]
	return now.peers[to].Checks > 0 && now.at.Sub(now.inactiveSince[to]) >= probersSettle && proberSucceeds(readings, to).Holds()
}

// proberSucceeds judges the link to a peer by the last of some readings.
func proberSucceeds(readings []reading, to facts.MemberID) facts.Fact {
	last := len(readings) - 1
	now := readings[last].peers[to]
	// first is the oldest reading of today's connection.
	first := last
	for first > 0 && unbroken(readings[first-1].peers[to], readings[first].peers[to]) {
		first--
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
