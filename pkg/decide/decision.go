package decide

import (
	"cmp"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/defrag"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/leader"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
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
	Leader     leader.Decision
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
	d.Leader = leader.DecideView(view, d.underWay())
	d.advise(view)
	return d
}

// underWay returns other work that a move of leadership waits for (rule R18.5); the zero Finding for none.
func (d *Decisions) underWay() reason.Finding {
	switch {
	case d.Defrag.Hold != "":
		return d.Defrag.Finding
	case !d.Rollout.Stable.Holds():
		return d.Rollout.Finding
	}
	return cmp.Or(d.Rollout.Busy(), d.Membership.Busy())
}

// advise fits the remedy of every finding to the cluster (rules R9.7, R12.7). Those about defragmentation and
// leadership have one remedy for all clusters.
func (d *Decisions) advise(view *facts.View) {
	fit := func(f *reason.Finding) { *f = Advise(view, *f) }
	fit(&d.Membership.Finding)
	for i := range d.Membership.Refused {
		fit(&d.Membership.Refused[i].Finding)
	}
	for i := range d.Membership.Warnings {
		fit(&d.Membership.Warnings[i].Finding)
	}
	for i := range d.Hooks.Machines {
		fit(&d.Hooks.Machines[i].Finding)
	}
	for i := range d.Hooks.Warnings {
		fit(&d.Hooks.Warnings[i].Finding)
	}
	fit(&d.Rollout.Finding)
	fit(&d.Rollout.Create.Finding)
	fit(&d.Rollout.Restart.Finding)
	for i := range d.Rollout.Install {
		fit(&d.Rollout.Install[i].Finding)
	}
	fit(&d.Guard.Finding)
	for i := range d.Guard.Holds {
		fit(&d.Guard.Holds[i])
	}
	for i := range d.Guard.Pods {
		fit(&d.Guard.Pods[i].Finding)
	}
}
