package revisions

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"slices"

	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// The stock operator's revisions also hold copies of this ConfigMap and this Secret.
const endpoints, allCertificates = "etcd-endpoints", "etcd-all-certs"

// keepStockCopies makes the latest revision look current to the stock operator (rule R13.2). Otherwise that operator would
// begin a rollback with a new revision of our pod, which its installer corrupts by replacing the word NODE_NAME. For the same
// reason the copies wait until every node runs the revision: without them, that installer refuses it.
func (c *revision) keepStockCopies(ctx context.Context, p *pass.Pass) error {
	status := &p.Objects.Etcd.Value.Status
	latest := status.LatestAvailableRevision
	behind := func(n operatorv1.NodeStatus) bool { return n.CurrentRevision != latest }
	// The only error of a cache is that it lacks the object.
	owner, err := c.Cached.Get(fmt.Sprint(statusPrefix, latest))
	if err != nil || len(status.NodeStatuses) == 0 || slices.ContainsFunc(status.NodeStatuses, behind) {
		return nil
	}
	// The copies are deleted with their revision.
	meta := func(source string) metav1.ObjectMeta {
		return metav1.ObjectMeta{
			Namespace: namespace, Name: fmt.Sprintf("%s-%d", source, latest),
			OwnerReferences: []metav1.OwnerReference{{APIVersion: "v1", Kind: "ConfigMap", Name: owner.Name, UID: owner.UID}},
		}
	}
	core := c.config.Kubernetes.CoreV1()
	if source, err := c.Cached.Get(endpoints); err == nil {
		copied, err := c.Cached.Get(meta(endpoints).Name)
		if err != nil {
			copied = &corev1.ConfigMap{ObjectMeta: meta(endpoints)}
		}
		if !maps.Equal(source.Data, copied.Data) {
			copied = copied.DeepCopy()
			copied.Data = source.Data
			if err := writeCopy(ctx, c, p, core.ConfigMaps(namespace), copied, err == nil); err != nil {
				return err
			}
		}
	}
	secrets := c.secrets.Secrets(namespace)
	source, err := secrets.Get(allCertificates)
	if err != nil {
		return nil
	}
	copied, err := secrets.Get(meta(allCertificates).Name)
	if err != nil {
		copied = &corev1.Secret{ObjectMeta: meta(allCertificates)}
	}
	if maps.EqualFunc(source.Data, copied.Data, bytes.Equal) {
		return nil
	}
	copied = copied.DeepCopy()
	copied.Data = source.Data
	return writeCopy(ctx, c, p, core.Secrets(namespace), copied, err == nil)
}

// writeCopy leaves alone a revision that the stock operator has made: its nodes run what those copies say.
func writeCopy[T metav1.Object](ctx context.Context, c *revision, p *pass.Pass, to pass.Writer[T], object T, exists bool) error {
	if !c.config.LatestHasPod(p) {
		return nil
	}
	if err := c.MayWrite(ctx); err != nil {
		return err
	}
	_, err := pass.Put(ctx, to, object, exists, Name)
	if apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) {
		return pass.Outdated("the cache of " + object.GetName() + " is behind")
	}
	if err != nil {
		return fmt.Errorf("write %s: %w", object.GetName(), err)
	}
	return nil
}
