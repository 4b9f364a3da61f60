package api

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	operatorv1 "github.com/openshift/api/operator/v1"
	machineapply "github.com/openshift/client-go/machine/applyconfigurations"
	operatorapply "github.com/openshift/client-go/operator/applyconfigurations"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/managedfields"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/kubernetes/scheme"
)

type object = unstructured.Unstructured

// stored is one version of an object. It never changes, so each of its forms is made once.
type stored struct {
	*object
	json, protobuf func() []byte
	typed          func() runtime.Object
}

type change struct {
	version  int
	old, new *stored
}

type resource struct {
	kind  schema.GroupVersionKind
	name  schema.GroupResource
	items map[string]*stored
	// sorted caches the items in order; nil after a change.
	sorted  []*stored
	history []change
	changed chan struct{}
	// managers are by subresource; nil where nobody applies.
	managers map[string]*managedfields.FieldManager
}

const served = `v1 Pod Node ConfigMap Secret Event Namespace ServiceAccount Service
policy/v1 PodDisruptionBudget
apps/v1 Deployment
coordination.k8s.io/v1 Lease
config.openshift.io/v1 ClusterVersion Infrastructure Network ClusterOperator APIServer Proxy
config.openshift.io/v1alpha1 Backup
operator.openshift.io/v1 Etcd KubeAPIServer
operator.openshift.io/v1alpha1 EtcdBackup
machine.openshift.io/v1 ControlPlaneMachineSet
machine.openshift.io/v1beta1 Machine`

// Store holds the objects. Its methods need the simulation's lock.
type Store struct {
	scheme *runtime.Scheme
	// resources are by kind, and by plural.
	resources map[string]*resource
	version   int
}

// NewStore returns an empty Store.
func NewStore() *Store {
	s := &Store{scheme: runtime.NewScheme(), resources: map[string]*resource{}}
	utilruntime.Must(errors.Join(scheme.AddToScheme(s.scheme), operatorv1.Install(s.scheme), machinev1beta1.Install(s.scheme)))
	operators := operatorapply.NewTypeConverter(s.scheme)
	converters := map[string]managedfields.TypeConverter{"Etcd": operators, "KubeAPIServer": operators, "Machine": machineapply.NewTypeConverter(s.scheme)}
	for line := range strings.Lines(served) {
		words := strings.Fields(line)
		for _, kind := range words[1:] {
			r := &resource{kind: schema.FromAPIVersionAndKind(words[0], kind), items: map[string]*stored{}, changed: make(chan struct{})}
			plural, _ := meta.UnsafeGuessKindToResource(r.kind)
			r.name, s.resources[kind], s.resources[plural.Resource] = plural.GroupResource(), r, r
			if converter := converters[kind]; converter != nil {
				r.managers = map[string]*managedfields.FieldManager{}
				for _, sub := range []string{"", "status"} {
					r.managers[sub] = must(managedfields.NewDefaultCRDFieldManager(converter, asIs{}, asIs{}, asIs{}, r.kind, r.kind.GroupVersion(), sub, nil))
				}
			}
		}
	}
	return s
}

// must is for errors that only a mistake in the simulation can cause.
func must[T any](value T, err error) T {
	utilruntime.Must(err)
	return value
}

// asIs converts and defaults nothing, since each kind has one version.
type asIs struct{ runtime.ObjectConvertor }

func (asIs) ConvertToVersion(in runtime.Object, _ runtime.GroupVersioner) (runtime.Object, error) {
	return in, nil
}
func (asIs) Default(runtime.Object) {}
func (asIs) New(kind schema.GroupVersionKind) (runtime.Object, error) {
	return &object{Object: map[string]any{"apiVersion": kind.GroupVersion().String(), "kind": kind.Kind}}, nil
}

func keyOf(o metav1.Object) string { return o.GetNamespace() + "/" + o.GetName() }

func (s *Store) freeze(o *object) *stored {
	s.version++
	o.SetResourceVersion(strconv.Itoa(s.version))
	return s.withForms(o)
}

func (s *Store) withForms(o *object) *stored {
	item := &stored{object: o}
	item.json = sync.OnceValue(func() []byte { return must(json.Marshal(o.Object)) })
	item.protobuf = sync.OnceValue(func() []byte { return must(runtime.Encode(protobufEncoder.Serializer, item.typed())) })
	item.typed = sync.OnceValue(func() runtime.Object {
		typed := must(s.scheme.New(o.GroupVersionKind()))
		utilruntime.Must(runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, typed))
		return typed
	})
	return item
}

func (r *resource) record(c change) {
	close(r.changed)
	r.history, r.sorted, r.changed = append(r.history, c), nil, make(chan struct{})
}

// save stores an object, unless that changes nothing.
func (s *Store) save(r *resource, o *object) *stored {
	old := r.items[keyOf(o)]
	if o.SetGroupVersionKind(r.kind); old == nil {
		r.recordCreator(o)
		o.SetUID(types.UID(fmt.Sprint("uid-", s.version)))
		o.SetCreationTimestamp(metav1.Now())
		o.SetGeneration(1)
	} else {
		o.SetUID(old.GetUID())
		o.SetCreationTimestamp(old.GetCreationTimestamp())
		o.SetGeneration(old.GetGeneration())
		if o.SetResourceVersion(old.GetResourceVersion()); reflect.DeepEqual(o.Object, old.Object) {
			return old
		}
		if !reflect.DeepEqual(o.Object["spec"], old.Object["spec"]) {
			o.SetGeneration(old.GetGeneration() + 1)
		}
	}
	saved := s.freeze(o)
	r.items[keyOf(o)] = saved
	r.record(change{s.version, old, saved})
	return saved
}

// recordCreator gives a new object its first manager, as an API server does. Without one, no later update is recorded.
func (r *resource) recordCreator(o *object) {
	if r.managers == nil {
		return
	}
	empty, created := &object{}, o.DeepCopy()
	empty.SetGroupVersionKind(r.kind)
	delete(created.Object, "status")
	o.SetManagedFields(must(r.managers[""].Update(empty, created, "lab")).(*object).GetManagedFields())
}

func (s *Store) remove(r *resource, old *stored) *stored {
	last := s.freeze(old.DeepCopy())
	delete(r.items, keyOf(old))
	r.record(change{s.version, last, nil})
	return last
}

func (r *resource) list() []*stored {
	if r.sorted == nil {
		for _, key := range slices.Sorted(maps.Keys(r.items)) {
			r.sorted = append(r.sorted, r.items[key])
		}
	}
	return r.sorted
}

func (s *Store) resourceOf(o metav1.Object) *resource {
	return s.resources[reflect.TypeOf(o).Elem().Name()]
}

// Load stores an object of a manifest, if its kind is served.
func (s *Store) Load(o *unstructured.Unstructured) {
	texts, _, _ := unstructured.NestedStringMap(o.Object, "stringData")
	delete(o.Object, "stringData")
	for key, text := range texts {
		utilruntime.Must(unstructured.SetNestedField(o.Object, base64.StdEncoding.EncodeToString([]byte(text)), "data", key))
	}
	if r := s.resources[o.GetKind()]; r != nil {
		s.save(r, o)
	}
}

// Put stores an object, with its status.
func (s *Store) Put(o metav1.Object) {
	s.save(s.resourceOf(o), &object{Object: must(runtime.DefaultUnstructuredConverter.ToUnstructured(o))})
}

// Delete deletes an object if it exists. Without force, finalizers and running containers delay that.
func (s *Store) Delete(o metav1.Object, force bool) {
	if r := s.resourceOf(o); r.items[keyOf(o)] != nil {
		s.delete(r, r.items[keyOf(o)], force)
	}
}

// Get returns nil if there is no such object. The caller must not change it.
func Get[T any](s *Store, namespace, name string) *T {
	if item := s.resources[reflect.TypeFor[T]().Name()].items[namespace+"/"+name]; item != nil {
		return any(item.typed()).(*T)
	}
	return nil
}

// List is Get for all objects of a kind.
func List[T any](s *Store) []*T {
	items := s.resources[reflect.TypeFor[T]().Name()].list()
	all := make([]*T, len(items))
	for i, item := range items {
		all[i] = any(item.typed()).(*T)
	}
	return all
}
