package rollout

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// planRestart restarts a member that advertises an address which its Node no longer has (rule R5.5). That is an install
// like any other: one at a time, and only once drains are held back. A revision that may be installed comes first.
func (p *draft) planRestart(d *Decision) {
	var next *revisionNode
	for i := range p.nodes {
		n := &p.nodes[i]
		if _, m := p.MemberOn(n.Node); m == nil || !runsWithOldAddress(m) || n.RestartTried || n.Target != 0 || d.Next != "" {
			continue
		}
		permit, why := gate.AskNode(p.View, gate.NewAddress, n.Node)
		switch {
		case permit.Granted() && (next == nil || p.precedence(n) < p.precedence(next)):
			next, d.Restart = n, NodePermission{Node: n.Node, Answer: MayGoOn, Permit: permit}
		case !permit.Granted() && d.Restart.Node == "":
			d.Restart = NodePermission{Node: n.Node, Answer: MustWait, Finding: why}
		}
	}
	if next == nil {
		return
	}
	d.Restart.Finding = reason.Finding{Reason: reason.RestartingAtNewAddress, Subject: string(next.Node)}
	if next.hostsVoter.Fails() || p.Single() {
		d.Restart.Answer = MayStart
		return
	}
	d.Hold, d.Finding = next.Node, d.Restart.Finding
	if !p.BudgetClosed() {
		d.Restart.Answer = MayBeNext
	}
}

// runsWithOldAddress reports whether a member answers, and advertises an old address. One that is silent may have rebooted
// already, and publishes its new address once it has its certificates.
func runsWithOldAddress(m *facts.HostedMember) bool {
	return m.OldAddress && (m.Health == facts.Healthy || m.CannotServe.Holds())
}

// RestartWithFiles returns the Permit with which a pod that brings files to a node also restarts an etcd that has an old
// address there (rule R13.10). That is for nodes which Decision.Restart cannot name: their member has never started, or they
// have none, or are a single node whose member cannot be listed.
func RestartWithFiles(v *facts.View, node facts.NodeName) (permit gate.Permit) {
	if hosts, m := v.MemberOn(node); hosts.Fails() || m != nil && m.Learner && !m.Started || !v.MemberList.Holds() {
		permit, _ = gate.AskNode(v, gate.NewAddress, node)
	}
	return permit
}
