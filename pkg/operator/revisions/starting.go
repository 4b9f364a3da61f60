package revisions

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
)

// creationLimit is how long the kubelet may take to create the containers of a new pod.
const creationLimit = time.Minute

// excuseCreation keeps StaticPodsDegraded False during a normal restart. library-go counts each waiting container as a failure,
// unless its reason is PodInitializing. The pods that it wraps must be copies.
type excuseCreation struct{ corev1client.PodsGetter }

func (g excuseCreation) Pods(namespace string) corev1client.PodInterface {
	return excusedPods{g.PodsGetter.Pods(namespace)}
}

type excusedPods struct{ corev1client.PodInterface }

func (e excusedPods) Get(ctx context.Context, name string, options metav1.GetOptions) (*corev1.Pod, error) {
	pod, err := e.PodInterface.Get(ctx, name, options)
	if err != nil || time.Since(pod.CreationTimestamp.Time) >= creationLimit {
		return pod, err
	}
	for _, c := range pod.Status.ContainerStatuses {
		if waiting := c.State.Waiting; waiting != nil && waiting.Reason == "ContainerCreating" {
			waiting.Reason = "PodInitializing"
		}
	}
	return pod, nil
}
