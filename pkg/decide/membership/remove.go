package membership

import (
	"cmp"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// How long a voter must have been unhealthy without a break before it counts as dead (rule R6.1), and how long no Node
// may have had an address of an orphan (rules R6.4, R6.5, R2.3).
const (
	deadUnneededTimeout          = 30 * time.Second
	deadReplacedTimeout          = time.Minute
	deadVoterTimeout             = 5 * time.Minute
	deadCordonedTimeout          = 10 * time.Minute
	orphanLearnerTimeout         = 2 * time.Minute
	orphanWithoutMachinesTimeout = 10 * time.Minute
)

// considerRemovals judges every member that may have to be removed.
func (p *draft) considerRemovals() {
	for _, m := range p.SortedMembers {
		switch {
		case p.isMovedLearner(m):
			p.considerRemoval(m, reason.RemovingMovedLearner, p.checkRemovalsAllowed)
		case p.hasAddressChange(m.Name):
			// It is judged once its peers can reach it.
		case m.OtherCluster != 0:
			p.refuseAndWarn(m, ofAnotherCluster(m, p.ClusterID))
		case m.Name == facts.BootstrapMember:
			p.considerBootstrap(m)
		case !m.Resolved():
			p.refuseAndWarn(m, checkOwnerKnown(m))
		case m.FalseVoter && !m.Leaves():
			p.considerFalseVoter(m)
		case m.HasLostData():
			p.considerLostData(m)
		case m.State == facts.OwnerNone && !p.IsOrphan(m):
			p.explainNotOrphan(m)
		case m.State == facts.OwnerNone:
			p.considerOrphan(m)
		case !m.Machine.Deleting:
			p.explainStaying(m)
		case m.Learner:
			// At once: it will never vote (rules R5.2, R6.5).
			p.considerRemoval(m, reason.RemovingLearnerOfDeletingMachine, p.checkRemovalsAllowed)
		case m.IsHealthy():
			p.considerReplaced(m)
		default:
			// Rule R6.1. It asks for no replacement, which could not join beside a dead voter (L2).
			p.considerRemoval(m, reason.RemovingDeadMember, p.checkRemovalsAllowed, checkProbeFailed, checkSecondWitness, p.checkDeadLongEnough)
		}
	}
}

// considerOrphan judges a member that has neither Machine nor Node (rules R6.4 and R6.5).
func (p *draft) considerOrphan(m *facts.HostedMember) {
	switch {
	case m.Learner:
		p.considerRemoval(m, reason.RemovingOrphanLearner, p.checkRemovalsAllowed, checkLearnerUnclaimed, p.checkOrphanWithoutMachines)
	case m.IsHealthy():
		p.refuseAndWarn(m, aboutMember(m, reason.HealthyOrphanVoter))
	default:
		p.considerRemoval(m, reason.RemovingOrphanVoter, p.checkRemovalsAllowed, checkProbeFailed, checkOrphanDead, p.checkOrphanWithoutMachines)
	}
}

// considerBootstrap judges the member that the installer began with. It has neither Machine nor Node by its nature (rule R15.2).
func (p *draft) considerBootstrap(m *facts.HostedMember) {
	permit, refusal := gate.Ask(p.View, gate.Removal, m)
	p.recordRemovalVerdict(m, cmp.Or(p.checkBootstrapComplete(m), refusal, checkHealthKnown(m)), permit, reason.RemovingBootstrapMember)
}

// considerRemoval allows a removal if every condition holds and the gate permits it. Otherwise it refuses it with the first objection.
func (p *draft) considerRemoval(m *facts.HostedMember, why reason.Reason, checks ...memberCheck) {
	permit, refusal := gate.Ask(p.View, gate.Removal, m)
	p.recordRemovalVerdict(m, cmp.Or(firstRefusal(m, checks...), refusal), permit, why)
}

func (p *draft) recordRemovalVerdict(m *facts.HostedMember, refusal reason.Finding, permit gate.Permit, why reason.Reason) {
	t := targetOf(m)
	if refusal.Reason != "" {
		p.refuse(RemoveMember, t, refusal)
		return
	}
	finding := aboutMember(m, why)
	finding.Other = string(t.Machine)
	p.allow(candidate{Action: RemoveMember, Target: t, Finding: finding, member: m, order: p.orderOf(m), permit: permit})
}

// refuseAndWarn is for members that need an administrator.
func (p *draft) refuseAndWarn(m *facts.HostedMember, why reason.Finding) {
	p.refuse(RemoveMember, targetOf(m), why)
	p.warn(targetOf(m), why)
}

// checkOwnerKnown objects to any change of a member whose owner is ambiguous (rule R3), or whose peer URLs cannot be read (rule
// R10.5).
func checkOwnerKnown(m *facts.HostedMember) reason.Finding {
	switch m.State {
	case facts.OwnerAmbiguous:
		return reason.Finding{Reason: reason.OwnerAmbiguous, Subject: m.Label(), Other: m.Conflict}
	case facts.OwnerUnknown:
		return aboutMember(m, reason.PeerURLUnreadable)
	}
	return reason.Finding{}
}

// explainStaying says why an unhealthy voter is not removed while its Machine is not deleting.
func (p *draft) explainStaying(m *facts.HostedMember) {
	if m.Learner || m.IsHealthy() {
		return
	}
	p.refuse(RemoveMember, targetOf(m), reason.Finding{Reason: reason.MachineNotDeleting, Subject: m.Label(), Other: string(m.Machine.Name)})
}

// explainNotOrphan says what an unhealthy voter without a Machine waits for (rule R6.10).
func (p *draft) explainNotOrphan(m *facts.HostedMember) {
	switch {
	case m.IsHealthy() || m.Learner:
	case m.NodePresent():
		p.refuse(RemoveMember, targetOf(m), reason.Finding{Reason: reason.NodeOfLostMemberRemains, Subject: m.Label(), Other: string(m.NodeName)})
	default:
		p.refuse(RemoveMember, targetOf(m), aboutMember(m, reason.AbsenceNotConfirmed))
	}
}

// checkRemovalsAllowed refuses during the installation, and while the desired size is unknown (rules R6.9 and R1.3,
// invariant I12).
func (p *draft) checkRemovalsAllowed(m *facts.HostedMember) reason.Finding {
	if refusal := p.checkBootstrapComplete(m); refusal.Reason != "" {
		return refusal
	}
	for _, other := range p.SortedMembers {
		if other.Name == facts.BootstrapMember {
			return aboutMember(m, reason.WaitingForBootstrapMemberToGo)
		}
	}
	if !p.Desired.Known() {
		return aboutMember(m, reason.DesiredReplicasUnknown)
	}
	return reason.Finding{}
}

// checkBootstrapComplete refuses while the installer's API server may still use the bootstrap member (rule R15.2,
// invariant I12).
func (p *draft) checkBootstrapComplete(m *facts.HostedMember) reason.Finding {
	if !p.BootstrapComplete.Holds() {
		return aboutMember(m, reason.WaitingForBootstrap)
	}
	return reason.Finding{}
}

func checkHealthKnown(m *facts.HostedMember) reason.Finding {
	if m.IsHealthy() {
		return reason.Finding{}
	}
	return checkProbeFailed(m)
}

// checkProbeFailed refuses unless the member has failed its probe. The CORRUPT alarm or unknown health does not show that
// it is dead (rule R10.1).
func checkProbeFailed(m *facts.HostedMember) reason.Finding {
	switch {
	case m.Health == facts.Unhealthy:
		return reason.Finding{}
	case m.Unreachable:
		return addressChanged(m)
	case m.CountsAs() == facts.Unhealthy:
		return aboutMember(m, reason.MemberCorrupt)
	}
	return aboutMember(m, reason.MemberHealthUnknown)
}

// checkSecondWitness refuses until something else confirms that the member is down, since only the operator may be cut
// off from it (rule R6.1).
func checkSecondWitness(m *facts.HostedMember) reason.Finding {
	if !m.DownBesidesProbe(m.Node) {
		return reason.Finding{Reason: reason.WaitingForSecondWitness, Subject: m.Label(), Other: string(m.NodeName)}
	}
	return reason.Finding{}
}

// checkDeadLongEnough waits longer than a restart takes, or than a reboot if the node is cordoned. It waits less once a
// replacement is ready, and least if the host is gone or its vote is not needed (rule R6.1).
func (p *draft) checkDeadLongEnough(m *facts.HostedMember) reason.Finding {
	wait := deadVoterTimeout
	masters, need := gate.Masters(p.View, m)
	voting := facts.Count(p.SortedMembers, func(v *facts.HostedMember) bool { return !v.Learner && !v.VoteUnconfirmed && v.IsHealthy() })
	switch {
	case m.NodeGone(), m.Machine.Failed, m.Machine.Phase == "Failed", voting >= p.Desired.Replicas && masters >= need:
		wait = deadUnneededTimeout
	case p.hasBlockedReplacement(masters >= need):
		wait = deadReplacedTimeout
	case m.NodePresent() && m.Node.Cordoned:
		wait = deadCordonedTimeout
	}
	return checkDuration(m, m.UnhealthyFor, wait, reason.WaitingToConfirmMemberIsDead)
}

// hasBlockedReplacement reports whether only an unhealthy voter keeps a node from joining, or a learner from getting a vote.
// An arbiter counts only if enough masters remain.
func (p *draft) hasBlockedReplacement(countArbiters bool) bool {
	for _, node := range p.SortedNodes {
		if !node.ControlPlane || !node.Present.Holds() || p.hasMemberAddress(node) || node.Arbiter && !countArbiters {
			continue
		}
		if machine, ambiguous := p.MachineOfNode(node); p.checkAdd(node, machine, ambiguous).Reason == reason.VoterNotHealthy {
			return true
		}
	}
	return slices.ContainsFunc(p.SortedMembers, func(m *facts.HostedMember) bool {
		return m.Learner && m.IsHealthy() && m.Machine != nil && !m.Machine.Deleting && (countArbiters || !gate.IsArbiter(p.View, m))
	})
}

func checkOrphanDead(m *facts.HostedMember) reason.Finding {
	return checkDuration(m, m.UnhealthyFor, deadUnneededTimeout, reason.WaitingToConfirmMemberIsDead)
}

func checkLearnerUnclaimed(m *facts.HostedMember) reason.Finding {
	return checkDuration(m, m.UnclaimedFor, orphanLearnerTimeout, reason.WaitingToConfirmOrphan)
}

// checkOrphanWithoutMachines waits longer where no Machine API works, since only the missing Node then shows that a host
// is gone (rule R2.3).
func (p *draft) checkOrphanWithoutMachines(m *facts.HostedMember) reason.Finding {
	if !p.MachineAPI.Fails() {
		return reason.Finding{}
	}
	return checkDuration(m, m.UnclaimedFor, orphanWithoutMachinesTimeout, reason.WaitingToConfirmOrphan)
}

// checkDuration refuses while a state has not lasted long enough.
func checkDuration(m *facts.HostedMember, lasted, must time.Duration, why reason.Reason) reason.Finding {
	if lasted < must {
		return reason.Finding{Reason: why, Subject: m.Label(), Need: int(must / time.Second)}
	}
	return reason.Finding{}
}
