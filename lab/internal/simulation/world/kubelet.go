package world

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/openshift/cluster-etcd-operator/lab/internal/simulation/api"
)

// container is what the kubelet knows of the main container of a pod.
type container struct {
	process  *process
	startAt  time.Time
	restarts int32
	// probed is zero until the startup probe has succeeded.
	probed   time.Time
	failures int
}

// ready is the result of a readiness probe that would now succeed or not.
func (c *container) ready(spec *corev1.Probe, succeeds bool) bool {
	if time.Since(c.probed) >= time.Duration(spec.PeriodSeconds)*time.Second && (succeeds || !c.probed.IsZero()) {
		if c.probed, c.failures = time.Now(), c.failures+1; succeeds {
			c.failures = 0
		}
	}
	return !c.probed.IsZero() && c.failures < int(spec.FailureThreshold)
}

// isDue reports whether its process must be started now. After each exit it backs off for longer.
func (c *container) isDue() bool {
	if c.process != nil && c.process.exited {
		backoff := min(time.Duration(1<<min(c.restarts, 6)/2)*10*time.Second, 5*time.Minute)
		*c = container{restarts: c.restarts + 1, startAt: time.Now().Add(backoff + about(time.Second))}
	}
	return c.process == nil && time.Now().After(c.startAt)
}

func (w *world) setStatus(pod *corev1.Pod, phase corev1.PodPhase, ready bool, containers ...corev1.ContainerStatus) {
	if pod.Status.Phase == phase && api.Ready(pod) == ready && reflect.DeepEqual(pod.Status.ContainerStatuses, containers) {
		return
	}
	if pod = pod.DeepCopy(); api.Ready(pod) != ready || len(pod.Status.Conditions) == 0 {
		status := map[bool]corev1.ConditionStatus{true: corev1.ConditionTrue, false: corev1.ConditionFalse}[ready]
		pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: status, LastTransitionTime: metav1.Now()}}
	}
	pod.Status.Phase, pod.Status.ContainerStatuses = phase, containers
	w.store.Put(pod)
}

func isReady(node *corev1.Node) bool {
	return len(node.Status.Conditions) > 0 && node.Status.Conditions[0].Status == corev1.ConditionTrue
}

func (w *world) setReady(node *corev1.Node, status corev1.ConditionStatus) {
	if isReady(node) != (status == corev1.ConditionTrue) {
		node = node.DeepCopy()
		node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: status, LastTransitionTime: metav1.Now(), LastHeartbeatTime: metav1.Now()}}
		w.store.Put(node)
	}
}

func (h *host) nodeAddresses() (all []corev1.NodeAddress) {
	for _, address := range h.addresses {
		all = append(all, corev1.NodeAddress{Type: corev1.NodeInternalIP, Address: address.String()})
	}
	return all
}

const rolePrefix = "node-role.kubernetes.io/"

// syncWithAPI is a round of a kubelet that reaches the API server. It registers its Node only once after each start.
func (h *host) syncWithAPI(pods []*corev1.Pod) {
	node := api.Get[corev1.Node](h.store, "", h.name)
	if node == nil && !h.registered {
		node = &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: h.name, Labels: map[string]string{rolePrefix + h.role: ""}}}
		if node.Status.Addresses = h.nodeAddresses(); h.role == "master" {
			node.Labels[rolePrefix+"control-plane"] = ""
		}
	}
	if h.reported, h.registered = time.Now(), true; node != nil {
		h.setReady(node, corev1.ConditionTrue)
		h.syncMirrorPod()
	}
	gone := maps.Clone(h.containers)
	for _, pod := range pods {
		if pod.Spec.NodeName == h.name && !isMirror(pod) && !api.Finished(pod) {
			delete(gone, pod.UID)
			h.syncPod(pod)
		}
	}
	for uid, c := range gone {
		c.process.kill()
		delete(h.containers, uid)
	}
}

func isMirror(pod *corev1.Pod) bool { return pod.Annotations[corev1.MirrorPodAnnotationKey] != "" }

func (h *host) syncPod(pod *corev1.Pod) {
	c := cmp.Or(h.containers[pod.UID], &container{startAt: time.Now().Add(about(time.Second))})
	switch h.containers[pod.UID] = c; {
	case pod.DeletionTimestamp != nil:
		grace := time.Duration(ptr.Deref(pod.Spec.TerminationGracePeriodSeconds, 30)) * time.Second
		if p := c.process; p != nil && p.pod != "" && !p.exited && time.Since(pod.DeletionTimestamp.Time) < grace {
			p.terminate()
		} else if h.after(pod, "stop", time.Second) {
			h.store.Delete(pod, true)
		}
	case c.isDue() && h.canMount(pod):
		if c.process = h.newProcess(); pod.Namespace == operatorNamespace {
			c.process.startOperator(pod)
		}
	case c.process == nil:
		h.setStatus(pod, pod.Status.Phase, false)
	case pod.Spec.Containers[0].Name == "guard":
		carries := h.pod != nil && !h.pod.stopping && h.pod.etcd.Serves() && h.pod.member.Weakness() == ""
		h.setStatus(pod, corev1.PodRunning, c.ready(pod.Spec.Containers[0].ReadinessProbe, carries))
	case pod.Spec.RestartPolicy == corev1.RestartPolicyNever && h.after(pod, "work", time.Duration(1+len(pod.Spec.InitContainers))*time.Second):
		phase, exit := corev1.PodSucceeded, &corev1.ContainerStateTerminated{FinishedAt: metav1.Now()}
		if err := h.runInstaller(pod); err != nil {
			phase, exit.ExitCode, exit.Message = corev1.PodFailed, 1, err.Error()
		}
		h.setStatus(pod, phase, false, corev1.ContainerStatus{Name: pod.Spec.Containers[0].Name, State: corev1.ContainerState{Terminated: exit}})
	default:
		h.setStatus(pod, corev1.PodRunning, true)
	}
}

// canMount reports whether the ConfigMaps and Secrets of a pod's projected volumes exist.
func (h *host) canMount(pod *corev1.Pod) bool {
	return !slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool {
		return v.Projected != nil && slices.ContainsFunc(v.Projected.Sources, func(s corev1.VolumeProjection) bool {
			return s.Secret != nil && s.Secret.Optional == nil && api.Get[corev1.Secret](h.store, pod.Namespace, s.Secret.Name) == nil ||
				s.ConfigMap != nil && s.ConfigMap.Optional == nil && api.Get[corev1.ConfigMap](h.store, pod.Namespace, s.ConfigMap.Name) == nil
		})
	})
}
