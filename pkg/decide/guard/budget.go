package guard

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// judgeBudget decides minAvailable (rule R7.2) and says what drains wait for (rule R7.7). Raising is always safe;
// lowering needs every fact (rule R7.5).
func (p *draft) judgeBudget(d *Decision) {
	doubt := p.doubt()
	certain := doubt.Reason == ""
	if p.Budget.Present == facts.Unknown || !p.MemberList.Holds() || p.Contradiction != "" {
		d.Budget, d.MinAvailable, d.Finding = KeepBudget, p.Budget.MinAvailable, doubt
		if certain {
			d.Finding = reason.Finding{Reason: reason.BudgetUnknown}
		}
		d.Holds = []reason.Finding{d.Finding}
		if guards := len(p.Guards); p.mustCloseBlindly() && guards > d.MinAvailable {
			d.Budget, d.MinAvailable = SetBudget, guards
		}
		return
	}
	wanted := p.minAvailable(len(p.needed) > 0)
	if p.Planned() != "" || p.plannedRemake != "" {
		wanted = max(wanted, p.guardsToCome()+1)
	}
	if !certain && p.Budget.Present.Holds() && wanted < p.Budget.MinAvailable {
		d.Budget, d.MinAvailable, d.Finding = KeepBudget, p.Budget.MinAvailable, doubt
		d.Holds = append([]reason.Finding{doubt}, p.whyDrainsWait(p.Budget.MinAvailable)...)
		return
	}
	d.Budget, d.MinAvailable = SetBudget, wanted
	if p.Budget.Present.Holds() && p.Budget.MinAvailable == wanted {
		d.Budget = KeepBudget
	}
	d.Holds = p.whyDrainsWait(wanted)
	switch {
	case !certain:
		d.Finding = doubt
	case len(d.Holds) > 0:
		d.Finding = d.Holds[0]
	default:
		d.Finding = reason.Finding{Reason: reason.OneDrainMayPass, Have: p.readyGuards(), Need: wanted}
	}
}

// mustCloseBlindly reports whether the budget must allow no eviction because the members are not known (rule R7.5). The
// guards would still show a voter that cannot serve, but not a broken link or a vote that is missing.
func (p *draft) mustCloseBlindly() bool {
	return p.Budget.Present != facts.Unknown && (p.Topology != facts.DualReplica || !p.ExternalEtcd.Holds())
}

// minAvailable keeps invariant I10: whichever guards are evicted, those that stay belong to a quorum of healthy voters. A budget
// cannot tell guards apart, so keepAll is for a cluster in which the gate cannot spare one of them.
func (p *draft) minAvailable(keepAll bool) int {
	if p.Topology == facts.DualReplica && p.ExternalEtcd.Holds() {
		return max(p.controlPlaneNodes()-1, 0)
	}
	machines := max(p.currentMachines(), p.Voters)
	if p.Desired.Known() {
		machines = min(machines, max(p.Voters, p.Desired.Replicas+1))
	}
	needed := max(machines-1, 1)
	if keepAll || p.surplusIsLeaving() {
		needed = max(needed, p.Voters)
	}
	return needed + len(p.guardsWithoutVote())
}

// neededVoters returns the gate's objections to the eviction of each voter's guard, each objection once.
func (p *draft) neededVoters() (objections []reason.Finding) {
	for _, m := range p.SortedMembers {
		if m.Learner {
			continue
		}
		if permit, no := gate.Ask(p.View, gate.Budget, m); !permit.Granted() && !slices.Contains(objections, no) {
			objections = append(objections, no)
		}
	}
	return objections
}

// guardsToCome counts the guards that there are, and those that this same decision creates. These become Ready during the
// install. Uncounted, they would let a drain pass (rule R8.2).
func (p *draft) guardsToCome() int {
	return len(p.Guards) + facts.Count(p.nodes, func(n guardedNode) bool { return n.comes() })
}

// currentMachines counts the control-plane Machines that have, or will have, a host: less those let go without a member,
// and less those that failed before they had a node (rule R7.2). While nobody knows whether the Machine API works, the
// larger of both counts is taken, since a larger one only refuses more.
func (p *draft) currentMachines() int {
	nodes := p.controlPlaneNodes()
	if p.MachineAPI.Fails() {
		return nodes
	}
	count := facts.Count(p.SortedMachines, p.isCurrent)
	if !p.MachineAPI.Holds() {
		return max(count, nodes)
	}
	return count
}

func (p *draft) isCurrent(machine *facts.Machine) bool {
	if machine.Phase == "Failed" && machine.NodeRef == "" {
		return false
	}
	if !machine.Deleting || machine.Hook != facts.HookMissing {
		return true
	}
	hosting, _ := p.Hosting(machine)
	return !hosting.Fails()
}

// controlPlaneNodes counts a Node that could not be read as well: a larger count only refuses more (invariant I4).
func (p *draft) controlPlaneNodes() int {
	return facts.Count(p.SortedNodes, func(node *facts.Node) bool {
		return node.Present == facts.Unknown || node.Present.Holds() && node.ControlPlane
	})
}

// surplusIsLeaving: more voters than desired, and the Machine of one is deleting: drains wait until it has left.
func (p *draft) surplusIsLeaving() bool {
	if p.Desired.Known() && p.Voters <= p.Desired.Replicas {
		return false
	}
	return p.leavingVoter() != nil
}

func (p *draft) leavingVoter() *facts.Machine {
	if m := facts.First(p.SortedMembers, func(m *facts.HostedMember) bool { return !m.Learner && m.Leaves() }); m != nil {
		return m.Machine
	}
	return nil
}

// guardsWithoutVote returns the nodes whose guard is, or may become, available without a healthy voter. Readiness is local (rule
// R7.2), so a guard can be ready before its member votes, and after. The guard of a member that stays counts even before it is
// ready or created. Otherwise a waiting drain could pass after the guard turns ready and before the budget counts it.
func (p *draft) guardsWithoutVote() []facts.NodeName {
	var nodes []facts.NodeName
	for i := range p.nodes {
		n := &p.nodes[i]
		if n.voter != nil && n.voter.IsHealthy() && !n.voter.VoteUnconfirmed {
			continue
		}
		there := n.guard != nil && !n.guard.Deleting && (n.guard.Ready || !finished(n.guard) && n.wantsGuard())
		if there || n.comes() {
			nodes = append(nodes, n.name)
		}
	}
	// The budget counts whatever carries the label of guards, and a vote has one guard.
	for i, g := range p.SortedGuards {
		if i > 0 && p.SortedGuards[i-1].Node == g.Node && g.Ready && !g.Deleting {
			nodes = append(nodes, g.Node)
		}
	}
	return nodes
}

func (p *draft) readyGuards() int {
	return facts.Count(p.SortedGuards, func(g *facts.Guard) bool { return g.Ready && !g.Deleting })
}

// whyDrainsWait says in words what drains wait for, each thing named; empty when one may pass (rule R7.7, L4).
func (p *draft) whyDrainsWait(minAvailable int) []reason.Finding {
	if p.readyGuards() > minAvailable {
		return nil
	}
	var holds []reason.Finding
	hold := func(f reason.Finding) { holds = append(holds, f) }
	if p.PlannedInstall != "" {
		hold(reason.Finding{Reason: reason.DrainsWaitForInstall, Subject: string(p.PlannedInstall)})
	}
	if p.PlannedDefragmentation != "" {
		hold(reason.Finding{Reason: reason.DrainsWaitForDefragmentation, Subject: string(p.PlannedDefragmentation)})
	}
	if p.plannedRemake != "" {
		hold(reason.Finding{Reason: reason.GuardRemakeWaits, Subject: string(p.plannedRemake)})
	}
	for _, m := range p.SortedMembers {
		if !m.Learner && !m.IsHealthy() {
			hold(reason.Finding{Reason: reason.DrainsWaitForVoter, Subject: m.Label()})
		}
	}
	if machine := p.leavingVoter(); machine != nil && p.surplusIsLeaving() {
		hold(reason.Finding{Reason: reason.DrainsWaitForSurplusVoter, Subject: string(machine.Name)})
	}
	for _, machine := range p.machinesWithoutVoter() {
		hold(reason.Finding{Reason: reason.DrainsWaitForMachine, Subject: string(machine)})
	}
	for _, name := range p.guardsWithoutVote() {
		hold(reason.Finding{Reason: reason.DrainsWaitForGuardWithoutVote, Subject: string(name)})
	}
	for i := range p.nodes {
		switch n := &p.nodes[i]; {
		case n.voter == nil || n.guard != nil && n.guard.Ready && !n.guard.Deleting:
		case n.voter.Weak() == "" || !p.GuardRuns(n.name):
			hold(p.missingGuard(n))
		case len(p.needed) == 0 && n.voter.IsHealthy():
			hold(gate.BecauseWeak(reason.Finding{Reason: reason.DrainsWaitForWeakVoter}, n.voter))
		}
	}
	holds = append(holds, p.needed...)
	if len(holds) == 0 {
		hold(reason.Finding{Reason: reason.DrainsWaitForBudget, Have: p.readyGuards(), Need: minAvailable})
	}
	return holds
}

func (p *draft) missingGuard(n *guardedNode) reason.Finding {
	if n.cordoned() {
		return reason.Finding{Reason: reason.DrainsWaitForCordonedNode, Subject: string(n.name)}
	}
	return reason.Finding{Reason: reason.DrainsWaitForGuard, Subject: string(n.name)}
}

// machinesWithoutVoter are the current Machines that raise the budget and host no voter.
func (p *draft) machinesWithoutVoter() []facts.MachineName {
	var names []facts.MachineName
	if !p.MachineAPI.Holds() || (p.Desired.Known() && p.Voters > p.Desired.Replicas) {
		return nil
	}
	for _, machine := range p.SortedMachines {
		if p.isCurrent(machine) && !p.hostsVoter(machine) {
			names = append(names, machine.Name)
		}
	}
	return names
}

func (p *draft) hostsVoter(machine *facts.Machine) bool {
	return slices.ContainsFunc(p.SortedMembers, func(m *facts.HostedMember) bool { return !m.Learner && m.Machine == machine })
}
