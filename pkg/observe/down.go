package observe

import (
	"encoding/json"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// ownProbes is how long this process must have found a member unhealthy before earlier evidence counts: a kubelet can be
// down beside an etcd that works.
const ownProbes = 30 * time.Second

// ReportedOutage is the part of a member's line in MembersConfigMap that the next operator process counts from (rule R6.1).
type ReportedOutage struct {
	UnhealthySince time.Time `json:"unhealthySince,omitzero"`
}

// inheritOutages counts the outage of a member that this process has never seen healthy from its real beginning.
func (c *conversion) inheritOutages() {
	if c.memory.clock == nil {
		return
	}
	for i := range c.s.Members {
		m := &c.s.Members[i]
		if m.Health == facts.Healthy {
			c.memory.seenHealthy[m.ID] = true
		}
		if m.UnhealthyFor < ownProbes || c.memory.seenHealthy[m.ID] {
			continue
		}
		var reported ReportedOutage
		if table := c.Objects.Members; table.Exists.Holds() {
			// A line that cannot be parsed reports nothing.
			_ = json.Unmarshal([]byte(table.Value.Data[m.ID.String()]), &reported)
		}
		// Kubernetes notices a failure within MaxGap. If it has noticed one much later, the member has served in between.
		since := c.unreadySince(m.Name)
		if !reported.UnhealthySince.IsZero() && since.Sub(reported.UnhealthySince) <= MaxGap {
			since = reported.UnhealthySince
		}
		if !since.IsZero() {
			m.UnhealthyFor = max(m.UnhealthyFor, c.At.Sub(since))
		}
	}
}

// unreadySince returns when the etcd pod of a node, or else the Node, stopped being Ready; the zero time if neither has.
func (c *conversion) unreadySince(node string) time.Time {
	for _, pod := range c.Objects.Pods.Items {
		for _, k := range pod.Status.Conditions {
			if pod.Name == "etcd-"+node && k.Type == corev1.PodReady && k.Status != corev1.ConditionTrue {
				return k.LastTransitionTime.Time
			}
		}
	}
	for _, n := range c.Objects.Nodes.Items {
		for _, k := range n.Status.Conditions {
			if n.Name == node && k.Type == corev1.NodeReady && k.Status != corev1.ConditionTrue {
				return k.LastTransitionTime.Time
			}
		}
	}
	return time.Time{}
}
