package operator

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// claimAnnotation has the identity of the last operator process that has claimed an object.
	claimAnnotation = "etcd.openshift.io/claimed-by"
	claimTimeout    = 5 * time.Second
	// lateWriteLimit is how long a write of the previous process can be on its way, like an open call (rule R10.6).
	lateWriteLimit = 2 * time.Minute
)

// claim gives the budget, the guards and the record of open calls a new resourceVersion before this process relies on
// them. A write to one of them that its predecessor has on the way then fails with a conflict (rule R10.8).
type claim struct {
	pass.Observer
	kube     kubernetes.Interface
	identity string
	mayWrite func(context.Context) error
	clock    clock.PassiveClock
	// began is the time of the first attempt.
	began time.Time
	// claimed names the objects that need no further attempt. Beside a slow member, one attempt is too short for all.
	claimed []string
	done    bool
}

// Observe implements pass.Observer.
func (c *claim) Observe(ctx context.Context) observe.Observation {
	if c.done {
		return c.Observer.Observe(ctx)
	}
	if c.began.IsZero() {
		c.began = c.clock.Now()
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
	once := func(object string, write func() (any, error)) {
		if slices.Contains(c.claimed, object) {
			return
		}
		_, err := write()
		// A role or an admission policy may refuse this write, and accept the predecessor's. To wait for ever would stop
		// all repairs, so a refusal is waited out.
		switch refused := isRefusal(err); {
		case err == nil:
			c.claimed = append(c.claimed, object)
		case refused && c.clock.Since(c.began) < lateWriteLimit:
			errs = append(errs, fmt.Errorf("%w; allow the operator to set the %s annotation, or it waits until %s",
				err, claimAnnotation, c.began.Add(lateWriteLimit).UTC().Format(time.RFC3339)))
		case !refused && !apierrors.IsNotFound(err):
			errs = append(errs, err)
		}
	}
	const merge = types.MergePatchType
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, claimAnnotation, c.identity)
	options, core := metav1.PatchOptions{FieldManager: name}, c.kube.CoreV1()
	once("budget", func() (any, error) {
		return c.kube.PolicyV1().PodDisruptionBudgets(operandNamespace).Patch(ctx, "etcd-guard-pdb", merge, patch, options)
	})
	once("open calls", func() (any, error) {
		return core.ConfigMaps(operandNamespace).Patch(ctx, observe.OpenCallsName, merge, patch, options)
	})
	guards, err := core.Pods(operandNamespace).List(ctx, metav1.ListOptions{LabelSelector: "app=guard"})
	if err != nil {
		return err
	}
	for _, guard := range guards.Items {
		once("pod "+guard.Name+" "+string(guard.UID), func() (any, error) {
			return core.Pods(operandNamespace).Patch(ctx, guard.Name, merge, patch, options)
		})
	}
	return errors.Join(errs...)
}

// isRefusal reports whether authorization or admission has rejected a write. A webhook that is down does so with status 500,
// and only the text tells that from a failure of etcd.
func isRefusal(err error) bool {
	return apierrors.IsForbidden(err) || apierrors.IsInvalid(err) || apierrors.IsBadRequest(err) ||
		apierrors.IsInternalError(err) && strings.Contains(err.Error(), "failed calling webhook")
}
