package membership

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// maxLag is how many raft entries a learner may be behind the highest voter (rule R5.2). etcd's own check is weaker: it
// asks for 90 % of the absolute index, and not whether the learner lives.
const maxLag = 5000

// considerPromotions judges every learner (rule R5.2). A promotion changes the quorum, so it asks more than anything
// else: a learner that can vote at once, on a machine that stays and whose hook and guard already protect the vote.
func (p *draft) considerPromotions() {
	for _, m := range p.SortedMembers {
		if !m.Learner {
			continue
		}
		t := targetOf(m)
		if m.FalseVoter {
			p.warn(t, about(m, reason.FalseVoter))
			continue
		}
		if progress := TransferProgress(p.View, m); progress.Reason != "" {
			p.refuse(PromoteLearner, t, progress)
			continue
		}
		if m.StalledFor >= deadAfterRestart {
			p.warn(t, about(m, reason.LearnerStalled))
		}
		if no := firstObjection(m, p.judgePromotion, p.thirdCanFollow); no.Reason != "" {
			p.refuse(PromoteLearner, t, no)
			continue
		}
		p.allow(candidate{Action: PromoteLearner, Target: t, member: m,
			Finding: reason.Finding{Reason: reason.PromotingLearner, Subject: m.Label(), Have: p.Voters + 1}})
	}
}

// judgePromotion returns the first objection of rule R5.2.
func (p *draft) judgePromotion(m *facts.HostedMember) reason.Finding {
	return firstObjection(m,
		learnerMayVote,
		p.noStrayAlarm,
		p.promotionKeepsSize,
		p.votersBearPromotion,
		unresolved,
		p.learnerMachineStays,
		p.learnerNodeStays,
		p.learnerIsLinked,
		p.learnerCaughtUp,
	)
}

// learnerMayVote: started, healthy in this pass, without any alarm.
func learnerMayVote(m *facts.HostedMember) reason.Finding {
	switch {
	case !m.Started:
		return about(m, reason.WaitingForLearnerToStart)
	case !m.IsHealthy():
		return about(m, reason.LearnerNotHealthy)
	case !m.NoSpace.Fails():
		return about(m, reason.LearnerHasAlarm)
	}
	return reason.Finding{}
}

// promotionKeepsSize: invariant I3, voters never exceed desired + 1 through the operator. With no desired number ever
// observed there is no room at all (rule R1.3).
func (p *draft) promotionKeepsSize(m *facts.HostedMember) reason.Finding {
	if !p.Desired.Known() {
		return about(m, reason.DesiredReplicasUnknown)
	}
	if p.Voters > p.Desired.Replicas {
		return reason.Finding{Reason: reason.EnoughVoters, Subject: m.Label(), Have: p.Voters, Need: p.Desired.Replicas + 1}
	}
	return p.nodesAreMeantToJoin(m.Label())
}

// votersBearPromotion: a promotion beside a voter that is down could leave four voters of which two are alive.
func (p *draft) votersBearPromotion(m *facts.HostedMember) reason.Finding {
	if down := p.firstUnhealthyVoter(); down != nil {
		return reason.Finding{Reason: reason.VoterNotHealthy, Subject: m.Label(), Other: down.Label()}
	}
	return reason.Finding{}
}

func (p *draft) firstUnhealthyVoter() *facts.HostedMember {
	return facts.First(p.SortedMembers, func(m *facts.HostedMember) bool { return !m.Learner && !m.IsHealthy() })
}

// learnerMachineStays: with a functional Machine API, the Machine stays and its hook holds (invariant I9).
func (p *draft) learnerMachineStays(m *facts.HostedMember) reason.Finding {
	if !p.MachineAPI.Holds() {
		return reason.Finding{}
	}
	return machineHolds(m.Machine, m.Label())
}

// learnerNodeStays: the node is Ready and not cordoned, its guard is ready, and no install can take down the new vote.
func (p *draft) learnerNodeStays(m *facts.HostedMember) reason.Finding {
	if !m.NodePresent() {
		return about(m, reason.NodeMissing)
	}
	if no := nodeStays(m.Node); no.Reason != "" {
		return no
	}
	// A drain of the node must ask the budget. For a guard that is not Ready, the API server may use a count from before this vote.
	// The guard of a weak learner is not Ready, and the gate names the cause.
	if p.GuardsWanted() && !p.Guarded(m.NodeName) && m.Weak() == "" {
		return reason.Finding{Reason: reason.WaitingForGuard, Subject: m.Label(), Other: string(m.NodeName)}
	}
	// An install on a node without a voter asked nobody (rule R8.2), and neither does the restart at a new address that is due.
	if p.MayBeInstalling(m.NodeName) || m.OldAddress && !p.StatusOf(m.NodeName).RestartTried {
		return reason.Finding{Reason: reason.WaitingForInstall, Subject: m.Label(), Other: string(m.NodeName)}
	}
	return reason.Finding{}
}

// machineHolds: the Machine exists, has a node, stays, carries the hook, and the Machine API will honour the hook.
func machineHolds(machine *facts.Machine, subject string) reason.Finding {
	if machine == nil {
		return reason.Finding{Reason: reason.NodeHasNoMachine, Subject: subject}
	}
	no := reason.Finding{Subject: subject, Other: string(machine.Name)}
	switch {
	case machine.Deleting:
		no.Reason = reason.MachineDeleting
	case machine.NodeRef == "":
		no.Reason = reason.MachineHasNoNode
	case machine.Hook != facts.HookPresent:
		no.Reason = reason.WaitingForHook
	case machine.ExcludedFromDrain:
		no.Reason = reason.MachineExcludedFromDrain
	default:
		return reason.Finding{}
	}
	return no
}

func nodeStays(node *facts.Node) reason.Finding {
	switch {
	case !node.Ready.Holds():
		return reason.Finding{Reason: reason.NodeNotReady, Subject: string(node.Name)}
	case node.Cordoned:
		return reason.Finding{Reason: reason.NodeCordoned, Subject: string(node.Name)}
	}
	return reason.Finding{}
}

func (p *draft) learnerIsLinked(m *facts.HostedMember) reason.Finding { return gate.MayVote(p.View, m) }

// learnerCaughtUp compares with the highest voter. A member whose status was not read has no index, and then nobody is
// promoted.
func (p *draft) learnerCaughtUp(learner *facts.HostedMember) reason.Finding {
	var highest uint64
	for _, m := range p.SortedMembers {
		if m.AppliedIndex == 0 && (!m.Learner || m == learner) {
			return reason.Finding{Reason: reason.AppliedIndexUnknown, Subject: learner.Label(), Other: m.Label()}
		}
		if !m.Learner {
			highest = max(highest, m.AppliedIndex)
		}
	}
	if learner.AppliedIndex+maxLag < highest {
		return reason.Finding{Reason: reason.WaitingForLearnerToCatchUp, Subject: learner.Label(), Need: maxLag}
	}
	if learner.AppliedIndex < highest && learner.StalledFor >= facts.CarryWindow {
		return about(learner, reason.LearnerAppliesNothing)
	}
	return reason.Finding{}
}
