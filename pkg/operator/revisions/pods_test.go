package revisions

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/fake"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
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
		cached := &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "etcd-a", CreationTimestamp: metav1.NewTime(time.Now().Add(-test.age))},
			Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{
				{State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: test.reason}}},
				{State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}},
			}},
		}
		indexer := cache.NewIndexer(cache.MetaNamespaceKeyFunc, cache.Indexers{})
		if err := indexer.Add(cached); err != nil {
			t.Fatal(err)
		}
		getter := podGetter{fake.NewClientset().CoreV1(), corelisters.NewPodLister(indexer), true}
		pod, err := getter.Pods(namespace).Get(t.Context(), "etcd-a", metav1.GetOptions{})
		if err != nil {
			t.Fatal(err)
		}
		if got := pod.Status.ContainerStatuses[0].State.Waiting.Reason; got != test.want {
			t.Errorf("%s after %s is shown as %s, want %s", test.reason, test.age, got, test.want)
		}
		getter.excuseCreation = false
		pod, err = getter.Pods(namespace).Get(t.Context(), "etcd-a", metav1.GetOptions{})
		if err != nil || pod.Status.ContainerStatuses[0].State.Waiting.Reason != test.reason {
			t.Errorf("other readers get %v, %v; want the reason %s", pod, err, test.reason)
		}
	}
}
