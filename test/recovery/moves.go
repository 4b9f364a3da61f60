package recovery

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// A move is one atomic step. Its text has %s for the hosts that it is about.
type move struct {
	text string
	// spends: it uses up an event of the budget, or is otherwise nothing that the way back may count on.
	spends bool
	// destroys: the move is a fault that may take the last copy of a write.
	destroys bool
}

// moves lists them all, so that a test can see that each is taken.
var moves []*move

func define(m move) *move {
	moves = append(moves, &m)
	return &m
}

var (
	clientWrites  = define(move{text: "a write is acknowledged, and reaches %s", spends: true})
	backupIsMade  = define(move{text: "a backup is made of %s", spends: true})
	etcdCrashes   = define(move{text: "etcd exits on %s", spends: true})
	powerFails    = define(move{text: "power fails on %s", spends: true})
	linksAreCut   = define(move{text: "%s is cut off from the other hosts", spends: true})
	dataIsDamaged = define(move{text: "the data on %s becomes unreadable", spends: true, destroys: true})
	dataIsWiped   = define(move{text: "the data directory on %s is emptied", spends: true, destroys: true})
	hostIsLost    = define(move{text: "%s is destroyed; a blank host will take its place", spends: true, destroys: true})
	disabledIdly  = define(move{text: "disable-etcd.sh is run on %s, although no restore asks for it", spends: true})
	enabledIdly   = define(move{text: "disabled.json is deleted on %s, although its cluster was replaced", spends: true})
	walIsDamaged  = define(move{text: "the WAL on %s becomes unreadable", spends: true, destroys: true})
	dataDiffers   = define(move{text: "the data on %s is found to differ from the majority's", spends: true, destroys: true})

	powerReturns  = define(move{text: "%s is switched on"})
	linksReturn   = define(move{text: "%s reaches the other hosts again"})
	adminEnables  = define(move{text: "disabled.json is deleted on %s"})
	sidecarWrites = define(move{text: "the sidecar on %s records its cluster"})
)

type step struct {
	*move
	hosts set
	to    state
	// wrong says what is wrong with the step itself.
	wrong string
	// chosen: it is part of a restore that nothing made necessary, so the way back may not count on it.
	chosen bool
}

// mover lists the steps from one state after another.
type mover struct {
	*world
	from  *state
	steps []step
	// serving are the members of the newest cluster that have quorum in from.
	serving set
	// reports are what hosts say in from about why their etcd is down.
	reports [maxHosts]facts.HostCode
	// decided has the operator's decisions, which take long and depend on little.
	decided map[operatorView]operatorDecision
	// excluded counts steps that were left out because they break an assumption.
	excluded int
}

func (m *mover) successors(s *state) []step {
	m.from, m.steps, m.serving = s, m.steps[:0], m.world.serving(s, s.newest)
	for i := range m.hosts {
		m.reports[i] = m.startMoves(i).Code
	}
	for i := range m.hosts {
		m.restoreMoves(i)
		m.repairMoves(i)
		m.faultMoves(i)
	}
	m.armStartNow()
	m.operatorMoves()
	m.rotationMoves()
	m.clusterMoves()
	m.disasterMoves()
	return m.steps
}

// add appends a step, unless it changes nothing. The result is valid until the next call.
func (m *mover) add(what *move, hosts set, change func(*state)) *step {
	m.steps = append(m.steps, step{move: what, hosts: hosts, to: *m.from})
	added := &m.steps[len(m.steps)-1]
	change(&added.to)
	m.settle(&added.to)
	if what.destroys {
		readable, salvageable := m.copies(&added.to)
		added.to.readable &= readable
		added.to.salvageable &= salvageable
	}
	if added.to == *m.from {
		m.steps = m.steps[:len(m.steps)-1]
	}
	return added
}

// fail appends a step that is wrong, although it changes nothing.
func (m *mover) fail(what *move, hosts set, wrong string) {
	m.steps = append(m.steps, step{move: what, hosts: hosts, to: *m.from, wrong: wrong})
}

func (m *mover) spend(e event, what *move, hosts set, change func(*state)) {
	if m.from.left[e] > 0 {
		m.add(what, hosts, func(s *state) {
			s.left[e]--
			change(s)
		})
	}
}

// clusterID is the cluster that a host takes part in, as the restore and disable commands see it.
func (h *host) clusterID() uint8 {
	if h.data.condition == start.Readable {
		return h.data.cluster
	}
	return h.file.id
}

// disable is disable-etcd.sh.
func (w *world) disable(h *host) {
	h.stop()
	if h.pending.cluster != 0 && w.keepsPending {
		h.abandoned = true
	} else if h.pending.cluster != 0 {
		h.record, h.pending = h.pending.before, pending{}
	}
	h.disabled = h.clusterID()
}

func (m *mover) faultMoves(i int) {
	h := &m.from.hosts[i]
	hit := func(e event, what *move, possible bool, change func(*host)) {
		if possible {
			m.spend(e, what, only(i), func(s *state) {
				s.hosts[i].stop()
				change(&s.hosts[i])
			})
		}
	}
	hit(crashes, etcdCrashes, h.running, func(*host) {})
	hit(powerCuts, powerFails, !h.off, func(h *host) { h.off = true })
	hit(disables, disabledIdly, !h.off && !m.isLocked(i) && (m.serving != 0 || m.late), m.disable)
	if m.partial {
		hit(damages, walIsDamaged, h.data.condition == start.Readable, func(h *host) { h.data.condition = start.Damaged })
		hit(damages, dataDiffers, m.serving.has(i), func(h *host) { h.data.condition, h.data.outvoted = start.Damaged, true })
		return
	}
	hit(damages, dataIsDamaged, h.data.condition == start.Readable, func(h *host) {
		h.data = data{condition: start.Damaged, writes: h.data.writes}
	})
	hit(damages, dataIsWiped, h.data.condition != start.Empty, func(h *host) { h.data, h.record, h.pending = data{}, record{}, pending{} })
	hit(damages, hostIsLost, true, func(h *host) { *h = host{off: true} })
}

func (m *mover) repairMoves(i int) {
	s, h := m.from, &m.from.hosts[i]
	if h.off {
		m.add(powerReturns, only(i), func(s *state) { s.hosts[i].off = false })
		return
	}
	// The administrator enables only a host that no restore has left behind.
	if h.disabled == s.newest {
		m.add(adminEnables, only(i), func(s *state) { s.hosts[i].disabled = 0 })
	}
	if h.disabled == 1 && s.newest > 1 && h.isMember(1) {
		m.spend(mistakes, enabledIdly, only(i), func(s *state) { s.hosts[i].disabled = 0 })
	}
	if m.lags && m.serving.has(i) {
		m.add(sidecarWrites, only(i), func(s *state) { s.record(i) })
	}
}

func (m *mover) clusterMoves() {
	if m.serving != 0 && !m.from.replacedKeys {
		m.spend(writes, clientWrites, m.serving, func(s *state) {
			write := only(s.left[writes])
			s.clusters[s.newest].writes |= write
			s.readable, s.salvageable = s.readable|write, s.salvageable|write
		})
		m.spend(backups, backupIsMade, m.serving, func(s *state) { s.backup = s.head() })
	}
	m.spend(powerCuts, powerFails, m.all(), func(s *state) {
		for i := range m.hosts {
			s.hosts[i].stop()
			s.hosts[i].off = true
		}
	})
	if m.from.cutOff != 0 {
		m.add(linksReturn, m.from.cutOff, func(s *state) { s.cutOff = 0 })
		return
	}
	for hosts := set(1); hosts < m.all(); hosts++ {
		if hosts.size() <= m.hosts/2 {
			m.spend(cuts, linksAreCut, hosts, func(s *state) { s.cutOff = hosts })
		}
	}
}
