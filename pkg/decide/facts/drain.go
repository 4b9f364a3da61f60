package facts

import (
	"cmp"
	"slices"
)

// CordonedBeside returns the cordoned control-plane Node because of which the Machine API does not begin to drain the Node of
// a Machine, or "" when there is none: it drains one of the control plane at a time, and takes a cordoned one for that
// (machine-api-operator, isDrainAllowed). A Node that is cordoned itself is drained all the same,
// and one that is not known to be there may need no drain. Cluster API has no such limit.
func (v *View) CordonedBeside(m *Machine) NodeName {
	own := v.Node(m.NodeRef)
	if own == nil || !own.Present.Holds() || own.Cordoned || m.ExcludedFromDrain || m.ClusterAPI || !v.MachineAPI.Holds() {
		return ""
	}
	for _, n := range v.SortedNodes {
		if n.Present.Holds() && n.ControlPlane && n.Cordoned {
			return n.Name
		}
	}
	return ""
}

// StaysUp reports whether a member is healthy, and no drain can take it while the budget is closed (rules R8.2, R18.1).
func (v *View) StaysUp(m *HostedMember) bool {
	return m.IsHealthy() && m.NodePresent() && m.Node.Ready.Holds() && !m.Node.Cordoned && v.GuardRuns(m.NodeName)
}

// GuardRuns reports whether a node has a guard that a closed budget holds, Ready or not. One that is Pending can always be evicted.
func (v *View) GuardRuns(node NodeName) bool {
	return v.GuardList.Holds() && slices.ContainsFunc(v.SortedGuards, func(g *Guard) bool {
		return g.Node == node && (g.Ready || g.Phase == PodRunning) && !g.Deleting
	})
}

// Guarded reports whether a drain of the node must ask the budget. The API server may evict a guard that is not Ready although
// the budget has just been closed.
func (v *View) Guarded(node NodeName) bool {
	return v.GuardList.Holds() && slices.ContainsFunc(v.SortedGuards, func(g *Guard) bool { return g.Node == node && g.Ready && !g.Deleting })
}

// Planned returns the node whose voter the operator itself is about to take away, or has taken away (rules R8.2, R18.1).
func (s *Snapshot) Planned() NodeName { return cmp.Or(s.PlannedInstall, s.PlannedDefragmentation) }
