package installer

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/openshift/library-go/pkg/operator/resource/resourceapply"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restoredcas"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// appFiles is the label of pods that bring files without a revision.
	appFiles = "etcd-host-files"
	// retryFiles is how long a failure is left for people to read before the next attempt.
	retryFiles = time.Minute
	// restoredCAs is a ConfigMap that a restore leaves until the bundles trust the CAs of both the backup and the hosts. The
	// restored certificates must not reach a host before that.
	restoredCAs = restoredcas.Name
)

// refresh brings what has no revision to a host whose copy is old (rule R13.10): leaf certificates and CAs for the next start;
// and the list of members to a host whose etcd waits for one. The newest pod that did so records
// what the host has, if it is evidence. One host comes after the other, and etcd goes on running meanwhile.
func (c *controller) refresh(ctx context.Context, p *pass.Pass, r *pass.Result) {
	c.noteMemberList(p, r)
	if _, err := c.ConfigMaps.ConfigMaps(namespace).Get(restoredCAs); err == nil {
		return
	}
	pods, _ := c.AllPods.Pods(namespace).List(labels.Everything()) // Listing a cache cannot fail.
	// A pod on a node that is lost may never end.
	view := facts.NewView(&p.Snapshot)
	pods = slices.DeleteFunc(slices.Clone(pods), func(pod *corev1.Pod) bool {
		return pod.Labels[appLabel] != appFiles && pod.Labels[appLabel] != appInstaller || view.Node(facts.NodeName(pod.Spec.NodeName)).Lost()
	})
	// One that has not ended for so long holds nobody else up.
	if slices.ContainsFunc(pods, func(pod *corev1.Pod) bool {
		return (isUnfinished(pod) || pod.DeletionTimestamp != nil) && c.Clock.Since(pod.CreationTimestamp.Time) < installLimit
	}) {
		// These pods are no facts of a pass, so their end triggers none.
		passBy(&r.Next, c.Clock.Now().Add(judgeAgain))
		return
	}
	for i := range p.Snapshot.Nodes {
		node := &p.Snapshot.Nodes[i]
		if !node.ControlPlane || node.KeysWithheld() || !node.Ready.Holds() || isLeaving(view, node) || !node.Etcd.Present.Holds() {
			continue
		}
		if c.isOfFormerOperator(node.Etcd.Revision) {
			// Its pod has the files that it needs. Until it is replaced, a restore takes the former operator's scripts.
			continue
		}
		wanted, err := c.hostPod(p, string(node.Name))
		if err != nil {
			r.Fail(err)
			continue
		}
		bringOnlyFiles(wanted, rollout.RestartWithFiles(view, node.Name))
		last := c.record(pods, node)
		if last != nil && c.isEvidence(p, last) && !isOld(p, last, wanted) {
			continue
		}
		// The drain may have evicted the operator along with the record.
		if until := c.started.Add(installLimit); last == nil && mayBeDrained(node) && c.Clock.Now().Before(until) {
			passBy(&r.Next, until)
			continue
		}
		if i := slices.IndexFunc(pods, func(pod *corev1.Pod) bool { return pod.Name == filesName(wanted) }); i >= 0 {
			if later := c.reportFilesPod(pods[i], wanted, r); c.Clock.Now().Before(later) {
				passBy(&r.Next, later)
				continue
			}
		}
		err = c.replace(ctx, wanted)
		r.Fail(err)
		r.Again = err == nil
		return
	}
}

// reportFilesPod reports a pod that has failed or hangs, and returns when the wanted one may replace it.
func (c *controller) reportFilesPod(pod, wanted *corev1.Pod, r *pass.Result) (retry time.Time) {
	if pod.Status.Phase == corev1.PodFailed {
		r.Fail(fmt.Errorf("install files on node %s: %s", pod.Spec.NodeName, strings.Join(observe.LastWords(pod), "; ")))
		retry = observe.FinishedAt(pod).Add(retryFiles)
	} else if isUnfinished(pod) {
		r.Fail(fmt.Errorf("pod %s has not finished within %s; see `oc describe pod -n %s %[1]s`", pod.Name, installLimit, namespace))
		// Other hosts get their files meanwhile.
		retry = pod.CreationTimestamp.Add(2 * installLimit)
	}
	switch {
	case pod.DeletionTimestamp != nil:
		// Deleting it again would only write another event.
		return c.Clock.Now().Add(judgeAgain)
	case pod.Annotations[filesAnnotation] != wanted.Annotations[filesAnnotation]:
		// Other files are tried at once: after a change of address, the old ones were what failed.
		return time.Time{}
	}
	return retry
}

// isLeaving reports whether a node is being deleted, or its Machine is and hosts no member. A new pod would prolong its drain.
func isLeaving(view *facts.View, node *facts.Node) bool {
	machine, _ := view.MachineOfNode(node)
	if node.Deleting || machine == nil || !machine.Deleting {
		return node.Deleting
	}
	hosting, _ := view.Hosting(machine)
	return hosting == facts.False
}

func filesName(pod *corev1.Pod) string { return appFiles + "-" + pod.Spec.NodeName }

// isOld reports whether a host has other files than wanted. A member that has started keeps the list of members by itself,
// unless it waits for hosts that may have moved.
func isOld(p *pass.Pass, last, wanted *corev1.Pod) bool {
	if last.Annotations[filesAnnotation] != wanted.Annotations[filesAnnotation] {
		return true
	}
	if restarts(wanted) && !restarts(last) {
		// The last pod had to leave a member running, which may have had an old address.
		return true
	}
	list := wanted.Annotations[clusterAnnotation]
	var known start.Cluster
	if json.Unmarshal([]byte(last.Annotations[clusterAnnotation]), &known) == nil && list != "" &&
		!slices.Equal(known.Arbiters, arbiters(&p.Snapshot)) {
		return true
	}
	return list != "" && last.Annotations[clusterAnnotation] != list &&
		!slices.ContainsFunc(facts.NewView(&p.Snapshot).SortedMembers, func(m *facts.HostedMember) bool {
			return string(m.NodeName) == wanted.Spec.NodeName && m.Started &&
				(m.Node == nil || m.Node.Etcd.Cause != facts.HostWaitsForSilentHosts)
		})
}

// newest returns the last pod that wrote the files of a node.
func newest(pods []*corev1.Pod, node string) *corev1.Pod {
	var last *corev1.Pod
	for _, pod := range pods {
		if pod.Spec.NodeName == node && hasSucceeded(pod) && (last == nil || last.CreationTimestamp.Before(&pod.CreationTimestamp)) {
			last = pod
		}
	}
	return last
}

// recordLabels are those of a pod that records what a host has, and so is created again when it is evicted. A drain of
// Cluster API ends only when it finds no pod, so it must skip these.
func recordLabels(app string) map[string]string {
	return map[string]string{appLabel: app, "cluster.x-k8s.io/drain": "skip"}
}

// replace makes the pod anew: the one before has the same name.
func (c *controller) replace(ctx context.Context, wanted *corev1.Pod) error {
	wanted.Name = filesName(wanted)
	wanted.Labels = recordLabels(appFiles)
	if err := c.MayWrite(ctx); err != nil {
		return err
	}
	_, deleted, err := resourceapply.DeletePod(ctx, c.Pods, c.Recorder, wanted)
	if err != nil {
		return fmt.Errorf("delete pod %s: %w", wanted.Name, err)
	}
	if deleted {
		// Its name is free again at one of the next passes.
		return nil
	}
	if _, err := c.Pods.Pods(namespace).Create(ctx, wanted, metav1.CreateOptions{FieldManager: Name}); err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("create pod %s: %w", wanted.Name, err)
	}
	klog.FromContext(ctx).Info("installing host files", "node", wanted.Spec.NodeName)
	return nil
}
