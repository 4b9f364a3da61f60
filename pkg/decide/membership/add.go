package membership

import (
	"cmp"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// considerAdds judges every control-plane Node that hosts no member (rule R5.1). One that cannot be resolved does not
// stop the others (rule R5.4). A member is only ever added as a learner (invariant I3).
func (p *draft) considerAdds() {
	for _, node := range p.SortedNodes {
		if !node.ControlPlane || !node.Present.Holds() || p.addressIsMember(node) || p.followsAddress(string(node.Name)) {
			continue
		}
		t := Target{Node: node.Name}
		machine, ambiguous := p.MachineOfNode(node)
		if machine != nil {
			t.Machine = machine.Name
		}
		if no := p.judgeAdd(node, machine, ambiguous); no.Reason != "" {
			p.refuse(AddLearner, t, no)
			continue // The other nodes are still judged: rule R5.4.
		}
		p.allow(candidate{Action: AddLearner, Target: t, peerURL: facts.PeerURL(node.PeerAddress),
			Finding: reason.Finding{Reason: reason.AddingLearner, Subject: string(node.Name)}})
	}
}

// addressIsMember: a peer URL of some member has one of the node's addresses, so the node already has its member.
func (p *draft) addressIsMember(node *facts.Node) bool {
	return slices.ContainsFunc(p.SortedMembers, func(m *facts.HostedMember) bool { return facts.Share(node.Addresses, m.PeerAddresses) })
}

func (p *draft) judgeAdd(node *facts.Node, machine *facts.Machine, ambiguous bool) reason.Finding {
	name := string(node.Name)
	for _, m := range p.SortedMembers {
		switch {
		case len(m.PeerAddresses) == 0:
			return reason.Finding{Reason: reason.PeerURLUnreadable, Subject: m.Label()}
		case m.NodeName == node.Name || m.Name == name:
			return reason.Finding{Reason: reason.MemberAddressChanged, Subject: name, Other: m.Label()}
		}
	}
	if p.MachineAPI.Holds() {
		if ambiguous {
			return reason.Finding{Reason: reason.OwnerAmbiguous, Subject: name, Other: facts.SeveralMachines}
		}
		if no := machineHolds(machine, name); no.Reason != "" {
			return no
		}
	}
	if !node.PeerAddress.IsValid() {
		return reason.Finding{Reason: reason.NodeHasNoAddress, Subject: name}
	}
	if node.Deleting {
		return reason.Finding{Reason: reason.NodeDeleting, Subject: name}
	}
	return cmp.Or(
		p.noStrayAlarm(nil),
		p.nodesAreMeantToJoin(name),
		nodeStays(node),
		p.hostCanJoin(node),
		podWaitsToJoin(node),
		p.formerGuardIsGone(name),
		p.membersBearAdd(name),
	)
}

// podWaitsToJoin: the etcd container runs and waits, not ready, until its peer URL is in the member list (rule R5.1).
func podWaitsToJoin(node *facts.Node) reason.Finding {
	pod, name := node.Etcd, string(node.Name)
	switch {
	case !pod.Present.Holds():
		return reason.Finding{Reason: reason.WaitingForEtcdPod, Subject: name}
	case pod.Cause == facts.HostWaitsToBeAdded && !pod.ContainerReady.Holds():
		// The kubelet says so only once all containers of the pod have started.
	case !pod.ContainerRunning.Holds():
		return reason.Finding{Reason: reason.EtcdContainerNotRunning, Subject: name}
	case !pod.ContainerReady.Fails():
		return reason.Finding{Reason: reason.EtcdReadyWithoutMember, Subject: name}
	}
	return reason.Finding{}
}

// formerGuardIsGone: the guard of a member that was removed here would be ready as soon as the learner runs, before the budget
// counts it, and a drain could take a vote (invariant I10). It is deleted by rule R7.4.
func (p *draft) formerGuardIsGone(node string) reason.Finding {
	unknown := !p.GuardList.Holds() && p.GuardsWanted()
	if unknown || slices.ContainsFunc(p.SortedGuards, func(g *facts.Guard) bool { return string(g.Node) == node && !g.Deleting }) {
		return reason.Finding{Reason: reason.WaitingForFormerGuard, Subject: node}
	}
	return reason.Finding{}
}

// membersBearAdd: one joining member at a time (but see rule R5.7), and only while every voter is healthy.
func (p *draft) membersBearAdd(name string) reason.Finding {
	for _, m := range p.SortedMembers {
		if m.Learner && !(m.IsHealthy() && p.takesSecondLearner()) {
			return reason.Finding{Reason: reason.WaitingForOtherLearner, Subject: name, Other: m.Label()}
		}
		if !m.Started {
			return reason.Finding{Reason: reason.WaitingForUnstartedMember, Subject: name, Other: m.Label()}
		}
	}
	if down := p.firstUnhealthyVoter(); down != nil {
		return reason.Finding{Reason: reason.VoterNotHealthy, Subject: name, Other: down.Label()}
	}
	return reason.Finding{}
}
