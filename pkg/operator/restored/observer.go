package restored

import (
	"context"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	namespace   = names.EtcdNamespace
	readTimeout = 5 * time.Second
)

// Etcd reads the record that a restore leaves: *etcdclient.Client.
type Etcd interface {
	RestoreOf(ctx context.Context, endpoints []string, cluster uint64) (*etcdclient.Restore, error)
}

type observer struct {
	pass.Observer
	etcd       Etcd
	configMaps corev1client.ConfigMapInterface
	// cluster is the ID of the cluster that state belongs to. Each restore creates a new ID, so one read is enough.
	cluster uint64
	state   observe.Object[observe.Restore]
}

// Observer returns inner with Etcd.Restore filled in.
func Observer(inner pass.Observer, etcd Etcd, configMaps corev1client.ConfigMapsGetter) pass.Observer {
	return &observer{Observer: inner, etcd: etcd, configMaps: configMaps.ConfigMaps(namespace)}
}

// Observe implements pass.Observer.
func (o *observer) Observe(ctx context.Context) observe.Observation {
	seen := o.Observer.Observe(ctx)
	if cluster := seen.Snapshot.ClusterID; cluster != 0 && cluster != o.cluster {
		var err error
		o.cluster = cluster
		if o.state, err = o.read(ctx, seen.Endpoints, cluster); err != nil {
			o.cluster, seen.Faults = 0, append(seen.Faults, err)
		}
	}
	if o.state.Exists.Holds() {
		o.state = observe.Found(new(o.state.Value.After(&seen.Snapshot)))
	}
	seen.Etcd.Restore = o.state
	return seen
}

// read returns the stored state of the restore that created the cluster. It bypasses caches, which may predate the restore.
func (o *observer) read(ctx context.Context, endpoints []string, cluster uint64) (observe.Object[observe.Restore], error) {
	var unknown observe.Object[observe.Restore]
	record, err := o.etcd.RestoreOf(ctx, endpoints, cluster)
	switch {
	case errors.Is(err, etcdclient.ErrRestoreRecord):
		// Only a report is lost, which is no reason to be Degraded for the life of the cluster.
		klog.FromContext(ctx).Error(err, "The progress of the restore is not reported")
		return observe.Absent[observe.Restore](), nil
	case err != nil:
		return unknown, err
	case record == nil:
		return observe.Absent[observe.Restore](), nil
	}
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	configMap, err := o.configMaps.Get(ctx, observe.RestoreConfigMap, metav1.GetOptions{})
	if err == nil {
		if stored, ok := observe.StoredRestore(configMap, cluster); ok {
			return observe.Found(&stored), nil
		}
	} else if !apierrors.IsNotFound(err) {
		return unknown, fmt.Errorf("read ConfigMap %s: %w", observe.RestoreConfigMap, err)
	}
	return observe.Found(new(observe.NewRestore(cluster, *record))), nil
}
