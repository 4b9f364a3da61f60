package installer

import (
	"context"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// deleteFromWorkers deletes the pods that once brought keys to a node outside the control plane (rule R14.10). A kubelet may
// read every Secret that a pod on its node mounts, also after the pod has ended, so it would see new off-site credentials.
func (c *controller) deleteFromWorkers(ctx context.Context, p *pass.Pass, r *pass.Result) {
	pods, _ := c.AllPods.Pods(namespace).List(labels.Everything()) // Listing a cache cannot fail.
	view := facts.NewView(&p.Snapshot)
	for _, pod := range pods {
		name := facts.NodeName(pod.Spec.NodeName)
		if app := pod.Labels[appLabel]; app != appInstaller && app != appFiles || pod.DeletionTimestamp != nil || view.StatusOf(name) != nil {
			continue
		}
		node := view.Node(name)
		if hosts, _ := view.MemberOn(name); hosts.Fails() && (node == nil || node.Present.Holds() && !node.ControlPlane) {
			c.deletePod(ctx, pod, r)
		}
	}
}
