package revisions

import (
	"context"
	"slices"
	"testing"

	operatorv1 "github.com/openshift/api/operator/v1"
	applyoperatorv1 "github.com/openshift/client-go/operator/applyconfigurations/operator/v1"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/events"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

func TestLibraryGoDoesNotSeeNodesThatGetNoKeys(t *testing.T) {
	var p pass.Pass
	p.Snapshot.Nodes = []facts.Node{
		{Name: "master", ControlPlane: true}, {Name: "worker", WorkerMachine: "w"},
		{Name: "unconfirmed", ControlPlane: true, Unconfirmed: true}, {Name: "installed", ControlPlane: true, Unconfirmed: true},
	}
	source := &passtest.Source{}
	var status operatorv1.StaticPodOperatorStatus
	for name, current := range map[string]int{"master": 0, "worker": 1, "unconfirmed": 0, "installed": 1, "unseen": 0} {
		if name != "unseen" {
			node := corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{masterLabel: ""}}}
			p.Objects.Nodes.Items = append(p.Objects.Nodes.Items, node)
		}
		p.Snapshot.NodeStatuses = append(p.Snapshot.NodeStatuses, facts.NodeStatus{Node: facts.NodeName(name), Current: current})
		status.NodeStatuses = append(status.NodeStatuses, operatorv1.NodeStatus{NodeName: name, CurrentRevision: int32(current)})
	}
	resource := &appliedNodes{StaticPodOperatorClient: v1helpers.NewFakeStaticPodOperatorClient(
		&operatorv1.StaticPodOperatorSpec{}, &operatorv1.StaticPodOperatorStatus{}, nil, nil)}
	recorder := events.NewInMemoryRecorder("", clock.RealClock{})
	controller := newNodeController(Config{Client: resource, Source: source, Recorder: recorder})
	// Nothing is applied while the Nodes are unknown, nor between a sync that found all statuses in place and the resync.
	for i, want := range [][]string{nil, {"installed", "master"}, {"installed", "master"}, nil, {"installed", "master"}} {
		p.Snapshot.ObservedAt = p.Snapshot.ObservedAt.Add(nodeResync / 2)
		if resource.names = nil; i > 0 {
			p.Objects.Nodes.Complete = facts.True
		}
		source.Publish(p)
		err := controller.Sync(t.Context(), factory.NewSyncContext("", recorder))
		if slices.Sort(resource.names); err != nil || !slices.Equal(resource.names, want) {
			t.Errorf("applied statuses for %v, want %v: %v", resource.names, want, err)
		}
	}

	var pruned []string
	client := v1helpers.NewFakeStaticPodOperatorClient(&operatorv1.StaticPodOperatorSpec{}, &status, nil, nil)
	_, left, _, err := prunable{client, source}.GetStaticPodOperatorState()
	for _, s := range left.NodeStatuses {
		pruned = append(pruned, s.NodeName)
	}
	if slices.Sort(pruned); err != nil || !slices.Equal(pruned, []string{"installed", "master"}) {
		t.Errorf("pruner pods for %v, %v", pruned, err)
	}
}

type appliedNodes struct {
	v1helpers.StaticPodOperatorClient
	names []string
}

func (a *appliedNodes) ApplyStaticPodOperatorStatus(ctx context.Context, manager string, status *applyoperatorv1.StaticPodOperatorStatusApplyConfiguration) error {
	for _, s := range status.NodeStatuses {
		a.names = append(a.names, *s.NodeName)
	}
	return a.StaticPodOperatorClient.ApplyStaticPodOperatorStatus(ctx, manager, status)
}
