package revisions

import (
	"slices"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/informers"
	coreinformers "k8s.io/client-go/informers/core"
	corev1informers "k8s.io/client-go/informers/core/v1"
	corelisters "k8s.io/client-go/listers/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// withoutWorkers hides the Nodes that get no keys from library-go's node controller, which goes by the label alone (rule
// R14.10). A node status that never gets a revision would keep the ClusterOperator Progressing. A Node that no pass has seen
// within passTimeout is shown; no install begins before a pass has judged it.
type withoutWorkers struct {
	informers.SharedInformerFactory
	source pass.Source
}

const passTimeout, passInterval = 10 * time.Second, 20 * time.Millisecond

// The node controller reaches its lister through these.
type (
	coreWithoutWorkers struct {
		coreinformers.Interface
		source pass.Source
	}
	v1WithoutWorkers struct {
		corev1informers.Interface
		source pass.Source
	}
	informerWithoutWorkers struct {
		corev1informers.NodeInformer
		source pass.Source
	}
	listerWithoutWorkers struct {
		corelisters.NodeLister
		source pass.Source
	}
)

func (w withoutWorkers) Core() coreinformers.Interface {
	return coreWithoutWorkers{w.SharedInformerFactory.Core(), w.source}
}

func (w coreWithoutWorkers) V1() corev1informers.Interface {
	return v1WithoutWorkers{w.Interface.V1(), w.source}
}

func (w v1WithoutWorkers) Nodes() corev1informers.NodeInformer {
	return informerWithoutWorkers{w.Interface.Nodes(), w.source}
}

func (w informerWithoutWorkers) Lister() corelisters.NodeLister {
	return listerWithoutWorkers{w.NodeInformer.Lister(), w.source}
}

func (w listerWithoutWorkers) List(selector labels.Selector) ([]*corev1.Node, error) {
	nodes, err := w.NodeLister.List(selector)
	// Nothing would wake the node controller after the pass, so it waits here.
	p := w.source.Latest()
	unseen := func(n *corev1.Node) bool { return nodeIn(p, n.Name).Name == "" }
	for began := time.Now(); slices.ContainsFunc(nodes, unseen) && time.Since(began) < passTimeout; p = w.source.Latest() {
		time.Sleep(passInterval)
	}
	if p == nil {
		return nodes, err
	}
	return slices.DeleteFunc(nodes, func(n *corev1.Node) bool {
		node, status := nodeIn(p, n.Name), p.Snapshot.StatusOf(facts.NodeName(n.Name))
		// What a node runs is not forgotten only because the Machines cannot be read.
		return node.WorkerMachine != "" || node.Unconfirmed && (status == nil || status.Current == 0)
	}), err
}

// prunable hides a new node status from library-go's prune controller until a pass has confirmed the node. A pruner pod has a
// token of installer-sa, which the stock operator leaves with all rights.
type prunable struct {
	v1helpers.StaticPodOperatorClient
	source pass.Source
}

func (c prunable) GetStaticPodOperatorState() (*operatorv1.StaticPodOperatorSpec, *operatorv1.StaticPodOperatorStatus, string, error) {
	spec, status, version, err := c.StaticPodOperatorClient.GetStaticPodOperatorState()
	if err != nil {
		return spec, status, version, err
	}
	p, status := c.source.Latest(), status.DeepCopy()
	status.NodeStatuses = slices.DeleteFunc(status.NodeStatuses, func(s operatorv1.NodeStatus) bool {
		node := nodeIn(p, s.NodeName)
		return node.WorkerMachine != "" || s.CurrentRevision == 0 && s.TargetRevision == 0 && (!node.ControlPlane || node.Unconfirmed)
	})
	return spec, status, version, nil
}

// nodeIn returns the zero Node if there is no pass, or it has not seen the Node.
func nodeIn(p *pass.Pass, name string) facts.Node {
	if p == nil {
		return facts.Node{}
	}
	return facts.First(p.Snapshot.Nodes, func(n facts.Node) bool { return string(n.Name) == name })
}
