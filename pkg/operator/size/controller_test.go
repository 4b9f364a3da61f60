package size

import (
	"strings"
	"testing"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

func conditionsOf(edits ...world.Edit) []operatorv1.OperatorCondition {
	p := pass.Pass{Decisions: decide.About(world.New(edits...))}
	p.Objects.Etcd = observe.Found(&operatorv1.Etcd{})
	return New().Conditions(&p, nil, nil)
}

func TestAnEvenNumberIsReportedWithTheSetting(t *testing.T) {
	if !v1helpers.IsOperatorConditionFalse(conditionsOf(), evenCondition) {
		t.Errorf("three voters: %+v", conditionsOf())
	}
	got := v1helpers.FindOperatorCondition(conditionsOf(world.Voter(world.D)), evenCondition)
	if got.Status != operatorv1.ConditionTrue || !strings.Contains(got.Message, "controlPlane.replicas") {
		t.Errorf("four voters: %+v", got)
	}
}

func TestAPassThatCannotReadKeepsTheConditions(t *testing.T) {
	if got := conditionsOf(func(w *world.World) { w.MemberList = facts.Unknown }); got != nil {
		t.Errorf("without the members: %+v", got)
	}
	if got := New().Conditions(&pass.Pass{Decisions: decide.About(world.New())}, nil, nil); got != nil {
		t.Errorf("without the etcd resource: %+v", got)
	}
}

// The condition that one operator writes is all that the next one knows of the growth.
func TestGrowthIsRemembered(t *testing.T) {
	desired := func(memory *observe.Memory, conditions []operatorv1.OperatorCondition) int {
		etcd := &operatorv1.Etcd{}
		etcd.Spec.ObservedConfig = runtime.RawExtension{Raw: []byte(`{"controlPlane":{"replicas":1}}`)}
		etcd.Status.Conditions = conditions
		objects := observe.Objects{Etcd: observe.Found(etcd)}
		objects.ControlPlaneMachineSet.Exists = facts.False
		s, _ := observe.Snapshot(observe.Pass{Objects: objects}, memory)
		return s.Desired.Replicas
	}
	memory := observe.ElapsedMemory()
	if got := desired(memory, conditionsOf()); got != 1 {
		t.Errorf("before the growth %d are desired", got)
	}
	if got := desired(memory, conditionsOf(func(w *world.World) { w.Grown = true })); got != 3 {
		t.Errorf("after the growth %d are desired", got)
	}
	if got := desired(memory, nil); got != 3 {
		t.Errorf("with a cache that lacks the condition %d are desired", got)
	}
}

func TestNoNodeIsAskedForWhileARestoredClusterGrowsBack(t *testing.T) {
	for _, stalled := range []bool{false, true} {
		p := pass.Pass{Decisions: decide.About(world.New(world.MemberGone(world.C)))}
		p.Objects.Etcd = observe.Found(&operatorv1.Etcd{})
		p.Etcd.Restore = observe.Found(&observe.Restore{Healthy: 2, Desired: 3, Stalled: stalled})
		got := v1helpers.FindOperatorCondition(New().Conditions(&p, nil, nil), evenCondition)
		if got.Status != operatorv1.ConditionTrue || strings.Contains(got.Message, "to unblock") != stalled {
			t.Errorf("stalled is %t: %+v", stalled, got)
		}
	}
}

// Each pass is made by a new operator, which knows only the conditions of the one before.
func TestAQuorumInOneZoneIsReportedAcrossRestarts(t *testing.T) {
	etcd := &operatorv1.Etcd{}
	for i, step := range []struct {
		zoneOfC string
		leaving bool
		want    string
	}{
		{"x", false, "False AsExpected"},
		{"z", false, "False SpreadOverZones"},
		{"x", true, "False SpreadOverZones"},
		{"x", false, "True QuorumInOneZone"},
		{"x", false, "True QuorumInOneZone"},
		{"z", false, "False SpreadOverZones"},
	} {
		seen, _ := observe.Snapshot(observe.Pass{Objects: observe.Objects{Etcd: observe.Found(etcd)}}, observe.ElapsedMemory())
		etcd.Status.Conditions = conditionsOf(world.InZone("x", world.A), world.InZone("y", world.B), world.InZone(step.zoneOfC, world.C),
			func(w *world.World) { w.WasSpread, w.Machine(world.C).Deleting = seen.WasSpread, step.leaving })
		if got := v1helpers.FindOperatorCondition(etcd.Status.Conditions, observe.ZoneCondition); string(got.Status)+" "+got.Reason != step.want {
			t.Errorf("step %d: got %+v, want %s", i, got, step.want)
		}
	}
}

func TestAWorkerWithTheLabelIsNamed(t *testing.T) {
	worker := world.Node(world.D, func(n *facts.Node) { n.ControlPlane, n.WorkerMachine = false, "w" })
	got := v1helpers.FindOperatorCondition(conditionsOf(world.NewNode(world.D), worker), workerCondition)
	if got.Status != operatorv1.ConditionTrue || !strings.Contains(got.Message, "oc label node node-d node-role.kubernetes.io/master-") {
		t.Errorf("a worker: %+v", got)
	}
	if !v1helpers.IsOperatorConditionFalse(conditionsOf(), workerCondition) {
		t.Errorf("no worker: %+v", conditionsOf())
	}
	unread := conditionsOf(func(w *world.World) { w.MachineAPI = facts.Unknown })
	if got := v1helpers.FindOperatorCondition(unread, workerCondition); got.Status != operatorv1.ConditionUnknown {
		t.Errorf("without the Machines: %+v", got)
	}
}
