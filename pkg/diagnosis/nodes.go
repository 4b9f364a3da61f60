package diagnosis

import (
	"cmp"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

func duplicateNames(c *cluster) (found []Finding) {
	for _, m := range c.members {
		same := slices.DeleteFunc(slices.Clone(c.members), func(o *member) bool { return o.Name != m.Name })
		if m.Name == "" || len(same) < 2 || same[0] != m {
			continue
		}
		f := Finding{
			Code: "DuplicateMemberName", Severity: Critical, Members: []string{m.Name},
			Message: fmt.Sprintf("%d members are named %s", len(same), m.Name),
			Remedy:  "go by ID, not by name: " + c.against(nil, "etcdctl endpoint status --cluster -w table") + " shows which of them runs",
		}
		for _, o := range same {
			f.Evidence = append(f.Evidence, c.cite(SourceMemberList, "member %x at %s", o.ID, and(o.PeerURLs)))
		}
		found = append(found, f)
	}
	return found
}

func duplicateAddresses(c *cluster) (found []Finding) {
	for i := range c.Nodes {
		for _, address := range addresses(&c.Nodes[i]) {
			owners := c.nodesAt(address)
			if len(owners) < 2 || slices.ContainsFunc(c.Nodes[:i], func(n corev1.Node) bool { return slices.Contains(owners, n.Name) }) {
				continue
			}
			found = append(found, Finding{
				Code: "DuplicateNodeAddress", Severity: Warning, Members: owners,
				Message:  "Nodes " + and(owners) + " have the same address, " + address,
				Evidence: []Citation{c.cite(SourceNodes, "InternalIP %s is in the status of %s", address, and(owners))},
				Remedy:   "find out which host has the address, and whether one host is registered under two names; delete nothing until then",
			})
		}
	}
	return found
}

// movedAddresses finds members whose peer address is not one of their Node.
func movedAddresses(c *cluster) (found []Finding) {
	for _, m := range c.members {
		if m.Name == "" || m.Name == "etcd-bootstrap" || len(m.PeerURLs) == 0 || !c.read(SourceNodes) {
			continue
		}
		address, node := host(m.PeerURLs[0]), c.node(m.node)
		owners := c.nodesAt(address)
		if _, err := netip.ParseAddr(address); slices.Contains(owners, m.node) || err != nil && len(owners) == 0 {
			continue
		}
		f := Finding{
			Code: "AddressMoved", Severity: Critical, Members: []string{m.name},
			Evidence: []Citation{c.cite(SourceMemberList, "%s has the peer URL %s", m.name, m.PeerURLs[0])},
			Remedy:   c.followAddress(m, node),
		}
		switch {
		case node == nil && len(owners) == 0:
			f.Code, f.Severity, f.Message = "MemberWithoutNode", Warning, "member "+m.name+" has no Node"
			f.Remedy = "if its host runs, restart the kubelet there to register the Node again"
		case node == nil || len(addresses(node)) == 0:
			continue
		case len(owners) == 0 || m.State != facts.OwnerAmbiguous:
			f.Message = fmt.Sprintf("member %s has the peer address %s, but its Node has %s", m.name, address, and(addresses(node)))
		default:
			f.Message = fmt.Sprintf("the owner of member %s is ambiguous: by name it is %s, but its address %s has moved to %s",
				m.name, c.owner(m.node), address, c.owner(owners[0]))
			if c.hostsVoter(owners[0]) {
				f.Message += ", which has a member of its own"
			}
		}
		if len(owners) > 0 {
			f.Evidence = append(f.Evidence, c.cite(SourceNodes, "InternalIP %s is in the status of %s", address, and(owners)))
		}
		found = append(found, f)
	}
	return found
}

func (c *cluster) followAddress(m *member, node *corev1.Node) string {
	if c.Stock {
		return "delete nothing yet. The stock operator does not follow a new address: give the host its old one back, or see " +
			c.manual("", replaceMember)
	}
	if m.Learner {
		return "delete nothing. With quorum the operator adds the learner again. Do not update its peer URL: " +
			"etcd before 3.6.12 would list it as a voter that has no vote"
	}
	address := "ADDRESS"
	if all := addresses(cmp.Or(node, &corev1.Node{})); len(all) == 1 {
		address = all[0]
	}
	return "delete nothing. With quorum the operator updates the peer URL; see docs/replace-machine.md#new-address. To do it by hand, run " +
		c.against(nil, "etcdctl member update "+hex(m.ID)+" --peer-urls="+urlArgument("https://"+net.JoinHostPort(address, "2380")))
}

// kubeletCertificates finds NotReady Nodes whose kubelets wait for a certificate, as after a long shutdown.
func kubeletCertificates(c *cluster) []Finding {
	f := Finding{Code: "KubeletCertificates", Severity: Warning}
	for i := range c.Nodes {
		node := c.Nodes[i].Name
		for _, csr := range c.PendingCSRs {
			if cmp.Or(csr.Node, node) != node || c.notReady(node) == nil || c.plannedWork(node) != "" || c.joins(node) {
				continue
			}
			f.Members = distinct(append(f.Members, node))
			if citation := (Citation{csr.File, csr.Name + " is pending"}); len(f.Evidence) < maxCitations && !slices.Contains(f.Evidence, citation) {
				f.Evidence = append(f.Evidence, citation)
			}
		}
	}
	f.Message = "the kubelet certificates of " + and(f.Members) + " have probably expired: the Nodes are NotReady, and CSRs of kubelets are pending"
	f.Remedy = "list the requests with `oc get csr`, check that they are from your nodes, and approve each with `oc adm certificate approve NAME`. " +
		"Then do the same for the serving requests that follow"
	return f.ifAnyMember()
}

const checkHostName = "check whether the host has lost its name, and approve no CSR for a wrong one: `{host} hostnamectl`. " +
	"If it has not, " + readKubeletLog

// csrUnderOtherName is a clause about a CSR that may be from the silent kubelet of a node; empty if there is none.
func (c *cluster) csrUnderOtherName(node string) string {
	csr := facts.Find(c.PendingCSRs, func(csr CSR) bool { return c.nodeGone(csr.Node) })
	if csr == nil || c.notReady(node).Status != corev1.ConditionUnknown ||
		slices.ContainsFunc(c.known.Machines, func(m facts.Machine) bool { return m.NodeRef == "" }) {
		return ""
	}
	return ", and a CSR of unknown node " + csr.Node + " is pending"
}

func (c *cluster) owner(node string) string {
	if machine, _ := c.machineOf(node); machine != "" {
		return "Node " + node + " (Machine " + machine + ")"
	}
	return "Node " + node
}

func checkNode(node string) string {
	return "check the host and its kubelet: `oc describe node " + argument(node) + "`"
}

func nodeConditions(c *cluster) (found []Finding) {
	pressures := []corev1.NodeConditionType{corev1.NodeDiskPressure, corev1.NodeMemoryPressure, corev1.NodePIDPressure}
	for i := range c.Nodes {
		n := &c.Nodes[i]
		for _, k := range n.Status.Conditions {
			f := Finding{
				Severity: Warning, Members: []string{n.Name}, Remedy: checkNode(n.Name),
				Evidence: []Citation{c.cite(SourceNodes, "%s",
					words(": ", n.Name, fmt.Sprintf("%s=%s%s", k.Type, k.Status, since(k.LastTransitionTime.Time)), k.Message))},
			}
			switch {
			case k.Type == corev1.NodeReady && k.Status != corev1.ConditionTrue:
				f.Code, f.Message = "NodeNotReady", "control-plane Node "+n.Name+" is NotReady"
				if csr := c.csrUnderOtherName(n.Name); csr != "" {
					f.Message, f.Remedy = f.Message+csr, c.fill(checkHostName, n.Name)
				} else if k.Message != "" {
					f.Message += ": " + quote(k.Message)
				}
				if c.plannedWork(n.Name) != "" || c.joins(n.Name) {
					f.Severity = Info
				}
			case slices.Contains(pressures, k.Type) && k.Status == corev1.ConditionTrue:
				f.Subject = string(k.Type)
				f.Code, f.Message = "NodePressure", fmt.Sprintf("control-plane Node %s has %s", n.Name, k.Type)
			default:
				continue
			}
			found = append(found, f)
		}
	}
	return found
}

// nodeCount allows for a replacement, which adds one Node for up to a day, or one for each Machine that is being deleted.
func nodeCount(c *cluster) []Finding {
	if c.desired() == 0 || len(c.Nodes) <= c.desired() {
		return nil
	}
	var all, workers, withoutMachine []string
	usesMachines := slices.ContainsFunc(c.known.Machines, func(m facts.Machine) bool { return m.NodeRef != "" })
	surplus, replacing := len(c.Nodes)-c.desired(), false
	for i := range c.Nodes {
		n := &c.Nodes[i]
		all, replacing = append(all, n.Name), replacing || c.within(recurring, n.CreationTimestamp.Time)
		if _, is := n.Labels["node-role.kubernetes.io/worker"]; is {
			workers = append(workers, n.Name)
		}
		if machine, deleting := c.machineOf(n.Name); deleting {
			surplus, replacing = surplus-1, true
		} else if machine == "" && usesMachines && !c.within(restartTimeout, n.CreationTimestamp.Time) {
			withoutMachine = append(withoutMachine, n.Name)
		}
	}
	slices.Sort(all)
	f := Finding{
		Code: "TooManyControlPlaneNodes", Severity: Warning,
		Message: fmt.Sprintf("there are %d control-plane Nodes where %d are desired", len(all), c.desired()),
		Evidence: []Citation{c.cite(SourceNodes,
			"%s have the label node-role.kubernetes.io/master or node-role.kubernetes.io/control-plane", and(all))},
		Remedy: "every Node with that label can get an etcd member. If it is on a worker by mistake, take it off while that Node hosts no member",
	}
	if some := func(nodes []string) bool { return len(nodes) > 0 && len(nodes) < len(all) }; some(workers) {
		f.Members = workers
		f.Evidence = append(f.Evidence, c.cite(SourceNodes, "also labelled as workers: %s", and(workers)))
	} else if some(withoutMachine) {
		f.Members = withoutMachine
		f.Evidence = append(f.Evidence, c.cite(SourceNodes, "without a control-plane Machine: %s", and(withoutMachine)))
	} else if surplus <= 1 && replacing {
		f.Severity, f.Remedy = Info, "nothing, if a control-plane node is being replaced"
	}
	return []Finding{f}
}

func crashLooping(s *corev1.ContainerStatus) bool {
	return observe.StuckReason(s) == "CrashLoopBackOff"
}

func (c *cluster) crashLoops(node string) bool { return crashLooping(c.etcdOn(node)) }

// lastExit returns how a container last exited, and when; the time is zero if it is not recorded.
func lastExit(s *corev1.ContainerStatus) (*corev1.ContainerStateTerminated, time.Time) {
	exit := cmp.Or(s.State.Terminated, s.LastTerminationState.Terminated, &corev1.ContainerStateTerminated{})
	if exit.FinishedAt.IsZero() && s.State.Running != nil {
		return exit, s.State.Running.StartedAt.Time
	}
	return exit, exit.FinishedAt.Time
}

// nodeGone reports whether it is known that no Node has a name.
func (c *cluster) nodeGone(node string) bool {
	return node != "" && c.read(SourceNodes) && c.node(node) == nil
}

// removed reports whether a node has neither a Node nor a voter any more. Its pods and Secrets can outlast it.
func (c *cluster) removed(node string) bool {
	return c.read(SourceNodes) && c.listed && c.node(node) == nil && !c.hostsVoter(node)
}

// restarts gives one finding for each pod, about its worst container. A reboot restarts every container once.
func restarts(c *cluster) (found []Finding) {
	for _, pod := range c.etcdPods() {
		var worst Finding
		node := pod.Spec.NodeName
		if c.removed(node) || c.replaced(node) {
			continue
		}
		for _, s := range slices.Concat(pod.Status.ContainerStatuses, pod.Status.InitContainerStatuses) {
			f := c.restart(pod, &s)
			if f.Code == "" {
				continue
			}
			if f.Code != "OOMKilled" && c.joins(node) && c.changing() {
				// etcd exits on a new node until its member has been added.
				f.Severity = Info
			}
			if worst.Code == "" || f.Severity == Warning && worst.Severity == Info || f.Severity == worst.Severity && s.Name == "etcd" {
				worst = f
			}
		}
		if worst.Code != "" {
			found = append(found, worst)
		}
	}
	return found
}

func (c *cluster) restart(pod *corev1.Pod, s *corev1.ContainerStatus) Finding {
	exit, at := lastExit(s)
	what, times := "container "+s.Name+" of pod "+pod.Name, count(int(s.RestartCount), "restart", "restarts")
	f := Finding{Severity: Info, Members: []string{pod.Spec.NodeName}, Remedy: c.logsOf(pod.Spec.NodeName, s.Name)}
	if s.Name != "etcd" || c.logOf(pod.Spec.NodeName) == nil {
		f.Remedy += ", also with --previous"
	}
	now := c.current(at)
	switch {
	case exit.Reason == "OOMKilled":
		f.Code, f.Message = "OOMKilled", what+" was killed for lack of memory"
		f.Remedy = "check what uses the node's memory (`oc adm top node`), and give the control plane more"
		now = now || crashLooping(s) || s.RestartCount >= manyRestarts && c.within(recurring, at)
	case crashLooping(s):
		f.Code, f.Message, now = "CrashLoop", what+" keeps crashing", true
	case s.RestartCount > 0:
		// The count covers the pod's whole life, so it takes a short last run to show that restarts are frequent.
		f.Code, f.Message = "Restarted", what+" has had "+times
		short := exit.StartedAt.IsZero() || at.Sub(exit.StartedAt.Time) < recent
		now = now && s.RestartCount >= manyRestarts && short && c.plannedWork(pod.Spec.NodeName) == ""
	default:
		return Finding{}
	}
	if now {
		f.Severity = Warning
		// Why etcd itself is down has a finding of its own.
		if said := c.containerSays(pod, s).Text; said != "" && c.exitOf(pod.Spec.NodeName) == nil {
			f.Message += ": " + quote(said)
		}
	} else if !c.current(at) {
		f.Message, f.Remedy = "in the past: "+f.Message, noActionNow
	}
	if !at.IsZero() {
		times += ", the last at " + stamp(at)
	}
	if exit.Reason != "" {
		times += fmt.Sprintf(" (%s, exit code %d)", exit.Reason, exit.ExitCode)
	}
	f.Evidence = []Citation{c.cite(SourcePods, "%s", words(": ", pod.Name, times, observe.ExitMessage(exit)))}
	return f
}
