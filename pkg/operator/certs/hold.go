package certs

import (
	"slices"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/operator/v1helpers"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// holdsIn returns the holds that are in force.
func holdsIn(p *pass.Pass) (all []facts.Hold) {
	for _, h := range facts.NewView(&p.Snapshot).AdminHolds() {
		if h.InForce {
			all = append(all, *h)
		}
	}
	return all
}

// conditions has a third condition while a rotation overrides a hold. The rollout needs that fact too, and a condition
// brings it to both observers, neither of which reads Secrets (rule R20.3).
func conditions(p *pass.Pass, degraded, progress []pass.Line) []operatorv1.OperatorCondition {
	all := []operatorv1.OperatorCondition{pass.Condition(Name+"Degraded", degraded), pass.Condition(Name+"Progressing", progress)}
	urgent := slices.DeleteFunc(slices.Clone(progress), func(l pass.Line) bool { return l.About.Reason != reason.RotationOverridesHold })
	if etcd := p.Objects.Etcd; len(urgent) > 0 || etcd.Exists.Holds() && v1helpers.IsOperatorConditionTrue(etcd.Value.Status.Conditions, observe.OverrideCondition) {
		all = append(all, pass.Condition(observe.OverrideCondition, urgent))
	}
	return all
}
