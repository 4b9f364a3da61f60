package revisions

import (
	"context"
	"testing"

	operatorv1 "github.com/openshift/api/operator/v1"
	applyoperatorv1 "github.com/openshift/client-go/operator/applyconfigurations/operator/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

// countingCollector writes nothing, as if the next pass had not come yet.
type countingCollector struct {
	*passtest.EtcdResource
	got int
}

func (c *countingCollector) ApplyOperatorStatus(context.Context, string, *applyoperatorv1.OperatorStatusApplyConfiguration) error {
	c.got++
	return nil
}

// R9.2
func TestConditionsOfLibraryGoAreCollectedUnlessTheyAreShown(t *testing.T) {
	with := func(status operatorv1.ConditionStatus) *applyoperatorv1.StaticPodOperatorStatusApplyConfiguration {
		return applyoperatorv1.StaticPodOperatorStatus().WithConditions(
			applyoperatorv1.OperatorCondition().WithType("X").WithStatus(status).WithReason("").WithMessage(""))
	}
	collector := &countingCollector{EtcdResource: passtest.NewEtcdResource(operatorv1.Managed)}
	if err := collector.EtcdResource.ApplyOperatorStatus(t.Context(), "", &with("False").OperatorStatusApplyConfiguration); err != nil {
		t.Fatal(err)
	}
	client := &collected{collector: collector}
	// The last step takes back what has not been written yet.
	for i, step := range []struct {
		status operatorv1.ConditionStatus
		got    int
	}{{"False", 1}, {"False", 1}, {"True", 2}, {"True", 3}, {"False", 4}} {
		if err := client.ApplyStaticPodOperatorStatus(t.Context(), "", with(step.status)); err != nil || collector.got != step.got {
			t.Fatalf("step %d: the collector was called %d times, want %d; %v", i, collector.got, step.got, err)
		}
	}
}
