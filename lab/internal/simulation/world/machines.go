package world

import (
	"encoding/json"
	"net/http"
	"slices"
	"time"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"github.com/openshift/cluster-etcd-operator/lab/internal/simulation/api"
)

func (w *world) syncMachine(seen *machinev1beta1.Machine) {
	m, h, node := *seen, w.host(seen.Name), api.Get[corev1.Node](w.store, "", seen.Name)
	hooks, deleting := m.Spec.LifecycleHooks, m.DeletionTimestamp != nil
	switch {
	case m.Status.Phase == nil:
		if h == nil {
			w.newHost(m.Name, m.Labels["machine.openshift.io/cluster-api-machine-role"])
		}
		m.Finalizers, m.Status.Phase = []string{machinev1beta1.MachineFinalizer}, new("Provisioning")
	case w.scenario.UserProvisioned:
		return
	case deleting && *m.Status.Phase != "Deleting":
		m.Status.Phase = new("Deleting")
	case deleting:
		if len(hooks.PreDrain) == 0 && (node == nil || w.drain(seen, node)) && len(hooks.PreTerminate) == 0 && w.after(seen, "terminate", time.Second) {
			if h != nil {
				h.destroyed = true
				h.power(false)
			}
			w.store.Delete(&corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: m.Name}}, true)
			w.store.Delete(seen, true)
		}
		return
	case h != nil && !slices.Equal(m.Status.Addresses, h.machineAddresses(seen)):
		m.Status.Addresses, m.Spec.ProviderID = h.machineAddresses(seen), new("lab://"+m.Name)
		if m.Status.NodeRef == nil {
			m.Status.Phase = new("Provisioned")
		}
	case m.Status.NodeRef == nil && node != nil:
		m.Status.Phase, m.Status.NodeRef = new("Running"), &corev1.ObjectReference{Kind: "Node", Name: node.Name, UID: node.UID}
	default:
		return
	}
	w.store.Put(&m)
}

// machineAddresses are those that the lab's cloud reports.
func (h *host) machineAddresses(m *machinev1beta1.Machine) (all []corev1.NodeAddress) {
	var spec struct{ FurtherAddresses []string }
	if value := m.Spec.ProviderSpec.Value; value != nil {
		utilruntime.Must(json.Unmarshal(value.Raw, &spec))
	}
	for _, address := range spec.FurtherAddresses {
		all = append(all, corev1.NodeAddress{Type: corev1.NodeInternalIP, Address: address})
	}
	return append(all, h.nodeAddresses()...)
}

// drain is a round of the Machine API's drain. It cordons a master only while no other one is cordoned, and does not
// wait for pods to stop on a Node that is not Ready.
func (w *world) drain(m *machinev1beta1.Machine, node *corev1.Node) (done bool) {
	if !node.Spec.Unschedulable {
		if masters := w.masters(); !slices.Contains(masters, node) || !slices.ContainsFunc(masters, func(n *corev1.Node) bool { return n.Spec.Unschedulable }) {
			node = node.DeepCopy()
			node.Spec.Unschedulable = true
			w.store.Put(node)
		}
		return false
	}
	done = true
	for _, pod := range api.List[corev1.Pod](w.store) {
		if pod.Spec.NodeName != node.Name || isMirror(pod) || pod.DeletionTimestamp != nil && !isReady(node) {
			continue
		}
		if done = false; pod.DeletionTimestamp == nil && w.after(pod, "evict", syncInterval) && w.store.Evict(pod) == nil {
			eviction := &api.Request{Verb: "create", Resource: "pods", Subresource: "eviction", Namespace: pod.Namespace, Name: pod.Name}
			w.outside.record(eviction, time.Now(), http.StatusCreated)
		} else if w.after(pod, "report", 20*time.Second) {
			w.store.Put(&corev1.Event{
				ObjectMeta: metav1.ObjectMeta{Namespace: m.Namespace, Name: pod.Name}, LastTimestamp: metav1.Now(),
				InvolvedObject: corev1.ObjectReference{Kind: "Machine", Name: m.Name}, Reason: "DrainRequeued", Message: "cannot evict " + pod.Name,
			})
		}
	}
	return done
}
