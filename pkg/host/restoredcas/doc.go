// Package restoredcas names the ConfigMap in which a restore tells the operator which CAs the hosts use (R14.9).
//
// A backup from before a CA rotation knows only the old CA, while hosts and running API servers have certificates from
// the new one. The operator cannot ask etcd, which it no longer trusts, so the restore adds this ConfigMap to the
// restored data. It is there from the first moment that an API server serves them.
package restoredcas

import "github.com/openshift/cluster-etcd-operator/pkg/internal/names"

// The format of the ConfigMap. Each value is a PEM bundle. Keys may be added; none changes its meaning.
const (
	Namespace = names.EtcdNamespace
	Name      = "etcd-restored-cas"

	// ServerKey and MetricsKey have the bundles of the recovery host, under the keys that etcd-all-bundles uses.
	ServerKey  = "server-ca-bundle.crt"
	MetricsKey = "metrics-ca-bundle.crt"
	// APIServerKey has those CAs of ServerKey that the running API servers trust too.
	APIServerKey = "apiserver-ca-bundle.crt"
)
