package explain

import (
	"fmt"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// unblock returns the remedy that decide.Advise has chosen, after what must be done first. It withholds a remedy where
// the inspection knows more than the decisions, and rewords none.
func (b *builder) unblock(f reason.Finding) string {
	if b.explainedByRestore(f) {
		return waitForRestore
	}
	if joins := decide.Joining(&b.Membership); joins.Reason != "" && f.Reason == reason.WaitingForReplacementVoter {
		return b.unblock(joins)
	}
	// The member may have the only good data, or be back soon. And only this operator adds a removed member again.
	if kind := f.Advice.Destroy.Kind; b.StockOperator && (kind == reason.TargetMember || kind == reason.TargetData) ||
		b.Diagnosis != nil && b.Diagnosis.Has(diagnosis.SplitBrain, diagnosis.RevisionsDiffer, diagnosis.MemberRestarting) {
		f.Advice.Destroy = reason.Target{}
	}
	entry, _ := reason.Lookup(f.Reason)
	what, member, mayDestroy := f.Unblock(), b.labelled(f.Subject), entry.Destroys != 0 && f.Remedy == ""
	if entry.DestroysOther {
		member = b.labelled(f.Other)
	}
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
	case mayDestroy && member != nil && !member.IsHealthy() && b.underWork(member.NodeName) != "":
		// A restart is not a death (rules R6.1 and R8.2).
		what = b.underWork(member.NodeName) + "; if the member is still down after that, " + what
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

// underWork says what is done on a node that restarts its member, and to wait for it; nothing when nothing is.
func (b *builder) underWork(name facts.NodeName) string {
	if !b.etcdUnread() {
		for _, s := range b.Objects.Etcd.Value.Status.NodeStatuses {
			switch {
			case s.NodeName != string(name) || s.TargetRevision == 0:
			case s.TargetRevision == s.LastFailedRevision:
				return fmt.Sprintf("revision %d fails to install on node %s (see ROLLOUT): fix that first", s.TargetRevision, name)
			default:
				return fmt.Sprintf("revision %d is being installed on node %s, which restarts its member: wait for that first", s.TargetRevision, name)
			}
		}
	}
	for _, t := range observe.Troubles(b.Objects.Pods.Items) {
		if !t.Guard && t.Node == name {
			return fmt.Sprintf("pod %s is not running (see MEMBERS): fix that first", t.Pod)
		}
	}
	if node := b.view.Node(name); node != nil && node.Present.Holds() && node.Cordoned {
		return fmt.Sprintf("node %s is cordoned for maintenance: wait for that first", name)
	}
	return ""
}
