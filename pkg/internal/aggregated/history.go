package aggregated

import (
	"encoding/base64"
	"encoding/json"
	"hash/fnv"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

// HistoryAnnotation has the History as JSON, on the etcd-endpoints ConfigMap.
const HistoryAnnotation = "etcd.openshift.io/openshift-apiserver-configs"

const (
	configHashAnnotation = HashAnnotation + ConfigNamespace + "." + ConfigName + ".configmap"
	// historyLength is how many changes of the configuration a pod can miss before its endpoints are unknown.
	historyLength = 16
)

// History has the last versions of openshift-apiserver's configuration, the oldest first. Its operator overwrites the
// ConfigMap, so nothing else says what an old pod uses while a rollout is stuck.
type History []Config

// Config is one version of the configuration.
type Config struct {
	// Hash is that of the ConfigMap's data, as the pods' annotation has it.
	Hash string `json:"hash"`
	// Written is the API server's time of the write; zero if it is not known.
	Written time.Time `json:"written,omitzero"`
	URLs    []string  `json:"etcdServers"`
}

// NewHistory returns what is recorded on endpoints, and the present config if that is new. Either may be nil.
func NewHistory(endpoints, config *corev1.ConfigMap) (h History, isNew bool) {
	if endpoints != nil && json.Unmarshal([]byte(endpoints.Annotations[HistoryAnnotation]), &h) != nil {
		// The pods that only this record knew are unknown now, and hold up a removal until they are replaced.
		h = nil
	}
	if config == nil {
		return h, false
	}
	present := parseConfig(config)
	if len(h) > 0 && h[len(h)-1].Hash == present.Hash {
		return h, false
	}
	return append(h[max(0, len(h)+1-historyLength):], present), true
}

// String returns the value of HistoryAnnotation.
func (h History) String() string {
	text, _ := json.Marshal(h) // Strings and the API server's times can be encoded.
	return string(text)
}

// urlsOf goes by the hash. A pod of a version that was never recorded has at least the last one that was written before
// it was created, since it mounts the ConfigMap itself. Later versions lack only members that have left.
func (h History) urlsOf(pod *corev1.Pod) []string {
	if i := slices.IndexFunc(h, func(c Config) bool { return c.Hash == pod.Annotations[configHashAnnotation] }); i >= 0 {
		return h[i].URLs
	}
	for _, c := range slices.Backward(h) {
		if !c.Written.IsZero() && !c.Written.After(pod.CreationTimestamp.Time) {
			return c.URLs
		}
	}
	return nil
}

// parseConfig leaves URLs empty if the configuration is not understood.
func parseConfig(config *corev1.ConfigMap) Config {
	// This is the hash of library-go's resourcehash, which would link every Kubernetes client into the plugin.
	hash := fnv.New32()
	_ = json.NewEncoder(hash).Encode(config.Data) // A hash accepts every write.
	c := Config{Hash: base64.URLEncoding.EncodeToString(hash.Sum(nil))}
	for _, entry := range config.ManagedFields {
		if entry.Time != nil && entry.Time.After(c.Written) {
			c.Written = entry.Time.UTC()
		}
	}
	var parsed struct {
		APIServerArguments struct {
			EtcdServers []string `json:"etcd-servers"`
		} `json:"apiServerArguments"`
		StorageConfig struct {
			URLs []string `json:"urls"`
		} `json:"storageConfig"`
	}
	if yaml.Unmarshal([]byte(config.Data["config.yaml"]), &parsed) != nil {
		return c
	}
	if c.URLs = parsed.APIServerArguments.EtcdServers; len(c.URLs) == 0 {
		c.URLs = parsed.StorageConfig.URLs
	}
	return c
}
