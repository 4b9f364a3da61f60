package live

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/resourceversion"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// observation collects the result of one Observe or Reread.
type observation struct {
	*Observer
	observe.Observation
	began time.Time
	// listedBy is the member that gave the member list.
	listedBy facts.MemberID
	// configs starts as kube-apiserver's ConfigMaps of the previous observation; readConfigs replaces it.
	configs map[string]*corev1.ConfigMap
	// reread holds what was read anew, by cache; nil when caches are read.
	reread map[anyCache]*liveList
	// awaitAPIServerPods adds those pods to the observation; nil until they were asked for.
	awaitAPIServerPods func()
}

// Observe reads the cluster once. It takes as long as etcd's slowest member and the live reads do, each of which has a
// deadline of its own; whatever cannot be read by then, or before ctx ends, is unknown and among the Faults.
func (o *Observer) Observe(ctx context.Context) observe.Observation {
	l := observation{Observer: o, began: o.Clock.Now(), configs: *o.configs.Load()}
	// The caches are read after etcd, which may take seconds, so that they are the newer part.
	hosts := o.askHosts(ctx)
	if o.neededAPIServerPods {
		l.askAPIServerPods(ctx)
	}
	l.readEtcd(ctx)
	l.Etcd.Hosts = hosts(l.Etcd.Members)
	l.readVotes(ctx)
	l.readCaches()
	l.readUncachedObjects(ctx)
	o.configs.Store(new(l.configs))
	o.neededAPIServerPods = l.Objects.APIServerPods != nil
	seen, problems := observe.Snapshot(l.pass(), o.Memory)
	l.Snapshot = seen
	o.receiving = facts.First(seen.Members, func(m facts.Member) bool { return m.Learner && m.Transfer.Receiving() }).ID
	l.report(problems...)
	slices.SortFunc(l.Faults, func(a, b error) int { return cmp.Compare(a.Error(), b.Error()) })
	l.Faults = slices.CompactFunc(l.Faults, func(a, b error) bool { return a.Error() == b.Error() })
	return l.Observation
}

// readUncachedObjects reads the objects that cached ones refer to, and that no cache holds.
func (l *observation) readUncachedObjects(ctx context.Context) {
	l.readConfigs(ctx)
	l.readAPIServerPods(ctx)
	l.readAPIServerConfig()
	l.readMissingNodes(ctx)
	l.readBeyondControlPlane(ctx)
}

func (l *observation) pass() observe.Pass {
	return observe.Pass{
		At: l.began, Objects: l.Objects, Etcd: l.Etcd, OperatorVersion: l.OperatorVersion, GuardOutdated: l.GuardOutdated,
	}
}

func (l *observation) report(errs ...error) {
	for _, err := range errs {
		if err != nil {
			l.Faults = append(l.Faults, err)
		}
	}
}

func (l *observation) readCaches() {
	o := &l.Objects
	o.ClusterVersion = readOne(l, l.clusterVersion)
	o.Infrastructure = readOne(l, l.infrastructure)
	o.Network = readOne(l, l.network)
	o.ClusterOperator = readOne(l, l.clusterOperator)
	o.Etcd = readOne(l, l.caches.etcd)
	o.KubeAPIServer = readOne(l, l.kubeAPIServer)
	o.ControlPlaneMachineSet = readOne(l, l.controlPlaneMachineSet)
	o.Bootstrap = readOne(l, l.bootstrap)
	o.Endpoints = readOne(l, l.endpoints)
	o.OpenCalls = new(readOne(l, l.openCalls))
	o.Members = readOne(l, l.members)
	o.Budget = readOne(l, l.budget)
	o.Machines = list(l, l.machines)
	l.readClusterAPI()
	o.Pods = list(l, l.pods)
	o.EtcdBackups = list(l, l.etcdBackups)
	o.Backups = list(l, l.backups)
	o.Nodes = l.joinNodes()
}

// readOne reads a cache of at most one object.
func readOne[T any](l *observation, c *cached[T]) observe.Object[T] {
	items, complete, err := cachedOrLive(l, c)
	l.report(err)
	switch {
	case complete == facts.Unknown:
		return observe.Object[T]{}
	case len(items) == 0:
		return observe.Absent[T]()
	case len(items) > 1:
		l.report(fmt.Errorf("list %s: the API server sent %d objects", c.what, len(items)))
		return observe.Object[T]{}
	}
	return observe.Found(&items[0])
}

// list reads a cache of many. Objects of a cache that does not know whether they are still there are left out.
func list[T any](l *observation, c *cached[T]) observe.List[T] {
	items, complete, err := cachedOrLive(l, c)
	l.report(err)
	if complete == facts.Unknown {
		return observe.List[T]{}
	}
	return observe.List[T]{Complete: complete, Items: items}
}

// joinNodes makes one list of the Nodes, which have one label of the control plane or several. Caches are not at the same
// moment; of two versions of a Node the newer one counts.
func (l *observation) joinNodes() observe.List[corev1.Node] {
	joined, at := observe.Listed[corev1.Node](nil), map[string]int{}
	for _, c := range l.nodes {
		one := list(l, c)
		if !one.Complete.Holds() {
			joined.Complete = facts.Unknown
		}
		for _, node := range one.Items {
			i, known := at[node.Name]
			switch {
			case !known:
				at[node.Name] = len(joined.Items)
				joined.Items = append(joined.Items, node)
			case hasNewerVersion(&node, &joined.Items[i]):
				joined.Items[i] = node
			}
		}
	}
	return joined
}

// hasNewerVersion compares resourceVersions. Those that an API server wrote are always comparable.
func hasNewerVersion(a, b *corev1.Node) bool {
	order, err := resourceversion.CompareResourceVersion(a.ResourceVersion, b.ResourceVersion)
	return err == nil && order > 0
}
