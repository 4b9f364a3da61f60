package observe

import (
	"maps"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// GuardNode returns the node of a guard pod. Our guards always have one. A pod without a node gets a name that no Node can have, so
// it belongs to no voter. It must still be counted, since the disruption controller counts every pod that the budget selects (rule
// R7.2).
func GuardNode(pod *corev1.Pod) facts.NodeName {
	if pod.Spec.NodeName == "" {
		return facts.NodeName("(none; pod " + pod.Name + ")")
	}
	return facts.NodeName(pod.Spec.NodeName)
}

// IsGuard reports whether a pod of openshift-etcd is a guard (rule R7.1).
func IsGuard(pod *corev1.Pod) bool { return pod.Labels[appLabel] == appGuard }

// convertGuards reads the guard pods and their budget.
func (c *conversion) convertGuards() {
	c.s.GuardList = c.Objects.Pods.Complete
	for i := range c.Objects.Pods.Items {
		pod := &c.Objects.Pods.Items[i]
		if !IsGuard(pod) {
			continue
		}
		c.s.Guards = append(c.s.Guards, facts.Guard{
			Node:     GuardNode(pod),
			Phase:    facts.PodPhase(pod.Status.Phase),
			Ready:    PodReady(pod).Holds(),
			Deleting: pod.DeletionTimestamp != nil,
			Outdated: c.GuardOutdated != nil && c.GuardOutdated(pod),
		})
	}
	c.s.Budget = facts.Budget{Present: c.Objects.Budget.Exists}
	if budget := c.Objects.Budget.Value; c.s.Budget.Present.Holds() {
		c.s.Budget.MinAvailable = minAvailable(budget)
		c.s.Budget.Observed = budget.Status.ObservedGeneration == budget.Generation && selectsGuards(budget.Spec.Selector)
		c.s.Budget.DisruptionsAllowed = int(budget.Status.DisruptionsAllowed)
	}
}

// Misshapen reports whether a budget says anything else than that a number of guards must stay. The operator writes such a one anew.
func Misshapen(budget *policyv1.PodDisruptionBudget) bool {
	spec := budget.Spec
	return spec.MinAvailable == nil || spec.MinAvailable.Type != intstr.Int || !selectsGuards(spec.Selector) ||
		spec != policyv1.PodDisruptionBudgetSpec{MinAvailable: spec.MinAvailable, Selector: spec.Selector}
}

// selectsGuards reports whether a budget speaks of all guards and of nothing else. What the disruption controller makes of
// another selection says nothing about the guards.
func selectsGuards(selector *metav1.LabelSelector) bool {
	return selector != nil && len(selector.MatchExpressions) == 0 && maps.Equal(selector.MatchLabels, map[string]string{appLabel: appGuard})
}

// minAvailable is in pods. An older operator may have written a percentage or maxUnavailable; then the number that the
// disruption controller made of it counts.
func minAvailable(budget *policyv1.PodDisruptionBudget) int {
	if m := budget.Spec.MinAvailable; m != nil && m.Type == intstr.Int {
		return m.IntValue()
	}
	return int(budget.Status.DesiredHealthy)
}
