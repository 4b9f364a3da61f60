package pass

import (
	"context"
	"fmt"
	"maps"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/klog/v2"
)

// configMapTimeout bounds reading and writing one ConfigMap together, so that an API server that hangs holds no controller up.
const configMapTimeout = 10 * time.Second

// WriteConfigMap reads a ConfigMap, gives its data to wanted, and writes what wanted returns. It writes nothing if wanted
// returns nil or the same data. It reports whether it wrote.
//
// The write fails if somebody else wrote in between. So nothing old replaces anything newer, if wanted reads anew what it
// returns.
func (o *Operator) WriteConfigMap(ctx context.Context, configMaps corev1client.ConfigMapInterface, name, manager string,
	wanted func(existing map[string]string) (map[string]string, error)) (wrote bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, configMapTimeout)
	defer cancel()
	live, err := configMaps.Get(ctx, name, metav1.GetOptions{})
	missing := apierrors.IsNotFound(err)
	if missing {
		live = &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: name}}
	} else if err != nil {
		return false, fmt.Errorf("read ConfigMap %s: %w", name, err)
	}
	data, err := wanted(live.Data)
	if err != nil || data == nil || !missing && maps.Equal(live.Data, data) {
		return false, err
	}
	if err := o.MayWrite(ctx); err != nil {
		return false, err
	}
	live.Data = data
	if _, err := Put(ctx, configMaps, live, !missing, manager); err != nil {
		return false, fmt.Errorf("write ConfigMap %s: %w", name, err)
	}
	klog.FromContext(ctx).Info("ConfigMap written", "name", name)
	return true, nil
}

// PublishConfigMap is WriteConfigMap for a ConfigMap of openshift-etcd whose data follow from the pass and the existing data. It
// asks the API server only if the cache does not have them.
func (o *Operator) PublishConfigMap(ctx context.Context, configMaps corev1client.ConfigMapInterface, name, manager string,
	wanted func(existing map[string]string) (map[string]string, error)) error {
	if cached, err := o.Cached.Get(name); err == nil {
		data, err := wanted(cached.Data)
		if err != nil || data == nil || maps.Equal(cached.Data, data) {
			return err
		}
	}
	_, err := o.WriteConfigMap(ctx, configMaps, name, manager, wanted)
	return err
}

// Writer is the client for one kind of object.
type Writer[T any] interface {
	Create(context.Context, T, metav1.CreateOptions) (T, error)
	Update(context.Context, T, metav1.UpdateOptions) (T, error)
}

// Put updates an object that exists, and creates one that does not.
func Put[T any](ctx context.Context, to Writer[T], object T, exists bool, manager string) (T, error) {
	if exists {
		return to.Update(ctx, object, metav1.UpdateOptions{FieldManager: manager})
	}
	return to.Create(ctx, object, metav1.CreateOptions{FieldManager: manager})
}
