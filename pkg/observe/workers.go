package observe

import (
	"slices"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// checkLabels finds the Nodes whose control-plane label is wrong, or not confirmed yet (rule R14.10). Whoever may label Nodes
// can set it, and etcd's keys open all data.
func (c *conversion) checkLabels() {
	if c.s.MachineAPI.Fails() {
		return
	}
	view := facts.NewView(&c.s)
	for i := range c.s.Nodes {
		node := &c.s.Nodes[i]
		if !node.ControlPlane || c.mayHostMember(view, node) || c.hasControlPlaneMachine(node) {
			continue
		}
		if worker := c.workerMachine(node); worker != "" {
			node.ControlPlane, node.WorkerMachine = false, worker
			continue
		}
		node.Unconfirmed = !c.labelSuffices(node)
	}
}

// mayHostMember is true for a member's Node. Without a member list, as after a restore, it goes by what only such a Node has.
func (c *conversion) mayHostMember(view *facts.View, node *facts.Node) bool {
	if hosts, _ := view.MemberOn(node.Name); hosts != facts.Unknown {
		return hosts.Holds()
	}
	return node.Etcd.ContainerReady.Holds() || facts.Share(node.Addresses, c.s.Endpoints) ||
		slices.ContainsFunc(c.s.Members, func(m facts.Member) bool {
			return m.Name == string(node.Name) || facts.Share(node.Addresses, m.PeerAddresses)
		})
}

// hasControlPlaneMachine also accepts a new Machine by its address, so that a new master does not wait for the nodeRef.
func (c *conversion) hasControlPlaneMachine(node *facts.Node) bool {
	return slices.ContainsFunc(c.s.Machines, func(m facts.Machine) bool {
		return m.NodeRef == node.Name || m.NodeRef == "" && !m.Deleting && !m.Failed && facts.Share(m.Addresses, node.Addresses)
	})
}

// workerMachine returns the Machine outside the control plane, in either API, that a Node belongs to; empty for none.
func (c *conversion) workerMachine(node *facts.Node) facts.MachineName {
	var names []facts.MachineName
	for _, m := range slices.Concat(c.Objects.OtherMachines.Items, c.Objects.clusterAPIMachines()) {
		name := facts.MachineName(m.Name)
		// The twin of a control-plane Machine may lack the role.
		if MayBeMachineOf(&m, node) && !slices.ContainsFunc(c.s.Machines, func(own facts.Machine) bool { return own.Name == name }) {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		return ""
	}
	return slices.Min(names)
}

// MayBeMachineOf reports whether a Machine names a Node, or names none yet and has one of its addresses.
func MayBeMachineOf(m *machinev1beta1.Machine, node *facts.Node) bool {
	if m.Status.NodeRef != nil {
		return m.Status.NodeRef.Name == string(node.Name)
	}
	addresses, _ := new(conversion).machineAddresses(m)
	return facts.Share(addresses, node.Addresses)
}

// labelSuffices judges a Node that no Machine is known to own.
func (c *conversion) labelSuffices(node *facts.Node) bool {
	// The first members are needed before the Machine API runs, and it links their Machines one by one.
	installing := c.s.BootstrapComplete.Fails()
	if !c.s.MachineAPI.Holds() {
		return installing
	}
	if !c.Objects.OtherMachines.Complete.Holds() && !c.Objects.Machines.Complete.Fails() {
		return false
	}
	// A restore forgets newer Machines. Their hosts have keys already, and must be kept up to date (rule R17.3).
	status := c.s.StatusOf(node.Name)
	return installing || node.Etcd.Present.Holds() || status != nil && status.Current > 0 ||
		slices.ContainsFunc(c.s.Machines, func(m facts.Machine) bool { return !m.Deleting && facts.Share(m.Addresses, node.Addresses) })
}
