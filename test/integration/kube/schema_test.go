//go:build integration

package kube

import (
	"testing"

	"k8s.io/client-go/discovery"
)

// `oc apply` validates with this document. A kube-openapi that does not fit Go's JSON package compiles, and then fails to write it.
func TestTheAPIServerServesItsSchema(t *testing.T) {
	cluster, err := Start(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Stop()
	schema, err := discovery.NewDiscoveryClientForConfigOrDie(cluster.Config).OpenAPISchema()
	if err != nil {
		t.Fatal(err)
	}
	for _, definition := range schema.GetDefinitions().GetAdditionalProperties() {
		if definition.GetName() == "io.k8s.api.core.v1.Secret" && len(definition.GetValue().GetVendorExtension()) > 0 {
			return
		}
	}
	t.Error("the schema has no Secret with the extension that names its kind")
}
