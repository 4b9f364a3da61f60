package operator

import (
	"context"
	"errors"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/fake"
	kubetesting "k8s.io/client-go/testing"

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
	c := &claim{Observer: seesNothing{}, kube: kube, identity: "me", mayWrite: func(context.Context) error { return unmanaged }}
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
		{"all is claimed", nil, nil, all, false, 0},
		{"later", nil, nil, nil, false, 0},
	} {
		unmanaged, fails, patched = step.unmanaged, step.fails, nil
		seen := c.Observe(t.Context())
		if !slices.Equal(patched, step.patched) || seen.Snapshot.OpenCallsUnknown != step.unknown || len(seen.Faults) != step.faults {
			t.Errorf("%s: patched %q, unknown: %t, faults %v", step.about, patched, seen.Snapshot.OpenCallsUnknown, seen.Faults)
		}
	}
}
