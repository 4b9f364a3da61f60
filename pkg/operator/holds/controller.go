package holds

import (
	"context"

	operatorv1 "github.com/openshift/api/operator/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// Name is the controller's name and the prefix of its conditions.
const Name = "EtcdHold"

// New returns the controller.
func New() pass.Controller { return pass.Controller{Name: Name, Act: act, Conditions: conditions} }

func act(_ context.Context, p *pass.Pass) (r pass.Result) {
	for _, h := range facts.NewView(&p.Snapshot).AdminHolds() {
		r.Findings = append(r.Findings, pass.Say(decide.AboutHold(h))...)
		if !h.Changes.IsZero() && (r.Next.IsZero() || h.Changes.Before(r.Next)) {
			r.Next = h.Changes
		}
	}
	return r
}

func conditions(p *pass.Pass, degraded, _ []pass.Line) []operatorv1.OperatorCondition {
	if !p.Objects.Etcd.Exists.Holds() || !p.Snapshot.NodeList.Holds() {
		return nil
	}
	var inForce, others []pass.Line
	for _, h := range facts.NewView(&p.Snapshot).AdminHolds() {
		if line := pass.Say(decide.AboutHold(h)); h.InForce {
			inForce = append(inForce, line...)
		} else {
			others = append(others, line...)
		}
	}
	held := pass.Condition(observe.HoldCondition, append(inForce, others...))
	if len(inForce) == 0 {
		held.Status = operatorv1.ConditionFalse
	}
	return []operatorv1.OperatorCondition{pass.Condition(Name+"Degraded", degraded), held}
}
