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
		if !node.ControlPlane || !node.Present.Holds() || p.hasMemberAddress(node) || p.hasAddressChange(string(node.Name)) {
			continue
		}
		t := Target{Node: node.Name}
		machine, ambiguous := p.MachineOfNode(node)
		if machine != nil {
			t.Machine = machine.Name
		}
		if refusal := p.checkAdd(node, machine, ambiguous); refusal.Reason != "" {
			p.refuse(AddLearner, t, refusal)
			continue // The other nodes are still judged: rule R5.4.
		}
		p.allow(candidate{Action: AddLearner, Target: t, peerURL: facts.PeerURL(node.PeerAddress),
			Finding: reason.Finding{Reason: reason.AddingLearner, Subject: string(node.Name)}})
	}
}

// hasMemberAddress reports whether a node already has a member: one with an address of the node in its peer URLs.
func (p *draft) hasMemberAddress(node *facts.Node) bool {
	return slices.ContainsFunc(p.SortedMembers, func(m *facts.HostedMember) bool { return facts.Share(node.Addresses, m.PeerAddresses) })
}

func (p *draft) checkAdd(node *facts.Node, machine *facts.Machine, ambiguous bool) reason.Finding {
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
		if refusal := checkMachineHooked(machine, name); refusal.Reason != "" {
			return refusal
		}
	}
	if !node.PeerAddress.IsValid() {
		return reason.Finding{Reason: reason.NodeHasNoAddress, Subject: name}
	}
	if node.Deleting {
		return reason.Finding{Reason: reason.NodeDeleting, Subject: name}
	}
	return cmp.Or(
		p.checkNoStrayAlarm(nil),
		p.checkNodeCount(name),
		checkNodeSchedulable(node),
		p.checkHostCanJoin(node),
		checkPodWaitsToJoin(node),
		p.checkFormerGuardGone(name),
		p.checkMembersForAdd(name),
	)
}

// checkPodWaitsToJoin refuses until the etcd container runs and waits for its peer URL to appear in the member list. A
// learner that is added earlier and never starts would keep other nodes from joining (rule R5.1).
func checkPodWaitsToJoin(node *facts.Node) reason.Finding {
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

// checkFormerGuardGone refuses while the node still has the guard of a removed member. That guard would turn Ready as
// soon as the learner runs, before the budget is raised for it, and would allow one eviction too many (invariant I10).
// Rule R7.4 deletes it.
func (p *draft) checkFormerGuardGone(node string) reason.Finding {
	unknown := !p.GuardList.Holds() && p.GuardsWanted()
	if unknown || slices.ContainsFunc(p.SortedGuards, func(g *facts.Guard) bool { return string(g.Node) == node && !g.Deleting }) {
		return reason.Finding{Reason: reason.WaitingForFormerGuard, Subject: node}
	}
	return reason.Finding{}
}

// checkMembersForAdd allows one joining member at a time (but see rule R5.7), and only while every voter is healthy.
func (p *draft) checkMembersForAdd(name string) reason.Finding {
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
