package explain

import (
	"context"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/livegather"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

// explainCluster diagnoses a running cluster. It adds what the operator publishes, or else asks the operator's rules itself.
func explainCluster(ctx context.Context, cluster *livegather.Cluster) (*explain.Explanation, error) {
	gathered, err := cluster.Gather(ctx)
	if err != nil {
		return nil, err
	}
	document := judge(gathered)
	if document.Source == explain.SourceLive && (gathered.OperatorLease.Exists == facts.Unknown || !gathered.Objects.Etcd.Exists.Holds()) {
		document.Warnings = append(document.Warnings, explain.Warning{
			Reason: explain.ReadFailed, Message: "whether the operator runs is not known: its Lease or the etcd resource could not be read",
		})
	}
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
