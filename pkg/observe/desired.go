package observe

import (
	"slices"

	operatorv1 "github.com/openshift/api/operator/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/replicas"
)

// GrownCondition, on the etcd resource, records that a single node has grown to three voters (rule R1.4).
const GrownCondition = "EtcdGrownFromSingleNode"

// ZoneCondition, on the etcd resource, says that one zone holds a quorum. While it is True, or False with the reason
// SpreadReason, it also records that the voters were spread over zones (rule R1.6).
const (
	ZoneCondition = "EtcdQuorumInOneZone"
	SpreadReason  = "SpreadOverZones"
)

// convertGrowth raises the desired size of a single node that grows (rule R1.4). It needs members, Nodes and Machines. The memory
// bridges the time until the condition is written and has reached the cache.
func (c *conversion) convertGrowth() {
	c.s.Grown = c.memory.grown
	if etcd := c.Objects.Etcd; etcd.Exists.Holds() {
		c.s.Grown = c.s.Grown || slices.ContainsFunc(etcd.Value.Status.Conditions, func(c operatorv1.OperatorCondition) bool {
			return c.Type == GrownCondition && c.Status == operatorv1.ConditionTrue
		})
		c.s.WasSpread = slices.ContainsFunc(etcd.Value.Status.Conditions, func(c operatorv1.OperatorCondition) bool {
			return c.Type == ZoneCondition && (c.Status == operatorv1.ConditionTrue || c.Reason == SpreadReason)
		})
	}
	c.s.Desired, c.s.Grown = facts.NewView(&c.s).Size()
	c.memory.grown = c.s.Grown
}

// convertDesired: rule R1. What cannot be read keeps the value of the pass before.
func (c *conversion) convertDesired() {
	var sources replicas.Sources
	unreadable := len(c.problems)
	if c.Objects.Etcd.Exists.Holds() {
		spec := c.Objects.Etcd.Value.Spec
		observed, err := replicas.ParseObservedConfig(spec.ObservedConfig.Raw)
		c.report(err)
		sources.Observed = observed
		overrides, err := replicas.ParseOverrides(spec.UnsupportedConfigOverrides.Raw)
		c.report(err)
		sources.Override, c.s.UnsafeNonHA = overrides.Replicas, overrides.UnsafeNonHA
	}
	switch set := c.Objects.ControlPlaneMachineSet; set.Exists {
	case facts.False:
		sources.Set = replicas.NoMachineSet()
	case facts.True:
		parsed, err := replicas.ParseMachineSet(string(set.Value.Spec.State), set.Value.Spec.Replicas)
		c.report(err)
		sources.Set = parsed
	}
	sources = sources.OrLast(c.memory.sources)
	c.memory.sources = sources
	desired, err := sources.Desired()
	c.s.Desired = desired
	if c.memory.clock != nil && len(c.problems) == unreadable {
		// It speaks of all passes so far; and after another error it would say once more what that one said.
		c.report(err)
	}
}
