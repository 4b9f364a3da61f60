package hook

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	"github.com/openshift/library-go/pkg/apiserver/jsonpatch"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// write changes the pre-drain hook of a Machine, and if both is set its pre-terminate hook too (rule R4.9).
func (c *controller) write(ctx context.Context, machine *machinev1beta1.Machine, action hook.Action, both bool) error {
	removes := action == hook.RemoveHook
	switch {
	case action != hook.AddHook && action != hook.RepairHook && !removes:
		return fmt.Errorf("change the hook of Machine %s: %q is not a known action", machine.Name, action)
	case ofClusterAPI(machine) && removes:
		return c.removeAnnotations(ctx, machine)
	case ofClusterAPI(machine):
		return c.addAnnotations(ctx, machine)
	case removes:
		return c.remove(ctx, machine, both)
	default:
		return c.add(ctx, machine, both)
	}
}

// step is an operation of a JSON patch. library-go's can neither add nor test for null, which a missing field equals.
type step struct {
	Op    string `json:"op"`
	Path  string `json:"path"`
	Value any    `json:"value"`
}

// sameAndStaying tests that a Machine is the one that was judged, and has not been deleted since (rule R4.3). A
// resourceVersion would do that too, but beside a busy writer and a slow API server it is always out of date.
func sameAndStaying(machine *machinev1beta1.Machine) []step {
	return []step{{"test", "/metadata/uid", machine.UID}, {"test", "/metadata/deletionTimestamp", nil}}
}

// add writes the hooks as they were read, with ours among them. The generation keeps it from undoing a change of
// another's hook (rule R4.5).
func (c *controller) add(ctx context.Context, machine *machinev1beta1.Machine, both bool) error {
	hooks := machine.Spec.LifecycleHooks
	hooks.PreDrain = withOurs(hooks.PreDrain)
	if both {
		hooks.PreTerminate = withOurs(hooks.PreTerminate)
	}
	steps := append(sameAndStaying(machine), step{"test", "/metadata/generation", machine.Generation})
	if api := machine.Status.AuthoritativeAPI; api != "" {
		steps = append(steps, step{"test", "/status/authoritativeAPI", api})
	}
	patch, err := json.Marshal(append(steps, step{"add", "/spec/lifecycleHooks", hooks}))
	if err == nil {
		_, err = c.machines.Patch(ctx, machine.Name, types.JSONPatchType, patch, metav1.PatchOptions{FieldManager: Name})
	}
	if err != nil {
		return fmt.Errorf("write the hook of Machine %s: %w", machine.Name, err)
	}
	return nil
}

func isOurs(h machinev1beta1.LifecycleHook) bool { return h.Name == observe.HookName }

// withOurs returns a copy of hooks that has our entry: in the place of one of that name, or else last.
func withOurs(hooks []machinev1beta1.LifecycleHook) []machinev1beta1.LifecycleHook {
	ours := machinev1beta1.LifecycleHook{Name: observe.HookName, Owner: observe.HookOwner}
	hooks = slices.Clone(hooks)
	if i := slices.IndexFunc(hooks, isOurs); i >= 0 {
		return slices.Replace(hooks, i, i+1, ours)
	}
	return append(hooks, ours)
}

// remove takes our entry away, whoever owns it (rule R4.5).
func (c *controller) remove(ctx context.Context, machine *machinev1beta1.Machine, both bool) error {
	steps, found := jsonpatch.New().WithTest("/metadata/uid", machine.UID), false
	removeFrom := func(point string, hooks []machinev1beta1.LifecycleHook) {
		if i := slices.IndexFunc(hooks, isOurs); i >= 0 {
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
