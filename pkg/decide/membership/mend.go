package membership

import (
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// How long a member must have been unhealthy before it is removed for its data (rule R17.4).
const (
	mendLostAfter    = time.Minute
	mendDamagedAfter = 5 * time.Minute
)

// hasLostData: the member stays, and its host says that its data are lost or damaged. The node must be Ready, since the last report
// of a silent kubelet may be stale.
func hasLostData(m *facts.HostedMember) bool {
	return !m.IsHealthy() && !m.Leaves() && m.NodePresent() && m.Node.Ready.Holds() && m.Node.Etcd.LostData == m.ID
}

// considerBroken judges a member that can only join anew, since it has lost its data (rule R17.4). Its host waits for its removal.
func (p *draft) considerBroken(m *facts.HostedMember) {
	p.removeIf(m, reason.RemovingMemberWithoutData, p.removalsMayBegin, mustBeUnhealthy, p.otherVotersHealthy, mustBeBrokenLongEnough, p.quorumAgrees)
}

// otherVotersHealthy: if another one is down too, the fault may be elsewhere, and the data of this one may be needed.
// Beside a healthy quorum, a voter whose host also reports lost data does not count: each would wait for the other forever.
func (p *draft) otherVotersHealthy(m *facts.HostedMember) reason.Finding {
	healthyQuorum := p.HealthyVoters >= facts.Quorum(p.Voters)
	for _, other := range p.SortedMembers {
		needsRepair := healthyQuorum && hasLostData(other) && other.Health == facts.Unhealthy
		if other != m && !other.Learner && !other.IsHealthy() && !needsRepair {
			return waitsForVoter(m, other)
		}
	}
	return reason.Finding{}
}

func mustBeBrokenLongEnough(m *facts.HostedMember) reason.Finding {
	must := mendLostAfter
	if m.Node.Etcd.DataDamaged {
		must = mendDamagedAfter
	}
	return lasts(m, m.UnhealthyFor, must, reason.WaitingToMendMember)
}
