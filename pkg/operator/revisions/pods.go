package revisions

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	corelisters "k8s.io/client-go/listers/core/v1"
)

// creationLimit is how long the kubelet may take to create the containers of a new pod.
const creationLimit = time.Minute

// podGetter reads pods of the operand from a cache. library-go asks for each of them whenever one changes.
type podGetter struct {
	corev1client.PodsGetter
	lister corelisters.PodLister
	// excuseCreation keeps StaticPodsDegraded False during a normal restart. library-go counts each waiting container as a
	// failure, unless its reason is PodInitializing.
	excuseCreation bool
}

func (g podGetter) Pods(namespace string) corev1client.PodInterface {
	return podReader{g.PodsGetter.Pods(namespace), g.lister.Pods(namespace), g.excuseCreation}
}

type podReader struct {
	corev1client.PodInterface
	lister         corelisters.PodNamespaceLister
	excuseCreation bool
}

func (r podReader) Get(_ context.Context, name string, _ metav1.GetOptions) (*corev1.Pod, error) {
	pod, err := r.lister.Get(name)
	if pod = pod.DeepCopy(); err != nil || !r.excuseCreation || time.Since(pod.CreationTimestamp.Time) >= creationLimit {
		return pod, err
	}
	for _, c := range pod.Status.ContainerStatuses {
		if waiting := c.State.Waiting; waiting != nil && waiting.Reason == "ContainerCreating" {
			waiting.Reason = "PodInitializing"
		}
	}
	return pod, nil
}
