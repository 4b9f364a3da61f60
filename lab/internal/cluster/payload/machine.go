package payload

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Machine returns that of a host. It writes out what webhooks would default, since there are none.
func Machine(name, role, zone string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "machine.openshift.io/v1beta1",
		"kind":       "Machine",
		"metadata": map[string]any{
			"name": name, "namespace": "openshift-machine-api",
			"labels": map[string]any{
				"machine.openshift.io/cluster-api-cluster":      "lab",
				"machine.openshift.io/cluster-api-machine-role": role,
				"machine.openshift.io/cluster-api-machine-type": role,
				"machine.openshift.io/zone":                     zone,
			},
		},
		"spec": map[string]any{
			"providerSpec": map[string]any{"value": map[string]any{"apiVersion": "lab/v1", "kind": "HostSpec"}},
		},
	}}
}
