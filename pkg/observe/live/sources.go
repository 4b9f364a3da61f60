package live

import (
	"context"
	"strings"

	configv1 "github.com/openshift/api/config/v1"
	configv1alpha1 "github.com/openshift/api/config/v1alpha1"
	machinev1 "github.com/openshift/api/machine/v1"
	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	operatorv1 "github.com/openshift/api/operator/v1"
	operatorv1alpha1 "github.com/openshift/api/operator/v1alpha1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/openshift/cluster-etcd-operator/pkg/internal/aggregated"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

const (
	etcdNamespace      = names.EtcdNamespace
	machineNamespace   = names.MachineNamespace
	apiServerNamespace = "openshift-kube-apiserver"
	systemNamespace    = "kube-system"
)

// caches are everything that is cached.
type caches struct {
	clusterVersion         *cached[configv1.ClusterVersion]
	infrastructure         *cached[configv1.Infrastructure]
	network                *cached[configv1.Network]
	clusterOperator        *cached[configv1.ClusterOperator]
	etcd                   *cached[operatorv1.Etcd]
	kubeAPIServer          *cached[operatorv1.KubeAPIServer]
	controlPlaneMachineSet *cached[machinev1.ControlPlaneMachineSet]
	machines, clusterAPI   *cached[machinev1beta1.Machine]
	nodes                  []*cached[corev1.Node]
	bootstrap, endpoints   *cached[corev1.ConfigMap]
	openCalls, members     *cached[corev1.ConfigMap]
	apiServerConfig        *cached[corev1.ConfigMap]
	pods                   *cached[corev1.Pod]
	budget                 *cached[policyv1.PodDisruptionBudget]
	etcdBackups            *cached[operatorv1alpha1.EtcdBackup]
	backups                *cached[configv1alpha1.Backup]

	// all are the caches above, and decisionInputs those that Reread lists live.
	all, decisionInputs []anyCache
}

// newCaches creates the caches, each with a function that extracts the fields whose change triggers a pass. Most use
// observe.Snapshot for that, so that the triggers match the inputs of the decisions.
func (o *Observer) newCaches() caches {
	var (
		c        caches
		config   = o.OpenShiftConfig.ConfigV1()
		operator = o.OpenShiftOperator.OperatorV1()
		core     = o.Kubernetes.CoreV1()
	)
	c.clusterVersion = newCached(o, &c, "ClusterVersion version", configv1.GroupVersion.WithResource("clusterversions"), byName("version"),
		config.ClusterVersions(), func(v *configv1.ClusterVersion) any {
			return v.Status.Capabilities.EnabledCapabilities
		})
	c.infrastructure = newCached(o, &c, "Infrastructure cluster", configv1.GroupVersion.WithResource("infrastructures"), byName("cluster"),
		config.Infrastructures(), func(i *configv1.Infrastructure) any {
			return o.factsOf(observe.Objects{Infrastructure: observe.Found(i)})
		})
	c.network = newCached(o, &c, "Network cluster", configv1.GroupVersion.WithResource("networks"), byName("cluster"),
		config.Networks(), func(n *configv1.Network) any { return n.Status.ServiceNetwork })
	c.clusterOperator = newCached(o, &c, "ClusterOperator etcd", configv1.GroupVersion.WithResource("clusteroperators"), byName("etcd"),
		config.ClusterOperators(), func(op *configv1.ClusterOperator) any {
			return o.factsOf(observe.Objects{ClusterOperator: observe.Found(op)})
		})
	c.etcd = newCached(o, &c, "Etcd cluster", operatorv1.GroupVersion.WithResource("etcds"), byName("cluster"),
		operator.Etcds(), func(e *operatorv1.Etcd) any {
			// The generation counts changes of all that a person or an observer of configuration writes. The condition
			// about the external etcd is read for one topology only.
			dual := &configv1.Infrastructure{Status: configv1.InfrastructureStatus{ControlPlaneTopology: configv1.DualReplicaTopologyMode}}
			return [...]any{e.Generation, o.factsOf(observe.Objects{Infrastructure: observe.Found(dual), Etcd: observe.Found(e)})}
		})
	c.kubeAPIServer = newCached(o, &c, "KubeAPIServer cluster", operatorv1.GroupVersion.WithResource("kubeapiservers"), byName("cluster"),
		operator.KubeAPIServers(), func(k *operatorv1.KubeAPIServer) any {
			revisions := map[string][2]int32{}
			for _, status := range k.Status.NodeStatuses {
				revisions[status.NodeName] = [2]int32{status.CurrentRevision, status.TargetRevision}
			}
			return revisions
		})
	c.controlPlaneMachineSet = newCached(o, &c, "ControlPlaneMachineSet cluster", machinev1.GroupVersion.WithResource("controlplanemachinesets"), byName("cluster"),
		o.OpenShiftMachine.MachineV1().ControlPlaneMachineSets(machineNamespace), func(s *machinev1.ControlPlaneMachineSet) any {
			return [...]any{s.Spec.State, s.Spec.Replicas}
		})
	c.machines = newCached(o, &c, "Machines of the control plane", machinev1beta1.GroupVersion.WithResource("machines"),
		byLabel("machine.openshift.io/cluster-api-machine-role in (master,arbiter)"),
		o.OpenShiftMachine.MachineV1beta1().Machines(machineNamespace), func(m *machinev1beta1.Machine) any {
			// Without its twin, a Machine's facts do not show which API is in charge.
			return [...]any{m.Status.AuthoritativeAPI, o.factsOf(observe.Objects{Machines: observe.Listed([]machinev1beta1.Machine{*m})})}
		})
	if o.Dynamic != nil {
		c.clusterAPI = o.cacheClusterAPI(&c)
	}
	// A label selector has no "or" between keys, so each label has a cache.
	for _, label := range observe.ControlPlaneLabels {
		c.nodes = append(c.nodes, newCached(o, &c, "Nodes with label "+label, corev1.SchemeGroupVersion.WithResource("nodes"), byLabel(label),
			core.Nodes(), func(n *corev1.Node) any {
				return o.factsOf(observe.Objects{Nodes: observe.Listed([]corev1.Node{*n})})
			}))
	}
	c.bootstrap = newCached(o, &c, "ConfigMap bootstrap", corev1.SchemeGroupVersion.WithResource("configmaps"), byName("bootstrap"),
		core.ConfigMaps(systemNamespace), func(m *corev1.ConfigMap) any {
			return o.factsOf(observe.Objects{Bootstrap: observe.Found(m)})
		})
	c.endpoints = newCached(o, &c, "ConfigMap etcd-endpoints", corev1.SchemeGroupVersion.WithResource("configmaps"), byName("etcd-endpoints"),
		core.ConfigMaps(etcdNamespace), func(m *corev1.ConfigMap) any { return [...]any{m.Data, m.Annotations[bootstrapAddress]} })
	c.openCalls = newCached(o, &c, "ConfigMap "+observe.OpenCallsName, corev1.SchemeGroupVersion.WithResource("configmaps"),
		byName(observe.OpenCallsName), core.ConfigMaps(etcdNamespace), func(m *corev1.ConfigMap) any { return m.Data })
	c.apiServerConfig = newCached(o, &c, "ConfigMap config in "+aggregated.ConfigNamespace, corev1.SchemeGroupVersion.WithResource("configmaps"),
		byName(aggregated.ConfigName), core.ConfigMaps(aggregated.ConfigNamespace), func(m *corev1.ConfigMap) any { return m.Data })
	c.pods = newCached(o, &c, "pods of etcd, its guards and installers", corev1.SchemeGroupVersion.WithResource("pods"), byLabel("app in (etcd,guard,installer)"),
		core.Pods(etcdNamespace), func(p *corev1.Pod) any {
			// A pod of etcd is read together with its Node, an installer pod with the status of its Node.
			node := corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: strings.TrimPrefix(p.Name, "etcd-"), Labels: map[string]string{observe.ControlPlaneLabels[0]: ""}}}
			etcd := &operatorv1.Etcd{Status: operatorv1.EtcdStatus{StaticPodOperatorStatus: operatorv1.StaticPodOperatorStatus{
				NodeStatuses: []operatorv1.NodeStatus{{NodeName: p.Spec.NodeName}},
			}}}
			return o.factsOf(observe.Objects{Etcd: observe.Found(etcd), Nodes: observe.Listed([]corev1.Node{node}), Pods: observe.Listed([]corev1.Pod{*p})})
		})
	c.budget = newCached(o, &c, "PodDisruptionBudget etcd-guard-pdb", policyv1.SchemeGroupVersion.WithResource("poddisruptionbudgets"), byName("etcd-guard-pdb"),
		o.Kubernetes.PolicyV1().PodDisruptionBudgets(etcdNamespace), func(b *policyv1.PodDisruptionBudget) any {
			return o.factsOf(observe.Objects{Budget: observe.Found(b)})
		})
	c.clusterVersion.rarelyChanges, c.infrastructure.rarelyChanges, c.network.rarelyChanges, c.clusterOperator.rarelyChanges = true, true, true, true
	c.kubeAPIServer.rarelyChanges, c.controlPlaneMachineSet.rarelyChanges, c.bootstrap.rarelyChanges, c.apiServerConfig.rarelyChanges = true, true, true, true
	// Nobody reads the rest live: etcd-members has the operator's own earlier reports, and no decision rests on the others.
	c.decisionInputs = c.all
	c.members = newCached(o, &c, "ConfigMap "+observe.MembersConfigMap, corev1.SchemeGroupVersion.WithResource("configmaps"),
		byName(observe.MembersConfigMap), core.ConfigMaps(etcdNamespace), func(*corev1.ConfigMap) any { return nil })
	c.etcdBackups = newCached(o, &c, "EtcdBackups", operatorv1alpha1.GroupVersion.WithResource("etcdbackups"), metav1.ListOptions{},
		o.OpenShiftOperator.OperatorV1alpha1().EtcdBackups(), func(*operatorv1alpha1.EtcdBackup) any { return nil })
	c.backups = newCached(o, &c, "Backups", configv1alpha1.GroupVersion.WithResource("backups"), metav1.ListOptions{},
		o.OpenShiftConfig.ConfigV1alpha1().Backups(), func(b *configv1alpha1.Backup) any { return b.Spec })
	return c
}

// factsOf returns the facts that follow from objects alone.
func (o *Observer) factsOf(objects observe.Objects) any {
	facts, problems := observe.Snapshot(
		observe.Pass{Objects: objects, OperatorVersion: o.OperatorVersion, GuardOutdated: o.GuardOutdated}, observe.ElapsedMemory())
	return [...]any{facts, problems}
}

func byName(name string) metav1.ListOptions {
	return metav1.ListOptions{FieldSelector: "metadata.name=" + name}
}

func byLabel(selector string) metav1.ListOptions { return metav1.ListOptions{LabelSelector: selector} }

// lister is the part of a typed client that a cache needs.
type lister[L runtime.Object] interface {
	List(context.Context, metav1.ListOptions) (L, error)
	Watch(context.Context, metav1.ListOptions) (watch.Interface, error)
}

func newCached[T any, L runtime.Object](o *Observer, into *caches, what string, kind schema.GroupVersionResource,
	selection metav1.ListOptions, objects lister[L], facts func(*T) any) *cached[T] {
	c := &cached[T]{
		observer: o, what: what, kind: kind, selection: selection, watch: objects.Watch, facts: facts,
		list: func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
			return objects.List(ctx, options)
		},
	}
	into.all = append(into.all, c)
	return c
}
