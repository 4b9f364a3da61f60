package membership

import (
	"cmp"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// How long a member must have been unhealthy before it is removed for its data (rule R17.4).
const (
	mendLostAfter    = time.Minute
	mendDamagedAfter = 5 * time.Minute
)

// considerBroken judges a member that can only join anew, since it has lost its data (rule R17.4). Its host waits for its removal.
func (p *draft) considerBroken(m *facts.HostedMember) {
	permit, no := gate.Ask(p.View, gate.Repair, m)
	no = cmp.Or(p.removalsMayBegin(m), mustBeUnhealthy(m), no, mustBeBrokenLongEnough(m))
	p.removeUnless(m, no, permit, reason.RemovingMemberWithoutData)
}

// considerFalseVoter judges a member that can get a vote only by joining anew (rule R17.13). Nothing else ends that
// state, so there is no time to wait for.
func (p *draft) considerFalseVoter(m *facts.HostedMember) {
	permit, no := gate.Ask(p.View, gate.Repair, m)
	p.removeUnless(m, cmp.Or(p.removalsMayBegin(m), no), permit, reason.RemovingFalseVoter)
}

func mustBeBrokenLongEnough(m *facts.HostedMember) reason.Finding {
	must := mendLostAfter
	if m.Node.Etcd.DataDamaged {
		must = mendDamagedAfter
	}
	return lasts(m, m.UnhealthyFor, must, reason.WaitingToMendMember)
}
