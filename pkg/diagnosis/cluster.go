package diagnosis

import (
	"cmp"
	"fmt"
	"net/netip"
	"regexp"
	"slices"
	"time"

	configv1 "github.com/openshift/api/config/v1"
	machinev1 "github.com/openshift/api/machine/v1"
	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/etcdctl"
)

const (
	// recent is how long trouble counts as current.
	recent = time.Hour
	// recurring is how far back trouble counts that keeps coming back.
	recurring = 24 * time.Hour
	// restartTimeout is how long a planned restart or reboot may keep a member away.
	restartTimeout = 30 * time.Minute
	// joinTimeout is how long a node may take to become a voter.
	joinTimeout = 30 * time.Minute
)

// cluster is the facts and the evidence, joined for each member.
type cluster struct {
	Evidence
	objects
	// known says who the members are, whether they are healthy and who owns them, as it does for the decisions.
	known *facts.View
	// id is the cluster of the member list, or else the one that most endpoints belong to.
	id uint64
	// listed says that the member list is known. Otherwise there is one member for each endpoint.
	listed  bool
	members []*member
	// dialled names members without a member list. A dead host has no status and no log that would have its ID.
	dialled map[uint64]string
	// reported are the operator's links that nothing contradicts.
	reported []facts.Link
	// timed says that the time of the gather is recorded.
	timed    bool
	exits    []exit
	troubles []trouble
	// conditions are those that report a problem, causes first.
	conditions []condition
	// findings are set once all checks have run.
	findings []Finding
}

// objects are those of which findings quote more than the facts have. One that was not read is empty.
type objects struct {
	ClusterOperator *configv1.ClusterOperator
	Etcd            *operatorv1.Etcd
	// Nodes are those of the control plane, and Pods those of openshift-etcd.
	Nodes, OtherNodes []corev1.Node
	Pods              []corev1.Pod
	// Machines are those of the control plane, by name.
	Machines       map[string]machinev1beta1.Machine
	MachineSet     observe.Object[machinev1.ControlPlaneMachineSet]
	ClusterVersion *configv1.ClusterVersion
	Upgrading      bool
}

type member struct {
	Member
	facts.Owner
	// name is what findings call it. node is the name of its Node, which need not exist.
	name, node string
	probe      observe.Probe
	// health and status are its rows, which findings quote.
	health *Health
	status *Status
	state  state
	// unhealthy is also true of a member that answers but does not count, such as one with the CORRUPT alarm. votes is true
	// of one that is known to be healthy, and of one that has moved: it still votes over the connections that it has opened.
	unhealthy, votes bool
	// falseVoter: it counts as a learner, although the list has it as a voter.
	falseVoter bool
	// weakness is why it cannot carry the quorum, if that is worth a report.
	weakness facts.Weakness
}

func (m *member) leaderless() bool { return m.status != nil && m.status.Leader == 0 }

type state int

const (
	notAsked state = iota
	answers
	fails
)

func newCluster(e Evidence, seen *observe.Observation) *cluster {
	o := &seen.Objects
	c := &cluster{Evidence: e, id: e.ClusterID, known: facts.NewView(&seen.Snapshot), listed: seen.Snapshot.MemberList.Holds()}
	c.objects = objects{
		ClusterOperator: cmp.Or(o.ClusterOperator.Value, &configv1.ClusterOperator{}), Etcd: cmp.Or(o.Etcd.Value, &operatorv1.Etcd{}),
		ClusterVersion: cmp.Or(o.ClusterVersion.Value, &configv1.ClusterVersion{}), Upgrading: o.Upgrading(),
		Nodes: o.Nodes.Items, OtherNodes: o.OtherNodes.Items, Pods: o.Pods.Items,
		Machines: map[string]machinev1beta1.Machine{}, MachineSet: o.ControlPlaneMachineSet,
	}
	for _, m := range o.ControlPlaneMachines() {
		c.Machines[m.Name] = m
	}
	// A row without any ID is no answer of etcd.
	c.Statuses = slices.DeleteFunc(slices.Clone(e.Statuses), func(s Status) bool { return s.ClusterID|s.MemberID == 0 })
	if c.timed = !c.At.IsZero(); !c.timed {
		if c.At = c.newestTime(); !c.At.IsZero() {
			c.Notes = append(slices.Clone(c.Notes), "The time of the gather is not recorded. The newest time in its logs and Nodes, "+
				stamp(c.At)+", is used instead.")
		}
	}
	if c.listed {
		c.addMembers(seen.Etcd.Probes)
	} else {
		c.addEndpoints()
		c.dialled = c.findDialled()
	}
	slices.SortStableFunc(c.members, func(a, b *member) int { return cmp.Compare(a.name, b.name) })
	c.conditions = c.readConditions()
	c.exits = c.findExits()
	for _, l := range c.Logs {
		c.troubles = append(c.troubles, c.troublesIn(l)...)
	}
	c.judgeLinks()
	return c
}

// newestTime is close to the time of the gather, because a kubelet reports every five minutes.
func (c *cluster) newestTime() time.Time {
	var newest time.Time
	for _, l := range c.Logs {
		newest = Later(newest, l.To)
	}
	for i := range c.Nodes {
		for _, k := range c.Nodes[i].Status.Conditions {
			newest = Later(newest, Later(k.LastHeartbeatTime.Time, k.LastTransitionTime.Time))
		}
	}
	return newest
}

func (c *cluster) addMembers(probes []observe.Probe) {
	for _, known := range c.known.SortedMembers {
		m := &member{
			Member: Member{ID: uint64(known.ID), Name: known.Name, PeerURLs: known.PeerURLs, Learner: known.Learner},
			// The pod has the member's name, also while its owner is unknown or ambiguous.
			Owner: known.Owner, node: cmp.Or(string(known.NodeName), known.Name), unhealthy: known.CountsAs() == facts.Unhealthy,
			falseVoter: known.FalseVoter, weakness: c.known.Fault(known),
			votes: known.IsHealthy() || known.Unreachable && known.Health == facts.Healthy && known.Corrupt.Fails(),
		}
		m.ClientURLs = facts.First(c.Members, func(row Member) bool { return row.ID == m.ID }).ClientURLs
		m.probe = facts.First(probes, func(p observe.Probe) bool { return p.Member == known.ID })
		if m.probe.Served == facts.Unknown {
			// No decision rests on the rows of a damaged file, but they are still worth a finding.
			m.probe = c.Probe(m.Member)
		}
		m.health, m.status = c.RowsOf(m.Member)
		c.add(m)
	}
}

// addEndpoints lets each endpoint stand for a member. There are no facts about them, so no decision can disagree.
func (c *cluster) addEndpoints() {
	var endpoints []string
	for _, h := range c.Health {
		endpoints = append(endpoints, h.Endpoint)
	}
	votes := map[uint64]int{}
	for _, s := range c.Statuses {
		endpoints = append(endpoints, s.Endpoint)
		if votes[s.ClusterID]++; votes[s.ClusterID] > votes[c.id] {
			c.id = s.ClusterID
		}
	}
	rows := etcdctl.Output{ClusterID: c.id, Health: c.Health, Statuses: c.Statuses}
	for _, endpoint := range endpoints {
		if c.hasMemberAt(endpoint) {
			continue
		}
		m := &member{Member: Member{ClientURLs: []string{endpoint}}}
		if m.health, m.status = rows.RowsOf(m.Member); m.status != nil {
			m.ID, m.Learner = m.status.MemberID, m.status.Learner
		}
		m.Learner = m.Learner || m.health != nil && m.health.OfLearner()
		if nodes := c.nodesAt(host(endpoint)); len(nodes) == 1 {
			m.node = nodes[0]
		} else if l := c.logWithID(m.ID); l != nil {
			m.node = l.Member
		}
		m.probe = rows.Probe(m.Member)
		c.add(m)
	}
}

// add names a member, and says whether it answers. That is less than being healthy, which also needs its alarms.
func (c *cluster) add(m *member) {
	address := hex(m.ID)
	if urls := slices.Concat(m.PeerURLs, m.ClientURLs); len(urls) > 0 {
		address = host(urls[0])
	}
	m.name = cmp.Or(m.Name, m.node, address)
	switch p := m.probe; {
	case p.Served.Holds(), len(alarmsIn(p.Error)) > 0:
		m.state = answers
	case p.Served.Fails(), c.listed && m.Name == "" && len(m.ClientURLs) == 0, p.Status != nil && p.Status.Leader == 0:
		m.state = fails
	case p.Status != nil && m.health == nil:
		m.state = answers
	}
	m.unhealthy = m.unhealthy || m.state == fails
	c.members = append(c.members, m)
}

func (c *cluster) hasMemberAt(endpoint string) bool {
	return slices.ContainsFunc(c.members, func(m *member) bool { return m.Serves(endpoint) })
}

func (c *cluster) memberWithID(id uint64) *member {
	return facts.First(c.members, func(m *member) bool { return m.ID == id && id != 0 })
}

// memberOn returns the member of a node, or nil.
func (c *cluster) memberOn(node string) *member {
	return facts.First(c.members, func(m *member) bool { return node != "" && (m.node == node || m.name == node) })
}

func (c *cluster) logOf(node string) *Log {
	return facts.First(c.Logs, func(l *Log) bool { return l.Member == node })
}

func (c *cluster) logWithID(id uint64) *Log {
	return facts.First(c.Logs, func(l *Log) bool { return l.ID == id && id != 0 })
}

// nameOf names the member with an ID; it is empty for 0.
func (c *cluster) nameOf(id uint64) string {
	if m := c.memberWithID(id); m != nil {
		return m.name
	}
	if id == 0 {
		return ""
	}
	return cmp.Or(c.logWithID(id), &Log{Member: cmp.Or(c.dialled[id], "member "+hex(id))}).Member
}

var dialsPeer = regexp.MustCompile(`dial tcp (\S+:2380)`)

// findDialled names peers by the Nodes that have the addresses at which they were not reached.
func (c *cluster) findDialled() map[uint64]string {
	found := map[uint64]string{}
	for _, l := range c.Logs {
		for _, m := range l.newestFirst() {
			if match := dialsPeer.FindStringSubmatch(m.Text); match != nil && found[m.Peer] == "" {
				if nodes := c.nodesAt(host("https://" + match[1])); len(nodes) == 1 {
					found[m.Peer] = nodes[0]
				}
			}
		}
	}
	return found
}

func (c *cluster) fails(node string) bool {
	m := c.memberOn(node)
	return m != nil && m.state == fails
}

// works reports whether the member of a node answers or, if it was not asked, has a pod that is ready.
func (c *cluster) works(node string) bool {
	if m := c.memberOn(node); m != nil && m.state != notAsked {
		return m.state == answers
	}
	return c.notReady(node) == nil && observe.PodReady(c.podOn(node)).Holds()
}

// podOn returns the etcd pod of a node, or an empty one.
func (c *cluster) podOn(node string) *corev1.Pod {
	return cmp.Or(facts.Find(c.Pods, func(p corev1.Pod) bool { return p.Labels["app"] == "etcd" && p.Spec.NodeName == node }), &corev1.Pod{})
}

// etcdOn returns the status of the etcd container on a node, or an empty one.
func (c *cluster) etcdOn(node string) *corev1.ContainerStatus {
	return new(facts.First(c.podOn(node).Status.ContainerStatuses, func(s corev1.ContainerStatus) bool { return s.Name == "etcd" }))
}

// startedAt returns when etcd last started on a node; zero if that is not recorded.
func (c *cluster) startedAt(node string) (at time.Time) {
	if l := c.logOf(node); l != nil {
		at = Later(l.last(Restart, 0), l.last(Serving, 0))
	}
	if running := c.etcdOn(node).State.Running; running != nil {
		at = Later(at, running.StartedAt.Time)
	}
	return at
}

// excused reports whether the member of a node may fail for now, because of planned work or as a new learner.
func (c *cluster) excused(node string) bool {
	m := c.memberOn(node)
	return c.plannedWork(node) != "" || m != nil && m.Learner && (c.within(joinTimeout, c.learnsSince(m)) || c.followTransfer(node) != nil)
}

// voters returns the voting members that are in one of the states, or all of them.
func (c *cluster) voters(states ...state) []*member {
	return slices.DeleteFunc(slices.Clone(c.members), func(m *member) bool {
		return m.Learner || len(states) > 0 && !slices.Contains(states, m.state)
	})
}

func (c *cluster) hostsVoter(node string) bool {
	return slices.ContainsFunc(c.voters(), func(m *member) bool { return m.node == node })
}

// nameAt names an endpoint, also one that the member list lacks.
func (c *cluster) nameAt(s *Status) string {
	if m := facts.First(c.members, func(m *member) bool { return m.status == s }); m != nil {
		return m.name
	}
	return cmp.Or(and(c.nodesAt(host(s.Endpoint))), s.Endpoint)
}

func (c *cluster) node(name string) *corev1.Node {
	named := func(n corev1.Node) bool { return n.Name == name }
	return cmp.Or(facts.Find(c.Nodes, named), facts.Find(c.OtherNodes, named))
}

func (c *cluster) nodesAt(address string) (found []string) {
	for _, nodes := range [][]corev1.Node{c.Nodes, c.OtherNodes} {
		for i := range nodes {
			if slices.Contains(addresses(&nodes[i]), address) {
				found = append(found, nodes[i].Name)
			}
		}
	}
	slices.Sort(found)
	return found
}

func (c *cluster) knownNode(name string) *facts.Node {
	return cmp.Or(c.known.Node(facts.NodeName(name)), &facts.Node{Name: facts.NodeName(name)})
}

// machineOf returns the name of the Machine of a node or of its member, if that is known, and whether it is being deleted.
func (c *cluster) machineOf(node string) (name string, deleting bool) {
	machine, _ := c.known.MachineOfNode(c.knownNode(node))
	if m := facts.First(c.members, func(m *member) bool { return m.node == node && m.Machine != nil }); m != nil {
		machine = m.Machine
	}
	if machine == nil || node == "" {
		return "", false
	}
	return string(machine.Name), machine.Deleting
}

// desired is the desired number of control-plane nodes; 0 if unknown.
func (c *cluster) desired() int { return c.known.Desired.Replicas }

func (c *cluster) etcdPods() []*corev1.Pod {
	var pods []*corev1.Pod
	for i := range c.Pods {
		if c.Pods[i].Labels["app"] == "etcd" {
			pods = append(pods, &c.Pods[i])
		}
	}
	slices.SortFunc(pods, func(a, b *corev1.Pod) int { return cmp.Compare(a.Name, b.Name) })
	return pods
}

// awaySince returns when a node or its etcd pod stopped being ready; zero if neither did, or if that is not recorded.
func (c *cluster) awaySince(node string) time.Time {
	if ready := c.notReady(node); ready != nil {
		return ready.LastTransitionTime.Time
	}
	return facts.First(c.podOn(node).Status.Conditions, func(k corev1.PodCondition) bool {
		return k.Type == corev1.PodReady && k.Status != corev1.ConditionTrue
	}).LastTransitionTime.Time
}

// defragments reports whether a member was slow to answer, or did not, at about the time of its defragmentation.
func (c *cluster) defragments(node string) bool {
	m, at := c.memberOn(node), cmp.Or(c.logOf(node), &Log{}).last(Defragmentation, 0)
	lately := func(t time.Time) bool { return c.within(c.Took+2*time.Minute, t) }
	return c.timed && m != nil && m.health != nil && m.health.Took >= time.Second && (m.status == nil || m.status.Leader != 0) &&
		at.After(c.startedAt(node)) && lately(at) && lately(c.awaySince(node)) && c.notReady(node) == nil &&
		c.etcdOn(node).State.Running != nil
}

// plannedWork says why a node's member may be away for a while; empty if there is no such reason, or if it takes too long.
func (c *cluster) plannedWork(node string) string {
	if machine, deleting := c.machineOf(node); deleting && c.desired() > 0 && len(c.voters(answers)) >= c.desired() {
		return "its Machine " + machine + " is being replaced"
	}
	if len(c.voters(fails)) > 1 || c.crashLoops(node) || c.stuckContainer(c.podOn(node)) != nil || !c.within(restartTimeout, c.awaySince(node)) {
		return ""
	}
	if c.defragments(node) {
		return "it is being defragmented"
	}
	n := c.node(node)
	if n != nil && n.Spec.Unschedulable && (c.Upgrading || n.Annotations[machineConfig+"state"] == "Working") {
		// Without a pod, only the cordon shows how long the member may have been away.
		if c.awaySince(node).IsZero() && !c.within(restartTimeout, cordonedAt(n)) {
			return ""
		}
		return "its node is being updated"
	}
	// A pod that never came back does not show how long it has been away.
	if c.notReady(node) != nil || c.awaySince(node).IsZero() && c.rolloutStuck() {
		return ""
	}
	for _, s := range c.Etcd.Status.NodeStatuses {
		if s.NodeName == node && s.TargetRevision > s.CurrentRevision && s.TargetRevision != s.LastFailedRevision {
			return fmt.Sprintf("revision %d is being installed on its node", s.TargetRevision)
		}
	}
	return ""
}

// cordonedAt is zero if that is not recorded.
func cordonedAt(n *corev1.Node) time.Time {
	cordon := facts.First(n.Spec.Taints, func(t corev1.Taint) bool { return t.Key == corev1.TaintNodeUnschedulable })
	return cmp.Or(cordon.TimeAdded, &metav1.Time{}).Time
}

// rolloutStuck reports whether the operator has been Progressing for longer than the restarts of all members may take.
func (c *cluster) rolloutStuck() bool {
	return slices.ContainsFunc(c.conditions, func(k condition) bool {
		return (k.kind == "Progressing" || k.kind == "NodeInstallerProgressing") &&
			!c.within(time.Duration(len(c.members))*restartTimeout, k.since)
	})
}

// joins reports whether a node is new to etcd: it hosts no voter, and has not been trying for long.
func (c *cluster) joins(node string) bool {
	return c.listed && !c.hostsVoter(node) && c.within(restartTimeout, c.awaySince(node))
}

// changing reports whether an upgrade, a rollout or a replacement is in progress.
func (c *cluster) changing() bool {
	if c.Upgrading || c.Restoring || len(c.voters()) < len(c.members) || c.desired() > 0 && max(len(c.Nodes), len(c.known.Machines)) > c.desired() {
		return true
	}
	return slices.ContainsFunc(c.Nodes, func(n corev1.Node) bool { return c.plannedWork(n.Name) != "" })
}

func addresses(n *corev1.Node) (all []string) {
	for _, a := range n.Status.Addresses {
		// A cleaned gather can have the same placeholder for all addresses.
		ip, err := netip.ParseAddr(a.Address)
		if address := ip.Unmap().String(); a.Type == corev1.NodeInternalIP && err == nil && !slices.Contains(all, address) {
			all = append(all, address)
		}
	}
	return all
}

func host(endpoint string) string { return etcdctl.Host(endpoint) }
func hex(id uint64) string        { return fmt.Sprintf("%x", id) }

// argument returns a name for a command that a user may paste, or a placeholder if it is not the name of an object.
func argument(name string) string {
	if len(validation.IsDNS1123Subdomain(name)) > 0 {
		return "NAME"
	}
	return name
}

func names(members []*member) (all []string) {
	for _, m := range members {
		all = append(all, m.name)
	}
	return all
}

// notReady returns the Ready condition of a Node, if it has one that is not True.
func (c *cluster) notReady(node string) *corev1.NodeCondition {
	conditions := cmp.Or(c.node(node), &corev1.Node{}).Status.Conditions
	return facts.Find(conditions, func(k corev1.NodeCondition) bool {
		return k.Type == corev1.NodeReady && k.Status != corev1.ConditionTrue
	})
}

// Later returns the later of two times.
func Later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}
