package operator

import (
	"errors"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

func TestAnOperatorThatWasOvertakenByAnotherRunsAgainAndSaysNothing(t *testing.T) {
	resource := schema.GroupResource{Group: "config.openshift.io", Resource: "clusteroperators"}
	forbidden := apierrors.NewForbidden(resource, "etcd", errors.New("no"))
	for name, test := range map[string]struct{ answer, want error }{
		"it was first":                 {nil, nil},
		"it was overtaken":             {apierrors.NewConflict(resource, "etcd", errors.New("changed")), factory.SyntheticRequeueError},
		"any other error is passed on": {forbidden, forbidden},
	} {
		t.Run(name, func(t *testing.T) {
			// library-go compares with ==.
			if err := requeueOnConflict(test.answer); err != test.want {
				t.Errorf("got %v, want %v", err, test.want)
			}
		})
	}
}

func TestADefragmentationIsNoProgressOfTheCluster(t *testing.T) {
	say := func(conditionType string, because reason.Reason) operatorv1.OperatorCondition {
		return operatorv1.OperatorCondition{Type: conditionType, Status: operatorv1.ConditionTrue, Reason: string(because)}
	}
	reported := []operatorv1.OperatorCondition{
		say("DefragControllerProgressing", reason.Defragmenting), say("DefragControllerDegraded", reason.DefragmentationFailed),
		say("GuardControllerProgressing", reason.DrainsWaitForDefragmentation), say("InstallerControllerProgressing", reason.WaitingForDefragmentation),
	}
	client := withoutDefragmentation{v1helpers.NewFakeOperatorClient(&operatorv1.OperatorSpec{}, &operatorv1.OperatorStatus{Conditions: slices.Clone(reported)}, nil)}
	_, got, _, err := client.GetOperatorState()
	if diff := cmp.Diff([]operatorv1.OperatorCondition{reported[1], reported[3]}, got.Conditions); diff != "" || err != nil {
		t.Errorf("%v (-want +got):\n%s", err, diff)
	}
	reported[2].Reason = string(reason.DrainsWaitForMachine)
	client = withoutDefragmentation{v1helpers.NewFakeOperatorClient(&operatorv1.OperatorSpec{}, &operatorv1.OperatorStatus{Conditions: slices.Clone(reported)}, nil)}
	if _, got, _, _ := client.GetOperatorState(); len(got.Conditions) != 3 {
		t.Errorf("drains that wait for a Machine are left out: %+v", got.Conditions)
	}
}
