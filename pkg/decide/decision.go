package decide

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/defrag"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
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
}

// About returns the decisions about s. What s says is planned is not read; it comes from the decisions (rules R8.2, R18.1).
func About(s facts.Snapshot) Decisions {
	s.PlannedInstall, s.PlannedDefragmentation = "", ""
	view := facts.NewView(&s)
	d := Decisions{Rollout: rollout.DecideView(view), Membership: membership.DecideView(view)}
	d.Defrag = defrag.DecideView(view, d.takesMember())
	s.PlannedInstall, s.PlannedDefragmentation = d.Rollout.Hold, d.Defrag.Hold
	d.Snapshot = s
	d.Hooks, d.Guard = hook.DecideView(view), guard.DecideView(view)
	return d
}

// takesMember is what takes a member away or is about to, or changes who votes, in the words of whoever decided it; the zero
// Finding for nothing. A defragmentation can always wait for it (rule R18.2).
func (d *Decisions) takesMember() reason.Finding {
	switch {
	case d.Rollout.Hold != "" || d.Rollout.Rule() == reason.R15_7:
		// Voters are also left alone while they are compared, and if they differ.
		return d.Rollout.Finding
	case d.Membership.Action != membership.Wait:
		return d.Membership.Finding
	case len(d.Membership.Refused) == 0 && d.Membership.Reason != reason.MembershipAsExpected && d.Membership.Reason != reason.WaitingForNode:
		// Whoever cannot judge does not say that nothing goes on (invariant I4).
		return d.Membership.Finding
	case d.Rollout.Stable == facts.Unknown:
		return d.Rollout.Finding
	}
	// A node that gets no member takes none away.
	i := slices.IndexFunc(d.Membership.Refused, func(r membership.Refusal) bool { return r.Action != membership.AddLearner && !Rests(r.Reason) })
	if i < 0 {
		return reason.Finding{}
	}
	return d.Membership.Refused[i].Finding
}
