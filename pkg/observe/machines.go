package observe

import (
	"cmp"
	"slices"

	configv1 "github.com/openshift/api/config/v1"
	machinev1beta1 "github.com/openshift/api/machine/v1beta1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// What the Machine API calls things.
const (
	HookName  = "EtcdQuorumOperator"
	HookOwner = "clusteroperator/etcd"

	roleLabel         = "machine.openshift.io/cluster-api-machine-role"
	zoneLabel         = "machine.openshift.io/zone"
	excludeAnnotation = "machine.openshift.io/exclude-node-draining"
	phaseRunning      = "Running"
)

// IsControlPlaneMachine reports whether a Machine with these labels is of the control plane (rule R4.1).
func IsControlPlaneMachine(labels map[string]string) bool {
	return labels[roleLabel] == "master" || labels[roleLabel] == "arbiter"
}

func (c *conversion) convertMachines() {
	c.s.MachineList = c.Objects.machineList()
	for _, m := range c.Objects.ControlPlaneMachines() {
		c.s.Machines = append(c.s.Machines, c.convertMachine(&m))
	}
}

func (c *conversion) convertMachine(from *machinev1beta1.Machine) facts.Machine {
	// A twin in Cluster API may lack the role and the zone of its original.
	original := cmp.Or(named(c.Objects.Machines.Items, from.Name), from)
	m := facts.Machine{
		Name:     facts.MachineName(from.Name),
		UID:      string(from.UID),
		Deleting: from.DeletionTimestamp != nil,
		Arbiter:  original.Labels[roleLabel] == "arbiter",
		Zone:     cmp.Or(c.Objects.zoneOf(from), c.Objects.zoneOf(original)),

		ClusterAPI: from.Status.AuthoritativeAPI == machinev1beta1.MachineAuthorityClusterAPI,
		Migrating:  from.Status.AuthoritativeAPI == machinev1beta1.MachineAuthorityMigrating,
	}
	m.Addresses, m.AddressUnreadable = c.machineAddresses(from)
	if from.DeletionTimestamp != nil {
		m.DeletionTimestamp = from.DeletionTimestamp.UTC()
	}
	if from.Status.Phase != nil {
		m.Phase = *from.Status.Phase
	}
	m.Failed = from.Status.ErrorReason != nil || slices.ContainsFunc(from.Status.Conditions, func(k machinev1beta1.Condition) bool {
		return k.Type == machinev1beta1.InstanceExistsCondition && k.Reason == machinev1beta1.InstanceMissingReason
	})
	if from.Status.NodeRef != nil {
		m.NodeRef = facts.NodeName(from.Status.NodeRef.Name)
	}
	_, m.ExcludedFromDrain = from.Annotations[excludeAnnotation]
	c.convertDrain(&m, from)
	both, hooks := c.Objects.HasBothHooks(from), from.Spec.LifecycleHooks
	m.Hook = hookOf(from, both)
	for _, h := range hooks.PreDrain {
		if h.Name != HookName {
			m.OtherHooks = append(m.OtherHooks, facts.OtherHook{Point: "preDrain", Name: h.Name, Owner: h.Owner})
		}
	}
	for _, h := range hooks.PreTerminate {
		if h.Name != HookName || !both {
			m.OtherHooks = append(m.OtherHooks, facts.OtherHook{Point: "preTerminate", Name: h.Name, Owner: h.Owner})
		}
	}
	return m
}

// convertMachineAPI: rule R2. ClusterVersion unreadable or Machines not listed is "unknown", never "no". A machines
// resource that is not served means "no" only where the capability is off as well; where it is on, the resource is yet
// to come.
func (c *conversion) convertMachineAPI() {
	enabled := c.capabilityEnabled()
	served := c.Objects.Machines.Complete
	switch {
	case enabled == facts.Unknown || c.s.MachineList == facts.Unknown:
		c.s.MachineAPI = facts.Unknown
	case served.Fails() && enabled.Holds():
		c.s.MachineAPI = facts.Unknown
	default:
		c.s.MachineAPI = facts.Known(slices.ContainsFunc(c.s.Machines, func(m facts.Machine) bool {
			return m.Phase == phaseRunning || m.NodeRef != ""
		}))
	}
}

func (c *conversion) capabilityEnabled() facts.Fact {
	if !c.Objects.ClusterVersion.Exists.Holds() {
		return c.Objects.ClusterVersion.Exists
	}
	enabled := c.Objects.ClusterVersion.Value.Status.Capabilities.EnabledCapabilities
	return facts.Known(slices.Contains(enabled, configv1.ClusterVersionCapabilityMachineAPI))
}
