package decide

import (
	"cmp"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/defrag"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

// Decisions are what the cores say about one Snapshot.
type Decisions struct {
	// Snapshot is what was judged, with PlannedInstall and PlannedDefragmentation filled in.
	Snapshot   facts.Snapshot
	Rollout    rollout.Decision
	Membership membership.Decision
	Defrag     defrag.Decision
	Hooks      hook.Decision
	Guard      guard.Decision
}

// About returns the decisions about s. What s says is planned is not read; it comes from the decisions (rules R8.2, R18.1).
func About(s facts.Snapshot) Decisions {
	s.PlannedInstall, s.PlannedDefragmentation = "", ""
	view := facts.NewView(&s)
	d := Decisions{Rollout: rollout.DecideView(view), Membership: membership.DecideView(view)}
	d.Defrag = defrag.DecideView(view, cmp.Or(d.Rollout.Busy(), d.Membership.Busy()))
	s.PlannedInstall, s.PlannedDefragmentation = d.Rollout.Hold, d.Defrag.Hold
	d.Snapshot = s
	d.Hooks, d.Guard = hook.DecideView(view), guard.DecideView(view)
	d.addCauses(view)
	return d
}

// addCauses gives the findings of the other cores the remedy that a host's report calls for (rule R12.7).
func (d *Decisions) addCauses(view *facts.View) {
	d.Rollout.Finding = membership.WithCause(view, d.Rollout.Finding)
	for i, node := range d.Rollout.Install {
		d.Rollout.Install[i].Finding = membership.WithCause(view, node.Finding)
	}
	d.Guard.Finding = membership.WithCause(view, d.Guard.Finding)
	for i, hold := range d.Guard.Holds {
		d.Guard.Holds[i] = membership.WithCause(view, hold)
	}
}
