package observer

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
)

// reportPods hands on each pod once. What is recorded of a pod cannot change.
func (o *Observer) reportPods(pods []corev1.Pod) {
	for _, pod := range pods {
		if o.isNew(string(pod.UID)) {
			seen := podOf(pod)
			seen.At = o.settings.Now()
			o.settings.Pod(seen)
		}
	}
}

func podOf(pod corev1.Pod) facts.Pod {
	p := facts.Pod{
		Namespace: pod.Namespace, Name: pod.Name, ServiceAccount: pod.Spec.ServiceAccountName, PriorityClass: pod.Spec.PriorityClassName,
	}
	for _, t := range pod.Spec.Tolerations {
		if t.Operator == corev1.TolerationOpExists && t.Effect != corev1.TaintEffectNoSchedule &&
			t.Effect != corev1.TaintEffectPreferNoSchedule && t.TolerationSeconds == nil {
			p.ToleratesForever = append(p.ToleratesForever, t.Key)
		}
	}
	for _, c := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		p.Containers = append(p.Containers, facts.Container{
			Name: c.Name, Image: c.Image, PullPolicy: string(c.ImagePullPolicy), MessagePolicy: string(c.TerminationMessagePolicy),
			Requests: resourceNames(c.Resources.Requests), Limits: resourceNames(c.Resources.Limits),
		})
	}
	return p
}

// resourceNames leaves out the resources whose quantity is zero.
func resourceNames(resources corev1.ResourceList) (names []string) {
	for _, name := range slices.Sorted(maps.Keys(resources)) {
		if quantity := resources[name]; !quantity.IsZero() {
			names = append(names, string(name))
		}
	}
	return names
}
