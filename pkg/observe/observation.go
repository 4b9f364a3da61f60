package observe

import (
	"maps"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// Observation is the result of reading a live cluster once.
type Observation struct {
	// Objects and Etcd are what was read. Objects belong to caches: nobody changes them.
	Objects Objects
	Etcd    Etcd
	// Endpoints are the client URLs that the member list was asked of.
	Endpoints []string
	// Snapshot is what Snapshot made of it; PlannedInstall and the facts of R4.6 are not filled in.
	Snapshot facts.Snapshot
	// Faults are what could not be read, and what was read but could not be turned into facts; each once, in order of
	// their texts.
	Faults []error
}

// Once returns the facts of a single reading that has no earlier passes, such as a must-gather.
func Once(p Pass) Observation {
	seen := Observation{Objects: p.Objects, Etcd: p.Etcd}
	seen.Snapshot, seen.Faults = Snapshot(p, ElapsedMemory())
	if stored := p.Etcd.Restore.Value; stored != nil {
		seen.Etcd.Restore = Found(new(stored.After(&seen.Snapshot)))
	}
	return seen
}

// NamedNodes returns the names of Nodes that members, control-plane Machines and API servers refer to, each once and in
// order. Whether these exist matters even if they are no control-plane Nodes.
func NamedNodes(objects Objects, etcd Etcd) []facts.NodeName {
	names := map[facts.NodeName]bool{}
	for _, m := range etcd.Members {
		names[facts.NodeName(m.Name)] = true
	}
	for _, m := range objects.ControlPlaneMachines() {
		if m.Status.NodeRef != nil {
			names[facts.NodeName(m.Status.NodeRef.Name)] = true
		}
	}
	if objects.KubeAPIServer.Exists.Holds() {
		for _, s := range objects.KubeAPIServer.Value.Status.NodeStatuses {
			names[facts.NodeName(s.NodeName)] = true
		}
	}
	delete(names, "")
	return slices.Sorted(maps.Keys(names))
}
