package recovery

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// margin stands for the billion that a restore adds to the highest revision it knows: more than all writes of a world.
const margin = 16

var (
	restoreRemoves = define(move{text: "a restore removes the member on %s", spends: true})
	restoreGivenUp = define(move{text: "the administrator gives up the restore on %s"})
	restoreRefuses = define(move{text: "the restore on %s refuses"})
	adminDisables  = define(move{text: "disable-etcd.sh is run on %s, as a restore asks"})

	phaseEnds = map[restore.Phase]*move{
		restore.Confirm: define(move{text: "the administrator confirms the restore on %s"}),
		restore.Recheck: define(move{text: "the restore on %s passes its last check"}),
		restore.Stop:    define(move{text: "the restore on %s stops etcd"}),
		restore.Compare: define(move{text: "the restore on %s compares the WAL with its copy"}),
	}
	backupCopied   = define(move{text: "a restore on %s copies the backup"})
	ownCopied      = define(move{text: "quorum-restore.sh copies the data of %s"})
	backupRestored = define(move{text: "the backup is restored on %s"})
	ownRestored    = define(move{text: "quorum-restore.sh goes on with the data of %s"})
	ownForced      = define(move{text: "quorum-restore.sh --force goes on with the data of %s"})
	restoreUndone  = define(move{text: "undo-restore.sh goes back to an archive of %s"})
)

// command is cluster-restore.sh, quorum-restore.sh or undo-restore.sh. The administrator names every other host with
// --lost, right or wrong.
type command struct {
	// next is the index of its next phase.
	next             uint8
	own, undo, force bool
	// needed: quorum cannot return without it, so it costs nothing of the budget.
	needed bool
	// source is what it restores, and first the revision at which that begins.
	source backup
	first  uint8
	// cluster and former are what it read on its host. members are all hosts that it has found listed.
	cluster         uint8
	members, former set
	// rotated: the CA or the keys have changed since the copy. othersRan is othersRun at the last check.
	rotated, othersRan bool
}

// isLocked reports whether a restore holds the lock of a host's data directory.
func (m *mover) isLocked(i int) bool { return m.apart && m.from.commands[i].next > 0 }

// past returns the hosts whose restore has done a phase.
func (m *mover) past(phase restore.Phase) (hosts set) {
	if !m.apart {
		return 0
	}
	for i, c := range m.from.commands {
		if slices.Contains(m.phases[:c.next], phase) {
			hosts |= only(i)
		}
	}
	return hosts
}

// restoreMoves is the next step of a restore on host i.
func (m *mover) restoreMoves(i int) {
	s, h := m.from, &m.from.hosts[i]
	if m.isLocked(i) || s.restoring.has(i) {
		m.add(restoreGivenUp, only(i), func(s *state) { m.end(s, i) })
	}
	if m.isLocked(i) {
		m.run(i, s.commands[i])
		return
	}
	needed := m.quorumLostForGood(s) || m.wronglyFenced(i)
	// All hosts are alike until the first restore, so that one may as well be on the first host.
	first := s.newest == 1 && s.left[restores] == m.budget[restores]
	chosen := s.restoring.has(i) || s.restoring == 0 && s.left[restores] > 0 && (i == 0 || !first)
	if h.off || !h.hasPod() || !needed && !chosen {
		return
	}
	begin := func(c command) {
		c.needed, c.cluster, c.members, c.former = needed, h.clusterID(), h.file.endpoints, h.file.former
		m.run(i, c)
	}
	if begin(command{source: s.backup}); s.replacedKeys {
		return
	}
	if m.offsite {
		begin(command{source: s.bucket})
	}
	if h.data.condition == start.Readable {
		begin(command{own: true, source: s.copyOf(h.data)})
	}
	for _, a := range h.archives {
		if m.undoes && a.condition == start.Readable {
			begin(command{undo: true, source: s.copyOf(a)})
		}
	}
}

func (s *state) copyOf(d data) backup {
	c := &s.clusters[d.cluster]
	return backup{d.cluster, s.revision(d), d.writes, c.replaced, c.secrets}
}

// run carries out the phases of a restore in their shipped order: the next one if they are apart, and otherwise all.
func (m *mover) run(i int, c command) {
	for {
		phase, h := m.phases[c.next], &m.from.hosts[i]
		what := phaseEnds[phase]
		switch phase {
		case restore.Copy:
			if what = backupCopied; c.own {
				what = ownCopied
			}
			if !m.copy(i, &c) {
				return
			}
		case restore.Recheck:
			if !m.recheck(i, &c) {
				return
			}
		case restore.Compare:
			if c.own && (h.data.cluster != c.source.cluster || h.data.writes != c.source.writes) {
				m.refuse(i, nil)
				return
			}
		case restore.Commit:
			m.commit(i, c)
			return
		}
		if c.next++; m.apart {
			m.step(i, c, what, only(i), func(s *state) {
				if s.commands[i] = c; phase == restore.Stop {
					s.hosts[i].stop()
				}
			})
			return
		}
	}
}

// step adds a move of a restore on host i. The first one is charged to the budget.
func (m *mover) step(i int, c command, what *move, hosts set, change func(*state)) *step {
	added := m.add(what, hosts, func(s *state) {
		if !c.needed && !m.isLocked(i) && !s.restoring.has(i) {
			s.left[restores]--
		}
		change(s)
	})
	added.chosen = !c.needed
	return added
}

// end forgets the restore on host i.
func (w *world) end(s *state, i int) {
	if s.restoring, s.remembered = 0, 0; w.apart {
		s.commands[i] = command{}
	}
}

// refuse ends a restore that has begun, and disables the first host that the refusal asks for.
func (m *mover) refuse(i int, why []reason.Finding) {
	if m.isLocked(i) {
		m.add(restoreRefuses, only(i), func(s *state) { m.end(s, i) })
	} else if len(why) > 0 && why[0].Reason == reason.RestoreWaitsForHost && !m.isLocked(hostNamed(why[0])) {
		m.add(adminDisables, only(hostNamed(why[0])), func(s *state) { m.disable(&s.hosts[hostNamed(why[0])]) })
	}
}

func hostNamed(f reason.Finding) int { return slices.Index(names[:], factstest.Host(f.Subject)) }

func (m *mover) servingVoters() set { return m.serving & m.from.clusters[m.from.newest].voters }

// copy plans the restored cluster, and reports whether the restore goes on.
func (m *mover) copy(i int, c *command) bool {
	s, h := m.from, &m.from.hosts[i]
	if !c.own && c.source.sealed&^s.apiKeys != 0 {
		// restore.Check refuses.
		m.add(keysAreAdded, m.all(), func(s *state) { s.setKeys(s.apiKeys | c.source.keys) })
		return false
	}
	if c.own && m.bucketIsLater(c.source) {
		return false
	}
	situation, _ := m.restoreSituation(i, c)
	d := m.restore(situation)
	if d.Step == restore.Refuse && d.Why[0].Reason == reason.LaterDataElsewhere && m.takeAdvice(i, situation, d.Why[0]) {
		c.force, situation.Force = true, true
		if d = m.restore(situation); d.Why[0].Reason == reason.LaterDataElsewhere {
			m.fail(restoreRefuses, only(i), "right advice: quorum-restore.sh insists on a host whose data is damaged")
		}
	}
	if f := d.Why[0]; c.own && f.Reason == reason.RestoreWaitsForHost && m.servingVoters().has(hostNamed(f)) {
		m.fail(restoreRefuses, only(i), "right advice: quorum-restore.sh asks to disable a voter that has quorum")
	}
	if d.Step == restore.Refuse {
		m.refuse(i, d.Why)
		return false
	}
	c.source.replaced |= only(c.source.cluster) | only(h.file.id) | only(h.clusterID())
	if !m.ignoresBucket {
		c.source.replaced |= only(s.bucket.cluster)
	}
	if situation.Quorum.Holds() {
		c.source.replaced |= s.clusters[s.newest].replaced
	}
	newest, _ := restore.Newest(situation)
	for j := range m.hosts {
		if h.file.former.has(j) && s.reaches(i, j) {
			newest = max(newest, int64(s.hosts[j].record.revision))
		}
	}
	c.first, c.source.keys = m.firstRevision(max(uint8(newest), c.source.revision), situation.Quorum.Holds()), m.carryKeys(c.source.keys)
	return true
}

// takeAdvice checks a refusal that names a host with later data. It reports whether the administrator adds --force,
// because all such hosts are damaged.
func (m *mover) takeAdvice(i int, situation restore.Situation, advice reason.Finding) bool {
	s := m.from
	if named := s.hosts[hostNamed(advice)].data; named.outvoted {
		m.fail(restoreRefuses, only(i), "right advice: quorum-restore.sh names a host that was outvoted")
	} else if s.revision(named) <= s.revision(s.hosts[i].data) {
		m.fail(restoreRefuses, only(i), "right advice: quorum-restore.sh names a host that has no later data")
	}
	return !slices.ContainsFunc(restore.Ahead(situation), func(f reason.Finding) bool {
		return s.hosts[hostNamed(f)].data.condition == start.Readable
	})
}

// recheck removes a member, or reports whether the restore goes on.
func (m *mover) recheck(i int, c *command) bool {
	s, h := m.from, &m.from.hosts[i]
	situation, asked := m.restoreSituation(i, c)
	situation.Ceiling, situation.Rotated = int64(c.first-margin/2), c.rotated
	switch d := m.restore(situation); {
	case d.Step == restore.Remove:
		m.step(i, *c, restoreRemoves, only(hostOf(d.Member)), func(s *state) {
			if m.apart {
				s.commands[i] = *c
			} else if s.restoring == 0 {
				s.restoring, s.remembered = only(i), h.file.endpoints
			}
			s.remove(s.newest, hostOf(d.Member))
		})
		return false
	case d.Step == restore.Refuse:
		m.refuse(i, d.Why)
		return false
	case !situation.Quorum.Holds() && (m.breaksLostMinority(i, asked) || m.breaksListsAreCurrent(s, i, asked)),
		m.breaksEarlierRestoreIsDisabled(s, i, c.first):
		m.excluded++
		return false
	}
	if c.own && asked&m.where(s, func(j int, other *host) bool {
		return s.reaches(i, j) && other.isMember(h.data.cluster) && other.data.writes&^h.data.writes != 0
	}) != 0 {
		m.fail(phaseEnds[restore.Recheck], only(i), "last copy: quorum-restore.sh gives up a write that a host which answers has")
	}
	if asked&m.where(s, func(j int, other *host) bool {
		return s.reaches(i, j) && other.isMember(s.newest) && other.disabled != s.newest
	}) != 0 {
		m.fail(phaseEnds[restore.Recheck], only(i), "one cluster: a restore passes over a member that answers and is not disabled")
	}
	// A command that lost quorum halfway was run again, and has read cluster.json again.
	if s.restoring.has(i) && situation.Quorum.Holds() {
		c.members |= s.remembered
	}
	c.othersRan = m.othersRun(s, i)
	return true
}

// commit leaves the restored data for the next start of etcd, as a new cluster of one.
func (m *mover) commit(i int, c command) {
	if m.breaksStoppedHostsStayDown(m.from, i, c) || m.breaksEarlierRestoreIsDisabled(m.from, i, c.first) {
		m.excluded++
		return
	}
	what := backupRestored
	switch {
	case c.force:
		what = ownForced
	case c.own:
		what = ownRestored
	case c.undo:
		what = restoreUndone
	}
	committed := m.step(i, c, what, only(i), func(s *state) {
		h := &s.hosts[i]
		before := h.record
		if h.pending.cluster != 0 {
			before, h.pending = h.pending.before, pending{}
			m.forget(s)
		}
		s.newest++
		s.clusters[s.newest] = cluster{
			voters: only(i), writes: c.source.writes, inherited: c.source.writes, replaced: c.source.replaced &^ only(0),
			firstRevision: c.first, secrets: c.source.secrets, pending: true,
		}
		h.stop()
		h.record, h.abandoned, h.rebuilds, s.replacedKeys = record{s.newest, c.first}, false, false, false
		h.pending = pending{cluster: s.newest, former: (c.members | c.former) &^ only(i), before: before}
		if m.end(s, i); !m.late {
			s.activate(i)
		}
	})
	if c.own && m.from.hosts[i].data.writes&^c.source.writes != 0 {
		committed.wrong = "last copy: quorum-restore.sh gives up a write that its own host has acknowledged"
	}
	if bucket := m.from.bucket; c.own && bucket.cluster == c.source.cluster && bucket.writes&^c.source.writes != 0 {
		committed.wrong = "last copy: quorum-restore.sh gives up a write that the bucket has"
	}
	if c.first <= m.from.served {
		committed.wrong = "rising revisions: clients have seen the revision at which the restored cluster begins"
	}
}

// wronglyFenced reports whether a voter of the newest cluster waits because host i seems to have later data, and so advises a
// restore there. That takes a restore which heard of no host with the revisions of the restore before it.
func (m *mover) wronglyFenced(i int) bool {
	s, seemsLater := m.from, m.from.hosts[i].record
	if seemsLater.cluster == 1 || seemsLater.cluster == s.newest {
		return false
	}
	return m.serving == 0 && s.clusters[s.newest].voters&m.where(s, func(_ int, h *host) bool {
		return h.isMember(s.newest) && !h.running && h.asks().has(i) && seemsLater.revision > h.record.revision
	}) != 0
}

func hostOf(id facts.MemberID) int { return int(id - names[0].ID()) }

// restoreSituation is what a restore on host i finds out. asked are the other hosts in it, if there is no quorum.
func (m *mover) restoreSituation(i int, c *command) (situation restore.Situation, asked set) {
	s, h := m.from, &m.from.hosts[i]
	situation = restore.Situation{Own: c.own, Force: c.force, Recorded: int64(h.record.revision)}
	if locked := h.running && !h.served; !locked || !m.skipsLocked {
		situation.Revision = int64(s.revision(h.data))
	}
	c.members |= h.file.endpoints
	if voters := s.clusters[s.newest].voters; (m.serving & voters).has(i) {
		situation.Quorum = facts.True
		for j := range m.hosts {
			if voters.has(j) && j != i {
				situation.Others = append(situation.Others, restore.Host{
					Name: string(names[j]), Member: names[j].ID(), Runs: facts.Known(m.serving.has(j)),
				})
			}
		}
		return situation, 0
	}
	for more := true; more; {
		more = false
		for j := range m.hosts {
			if j == i || asked.has(j) || !(c.members | c.former).has(j) {
				continue
			}
			if o := m.askHost(i, j, c.cluster); c.members.has(j) || restore.FormerCounts(o) {
				o.Serves = c.own && o.Runs.Holds() && m.servingVoters().has(j)
				situation.Others, asked = append(situation.Others, o), asked|only(j)
				if o.Runs.Fails() {
					c.members, more = c.members|s.hosts[j].file.endpoints, true
				}
			}
		}
	}
	return situation, asked
}

// askHost is what host j tells a restore on host i, which takes part in a cluster.
func (m *mover) askHost(i, j int, cluster uint8) restore.Host {
	o, other := restore.Host{Name: string(names[j]), Lost: true}, &m.from.hosts[j]
	if !m.from.reaches(i, j) || !other.hasPod() {
		return o
	}
	o.Answers, o.Recorded = true, int64(other.record.revision)
	claims := m.past(restore.Confirm).has(j) || other.pending.cluster != 0 && !other.abandoned
	confirms := m.reports[j] == facts.HostDisabled || m.reports[j] == facts.HostWaitsForQuorum
	if other.running {
		o.Runs = facts.True
	} else if !claims && (other.disabled == cluster || other.disabled != 0 && confirms) {
		o.Runs, o.Outvoted = facts.False, other.data.outvoted
	}
	if other.served || o.Runs.Fails() {
		o.Revision = int64(m.from.revision(other.data))
	}
	return o
}
