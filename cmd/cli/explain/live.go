package explain

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/livegather"
)

const (
	operatorNamespace = "openshift-etcd-operator"
	// stale is how long ago the Lease of an operator that runs may have been renewed: clocks differ.
	stale = 5 * time.Minute

	documentPath = "/api/v1/namespaces/" + explain.Namespace + "/configmaps/" + explain.ConfigMap
	etcdPath     = "/apis/operator.openshift.io/v1/etcds/cluster"
	leasePath    = "/apis/coordination.k8s.io/v1/namespaces/" + operatorNamespace + "/leases/openshift-cluster-etcd-operator-lock"
)

func connect(connection *command.Connection) (*livegather.Cluster, error) {
	cluster, err := connection.Cluster()
	if err != nil {
		return nil, fmt.Errorf("%w\nWithout a cluster, --from-dir explains a must-gather", err)
	}
	return cluster, nil
}

func fromCluster(ctx context.Context, connection *command.Connection) (*explain.Explanation, error) {
	cluster, err := connect(connection)
	if err != nil {
		return nil, err
	}
	return explainCluster(ctx, cluster)
}

// explainCluster diagnoses a running cluster. It adds what the operator publishes, or else asks the operator's rules itself.
func explainCluster(ctx context.Context, cluster *livegather.Cluster) (*explain.Explanation, error) {
	gathered, err := cluster.Gather(ctx)
	if err != nil {
		return nil, err
	}
	// If there is no readable document, judge says why.
	if document, err := published(ctx, cluster.Get, time.Now()); err == nil && !explain.HandedBack(&gathered.Objects) {
		if document.Diagnose(gathered.Evidence, &gathered.Objects); !outdated(document) {
			return document, nil
		}
		// Only the Lease may show that nobody updates the links.
		gathered.Evidence.LinksStale = gathered.Evidence.LinksStale || !document.Current()
	}
	document := judge(gathered)
	if document.Source == explain.SourceDirectory {
		document.Source = explain.SourceCluster
		document.Assumed = slices.DeleteFunc(slices.Clone(document.Assumed), func(a string) bool { return a == listsAreComplete })
	}
	return document, nil
}

// unreachable returns the document about a cluster that could not be read.
func unreachable(err error) *explain.Explanation {
	report := diagnosis.Diagnose(diagnosis.Evidence{})
	report.Summary = err.Error()
	document := explain.New(explain.Input{
		Decisions: decide.About(facts.Snapshot{ObservedAt: time.Now()}), Source: explain.SourceCluster, Diagnosis: report,
	})
	return &document
}

// published reads the operator's document, and whether the operator still acts. It needs no right to list anything.
func published(
	ctx context.Context, get func(ctx context.Context, path string, into any) error, now time.Time,
) (*explain.Explanation, error) {
	var configMap corev1.ConfigMap
	if err := get(ctx, documentPath, &configMap); err != nil {
		return nil, err
	}
	document, err := documentIn(&configMap)
	if err != nil {
		return nil, err
	}
	unknown := func(what string, err error) {
		document.Warnings = append(document.Warnings, explain.Warning{Reason: explain.ReadFailed, Message: what + " is not known: " + err.Error()})
	}
	var etcd operatorv1.Etcd
	if err := get(ctx, etcdPath, &etcd); err != nil {
		unknown("whether the operator may write now", err)
	} else if explain.Stopped(etcd.Spec.ManagementState) {
		document.Facts.ManagementState = explain.Text(etcd.Spec.ManagementState)
	}
	var held coordinationv1.Lease
	switch err := get(ctx, leasePath, &held); {
	case apierrors.IsNotFound(err):
		warnNotRunning(document, "the operator does not run: it has no Lease", now, "ago")
	case err != nil:
		unknown("whether the operator runs", err)
	case held.Spec.RenewTime != nil && now.Sub(held.Spec.RenewTime.Time) > stale:
		warnNotRunning(document, "the operator has not renewed its Lease since "+held.Spec.RenewTime.UTC().Format(time.RFC3339), now, "ago")
	}
	return document, nil
}

func documentIn(configMap *corev1.ConfigMap) (*explain.Explanation, error) {
	var document explain.Explanation
	if err := json.Unmarshal([]byte(configMap.Data[explain.Key]), &document); err != nil {
		return nil, fmt.Errorf("read %s of ConfigMap %s in %s: %w", explain.Key, explain.ConfigMap, explain.Namespace, err)
	}
	return &document, nil
}
