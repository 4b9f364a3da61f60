package observer

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
)

const (
	machineNamespace  = "openshift-machine-api"
	etcdNamespace     = "openshift-etcd"
	operatorNamespace = "openshift-etcd-operator"
	budgetName        = "etcd-guard-pdb"
	roleLabel         = "machine.openshift.io/cluster-api-machine-role"
)

// Resources that are observed.
var (
	Machines    = schema.GroupVersionResource{Group: "machine.openshift.io", Version: "v1beta1", Resource: "machines"}
	machineSets = schema.GroupVersionResource{Group: "machine.openshift.io", Version: "v1", Resource: "controlplanemachinesets"}
	etcds       = schema.GroupVersionResource{Group: "operator.openshift.io", Version: "v1", Resource: "etcds"}
	operators   = schema.GroupVersionResource{Group: "config.openshift.io", Version: "v1", Resource: "clusteroperators"}
)

// fromCache has the API server answer from its memory: looking often must not
// become a load of its own, and needs no quorum.
var fromCache = metav1.ListOptions{ResourceVersion: "0"}

// watched holds what is followed with watches. Listing it all twice a second took a quarter of a lab's processor time.
type watched struct {
	machines, sets, etcd, operator followed[unstructured.Unstructured]
	clusterAPI                     followed[unstructured.Unstructured]
	nodes                          followed[corev1.Node]
	pods, operatorPods             followed[corev1.Pod]
	budgets                        followed[policyv1.PodDisruptionBudget]
	endpoints                      followed[corev1.ConfigMap]
}

// askObjects reads all objects; f is only good if there is no error. The watches last as long as life.
func (o *Observer) askObjects(life context.Context, f *facts.Facts) error {
	ctx, cancel := context.WithTimeout(life, objectsTimeout)
	defer cancel()
	client, dynamic, w, all := o.settings.Client, o.settings.Dynamic, &o.watched, metav1.ListOptions{}
	// This one request shows that the API server answers, on the connection of the watches.
	config, err := client.CoreV1().ConfigMaps("kube-system").List(ctx, metav1.ListOptions{ResourceVersion: "0", FieldSelector: "metadata.name=cluster-config-v1"})
	if err != nil {
		return fmt.Errorf("look at objects: %w", err)
	}
	var machines, sets, etcd, operator []unstructured.Unstructured
	var nodes []corev1.Node
	var pods, operatorPods []corev1.Pod
	var budgets []policyv1.PodDisruptionBudget
	var endpoints []corev1.ConfigMap
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() (err error) {
		machines, err = read(ctx, life, &w.machines, dynamic.Resource(Machines).Namespace(machineNamespace), all)
		return err
	})
	group.Go(func() (err error) {
		sets, err = read(ctx, life, &w.sets, dynamic.Resource(machineSets).Namespace(machineNamespace), all)
		if apierrors.IsNotFound(err) {
			return nil
		}
		return err
	})
	group.Go(func() (err error) {
		etcd, err = read(ctx, life, &w.etcd, dynamic.Resource(etcds), all)
		return err
	})
	group.Go(func() (err error) {
		operator, err = read(ctx, life, &w.operator, dynamic.Resource(operators), all)
		return err
	})
	group.Go(func() (err error) {
		nodes, err = read(ctx, life, &w.nodes, client.CoreV1().Nodes(), all)
		return err
	})
	group.Go(func() (err error) {
		pods, err = read(ctx, life, &w.pods, client.CoreV1().Pods(etcdNamespace), all)
		return err
	})
	group.Go(func() (err error) {
		operatorPods, err = read(ctx, life, &w.operatorPods, client.CoreV1().Pods(operatorNamespace), all)
		return err
	})
	group.Go(func() (err error) {
		budgets, err = read(ctx, life, &w.budgets, client.PolicyV1().PodDisruptionBudgets(etcdNamespace), all)
		return err
	})
	group.Go(func() (err error) {
		endpoints, err = read(ctx, life, &w.endpoints, client.CoreV1().ConfigMaps(etcdNamespace), metav1.ListOptions{FieldSelector: "metadata.name=etcd-endpoints"})
		return err
	})
	if err := group.Wait(); err != nil {
		return fmt.Errorf("look at objects: %w", err)
	}
	for _, item := range machines {
		f.Machines = append(f.Machines, machineOf(item))
	}
	for _, node := range nodes {
		f.Nodes = append(f.Nodes, nodeOf(node))
	}
	for _, pod := range pods {
		if pod.Labels["app"] == "guard" {
			f.Guards = append(f.Guards, guardOf(pod))
		}
	}
	o.reportPods(slices.Concat(pods, operatorPods))
	f.Connections = int(w.nodes.started.Load())
	f.Budget = budgetOf(budgets)
	for _, config := range endpoints {
		f.Endpoints = slices.Sorted(maps.Values(config.Data))
	}
	f.EtcdConditions, f.OperatorConditions = conditionsOf(etcd, "cluster"), conditionsOf(operator, "etcd")
	f.Revision, f.Revisions = revisionsOf(etcd)
	f.Desired, f.Override = desired(config.Items, sets), override(etcd)
	return o.joinClusterAPI(life, f)
}

func machineOf(item unstructured.Unstructured) facts.Machine {
	// A field of another type reads as empty, as it does for the operator.
	phase, _, _ := unstructured.NestedString(item.Object, "status", "phase")
	node, _, _ := unstructured.NestedString(item.Object, "status", "nodeRef", "name")
	hooks, _, _ := unstructured.NestedSlice(item.Object, "spec", "lifecycleHooks", "preDrain")
	addresses, _, _ := unstructured.NestedSlice(item.Object, "status", "addresses")
	m := facts.Machine{
		Name: item.GetName(), Role: item.GetLabels()[roleLabel], Phase: phase, Node: node,
		Deleting: item.GetDeletionTimestamp() != nil, UID: string(item.GetUID()),
	}
	m.Authority, _, _ = unstructured.NestedString(item.Object, "status", "authoritativeAPI")
	for _, hook := range hooks {
		fields, _ := hook.(map[string]any)
		name, _ := fields["name"].(string)
		m.Hooks = append(m.Hooks, name)
		m.Hooked = m.Hooked || name == facts.Hook
	}
	for _, address := range addresses {
		fields, _ := address.(map[string]any)
		if fields["type"] == string(corev1.NodeInternalIP) {
			text, _ := fields["address"].(string)
			m.Addresses = append(m.Addresses, text)
		}
	}
	return m
}

func nodeOf(node corev1.Node) facts.Node {
	n := facts.Node{Name: node.Name, Cordoned: node.Spec.Unschedulable}
	for _, role := range []string{"master", "arbiter", "control-plane"} {
		if _, has := node.Labels["node-role.kubernetes.io/"+role]; has {
			n.ControlPlane = true
		}
	}
	for _, condition := range node.Status.Conditions {
		if condition.Type == corev1.NodeReady {
			n.Ready = condition.Status == corev1.ConditionTrue
		}
	}
	for _, address := range node.Status.Addresses {
		if address.Type == corev1.NodeInternalIP {
			n.Addresses = append(n.Addresses, address.Address)
		}
	}
	return n
}

func guardOf(pod corev1.Pod) facts.Guard {
	g := facts.Guard{Name: pod.Name, Node: pod.Spec.NodeName, Phase: string(pod.Status.Phase), Deleting: pod.DeletionTimestamp != nil}
	for _, container := range pod.Spec.Containers {
		g.Image = container.Image
	}
	for _, condition := range pod.Status.Conditions {
		if condition.Type == corev1.PodReady {
			g.Ready = condition.Status == corev1.ConditionTrue
		}
	}
	return g
}

func budgetOf(budgets []policyv1.PodDisruptionBudget) facts.Budget {
	for _, budget := range budgets {
		if budget.Name != budgetName {
			continue
		}
		b := facts.Budget{
			Exists: true, DisruptionsAllowed: int(budget.Status.DisruptionsAllowed),
			Current: budget.Status.ObservedGeneration == budget.Generation,
		}
		if least := budget.Spec.MinAvailable; least != nil {
			b.MinAvailable = least.IntValue()
		}
		return b
	}
	return facts.Budget{}
}

func conditionsOf(items []unstructured.Unstructured, name string) []facts.Condition {
	for _, item := range items {
		if item.GetName() != name {
			continue
		}
		var status struct {
			Conditions []facts.Condition `json:"conditions"`
		}
		raw, found := item.Object["status"].(map[string]any)
		if !found || runtime.DefaultUnstructuredConverter.FromUnstructured(raw, &status) != nil {
			return nil
		}
		return status.Conditions
	}
	return nil
}

func revisionsOf(items []unstructured.Unstructured) (latest int, revisions []facts.Revision) {
	for _, item := range items {
		if item.GetName() != "cluster" {
			continue
		}
		newest, _, _ := unstructured.NestedInt64(item.Object, "status", "latestAvailableRevision")
		latest = int(newest)
		statuses, _, _ := unstructured.NestedSlice(item.Object, "status", "nodeStatuses")
		for _, status := range statuses {
			fields, _ := status.(map[string]any)
			node, _ := fields["nodeName"].(string)
			current, _ := fields["currentRevision"].(int64)
			target, _ := fields["targetRevision"].(int64)
			if node != "" {
				revisions = append(revisions, facts.Revision{Node: node, Current: int(current), Target: int(target)})
			}
		}
	}
	return latest, revisions
}

// desired reads how many members are wanted, from what people edit and not from
// what the operator made of it. 0 is unknown.
func desired(configs []corev1.ConfigMap, sets []unstructured.Unstructured) int {
	wanted := 0
	for _, config := range configs {
		wanted = installedReplicas(config.Data["install-config"])
	}
	for _, set := range sets {
		state, _, _ := unstructured.NestedString(set.Object, "spec", "state")
		replicas, _, _ := unstructured.NestedInt64(set.Object, "spec", "replicas")
		if set.GetName() == "cluster" && state == "Active" {
			wanted = max(wanted, int(replicas))
		}
	}
	return wanted
}

// replicasByConfig has the results of installedReplicas, which each sample needs.
var replicasByConfig sync.Map

// installedReplicas is 0 for a config that a scenario has broken. The operator keeps the last good value, and so does
// whoever judges it.
func installedReplicas(config string) int {
	if known, found := replicasByConfig.Load(config); found {
		return known.(int)
	}
	var install struct {
		ControlPlane, Arbiter struct{ Replicas json.RawMessage }
	}
	if yaml.Unmarshal([]byte(config), &install) != nil {
		return 0
	}
	replicas := number(install.ControlPlane.Replicas) + number(install.Arbiter.Replicas)
	replicasByConfig.Store(config, replicas)
	return replicas
}

// override returns controlPlane.replicas of the etcd resource's unsupportedConfigOverrides; 0 if there is no sane one.
func override(items []unstructured.Unstructured) int {
	for _, item := range items {
		n, _, _ := unstructured.NestedInt64(item.Object, "spec", "unsupportedConfigOverrides", "controlPlane", "replicas")
		if item.GetName() == "cluster" && n >= 1 && n <= 9 {
			return int(n)
		}
	}
	return 0
}

// stayingNodes counts the control-plane Nodes whose Machine is not deleting.
func stayingNodes(f facts.Facts) int {
	staying := 0
	for _, node := range f.Nodes {
		if node.ControlPlane && !slices.ContainsFunc(f.Machines, func(m facts.Machine) bool { return m.Node == node.Name && m.Deleting }) {
			staying++
		}
	}
	return staying
}

func number(raw json.RawMessage) int {
	var n int
	if json.Unmarshal(raw, &n) != nil || n < 0 || n > 9 {
		return 0
	}
	return n
}

// watchEvents hands on every event, and begins again whenever the watch ends.
func (o *Observer) watchEvents(ctx context.Context) {
	version := ""
	for ctx.Err() == nil {
		err := o.followEvents(ctx, &version)
		if apierrors.IsResourceExpired(err) || apierrors.IsGone(err) {
			version = ""
		}
		o.rest(ctx)
	}
}

func (o *Observer) followEvents(ctx context.Context, version *string) error {
	client := o.settings.Client.CoreV1().Events(metav1.NamespaceAll)
	if *version == "" {
		list, err := client.List(ctx, metav1.ListOptions{})
		if err != nil {
			return err
		}
		for _, event := range list.Items {
			o.reportEvent(event)
		}
		*version = list.ResourceVersion
	}
	stream, err := client.Watch(ctx, metav1.ListOptions{ResourceVersion: *version})
	if err != nil {
		return err
	}
	defer stream.Stop()
	for update := range stream.ResultChan() {
		event, ok := update.Object.(*corev1.Event)
		if !ok {
			return errors.Join(errors.New("the watch has ended"), apierrors.FromObject(update.Object))
		}
		*version = event.ResourceVersion
		o.reportEvent(*event)
	}
	return nil
}

// isNew is true once for each key.
func (o *Observer) isNew(key string) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	known := o.reported[key]
	o.reported[key] = true
	return !known
}

func (o *Observer) reportEvent(event corev1.Event) {
	if !o.isNew(string(event.UID) + event.ResourceVersion) {
		return
	}
	source := event.Source.Component
	if source == "" {
		source = event.ReportingController
	}
	o.settings.Event(facts.Event{
		At: o.settings.Now(), Reason: event.Reason, Type: event.Type, Message: strings.TrimSpace(event.Message),
		Namespace: event.Namespace, Object: event.InvolvedObject.Kind + "/" + event.InvolvedObject.Name,
		Count: int(event.Count), Source: source, Name: event.Name,
	})
}
