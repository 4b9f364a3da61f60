package clusterapi

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Where OpenShift keeps the Cluster API Machines of its own nodes.
const (
	Group     = "cluster.x-k8s.io"
	Namespace = "openshift-cluster-api"
)

// Get decodes the JSON at a path of the API server.
type Get func(ctx context.Context, path string, into any) error

// Discover returns the resource of Machines in the version that the API server prefers. The error is NotFound if
// Machines are not served, or if their namespace does not exist: a cluster that hosts other clusters serves them too.
// Only the last check needs a permission.
func Discover(ctx context.Context, get Get) (schema.GroupVersionResource, error) {
	machines := schema.GroupVersionResource{Group: Group, Resource: "machines"}
	var group metav1.APIGroup
	if err := get(ctx, "/apis/"+Group, &group); err != nil {
		return machines, fmt.Errorf("discover API group %s: %w", Group, err)
	}
	// The preferred version is listed first.
	for _, version := range group.Versions {
		var served metav1.APIResourceList
		if err := get(ctx, "/apis/"+version.GroupVersion, &served); err != nil && !apierrors.IsNotFound(err) {
			return machines, fmt.Errorf("discover %s: %w", version.GroupVersion, err)
		}
		if !slices.ContainsFunc(served.APIResources, func(r metav1.APIResource) bool { return r.Name == machines.Resource }) {
			continue
		}
		if err := get(ctx, "/api/v1/namespaces/"+Namespace, &struct{}{}); err != nil {
			return machines, fmt.Errorf("read namespace %s: %w", Namespace, err)
		}
		machines.Version = version.Version
		return machines, nil
	}
	return machines, apierrors.NewNotFound(machines.GroupResource(), "")
}
