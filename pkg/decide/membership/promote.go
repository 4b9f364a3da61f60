package membership

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

// maxLearnerLag is how many raft entries a learner may be behind the highest voter (rule R5.2). etcd's own check is weaker: it
// asks for 90 % of the absolute index, and not whether the learner lives.
const maxLearnerLag = 5000

// considerPromotions judges every learner (rule R5.2). A promotion changes the quorum, so it asks more than anything
// else: a learner that can vote at once, on a machine that stays and whose hook and guard already protect the vote.
func (p *draft) considerPromotions() {
	for _, m := range p.SortedMembers {
		if !m.Learner {
			continue
		}
		t := targetOf(m)
		if m.FalseVoter {
			p.warn(t, aboutMember(m, reason.FalseVoter))
			continue
		}
		if progress := TransferProgress(p.View, m); progress.Reason != "" {
			p.refuse(PromoteLearner, t, progress)
			continue
		}
		if m.StalledFor >= timeouts.StalledLearner {
			p.warn(t, aboutMember(m, reason.LearnerStalled))
		}
		if refusal := firstRefusal(m, p.checkPromotion, p.checkThirdCanFollow); refusal.Reason != "" {
			p.refuse(PromoteLearner, t, refusal)
			continue
		}
		p.allow(candidate{Action: PromoteLearner, Target: t, member: m,
			Finding: reason.Finding{Reason: reason.PromotingLearner, Subject: m.Label(), Have: p.Voters + 1}})
	}
}

// checkPromotion returns the first objection of rule R5.2.
func (p *draft) checkPromotion(m *facts.HostedMember) reason.Finding {
	return firstRefusal(m,
		checkLearnerHealthy,
		p.checkNoStrayAlarm,
		p.checkVoterLimit,
		p.checkAllVotersHealthy,
		checkOwnerKnown,
		p.checkLearnerMachine,
		p.checkLearnerNode,
		p.checkGateAllowsVote,
		p.checkLearnerCaughtUp,
	)
}

// checkLearnerHealthy refuses unless the learner has started, is healthy in this pass, and has no alarm.
func checkLearnerHealthy(m *facts.HostedMember) reason.Finding {
	switch {
	case !m.Started:
		return aboutMember(m, reason.WaitingForLearnerToStart)
	case !m.IsHealthy():
		return aboutMember(m, reason.LearnerNotHealthy)
	case !m.NoSpace.Fails():
		return aboutMember(m, reason.LearnerHasAlarm)
	}
	return reason.Finding{}
}

// checkVoterLimit allows at most one voter more than desired (invariant I3), and no new one while that number is unknown
// (rule R1.3).
func (p *draft) checkVoterLimit(m *facts.HostedMember) reason.Finding {
	if !p.Desired.Known() {
		return aboutMember(m, reason.DesiredReplicasUnknown)
	}
	if p.Voters > p.Desired.Replicas {
		return reason.Finding{Reason: reason.EnoughVoters, Subject: m.Label(), Have: p.Voters, Need: p.Desired.Replicas + 1}
	}
	return p.checkNodeCount(m.Label())
}

// checkAllVotersHealthy refuses beside a voter that is down. The quorum would grow to three of four, and depend on the
// newest voter.
func (p *draft) checkAllVotersHealthy(m *facts.HostedMember) reason.Finding {
	if down := p.firstUnhealthyVoter(); down != nil {
		return reason.Finding{Reason: reason.VoterNotHealthy, Subject: m.Label(), Other: down.Label()}
	}
	return reason.Finding{}
}

func (p *draft) firstUnhealthyVoter() *facts.HostedMember {
	return facts.First(p.SortedMembers, func(m *facts.HostedMember) bool { return !m.Learner && !m.IsHealthy() })
}

// checkLearnerMachine refuses until the Machine's hook protects the new vote, where the Machine API works (invariant I9).
func (p *draft) checkLearnerMachine(m *facts.HostedMember) reason.Finding {
	if !p.MachineAPI.Holds() {
		return reason.Finding{}
	}
	return checkMachineHooked(m.Machine, m.Label())
}

// checkLearnerNode refuses if a drain or an install could take the new voter away unasked.
func (p *draft) checkLearnerNode(m *facts.HostedMember) reason.Finding {
	if !m.NodePresent() {
		return aboutMember(m, reason.NodeMissing)
	}
	if refusal := checkNodeSchedulable(m.Node); refusal.Reason != "" {
		return refusal
	}
	// A drain of the node must ask the budget. For a guard that is not Ready, the API server may use a count from before this vote.
	// The guard of a weak learner is not Ready, and the gate names the cause.
	if p.GuardsWanted() && !p.Guarded(m.NodeName) && m.Weak() == "" {
		return reason.Finding{Reason: reason.WaitingForGuard, Subject: m.Label(), Other: string(m.NodeName)}
	}
	// A learner restarts for an install or a new address without a check of the quorum, so that must come first (rule R8.2).
	if p.MayBeInstalling(m.NodeName) || m.OldAddress && !p.StatusOf(m.NodeName).RestartTried {
		return reason.Finding{Reason: reason.WaitingForInstall, Subject: m.Label(), Other: string(m.NodeName)}
	}
	return reason.Finding{}
}

// checkMachineHooked refuses unless the Machine stays, and has a pre-drain hook that the Machine API will honour.
func checkMachineHooked(machine *facts.Machine, subject string) reason.Finding {
	if machine == nil {
		return reason.Finding{Reason: reason.NodeHasNoMachine, Subject: subject}
	}
	refusal := reason.Finding{Subject: subject, Other: string(machine.Name)}
	switch {
	case machine.Deleting:
		refusal.Reason = reason.MachineDeleting
	case machine.NodeRef == "":
		refusal.Reason = reason.MachineHasNoNode
	case machine.Hook != facts.HookPresent || machine.HookContested:
		refusal.Reason = reason.WaitingForHook
	case machine.ExcludedFromDrain:
		refusal.Reason = reason.MachineExcludedFromDrain
	default:
		return reason.Finding{}
	}
	return refusal
}

func checkNodeSchedulable(node *facts.Node) reason.Finding {
	switch {
	case !node.Ready.Holds():
		return reason.Finding{Reason: reason.NodeNotReady, Subject: string(node.Name)}
	case node.Cordoned:
		return reason.Finding{Reason: reason.NodeCordoned, Subject: string(node.Name)}
	}
	return reason.Finding{}
}

func (p *draft) checkGateAllowsVote(m *facts.HostedMember) reason.Finding {
	return gate.MayVote(p.View, m)
}

// checkLearnerCaughtUp compares with the highest voter. A member whose status was not read has no index, and then nobody is
// promoted.
func (p *draft) checkLearnerCaughtUp(learner *facts.HostedMember) reason.Finding {
	var highest uint64
	for _, m := range p.SortedMembers {
		if m.AppliedIndex == 0 && (!m.Learner || m == learner) {
			return reason.Finding{Reason: reason.AppliedIndexUnknown, Subject: learner.Label(), Other: m.Label()}
		}
		if !m.Learner {
			highest = max(highest, m.AppliedIndex)
		}
	}
	if learner.AppliedIndex+maxLearnerLag < highest {
		return reason.Finding{Reason: reason.WaitingForLearnerToCatchUp, Subject: learner.Label(), Need: maxLearnerLag}
	}
	if learner.AppliedIndex < highest && learner.StalledFor >= timeouts.IdleLearner {
		return aboutMember(learner, reason.LearnerAppliesNothing)
	}
	return reason.Finding{}
}
