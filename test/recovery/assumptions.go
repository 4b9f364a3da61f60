package recovery

import "github.com/openshift/cluster-etcd-operator/pkg/decide/restore"

// An assumption says what an administrator, or bad luck, does not do. Only the property "one cluster" rests on them.
type assumption uint8

const (
	// lostMinority: hosts that are wrongly named with --lost, and still run etcd behind a cut link, are no quorum, and
	// none of them is about to commit a restore.
	lostMinority assumption = iota + 1
	// restoredHostAnswers: a voter of a replaced cluster that comes back reaches a host of a later cluster. If it reaches
	// none, a silent host still holds it back for five minutes, provided that it was down for five and no old member serves.
	// A host that has another CA and demands a client certificate counts as silent, but its wait does not expire.
	// start-etcd-now.sh --lost gives up a restored cluster on purpose, so it is not run while none of its hosts is reached.
	restoredHostAnswers
	// listsAreCurrent: in a restore without quorum, the recovery host and the voters that could still form a quorum know
	// of each other, and such a voter also has the later host that it reaches in cluster.json. A host that is not a
	// member, or was away while members changed, may be missing.
	listsAreCurrent
	// earlierRestoreIsDisabled: if the recovery host has missed an earlier restore, the hosts of that restore's cluster
	// are disabled before their etcd starts again. Revisions do not show which of the two clusters is the later one.
	earlierRestoreIsDisabled
	// stoppedHostsStayDown: between the last check of a restore and its commit, the other hosts do not become a quorum: lost
	// ones stay off, and disabled ones disabled.
	stoppedHostsStayDown
)

// couldServe returns the voters of a cluster that have their data and are not disabled, if they are a quorum without
// host i.
func (w *world) couldServe(s *state, c uint8, i int) set {
	voters := s.clusters[c].voters & w.where(s, func(j int, h *host) bool {
		return j != i && h.holds(c) && (h.running || h.disabled != c)
	})
	if !s.isQuorum(c, voters) {
		return 0
	}
	return voters
}

// breaksListsAreCurrent judges a restore without quorum on host i, which has asked some hosts.
func (w *world) breaksListsAreCurrent(s *state, i int, asked set) bool {
	strangers := w.couldServe(s, s.newest, i) &^ asked
	if strangers != 0 && s.hosts[i].rebuilds {
		// A rebuild must know them.
		return false
	}
	for c := uint8(1); c <= s.newest; c++ {
		strangers |= w.couldServe(s, c, i) & w.where(s, func(_ int, h *host) bool {
			return !(h.asks() | h.pending.former).has(i)
		})
	}
	return w.without != listsAreCurrent && strangers != 0
}

// breaksEarlierRestoreIsDisabled judges a restore on host i whose cluster begins at a revision.
func (w *world) breaksEarlierRestoreIsDisabled(s *state, i int, first uint8) bool {
	// Revisions of restores that know nothing of each other differ by chance.
	missed := s.clusters[s.newest].firstRevision+margin/2 > first
	return w.without != earlierRestoreIsDisabled && missed && w.couldServe(s, s.newest, i) != 0
}

// breaksLostMinority judges a restore without quorum on host i.
func (m *mover) breaksLostMinority(i int, asked set) bool {
	s := m.from
	silent := m.where(s, func(j int, _ *host) bool { return !s.reaches(i, j) })
	running := asked & silent & m.where(s, func(_ int, h *host) bool { return h.running && h.isMember(s.newest) })
	return m.without != lostMinority && (s.isQuorum(s.newest, running) || m.past(restore.Recheck)&(silent|^asked) != 0)
}

// othersRun reports whether etcd runs on a quorum of the voters without host i.
func (w *world) othersRun(s *state, i int) bool {
	return s.isQuorum(s.newest, w.where(s, func(j int, h *host) bool { return j != i && h.running && h.isMember(s.newest) }))
}

// breaksStoppedHostsStayDown judges the commit of a restore on host i.
func (w *world) breaksStoppedHostsStayDown(s *state, i int, c command) bool {
	return w.without != stoppedHostsStayDown && !c.othersRan && w.othersRun(s, i)
}

// breaksRestoredHostAnswers judges a start of etcd on host i without a member list.
func (w *world) breaksRestoredHostAnswers(s *state, i int, t timing) bool {
	c := s.hosts[i].data.cluster
	if c == s.newest || !s.hosts[i].isMember(c) || !s.clusters[c].voters.has(i) {
		return false
	}
	if s.hosts[i].abandoned || s.hosts[i].knows != 0 && t != givenUp {
		// It was disabled, or has heard of the restore. No luck is needed.
		return false
	}
	serves := w.where(s, func(j int, h *host) bool { return s.reaches(i, j) && h.served && h.data.cluster == c })
	heeded := !w.private || serves == 0 && (t == longAway || t == waitExpired)
	later := w.where(s, func(j int, h *host) bool {
		return s.reaches(i, j) && h.record.cluster > c && (heeded || s.trusts(i, j))
	})
	switch {
	case t == longAway && serves == 0 && s.hosts[i].asks()&^w.where(s, func(j int, _ *host) bool { return s.reaches(i, j) }) != 0:
		// It must wait for the silent host.
		return false
	case later == 0:
		return w.without != restoredHostAnswers
	}
	return later&s.hosts[i].asks() == 0 && w.without != listsAreCurrent
}
