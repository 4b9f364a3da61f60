package certs

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/operator/events"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// Initial returns the Secrets and ConfigMaps of openshift-etcd that a new cluster begins with, in the order of their names. Its
// only member is on host. The controller makes them, before there is an API server: so it finds nothing to change in them later.
// Secrets that were made before stay as far as they can be used: the first member may run with them already.
func Initial(ctx context.Context, host *facts.Node, before []*corev1.Secret, clock clock.PassiveClock) ([]*corev1.Secret, []*corev1.ConfigMap, error) {
	stored := &memory{secrets: map[string]*corev1.Secret{}, configMaps: map[string]*corev1.ConfigMap{}}
	for _, secret := range before {
		stored.secrets[secret.Name] = secret
	}
	c := &controller{Operator: &pass.Operator{Client: managed{}, Recorder: events.NewLoggingEventRecorder(Name, clock), Clock: clock}, core: stored}
	p := &pass.Pass{Objects: observe.Objects{Nodes: observe.Listed([]corev1.Node{{Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{
		{Type: corev1.NodeReady, Status: corev1.ConditionTrue, LastHeartbeatTime: metav1.NewTime(clock.Now())},
	}}}})}}
	p.Snapshot.NodeList, p.Snapshot.Nodes = facts.True, []facts.Node{*host}
	p.Objects.Etcd.Exists = facts.False
	// Signers are made only where no installer brings them.
	p.Snapshot.BootstrapComplete = facts.True
	// What it would log is that it writes to the cluster.
	if result := c.act(klog.NewContext(ctx, klog.Logger{}), p); len(result.Errors) > 0 {
		return nil, nil, fmt.Errorf("create the initial etcd certificates: %w", errors.Join(result.Errors...))
	}
	return sorted(stored.secrets), sorted(stored.configMaps), nil
}

func sorted[T metav1.Object](all map[string]T) []T {
	return slices.SortedFunc(maps.Values(all), func(a, b T) int { return cmp.Compare(a.GetName(), b.GetName()) })
}

// managed is the etcd resource of a cluster that does not exist yet.
type managed struct{ v1helpers.OperatorClient }

// GetOperatorStateWithQuorum implements v1helpers.OperatorClient.
func (managed) GetOperatorStateWithQuorum(context.Context) (*operatorv1.OperatorSpec, *operatorv1.OperatorStatus, string, error) {
	return &operatorv1.OperatorSpec{ManagementState: operatorv1.Managed}, nil, "", nil
}

// memory replaces the API server: it keeps what is written to openshift-etcd.
type memory struct {
	corev1client.CoreV1Interface
	secrets    map[string]*corev1.Secret
	configMaps map[string]*corev1.ConfigMap
}

// Secrets implements corev1client.CoreV1Interface.
func (m *memory) Secrets(in string) corev1client.SecretInterface {
	return secretsIn{shelf: shelfOf(m.secrets, in, "secrets")}
}

// ConfigMaps implements corev1client.CoreV1Interface.
func (m *memory) ConfigMaps(in string) corev1client.ConfigMapInterface {
	return configMapsIn{shelf: shelfOf(m.configMaps, in, "configmaps")}
}

type (
	// What these clients cannot do is below what they can, so that the compiler takes the latter.
	otherSecrets    struct{ corev1client.SecretInterface }
	otherConfigMaps struct {
		corev1client.ConfigMapInterface
	}

	secretsIn struct {
		shelf[*corev1.Secret]
		otherSecrets
	}
	configMapsIn struct {
		shelf[*corev1.ConfigMap]
		otherConfigMaps
	}
)

// List implements corev1client.SecretInterface.
func (s secretsIn) List(context.Context, metav1.ListOptions) (*corev1.SecretList, error) {
	list := &corev1.SecretList{}
	for _, secret := range s.all {
		list.Items = append(list.Items, *secret)
	}
	return list, nil
}

// shelf has the objects of a kind in a namespace.
type shelf[T metav1.Object] struct {
	resource string
	all      map[string]T
}

// shelfOf forgets what is written elsewhere: the operator makes those copies once it runs.
func shelfOf[T metav1.Object](all map[string]T, in, resource string) shelf[T] {
	if in != namespace {
		all = map[string]T{}
	}
	return shelf[T]{resource, all}
}

// Get is that of a client.
func (s shelf[T]) Get(_ context.Context, name string, _ metav1.GetOptions) (T, error) {
	object, found := s.all[name]
	if !found {
		return object, apierrors.NewNotFound(corev1.Resource(s.resource), name)
	}
	return object, nil
}

// Create is that of a client.
func (s shelf[T]) Create(ctx context.Context, object T, _ metav1.CreateOptions) (T, error) {
	return s.Update(ctx, object, metav1.UpdateOptions{})
}

// Update is that of a client.
func (s shelf[T]) Update(_ context.Context, object T, _ metav1.UpdateOptions) (T, error) {
	s.all[object.GetName()] = object
	return object, nil
}
