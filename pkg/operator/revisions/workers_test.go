package revisions

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes/fake"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

func TestLibraryGoDoesNotSeeNodesThatGetNoKeys(t *testing.T) {
	synctest.Test(t, listBeforeTheFirstPass)
}

func listBeforeTheFirstPass(t *testing.T) {
	var p pass.Pass
	p.Snapshot.Nodes = []facts.Node{
		{Name: "master", ControlPlane: true}, {Name: "worker", WorkerMachine: "w"},
		{Name: "unconfirmed", ControlPlane: true, Unconfirmed: true}, {Name: "installed", ControlPlane: true, Unconfirmed: true},
	}
	source, nodes := &passtest.Source{}, informers.NewSharedInformerFactory(fake.NewClientset(), 0)
	var status operatorv1.StaticPodOperatorStatus
	for name, current := range map[string]int{"master": 0, "worker": 1, "unconfirmed": 0, "installed": 1, "unseen": 0} {
		if err := nodes.Core().V1().Nodes().Informer().GetStore().Add(&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}}); err != nil {
			t.Fatal(err)
		}
		p.Snapshot.NodeStatuses = append(p.Snapshot.NodeStatuses, facts.NodeStatus{Node: facts.NodeName(name), Current: current})
		status.NodeStatuses = append(status.NodeStatuses, operatorv1.NodeStatus{NodeName: name, CurrentRevision: int32(current)})
	}
	time.AfterFunc(3*time.Second, func() { source.Publish(p) })

	var listed, pruned []string
	shown, err := withoutWorkers{nodes, source}.Core().V1().Nodes().Lister().List(labels.Everything())
	for _, node := range shown {
		listed = append(listed, node.Name)
	}
	if slices.Sort(listed); err != nil || !slices.Equal(listed, []string{"installed", "master", "unseen"}) {
		t.Errorf("node statuses for %v, %v", listed, err)
	}
	client := v1helpers.NewFakeStaticPodOperatorClient(&operatorv1.StaticPodOperatorSpec{}, &status, nil, nil)
	_, left, _, err := prunable{client, source}.GetStaticPodOperatorState()
	for _, s := range left.NodeStatuses {
		pruned = append(pruned, s.NodeName)
	}
	if slices.Sort(pruned); err != nil || !slices.Equal(pruned, []string{"installed", "master"}) {
		t.Errorf("pruner pods for %v, %v", pruned, err)
	}
}
