package recovery

import (
	"math/bits"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/restore"
)

var (
	operatorAdds     = define(move{text: "the operator adds a learner for %s"})
	operatorPromotes = define(move{text: "the operator promotes the learner on %s"})
	operatorRemoves  = define(move{text: "the operator removes the member on %s"})
	operatorInforms  = define(move{text: "the operator writes cluster.json on %s"})
	operatorRenews   = define(move{text: "the operator installs the new CA and certificates on %s"})
	operatorRestarts = define(move{text: "the revision that follows a restore restarts etcd on %s"})
)

// operatorView is all that the operator sees. It runs beside the quorum, and every timeout has passed.
type operatorView struct {
	voters, learners, unstarted set
	serving, reached            set
	codes                       [maxHosts]facts.HostCode
}

type operatorDecision struct {
	action membership.Action
	host   int
}

func (m *mover) operatorMoves() {
	if m.serving == 0 || !m.races && (m.from.restoring != 0 || m.past(restore.Confirm) != 0) {
		return
	}
	s, c := m.from, &m.from.clusters[m.from.newest]
	view := operatorView{voters: c.voters, learners: c.learners, unstarted: c.unstarted, serving: m.serving}
	for i := range m.hosts {
		h := &s.hosts[i]
		if !s.reaches(bits.TrailingZeros8(uint8(m.serving)), i) {
			continue
		}
		view.reached |= only(i)
		view.codes[i] = m.reports[i]
		if s.stale.has(i) {
			m.add(operatorRenews, only(i), func(s *state) { s.stale &^= only(i) })
		}
		if h.rebuilds || m.lags && (h.file.id != s.newest || !(m.serving&c.voters).has(i)) {
			m.add(operatorInforms, only(i), func(s *state) { s.inform(i) })
		}
		if h.running && h.data.cluster != s.newest && h.file.id == s.newest {
			m.add(operatorRestarts, only(i), func(s *state) { s.hosts[i].stop() })
		}
	}
	switch d := m.decision(view); d.action {
	case membership.AddLearner:
		m.add(operatorAdds, only(d.host), func(s *state) {
			s.clusters[s.newest].learners |= only(d.host)
			s.clusters[s.newest].unstarted |= only(d.host)
		})
	case membership.PromoteLearner:
		m.add(operatorPromotes, only(d.host), func(s *state) {
			s.clusters[s.newest].learners &^= only(d.host)
			s.clusters[s.newest].voters |= only(d.host)
		})
	case membership.RemoveMember:
		m.add(operatorRemoves, only(d.host), func(s *state) { s.remove(s.newest, d.host) })
	}
}

func reportsLostData(code facts.HostCode) bool {
	return code == facts.HostDataLost || code == facts.HostDataDamaged
}

func (m *mover) decision(view operatorView) operatorDecision {
	d, known := m.decided[view]
	if !known {
		d = m.decide(view)
		m.decided[view] = d
	}
	return d
}

func (w *world) decide(v operatorView) operatorDecision {
	edits := []factstest.Edit{factstest.Voter(names[3:w.hosts]...), factstest.Desired(w.hosts)}
	for i, name := range names[:w.hosts] {
		isMember, code := (v.voters | v.learners).has(i), v.codes[i]
		if !isMember {
			edits = append(edits, factstest.MemberGone(name), factstest.GuardGone(name))
		} else if !v.serving.has(i) {
			edits = append(edits, factstest.Unhealthy(name, time.Hour))
		}
		edits = append(edits, func(f *factstest.World) {
			node := f.Node(name)
			node.Ready, node.Etcd.Cause = facts.Known(v.reached.has(i)), code
			node.Etcd.Ready, node.Etcd.ContainerReady = facts.Known(v.serving.has(i)), facts.Known(v.serving.has(i))
			if reportsLostData(code) {
				node.Etcd.LostData, node.Etcd.DataDamaged = name.ID(), code == facts.HostDataDamaged
			}
			if isMember {
				member := f.Member(name)
				member.Learner = v.learners.has(i)
				if v.unstarted.has(i) {
					member.Name, member.Started, member.Health = "", false, facts.HealthUnknown
				}
			}
		})
	}
	d := w.membership(factstest.New(edits...))
	for i, name := range names {
		if d.Action != membership.Wait && (d.Node == name.Node() || d.Member == name.ID()) {
			return operatorDecision{d.Action, i}
		}
	}
	return operatorDecision{action: membership.Wait}
}
