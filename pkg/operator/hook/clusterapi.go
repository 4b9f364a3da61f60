package hook

import (
	"context"
	"encoding/json"
	"fmt"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/clusterapi"
)

func ofClusterAPI(machine *machinev1beta1.Machine) bool {
	return machine.Namespace == clusterapi.Namespace
}

// annotate sets or removes both hooks of a Cluster API Machine in one write, with the preconditions of rule R4.5.
func (c *controller) annotate(ctx context.Context, machine *machinev1beta1.Machine, action hook.Action) error {
	metadata := map[string]any{"uid": machine.UID}
	// In a merge patch, null removes a key.
	var owner any
	if action != hook.RemoveHook {
		owner, metadata["resourceVersion"] = observe.HookOwner, machine.ResourceVersion
	}
	metadata["annotations"] = map[string]any{
		clusterapi.PreDrainPrefix + observe.HookName:     owner,
		clusterapi.PreTerminatePrefix + observe.HookName: owner,
	}
	if err := c.patchMetadata(ctx, machine, metadata); err != nil {
		return fmt.Errorf("write the hooks of Machine %s in %s: %w", machine.Name, machine.Namespace, err)
	}
	return nil
}

func (c *controller) patchMetadata(ctx context.Context, machine *machinev1beta1.Machine, metadata map[string]any) error {
	patch, err := json.Marshal(map[string]any{"metadata": metadata})
	if err != nil {
		return err
	}
	machines := c.dynamic.Resource(machine.GroupVersionKind().GroupVersion().WithResource("machines")).Namespace(machine.Namespace)
	_, err = machines.Patch(ctx, machine.Name, types.MergePatchType, patch, metav1.PatchOptions{FieldManager: Name})
	return err
}
