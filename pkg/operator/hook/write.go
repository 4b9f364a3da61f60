package hook

import (
	"context"
	"fmt"
	"slices"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	applymachinev1beta1 "github.com/openshift/client-go/machine/applyconfigurations/machine/v1beta1"
	"github.com/openshift/library-go/pkg/apiserver/jsonpatch"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// write changes the pre-drain hook of a Machine, and if both is set its pre-terminate hook too (rule R4.9).
func (c *controller) write(ctx context.Context, machine *machinev1beta1.Machine, action hook.Action, both bool) error {
	switch {
	case action != hook.AddHook && action != hook.RepairHook && action != hook.RemoveHook:
		return fmt.Errorf("change the hook of Machine %s: %q is not a known action", machine.Name, action)
	case ofClusterAPI(machine):
		return c.annotate(ctx, machine, action)
	case action == hook.RemoveHook:
		return c.remove(ctx, machine, both)
	default:
		return c.apply(ctx, machine, both)
	}
}

// apply writes our entry and nothing else. The UID keeps a Machine that is gone from being created, the resourceVersion
// keeps a hook from coming back that was stripped after the Machine was read (rule R4.5).
func (c *controller) apply(ctx context.Context, machine *machinev1beta1.Machine, both bool) error {
	entry := applymachinev1beta1.LifecycleHook().WithName(observe.HookName).WithOwner(observe.HookOwner)
	hooks := applymachinev1beta1.LifecycleHooks().WithPreDrain(entry)
	if both {
		hooks.WithPreTerminate(entry)
	}
	wanted := applymachinev1beta1.Machine(machine.Name, machineNamespace).
		WithUID(machine.UID).
		WithResourceVersion(machine.ResourceVersion).
		WithSpec(applymachinev1beta1.MachineSpec().WithLifecycleHooks(hooks))
	_, err := c.machines.Apply(ctx, wanted, metav1.ApplyOptions{FieldManager: Name, Force: true})
	if err != nil {
		return fmt.Errorf("write the hook of Machine %s: %w", machine.Name, err)
	}
	return nil
}

// remove takes our entry away, whoever owns it: an apply without it would leave one that an older operator wrote as
// another manager (rule R4.5).
func (c *controller) remove(ctx context.Context, machine *machinev1beta1.Machine, both bool) error {
	steps, found := jsonpatch.New().WithTest("/metadata/uid", machine.UID), false
	removeFrom := func(point string, hooks []machinev1beta1.LifecycleHook) {
		if i := slices.IndexFunc(hooks, func(h machinev1beta1.LifecycleHook) bool { return h.Name == observe.HookName }); i >= 0 {
			entry := fmt.Sprintf("/spec/lifecycleHooks/%s/%d", point, i)
			steps, found = steps.WithRemove(entry, jsonpatch.NewTestCondition(entry, hooks[i])), true
		}
	}
	removeFrom("preDrain", machine.Spec.LifecycleHooks.PreDrain)
	if both {
		removeFrom("preTerminate", machine.Spec.LifecycleHooks.PreTerminate)
	}
	if !found {
		return fmt.Errorf("remove the hook of Machine %s: it has no such hook", machine.Name)
	}
	patch, err := steps.Marshal()
	if err == nil {
		_, err = c.machines.Patch(ctx, machine.Name, types.JSONPatchType, patch, metav1.PatchOptions{FieldManager: Name})
	}
	if err != nil {
		return fmt.Errorf("remove the hook of Machine %s: %w", machine.Name, err)
	}
	return nil
}
