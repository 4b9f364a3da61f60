package recovery

import (
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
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
	timings
)

var (
	etcdStarts = [timings]*move{
		longAway:    define(move{text: "etcd starts on its data on %s"}),
		restarted:   define(move{text: "etcd starts on its data on %s, having been down for less than five minutes", spends: true}),
		waitExpired: define(move{text: "etcd starts on its data on %s, after five minutes of waiting"}),
		startNow:    define(move{text: "etcd starts on its data on %s, after start-etcd-now.sh", spends: true}),
	}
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
	s := m.situation(i)
	if s.List != nil || s.Data.Condition != start.Readable || s.Disabled {
		report = m.start(s)
		m.carryOut(i, s, report, longAway)
		return report
	}
	for t := range timings {
		fence := m.fenceOf(i, t)
		s.Later, s.Silent = m.fence(fence)
		s.Alone = len(fence.Others) == 0 && !fence.Away
		d := m.start(s)
		if t == longAway {
			report = d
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
	answering := m.where(m.from, func(j int, _ *host) bool { return m.from.reaches(i, j) })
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
		Cluster: uint64(h.data.cluster), Record: h.record.served(), Away: t != restarted, Released: t == startNow, Now: factstest.Epoch,
	}
	for j := range m.hosts {
		if j == i || !h.asks().has(j) {
			continue
		}
		o, other := start.Other{Name: string(names[j]), Heard: f.Now}, &m.from.hosts[j]
		if m.from.reaches(i, j) {
			o.Answers, o.Record = other.record != record{}, other.record.served()
			o.Serves = other.served && other.data.cluster == h.data.cluster
		}
		if !o.Answers && t == waitExpired {
			o.Heard = f.Now.Add(-time.Hour)
		}
		f.Others = append(f.Others, o)
	}
	return f
}

func (m *mover) carryOut(i int, s start.Situation, d start.Decision, t timing) {
	switch {
	case d.Step == start.StartOnData && s.Data.Condition == start.Readable:
		m.add(etcdStarts[t], only(i), func(s *state) { s.hosts[i].running = true })
	case d.Step == start.SetAside:
		m.add(dataSetAside, only(i), func(n *state) { m.setAside(&n.hosts[i], s) })
	case d.Step == start.Join:
		joined := m.add(etcdJoins, only(i), func(s *state) {
			s.clusters[s.newest].unstarted &^= only(i)
			s.hosts[i].data, s.hosts[i].running = data{condition: start.Readable, cluster: s.newest}, true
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
