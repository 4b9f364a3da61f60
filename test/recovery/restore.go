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
	adminDisables  = define(move{text: "disable-etcd.sh is run on %s, as a restore asks"})

	backupRestored = define(move{text: "the backup is restored on %s", spends: true})
	ownRestored    = define(move{text: "quorum-restore.sh goes on with the data of %s", spends: true})
	backupNeeded   = define(move{text: "the backup is restored on %s, since quorum cannot return"})
	ownNeeded      = define(move{text: "quorum-restore.sh goes on with the data of %s, since quorum cannot return"})
)

// restoreMoves is the next step of cluster-restore.sh and of quorum-restore.sh on host i. The administrator names every
// other host with --lost, right or wrong.
func (m *mover) restoreMoves(i int) {
	s, h := m.from, &m.from.hosts[i]
	needed := m.quorumLostForGood(s) || m.wronglyFenced(i)
	// All hosts are alike until the first restore, so that one may as well be on the first host.
	chosen := s.restoring.has(i) || s.restoring == 0 && s.left[restores] > 0 && (i == 0 || s.newest > 1)
	if s.restoring.has(i) {
		m.add(restoreGivenUp, only(i), func(s *state) { s.restoring, s.remembered = 0, 0 })
	}
	if h.off || !h.hasPod() || !needed && !chosen {
		return
	}
	situation, lost := m.restoreSituation(i)
	for _, situation.Own = range [...]bool{false, true} {
		if situation.Own && h.data.condition != start.Readable {
			continue
		}
		switch d := m.restore(situation); {
		case d.Step == restore.Remove:
			j := hostOf(d.Member)
			m.add(restoreRemoves, only(j), func(s *state) {
				s.begin(i)
				s.remove(s.newest, j)
			})
		case d.Step == restore.Refuse:
			m.followAdvice(d.Why)
		case m.breaksLostMinority(s, i, lost) || !situation.Quorum.Holds() && m.breaksListsAreCurrent(s, i):
			m.excluded++
		default:
			m.publish(i, situation, needed)
		}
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

// followAdvice disables the first host that a refusal asks for.
func (m *mover) followAdvice(why []reason.Finding) {
	if len(why) > 0 && why[0].Reason == reason.RestoreWaitsForHost {
		j := slices.Index(names[:], factstest.Host(why[0].Subject))
		m.add(adminDisables, only(j), func(s *state) { s.hosts[j].disable() })
	}
}

// begin charges a restore on host i to the budget, once.
func (s *state) begin(i int) {
	if s.restoring == 0 {
		s.restoring, s.remembered = only(i), s.hosts[i].file.endpoints
		s.left[restores]--
	}
}

func hostOf(id facts.MemberID) int { return int(id - names[0].ID()) }

func (m *mover) restoreSituation(i int) (situation restore.Situation, lost set) {
	s, h := m.from, &m.from.hosts[i]
	situation.Revision, situation.Recorded = int64(s.revision(h.data)), int64(h.record.revision)
	voters := s.clusters[s.newest].voters
	if (m.serving & voters).has(i) {
		situation.Quorum = facts.True
	} else {
		lost = h.file.endpoints &^ only(i)
	}
	for j := range m.hosts {
		o, other := restore.Host{Name: string(names[j])}, &s.hosts[j]
		switch {
		case situation.Quorum.Holds() && voters.has(j) && j != i:
			o.Member, o.Runs = names[j].ID(), facts.Known(m.serving.has(j))
		case !lost.has(j):
			continue
		case !s.reaches(i, j) || !other.hasPod():
			o.Lost = true
		default:
			o.Lost, o.Answers, o.Recorded = true, true, int64(other.record.revision)
			if other.running {
				o.Runs = facts.True
			} else if other.disabled == h.clusterID() || m.reports[j] == facts.HostDisabled {
				o.Runs = facts.False
			}
			if other.served || o.Runs.Fails() {
				o.Revision = int64(s.revision(other.data))
			}
		}
		situation.Others = append(situation.Others, o)
	}
	return situation, lost
}

// publish puts the restored data in place, as a new cluster of one. Its etcd has not started yet.
func (m *mover) publish(i int, situation restore.Situation, needed bool) {
	h, source := &m.from.hosts[i], m.from.backup
	what := map[bool]*move{false: backupRestored, true: backupNeeded}[needed]
	if situation.Own {
		what = map[bool]*move{false: ownRestored, true: ownNeeded}[needed]
		source = backup{h.data.cluster, m.from.revision(h.data), h.data.writes, m.from.clusters[h.data.cluster].replaced}
	}
	replaced := source.replaced | only(source.cluster) | only(h.file.id) | only(h.clusterID())
	if situation.Quorum.Holds() {
		replaced |= m.from.clusters[m.from.newest].replaced
	}
	newest, _ := restore.Newest(situation)
	for j := range m.hosts {
		if h.file.former.has(j) && m.from.reaches(i, j) {
			newest = max(newest, int64(m.from.hosts[j].record.revision))
		}
	}
	first := max(uint8(newest), source.revision) + margin
	if m.breaksEarlierRestoreIsDisabled(m.from, i, first) {
		m.excluded++
		return
	}
	published := m.add(what, only(i), func(s *state) {
		if !needed {
			s.begin(i)
		}
		s.newest++
		s.clusters[s.newest] = cluster{
			voters: only(i), writes: source.writes, inherited: source.writes, replaced: replaced &^ only(0), firstRevision: first,
		}
		h := &s.hosts[i]
		h.stop()
		h.archive(true)
		h.data = data{condition: start.Readable, cluster: s.newest, writes: source.writes}
		h.record, h.disabled = record{s.newest, first}, 0
		h.file = clusterFile{id: s.newest, endpoints: only(i), former: h.file.endpoints | h.file.former}
		// A command that lost quorum halfway was run again, and has read cluster.json again.
		if s.restoring.has(i) && situation.Quorum.Holds() {
			h.file.former |= s.remembered
		}
		s.restoring, s.remembered = 0, 0
	})
	ahead := m.where(m.from, func(j int, other *host) bool {
		return h.file.endpoints.has(j) && m.from.reaches(i, j) && other.isMember(h.data.cluster) && other.data.writes&^source.writes != 0
	})
	if situation.Own && ahead != 0 {
		published.wrong = "last copy: quorum-restore.sh gives up a write that a host which answers has"
	}
}
