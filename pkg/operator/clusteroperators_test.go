package operator

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	operatorv1 "github.com/openshift/api/operator/v1"
	applyoperatorv1 "github.com/openshift/client-go/operator/applyconfigurations/operator/v1"
	"github.com/openshift/library-go/pkg/controller/controllercmd"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/events"
	"github.com/openshift/library-go/pkg/operator/status"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/clock"
	testclock "k8s.io/utils/clock/testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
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

func condition(name string, status operatorv1.ConditionStatus, because reason.Reason) operatorv1.OperatorCondition {
	return operatorv1.OperatorCondition{Type: name, Status: status, Reason: string(because)}
}

func showing(conditions ...operatorv1.OperatorCondition) v1helpers.OperatorClient {
	spec := &operatorv1.OperatorSpec{ManagementState: operatorv1.Managed}
	return v1helpers.NewFakeOperatorClient(spec, &operatorv1.OperatorStatus{Conditions: slices.Clone(conditions)}, nil)
}

// R9.2
func TestNeitherADrainNorADefragmentationIsProgressOfTheCluster(t *testing.T) {
	for _, because := range []reason.Reason{
		reason.DrainsWaitForDefragmentation, reason.DrainsWaitForCordonedNode, reason.DrainsWaitForVoter, reason.CreatingGuard,
	} {
		reported := []operatorv1.OperatorCondition{
			condition("DefragControllerProgressing", "True", reason.Defragmenting),
			condition("GuardControllerProgressing", "True", because),
			condition("GuardControllerDegraded", "True", because),
			condition("InstallerControllerProgressing", "True", reason.WaitingForDefragmentation),
		}
		_, got, _, err := withoutRoutineWork{showing(reported...)}.GetOperatorState()
		if diff := cmp.Diff(reported[2:], got.Conditions); diff != "" || err != nil {
			t.Errorf("%v (-want +got):\n%s", err, diff)
		}
	}
}

// R17.1
func TestASplitBrainDegradesTheClusterOperatorAtOnceAndADoubtNever(t *testing.T) {
	for _, test := range []struct {
		name      string
		age       time.Duration
		has, want operatorv1.ConditionStatus
	}{
		{"EtcdFormerClusterDegraded", time.Second, "True", "True"},
		{"EtcdFormerClusterDegraded", time.Hour, "Unknown", "False"},
		{"GuardControllerDegraded", time.Minute, "True", "False"},
	} {
		c := operatorv1.OperatorCondition{Type: test.name, Status: test.has, Message: "the cause"}
		c.LastTransitionTime.Time = time.Now().Add(-test.age)
		_, shown, _, _ := withoutRoutineWork{showing(c)}.GetOperatorState()
		got := status.UnionCondition("Degraded", "False", inertia, shown.Conditions...)
		if got.Status != test.want || got.Message != test.name+": the cause" {
			t.Errorf("%+v: got %+v", test, got)
		}
	}
}

func TestConditionsThatOpenShiftRequiresStayAndAreFalse(t *testing.T) {
	source, etcd := &passtest.Source{}, passtest.NewEtcdResource(operatorv1.Managed)
	left := applyoperatorv1.OperatorCondition().WithType("FSyncControllerDegraded").WithStatus("True").
		WithReason("Error").WithMessage("slow")
	if err := etcd.ApplyOperatorStatus(t.Context(), "stock", applyoperatorv1.OperatorStatus().WithConditions(left)); err != nil {
		t.Fatal(err)
	}
	source.Publish(pass.Pass{})
	o := &pass.Operator{Source: source, Client: etcd, Clock: clock.RealClock{}}
	syncing := factory.NewSyncContext("test", events.NewInMemoryRecorder("test", o.Clock))
	if err := pass.Sync(o, stockConditions())(t.Context(), syncing); err != nil {
		t.Fatal(err)
	}
	_, status, _, err := etcd.GetOperatorState()
	if err != nil || len(status.Conditions) != 8 {
		t.Fatalf("got %+v, %v", status, err)
	}
	for _, c := range status.Conditions {
		if c.Status != operatorv1.ConditionFalse || c.Message != "" || slices.Contains(staleConditions, c.Type) {
			t.Errorf("%+v is not False, or is removed again", c)
		}
	}
}

func TestTheClusterOperatorFollowsAStatusSoonerThanAMessage(t *testing.T) {
	now := testclock.NewFakeClock(time.Unix(1_000_000, 0))
	cc := &controllercmd.ControllerContext{Clock: now, EventRecorder: events.NewInMemoryRecorder("test", now)}
	runs, versions, client := 0, status.NewVersionGetter(), showing()
	inner := factory.New().ResyncEvery(time.Hour).
		WithSync(func(context.Context, factory.SyncContext) error { runs++; return nil }).ToController("inner", cc.EventRecorder)
	controller := paced(inner, cc, func() string { return gist(client, versions) }, nil)
	syncing := factory.NewSyncContext("test", cc.EventRecorder)
	defer syncing.Queue().ShutDown()
	for i, step := range []struct {
		after       time.Duration
		progressing operatorv1.ConditionStatus
		version     string
		runs        int
	}{
		{0, "False", "1", 1}, {time.Second, "True", "1", 1}, {statusPace, "True", "1", 2},
		{statusPace, "True", "1", 2}, {messagePace, "True", "1", 3},
		{statusPace, "True", "2", 4}, {statusPace, "False", "2", 5},
	} {
		now.Step(step.after)
		client = showing(condition("AProgressing", step.progressing, reason.Reason(rune('a'+i))))
		versions.SetVersion("etcd", step.version)
		if err := controller.Sync(t.Context(), syncing); err != nil || runs != step.runs {
			t.Fatalf("step %d: %d runs, want %d; %v", i, runs, step.runs, err)
		}
	}
	if gist(showing(condition("ADegraded", "True", "a")), versions) == gist(showing(condition("ADegraded", "False", "a")), versions) {
		t.Error("the beginning and the end of a Degraded condition wait like a message")
	}
	other := condition("ADegraded", "True", "a")
	for _, urgent := range []string{"EtcdPeerLinksDegraded", "EtcdMembersDegraded"} {
		if gist(showing(other), versions) == gist(showing(other, condition(urgent, "True", "b")), versions) {
			t.Errorf("%s waits like a message", urgent)
		}
	}
}
