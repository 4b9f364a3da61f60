package observer

import (
	"context"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
)

// ClusterAPINamespace has the ClusterAPIMachines.
const ClusterAPINamespace = "openshift-cluster-api"

// ClusterAPIMachines is the resource of Cluster API's Machines.
var ClusterAPIMachines = schema.GroupVersionResource{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "machines"}

// joinClusterAPI describes each Machine by its authoritative object. Only labs with Cluster API have Machines that name one.
func (o *Observer) joinClusterAPI(life context.Context, f *facts.Facts) error {
	if slices.ContainsFunc(f.Machines, func(m facts.Machine) bool { return m.Authority != "" }) {
		o.clusterAPI.Store(true)
	}
	if !o.clusterAPI.Load() {
		return nil
	}
	ctx, cancel := context.WithTimeout(life, objectsTimeout)
	defer cancel()
	machines := o.settings.Dynamic.Resource(ClusterAPIMachines).Namespace(ClusterAPINamespace)
	twins, err := read(ctx, life, &o.watched.clusterAPI, machines, metav1.ListOptions{})
	if err != nil {
		return fmt.Errorf("look at the Machines of Cluster API: %w", err)
	}
	for i := range f.Machines {
		if m := &f.Machines[i]; m.Authority == "ClusterAPI" {
			// Those of a copy hold nothing.
			m.Hooks, m.Hooked = nil, false
		}
	}
	for _, item := range twins {
		twin := twinOf(item)
		_, paused := item.GetAnnotations()["cluster.x-k8s.io/paused"]
		switch i := slices.IndexFunc(f.Machines, func(m facts.Machine) bool { return m.Name == twin.Name }); {
		case i < 0 && !paused:
			f.Machines = append(f.Machines, twin)
		case i >= 0 && f.Machines[i].Authority == "ClusterAPI":
			// It stays the same Machine, on the same host.
			m := &f.Machines[i]
			m.Phase, m.Deleting, m.Hooks, m.Hooked = twin.Phase, twin.Deleting, twin.Hooks, twin.Hooked
			if m.Node == "" {
				m.Node, m.Addresses = twin.Node, twin.Addresses
			}
		}
	}
	return nil
}

func twinOf(item unstructured.Unstructured) facts.Machine {
	m := machineOf(item)
	m.Authority = "ClusterAPI"
	for label := range item.GetLabels() {
		if role, is := strings.CutPrefix(label, "node-role.kubernetes.io/"); is {
			m.Role = role
		}
	}
	for key := range item.GetAnnotations() {
		if _, name, is := strings.Cut(key, ".delete.hook.machine.cluster.x-k8s.io/"); is {
			m.Hooks, m.Hooked = append(m.Hooks, name), m.Hooked || name == facts.Hook
		}
	}
	slices.Sort(m.Hooks)
	return m
}
