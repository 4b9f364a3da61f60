package diagnosis

import (
	"cmp"
	"fmt"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const (
	// recent is how long trouble counts as current.
	recent = time.Hour
	// recurring is how far back trouble counts that keeps coming back.
	recurring = 24 * time.Hour
	// restartTimeout is how long a planned restart or reboot may keep a member away.
	restartTimeout = 30 * time.Minute
)

// cluster is the evidence, with what it says about each member joined.
type cluster struct {
	Evidence
	// id is the cluster that most endpoints belong to.
	id uint64
	// listed says that members come from the member list of that cluster. Otherwise there is one for each endpoint.
	listed  bool
	members []*member
	// view is what the gate is asked about.
	view *facts.View
}

type member struct {
	Member
	// name is what findings call it. node is the name of its Node, which need not exist.
	name, node string
	health     *Health
	status     *Status
	state      state
}

type state int

const (
	notAsked state = iota
	answers
	fails
)

func newCluster(e Evidence) *cluster {
	c := &cluster{Evidence: e, id: e.ClusterID}
	// A row without a cluster ID is no answer of etcd.
	c.Statuses = slices.DeleteFunc(slices.Clone(e.Statuses), func(s Status) bool { return s.ClusterID == 0 })
	if c.At.IsZero() {
		if c.At = c.newestTime(); !c.At.IsZero() {
			c.Notes = append(slices.Clone(c.Notes), "The time of the gather is not recorded. The newest time in its logs and Nodes, "+
				stamp(c.At)+", is used instead.")
		}
	}
	votes := map[uint64]int{}
	for _, s := range c.Statuses {
		votes[s.ClusterID]++
	}
	for _, s := range c.Statuses {
		if votes[s.ClusterID] > votes[c.id] {
			c.id = s.ClusterID
		}
	}
	if c.listed = len(c.Members) > 0 && c.id == c.ClusterID; c.listed {
		for _, m := range c.Members {
			c.members = append(c.members, &member{Member: m})
		}
	}
	for i := range c.Health {
		if m := c.memberAt(c.Health[i].Endpoint); m != nil {
			m.health = &c.Health[i]
		}
	}
	for i := range c.Statuses {
		s := &c.Statuses[i]
		m := c.memberAt(s.Endpoint)
		if known := c.memberWithID(s.MemberID); m == nil && s.ClusterID == c.id {
			m = known
		}
		if m != nil {
			m.status = s
		}
	}
	for _, m := range c.members {
		c.complete(m)
	}
	slices.SortStableFunc(c.members, func(a, b *member) int { return cmp.Compare(a.name, b.name) })
	c.makeView()
	return c
}

// newestTime is close to the time of the gather, because a kubelet reports every five minutes.
func (c *cluster) newestTime() time.Time {
	var newest time.Time
	for _, l := range c.Logs {
		newest = later(newest, l.To)
	}
	for i := range c.Nodes {
		for _, k := range c.Nodes[i].Status.Conditions {
			newest = later(newest, later(k.LastHeartbeatTime.Time, k.LastTransitionTime.Time))
		}
	}
	return newest
}

// memberAt returns the member at an endpoint, if there is exactly one. Without a member list, each endpoint stands for one.
func (c *cluster) memberAt(endpoint string) *member {
	there := slices.DeleteFunc(slices.Clone(c.members), func(m *member) bool {
		return !slices.ContainsFunc(m.ClientURLs, func(u string) bool { return host(u) == host(endpoint) && port(u) == port(endpoint) })
	})
	if len(there) == 1 {
		return there[0]
	}
	if c.listed {
		return nil
	}
	c.members = append(c.members, &member{Member: Member{ClientURLs: []string{endpoint}}})
	return c.members[len(c.members)-1]
}

func (c *cluster) memberWithID(id uint64) *member {
	for _, m := range c.members {
		if m.ID == id && id != 0 {
			return m
		}
	}
	return nil
}

// complete derives a member's name, node and state.
func (c *cluster) complete(m *member) {
	var address, why string
	if urls := slices.Concat(m.PeerURLs, m.ClientURLs); len(urls) > 0 {
		address = host(urls[0])
	}
	m.node = m.Name
	if owners := c.nodesAt(address); c.node(m.Name) == nil && len(owners) == 1 {
		m.node = owners[0]
	}
	m.name = cmp.Or(m.Name, m.node, address, hex(m.ID))
	if m.health != nil {
		why = m.health.Error
	}
	// etcdctl calls a learner unhealthy, and every member while there is an alarm, although they answered.
	refused := strings.Contains(why, "rpc not supported for learner")
	if !c.listed {
		m.Learner = refused || m.status != nil && m.status.Learner
		if m.status != nil {
			m.ID = m.status.MemberID
		}
	}
	switch {
	case m.status != nil && m.status.ClusterID != c.id, c.listed && m.Name == "" && len(m.ClientURLs) == 0:
		m.state = fails
	case m.health != nil && (m.health.Healthy || refused || len(alarmsIn(why)) > 0 || why == "Unable to fetch the alarm list"):
		m.state = answers
	case m.health != nil, m.status != nil && m.status.Leader == 0:
		m.state = fails
	case m.status != nil:
		m.state = answers
	}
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
	for _, m := range c.members {
		if m.status == s {
			return m.name
		}
	}
	return cmp.Or(and(c.nodesAt(host(s.Endpoint))), s.Endpoint)
}

func (c *cluster) node(name string) *corev1.Node {
	for _, nodes := range [][]corev1.Node{c.Nodes, c.OtherNodes} {
		for i := range nodes {
			if nodes[i].Name == name {
				return &nodes[i]
			}
		}
	}
	return nil
}

func (c *cluster) nodesAt(address string) []string {
	var found []string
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

// machineOf returns the name of a node's Machine, if it has one, and whether that is being deleted.
func (c *cluster) machineOf(node string) (name string, deleting bool) {
	for i := range c.Machines {
		if m := &c.Machines[i]; m.Status.NodeRef != nil && m.Status.NodeRef.Name == node {
			return m.Name, m.DeletionTimestamp != nil
		}
	}
	return "", false
}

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
	if ready := nodeCondition(c.node(node), corev1.NodeReady); ready != nil && ready.Status != corev1.ConditionTrue {
		return ready.LastTransitionTime.Time
	}
	for _, pod := range c.etcdPods() {
		for _, ready := range pod.Status.Conditions {
			if pod.Spec.NodeName == node && ready.Type == corev1.PodReady && ready.Status != corev1.ConditionTrue {
				return ready.LastTransitionTime.Time
			}
		}
	}
	return time.Time{}
}

// plannedWork says why a node's member may be away for a while; empty if there is no such reason, or if it takes too long.
func (c *cluster) plannedWork(node string) string {
	if machine, deleting := c.machineOf(node); deleting && c.Desired > 0 && len(c.voters(answers)) >= c.Desired {
		return "its Machine " + machine + " is being replaced"
	}
	if len(c.voters(fails)) > 1 || c.crashLoops(node) || !c.within(restartTimeout, c.awaySince(node)) {
		return ""
	}
	n := c.node(node)
	if n != nil && n.Spec.Unschedulable && (c.Upgrading || n.Annotations["machineconfiguration.openshift.io/state"] == "Working") {
		return "its node is being updated"
	}
	if ready := nodeCondition(n, corev1.NodeReady); c.Etcd == nil || ready != nil && ready.Status != corev1.ConditionTrue {
		return ""
	}
	// A pod that never came back does not show how long it has been away.
	if c.awaySince(node).IsZero() && c.rolloutStuck() {
		return ""
	}
	for _, s := range c.Etcd.Status.NodeStatuses {
		if s.NodeName == node && s.TargetRevision > s.CurrentRevision && s.TargetRevision != s.LastFailedRevision {
			return fmt.Sprintf("revision %d is being installed on its node", s.TargetRevision)
		}
	}
	return ""
}

// rolloutStuck reports whether the operator has been Progressing for longer than the restarts of all members may take.
func (c *cluster) rolloutStuck() bool {
	return slices.ContainsFunc(c.badConditions(), func(k condition) bool {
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
	if c.Upgrading || c.Restoring || len(c.voters()) < len(c.members) || c.Desired > 0 && max(len(c.Nodes), len(c.Machines)) > c.Desired {
		return true
	}
	return slices.ContainsFunc(c.Nodes, func(n corev1.Node) bool { return c.plannedWork(n.Name) != "" })
}

func nodeCondition(n *corev1.Node, kind corev1.NodeConditionType) *corev1.NodeCondition {
	for i := 0; n != nil && i < len(n.Status.Conditions); i++ {
		if n.Status.Conditions[i].Type == kind {
			return &n.Status.Conditions[i]
		}
	}
	return nil
}

func addresses(n *corev1.Node) []string {
	var all []string
	for _, a := range n.Status.Addresses {
		// A cleaned gather can have the same placeholder for all addresses.
		_, err := netip.ParseAddr(a.Address)
		if address := canonical(a.Address); a.Type == corev1.NodeInternalIP && err == nil && !slices.Contains(all, address) {
			all = append(all, address)
		}
	}
	return all
}

func canonical(address string) string {
	if ip, err := netip.ParseAddr(address); err == nil {
		return ip.Unmap().String()
	}
	return address
}

// parse also takes an endpoint without a scheme, as etcdctl does.
func parse(endpoint string) *url.URL {
	for _, text := range []string{endpoint, "//" + endpoint} {
		if u, err := url.Parse(text); err == nil && u.Host != "" {
			return u
		}
	}
	return &url.URL{Host: endpoint}
}

func host(endpoint string) string { return canonical(parse(endpoint).Hostname()) }
func port(endpoint string) string { return parse(endpoint).Port() }
func hex(id uint64) string        { return fmt.Sprintf("%x", id) }

// argument returns a name for a command that a user may paste, or a placeholder if it is not the name of an object.
func argument(name string) string {
	if len(validation.IsDNS1123Subdomain(name)) > 0 {
		return "NAME"
	}
	return name
}

func names(members []*member) []string {
	var all []string
	for _, m := range members {
		all = append(all, m.name)
	}
	return all
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}
