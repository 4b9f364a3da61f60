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
	deadAtOnce              = 30 * time.Second
	deadBesideReplacement   = time.Minute
	deadAfterRestart        = 5 * time.Minute
	deadAfterReboot         = 10 * time.Minute
	orphanLearnerAfter      = 2 * time.Minute
	orphanByNodesAloneAfter = 10 * time.Minute
)

// considerRemovals judges every member that may have to be removed.
func (p *draft) considerRemovals() {
	for _, m := range p.SortedMembers {
		switch {
		case p.isMovedLearner(m):
			p.removeIf(m, reason.RemovingMovedLearner, p.removalsMayBegin)
		case p.followsAddress(m.Name):
			// It is judged once its peers can reach it.
		case m.OtherCluster != 0:
			p.refuseAndWarn(m, ofAnotherCluster(m, p.ClusterID))
		case m.Name == facts.BootstrapMember:
			p.considerBootstrap(m)
		case !m.Resolved():
			p.refuseAndWarn(m, unresolved(m))
		case m.FalseVoter && !m.Leaves():
			p.considerFalseVoter(m)
		case m.HasLostData():
			p.considerBroken(m)
		case m.State == facts.OwnerNone && !p.IsOrphan(m):
			p.explainNotOrphan(m)
		case m.State == facts.OwnerNone:
			p.considerOrphan(m)
		case !m.Machine.Deleting:
			p.explainStaying(m)
		case m.Learner:
			// At once: it will never vote (rules R5.2, R6.5).
			p.removeIf(m, reason.RemovingLearnerOfDeletingMachine, p.removalsMayBegin)
		case m.IsHealthy():
			p.considerReplaced(m)
		default:
			// Rule R6.1. It asks for no replacement, which could not join beside a dead voter (L2).
			p.removeIf(m, reason.RemovingDeadMember, p.removalsMayBegin, mustBeUnhealthy, mustHaveSecondWitness, p.mustBeDeadLongEnough)
		}
	}
}

// considerOrphan judges a member that has neither Machine nor Node (rules R6.4 and R6.5).
func (p *draft) considerOrphan(m *facts.HostedMember) {
	switch {
	case m.Learner:
		p.removeIf(m, reason.RemovingOrphanLearner, p.removalsMayBegin, mustBeUnclaimedLearner, p.mustBeOrphanByNodesAlone)
	case m.IsHealthy():
		p.refuseAndWarn(m, about(m, reason.HealthyOrphanVoter))
	default:
		p.removeIf(m, reason.RemovingOrphanVoter, p.removalsMayBegin, mustBeUnhealthy, mustBeDeadOrphan, p.mustBeOrphanByNodesAlone)
	}
}

// considerBootstrap judges the member that the installer began with. It has neither Machine nor Node by its nature (rule R15.2).
func (p *draft) considerBootstrap(m *facts.HostedMember) {
	permit, no := gate.Ask(p.View, gate.Removal, m)
	p.removeUnless(m, cmp.Or(p.installerIsDone(m), no, mustHaveKnownHealth(m)), permit, reason.RemovingBootstrapMember)
}

// removeIf allows a removal if every condition holds and the gate permits it. Otherwise it refuses it with the first objection.
func (p *draft) removeIf(m *facts.HostedMember, why reason.Reason, conditions ...condition) {
	permit, no := gate.Ask(p.View, gate.Removal, m)
	p.removeUnless(m, cmp.Or(firstObjection(m, conditions...), no), permit, why)
}

func (p *draft) removeUnless(m *facts.HostedMember, no reason.Finding, permit gate.Permit, why reason.Reason) {
	t := targetOf(m)
	if no.Reason != "" {
		p.refuse(RemoveMember, t, no)
		return
	}
	finding := about(m, why)
	finding.Other = string(t.Machine)
	p.allow(candidate{Action: RemoveMember, Target: t, Finding: finding, member: m, order: p.orderOf(m), permit: permit})
}

// refuseAndWarn is for members that a person has to see to.
func (p *draft) refuseAndWarn(m *facts.HostedMember, why reason.Finding) {
	p.refuse(RemoveMember, targetOf(m), why)
	p.warn(targetOf(m), why)
}

// unresolved objects to any change of a member whose owner is ambiguous (rule R3), or whose peer URLs cannot be read (rule
// R10.5).
func unresolved(m *facts.HostedMember) reason.Finding {
	switch m.State {
	case facts.OwnerAmbiguous:
		return reason.Finding{Reason: reason.OwnerAmbiguous, Subject: m.Label(), Other: m.Conflict}
	case facts.OwnerUnknown:
		return about(m, reason.PeerURLUnreadable)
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
		p.refuse(RemoveMember, targetOf(m), about(m, reason.AbsenceNotConfirmed))
	}
}

// removalsMayBegin holds what every removal rests on (rules R6.9 and R1.3, invariant I12).
func (p *draft) removalsMayBegin(m *facts.HostedMember) reason.Finding {
	if no := p.installerIsDone(m); no.Reason != "" {
		return no
	}
	for _, other := range p.SortedMembers {
		if other.Name == facts.BootstrapMember {
			return about(m, reason.WaitingForBootstrapMemberToGo)
		}
	}
	if !p.Desired.Known() {
		return about(m, reason.DesiredReplicasUnknown)
	}
	return reason.Finding{}
}

// installerIsDone: until then the first API server uses the bootstrap member (rule R15.2, invariant I12).
func (p *draft) installerIsDone(m *facts.HostedMember) reason.Finding {
	if !p.BootstrapComplete.Holds() {
		return about(m, reason.WaitingForBootstrap)
	}
	return reason.Finding{}
}

func mustHaveKnownHealth(m *facts.HostedMember) reason.Finding {
	if m.IsHealthy() {
		return reason.Finding{}
	}
	return mustBeUnhealthy(m)
}

// mustBeUnhealthy: the probe failed. Alarm CORRUPT alone is no death, and unknown health proves nothing (rule R10.1).
func mustBeUnhealthy(m *facts.HostedMember) reason.Finding {
	switch {
	case m.Health == facts.Unhealthy:
		return reason.Finding{}
	case m.Unreachable:
		return addressChanged(m)
	case m.CountsAs() == facts.Unhealthy:
		return about(m, reason.MemberCorrupt)
	}
	return about(m, reason.MemberHealthUnknown)
}

// mustHaveSecondWitness: the operator's own probe may have failed alone (rule R6.1).
func mustHaveSecondWitness(m *facts.HostedMember) reason.Finding {
	if !m.DownBesidesProbe(m.Node) {
		return reason.Finding{Reason: reason.WaitingForSecondWitness, Subject: m.Label(), Other: string(m.NodeName)}
	}
	return reason.Finding{}
}

// mustBeDeadLongEnough: a restart or an install is not a death, and a cordoned node is probably being rebooted by somebody.
// Neither matters once the host is gone or nobody misses the vote, and little once a replacement waits (rule R6.1).
func (p *draft) mustBeDeadLongEnough(m *facts.HostedMember) reason.Finding {
	wait := deadAfterRestart
	masters, need := gate.Masters(p.View, m)
	voting := facts.Count(p.SortedMembers, func(v *facts.HostedMember) bool { return !v.Learner && !v.VoteUnconfirmed && v.IsHealthy() })
	switch {
	case m.NodeGone(), m.Machine.Failed, m.Machine.Phase == "Failed", voting >= p.Desired.Replicas && masters >= need:
		wait = deadAtOnce
	case p.replacementWaits(masters >= need):
		wait = deadBesideReplacement
	case m.NodePresent() && m.Node.Cordoned:
		wait = deadAfterReboot
	}
	return lasts(m, m.UnhealthyFor, wait, reason.WaitingToConfirmMemberIsDead)
}

// replacementWaits reports whether only an unhealthy voter keeps a node from joining, or a learner from getting a vote.
// An arbiter counts only if enough masters remain.
func (p *draft) replacementWaits(orArbiter bool) bool {
	for _, node := range p.SortedNodes {
		if !node.ControlPlane || !node.Present.Holds() || p.addressIsMember(node) || node.Arbiter && !orArbiter {
			continue
		}
		if machine, ambiguous := p.MachineOfNode(node); p.judgeAdd(node, machine, ambiguous).Reason == reason.VoterNotHealthy {
			return true
		}
	}
	return slices.ContainsFunc(p.SortedMembers, func(m *facts.HostedMember) bool {
		return m.Learner && m.IsHealthy() && m.Machine != nil && !m.Machine.Deleting && (orArbiter || !gate.IsArbiter(p.View, m))
	})
}

func mustBeDeadOrphan(m *facts.HostedMember) reason.Finding {
	return lasts(m, m.UnhealthyFor, deadAtOnce, reason.WaitingToConfirmMemberIsDead)
}

func mustBeUnclaimedLearner(m *facts.HostedMember) reason.Finding {
	return lasts(m, m.UnclaimedFor, orphanLearnerAfter, reason.WaitingToConfirmOrphan)
}

// mustBeOrphanByNodesAlone: without a functional Machine API only Nodes speak for a member, so they get more time (rule R2.3).
func (p *draft) mustBeOrphanByNodesAlone(m *facts.HostedMember) reason.Finding {
	if !p.MachineAPI.Fails() {
		return reason.Finding{}
	}
	return lasts(m, m.UnclaimedFor, orphanByNodesAloneAfter, reason.WaitingToConfirmOrphan)
}

// lasts objects while something has lasted less than it must.
func lasts(m *facts.HostedMember, lasted, must time.Duration, why reason.Reason) reason.Finding {
	if lasted < must {
		return reason.Finding{Reason: why, Subject: m.Label(), Need: int(must / time.Second)}
	}
	return reason.Finding{}
}
