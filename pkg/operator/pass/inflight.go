package pass

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

// InFlight reports whether the next pass is due soon: something is not known, a member is not a healthy voter, a link fails,
// a call is open, a Machine is going away, a revision is being installed, or the operator has something to do or to wait for.
func InFlight(d *decide.Decisions) bool {
	return hasUnknownFacts(&d.Snapshot) || isClusterChanging(&d.Snapshot) || hasPendingWork(d)
}

// hasUnknownFacts reports whether something could not be read, which is then retried soon.
func hasUnknownFacts(s *facts.Snapshot) bool {
	return slices.Contains([]facts.Fact{s.MemberList, s.NodeList, s.MachineAPI, s.MachineList, s.GuardList, s.Budget.Present}, facts.Unknown)
}

func isClusterChanging(s *facts.Snapshot) bool {
	return slices.ContainsFunc(s.Members, func(m facts.Member) bool { return m.Learner || !m.IsHealthy() || m.OldAddress || m.Weak() != "" }) ||
		slices.ContainsFunc(s.Links, func(l facts.Link) bool { return !l.Reaches.Holds() }) || len(s.OpenCalls) > 0 || s.OpenCallsUnknown ||
		slices.ContainsFunc(s.Machines, func(m facts.Machine) bool { return m.Deleting }) ||
		slices.ContainsFunc(s.NodeStatuses, func(n facts.NodeStatus) bool { return n.Target != 0 })
}

func hasPendingWork(d *decide.Decisions) bool {
	return d.Membership.Action != membership.Wait || d.Membership.Reason != reason.MembershipAsExpected ||
		d.Defrag.Hold != "" ||
		slices.ContainsFunc(d.Rollout.Install, func(n rollout.NodePermission) bool { return n.Answer != rollout.MustWait }) ||
		slices.ContainsFunc(d.Hooks.Machines, func(v hook.Verdict) bool { return v.Action != hook.None }) ||
		d.Guard.Budget != guard.KeepBudget ||
		slices.ContainsFunc(d.Guard.Pods, func(p guard.Pod) bool {
			return p.Action == guard.PodCreate || p.Action == guard.PodDelete
		})
}

// isMembershipChanging reports whether a member is being added, promoted or removed, or a host is on its way to join.
func isMembershipChanging(d *decide.Decisions) bool {
	m := &d.Membership
	return m.Action != membership.Wait || m.Endpoints.Without != 0 || decide.Joining(m).Reason != "" ||
		slices.ContainsFunc(d.Snapshot.Machines, func(m facts.Machine) bool { return m.NodeRef == "" })
}
