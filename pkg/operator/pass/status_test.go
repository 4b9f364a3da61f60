package pass_test

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	applyoperatorv1 "github.com/openshift/client-go/operator/applyconfigurations/operator/v1"
	"github.com/openshift/library-go/pkg/apiserver/jsonpatch"
	"github.com/openshift/library-go/pkg/operator/v1helpers"

	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

// R9.2
func TestConditionsAreWrittenTogether(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		with := func(name string) *applyoperatorv1.OperatorStatusApplyConfiguration {
			return applyoperatorv1.OperatorStatus().WithConditions(
				applyoperatorv1.OperatorCondition().WithType(name).WithStatus(operatorv1.ConditionTrue).WithReason("Why").WithMessage(""))
		}
		resource, source := passtest.NewEtcdResource(operatorv1.Managed), &passtest.Source{}
		writes, failures := make(chan string, 10), make(chan error, 1)
		status := pass.NewStatus(resource, source, func(_ context.Context, patch []byte) error {
			if len(failures) > 0 {
				return <-failures
			}
			var got operatorv1.Etcd
			err := json.Unmarshal(patch, &got)
			written := []string{got.ResourceVersion}
			for _, c := range got.Status.Conditions {
				written = append(written, c.Type)
			}
			writes <- strings.Join(written, " ")
			return err
		})
		go status.Run(t.Context())
		report := func(client v1helpers.OperatorClient, name string) {
			if err := client.ApplyOperatorStatus(t.Context(), name, with(name)); err != nil {
				t.Fatal(err)
			}
		}
		want := func(when string, want ...string) {
			t.Helper()
			<-time.After(time.Minute)
			var got []string
			for len(writes) > 0 {
				got = append(got, <-writes)
			}
			if !slices.Equal(got, want) {
				t.Errorf("%s: wrote %q, want %q", when, got, want)
			}
		}

		report(resource, "Foreign")
		report(status, "B")
		report(status, "A")
		want("two controllers", "1 Foreign A B")
		failures <- errors.New("conflict")
		report(status, "C")
		want("after a failure", "1 Foreign C")
		report(status, "Foreign")
		want("nothing new")
		resource.SetLive(operatorv1.Unmanaged)
		report(status, "D")
		want("unmanaged")
		report(status, "ManagementStateDegraded")
		want("about being unmanaged", "1 Foreign ManagementStateDegraded")
		if source.Asked() > 0 {
			t.Error("a write has asked for a pass, which probes every host")
		}
	})
}

// R9.2
func TestAChangeOfStatusIsWrittenAtOnceAndAMessageSoon(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		with := func(status operatorv1.ConditionStatus, message string) *applyoperatorv1.OperatorStatusApplyConfiguration {
			return applyoperatorv1.OperatorStatus().WithConditions(
				applyoperatorv1.OperatorCondition().WithType("X").WithStatus(status).WithReason("").WithMessage(message))
		}
		resource, source := passtest.NewEtcdResource(operatorv1.Managed), &passtest.Source{}
		status := pass.NewStatus(resource, source, func(ctx context.Context, patch []byte) error {
			var got operatorv1.Etcd
			if err := json.Unmarshal(patch, &got); err != nil {
				return err
			}
			return resource.ApplyOperatorStatus(ctx, "", with(got.Status.Conditions[0].Status, got.Status.Conditions[0].Message))
		})
		go status.Run(t.Context())
		// library-go's controllers report before the first pass too.
		_ = status.ApplyOperatorStatus(t.Context(), "", with("True", "early"))
		after(time.Minute)
		for _, step := range []struct {
			status      operatorv1.ConditionStatus
			says, shows string
		}{{"True", "a", "a"}, {"True", "b", "a"}, {"True", "c", "c"}, {"False", "d", "d"}} {
			source.Publish(pass.Pass{})
			_ = status.ApplyOperatorStatus(t.Context(), "", with(step.status, step.says))
			if after(2500 * time.Millisecond); resource.Condition("X").Message != step.shows {
				t.Errorf("%+v: got %+v", step, resource.Condition("X"))
			}
		}
		_ = status.ApplyOperatorStatus(t.Context(), "", with("True", "taken back"))
		_ = status.ApplyOperatorStatus(t.Context(), "", with("False", "d"))
		if after(time.Minute); resource.Condition("X").Message != "d" {
			t.Errorf("got %+v", resource.Condition("X"))
		}
	})
}

// R9.2
func TestAllWritersOfTheStatusShareOneLimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		resource := v1helpers.NewFakeStaticPodOperatorClient(&operatorv1.StaticPodOperatorSpec{}, &operatorv1.StaticPodOperatorStatus{}, nil, nil)
		client, began := pass.NewStatus(resource, nil, nil).ForStaticPods(resource), time.Now()
		nodes := applyoperatorv1.StaticPodOperatorStatus().WithNodeStatuses(applyoperatorv1.NodeStatus().WithNodeName("node-a"))
		conditions := applyoperatorv1.StaticPodOperatorStatus().WithConditions(applyoperatorv1.OperatorCondition().WithType("X").WithStatus("True"))
		for range 6 {
			if err := errors.Join(
				client.ApplyOperatorStatus(t.Context(), "", applyoperatorv1.OperatorStatus().WithLatestAvailableRevision(2)),
				client.ApplyStaticPodOperatorStatus(t.Context(), "", nodes),
				client.PatchOperatorStatus(t.Context(), jsonpatch.New()),
				client.PatchStaticOperatorStatus(t.Context(), jsonpatch.New()),
				client.ApplyStaticPodOperatorStatus(t.Context(), "", conditions),
			); err != nil {
				t.Fatal(err)
			}
		}
		// Four of the 24 writes are the burst. Conditions alone are only collected.
		_, status, _, _ := resource.GetStaticPodOperatorState()
		if took := time.Since(began).Round(time.Millisecond); took != 10*time.Second || len(status.NodeStatuses) != 1 || len(status.Conditions) > 0 {
			t.Errorf("after %s of virtual time, the status is %+v", took, status)
		}
	})
}

type slowResource struct{ *passtest.EtcdResource }

func (r slowResource) GetOperatorStateWithQuorum(ctx context.Context) (*operatorv1.OperatorSpec, *operatorv1.OperatorStatus, string, error) {
	<-time.After(7 * time.Second)
	return r.EtcdResource.GetOperatorStateWithQuorum(ctx)
}

// R9.2
func TestASlowReadLeavesTheWriteItsTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		result := make(chan error, 1)
		status := pass.NewStatus(slowResource{passtest.NewEtcdResource(operatorv1.Managed)}, nil, func(ctx context.Context, _ []byte) error {
			<-time.After(7 * time.Second)
			result <- ctx.Err()
			return nil
		})
		go status.Run(t.Context())
		_ = status.ApplyOperatorStatus(t.Context(), "", applyoperatorv1.OperatorStatus().WithConditions(
			applyoperatorv1.OperatorCondition().WithType("X").WithStatus("True")))
		if err := <-result; err != nil {
			t.Error(err)
		}
	})
}
