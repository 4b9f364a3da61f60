package explain

import (
	configv1 "github.com/openshift/api/config/v1"
	operatorv1 "github.com/openshift/api/operator/v1"
)

// library-go has these helpers too, but importing them would add every Kubernetes client and informer to the plugin.

func operatorCondition(all []operatorv1.OperatorCondition, name string) *operatorv1.OperatorCondition {
	for i := range all {
		if all[i].Type == name {
			return &all[i]
		}
	}
	return nil
}

func statusCondition(
	all []configv1.ClusterOperatorStatusCondition, name configv1.ClusterStatusConditionType,
) *configv1.ClusterOperatorStatusCondition {
	for i := range all {
		if all[i].Type == name {
			return &all[i]
		}
	}
	return nil
}
