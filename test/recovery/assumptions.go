package recovery

// An assumption says what an administrator, or bad luck, does not do. Only the property "one cluster" rests on them.
type assumption uint8

const (
	// lostMinority: hosts that are wrongly named with --lost, and still run etcd behind a cut link, are no quorum.
	lostMinority assumption = iota + 1
	// restoredHostAnswers: a voter of a replaced cluster that comes back reaches a host of a later cluster. If it reaches
	// none, a silent host still holds it back for five minutes, provided that it was down for five and no old member serves.
	restoredHostAnswers
	// listsAreCurrent: in a restore without quorum, the recovery host and the voters that could still form a quorum have
	// each other in cluster.json, and such a voter also has the later host that it reaches there. A host that is not a
	// member, or was away while members changed, may be missing.
	listsAreCurrent
	// earlierRestoreIsDisabled: if the recovery host has missed an earlier restore, the hosts of that restore's cluster
	// are disabled before their etcd starts again. Revisions do not show which of the two clusters is the later one.
	earlierRestoreIsDisabled
)

// couldServe returns the voters of a cluster that have their data and are not disabled, if they are a quorum without
// host i.
func (w *world) couldServe(s *state, c uint8, i int) set {
	voters := s.clusters[c].voters & w.where(s, func(j int, h *host) bool {
		return j != i && h.isMember(c) && (h.running || h.disabled != c)
	})
	if !s.isQuorum(c, voters) {
		return 0
	}
	return voters
}

// breaksListsAreCurrent judges a restore without quorum on host i.
func (w *world) breaksListsAreCurrent(s *state, i int) bool {
	strangers := w.couldServe(s, s.newest, i) &^ s.hosts[i].file.endpoints
	for c := uint8(1); c <= s.newest; c++ {
		strangers |= w.couldServe(s, c, i) & w.where(s, func(_ int, h *host) bool { return !h.asks().has(i) })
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
func (w *world) breaksLostMinority(s *state, i int, lost set) bool {
	running := w.where(s, func(j int, h *host) bool {
		return lost.has(j) && h.running && h.isMember(s.newest) && !s.reaches(i, j)
	})
	return w.without != lostMinority && s.isQuorum(s.newest, running)
}

// breaksRestoredHostAnswers judges a start of etcd on host i without a member list.
func (w *world) breaksRestoredHostAnswers(s *state, i int, t timing) bool {
	c := s.hosts[i].data.cluster
	if c == s.newest || !s.hosts[i].isMember(c) || !s.clusters[c].voters.has(i) {
		return false
	}
	later := w.where(s, func(j int, h *host) bool { return s.reaches(i, j) && h.record.cluster > c })
	serves := w.where(s, func(j int, h *host) bool { return s.reaches(i, j) && h.served && h.data.cluster == c })
	switch {
	case t == longAway && serves == 0 && s.hosts[i].asks()&^w.where(s, func(j int, _ *host) bool { return s.reaches(i, j) }) != 0:
		// It must wait for the silent host.
		return false
	case later == 0:
		return w.without != restoredHostAnswers
	}
	return later&s.hosts[i].asks() == 0 && w.without != listsAreCurrent
}
