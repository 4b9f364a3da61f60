package aggregated

import (
	"reflect"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/fake"
)

var first = Input{Servers: []string{"https://10.0.0.1:2379"}, Authorities: "ca", Certificate: "crt", Key: "key", Masters: 3}

func synced(t *testing.T, kube *fake.Clientset, namespace string, in Input) *appsv1.Deployment {
	t.Helper()
	if err := Sync(t.Context(), kube, in); err != nil {
		t.Fatal(err)
	}
	d, err := kube.AppsV1().Deployments(namespace).Get(t.Context(), name, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	return d
}

func TestPodsRestartForEtcdButNotForANode(t *testing.T) {
	for what, c := range map[string]struct {
		change   func(*Input)
		restarts bool
	}{
		"a member":      {func(in *Input) { in.Servers = []string{"https://[fd00::2]:2379"} }, true},
		"a CA":          {func(in *Input) { in.Authorities = "other" }, true},
		"a certificate": {func(in *Input) { in.Certificate = "other" }, true},
		"a node":        {func(in *Input) { in.Masters = 4 }, false},
	} {
		for _, namespace := range Namespaces {
			kube, second := fake.NewClientset(), first
			c.change(&second)
			before, after := synced(t, kube, namespace, first), synced(t, kube, namespace, second)
			if restarts := !reflect.DeepEqual(before.Spec.Template, after.Spec.Template); restarts != c.restarts || int(*after.Spec.Replicas) != second.Masters {
				t.Errorf("%s in %s: restarts is %t, with %d replicas", what, namespace, restarts, *after.Spec.Replicas)
			}
		}
	}
}

func TestAScenarioCanStopOrReplaceAnOperator(t *testing.T) {
	for annotation, budgets := range map[string]int{Unmanaged: 1, corev1.LastAppliedConfigAnnotation: 0} {
		kube, second := fake.NewClientset(), first
		d := synced(t, kube, OAuth, first)
		d.Annotations[annotation] = ""
		if _, err := kube.AppsV1().Deployments(OAuth).Update(t.Context(), d, metav1.UpdateOptions{}); err != nil {
			t.Fatal(err)
		}
		second.Servers = []string{"https://10.0.0.2:2379"}
		if script := synced(t, kube, OAuth, second).Spec.Template.Spec.Containers[0].Args[0]; !strings.Contains(script, "--etcd-servers=https://10.0.0.1:2379") {
			t.Errorf("with %s, the pod was changed: %s", annotation, script)
		}
		if list, err := kube.PolicyV1().PodDisruptionBudgets(OAuth).List(t.Context(), metav1.ListOptions{}); err != nil || len(list.Items) != budgets {
			t.Errorf("with %s: got %v, %v, want %d budgets", annotation, list, err, budgets)
		}
	}
}
