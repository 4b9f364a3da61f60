package recovery

import (
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// timing stands for the clock: every start is tried with each.
type timing uint8

const (
	// longAway: etcd was down for more than five minutes, and the wait for silent hosts has just begun.
	longAway timing = iota
	restarted
	waitExpired
	startNow
	// givenUp: each host that cannot be reached is named with --lost.
	givenUp
	timings
)

var (
	etcdStarts = [timings]*move{
		longAway:    define(move{text: "etcd starts on its data on %s"}),
		restarted:   define(move{text: "etcd starts on its data on %s, having been down for less than five minutes", spends: true}),
		waitExpired: define(move{text: "etcd starts on its data on %s, after five minutes of waiting"}),
		startNow:    define(move{text: "etcd starts on its data on %s, after start-etcd-now.sh", spends: true}),
		givenUp:     define(move{text: "etcd starts on its data on %s, after start-etcd-now.sh --lost", spends: true}),
	}
	etcdReleased  = define(move{text: "etcd starts on its data on %s, after start-etcd-now.sh has ended a wait for a host with another CA"})
	startNowArmed = define(move{text: "start-etcd-now.sh is run on %s, although a host has reported a restore", spends: true})
	dataActivated = define(move{text: "the start on %s activates the restored data"})
	etcdJoins     = define(move{text: "etcd joins on %s"})
	dataSetAside  = define(move{text: "%s sets its data aside"})
	archivesMoved = define(move{text: "the archives of %s are moved to another disk"})
)

var (
	names    = [maxHosts]factstest.Host{factstest.A, factstest.B, factstest.C, factstest.D, factstest.E}
	peerURLs = func() (urls [maxHosts][]string) {
		for i, name := range names {
			urls[i] = []string{facts.PeerURL(name.Address())}
		}
		return urls
	}()
)

// removedID is the ID of every member that was removed: a host that joins again gets a new one.
const removedID facts.MemberID = 0xdead

// startMoves is one round of etcd-member start on host i. It returns what the host reports to the operator.
func (m *mover) startMoves(i int) (report start.Decision) {
	h := &m.from.hosts[i]
	if h.off || h.running || !h.hasPod() {
		return report
	}
	if h.pending.cluster != 0 || m.past(restore.Stop).has(i) && m.from.commands[i].own {
		if !m.isLocked(i) {
			m.add(dataActivated, only(i), func(s *state) { s.activate(i) })
		}
		return report
	}
	s := m.situation(i)
	if s.List != nil || s.Data.Condition != start.Readable || s.Disabled {
		report = m.start(s)
		m.carryOut(i, s, report, longAway)
		return report
	}
	endless := false
	for t := range timings {
		fence := m.fenceOf(i, t)
		s.Later, s.Silent = m.fence(fence)
		s.Alone = len(fence.Others) == 0 && !fence.Away
		d := m.start(s)
		if t == longAway {
			report = d
		}
		endless = endless || t == waitExpired && s.Silent != ""
		if endless && d.Step == start.StartOnData && h.data.cluster == m.from.newest {
			m.add(etcdReleased, only(i), func(s *state) { s.hosts[i].running = true })
		}
		if d.Step == start.StartOnData && m.breaksRestoredHostAnswers(m.from, i, t) {
			m.excluded++
			continue
		}
		m.carryOut(i, s, d, t)
		if d.Step == start.StartOnData && t == longAway {
			// The other timings lead to the same state.
			break
		}
	}
	return report
}

// activate puts restored data in the place of the present data. Its etcd has not started yet.
func (s *state) activate(i int) {
	h := &s.hosts[i]
	c, abandoned := &s.clusters[h.pending.cluster], h.abandoned
	h.archive(true)
	h.data = data{condition: start.Readable, cluster: h.pending.cluster, writes: c.inherited}
	h.file = clusterFile{id: h.pending.cluster, endpoints: only(i), former: h.pending.former}
	h.disabled, h.pending, h.abandoned, c.pending = 0, pending{}, abandoned, false
}

// armStartNow runs start-etcd-now.sh on all hosts that wait for a restored cluster. The command refuses then, unless it
// comes just before the first answer; the fence must hold even so.
func (m *mover) armStartNow() {
	waiting := m.where(m.from, func(i int, _ *host) bool { return m.reports[i] == facts.HostWaitsForLaterCluster })
	if waiting == 0 {
		return
	}
	m.spend(mistakes, startNowArmed, waiting, func(s *state) {
		for i := range m.hosts {
			if h := &s.hosts[i]; waiting.has(i) {
				h.knows |= h.asks() & m.where(s, func(j int, other *host) bool {
					return s.reaches(i, j) && other.record.cluster > h.data.cluster
				})
			}
		}
	})
}

// toAsk has the result of Cluster.ToAsk for all endpoints and former endpoints.
var toAsk = func() (table [1 << maxHosts][1 << maxHosts]set) {
	list := func(hosts int) []string {
		return strings.FieldsFunc(set(hosts).names(), func(r rune) bool { return r == '+' })
	}
	for endpoints := range table {
		for former := range table[endpoints] {
			for _, name := range (start.Cluster{Endpoints: list(endpoints), Former: list(former)}).ToAsk() {
				table[endpoints][former] |= only(name[0] - 'A')
			}
		}
	}
	return table
}()

// asks returns the endpoints that a starting host asks.
func (h *host) asks() set { return toAsk[h.file.endpoints][h.file.former] }

func (m *mover) situation(i int) start.Situation {
	h, c := &m.from.hosts[i], &m.from.clusters[m.from.newest]
	s := start.Situation{Data: start.Data{Condition: h.data.condition}, PeerURL: peerURLs[i][0], Cluster: uint64(h.file.id)}
	if h.data.condition == start.Readable {
		s.Data.Cluster, s.Data.Member, s.Disabled = uint64(h.data.cluster), names[i].ID(), h.disabled == h.data.cluster
		if h.data.removed {
			s.Data.Member = removedID
		}
	}
	answering := m.where(m.from, func(j int, _ *host) bool { return m.from.reaches(i, j) && m.from.trusts(i, j) })
	if h.asks()&answering&m.serving&c.voters == 0 {
		return s
	}
	s.List = &etcdclient.MemberList{ClusterID: uint64(m.from.newest)}
	for j := range m.hosts {
		if !(c.voters | c.learners).has(j) {
			continue
		}
		member := etcdclient.Member{ID: names[j].ID(), PeerURLs: peerURLs[j], Learner: c.learners.has(j)}
		if !c.unstarted.has(j) {
			member.Name, member.ClientURLs = string(names[j]), peerURLs[j]
		}
		s.List.Members = append(s.List.Members, member)
	}
	s.ClusterDisabled = h.disabled == m.from.newest
	s.Replaced = h.data.condition == start.Readable && c.replaced.has(int(h.data.cluster))
	if m.tight && h.data.condition == start.Empty && h.archives[0] != (data{}) {
		s.Need = 1
	}
	return s
}

func (r record) served() start.Revision {
	return start.Revision{ClusterID: uint64(r.cluster), MaxRevision: int64(r.revision)}
}

func (m *mover) fenceOf(i int, t timing) start.Fence {
	h := &m.from.hosts[i]
	f := start.Fence{
		Cluster: uint64(h.data.cluster), Record: h.record.served(), Away: t != restarted,
		Released: t >= startNow || h.knows != 0, Now: factstest.Epoch,
	}
	for j := range m.hosts {
		if j == i || !h.asks().has(j) {
			continue
		}
		o, other := start.Other{Name: string(names[j]), Heard: f.Now}, &m.from.hosts[j]
		switch reached := m.from.reaches(i, j); {
		case reached && m.from.trusts(i, j):
			o.Answers, o.Record = other.record != record{}, other.record.served()
			o.Serves = other.served && other.data.cluster == h.data.cluster
		case reached && m.private:
			o.Untrusted = true
		case reached, h.knows.has(j):
			o.Record = other.record.served()
		}
		if o.Lost = t == givenUp && !m.from.reaches(i, j); !o.Answers && t == waitExpired {
			o.Heard = f.Now.Add(-time.Hour)
		}
		f.Others = append(f.Others, o)
	}
	return f
}

func (m *mover) carryOut(i int, s start.Situation, d start.Decision, t timing) {
	switch {
	case d.Step == start.StartOnData && s.Data.Condition == start.Readable:
		m.add(etcdStarts[t], only(i), func(s *state) { s.hosts[i].running, s.hosts[i].knows = true, 0 })
	case d.Step == start.SetAside:
		m.add(dataSetAside, only(i), func(n *state) { m.setAside(&n.hosts[i], s) })
	case d.Step == start.Join:
		joined := m.add(etcdJoins, only(i), func(s *state) {
			s.clusters[s.newest].unstarted &^= only(i)
			s.hosts[i].data, s.hosts[i].running = data{condition: start.Readable, cluster: s.newest}, true
			if s.hosts[i].rebuilds = false; !m.keepsMarker {
				s.hosts[i].disabled = 0
			}
		})
		if !m.from.clusters[m.from.newest].unstarted.has(i) {
			joined.wrong = "last copy: a member comes back without the writes that it has acknowledged"
		}
	case d.Code == facts.HostWaitsForRoom:
		m.add(archivesMoved, only(i), func(s *state) {
			for _, a := range s.hosts[i].archives {
				s.moved |= a.writes
			}
			s.hosts[i].archives = [maxArchives]data{}
		})
	}
}

func (w *world) setAside(h *host, s start.Situation) {
	older := h.archives
	h.archives = [maxArchives]data{}
	kept := h.archives[:0]
	for _, a := range older {
		if a != (data{}) && !w.superseded(start.Archive{Cluster: uint64(a.cluster), Restore: a.beforeRestore}, s) {
			kept = append(kept, a)
		}
	}
	if w.tight && w.deletesForRoom {
		h.data = data{}
	}
	h.archive(false)
}
