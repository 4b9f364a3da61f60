package live

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"sync"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/aggregated"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// readConfigs reads the configurations that API servers run or install, each once (rule R6.2).
func (l *observation) readConfigs(ctx context.Context) {
	if !l.Objects.KubeAPIServer.Exists.Holds() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	running := map[string]*corev1.ConfigMap{}
	all := facts.True
	var revisions []int32
	for _, status := range l.Objects.KubeAPIServer.Value.Status.NodeStatuses {
		revisions = append(revisions, status.CurrentRevision, status.TargetRevision)
	}
	for _, revision := range revisions {
		name := "config-" + strconv.Itoa(int(revision))
		if _, done := running[name]; done || revision == 0 {
			continue
		}
		config := l.configs[name]
		if config == nil {
			read, err := l.Kubernetes.CoreV1().ConfigMaps(apiServerNamespace).Get(ctx, name, metav1.GetOptions{})
			if err != nil {
				l.report(fmt.Errorf("read ConfigMap %s in %s: %w", name, apiServerNamespace, err))
				all = facts.Unknown
				continue
			}
			read.ManagedFields = nil
			config = read
		}
		running[name] = config
	}
	l.configs = running
	l.Objects.APIServerConfigs.Complete = all
	for _, config := range running {
		l.Objects.APIServerConfigs.Items = append(l.Objects.APIServerConfigs.Items, *config)
	}
}

// readAPIServerPods lists the pods of the API servers that Deployments run. Only the removal of a member asks for them
// (rule R6.2), so they are not watched: while a Machine is deleting, passes come often enough.
func (l *observation) readAPIServerPods(ctx context.Context) {
	if !slices.ContainsFunc(l.Objects.ControlPlaneMachines(), func(m machinev1beta1.Machine) bool { return m.DeletionTimestamp != nil }) {
		return
	}
	if l.awaitAPIServerPods == nil {
		l.askAPIServerPods(ctx)
	}
	l.awaitAPIServerPods()
}

// askAPIServerPods begins all those lists at once. On poor disks each request takes a second, of the 15 for which a pass
// may be acted on.
func (l *observation) askAPIServerPods(ctx context.Context) {
	var asking sync.WaitGroup
	lists, errs := make([]*corev1.PodList, len(aggregated.Namespaces)), make([]error, len(aggregated.Namespaces))
	for i, namespace := range aggregated.Namespaces {
		asking.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, liveListTimeout)
			defer cancel()
			lists[i], errs[i] = l.Kubernetes.CoreV1().Pods(namespace).List(ctx, byLabel(aggregated.Selector))
		})
	}
	l.awaitAPIServerPods = func() {
		asking.Wait()
		all := observe.Listed[corev1.Pod](nil)
		for i, namespace := range aggregated.Namespaces {
			if errs[i] != nil {
				l.report(fmt.Errorf("list the pods of the API server in %s: %w", namespace, errs[i]))
				all.Complete = facts.Unknown
				continue
			}
			all.Items = append(all.Items, lists[i].Items...)
		}
		l.Objects.APIServerPods = &all
	}
}

// readAPIServerConfig reads the cache of openshift-apiserver's configuration. The roles of the last release do not allow
// that, so a failure is a fault only if a removal asks for the endpoints of a pod.
func (l *observation) readAPIServerConfig() {
	faults := l.Faults
	l.Objects.OpenShiftAPIServerConfig = readOne(l, l.apiServerConfig)
	pods := l.Objects.APIServerPods
	if pods == nil || !slices.ContainsFunc(pods.Items, func(p corev1.Pod) bool { return p.Namespace == aggregated.ConfigNamespace }) {
		l.Faults = faults
	}
}
