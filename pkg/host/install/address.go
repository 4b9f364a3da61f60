package install

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/pkg/host/files"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// movedAnnotation changes the manifest, which makes the kubelet restart the pod.
const movedAnnotation = "etcd.openshift.io/moved-from"

// restartIfMoved restarts etcd if it was started with an address that the node no longer has (rule R5.5). It would
// advertise that address until its next start, and its new certificates are not valid for it.
func (c Config) restartIfMoved(ctx context.Context, revision int) error {
	started, err := start.LastAddress(filepath.Join(c.Resources, hostFolder))
	if err != nil || c.KeepRunning || revision == 0 || len(c.Addresses) == 0 || slices.Contains(c.Addresses, started) {
		return nil
	}
	manifest, err := os.ReadFile(c.manifest())
	var pod map[string]any
	if err == nil {
		err = yaml.Unmarshal(manifest, &pod)
	}
	metadata, isPod := pod["metadata"].(map[string]any)
	if err != nil || !isPod {
		return fmt.Errorf("read %s to restart etcd at its new address: %w", c.manifest(), err)
	}
	annotations, _ := metadata["annotations"].(map[string]any)
	if annotations == nil {
		annotations = map[string]any{}
	}
	annotations[movedAnnotation] = started + " at " + time.Now().UTC().Format(time.RFC3339)
	metadata["annotations"] = annotations
	if manifest, err = yaml.Marshal(pod); err != nil {
		return fmt.Errorf("encode the manifest: %w", err)
	}
	return files.ReplaceThrough(ctx, filepath.Join(c.Resources, podPrefix+strconv.Itoa(revision)), c.manifest(), manifest)
}
