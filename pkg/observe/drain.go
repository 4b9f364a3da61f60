package observe

import (
	"slices"
	"time"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// DrainAnnotation, on a Machine of Cluster API, records when the operator began to drain its node (rule R4.11).
const DrainAnnotation = "etcd.openshift.io/drain-started"

// DrainStart returns the time in DrainAnnotation; ok is false if there is no valid one.
func DrainStart(m *machinev1beta1.Machine) (start time.Time, ok bool) {
	start, err := time.Parse(time.RFC3339, m.Annotations[DrainAnnotation])
	return start, err == nil
}

// convertDrain finds out whether Cluster API skips a drain that the administrator has not ruled out (rule R4.9).
func (c *conversion) convertDrain(m *facts.Machine, from *machinev1beta1.Machine) {
	if !m.ClusterAPI || !m.Deleting || metav1.HasAnnotation(from.ObjectMeta, "machine.cluster.x-k8s.io/exclude-node-draining") {
		return
	}
	m.DrainSkipped = !slices.ContainsFunc(c.Objects.clusterAPIMachines(), func(other machinev1beta1.Machine) bool {
		return other.DeletionTimestamp == nil && metav1.HasLabel(other.ObjectMeta, "cluster.x-k8s.io/control-plane")
	})
	if start, ok := DrainStart(from); ok {
		// A start in the far future must not hold the Machine until then.
		m.DrainingFor = c.At.Sub(start).Abs()
	}
}
