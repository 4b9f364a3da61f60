package revisions

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// unseen is how many later revisions than all others a host may have that is switched off during a restore.
	unseen = 100
	// restoreBump is what each restore adds to etcd's revision at least (R17.2), and perRestore is how many numbers
	// each restore has for itself.
	restoreBump = 1_000_000_000
	perRestore  = 1000
	// maxRestores keeps the numbers within an int32.
	maxRestores = 1_000_000

	// restoredKey of the etcd-pod ConfigMap has the ID of a restored cluster. Package targetconfig writes it.
	restoredKey = "restored"

	// library-go counts from the highest revision-status-N ConfigMap that has readyAnnotation.
	statusPrefix    = "revision-status-"
	readyAnnotation = "operator.openshift.io/revision-ready"
)

// highestKnown returns the highest revision that the etcd resource names or a host runs.
func highestKnown(p *pass.Pass) int32 {
	status := &p.Objects.Etcd.Value.Status
	highest := status.LatestAvailableRevision
	for i := range status.NodeStatuses {
		highest = max(highest, status.NodeStatuses[i].CurrentRevision)
	}
	for i := range p.Snapshot.Nodes {
		highest = max(highest, int32(p.Snapshot.Nodes[i].Etcd.Revision))
	}
	return highest
}

// skipNumbers puts the next revision above all that hosts may have (R17.3): a restored API knows only those from
// before its backup, and a host never installs a lower one.
func (c *revision) skipNumbers(ctx context.Context, p *pass.Pass) (skips bool, err error) {
	source, err := c.Cached.Get("etcd-pod")
	if err != nil {
		return false, fmt.Errorf("find out whether the cluster was restored: %w", err)
	}
	all, _ := c.Cached.List(labels.Everything()) // Listing a cache cannot fail.
	number, cluster := highestKnown(p), source.Data[restoredKey]
	if cluster != "" && !slices.ContainsFunc(all, func(other *corev1.ConfigMap) bool {
		return other.Name != source.Name && other.Data[restoredKey] == cluster
	}) {
		// The mirror pods may still be those of the backup. Two restores of one backup must not arrive at the same
		// number, so etcd's revision, which counts the restores, sets a lower bound.
		written, _ := strconv.ParseInt(source.ResourceVersion, 10, 64)
		number = max(number+unseen, int32(min(written/restoreBump-1, maxRestores))*perRestore)
	}
	if number == p.Objects.Etcd.Value.Status.LatestAvailableRevision {
		return false, nil
	}
	return true, c.countFrom(ctx, number, map[string]string{
		"reason": "the cluster was restored, and hosts may have later revisions than the backup", restoredKey: cluster,
	})
}

// repairCount handles a status.latestAvailableRevision that is higher than every ready revision. library-go would try
// to lower it, which the API server refuses, and would never make a revision again.
func (c *revision) repairCount(ctx context.Context, latest int32) (repairs bool, err error) {
	all, _ := c.Cached.List(labels.Everything()) // Listing a cache cannot fail.
	var ready int
	for _, status := range all {
		if strings.HasPrefix(status.Name, statusPrefix) && status.Annotations[readyAnnotation] == "true" {
			number, _ := strconv.Atoi(status.Data["revision"])
			ready = max(ready, number)
		}
	}
	// Without any, library-go counts from the status.
	if ready == 0 || ready >= int(latest) {
		return false, nil
	}
	return true, c.countFrom(ctx, latest, map[string]string{"reason": "status.latestAvailableRevision names it"})
}

// countFrom marks a revision as ready. If its copies are missing, library-go makes the next revision.
func (c *revision) countFrom(ctx context.Context, revision int32, data map[string]string) error {
	if err := c.MayWrite(ctx); err != nil {
		return err
	}
	configMaps := c.config.Kubernetes.CoreV1().ConfigMaps(namespace)
	data["revision"] = strconv.Itoa(int(revision))
	name := statusPrefix + data["revision"]
	status, err := configMaps.Get(ctx, name, metav1.GetOptions{})
	switch {
	case apierrors.IsNotFound(err):
		meta := metav1.ObjectMeta{Namespace: namespace, Name: name, Annotations: map[string]string{readyAnnotation: "true"}}
		_, err = configMaps.Create(ctx, &corev1.ConfigMap{ObjectMeta: meta, Data: data}, metav1.CreateOptions{FieldManager: Name})
	case err == nil && (status.Annotations[readyAnnotation] != "true" || status.Data["revision"] != data["revision"]):
		metav1.SetMetaDataAnnotation(&status.ObjectMeta, readyAnnotation, "true")
		status.Data = data
		_, err = configMaps.Update(ctx, status, metav1.UpdateOptions{FieldManager: Name})
	}
	if err != nil {
		return fmt.Errorf("write ConfigMap %s: %w", name, err)
	}
	return nil
}
