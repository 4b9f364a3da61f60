package clusterapi

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// A hook is an annotation whose key is one of these prefixes and the hook's name. Its value is the owner.
const (
	PreDrainPrefix     = "pre-drain.delete.hook.machine.cluster.x-k8s.io/"
	PreTerminatePrefix = "pre-terminate.delete.hook.machine.cluster.x-k8s.io/"
)

// controlPlaneLabels each mark a Machine of the control plane. OpenShift's migration sets the first two.
var controlPlaneLabels = []string{
	"node-role.kubernetes.io/master", "node-role.kubernetes.io/arbiter", "node-role.kubernetes.io/control-plane",
	"cluster.x-k8s.io/control-plane",
}

// Machine has the fields of a Cluster API Machine that the operator reads. It fits v1beta1 and v1beta2.
type Machine struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`

	Spec struct {
		FailureDomain string `json:"failureDomain"`
	} `json:"spec"`
	Status struct {
		Phase         string                  `json:"phase"`
		FailureDomain string                  `json:"failureDomain"`
		NodeRef       *corev1.ObjectReference `json:"nodeRef"`
		Addresses     []corev1.NodeAddress    `json:"addresses"`
		// v1beta2 has moved the FailureReason.
		FailureReason *machinev1beta1.MachineStatusError `json:"failureReason,omitempty"`
		Deprecated    struct {
			V1Beta1 struct {
				FailureReason *machinev1beta1.MachineStatusError `json:"failureReason"`
			} `json:"v1beta1"`
		} `json:"deprecated,omitzero"`
	} `json:"status"`
}

// AsMachineAPI returns the Machine in the form of the Machine API, so that one piece of code reads both. It keeps its
// apiVersion, namespace, UID and resourceVersion.
func (m *Machine) AsMachineAPI() *machinev1beta1.Machine {
	to := &machinev1beta1.Machine{TypeMeta: m.TypeMeta, ObjectMeta: *m.ObjectMeta.DeepCopy()}
	to.Status.AuthoritativeAPI = machinev1beta1.MachineAuthorityClusterAPI
	to.Status.Phase, to.Status.Addresses = &m.Status.Phase, m.Status.Addresses
	to.Status.ErrorReason = cmp.Or(m.Status.FailureReason, m.Status.Deprecated.V1Beta1.FailureReason)
	if ref := m.Status.NodeRef; ref != nil && ref.Name != "" {
		to.Status.NodeRef = ref
	}
	if slices.ContainsFunc(controlPlaneLabels, func(label string) bool { return metav1.HasLabel(m.ObjectMeta, label) }) {
		role := "master"
		if metav1.HasLabel(m.ObjectMeta, "node-role.kubernetes.io/arbiter") {
			role = "arbiter"
		}
		metav1.SetMetaDataLabel(&to.ObjectMeta, "machine.openshift.io/cluster-api-machine-role", role)
	}
	if zone := cmp.Or(m.Spec.FailureDomain, m.Status.FailureDomain); zone != "" {
		metav1.SetMetaDataLabel(&to.ObjectMeta, "machine.openshift.io/zone", zone)
	}
	// A migration copies this annotation, but Cluster API honors hooks whether or not it drains.
	delete(to.Annotations, "machine.openshift.io/exclude-node-draining")
	to.Spec.LifecycleHooks.PreDrain = m.hooks(PreDrainPrefix)
	to.Spec.LifecycleHooks.PreTerminate = m.hooks(PreTerminatePrefix)
	return to
}

func (m *Machine) hooks(prefix string) []machinev1beta1.LifecycleHook {
	var hooks []machinev1beta1.LifecycleHook
	for _, key := range slices.Sorted(maps.Keys(m.Annotations)) {
		// Cluster API also waits for a key that has no slash after the prefix.
		if strings.HasPrefix(key, strings.TrimSuffix(prefix, "/")) {
			hooks = append(hooks, machinev1beta1.LifecycleHook{Name: strings.TrimPrefix(key, prefix), Owner: m.Annotations[key]})
		}
	}
	return hooks
}
