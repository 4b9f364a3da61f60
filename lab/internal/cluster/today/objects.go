package today

import (
	"fmt"
	"maps"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Revision is the latest, which each node runs.
const Revision = 7

const (
	namespace         = "openshift-etcd"
	operatorNamespace = "openshift-etcd-operator"
	configNamespace   = "openshift-config"
)

// The sources of revisions, and what hosts have besides of that operator.
var (
	revisionedConfigMaps = []string{"etcd-pod", "etcd-endpoints", "etcd-all-bundles"}
	hostConfigMaps       = []string{"restore-etcd-pod", "etcd-scripts", "etcd-all-bundles"}
)

const allCertificates = "etcd-all-certs"

// configMaps are those that its pods are made from, by name. endpoints are the members' addresses by their ids.
func (e *Etcd) configMaps(endpoints map[string]string) map[string]map[string]string {
	all := podConfigMaps(e.pod)
	all["etcd-endpoints"] = endpoints
	all["etcd-all-bundles"] = map[string]string{
		"server-ca-bundle.crt": string(e.secrets["etcd-signer"].Certificate), "metrics-ca-bundle.crt": string(e.secrets["etcd-metric-signer"].Certificate),
	}
	return all
}

// podConfigMaps are those that it writes anew when it comes back.
func podConfigMaps(pod string) map[string]map[string]string {
	return map[string]map[string]string{
		"etcd-pod":         {"pod.yaml": pod, "forceRedeploymentReason": "", "version": "4.99.0"},
		"restore-etcd-pod": {"pod.yaml": pod, "quorum-restore-pod.yaml": pod, "forceRedeploymentReason": "", "version": "4.99.0"},
		"etcd-scripts":     scripts,
	}
}

// certificates are those of all members in one.
func (e *Etcd) certificates() map[string]string {
	all := map[string]string{}
	for _, name := range e.members {
		all[name+".crt"], all[name+".key"] = string(e.secrets[name].Certificate), string(e.secrets[name].Key)
	}
	return all
}

// Objects are what the API has.
func (e *Etcd) Objects(endpoints map[string]string) []*unstructured.Unstructured {
	number := strconv.Itoa(Revision)
	status := configMap(namespace, "revision-status-"+number, map[string]string{"revision": number, "reason": "configmap/etcd-pod has changed"})
	status.SetAnnotations(map[string]string{"operator.openshift.io/revision-ready": "true"})
	server := map[string]string{"ca-bundle.crt": string(e.secrets["etcd-signer"].Certificate)}
	metrics := map[string]string{"ca-bundle.crt": string(e.secrets["etcd-metric-signer"].Certificate)}
	objects := []*unstructured.Unstructured{
		configMap("kube-system", "bootstrap", map[string]string{"status": "complete"}), status,
		configMap(namespace, "etcd-ca-bundle", server), configMap(namespace, "etcd-metrics-ca-bundle", metrics),
		configMap(operatorNamespace, "etcd-ca-bundle", server), configMap(configNamespace, "etcd-ca-bundle", server), configMap(configNamespace, "etcd-serving-ca", server),
		configMap(operatorNamespace, "etcd-metric-serving-ca", metrics),
		opaque(allCertificates, e.certificates()), opaque(allCertificates+"-"+number, e.certificates()),
	}
	all := e.configMaps(endpoints)
	for name, data := range all {
		made := configMap(namespace, name, data)
		if name == "etcd-all-bundles" {
			made.SetAnnotations(map[string]string{"openshift.io/ceo-bundle-rollout-revision": "1"})
		}
		objects = append(objects, made)
	}
	for _, name := range revisionedConfigMaps {
		objects = append(objects, configMap(namespace, name+"-"+number, all[name]))
	}
	for name, made := range e.secrets {
		objects = append(objects, made.secret(namespace, name))
	}
	return append(objects, e.secrets["etcd-client"].secret(operatorNamespace, "etcd-client"), e.secrets["etcd-client"].secret(configNamespace, "etcd-client"),
		e.secrets["etcd-metric-client"].secret(operatorNamespace, "etcd-metric-client"))
}

func (i issued) secret(namespace, name string) *unstructured.Unstructured {
	made := object("Secret", namespace, name, "stringData", map[string]string{"tls.crt": string(i.Certificate), "tls.key": string(i.Key)})
	made.Object["type"] = "kubernetes.io/tls"
	made.SetAnnotations(maps.Clone(i.annotations))
	kind := "target"
	if i.signer {
		kind = "signer"
	}
	made.SetLabels(map[string]string{"auth.openshift.io/managed-certificate-type": kind})
	return made
}

func opaque(name string, data map[string]string) *unstructured.Unstructured {
	return object("Secret", namespace, name, "stringData", data)
}

func configMap(namespace, name string, data map[string]string) *unstructured.Unstructured {
	return object("ConfigMap", namespace, name, "data", data)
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

// Applied is what one of that operator's controllers has written into the status of the etcd resource.
type Applied struct {
	Manager string
	Object  *unstructured.Unstructured
}

// Status is what they have written, in this order. One condition is from a moment when the disk was slow.
func (e *Etcd) Status() []Applied {
	var names, statuses []any
	for _, host := range e.hosts {
		names = append(names, map[string]any{"nodeName": host.Name})
		statuses = append(statuses, map[string]any{"nodeName": host.Name, "currentRevision": int64(Revision), "targetRevision": int64(0)})
	}
	now := time.Now().UTC().Format(time.RFC3339)
	condition := func(kind, status, reason, message string) []any {
		return []any{map[string]any{"type": kind, "status": status, "reason": reason, "message": message, "lastTransitionTime": now}}
	}
	return []Applied{
		applied("etcd-Node", map[string]any{"nodeStatuses": names, "conditions": condition("NodeControllerDegraded", "False", "MasterNodesReady", "All master nodes are ready")}),
		applied("etcd-Installer", map[string]any{
			"nodeStatuses": statuses, "conditions": condition("NodeInstallerProgressing", "False", "AllNodesAtLatestRevision", fmt.Sprintf("%d nodes are at revision %d", len(names), Revision)),
		}),
		applied("etcd-Revision", map[string]any{"latestAvailableRevision": int64(Revision)}),
		applied("FSyncController-reportDegraded", map[string]any{
			"conditions": condition("FSyncControllerDegraded", "True", "EtcdDiskMetricsExceededKnownThresholds", "etcd disk metrics exceeded known thresholds"),
		}),
	}
}

func applied(manager string, status map[string]any) Applied {
	return Applied{manager, &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "operator.openshift.io/v1", "kind": "Etcd", "metadata": map[string]any{"name": "cluster"}, "status": status,
	}}}
}
