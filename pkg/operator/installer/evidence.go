package installer

import (
	"encoding/json"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// listGrace is how long the member list may be unknown, as in an election, before a restore is suspected.
	listGrace = 30 * time.Second
	// resendInterval is how often hosts get their files again while the member list stays unknown.
	resendInterval = 10 * time.Minute
)

// noteMemberList keeps track of how long the member list has been unknown.
func (c *controller) noteMemberList(p *pass.Pass, r *pass.Result) {
	defer c.clusterIDs.Sweep()
	id, now := clusterID(p), c.Clock.Now()
	if end := c.clusterIDs.Found(id, now).Add(listGrace); id == "" && now.Before(end) {
		passBy(&r.Next, end)
	}
}

// mayBeDrained reports whether a node may be about to reboot, and its etcd lacks nothing. A new pod could get stuck there.
func mayBeDrained(node *facts.Node) bool { return node.Cordoned && node.Etcd.Ready.Holds() }

// record returns the last pod that brought files to a node. While the node is cordoned, an evicted one still counts
// (rule R13.10).
func (c *controller) record(pods []*corev1.Pod, node *facts.Node) *corev1.Pod {
	last, before := newest(pods, string(node.Name)), c.records[node.Name]
	if node.Cordoned && before != nil && (last == nil || last.CreationTimestamp.Before(&before.CreationTimestamp)) {
		return before
	}
	if c.records == nil {
		c.records = map[facts.NodeName]*corev1.Pod{}
	}
	c.records[node.Name] = last
	return last
}

// isEvidence reports whether a completed pod says what its host has now (rule R13.10). A restore takes the API back in time and
// leaves hosts in the present, so a pod from another etcd cluster proves nothing. Nor does one for an earlier Node of that name.
func (c *controller) isEvidence(p *pass.Pass, pod *corev1.Pod) bool {
	if pod.Annotations[nodeAnnotation] != nodeUID(p, pod.Spec.NodeName) {
		return false
	}
	var madeIn start.Cluster
	// A pod that was made without a member list has no such annotation, and so no ID.
	_ = json.Unmarshal([]byte(pod.Annotations[clusterAnnotation]), &madeIn)
	if id := clusterID(p); id != "" {
		return madeIn.ID == id
	}
	// The operator may be locked out by a restore that it cannot see, until the hosts have the restored certificates.
	unknownSince, _ := c.clusterIDs.First("")
	return c.Clock.Since(unknownSince) < listGrace || madeIn.ID == "" && c.Clock.Since(observe.FinishedAt(pod)) < resendInterval
}

// clusterID is the ID of etcd's cluster as cluster.json has it; empty while it is unknown.
func clusterID(p *pass.Pass) string {
	if p.Snapshot.ClusterID == 0 {
		return ""
	}
	return strconv.FormatUint(p.Snapshot.ClusterID, 16)
}

func nodeUID(p *pass.Pass, name string) string {
	return string(facts.First(p.Objects.Nodes.Items, func(n corev1.Node) bool { return n.Name == name }).UID)
}
