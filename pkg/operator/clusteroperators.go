package operator

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/operator/status"
	"github.com/openshift/library-go/pkg/operator/v1helpers"

	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/conditions"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// routineWork are conditions that do not make the ClusterOperator Progressing (rule R9.2). Administrators and upgrades wait
// while it is, and OpenShift forbids it while nodes are drained and rebooted. A replacement or a rollout that blocks drains
// has a condition of its own.
var routineWork = conditions.With(conditions.Routine)

// withoutRoutineWork is the etcd resource as the ClusterOperator sums it up.
type withoutRoutineWork struct{ v1helpers.OperatorClient }

// GetOperatorState implements v1helpers.OperatorClient.
func (c withoutRoutineWork) GetOperatorState() (*operatorv1.OperatorSpec, *operatorv1.OperatorStatus, string, error) {
	spec, status, version, err := c.OperatorClient.GetOperatorState()
	if err != nil {
		return nil, nil, "", err
	}
	status = status.DeepCopy()
	status.Conditions = slices.DeleteFunc(status.Conditions, func(c operatorv1.OperatorCondition) bool {
		return slices.Contains(routineWork, c.Type)
	})
	for i, c := range status.Conditions {
		if e := conditions.Lookup(c.Type); e.Is(conditions.UnknownPasses) && c.Status == operatorv1.ConditionUnknown {
			status.Conditions[i].Status = operatorv1.ConditionStatus(e.Good)
		}
	}
	return spec, status, version, nil
}

// inertia says how long a condition is Degraded before the ClusterOperator is. A split brain does not wait (rule R17.1).
var inertia = status.MustNewInertia(degradedInertia,
	status.InertiaCondition{ConditionTypeMatcher: regexp.MustCompile("^(" + strings.Join(conditions.With(conditions.NoInertia), "|") + ")$")}).Inertia

// gist changes when more than the messages of the ClusterOperator must change. The first Degraded condition counts, despite the inertia.
func gist(client v1helpers.OperatorClient, versions status.VersionGetter) string {
	_, present, _, err := client.GetOperatorState()
	if err != nil {
		return err.Error()
	}
	seen := map[string]bool{}
	for _, c := range present.Conditions {
		if conditions.Lookup(c.Type).Is(conditions.Urgent) && c.Status == operatorv1.ConditionTrue {
			seen[c.Type] = true
		}
		for _, kind := range []string{
			operatorv1.OperatorStatusTypeAvailable, operatorv1.OperatorStatusTypeProgressing, operatorv1.OperatorStatusTypeUpgradeable,
			operatorv1.OperatorStatusTypeDegraded,
		} {
			if strings.HasSuffix(c.Type, kind) {
				seen[kind+string(c.Status)] = true
			}
		}
	}
	return fmt.Sprint(seen, versions.GetVersions())
}

// keptConditions belong to controllers that only the stock operator has. OpenShift's tests require that they exist.
var keptConditions = conditions.With(conditions.Kept)

// stockConditions returns a controller that keeps those conditions False, whatever the stock operator said last.
func stockConditions() pass.Controller {
	return pass.Controller{
		Name: "StockConditions",
		Act:  func(context.Context, *pass.Pass) pass.Result { return pass.Result{} },
		Conditions: func(*pass.Pass, []pass.Line, []pass.Line) (all []operatorv1.OperatorCondition) {
			for _, name := range keptConditions {
				all = append(all, operatorv1.OperatorCondition{Type: name, Status: operatorv1.ConditionFalse, Reason: explain.NotApplicable})
			}
			return all
		},
	}
}
