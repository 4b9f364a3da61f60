package membership

import (
	"cmp"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// hostCodeReasons are the Reasons for the codes that have a remedy of their own.
var hostCodeReasons = map[facts.HostCode]reason.Reason{
	facts.HostDisabled:             reason.EtcdDisabled,
	facts.HostDiskFull:             reason.EtcdDiskFull,
	facts.HostDiskNotWritable:      reason.EtcdDiskNotWritable,
	facts.HostDataNotMounted:       reason.EtcdDataNotMounted,
	facts.HostDataOfAnotherCluster: reason.EtcdDataOfAnotherCluster,
	facts.HostDataLost:             reason.EtcdDataUnusable,
	facts.HostDataDamaged:          reason.EtcdDataUnusable,
	facts.HostWaitsForSilentHosts:  reason.EtcdWaitsForSilentHosts,
	facts.HostWaitsForLaterCluster: reason.EtcdWaitsForLaterCluster,
	facts.HostWaitsForQuorum:       reason.EtcdWaitsForQuorum,
	facts.HostWaitsForRoom:         reason.EtcdWaitsForRoom,
}

// Cause returns why etcd does not run on a node, as its host says (rule R12.7). It is the zero Finding if the host says nothing,
// and if that no longer matters: the member is healthy, or the Machine is deleting. The node must be Ready, since the last
// report of a silent kubelet may be stale.
func Cause(v *facts.View, node *facts.Node) reason.Finding {
	if node == nil || !node.Present.Holds() || !node.Ready.Holds() {
		return reason.Finding{}
	}
	code := node.Etcd.Cause
	if code == "" || code == facts.HostStarting || code == facts.HostWaitsToBeAdded ||
		slices.ContainsFunc(v.SortedMembers, func(m *facts.HostedMember) bool { return m.Node == node && m.Health == facts.Healthy }) {
		return reason.Finding{}
	}
	if machine, _ := v.MachineOfNode(node); machine != nil && machine.Deleting {
		return reason.Finding{}
	}
	why := cmp.Or(hostCodeReasons[code], reason.EtcdDoesNotStart)
	return reason.Finding{Reason: why, Subject: string(node.Name), Other: node.Etcd.CauseMessage}
}

// WithCause corrects a finding about a member that is down, if its host says why, receives a snapshot, has moved or has a
// broken link. The usual remedies assume that the host may be lost, and advise deleting its Machine.
func WithCause(v *facts.View, f reason.Finding) reason.Finding {
	down := f.Subject
	if f.Reason.Is(reason.OtherIsDown) {
		down = f.Other
	} else if !f.Reason.Is(reason.SubjectIsDown) {
		return f
	}
	i := slices.IndexFunc(v.SortedMembers, func(m *facts.HostedMember) bool {
		_, cut := v.BrokenLinkOf(m.ID)
		return m.Label() == down && (m.Node != nil && m.Node.Etcd.Cause != "" || movedNode(v, m) != nil || cut || m.Transfer.Receiving())
	})
	if i < 0 {
		return f
	}
	m := v.SortedMembers[i]
	cause := cmp.Or(Cause(v, m.Node), TransferProgress(v, m))
	if cause.Reason == "" && movedNode(v, m) != nil && !m.Leaves() {
		cause = addressChanged(m)
	}
	if link, cut := v.BrokenLinkOf(m.ID); cause.Reason == "" && cut {
		cause = gate.AboutLink(v, link)
	}
	switch {
	case cause.Reason == "":
	case f.Reason == reason.MachineNotDeleting, f.Reason == reason.NodeOfLostMemberRemains:
		// These say no more than that the member is down.
		return cause
	default:
		f.Remedy = cause.Unblock()
	}
	return f
}

// warnOfCauses reports every host that says why its etcd is down, also where nothing waits for it. Rule R17.4 has its own words
// for a member that is about to be removed.
func (p *draft) warnOfCauses() {
	for _, node := range p.SortedNodes {
		if cause := Cause(p.View, node); cause.Reason != "" && node.Etcd.LostData == 0 {
			p.warnings = append(p.warnings, Warning{Target{Node: node.Name}, cause})
		}
	}
}

// checkHostCanJoin refuses a host that reports why etcd cannot start. Its learner would keep every other node from
// joining (rule R5.1).
func (p *draft) checkHostCanJoin(node *facts.Node) reason.Finding {
	if cause := Cause(p.View, node); cause.Reason.Is(reason.BlocksJoin) {
		return cause
	}
	return reason.Finding{}
}
