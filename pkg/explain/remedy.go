package explain

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
)

// unblock returns the remedy that decide.Advise has chosen. Where the inspection knows more than the decisions, it withholds
// the last resort or takes the remedy of the cause. It rewords none.
func (b *builder) unblock(f reason.Finding) string {
	if b.explainedByRestore(f) {
		return waitForRestore
	}
	if joins := decide.Joining(&b.Membership); joins.Reason != "" && f.Reason == reason.WaitingForReplacementVoter {
		return b.unblock(joins)
	}
	entry, _ := reason.Lookup(f.Reason)
	member, mayDestroy := b.labelled(word(facts.Known(entry.DestroysOther), f.Other, f.Subject)), entry.Destroys != 0 && f.Remedy == ""
	// The member may have the only good data, or be back soon. And only this operator adds a removed member again.
	if kind := f.Advice.Destroy.Kind; b.StockOperator && (kind == reason.TargetMember || kind == reason.TargetData) || b.mayComeBack(member) ||
		b.Diagnosis != nil && b.Diagnosis.Has(diagnosis.SplitBrain, diagnosis.RevisionsDiffer, diagnosis.MemberRestarting) {
		f.Advice.Destroy = reason.Target{}
	}
	what := f.Unblock()
	switch pod := b.missingGuard(f); {
	case pod.Action == guard.PodCreate:
		what = "wait; the operator creates the guard pod next"
	case pod.Refused == guard.PodCreate:
		what = b.unblock(pod.Finding)
	case b.StockOperator && b.Diagnosis != nil && f.Reason == reason.MemberOutOfSpace:
		// The stock operator's hosts do not compact.
		what = "follow the finding " + diagnosis.AlarmRaised
	case b.quorum.Held.Fails() && (mayDestroy || f.Reason == reason.HookStrippedFromDeletingMachine),
		b.quorum.Held == facts.Unknown && mayDestroy && b.view.MemberList.Holds():
		what = b.quorum.Unblock
	}
	const addFiles = "add the missing files to the directory"
	switch {
	case b.Source != SourceDirectory || len(b.unreadOf(f)) == 0:
		return what
	case what == reason.Nothing:
		return addFiles
	}
	return addFiles + "; if the cluster itself has the problem, " + what
}

// missingGuard returns the decision about the guard that a finding waits for, if that pod does not exist.
func (b *builder) missingGuard(f reason.Finding) guard.Pod {
	node := map[reason.Reason]string{reason.WaitingForGuard: f.Other, reason.DrainsWaitForGuard: f.Subject}[f.Reason]
	return facts.First(b.Guard.Pods, func(p guard.Pod) bool {
		return node != "" && string(p.Node) == node && b.view.GuardList.Holds() && b.guardOn(p.Node) == nil
	})
}

// mayComeBack reports whether a member is down beside an install, a cordon or a pod that does not run. A restart is not a
// death (rules R6.1 and R8.2). m may be nil.
func (b *builder) mayComeBack(m *facts.HostedMember) bool {
	if m == nil || m.IsHealthy() {
		return false
	}
	status := b.view.StatusOf(m.NodeName)
	return status != nil && status.Target != 0 || m.NodePresent() && m.Node.Cordoned ||
		slices.ContainsFunc(b.podTroubles(), func(t PodTrouble) bool { return !t.Guard && t.Node == Text(m.NodeName) })
}
