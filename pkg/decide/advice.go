package decide

import (
	"cmp"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Advise fits the remedy of a finding to the cluster (rule R9.7). It is the one place that chooses a remedy for
// conditions, events, explain and preflight, and that allows advice to destroy something. About has applied it.
func Advise(v *facts.View, f reason.Finding) reason.Finding {
	f = membership.WithCause(v, f)
	entry, _ := reason.Lookup(f.Reason)
	f.Advice = reason.Advice{NoMachines: entry.WithoutMachines != "" && hasNoMachines(v), ClusterAPI: namesClusterAPI(v, f)}
	// Waiting does not help a node that is behind a spare learner.
	if f.Reason == reason.WaitingForOtherLearner && v.Settled() {
		switch {
		case v.Voters > v.Desired.Replicas:
			f.Advice.As = reason.EnoughVoters
		case v.AvoidsTwoVoters():
			f.Advice.As = reason.SingleNodeKeepsOneVoter
		}
	}
	f.Remedy = cmp.Or(f.Remedy, specificRemedy(v, f))
	if entry.Destroys == 0 || f.Remedy != "" {
		return f
	}
	loss, name := entry.Destroys, f.Subject
	if entry.DestroysOther {
		name = f.Other
	}
	if m := memberNamed(v, name); m != nil && loss == reason.LosesHost {
		// A new host cures neither: the operator removes only members that it has seen fail.
		switch {
		case m.Corrupt.Holds() && m.Health != facts.Unhealthy:
			f.Advice.As, loss = reason.MemberCorrupt, reason.LosesMember
		case !m.Started && !m.Learner:
			f.Advice.As, loss = reason.WaitingForUnstartedMember, reason.LosesMember
		}
	}
	f.Advice.Destroy = MayDestroy(v, loss, name)
	return f
}

// specificRemedy is empty unless the facts show that the remedy in the table of Reasons would not help, or would harm.
func specificRemedy(v *facts.View, f reason.Finding) string {
	switch f.Reason {
	case reason.NodeCordoned, reason.DrainsWaitForCordonedNode, reason.GuardWaitsForUncordon:
		return keepCordon(v, v.Node(facts.NodeName(f.Subject)))
	case reason.MachineHeldByCordonedNode, reason.InstallWaitsForVoter, reason.WaitingForDrainedVoter:
		return keepCordon(v, v.Node(facts.NodeName(f.Other)))
	case reason.WaitingForReplacementVoter, reason.WaitingForNode:
		if m := MachineWithoutNode(v); m != nil && !hasNoMachines(v) {
			f.Remedy = reason.Finding{Subject: string(m.Name), Advice: reason.Advice{ClusterAPI: m.ClusterAPI}}.Fill(
				"check why Machine {subject} has no node: `oc describe machines.machine.openshift.io {subject} -n openshift-machine-api`")
		}
		if f.Reason == reason.WaitingForReplacementVoter && v.Voters == 1 {
			return f.Unblock() + "; back up etcd first, and do not remove the deletion hook: the Machine has the only copy of the data"
		}
		return f.Remedy
	case reason.HookStrippedFromDeletingMachine:
		if v.Voters == 1 {
			return "back up etcd now: nothing blocks the drain, and the host has the only copy of the data"
		}
	case reason.DrainsWaitForGuardWithoutVote:
		if m := facts.First(v.SortedMembers, func(m *facts.HostedMember) bool { return m.Learner && string(m.NodeName) == f.Subject }); m != nil {
			return "see what learner " + m.Label() + " is waiting for; drains are allowed again once it is a voter"
		}
	}
	return ""
}

// keepCordon is the remedy for a node that the Machine API or the machine config operator is draining; else empty.
func keepCordon(v *facts.View, node *facts.Node) string {
	if node == nil || !node.Cordoned {
		return ""
	}
	const follow = " finish; `oc etcd explain` says what it is waiting for"
	if machine, _ := v.MachineOfNode(node); machine != nil && machine.Deleting && machine.Hook == facts.HookMissing {
		return "let the deletion of Machine " + string(machine.Name) + follow
	} else if node.Updating {
		return "let the update of node " + string(node.Name) + follow
	}
	return ""
}

// namesClusterAPI reports whether a finding names a Machine of Cluster API. A migration is always described on the
// Machine API's object, while the finding's member may have the name of another Machine.
func namesClusterAPI(v *facts.View, f reason.Finding) bool {
	return f.Reason != reason.WaitingForMigration && slices.ContainsFunc(v.SortedMachines, func(m *facts.Machine) bool {
		return m.ClusterAPI && (string(m.Name) == f.Subject || string(m.Name) == f.Other)
	})
}

func hasNoMachines(v *facts.View) bool {
	return v.MachineAPI.Fails() || !v.MachineAPI.Holds() && len(v.Machines) == 0
}

// MayDestroy returns what an administrator may be advised to destroy for a member, node or Machine of this name. It returns the
// zero Target unless the facts prove that this costs neither quorum nor a healthy member (invariant I4, rule R9.7).
func MayDestroy(v *facts.View, loss reason.Loss, name string) reason.Target {
	if !bearsALoss(v) {
		return reason.Target{}
	}
	member, node := memberNamed(v, name), v.Node(facts.NodeName(name))
	switch loss {
	case reason.LosesMember:
		return removable(v, member)
	case reason.LosesMachine:
		return surplusMachine(v, facts.MachineName(name))
	case reason.LosesData:
		if node != nil && node.Present.Holds() && !inUse(v, node, nil) {
			return reason.Target{Kind: reason.TargetData, Name: name}
		}
	case reason.LosesHost:
		if member != nil {
			return deletableHost(v, member.Node, member.Machine)
		}
		if node == nil {
			break
		}
		if machine, ambiguous := v.MachineOfNode(node); !ambiguous {
			return deletableHost(v, node, machine)
		}
	}
	return reason.Target{}
}

// bearsALoss reports whether a quorum is healthy, and the health and the owner of every member are known. A member that
// answers for another cluster may hold the only copy of some writes.
func bearsALoss(v *facts.View) bool {
	if !gate.HasQuorum(v) || v.Contradiction != "" {
		return false
	}
	return !slices.ContainsFunc(v.SortedMembers, func(m *facts.HostedMember) bool {
		return !m.Resolved() || m.Started && m.CountsAs() == facts.HealthUnknown || m.OtherCluster != 0
	})
}

// isNeeded reports whether the gate objects to advice that destroys a member.
func isNeeded(v *facts.View, m *facts.HostedMember) bool {
	permit, _ := gate.Ask(v, gate.Advice, m)
	return !permit.Granted()
}

// removable: if another voter is down too, the fault may be elsewhere, and this member's data may still be needed.
func removable(v *facts.View, m *facts.HostedMember) reason.Target {
	if m == nil || isNeeded(v, m) {
		return reason.Target{}
	}
	target := reason.Target{Kind: reason.TargetMember, Name: m.ID.String()}
	for _, other := range v.SortedMembers {
		switch {
		case other == m || other.Learner:
		case !other.IsHealthy():
			return reason.Target{}
		case target.Via == "" && other.NodePresent() && other.Node.Ready.Holds():
			target.Via = string(other.NodeName)
		}
	}
	return target
}

// deletableHost returns the Machine of a host, or its Node if it has none. Either is nil if there is none or it was not read.
func deletableHost(v *facts.View, node *facts.Node, machine *facts.Machine) reason.Target {
	if v.MachineAPI.Fails() {
		machine = nil
	}
	switch {
	case node == nil && (machine == nil || machine.NodeRef != ""), node != nil && mayBeRepairable(node):
	case inUse(v, node, machine):
	case machine != nil && !machine.Deleting:
		return reason.Target{Kind: reason.TargetMachine, Name: string(machine.Name), ClusterAPI: machine.ClusterAPI}
	case machine == nil && node.Present.Holds() && !node.Deleting:
		return reason.Target{Kind: reason.TargetNode, Name: string(node.Name)}
	}
	return reason.Target{}
}

// mayBeRepairable reports whether a host says why its etcd is down, or may say so in a report that was not read (rule R12.7).
func mayBeRepairable(node *facts.Node) bool {
	if node.Lost() {
		return false
	}
	reports := node.Etcd.Cause != "" && node.Etcd.Cause != facts.HostStarting && node.Etcd.Cause != facts.HostWaitsToBeAdded
	return !node.Present.Holds() || !node.Ready.Holds() || node.Etcd.Present == facts.Unknown || reports
}

// surplusMachine returns a Machine that hosts no member, if it has failed or the others are as many as desired.
func surplusMachine(v *facts.View, name facts.MachineName) reason.Target {
	machine := facts.First(v.SortedMachines, func(m *facts.Machine) bool { return m.Name == name })
	others := facts.Count(v.SortedMachines, func(m *facts.Machine) bool { return m.Name != name && !m.Deleting })
	if machine == nil || machine.Deleting || !v.MachineAPI.Holds() {
		return reason.Target{}
	}
	hosting, _ := v.Hosting(machine)
	unwanted := machine.Phase == "Failed" || v.Desired.Known() && others >= v.Desired.Replicas
	if !unwanted || !hosting.Fails() || len(residents(v, nil, machine)) > 0 || inUse(v, v.Node(machine.NodeRef), machine) {
		return reason.Target{}
	}
	return reason.Target{Kind: reason.TargetMachine, Name: string(name), ClusterAPI: machine.ClusterAPI}
}

// inUse reports whether a host has a member that is needed. An etcd that serves there without being listed counts too: the
// member list may have come from the wrong side of a split brain.
func inUse(v *facts.View, node *facts.Node, machine *facts.Machine) bool {
	if members := residents(v, node, machine); len(members) > 0 {
		return slices.ContainsFunc(members, func(m *facts.HostedMember) bool { return isNeeded(v, m) })
	}
	if node == nil {
		return machine.NodeRef != ""
	}
	return !node.Lost() && !node.Etcd.Present.Fails() && !node.Etcd.ContainerReady.Fails()
}

// residents returns the members that anything ties to a Node or a Machine: ownership, a name or an address.
func residents(v *facts.View, node *facts.Node, machine *facts.Machine) []*facts.HostedMember {
	on := func(m *facts.HostedMember, n *facts.Node) bool {
		return n != nil && (m.NodeName == n.Name || m.Name == string(n.Name) || facts.Share(m.PeerAddresses, n.Addresses))
	}
	var found []*facts.HostedMember
	for _, m := range v.SortedMembers {
		if on(m, node) || machine != nil &&
			(m.Machine == machine || facts.Share(m.PeerAddresses, machine.Addresses) || on(m, v.Node(machine.NodeRef))) {
			found = append(found, m)
		}
	}
	return found
}

// memberNamed returns the member with a label; nil if there is none, or more than one.
func memberNamed(v *facts.View, label string) *facts.HostedMember {
	return facts.Only(v.SortedMembers, func(m *facts.HostedMember) bool { return m.Label() == label })
}
