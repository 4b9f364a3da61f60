package installed

import (
	"strconv"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/certs"
)

// Namespace is where etcd runs.
const Namespace = "openshift-etcd"

// EndpointsName is the ConfigMap with the voters' addresses.
const EndpointsName = "etcd-endpoints"

// clientSecret has what API servers and others present to etcd.
const clientSecret = "etcd-client"

// Objects are what the API has of the members that were installed. endpoints are their
// addresses by their ids.
func (e *Etcd) Objects(endpoints map[string]string) []*unstructured.Unstructured {
	pod := map[string]string{"pod.yaml": e.pod, "forceRedeploymentReason": ""}
	copied := "-" + strconv.Itoa(revision)
	status := configMap(Namespace, "revision-status"+copied, map[string]string{"revision": strconv.Itoa(revision), "reason": "installed by the lab"})
	status.SetAnnotations(map[string]string{"operator.openshift.io/revision-ready": "true"})
	objects := []*unstructured.Unstructured{
		Complete(), status,
		configMap(Namespace, "etcd-pod", pod), configMap(Namespace, "etcd-pod"+copied, pod),
		configMap(Namespace, "etcd-all-bundles", e.bundles()), configMap(Namespace, "etcd-all-bundles"+copied, e.bundles()),
		configMap(Namespace, EndpointsName, endpoints),
		configMap(Namespace, "etcd-metrics-ca-bundle", map[string]string{"ca-bundle.crt": string(e.metrics.Certificate)}),
		secret(Namespace, "etcd-signer", e.Server.Pair), secret(Namespace, "etcd-metric-signer", e.metrics.Pair),
	}
	objects = append(objects, secret(Namespace, clientSecret, e.Client))
	for name, pair := range e.issued {
		objects = append(objects, secret(Namespace, name, pair))
	}
	bundle := map[string]string{"ca-bundle.crt": string(e.Server.Certificate)}
	objects = append(objects, configMap(Namespace, "etcd-ca-bundle", bundle), configMap("openshift-config", "etcd-serving-ca", bundle))
	for _, namespace := range []string{"openshift-etcd-operator", "openshift-config"} {
		objects = append(objects, secret(namespace, clientSecret, e.Client), configMap(namespace, "etcd-ca-bundle", bundle))
	}
	return objects
}

// Complete is how the installer says that it needs the bootstrap host no more.
func Complete() *unstructured.Unstructured {
	return configMap("kube-system", "bootstrap", map[string]string{"status": "complete"})
}

func configMap(namespace, name string, data map[string]string) *unstructured.Unstructured {
	return object("ConfigMap", namespace, name, "data", data)
}

func secret(namespace, name string, pair certs.Pair) *unstructured.Unstructured {
	made := object("Secret", namespace, name, "stringData", map[string]string{"tls.crt": string(pair.Certificate), "tls.key": string(pair.Key)})
	made.Object["type"] = "kubernetes.io/tls"
	return made
}

func object(kind, namespace, name, field string, data map[string]string) *unstructured.Unstructured {
	values := map[string]any{}
	for key, value := range data {
		values[key] = value
	}
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "v1", "kind": kind, "metadata": map[string]any{"namespace": namespace, "name": name}, field: values,
	}}
}
