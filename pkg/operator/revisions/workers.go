package revisions

import (
	"context"
	"maps"
	"slices"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/staticpod/controller/node"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/informers"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// nodeResync lets the node controller run after each idle pass, which restores a condition that was overwritten.
const nodeResync = pass.Idle / 2

const masterLabel, arbiterLabel = "node-role.kubernetes.io/master", "node-role.kubernetes.io/arbiter"

// newNodeController runs library-go's node controller on the Nodes of the latest pass. With an informer of its own, it would
// cache every worker of the cluster.
func newNodeController(c Config) factory.Controller {
	// This factory is never started. It only carries the store that library-go lists.
	carrier := informers.NewSharedInformerFactory(c.Kubernetes, 0)
	store := carrier.Core().V1().Nodes().Informer().GetStore()
	inner := node.NewNodeController(instance, c.Client, carrier, c.Recorder, labels.SelectorFromSet(labels.Set{arbiterLabel: ""}))
	var synced map[string]corev1.ConditionStatus
	var syncedAt time.Time
	sync := func(ctx context.Context, s factory.SyncContext) error {
		p := c.Source.Latest()
		if managed, err := pass.Managed(c.Client); !managed || p == nil || !p.Objects.Nodes.Complete.Holds() {
			return err
		}
		_, status, _, err := c.Client.GetStaticPodOperatorState()
		if err != nil {
			return err
		}
		var nodes []any
		readiness := map[string]corev1.ConditionStatus{}
		for _, n := range p.Objects.Nodes.Items {
			if getsNodeStatus(p, &n) {
				nodes = append(nodes, &n)
				readiness[n.Name] = facts.First(n.Status.Conditions, func(c corev1.NodeCondition) bool { return c.Type == corev1.NodeReady }).Status
			}
		}
		listed := facts.Count(status.NodeStatuses, func(s operatorv1.NodeStatus) bool { _, has := readiness[s.NodeName]; return has })
		complete := listed == len(nodes) && listed == len(status.NodeStatuses)
		// Each sync applies the status, and counts against the rate limit even if it changes nothing.
		if complete && maps.Equal(readiness, synced) && p.Snapshot.ObservedAt.Sub(syncedAt) < nodeResync {
			return nil
		}
		synced = nil
		if err := store.Replace(nodes, ""); err != nil {
			return err
		}
		if err := inner.Sync(ctx, s); err != nil || !complete {
			return err
		}
		synced, syncedAt = readiness, p.Snapshot.ObservedAt
		return nil
	}
	return factory.New().WithSync(sync).WithInformers(c.Client.Informer()).WithPostStartHooks(func(_ context.Context, s factory.SyncContext) error {
		c.Source.Subscribe(func() { s.Queue().Add(factory.DefaultQueueKey) })
		return nil
	}).ToController("NodeController", c.Recorder)
}

// getsNodeStatus is false for a Node that has the label and gets no keys (rule R14.10). Its status would never get a
// revision, and keep the ClusterOperator Progressing.
func getsNodeStatus(p *pass.Pass, n *corev1.Node) bool {
	has := func(label string) bool { return labels.Set{label: ""}.AsSelector().Matches(labels.Set(n.Labels)) }
	if !has(masterLabel) && !has(arbiterLabel) {
		return false
	}
	node, status := nodeIn(p, n.Name), p.Snapshot.StatusOf(facts.NodeName(n.Name))
	// What a node runs is not forgotten only because the Machines cannot be read.
	return node.WorkerMachine == "" && (!node.Unconfirmed || status != nil && status.Current != 0)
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
