package operator

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/fake"
	kubetesting "k8s.io/client-go/testing"
	"k8s.io/utils/clock"
	testclock "k8s.io/utils/clock/testing"

	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

type seesNothing struct{ pass.Observer }

func (seesNothing) Observe(context.Context) observe.Observation { return observe.Observation{} }

// R10.8
func TestNothingIsKnownOfLateWritesUntilAllIsClaimed(t *testing.T) {
	meta := func(name, app string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: operandNamespace, Name: name, Labels: map[string]string{"app": app}}
	}
	kube := fake.NewClientset(
		&policyv1.PodDisruptionBudget{ObjectMeta: meta("etcd-guard-pdb", "")}, &corev1.ConfigMap{ObjectMeta: meta(observe.OpenCallsName, "")},
		&corev1.Pod{ObjectMeta: meta("etcd-guard-a", "guard")}, &corev1.Pod{ObjectMeta: meta("etcd-a", "etcd")})
	var patched []string
	var unmanaged, fails error
	kube.PrependReactor("patch", "*", func(action kubetesting.Action) (bool, runtime.Object, error) {
		patched = append(patched, action.(kubetesting.PatchAction).GetName())
		return fails != nil && action.GetResource().Resource == "pods", nil, fails
	})
	c := &claim{Observer: seesNothing{}, kube: kube, identity: "me", clock: clock.RealClock{}, mayWrite: func(context.Context) error { return unmanaged }}
	all := []string{"etcd-guard-pdb", observe.OpenCallsName, "etcd-guard-a"}
	for _, step := range []struct {
		about            string
		unmanaged, fails error
		patched          []string
		unknown          bool
		faults           int
	}{
		{"unmanaged", pass.ErrUnmanaged, nil, nil, true, 0},
		{"a write fails", nil, errors.New("timeout"), all, true, 1},
		{"the rest is claimed", nil, nil, all[2:], false, 0},
		{"later", nil, nil, nil, false, 0},
	} {
		unmanaged, fails, patched = step.unmanaged, step.fails, nil
		seen := c.Observe(t.Context())
		if !slices.Equal(patched, step.patched) || seen.Snapshot.OpenCallsUnknown != step.unknown || len(seen.Faults) != step.faults {
			t.Errorf("%s: patched %q, unknown: %t, faults %v", step.about, patched, seen.Snapshot.OpenCallsUnknown, seen.Faults)
		}
	}
}

// R10.8
func TestARefusedClaimIsReportedAndWaitedOut(t *testing.T) {
	for _, refusal := range []error{
		apierrors.NewForbidden(policyv1.Resource("poddisruptionbudgets"), "etcd-guard-pdb", errors.New("may not patch")),
		apierrors.NewInvalid(policyv1.SchemeGroupVersion.WithKind("PodDisruptionBudget").GroupKind(), "etcd-guard-pdb", nil),
		apierrors.NewBadRequest("a webhook denies annotations"),
		apierrors.NewInternalError(errors.New(`failed calling webhook "policy.example": no endpoints available for service "policy"`)),
	} {
		kube, now := fake.NewClientset(), testclock.NewFakeClock(time.Unix(1, 0))
		kube.PrependReactor("patch", "poddisruptionbudgets", func(kubetesting.Action) (bool, runtime.Object, error) {
			return true, nil, refusal
		})
		c := &claim{Observer: seesNothing{}, kube: kube, clock: now, mayWrite: func(context.Context) error { return nil }}
		for _, step := range []time.Duration{0, lateWriteLimit - time.Second} {
			now.Step(step)
			seen := c.Observe(t.Context())
			if !seen.Snapshot.OpenCallsUnknown || len(seen.Faults) != 1 || !strings.Contains(seen.Faults[0].Error(), claimAnnotation) {
				t.Errorf("%v, after %s: unknown: %t, faults %v", refusal, step, seen.Snapshot.OpenCallsUnknown, seen.Faults)
			}
		}
		now.Step(time.Second)
		if seen := c.Observe(t.Context()); seen.Snapshot.OpenCallsUnknown || len(seen.Faults) > 0 {
			t.Errorf("%v, in the end: unknown: %t, faults %v", refusal, seen.Snapshot.OpenCallsUnknown, seen.Faults)
		}
	}
}
