package facts

import "slices"

// GrownSize is the number of voters to which a single node grows (rule R1.4).
const GrownSize = 3

// Size returns the desired size, given the configured one in v.Desired, and the new value of Grown (rule R1.4). OpenShift's
// transition from one node to three never changes the install-config, and changes the topology only after etcd has grown.
func (v *View) Size() (desired Desired, grown bool) {
	switch {
	case !v.Desired.Known():
		return v.Desired, v.Grown
	case v.Desired.Replicas != 1 || v.Desired.Source == DesiredFromOverrides:
		return v.Desired, false
	}
	grown = v.Grown || v.nodeVoters() >= GrownSize
	// Single nodes from before the SingleReplica topology say HighlyAvailable, and have the unsafe override.
	if grown || v.Topology == HighlyAvailable && !v.UnsafeNonHA || v.hasNodesToGrow() {
		return Desired{Replicas: GrownSize, Source: DesiredFromGrowth}, grown
	}
	return v.Desired, false
}

// hasNodesToGrow reports whether three control-plane Nodes stay. Readiness does not matter: rule R5.7 holds back the second vote.
func (v *View) hasNodesToGrow() bool {
	if v.bootstraps() {
		return false
	}
	staying := Count(v.SortedNodes, func(node *Node) bool {
		return node.ControlPlane && node.Present.Holds() && !node.Deleting && v.machineStays(node)
	})
	// Without the Machine API, too many Nodes suggest that workers have the label by mistake (rule R5.1).
	mislabelled := v.MachineAPI.Fails() && staying > GrownSize+1 && v.Voters <= 1
	return staying >= GrownSize && !mislabelled
}

// machineStays is false for a Node whose Machine is deleting, and for one that cannot join because it has none.
func (v *View) machineStays(node *Node) bool {
	if !v.MachineAPI.Holds() || !v.MachineList.Holds() {
		return true
	}
	if machine, _ := v.MachineOfNode(node); machine != nil {
		return !machine.Deleting
	}
	return slices.ContainsFunc(v.SortedMembers, func(m *HostedMember) bool { return m.Node == node })
}

func (v *View) bootstraps() bool {
	return slices.ContainsFunc(v.SortedMembers, func(m *HostedMember) bool { return m.Name == BootstrapMember })
}

// nodeVoters counts the voters without the bootstrap member.
func (v *View) nodeVoters() int {
	return Count(v.SortedMembers, func(m *HostedMember) bool { return !m.Learner && m.Name != BootstrapMember })
}

// Single reports whether the cluster has one voter by design, so that there is no quorum to protect (rule R11). A larger
// cluster that was restored to one voter is not single.
func (v *View) Single() bool {
	byDesign := v.Topology == SingleReplica || v.Topology == HighlyAvailable && v.Desired.Replicas == 1
	if !byDesign || v.nodeVoters() > 1 {
		return false
	}
	// A single node must be able to install a fix while its member cannot be listed.
	return v.MemberList.Holds() || !v.Grown && len(v.NodeStatuses) <= 1 && len(v.Endpoints) <= 1
}

// GuardsWanted reports whether the cluster has guards at all. A single node gets them before its second vote (rule R7.5).
func (v *View) GuardsWanted() bool {
	return !v.Single() || v.Learners > 0 && !v.bootstraps() && (v.Desired.Replicas > 1 || v.voterLeaves())
}

func (v *View) voterLeaves() bool {
	return slices.ContainsFunc(v.SortedMembers, func(m *HostedMember) bool { return !m.Learner && m.Leaves() })
}

// AvoidsTwoVoters reports whether a single node's second vote must wait for a third (rule R5.7). It need not during the
// installation, if two voters are desired, or if the second voter replaces the first.
func (v *View) AvoidsTwoVoters() bool {
	switch {
	case v.Voters != 1 || v.bootstraps():
		return false
	case v.Desired.Replicas == 1:
		return !v.voterLeaves()
	}
	return v.Desired.Replicas >= GrownSize && (v.Topology == SingleReplica || v.Desired.Source == DesiredFromGrowth)
}
