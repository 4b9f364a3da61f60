package aggregated

import (
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

const (
	// Selector selects the pods of the API server in each of the Namespaces.
	Selector = "apiserver=true"
	// HashAnnotation begins the annotations with which operators restart pods when one of their files changes.
	HashAnnotation = "operator.openshift.io/dep-"
	// ConfigName is the ConfigMap in ConfigNamespace that has the etcd endpoints of openshift-apiserver.
	ConfigNamespace, ConfigName = "openshift-apiserver", "config"
)

// Namespaces each have a Deployment named apiserver, if the cluster has that API server.
var Namespaces = []string{ConfigNamespace, "openshift-oauth-apiserver"}

// IsServer reports whether Selector selects a pod.
func IsServer(pod *corev1.Pod) bool { return pod.Labels["apiserver"] == "true" }

// UsesEtcd is false for the oauth-apiserver of a cluster with an external identity provider, which stores nothing.
func UsesEtcd(pod *corev1.PodSpec) bool {
	return len(flagURLs(pod)) > 0 || slices.ContainsFunc(pod.Volumes, func(v corev1.Volume) bool {
		return v.ConfigMap != nil && v.ConfigMap.Name == "etcd-serving-ca"
	})
}

// EtcdURLs returns the etcd endpoints that a pod has started with, or nil if they are not known.
func EtcdURLs(pod *corev1.Pod, configs History) []string {
	if urls := flagURLs(&pod.Spec); len(urls) > 0 || pod.Namespace != ConfigNamespace {
		return urls
	}
	return configs.urlsOf(pod)
}

// etcdServersFlag matches the flag as an argument or in a shell script, where the value may be quoted.
var etcdServersFlag = regexp.MustCompile(`--etcd-servers(?:=|\s+)["']?([^\s"';\\]+)`)

func flagURLs(pod *corev1.PodSpec) (urls []string) {
	for _, c := range pod.Containers {
		for _, match := range etcdServersFlag.FindAllStringSubmatch(strings.Join(slices.Concat(c.Command, c.Args), " "), -1) {
			urls = append(urls, strings.Split(match[1], ",")...)
		}
	}
	return urls
}
