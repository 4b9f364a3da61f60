package membership

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
)

// removalOrder is what rule R6.6 compares: dead first, then the one whose failure domain keeps a voter that stays, then
// the oldest deletion, then the name of the Machine.
type removalOrder struct {
	alive      bool
	lastInZone bool
	deleted    time.Time
	machine    facts.MachineName
}

func (a removalOrder) compare(b removalOrder) int {
	return cmp.Or(compareBools(a.alive, b.alive), compareBools(a.lastInZone, b.lastInZone), a.deleted.Compare(b.deleted), cmp.Compare(a.machine, b.machine))
}

// compareBools puts false first, as the order of rule R6.6 needs it.
func compareBools(a, b bool) int {
	switch {
	case a == b:
		return 0
	case b:
		return -1
	default:
		return 1
	}
}

// orderOf is the place of a member in rule R6.6.
func (p *draft) orderOf(m *facts.HostedMember) removalOrder {
	o := removalOrder{alive: m.Learner || m.IsHealthy(), lastInZone: !p.zoneKeepsVoter(m)}
	if m.Machine != nil {
		o.deleted, o.machine = m.Machine.DeletionTimestamp, m.Machine.Name
	}
	return o
}

// zoneKeepsVoter reports whether another voter, whose Machine is not deleting, is in the same failure domain (rule R6.6).
func (p *draft) zoneKeepsVoter(subject *facts.HostedMember) bool {
	zone := failureDomain(subject.Machine)
	if zone == "" {
		return false
	}
	for _, m := range p.SortedMembers {
		if m != subject && !m.Learner && !m.Leaves() && failureDomain(m.Machine) == zone {
			return true
		}
	}
	return false
}

// failureDomain is the Machine's zone, else the number after the last dash of its name, else empty (rule R6.6).
func failureDomain(machine *facts.Machine) string {
	if machine == nil {
		return ""
	}
	if machine.Zone != "" {
		return machine.Zone
	}
	name := string(machine.Name)
	suffix := name[strings.LastIndexByte(name, '-')+1:]
	if strings.Trim(suffix, "0123456789") != "" {
		return ""
	}
	return suffix
}

// nextLeader returns the voter that takes over leadership from subject (rule R6.7): the gate's first choice whose Machine
// stays. 0 when the subject does not lead or nobody qualifies; then etcd elects a leader by itself. Beside a broken link
// an election could leave a voter out, so a voter whose Machine is deleting qualifies too.
func (p *draft) nextLeader(subject *facts.HostedMember) facts.MemberID {
	if p.Leader == 0 || p.Leader != subject.ID {
		return 0
	}
	fit := gate.Successors(p.View, subject)
	if i := slices.IndexFunc(fit, func(m *facts.HostedMember) bool { return m.Resolved() && !m.Leaves() }); i >= 0 {
		return fit[i].ID
	}
	if len(fit) > 0 && !gate.AnyCanLead(p.View, subject) {
		return fit[0].ID
	}
	return 0
}
