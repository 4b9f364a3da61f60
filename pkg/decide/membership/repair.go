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
	lostDataTimeout    = time.Minute
	damagedDataTimeout = 5 * time.Minute
)

// considerLostData judges a member that can only join anew, since it has lost its data (rule R17.4). Its host waits for its removal.
func (p *draft) considerLostData(m *facts.HostedMember) {
	permit, refusal := gate.Ask(p.View, gate.Repair, m)
	refusal = cmp.Or(p.checkRemovalsAllowed(m), checkProbeFailed(m), refusal, checkRepairDue(m))
	p.recordRemovalVerdict(m, refusal, permit, reason.RemovingMemberWithoutData)
}

// considerFalseVoter judges a member that can get a vote only by joining anew (rule R17.13). Nothing else ends that
// state, so there is no time to wait for.
func (p *draft) considerFalseVoter(m *facts.HostedMember) {
	permit, refusal := gate.Ask(p.View, gate.Repair, m)
	p.recordRemovalVerdict(m, cmp.Or(p.checkRemovalsAllowed(m), refusal), permit, reason.RemovingFalseVoter)
}

func checkRepairDue(m *facts.HostedMember) reason.Finding {
	must := lostDataTimeout
	if m.Node.Etcd.DataDamaged {
		must = damagedDataTimeout
	}
	return checkDuration(m, m.UnhealthyFor, must, reason.WaitingToMendMember)
}
