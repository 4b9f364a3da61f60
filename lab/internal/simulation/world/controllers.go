package world

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"time"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/lab/internal/simulation/api"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// reconcile is one round of all that write to the API. The budgets come first, so that they lag behind the pods.
func (w *world) reconcile() {
	pods := api.List[corev1.Pod](w.store)
	for _, budget := range api.List[policyv1.PodDisruptionBudget](w.store) {
		w.syncBudget(budget, pods)
	}
	for _, h := range w.hosts {
		if h.hasKubelet() && !h.cutOff {
			h.syncWithAPI(pods)
		}
	}
	grace := map[bool]time.Duration{false: 16 * time.Second, true: 50 * time.Second}[w.scenario.DefaultNodeMonitor]
	for _, h := range w.hosts {
		if node := api.Get[corev1.Node](w.store, "", h.name); node != nil && time.Since(h.reported) > grace {
			w.setReady(node, corev1.ConditionUnknown)
		}
	}
	for _, pod := range api.List[corev1.Pod](w.store) {
		w.followNode(pod)
	}
	for _, d := range api.List[appsv1.Deployment](w.store) {
		w.syncDeployment(d)
	}
	for _, m := range api.List[machinev1beta1.Machine](w.store) {
		w.syncMachine(m)
	}
	w.rollOutKubeAPIServer()
}

func (w *world) syncBudget(b *policyv1.PodDisruptionBudget, pods []*corev1.Pod) {
	s := policyv1.PodDisruptionBudgetStatus{ObservedGeneration: b.Generation}
	for _, pod := range pods {
		if api.Selects(b.Namespace, b.Spec.Selector, pod) {
			if s.ExpectedPods++; api.Ready(pod) && pod.DeletionTimestamp == nil {
				s.CurrentHealthy++
			}
		}
	}
	if b.Spec.MinAvailable != nil {
		s.DesiredHealthy = b.Spec.MinAvailable.IntVal
	} else if d := api.Get[appsv1.Deployment](w.store, b.Namespace, "apiserver"); d != nil {
		s.DesiredHealthy = *d.Spec.Replicas - b.Spec.MaxUnavailable.IntVal
	}
	if s.DisruptionsAllowed = max(s.CurrentHealthy-s.DesiredHealthy, 0); !reflect.DeepEqual(s, b.Status) {
		b = b.DeepCopy()
		b.Status = s
		w.store.Put(b)
	}
}

// followNode is the scheduler, the two garbage collectors, and the controllers of a Node's life cycle and its taints.
func (w *world) followNode(pod *corev1.Pod) {
	switch node := api.Get[corev1.Node](w.store, "", pod.Spec.NodeName); {
	case pod.Spec.NodeName == "":
		w.schedule(pod)
	case node == nil && w.after(pod, "orphan", 40*time.Second):
		w.store.Delete(pod, true)
	case node == nil:
		if slices.ContainsFunc(pod.OwnerReferences, func(o metav1.OwnerReference) bool { return o.Kind == "Node" }) {
			w.store.Delete(pod, false)
		}
	case !isReady(node):
		w.setStatus(pod, pod.Status.Phase, false, pod.Status.ContainerStatuses...)
		limit := facts.First(pod.Spec.Tolerations, func(t corev1.Toleration) bool { return t.Key == corev1.TaintNodeUnreachable }).TolerationSeconds
		if limit != nil && time.Since(node.Status.Conditions[0].LastTransitionTime.Time).Seconds() > float64(*limit) {
			w.store.Delete(pod, false)
		}
	}
}

func (w *world) masters() []*corev1.Node {
	return slices.DeleteFunc(api.List[corev1.Node](w.store), func(node *corev1.Node) bool {
		return !metav1.HasLabel(node.ObjectMeta, rolePrefix+"master")
	})
}

func (w *world) schedule(pod *corev1.Pod) {
	var fit []string
	for _, node := range w.masters() {
		taken := pod.Spec.Affinity != nil && pod.Spec.Affinity.PodAntiAffinity != nil &&
			slices.ContainsFunc(api.List[corev1.Pod](w.store), func(other *corev1.Pod) bool {
				return other.Namespace == pod.Namespace && other.Spec.NodeName == node.Name
			})
		if isReady(node) && !node.Spec.Unschedulable && !taken {
			fit = append(fit, node.Name)
		}
	}
	if slices.Contains(fit, w.scenario.OperatorOn) {
		fit = []string{w.scenario.OperatorOn}
	}
	if len(fit) > 0 {
		pod = pod.DeepCopy()
		pod.Spec.NodeName = fit[rand.N(len(fit))]
		w.store.Put(pod)
	}
}

// syncDeployment rolls out with maxSurge 0 and maxUnavailable 1, as all three Deployments do.
func (w *world) syncDeployment(d *appsv1.Deployment) {
	template := &d.Spec.Template
	var current, outdated []*corev1.Pod
	for _, pod := range api.List[corev1.Pod](w.store) {
		if !api.Selects(d.Namespace, d.Spec.Selector, pod) || pod.DeletionTimestamp != nil {
			continue
		}
		if maps.Equal(pod.Annotations, template.Annotations) && reflect.DeepEqual(&pod.Spec.Containers[0], &template.Spec.Containers[0]) {
			current = append(current, pod)
		} else {
			outdated = append(outdated, pod)
		}
	}
	all, unready := slices.Concat(outdated, current), func(pod *corev1.Pod) bool { return !api.Ready(pod) }
	switch wanted := int(*d.Spec.Replicas); {
	case len(all) < wanted:
		pod := &corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec, Status: corev1.PodStatus{Phase: corev1.PodPending}}
		pod.Namespace, pod.Name = d.Namespace, fmt.Sprintf("%s-%08x", d.Name, rand.Uint32())
		w.store.Put(pod)
	case len(all) > wanted, len(outdated) > 0 && !slices.ContainsFunc(current, unready):
		w.store.Delete(cmp.Or(facts.First(all, unready), all[0]), false)
	}
	ready := int32(facts.Count(all, api.Ready))
	s := appsv1.DeploymentStatus{
		ObservedGeneration: d.Generation, Replicas: int32(len(all)), UpdatedReplicas: int32(len(current)), ReadyReplicas: ready, AvailableReplicas: ready,
	}
	if !reflect.DeepEqual(s, d.Status) {
		d = d.DeepCopy()
		d.Status = s
		w.store.Put(d)
	}
}
