package observe

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/aggregated"
)

// podStuckAfter is how long a pod of an API server may take to start or to stop before its rollout counts as stuck.
const podStuckAfter = time.Minute

// convertAPIServerPods reads the pods of openshift-apiserver and oauth-apiserver that use etcd (rule R6.2).
func (c *conversion) convertAPIServerPods() {
	pods := c.Objects.APIServerPods
	if pods == nil {
		return
	}
	c.s.APIServerPodsUnknown = pods.Complete == facts.Unknown
	configs, _ := aggregated.NewHistory(c.Objects.Endpoints.Value, c.Objects.OpenShiftAPIServerConfig.Value)
	for i := range pods.Items {
		pod := &pods.Items[i]
		if pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed || !aggregated.UsesEtcd(&pod.Spec) {
			continue
		}
		server := facts.APIServerPod{Namespace: pod.Namespace, Node: facts.NodeName(pod.Spec.NodeName), Stuck: podIsStuck(pod, c.At)}
		if urls := aggregated.EtcdURLs(pod, configs); len(urls) > 0 {
			server.EtcdServersKnown = facts.True
			server.EtcdServers, _ = addressesOfServers(urls)
		}
		c.s.APIServerPods = append(c.s.APIServerPods, server)
	}
}

func podIsStuck(pod *corev1.Pod, now time.Time) bool {
	since := pod.CreationTimestamp.Time
	ready := slices.IndexFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool { return c.Type == corev1.PodReady })
	switch {
	case pod.DeletionTimestamp != nil:
		// That is the end of its grace period.
		since = pod.DeletionTimestamp.Time
	case PodReady(pod).Holds():
		return false
	case ready >= 0:
		since = pod.Status.Conditions[ready].LastTransitionTime.Time
	}
	return now.Sub(since) >= podStuckAfter
}
