package live

import (
	"context"
	"encoding/json"
	"fmt"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/clusterapi"
)

// cacheClusterAPI adds the cache of Cluster API Machines. It holds those of workers too, because any of several labels
// marks the control plane and a selector has no "or". They wake nobody.
func (o *Observer) cacheClusterAPI(into *caches) *cached[machinev1beta1.Machine] {
	machines := clusterAPIMachines{o}
	c := newCached(o, into, "Machines in "+clusterapi.Namespace,
		schema.GroupVersionResource{Group: clusterapi.Group, Resource: "machines"}, metav1.ListOptions{},
		machines, func(m *machinev1beta1.Machine) any {
			return o.factsOf(observe.Objects{ClusterAPIMachines: &observe.List[machinev1beta1.Machine]{Items: []machinev1beta1.Machine{*m}}})
		})
	c.isIgnored = func(m *machinev1beta1.Machine) bool { return !observe.IsControlPlaneMachine(m.Labels) }
	c.isServed = func(ctx context.Context) (facts.Fact, error) {
		_, err := machines.discover(ctx)
		if err != nil && !apierrors.IsNotFound(err) {
			return facts.Unknown, err
		}
		return facts.Known(err == nil), nil
	}
	return c
}

func (l *observation) readClusterAPI() {
	if l.clusterAPI == nil {
		return
	}
	if machines := list(l, l.clusterAPI); !machines.Complete.Fails() {
		l.Objects.ClusterAPIMachines = &machines
	}
}

// clusterAPIMachines lists and watches them in the form of the Machine API. Each call discovers the version first, so
// a cluster without Cluster API gets no request that needs a permission.
type clusterAPIMachines struct{ *Observer }

func (c clusterAPIMachines) discover(ctx context.Context) (schema.GroupVersionResource, error) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	return clusterapi.Discover(ctx, func(ctx context.Context, path string, into any) error {
		result := c.Kubernetes.Discovery().RESTClient().Get().AbsPath(path).SetHeader("Accept", runtime.ContentTypeJSON).Do(ctx)
		if err := result.Error(); err != nil {
			return err
		}
		body, _ := result.Raw()
		return json.Unmarshal(body, into)
	})
}

// List implements lister.
func (c clusterAPIMachines) List(ctx context.Context, options metav1.ListOptions) (*machinev1beta1.MachineList, error) {
	resource, err := c.discover(ctx)
	if err != nil {
		return nil, err
	}
	read, err := c.Dynamic.Resource(resource).Namespace(clusterapi.Namespace).List(ctx, options)
	if err != nil {
		return nil, err
	}
	all := &machinev1beta1.MachineList{
		ListMeta: metav1.ListMeta{ResourceVersion: read.GetResourceVersion(), Continue: read.GetContinue()},
	}
	for i := range read.Items {
		m, err := asMachineAPI(&read.Items[i])
		if err != nil {
			return nil, err
		}
		all.Items = append(all.Items, *m)
	}
	return all, nil
}

// Watch implements lister.
func (c clusterAPIMachines) Watch(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
	resource, err := c.discover(ctx)
	if err != nil {
		return nil, err
	}
	events, err := c.Dynamic.Resource(resource).Namespace(clusterapi.Namespace).Watch(ctx, options)
	if err != nil {
		return nil, err
	}
	return watch.Filter(events, func(e watch.Event) (watch.Event, bool) {
		object, ok := e.Object.(*unstructured.Unstructured)
		if !ok || e.Type == watch.Error {
			return e, true
		}
		m, err := asMachineAPI(object)
		if err != nil {
			return watch.Event{Type: watch.Error, Object: &apierrors.NewInternalError(err).ErrStatus}, true
		}
		return watch.Event{Type: e.Type, Object: m}, true
	}), nil
}

func asMachineAPI(object *unstructured.Unstructured) (*machinev1beta1.Machine, error) {
	var m clusterapi.Machine
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, &m); err != nil {
		return nil, fmt.Errorf("read Machine %s of %s: %w", object.GetName(), object.GetAPIVersion(), err)
	}
	return m.AsMachineAPI(), nil
}
