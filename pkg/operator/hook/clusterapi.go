package hook

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/clusterapi"
)

func ofClusterAPI(machine *machinev1beta1.Machine) bool {
	return machine.Namespace == clusterapi.Namespace
}

// hookAnnotations are our two hooks on a Machine of Cluster API, which come and go in one write (rule R4.9).
var hookAnnotations = []string{clusterapi.PreDrainPrefix + observe.HookName, clusterapi.PreTerminatePrefix + observe.HookName}

func (c *controller) addAnnotations(ctx context.Context, machine *machinev1beta1.Machine) error {
	const path = "/metadata/annotations"
	steps := sameAndStaying(machine)
	if machine.Annotations == nil {
		steps = append(steps, step{"test", path, nil}, step{"add", path, struct{}{}})
	}
	for _, key := range hookAnnotations {
		steps = append(steps, step{"add", path + "/" + strings.ReplaceAll(key, "/", "~1"), observe.HookOwner})
	}
	if err := c.patchClusterAPI(ctx, machine, types.JSONPatchType, steps); err != nil {
		return fmt.Errorf("write the hooks of Machine %s in %s: %w", machine.Name, machine.Namespace, err)
	}
	return nil
}

func (c *controller) removeAnnotations(ctx context.Context, machine *machinev1beta1.Machine) error {
	// In a merge patch, null removes a key.
	nulls := map[string]any{}
	for _, key := range hookAnnotations {
		nulls[key] = nil
	}
	if err := c.mergeAnnotations(ctx, machine, nulls); err != nil {
		return fmt.Errorf("remove the hooks of Machine %s in %s: %w", machine.Name, machine.Namespace, err)
	}
	return nil
}

// mergeAnnotations fails on another Machine of the same name, because a UID cannot change.
func (c *controller) mergeAnnotations(ctx context.Context, machine *machinev1beta1.Machine, annotations map[string]any) error {
	metadata := map[string]any{"uid": machine.UID, "annotations": annotations}
	return c.patchClusterAPI(ctx, machine, types.MergePatchType, map[string]any{"metadata": metadata})
}

func (c *controller) patchClusterAPI(ctx context.Context, machine *machinev1beta1.Machine, kind types.PatchType, change any) error {
	patch, err := json.Marshal(change)
	if err != nil {
		return err
	}
	machines := c.dynamic.Resource(machine.GroupVersionKind().GroupVersion().WithResource("machines")).Namespace(machine.Namespace)
	_, err = machines.Patch(ctx, machine.Name, kind, patch, metav1.PatchOptions{FieldManager: Name})
	return err
}
