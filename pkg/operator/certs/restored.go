package certs

import (
	"context"
	"crypto/x509"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corelisters "k8s.io/client-go/listers/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/certificates"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restoredcas"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// AddFacts holds back all installs after a restore across a CA rotation, until the restored certificates cut off no
// API server (R14.9).
func AddFacts(s *facts.Snapshot, cached corelisters.ConfigMapLister) {
	if _, err := cached.ConfigMaps(namespace).Get(restoredcas.Name); err != nil {
		return
	}
	for i := range s.NodeStatuses {
		s.NodeStatuses[i].Unfit = true
	}
}

// agreesWithRestore reports whether the recovery host's clock showed about this time when it restored (R14.6). Restored
// Nodes have the heartbeats of the backup, and kubelets take up to five minutes to report new ones.
func (c *controller) agreesWithRestore(ctx context.Context, now time.Time) bool {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	record, err := c.core.ConfigMaps(namespace).Get(ctx, restoredcas.Name, metav1.GetOptions{})
	return err == nil && now.Sub(record.CreationTimestamp.Time).Abs() < backdate
}

// readRestored reads what a restore has recorded, if anything.
func (r *reconciler) readRestored(ctx context.Context) error {
	record, err := r.core.ConfigMaps(namespace).Get(ctx, restoredcas.Name, metav1.GetOptions{})
	if err == nil {
		r.restored = record
	} else if !apierrors.IsNotFound(err) {
		return fmt.Errorf("read ConfigMap %s: %w", restoredcas.Name, err)
	}
	return nil
}

// restoredCAs returns the CAs that the recovery host trusted.
func (r *reconciler) restoredCAs(a *authority) []*x509.Certificate {
	if r.restored == nil {
		return nil
	}
	return parse(r.restored.Data[a.key])
}

func (r *reconciler) factsOfRestore(ctx context.Context, a *authority, p *pass.Pass) *certificates.Restored {
	if r.restored == nil {
		return nil
	}
	// Revisions and API servers are not watched.
	r.soon = true
	return &certificates.Restored{
		CAs: idsOf(r.restoredCAs(a)), ServersTrust: idsOf(parse(r.restored.Data[restoredcas.APIServerKey])),
		Revision: r.revisionOf(ctx, namespace, allBundles, p.Snapshot.LatestRevision, a.key),
	}
}

// finishRestore deletes the record, which lets installs go on. The CAs stay in the bundles until the next rotation.
func (r *reconciler) finishRestore(ctx context.Context) {
	if r.restored == nil || r.restoreIsTrusted < len(authorities) || len(r.Errors) > 0 {
		return
	}
	if err := r.remove(ctx, r.restored, r.core.ConfigMaps(namespace).Delete); err != nil {
		r.Fail(err)
		return
	}
	r.Recorder.Event("EtcdRestoredCAsTrusted", "The CAs of the backup and of the hosts are trusted; hosts now get the restored certificates")
}
