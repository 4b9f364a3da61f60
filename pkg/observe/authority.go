package observe

import (
	"cmp"
	"slices"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// ControlPlaneMachines returns the authoritative object of each control-plane Machine (rule R4.8). Its
// status.authoritativeAPI is ClusterAPI for an object of Cluster API, and Migrating while neither API is in charge.
// The result shares memory with o and must not be changed.
func (o *Objects) ControlPlaneMachines() []machinev1beta1.Machine {
	var all []machinev1beta1.Machine
	for _, m := range o.Machines.Items {
		if IsControlPlaneMachine(m.Labels) {
			all = append(all, authoritative(m, named(o.clusterAPIMachines(), m.Name)))
		}
	}
	for _, m := range o.clusterAPIMachines() {
		if IsControlPlaneMachine(m.Labels) && named(all, m.Name) == nil {
			all = append(all, m)
		}
	}
	return all
}

// InClusterAPI reports whether a Machine has an object in Cluster API, authoritative or not.
func (o *Objects) InClusterAPI(name string) bool { return named(o.clusterAPIMachines(), name) != nil }

// HasBothHooks reports whether the operator manages a Machine's pre-terminate hook too (rule R4.9). A Machine needs that
// before it migrates. If its twin is deleted, the hook must still be removed in the end.
func (o *Objects) HasBothHooks(m *machinev1beta1.Machine) bool {
	return o.InClusterAPI(m.Name) || hookAmong(m.Spec.LifecycleHooks.PreTerminate) == facts.HookPresent
}

// authoritative chooses between a Machine of the Machine API and its twin in Cluster API, which may be nil.
func authoritative(m machinev1beta1.Machine, twin *machinev1beta1.Machine) machinev1beta1.Machine {
	switch api := m.Status.AuthoritativeAPI; {
	case !leftMachineAPI(&m):
		return m
	case api == machinev1beta1.MachineAuthorityClusterAPI && twin != nil:
		return withStatusOf(*twin, &m)
	case api == machinev1beta1.MachineAuthorityClusterAPI && m.DeletionTimestamp != nil:
		// Cluster API has finished the deletion. The hooks of this leftover copy hold nothing.
		m.Spec.LifecycleHooks, m.Status.AuthoritativeAPI = machinev1beta1.LifecycleHooks{}, ""
		return m
	}
	// Either object may be in charge next, so the one that protects the host less counts.
	if twin != nil && hookOf(twin, true) == facts.HookMissing {
		m.Spec.LifecycleHooks = twin.Spec.LifecycleHooks
	}
	if twin != nil && m.DeletionTimestamp == nil {
		m.DeletionTimestamp = twin.DeletionTimestamp
	}
	m.Status.AuthoritativeAPI = machinev1beta1.MachineAuthorityMigrating
	return m
}

// withStatusOf fills in what Cluster API has not reported yet. Without it a voter's Machine would seem to have no host.
func withStatusOf(twin machinev1beta1.Machine, original *machinev1beta1.Machine) machinev1beta1.Machine {
	twin.Status.NodeRef = cmp.Or(twin.Status.NodeRef, original.Status.NodeRef)
	if len(twin.Status.Addresses) == 0 {
		twin.Status.Addresses = original.Status.Addresses
	}
	return twin
}

// leftMachineAPI reports whether the Machine API is not in charge of one of its Machines. The spec is only a request,
// which may never be granted; it counts until a new Machine has a status.
func leftMachineAPI(m *machinev1beta1.Machine) bool {
	if m.Status.AuthoritativeAPI == "" {
		return m.Spec.AuthoritativeAPI == machinev1beta1.MachineAuthorityClusterAPI
	}
	return m.Status.AuthoritativeAPI != machinev1beta1.MachineAuthorityMachineAPI
}

// machineList says whether the control-plane Machines of both APIs are known; False if neither API serves Machines.
func (o *Objects) machineList() facts.Fact {
	if o.ClusterAPIMachines == nil || o.Machines.Complete == facts.Unknown {
		return o.Machines.Complete
	}
	return o.ClusterAPIMachines.Complete
}

func (o *Objects) clusterAPIMachines() []machinev1beta1.Machine {
	if o.ClusterAPIMachines == nil {
		return nil
	}
	return o.ClusterAPIMachines.Items
}

func named(machines []machinev1beta1.Machine, name string) *machinev1beta1.Machine {
	return facts.Find(machines, func(m machinev1beta1.Machine) bool { return m.Name == name })
}

// hookOf sums up the operator's hooks on a Machine, which needs one or both. A Machine that stays lacks the hook if one
// is missing, so that it is added. A deleting Machine has it while one is left, so that it is removed.
func hookOf(m *machinev1beta1.Machine, both bool) facts.Hook {
	states := []facts.Hook{hookAmong(m.Spec.LifecycleHooks.PreDrain)}
	if both {
		states = append(states, hookAmong(m.Spec.LifecycleHooks.PreTerminate))
	}
	switch {
	case slices.Contains(states, facts.HookWrongOwner):
		return facts.HookWrongOwner
	case m.DeletionTimestamp != nil && slices.Contains(states, facts.HookPresent):
		return facts.HookPresent
	case slices.Contains(states, facts.HookMissing):
		return facts.HookMissing
	}
	return facts.HookPresent
}

func hookAmong(hooks []machinev1beta1.LifecycleHook) facts.Hook {
	switch i := slices.IndexFunc(hooks, func(h machinev1beta1.LifecycleHook) bool { return h.Name == HookName }); {
	case i < 0:
		return facts.HookMissing
	case hooks[i].Owner != HookOwner:
		return facts.HookWrongOwner
	}
	return facts.HookPresent
}
