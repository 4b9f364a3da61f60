package mustgather

import (
	"slices"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"

	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/clusterapi"
)

// clusterAPI returns the Machines of Cluster API. A gather without them is of a cluster that has none, unless one of
// the Machine API's says otherwise: then they are unknown.
func (g *gathering) clusterAPI(others []machinev1beta1.Machine) *observe.List[machinev1beta1.Machine] {
	needed := slices.ContainsFunc(others, func(m machinev1beta1.Machine) bool {
		return m.Status.AuthoritativeAPI == machinev1beta1.MachineAuthorityClusterAPI
	})
	// A damaged archive marks every part as broken. That alone is no sign of Cluster API.
	if g.files[clusterAPIMachines] == 0 && !needed {
		return nil
	}
	var items []machinev1beta1.Machine
	for _, m := range decode[clusterapi.Machine](g, clusterAPIMachines) {
		items = append(items, *m.AsMachineAPI())
	}
	machines := list(g, clusterAPIMachines, items)
	return &machines
}
