package hook

import (
	"context"
	"fmt"
	"time"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// drainInterval is the time between two rounds of evictions.
	drainInterval = 3 * time.Second
	// stuckAfter is how long after the end of its grace period a pod is still waited for.
	stuckAfter = time.Minute
)

var (
	nodes = corev1.SchemeGroupVersion.WithResource("nodes")
	pods  = corev1.SchemeGroupVersion.WithResource("pods")
)

// drain is one round of a drain, and reports whether the node is empty (rule R4.11). It keeps nothing in memory: the
// operator may evict itself here, and the next one then goes on.
func (c *controller) drain(ctx context.Context, machine *machinev1beta1.Machine, node facts.NodeName) (bool, error) {
	// The start is recorded first, so that the drain times out whatever fails afterwards.
	if _, started := observe.DrainStart(machine); !started {
		start := map[string]any{observe.DrainAnnotation: c.Clock.Now().UTC().Format(time.RFC3339)}
		if err := c.mergeAnnotations(ctx, machine, start); err != nil {
			return false, fmt.Errorf("record the start of the drain on Machine %s: %w", machine.Name, err)
		}
	}
	if err := c.cordon(ctx, node); err != nil {
		return false, err
	}
	var onNode corev1.PodList
	listed, err := c.dynamic.Resource(pods).List(ctx, metav1.ListOptions{FieldSelector: "spec.nodeName=" + string(node)})
	if err == nil {
		err = runtime.DefaultUnstructuredConverter.FromUnstructured(listed.UnstructuredContent(), &onNode)
	}
	if err != nil {
		return false, fmt.Errorf("list the pods of node %s: %w", node, err)
	}
	empty := true
	for i := range onNode.Items {
		if pod := &onNode.Items[i]; mustLeave(pod, c.Clock.Now()) {
			empty = false
			c.evict(ctx, pod)
		}
	}
	return empty, nil
}

func (c *controller) cordon(ctx context.Context, node facts.NodeName) error {
	patch := []byte(`{"spec":{"unschedulable":true}}`)
	_, err := c.dynamic.Resource(nodes).Patch(ctx, string(node), types.MergePatchType, patch, metav1.PatchOptions{FieldManager: Name})
	if err != nil {
		return fmt.Errorf("cordon node %s: %w", node, err)
	}
	return nil
}

// cordonLostNode lets the Machine API drain a lost node out of turn (rule R4.12).
func (c *controller) cordonLostNode(ctx context.Context, p *pass.Pass, decided hook.Verdict) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	now, err := c.Confirm(ctx, p)
	if err != nil {
		return err
	}
	machine := confirmed(now, decided)
	if machine == nil {
		return now.WhyNotConfirmed()
	}
	if err := c.cordon(ctx, decided.Cordon); err != nil {
		return err
	}
	c.eventOn(machine, corev1.EventTypeNormal, fmt.Sprintf("cordoned node %s, which is not Ready and hosts no member, so that "+
		"the Machine API drains it without waiting for another cordoned node", decided.Cordon))
	return nil
}

// mustLeave reports whether a drain waits for a pod. The operator manages the pods of etcd's namespace itself.
func mustLeave(pod *corev1.Pod, now time.Time) bool {
	owner := metav1.GetControllerOf(pod)
	switch {
	case metav1.HasAnnotation(pod.ObjectMeta, corev1.MirrorPodAnnotationKey), owner != nil && owner.Kind == "DaemonSet":
	case pod.Namespace == names.EtcdNamespace, pod.Labels["cluster.x-k8s.io/drain"] == "skip":
	case pod.Status.Phase == corev1.PodSucceeded, pod.Status.Phase == corev1.PodFailed:
	default:
		return pod.DeletionTimestamp == nil || now.Sub(pod.DeletionTimestamp.Time) < stuckAfter
	}
	return false
}

// evict asks once. A refusal, usually by a PodDisruptionBudget, is no failure: the next round asks again.
func (c *controller) evict(ctx context.Context, pod *corev1.Pod) {
	if pod.DeletionTimestamp != nil {
		return
	}
	eviction := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "policy/v1", "kind": "Eviction", "metadata": map[string]any{"name": pod.Name},
		// A StatefulSet may have created a pod of this name on another node by now.
		"deleteOptions": map[string]any{"preconditions": map[string]any{"uid": string(pod.UID)}},
	}}
	_, err := c.dynamic.Resource(pods).Namespace(pod.Namespace).Create(ctx, eviction, metav1.CreateOptions{}, "eviction")
	if err != nil {
		klog.FromContext(ctx).Info("pod not evicted yet", "pod", klog.KObj(pod), "reason", err.Error())
	}
}
