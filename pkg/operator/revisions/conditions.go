package revisions

import (
	"context"
	"slices"

	operatorv1 "github.com/openshift/api/operator/v1"
	applyoperatorv1 "github.com/openshift/client-go/operator/applyconfigurations/operator/v1"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	"k8s.io/utils/ptr"

	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// collected is the client of one library-go controller that writes nothing but conditions. It hands them to another client,
// which writes them together with those of all other controllers (rule R9.2).
type collected struct {
	v1helpers.StaticPodOperatorClient
	collector v1helpers.OperatorClient
	last      []operatorv1.OperatorCondition
}

// ApplyStaticPodOperatorStatus implements v1helpers.StaticPodOperatorClient. It is called whenever a pod changes.
func (c *collected) ApplyStaticPodOperatorStatus(ctx context.Context, manager string,
	status *applyoperatorv1.StaticPodOperatorStatusApplyConfiguration) error {
	var conditions []operatorv1.OperatorCondition
	for _, one := range status.Conditions {
		conditions = append(conditions, operatorv1.OperatorCondition{
			Type: *one.Type, Status: *one.Status, Reason: ptr.Deref(one.Reason, ""), Message: ptr.Deref(one.Message, ""),
		})
	}
	_, cached, _, err := c.collector.GetOperatorState()
	if err == nil && slices.Equal(conditions, c.last) && pass.Shows(cached, conditions) {
		return nil
	}
	c.last = conditions
	return c.collector.ApplyOperatorStatus(ctx, manager, &status.OperatorStatusApplyConfiguration)
}
