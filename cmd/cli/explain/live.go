package explain

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/livegather"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

const (
	documentPath = "/api/v1/namespaces/" + explain.Namespace + "/configmaps/" + explain.ConfigMap
	etcdPath     = "/apis/operator.openshift.io/v1/etcds/cluster"
)

// explainCluster diagnoses a running cluster. It adds what the operator publishes, or else asks the operator's rules itself.
func explainCluster(ctx context.Context, cluster *livegather.Cluster) (*explain.Explanation, error) {
	gathered, err := cluster.Gather(ctx)
	if err != nil {
		return nil, err
	}
	var document *explain.Explanation
	if !explain.HandedBack(&gathered.Objects) {
		document, err = published(ctx, cluster.Get, gathered.OperatorLease.Exists != facts.Unknown)
	}
	document = judge(gathered, document, err)
	if document.Source == explain.SourceDirectory {
		document.Source = explain.SourceCluster
		document.Assumed = slices.DeleteFunc(slices.Clone(document.Assumed), func(a string) bool { return a == listsAreComplete })
	}
	return document, nil
}

// unreachable returns the document about a cluster that could not be read.
func unreachable(err error) *explain.Explanation {
	seen := explain.Inspect(&mustgather.Gathered{At: time.Now()})
	seen.Diagnosis.Summary = err.Error()
	document := explain.New(explain.Input{Decisions: decide.About(seen.Snapshot), Source: explain.SourceCluster, Diagnosis: seen.Diagnosis})
	return &document
}

// published reads the operator's document, and whether the operator may write. It needs no right to list anything. The
// document is nil if there is none to read, and the error says that it is damaged.
func published(ctx context.Context, get livegather.Getter, leaseRead bool) (*explain.Explanation, error) {
	var configMap corev1.ConfigMap
	if get(ctx, documentPath, &configMap) != nil {
		return nil, nil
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
	if !leaseRead {
		unknown("whether the operator runs", errors.New("its Lease could not be read"))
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
