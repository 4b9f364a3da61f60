package guard

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// appPending is the app label of a guard that the budget does not select yet.
	appPending = "etcd-guard-pending"
	// prepareTimeout is short, since the next pass may have to raise the budget.
	prepareTimeout = 2 * time.Second
)

// changeGuard makes or deletes the guard of one node, if the second judgement says so as well.
func (c *controller) changeGuard(ctx context.Context, decided guard.Pod, now *pass.Pass, r *pass.Result) {
	i := slices.IndexFunc(now.Guard.Pods, func(p guard.Pod) bool { return p.Node == decided.Node && p.Action == decided.Action })
	if i < 0 {
		r.Fail(now.WhyNotConfirmed())
		return
	}
	verdict := now.Guard.Pods[i]
	if verdict.Action == guard.PodCreate {
		c.create(ctx, verdict, now, r)
		return
	}
	if hosts, _ := facts.NewView(&now.Snapshot).VoterOn(verdict.Node); hosts.Holds() &&
		verdict.Reason != reason.GuardFinished && verdict.Reason != reason.SingleReplicaNeedsNoGuard {
		// Without its guard, the voter can be drained unasked.
		if err := pass.Permits(verdict.Permit, gate.Drain, gate.NewGuard); err != nil {
			r.Fail(err)
			return
		}
	}
	if verdict.Reason == reason.GuardOutdated && !c.canReplace(ctx, verdict.Node, now, r) {
		return
	}
	for i := range now.Objects.Pods.Items {
		if pod := &now.Objects.Pods.Items[i]; c.isSubject(pod, verdict) {
			c.delete(ctx, pod, verdict, r)
		}
	}
}

// canReplace asks in a dry run whether the API server would admit a node's new guard. An outdated guard is better than none,
// as when the service account is missing (rule R7.4).
func (c *controller) canReplace(ctx context.Context, node facts.NodeName, now *pass.Pass, r *pass.Result) bool {
	wanted, err := c.wanted(now, node)
	if err != nil {
		r.Fail(err)
		return false
	}
	wanted.Labels["app"] = appPending
	// Admission comes before the check of the name.
	_, err = c.kube.CoreV1().Pods(namespace).Create(ctx, wanted, metav1.CreateOptions{FieldManager: Name, DryRun: []string{metav1.DryRunAll}})
	if err != nil && !apierrors.IsAlreadyExists(err) {
		refuse(r, "pod "+wanted.Name, err)
		return false
	}
	return true
}

// isSubject: the pod is one that a verdict to delete is about; a node may have several pods that count as its guard.
func (c *controller) isSubject(pod *corev1.Pod, verdict guard.Pod) bool {
	if !observe.IsGuard(pod) || observe.GuardNode(pod) != verdict.Node || pod.DeletionTimestamp != nil {
		return false
	}
	switch verdict.Reason {
	case reason.GuardFinished:
		return pod.Status.Phase != corev1.PodPending && pod.Status.Phase != corev1.PodRunning
	case reason.GuardOutdated:
		return c.guards.Outdated(pod)
	default:
		return true
	}
}

// wanted returns the guard of a node.
func (c *controller) wanted(p *pass.Pass, name facts.NodeName) (*corev1.Pod, error) {
	address, err := probeAddress(&p.Snapshot, name)
	if err != nil {
		return nil, err
	}
	wanted := c.guards.pod(name, address)
	// A deleted Node never turns NotReady. Its guard must stop counting at once, also if the operator ran on that host.
	for _, node := range slices.Concat(p.Objects.Nodes.Items, p.Objects.OtherNodes.Items) {
		if node.Name == wanted.Spec.NodeName && node.UID != "" {
			wanted.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1", Kind: "Node", Name: node.Name, UID: node.UID}}
		}
	}
	return wanted, nil
}

func (c *controller) create(ctx context.Context, verdict guard.Pod, now *pass.Pass, r *pass.Result) {
	wanted, err := c.wanted(now, verdict.Node)
	if err != nil {
		r.Fail(err)
		return
	}
	switch err := c.createThenLabel(ctx, wanted); {
	case apierrors.IsAlreadyExists(err):
		r.Fail(fmt.Errorf("create pod %s: a pod with that name exists, but its app label or its node does not match the guard of node %s; delete it", wanted.Name, verdict.Node))
	case apierrors.IsConflict(err):
		r.Fail(pass.Outdated("pod " + wanted.Name + " has changed meanwhile"))
	case err != nil:
		refuse(r, "pod "+wanted.Name, err)
	default:
		klog.FromContext(ctx).Info("guard created", "pod", wanted.Name, "node", verdict.Node, "reason", verdict.Reason)
		c.Recorder.Event(eventCreated, fmt.Sprintf("pod %s: %s", wanted.Name, verdict.Message()))
		r.Again = true
	}
}

// prepare starts the guard of a node while its learner is added, so that the promotion does not wait for a pod to start
// (rule R7.1). That pod counts for nothing until createThenLabel finds it, which also reports any lasting failure.
func (c *controller) prepare(ctx context.Context, p *pass.Pass) {
	node, before := getsLearner(&p.Membership), c.prepared
	if c.prepared = node; node == "" || node == before || !facts.NewView(&p.Snapshot).GuardsWanted() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, prepareTimeout)
	defer cancel()
	wanted, err := c.wanted(p, node)
	if err == nil {
		err = c.MayWrite(ctx)
	}
	if err == nil {
		_, err = c.createPending(ctx, wanted)
	}
	if err != nil {
		klog.FromContext(ctx).V(2).Info("guard not started early", "node", node, "reason", err.Error())
	}
}

// getsLearner returns the node whose learner is being added or has not started yet; empty if there is none.
func getsLearner(d *membership.Decision) facts.NodeName {
	if d.Action == membership.AddLearner {
		return d.Node
	}
	return facts.First(d.Refused, func(r membership.Refusal) bool { return r.Reason == reason.WaitingForLearnerToStart }).Node
}

// createPending creates a guard that the budget does not select.
func (c *controller) createPending(ctx context.Context, wanted *corev1.Pod) (*corev1.Pod, error) {
	unselected := wanted.DeepCopy()
	unselected.Labels["app"] = appPending
	pod, err := c.kube.CoreV1().Pods(namespace).Create(ctx, unselected, metav1.CreateOptions{FieldManager: Name})
	if err == nil {
		c.guards.made(wanted, pod)
	}
	return pod, err
}

// createThenLabel creates a guard that the budget does not select, and then gives it its labels. So a creation that lands
// late, on a node that was drained meanwhile, counts for nothing; and a drain takes the pod that a late label names (rule R10.8).
func (c *controller) createThenLabel(ctx context.Context, wanted *corev1.Pod) error {
	pods := c.kube.CoreV1().Pods(namespace)
	pod, err := pods.Get(ctx, wanted.Name, metav1.GetOptions{})
	switch {
	case err != nil && !apierrors.IsNotFound(err):
	case err != nil || pod.Labels["app"] != appPending:
		pod, err = c.createPending(ctx, wanted)
	case pod.DeletionTimestamp != nil || hasEnded(pod) || pod.Spec.NodeName != wanted.Spec.NodeName || c.guards.Outdated(pod):
		// As a guard, it would never become Ready, or be replaced only once its member votes.
		err = pods.Delete(ctx, pod.Name, metav1.DeleteOptions{
			GracePeriodSeconds: new(int64(0)), Preconditions: &metav1.Preconditions{UID: &pod.UID, ResourceVersion: &pod.ResourceVersion},
		})
		if err == nil || apierrors.IsNotFound(err) {
			pod, err = c.createPending(ctx, wanted)
		}
	}
	if err != nil {
		return err
	}
	label := fmt.Appendf(nil, `{"metadata":{"uid":%q,"labels":{"app":%q}}}`, pod.UID, wanted.Labels["app"])
	_, err = pods.Patch(ctx, pod.Name, types.MergePatchType, label, metav1.PatchOptions{FieldManager: Name})
	return err
}

func hasEnded(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
}

// delete deletes the pod that was judged, in the version that was judged.
func (c *controller) delete(ctx context.Context, pod *corev1.Pod, verdict guard.Pod, r *pass.Result) {
	err := c.kube.CoreV1().Pods(namespace).Delete(ctx, pod.Name, metav1.DeleteOptions{
		Preconditions: &metav1.Preconditions{UID: &pod.UID, ResourceVersion: &pod.ResourceVersion},
	})
	if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsConflict(err) {
		refuse(r, "the deletion of pod "+pod.Name, err)
		return
	}
	r.Again = true
	if err == nil {
		klog.FromContext(ctx).Info("guard deleted", "pod", pod.Name, "uid", pod.UID, "node", verdict.Node, "reason", verdict.Reason)
		c.Recorder.Event(eventRemoved, fmt.Sprintf("pod %s: %s", pod.Name, verdict.Message()))
	}
}

// probeAddress returns where etcd on a node answers its guard's probe.
func probeAddress(s *facts.Snapshot, name facts.NodeName) (string, error) {
	switch node := facts.First(s.Nodes, func(n facts.Node) bool { return n.Name == name }); {
	case node.PeerAddress.IsValid():
		return node.PeerAddress.String(), nil
	case len(node.Addresses) > 0:
		return node.Addresses[0].String(), nil
	}
	return "", fmt.Errorf("create the guard of Node %s: status.addresses has no valid InternalIP for the readiness probe; check the kubelet or the cloud controller", name)
}
