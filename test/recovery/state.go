package recovery

import (
	"cmp"
	"math/bits"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

const (
	maxHosts = 5
	// maxClusters counts the first cluster and one for each restore. Clusters are numbered from 1, oldest first.
	maxClusters = 6
	maxArchives = 4
)

// A set has hosts, clusters or writes, by their numbers.
type set uint8

func only[N int | uint8](i N) set { return 1 << i }
func (s set) has(i int) bool      { return s&only(i) != 0 }
func (s set) size() int           { return bits.OnesCount8(uint8(s)) }

// data is a data directory or an archive.
type data struct {
	condition start.Condition
	cluster   uint8
	writes    set
	// removed: the member that wrote it is no longer in its cluster's list.
	removed bool
	// beforeRestore marks an archive that a restore made.
	beforeRestore bool
	// outvoted: it is Damaged, because it differs from the majority. Damaged data has a cluster if its database is readable.
	outvoted bool
}

// pending is restored data that the next start of etcd activates.
type pending struct {
	cluster uint8
	former  set
	before  record
}

// secrets are the encryption keys that etcd has as Secrets, and those with which its objects are encrypted.
type secrets struct{ keys, sealed set }

// record is revision.json, which the sidecar serves.
type record struct{ cluster, revision uint8 }

// clusterFile is cluster.json.
type clusterFile struct {
	id                uint8
	endpoints, former set
}

type host struct {
	// off: nothing answers. Otherwise the sidecar does, with or without etcd.
	off bool
	// running: etcd runs. served: it has had quorum since its start, so it answers status requests.
	running, served bool
	// disabled is the cluster that disable-etcd.sh was run for; 0 for none.
	disabled uint8
	data     data
	record   record
	file     clusterFile
	pending  pending
	// abandoned: disable-etcd.sh was run after the commit of a restore here, and has left its data.
	abandoned bool
	// rebuilds: it has its cluster.json from `oc etcd rebuild`, and no data yet.
	rebuilds bool
	// knows are the hosts that had reported a restore when start-etcd-now.sh was run here.
	knows set
	// archives are sorted, and have no duplicates and none without a write.
	archives [maxArchives]data
}

// cluster is what raft has committed.
type cluster struct {
	// unstarted is part of learners.
	voters, learners, unstarted set
	// inherited is the part of writes that came with the restored data.
	writes, inherited set
	// replaced are the clusters whose place this one says it has taken.
	replaced      set
	firstRevision uint8
	secrets
	// pending: its data has not been activated, and it vanishes with that data.
	pending bool
}

// backup is the latest one. The administrator can copy it to any host.
type backup struct {
	cluster, revision uint8
	writes, replaced  set
	secrets
}

// state is comparable, and has no pointers.
type state struct {
	hosts    [maxHosts]host
	clusters [maxClusters + 1]cluster
	newest   uint8
	backup   backup
	// bucket is the end of the off-site journal, and copied are the members in the copy that it continues.
	bucket backup
	copied set
	// served is the highest revision that clients have seen, in a world with disasters.
	served uint8
	// replacedKeys: the API is down until the backup is restored.
	replacedKeys bool
	// restoring is the host of a restore that has begun to remove members. The administrator runs it again if it fails.
	// remembered are the endpoints that the command read before it removed any.
	restoring, remembered set
	// commands are the restores that are between two phases, by host.
	commands [3]command
	// apiKeys are the encryption keys that the API servers run with. They write with the highest.
	apiKeys set
	// stale are hosts that have missed the rotation of the CA. They trust each other, and no other host.
	stale set
	// cutOff are hosts that reach each other, and no other host.
	cutOff set
	// readable and salvageable are the acknowledged writes of which faults have left a good copy, and any copy.
	readable, salvageable set
	// moved are the writes in archives that the administrator has moved to another disk.
	moved set
	left  budget
}

func (s *state) reaches(from, to int) bool {
	return !s.hosts[from].off && !s.hosts[to].off && s.cutOff.has(from) == s.cutOff.has(to)
}

func (s *state) trusts(i, j int) bool { return s.stale.has(i) == s.stale.has(j) }

// where returns the hosts for which something is true.
func (w *world) where(s *state, such func(i int, h *host) bool) (found set) {
	for i := range w.hosts {
		if such(i, &s.hosts[i]) {
			found |= only(i)
		}
	}
	return found
}

// isMember reports whether the host has the data of a present member of a cluster.
func (h *host) isMember(c uint8) bool {
	return h.data.condition == start.Readable && h.data.cluster == c && !h.data.removed
}

// holds is isMember, but also counts restored data that waits.
func (h *host) holds(c uint8) bool { return h.isMember(c) || h.pending.cluster == c }

func (s *state) isQuorum(c uint8, hosts set) bool {
	voters := s.clusters[c].voters
	return (hosts & voters).size() > voters.size()/2
}

// serving returns the members of a cluster that run and reach a quorum; none if it takes no writes.
func (w *world) serving(s *state, c uint8) set {
	running := w.where(s, func(_ int, h *host) bool { return h.running && h.isMember(c) })
	for _, side := range [...]set{running & s.cutOff, running &^ s.cutOff} {
		if s.isQuorum(c, side) {
			return side
		}
	}
	return 0
}

// revision is that of a data directory; 0 if it cannot be read.
func (s *state) revision(d data) uint8 {
	if d.cluster == 0 {
		return 0
	}
	c := &s.clusters[d.cluster]
	return c.firstRevision + uint8((d.writes &^ c.inherited).size())
}

// head is a backup of the newest cluster as it is now.
func (s *state) head() backup {
	return s.copyOf(data{cluster: s.newest, writes: s.clusters[s.newest].writes})
}

// copies returns the writes of which there is a good copy, and those of which there is any.
func (w *world) copies(s *state) (readable, salvageable set) {
	readable, salvageable = s.moved, s.moved
	count := func(d data) {
		salvageable |= d.writes
		if d.condition == start.Readable {
			readable |= d.writes
		}
	}
	for i := range w.hosts {
		count(s.hosts[i].data)
		for _, a := range s.hosts[i].archives {
			count(a)
		}
	}
	return readable, salvageable
}

func (h *host) stop() { h.running, h.served = false, false }

// archive moves the data directory aside. An archive without a write cannot be the last copy of one, so it is forgotten.
func (h *host) archive(beforeRestore bool) {
	a := h.data
	a.removed, a.beforeRestore, h.data = false, beforeRestore, data{}
	h.abandoned, h.knows = false, 0
	if a.writes != 0 && !slices.Contains(h.archives[:], a) {
		if h.archives[maxArchives-1] != (data{}) {
			panic("this world needs more than maxArchives")
		}
		h.archives[maxArchives-1] = a
	}
	order := func(d data) int {
		n := int(d.cluster)<<11 | int(d.writes)<<3 | int(d.condition)<<1
		if d.beforeRestore {
			n++
		}
		return n
	}
	slices.SortFunc(h.archives[:], func(a, b data) int { return cmp.Compare(order(b), order(a)) })
}

// remove takes a member out of a cluster.
func (s *state) remove(c uint8, i int) {
	cl := &s.clusters[c]
	cl.voters, cl.learners, cl.unstarted = cl.voters&^only(i), cl.learners&^only(i), cl.unstarted&^only(i)
	if h := &s.hosts[i]; h.isMember(c) {
		h.data.removed = true
	}
}

// settle does what etcd and the sidecars do at once.
func (w *world) settle(s *state) {
	w.forget(s)
	for i := range s.commands {
		if s.hosts[i].off {
			s.commands[i] = command{}
		}
	}
	serving := w.serving(s, s.newest)
	if serving == 0 {
		return
	}
	c, leader := &s.clusters[s.newest], bits.TrailingZeros8(uint8(serving))
	if c.sealed |= s.apiKeys.highest(); w.hasDisasters() {
		w.upload(s)
	}
	for i := range w.hosts {
		switch h := &s.hosts[i]; {
		case serving.has(i):
			h.served, h.data.writes = true, c.writes
			if !w.lags {
				s.record(i)
			}
		case h.running && h.data.removed && h.data.cluster == s.newest && s.reaches(i, leader):
			// It hears that it was removed.
			h.stop()
		}
		if !w.lags && !s.hosts[i].rebuilds && s.reaches(i, leader) && !(serving&c.voters | s.stale).has(i) {
			s.inform(i)
		}
	}
}

// forget clears what can have no effect any more, so that states which differ only in their history are one.
func (w *world) forget(s *state) {
	var withData set
	for i := range w.hosts {
		withData |= only(s.hosts[i].data.cluster) | only(s.hosts[i].pending.cluster)
		s.hosts[i].file.former &^= only(i)
	}
	// If a restore is abandoned, the cluster from before is the newest one again.
	activated := uint8(1)
	for id := uint8(2); id <= s.newest; id++ {
		if c := &s.clusters[id]; c.pending && !withData.has(int(id)) {
			*c = cluster{}
		} else if !c.pending && c.firstRevision != 0 {
			activated = id
		}
	}
	for s.clusters[s.newest].firstRevision == 0 {
		s.newest--
	}
	for id := uint8(1); id < activated; id++ {
		c := &s.clusters[id]
		if !withData.has(int(id)) {
			*c = cluster{}
		}
		c.learners, c.unstarted, c.writes = 0, 0, 0
		if !s.isQuorum(id, w.where(s, func(_ int, h *host) bool { return h.holds(id) })) {
			c.voters = 0
		}
	}
}

// inform is the operator's pod that brings cluster.json to a host.
func (s *state) inform(i int) {
	s.hosts[i].rebuilds = false
	s.hosts[i].file.id, s.hosts[i].file.endpoints = s.newest, s.clusters[s.newest].voters
}

// hasPod reports whether the host has the etcd pod with its sidecar. A blank host gets it with its cluster.json.
func (h *host) hasPod() bool { return h.file.id != 0 }

// record is one round of the sidecar of a member that serves (pkg/host/record).
func (s *state) record(i int) {
	h := &s.hosts[i]
	c := &s.clusters[h.data.cluster]
	if h.record.cluster != h.data.cluster {
		// Within one cluster it writes only every thousand entries, which no world has.
		h.record = record{h.data.cluster, max(h.record.revision, s.revision(h.data))}
	}
	// A learner gives no member list.
	if c.voters.has(i) && h.file.id == h.data.cluster {
		h.file.endpoints = c.voters | c.learners&^c.unstarted
	}
}
