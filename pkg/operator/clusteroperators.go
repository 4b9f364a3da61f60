package operator

import (
	"slices"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/operator/v1helpers"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/defrag"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/guard"
)

// withoutDefragmentation leaves out what is said while a member is defragmented. The cluster stays as it is, and people and upgrades
// wait while its ClusterOperator is Progressing.
type withoutDefragmentation struct{ v1helpers.OperatorClient }

// GetOperatorState implements v1helpers.OperatorClient.
func (c withoutDefragmentation) GetOperatorState() (*operatorv1.OperatorSpec, *operatorv1.OperatorStatus, string, error) {
	spec, status, version, err := c.OperatorClient.GetOperatorState()
	if err != nil {
		return nil, nil, "", err
	}
	status = status.DeepCopy()
	status.Conditions = slices.DeleteFunc(status.Conditions, func(c operatorv1.OperatorCondition) bool {
		return c.Type == defrag.Name+operatorv1.OperatorStatusTypeProgressing ||
			c.Type == guard.Name+operatorv1.OperatorStatusTypeProgressing && c.Reason == string(reason.DrainsWaitForDefragmentation)
	})
	return spec, status, version, nil
}
