package livegather

import (
	"context"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

const (
	leasePath = "/apis/coordination.k8s.io/v1/namespaces/openshift-etcd-operator/leases/" + mustgather.LeaseName
	// leaseTimeout is how long ago an operator that runs may have renewed its Lease: clocks differ.
	leaseTimeout = 5 * time.Minute
)

// Getter decodes the object at a path of the API, as Cluster.Get does.
type Getter func(ctx context.Context, path string, into any) error

// OperatorAway says what shows that the operator does not run; it is empty if it does.
//
// Deprecated: use explain.Inspection.Away, which also judges the Lease's holder, and uses the cluster's clock.
func OperatorAway(ctx context.Context, get Getter, now time.Time) (string, error) {
	var lease coordinationv1.Lease
	if err := get(ctx, leasePath, &lease); err != nil && !apierrors.IsNotFound(err) {
		return "", err
	}
	switch renewed := lease.Spec.RenewTime; {
	case renewed == nil:
		return "the operator does not run: it has no Lease", nil
	case now.Sub(renewed.Time) > leaseTimeout:
		return "the operator has not renewed its Lease since " + renewed.UTC().Format(time.RFC3339), nil
	}
	return "", nil
}
