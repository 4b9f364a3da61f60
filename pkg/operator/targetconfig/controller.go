package targetconfig

import (
	"context"
	"errors"
	"maps"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	corelisters "k8s.io/client-go/listers/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// Name is the controller's name and the prefix of its conditions.
	Name = "TargetConfigController"

	namespace = names.EtcdNamespace
	configMap = "etcd-pod"

	// PodKey is the key with the manifest in ConfigMap etcd-pod.
	PodKey = "pod.yaml"
	// forceKey makes a new revision whenever a person changes spec.forceRedeploymentReason (rule R8.3).
	forceKey = "forceRedeploymentReason"
	// restoredKey has the id of a cluster that began with restored data. So each restore makes one revision: hosts may run a later
	// one than the restored API server knows, and an etcd may still run in the old cluster (rule R17.3).
	restoredKey = "restored"
)

type controller struct {
	*pass.Operator
	configMaps corev1client.ConfigMapInterface
	image      string
	etcd       Etcd
	// cluster was asked whether it was restored, and restored is its answer.
	cluster  uint64
	restored string
}

// Etcd reports which clusters this one has replaced: *etcdclient.Client.
type Etcd interface {
	Replaced(ctx context.Context, endpoints []string) ([]uint64, error)
}

// New returns the controller. image is etcd's.
func New(o *pass.Operator, configMaps corev1client.ConfigMapsGetter, image string, etcd Etcd) pass.Controller {
	c := &controller{Operator: o, configMaps: configMaps.ConfigMaps(namespace), image: image, etcd: etcd}
	return pass.Controller{Name: Name, Act: c.act}
}

func (c *controller) act(ctx context.Context, p *pass.Pass) (r pass.Result) {
	if p.Snapshot.Topology == facts.DualReplica && !p.Snapshot.ExternalEtcd.Fails() {
		// Pacemaker runs etcd on these hosts. A second one in the pod would want its ports and its data.
		r.Unread = !p.Snapshot.ExternalEtcd.Holds()
		return r
	}
	settings, err := settingsFrom(&p.Objects, c.image)
	if errors.Is(err, errUnread) {
		r.Unread = true
		return r
	}
	if err != nil {
		r.Fail(err)
		return r
	}
	measure(settings, p.Objects.Etcd.Value.Spec.HardwareSpeed)
	manifest, err := Pod(settings)
	if err != nil {
		r.Fail(err)
		return r
	}
	seen, err := c.Cached.Get(configMap)
	if err != nil {
		seen = &corev1.ConfigMap{}
	}
	restored, err := c.restoredCluster(ctx, p, seen.Data[restoredKey])
	if err != nil {
		r.Fail(err)
		return r
	}
	wanted := map[string]string{PodKey: manifest, forceKey: p.Objects.Etcd.Value.Spec.ForceRedeploymentReason}
	if restored != "" {
		wanted[restoredKey] = restored
	}
	if maps.Equal(seen.Data, wanted) {
		return r
	}
	r.Again, err = c.WriteConfigMap(ctx, c.configMaps, configMap, Name, func(stored map[string]string) (map[string]string, error) {
		// The cache may be empty or behind, and etcd has not said whether it was restored.
		if p.Snapshot.ClusterID == 0 && stored[restoredKey] != "" {
			wanted[restoredKey] = stored[restoredKey]
		}
		return wanted, nil
	})
	r.Fail(err)
	return r
}

// InLatestRevision reports whether the latest revision is known to have the pod that the controller would write now (rule R15.5).
func InLatestRevision(p *pass.Pass, cached corelisters.ConfigMapNamespaceLister, image string) bool {
	settings, err := settingsFrom(&p.Objects, image)
	if err != nil {
		return false
	}
	manifest, err := Pod(settings)
	if err != nil {
		return false
	}
	latest, err := cached.Get(configMap + "-" + strconv.Itoa(p.Snapshot.LatestRevision))
	return err == nil && latest.Data[PodKey] == manifest
}

// restoredCluster returns the id of the cluster if it was restored, and known while there is no answer. A cluster is asked once.
func (c *controller) restoredCluster(ctx context.Context, p *pass.Pass, known string) (string, error) {
	switch p.Snapshot.ClusterID {
	case 0:
		return known, nil
	case c.cluster:
		return c.restored, nil
	}
	replaced, err := c.etcd.Replaced(ctx, p.Endpoints)
	if err != nil {
		return "", err
	}
	c.cluster, c.restored = p.Snapshot.ClusterID, ""
	if len(replaced) > 0 {
		c.restored = strconv.FormatUint(c.cluster, 16)
	}
	return c.restored, nil
}
