package size

import (
	"context"

	operatorv1 "github.com/openshift/api/operator/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// Name is the controller's name and its field manager.
	Name = "SizeController"

	evenCondition   = "EtcdVoterCountEven"
	workerCondition = "EtcdWorkerHasControlPlaneLabel"
)

// New returns the controller.
func New() pass.Controller {
	nothing := func(context.Context, *pass.Pass) pass.Result { return pass.Result{} }
	return pass.Controller{Name: Name, Act: nothing, Conditions: conditions}
}

// conditions leaves the conditions as they are unless the pass has read the members and the etcd resource.
func conditions(p *pass.Pass, _, _ []pass.Line) []operatorv1.OperatorCondition {
	if !p.Snapshot.MemberList.Holds() || !p.Objects.Etcd.Exists.Holds() {
		return nil
	}
	view := facts.NewView(&p.Snapshot)
	var even, grown []pass.Line
	if f := membership.EvenVoters(view); f.Reason != "" {
		even = pass.Say(f)
		if p.Etcd.GrowsBack() {
			// The missing members join by themselves (rule R17.9).
			even[0].Text = f.Message()
		}
	}
	if p.Snapshot.Grown {
		grown = []pass.Line{{Reason: "Grown", Text: "etcd has grown from a single node: 3 voters are desired, although the install-config says 1"}}
	}
	return []operatorv1.OperatorCondition{
		pass.Condition(evenCondition, even), pass.Condition(observe.GrownCondition, grown), zoneCondition(view),
		labelCondition(view),
	}
}

// labelCondition is not Degraded: the label does no harm to etcd, and must not hold up an upgrade (rule R14.10).
func labelCondition(view *facts.View) operatorv1.OperatorCondition {
	condition := pass.Condition(workerCondition, pass.Say(membership.LabelledWorkers(view)...))
	if condition.Status == operatorv1.ConditionFalse && view.MachineAPI == facts.Unknown {
		condition.Status, condition.Reason = operatorv1.ConditionUnknown, string(reason.MachineAPIUnknown)
	}
	return condition
}

func zoneCondition(view *facts.View) operatorv1.OperatorCondition {
	if f := membership.QuorumInOneZone(view); f.Reason != "" {
		return pass.Condition(observe.ZoneCondition, pass.Say(f))
	}
	condition := pass.Condition(observe.ZoneCondition, nil)
	if view.IsSpread() {
		condition.Reason = observe.SpreadReason
	}
	return condition
}
