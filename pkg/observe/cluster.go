package observe

import (
	"fmt"
	"maps"
	"net/netip"
	"slices"

	configv1 "github.com/openshift/api/config/v1"
	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// Names of conditions, versions and keys, all from docs/names of the cluster.
const (
	externalEtcdCondition = "ExternalEtcdHasCompletedTransition"
	operatorVersionName   = "operator"
	bootstrapStatusKey    = "status"
	bootstrapComplete     = "complete"
	// hostJoins is an annotation of ConfigMap etcd-endpoints, which the installer makes.
	hostJoins = "openshift.io/delayed-bootstrap"
)

// convertCluster reads what holds for the cluster as a whole.
func (c *conversion) convertCluster() {
	c.s.ObservedAt = c.At
	c.s.Topology = c.topology()
	c.s.ExternalEtcd = c.externalEtcd()
	c.s.BootstrapComplete = c.bootstrapComplete()
	c.s.VersionCurrent = c.versionCurrent()
	c.convertEndpoints()
}

// topology is unknown for any word that R11 does not name.
func (c *conversion) topology() facts.Topology {
	if !c.Objects.Infrastructure.Exists.Holds() {
		return facts.TopologyUnknown
	}
	value := facts.Topology(c.Objects.Infrastructure.Value.Status.ControlPlaneTopology)
	switch value {
	case facts.HighlyAvailable, facts.HighlyAvailableArbiter, facts.DualReplica, facts.SingleReplica:
		return value
	}
	c.report(&facts.InputError{
		Object: "Infrastructure cluster", Field: "status.controlPlaneTopology", Value: string(value),
		Problem: "is not a known topology",
		Remedy:  "check why it is not HighlyAvailable, HighlyAvailableArbiter, DualReplica or SingleReplica",
	})
	return facts.TopologyUnknown
}

// externalEtcd: the condition appears with the transition, so a status that was written without it says no. A status
// that nobody has written says nothing (rule R11: an unreadable status removes nothing).
func (c *conversion) externalEtcd() facts.Fact {
	if c.s.Topology != facts.DualReplica || !c.Objects.Etcd.Exists.Holds() {
		return facts.Unknown
	}
	conditions := c.Objects.Etcd.Value.Status.Conditions
	for _, condition := range conditions {
		if condition.Type == externalEtcdCondition {
			return factOf(condition.Status)
		}
	}
	if len(conditions) == 0 {
		return facts.Unknown
	}
	return facts.False
}

// factOf returns what the status of a condition says.
func factOf[Status ~string](status Status) facts.Fact {
	switch status {
	case "True":
		return facts.True
	case "False":
		return facts.False
	}
	return facts.Unknown
}

func (c *conversion) bootstrapComplete() facts.Fact {
	if !c.Objects.Bootstrap.Exists.Holds() {
		return c.Objects.Bootstrap.Exists
	}
	return facts.Known(c.Objects.Bootstrap.Value.Data[bootstrapStatusKey] == bootstrapComplete)
}

// versionCurrent: rule R7.5. A ClusterOperator that is absent, or reports no version yet, reports none that is ours.
func (c *conversion) versionCurrent() facts.Fact {
	if c.OperatorVersion == "" {
		return facts.Unknown
	}
	if !c.Objects.ClusterOperator.Exists.Holds() {
		return c.Objects.ClusterOperator.Exists
	}
	return facts.Known(slices.ContainsFunc(c.Objects.ClusterOperator.Value.Status.Versions, func(v configv1.OperandVersion) bool {
		return v.Name == operatorVersionName && v.Version == c.OperatorVersion
	}))
}

// convertEndpoints: one value that is no address makes the whole ConfigMap unusable, since it is compared as a set
// (rule R6.2).
func (c *conversion) convertEndpoints() {
	c.s.EndpointsKnown = c.Objects.Endpoints.Exists
	if !c.s.EndpointsKnown.Holds() {
		return
	}
	_, c.s.BootstrapHostJoins = c.Objects.Endpoints.Value.Annotations[hostJoins]
	data := c.Objects.Endpoints.Value.Data
	for _, key := range slices.Sorted(maps.Keys(data)) {
		addr, err := facts.ParseAddress("ConfigMap etcd-endpoints in openshift-etcd", "data."+key, data[key])
		if err != nil {
			c.report(err)
			c.s.EndpointsKnown = facts.False
			continue
		}
		c.s.Endpoints = append(c.s.Endpoints, addr)
	}
}

// machineAddresses leaves out network ports that are not in use. The bare-metal provider lists each port of a host, with
// an empty address or a link-local one that has the port's name as its zone. No member can have those.
func (c *conversion) machineAddresses(m *machinev1beta1.Machine) (parsed []netip.Addr, unreadable bool) {
	all := slices.Clone(m.Status.Addresses)
	for i, a := range all {
		if addr, _ := netip.ParseAddr(a.Address); a.Address == "" || addr.Zone() != "" && addr.IsLinkLocalUnicast() {
			// It stays in the list, so that errors have the right index.
			all[i].Type = ""
		}
	}
	return c.addresses("Machine "+m.Name, all)
}

// addresses parses the InternalIPs; what cannot be parsed is reported and left out, and then unreadable is true.
func (c *conversion) addresses(object string, all []corev1.NodeAddress) (parsed []netip.Addr, unreadable bool) {
	for i, a := range all {
		if a.Type != corev1.NodeInternalIP {
			continue
		}
		addr, err := facts.ParseAddress(object, fmt.Sprintf("status.addresses[%d]", i), a.Address)
		if err != nil {
			c.report(err)
			unreadable = true
		} else if !slices.Contains(parsed, addr) {
			parsed = append(parsed, addr)
		}
	}
	return parsed, unreadable
}
