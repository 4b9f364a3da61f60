package observe

import (
	"net/netip"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// convertMoves finds the members that have started at another address than their peers know, or than their Node has
// (rule R5.5). A member publishes its client URL at each start, while its peer URL changes only on request.
func (c *conversion) convertMoves() {
	for i, listed := range c.Etcd.Members {
		m := &c.s.Members[i]
		serves, err := facts.PeerAddresses(m.Name, listed.ClientURLs)
		if err != nil || len(m.PeerAddresses) == 0 {
			continue
		}
		m.OldAddress = slices.ContainsFunc(c.s.Nodes, func(n facts.Node) bool {
			return string(n.Name) == m.Name && len(n.Addresses) > 0 && !n.AddressUnreadable && !facts.Share(n.Addresses, serves)
		})
		for _, p := range c.Etcd.Probes {
			if p.Member == m.ID && p.ServedAt.IsValid() {
				serves[0] = p.ServedAt
			}
		}
		if slices.ContainsFunc(c.s.Nodes, func(n facts.Node) bool {
			return string(n.Name) == m.Name && slices.Contains(n.Addresses, serves[0]) && !facts.Share(n.Addresses, m.PeerAddresses)
		}) {
			m.MovedTo, m.Unreachable = serves[0], len(c.s.Members) > 1
		}
	}
}

const (
	// restartLimit is how long a member may take to answer at its new address. restartBackoff follows a pod that has failed.
	restartLimit   = 2 * time.Minute
	restartBackoff = 30 * time.Second
)

// RestartPodName returns the name of the installer pod that restarts etcd on a node at its new address.
func RestartPodName(node string) string { return "installer-address-" + node }

// FinishedAt returns when the last container of a pod has exited.
func FinishedAt(pod *corev1.Pod) time.Time {
	finished := pod.CreationTimestamp.Time
	for _, c := range pod.Status.ContainerStatuses {
		if c.State.Terminated != nil && c.State.Terminated.FinishedAt.After(finished) {
			finished = c.State.Terminated.FinishedAt.Time
		}
	}
	return finished
}

// convertRestart adds what became of the restart on a node. It is in flight until the peers reach the member again: the
// former etcd pod serves on for some seconds.
func (c *conversion) convertRestart(status *facts.NodeStatus) {
	pod := facts.Find(c.Objects.Pods.Items, func(p corev1.Pod) bool { return p.Name == RestartPodName(string(status.Node)) })
	if pod == nil {
		return
	}
	switch ago := c.At.Sub(FinishedAt(pod)); pod.Status.Phase {
	case corev1.PodFailed:
		status.RestartTried = ago < restartBackoff
	case corev1.PodSucceeded:
		ranAt, _ := netip.ParseAddr(pod.Status.HostIP)
		status.RestartTried = slices.ContainsFunc(c.s.Nodes, func(n facts.Node) bool {
			return n.Name == status.Node && slices.Contains(n.Addresses, ranAt)
		})
		away := !c.s.MemberList.Holds() || slices.ContainsFunc(c.s.Members, func(m facts.Member) bool {
			return m.Name == string(status.Node) && (m.OldAddress || m.Unreachable)
		})
		if away && ago < restartLimit {
			status.Installing = facts.True
		}
	}
}
