package revisions

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/fake"
)

func TestOnlyTheCreationOfANewPodIsExcused(t *testing.T) {
	for _, test := range []struct {
		age          time.Duration
		reason, want string
	}{
		{0, "ContainerCreating", "PodInitializing"},
		{creationLimit, "ContainerCreating", "ContainerCreating"},
		{0, "CrashLoopBackOff", "CrashLoopBackOff"},
	} {
		kube := fake.NewClientset(&corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "etcd-a", CreationTimestamp: metav1.NewTime(time.Now().Add(-test.age))},
			Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{
				{State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: test.reason}}},
				{State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}},
			}},
		})
		pod, err := excuseCreation{kube.CoreV1()}.Pods(namespace).Get(t.Context(), "etcd-a", metav1.GetOptions{})
		if err != nil {
			t.Fatal(err)
		}
		if got := pod.Status.ContainerStatuses[0].State.Waiting.Reason; got != test.want {
			t.Errorf("%s after %s is shown as %s, want %s", test.reason, test.age, got, test.want)
		}
	}
}
