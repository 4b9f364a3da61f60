package operator

import (
	"context"
	"errors"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"

	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// claimAnnotation has the identity of the last operator process that has claimed an object.
	claimAnnotation = "etcd.openshift.io/claimed-by"
	claimTimeout    = 5 * time.Second
)

// claim gives the budget, the guards and the record of open calls a new resourceVersion before this process relies on
// them. A write to one of them that its predecessor has on the way then fails with a conflict (rule R10.8).
type claim struct {
	pass.Observer
	kube     kubernetes.Interface
	identity string
	mayWrite func(context.Context) error
	done     bool
}

// Observe implements pass.Observer.
func (c *claim) Observe(ctx context.Context) observe.Observation {
	if c.done {
		return c.Observer.Observe(ctx)
	}
	err := c.annotate(ctx)
	seen := c.Observer.Observe(ctx)
	if c.done = err == nil; !c.done {
		seen.Snapshot.Unclaimed()
		if !errors.Is(err, pass.ErrUnmanaged) {
			seen.Faults = append(seen.Faults, fmt.Errorf("rule out late writes of the previous operator process: %w", err))
		}
	}
	return seen
}

func (c *claim) annotate(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, claimTimeout)
	defer cancel()
	if err := c.mayWrite(ctx); err != nil {
		return err
	}
	var errs []error
	note := func(_ any, err error) {
		// An admission policy that refuses this write also refuses the predecessor's.
		if !apierrors.IsNotFound(err) && !apierrors.IsForbidden(err) && !apierrors.IsInvalid(err) && !apierrors.IsBadRequest(err) {
			errs = append(errs, err)
		}
	}
	const merge = types.MergePatchType
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, claimAnnotation, c.identity)
	options, core := metav1.PatchOptions{FieldManager: name}, c.kube.CoreV1()
	note(c.kube.PolicyV1().PodDisruptionBudgets(operandNamespace).Patch(ctx, "etcd-guard-pdb", merge, patch, options))
	note(core.ConfigMaps(operandNamespace).Patch(ctx, observe.OpenCallsName, merge, patch, options))
	guards, err := core.Pods(operandNamespace).List(ctx, metav1.ListOptions{LabelSelector: "app=guard"})
	if err != nil {
		return err
	}
	for _, guard := range guards.Items {
		note(core.Pods(operandNamespace).Patch(ctx, guard.Name, merge, patch, options))
	}
	return errors.Join(errs...)
}
