package observe

import (
	"net/netip"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const (
	etcdContainer = "etcd"
	appLabel      = "app"
	appEtcd       = "etcd"
	appGuard      = "guard"
	appInstaller  = "installer"
	revisionLabel = "revision"
	arbiterLabel  = "node-role.kubernetes.io/arbiter"
)

// ControlPlaneLabels are the labels that make a Node one of the control plane, whatever their value (rule R11).
var ControlPlaneLabels = []string{"node-role.kubernetes.io/master", "node-role.kubernetes.io/control-plane", arbiterLabel}

// IsControlPlaneNode reports whether a Node with these labels is of the control plane.
func IsControlPlaneNode(labels map[string]string) bool {
	return slices.ContainsFunc(ControlPlaneLabels, func(l string) bool {
		_, has := labels[l]
		return has
	})
}

// convertNodes takes the control-plane Nodes, and whatever else a member, a Machine or an API server refers to by name.
func (c *conversion) convertNodes() {
	list := c.Objects.Nodes
	c.s.NodeList = list.Complete
	have := map[string]bool{}
	for i := range list.Items {
		if IsControlPlaneNode(list.Items[i].Labels) {
			have[list.Items[i].Name] = true
			c.s.Nodes = append(c.s.Nodes, c.convertNode(&list.Items[i]))
		}
	}
	others := map[string]*corev1.Node{}
	for _, items := range [][]corev1.Node{list.Items, c.Objects.OtherNodes.Items} {
		for i := range items {
			others[items[i].Name] = &items[i]
		}
	}
	for _, name := range NamedNodes(c.Objects, c.Etcd) {
		switch node := others[string(name)]; {
		case have[string(name)]:
		case node != nil:
			c.s.Nodes = append(c.s.Nodes, c.convertNode(node))
		case c.allNodesKnown() || slices.Contains(c.Objects.GoneNodes, name):
			c.s.Nodes = append(c.s.Nodes, facts.Node{Name: name, Present: facts.False})
		}
	}
}

func (c *conversion) allNodesKnown() bool {
	return c.Objects.Nodes.Complete.Holds() && c.Objects.OtherNodes.Complete.Holds()
}

func (c *conversion) convertNode(from *corev1.Node) facts.Node {
	n := facts.Node{
		Name:         facts.NodeName(from.Name),
		Present:      facts.True,
		ControlPlane: IsControlPlaneNode(from.Labels),
		Arbiter:      metav1.HasLabel(from.ObjectMeta, arbiterLabel),
		Zone:         from.Labels[corev1.LabelTopologyZone],
		Cordoned:     from.Spec.Unschedulable,
		Updating:     IsUpdating(from),
		Hold:         HoldOf(facts.NodeName(from.Name), from.Annotations, c.At),
		Deleting:     from.DeletionTimestamp != nil,
		Ready:        nodeReady(from),
		Etcd:         c.etcdPod(from.Name),
	}
	n.Addresses, n.AddressUnreadable = c.addresses("Node "+from.Name, from.Status.Addresses)
	n.PeerAddress = c.peerAddress(n.Addresses)
	return n
}

// nodeReady is also false if the node's controller has not heard from its kubelet (status Unknown). It is unknown if the status is
// none of the three valid values, or if conditions contradict each other (invariant I4).
func nodeReady(node *corev1.Node) facts.Fact {
	var reported []facts.Fact
	for _, condition := range node.Status.Conditions {
		switch {
		case condition.Type != corev1.NodeReady:
		case condition.Status == corev1.ConditionUnknown:
			reported = append(reported, facts.False)
		default:
			reported = append(reported, factOf(condition.Status))
		}
	}
	return agreed(reported)
}

// agreed is what all say; nobody, or several who contradict each other, say nothing.
func agreed(reported []facts.Fact) facts.Fact {
	if reported = slices.Compact(reported); len(reported) == 1 {
		return reported[0]
	}
	return facts.Unknown
}

func (c *conversion) peerAddress(addresses []netip.Addr) netip.Addr {
	if !c.Objects.Network.Exists.Holds() {
		return netip.Addr{}
	}
	addr, err := facts.PeerAddressOfFamily(addresses, c.Objects.Network.Value.Status.ServiceNetwork)
	c.report(err)
	return addr
}

// etcdPod reads the mirror pod of a node's etcd. What its kubelet has not reported yet is unknown.
func (c *conversion) etcdPod(node string) facts.EtcdPod {
	pods := c.Objects.Pods
	i := slices.IndexFunc(pods.Items, func(p corev1.Pod) bool { return p.Name == "etcd-"+node && p.Labels[appLabel] == appEtcd })
	if i < 0 {
		if !pods.Complete.Holds() {
			return facts.EtcdPod{}
		}
		return facts.EtcdPod{Present: facts.False, ContainerRunning: facts.False, ContainerReady: facts.False, Ready: facts.False}
	}
	pod := facts.EtcdPod{Present: facts.True, Ready: PodReady(&pods.Items[i])}
	if revision, err := strconv.Atoi(pods.Items[i].Labels[revisionLabel]); err == nil && revision > 0 {
		pod.Revision = revision
	}
	pod.DataOf = c.Etcd.Hosts[facts.NodeName(node)].Status.DataOf(c.s.ClusterID)
	convertCause(&pod, &corev1.ContainerStatus{}, c.Etcd.Hosts[facts.NodeName(node)].Status)
	for _, status := range pods.Items[i].Status.ContainerStatuses {
		if status.Name == etcdContainer {
			if status.State != (corev1.ContainerState{}) {
				pod.ContainerRunning = facts.Known(status.State.Running != nil)
			}
			pod.ContainerReady = facts.Known(status.Ready)
			convertCause(&pod, &status, c.Etcd.Hosts[facts.NodeName(node)].Status)
		}
	}
	return pod
}

// PodReady is what a pod's condition Ready says.
func PodReady(pod *corev1.Pod) facts.Fact {
	var reported []facts.Fact
	for _, condition := range pod.Status.Conditions {
		if condition.Type == corev1.PodReady {
			reported = append(reported, factOf(condition.Status))
		}
	}
	return agreed(reported)
}

// claimAddresses records for each member whether any Node or Machine has one of its addresses (rules R6.4, R6.5). "No" needs
// complete lists whose every address could be read, and with a Machine API that works, or may work, those of the Machines
// as well.
func (c *conversion) claimAddresses() {
	var byNodes, byMachines claims
	for _, n := range slices.Concat(c.Objects.Nodes.Items, c.Objects.OtherNodes.Items) {
		byNodes.add(c.addresses("Node "+n.Name, n.Status.Addresses))
	}
	for _, m := range slices.Concat(c.Objects.Machines.Items, c.Objects.OtherMachines.Items, c.Objects.clusterAPIMachines()) {
		byMachines.add(c.machineAddresses(&m))
	}
	allNodes := !byNodes.unreadable && c.allNodesKnown()
	allMachines := c.s.MachineAPI.Fails() ||
		!byMachines.unreadable && c.s.MachineAPI.Holds() && c.s.MachineList.Holds() &&
			(c.Objects.OtherMachines.Complete.Holds() || c.Objects.Machines.Complete.Fails())
	for i := range c.s.Members {
		m := &c.s.Members[i]
		switch {
		case len(m.PeerAddresses) == 0:
		case facts.Share(m.PeerAddresses, byNodes.addresses) || !c.s.MachineAPI.Fails() && facts.Share(m.PeerAddresses, byMachines.addresses):
			m.AddressClaimed = facts.True
		case allNodes && allMachines:
			m.AddressClaimed = facts.False
			m.UnclaimedFor = c.memory.lasting(unclaimed, m.ID)
		}
	}
}

// claims are the addresses of all objects of a kind, and whether any could not be read.
type claims struct {
	addresses  []netip.Addr
	unreadable bool
}

func (c *claims) add(addresses []netip.Addr, unreadable bool) {
	c.addresses = append(c.addresses, addresses...)
	c.unreadable = c.unreadable || unreadable
}

// IsUpdating reports whether the machine config operator is changing a Node, or has failed to.
func IsUpdating(n *corev1.Node) bool {
	said := func(key string) string { return n.Annotations["machineconfiguration.openshift.io/"+key] }
	return said("state") != "" && said("state") != "Done" || said("currentConfig") != said("desiredConfig")
}
