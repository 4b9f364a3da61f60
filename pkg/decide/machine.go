package decide

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// OfMachine returns what to report about a Machine (rule R9.5). That is the verdict's own finding. If neither etcd nor a hook holds
// the Machine any more, it is what keeps the Machine API from draining it.
func OfMachine(view *facts.View, v hook.Verdict) reason.Finding {
	i := slices.IndexFunc(view.SortedMachines, func(m *facts.Machine) bool { return m.Name == v.Machine })
	if v.Reason != reason.MachineReleased || i < 0 {
		return v.Finding
	}
	cordoned := view.CordonedBeside(view.SortedMachines[i])
	if cordoned == "" {
		return v.Finding
	}
	why := reason.MachineHeldByCordonedNode
	if other, _ := view.MachineOfNode(view.Node(cordoned)); other != nil && other.Deleting && other.Hook == facts.HookMissing {
		why = reason.MachineHeldByOtherDrain
	}
	return Advise(view, reason.Finding{Reason: why, Subject: string(v.Machine), Other: string(cordoned)})
}

// MachineWithoutNode returns a Machine that could host a replacement and has no node yet, or nil.
func MachineWithoutNode(v *facts.View) *facts.Machine {
	return facts.First(v.SortedMachines, func(m *facts.Machine) bool {
		hosts, _ := v.Hosting(m)
		return !m.Deleting && m.NodeRef == "" && !hosts.Holds()
	})
}
