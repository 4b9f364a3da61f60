package install

import (
	"encoding/json"
	"fmt"
	"os"
	"strconv"

	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
)

// ManifestFile is the manifest of etcd's pod, in the folder that the kubelet watches.
const ManifestFile = "etcd-pod.yaml"

// RevisionOf returns the revision of etcd's pod that a manifest is for.
func RevisionOf(manifest []byte) (int, error) {
	var pod struct {
		Kind     string
		Metadata struct {
			Name, Namespace string
			// The kubelet refuses a label that is a number.
			Labels map[string]string
		}
		Spec struct{ Containers []struct{ Name string } }
	}
	// As the kubelet does it: yaml.Unmarshal would make a string of a number.
	content, err := yaml.YAMLToJSON(manifest)
	if err == nil {
		err = json.Unmarshal(content, &pod)
	}
	if err != nil {
		return 0, fmt.Errorf("parse the manifest: %w", err)
	}
	revision, err := strconv.Atoi(pod.Metadata.Labels["revision"])
	if pod.Kind != "Pod" || pod.Metadata.Namespace != names.EtcdNamespace || pod.Metadata.Name != "etcd" || len(pod.Spec.Containers) == 0 || err != nil {
		return 0, fmt.Errorf("expected the manifest of the etcd pod, got %s %s/%s with %d containers and revision %q",
			pod.Kind, pod.Metadata.Namespace, pod.Metadata.Name, len(pod.Spec.Containers), pod.Metadata.Labels["revision"])
	}
	return revision, nil
}

// ReadRevision is RevisionOf for a file.
func ReadRevision(path string) (int, error) {
	manifest, err := os.ReadFile(path)
	if err != nil {
		return 0, fmt.Errorf("read the manifest: %w", err)
	}
	return RevisionOf(manifest)
}
