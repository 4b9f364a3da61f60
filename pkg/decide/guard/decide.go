package guard

import (
	"cmp"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Deprecated: use decide.About, or DecideView for this core alone.
func Decide(s facts.Snapshot) Decision { return DecideView(facts.NewView(&s)) }

// DecideView returns the disruption budget and the guard pods that the cluster should have now (rule R7).
//
//	R7.5  A single voter has neither. While topology, caches or versions are in doubt, nothing is deleted or lowered,
//	      except a guard that blocks an upgrade.
//	R7.2  The budget leaves at most one eviction, and none while a vote is missing, about to leave, or about to restart.
//	R7.1  A guard runs on each node that hosts a voter, or a learner about to become one.
//	R7.4  A guard without a voter is deleted, so that it cannot hold up a drain or be counted as a vote.
func DecideView(v *facts.View) Decision {
	p := draft{View: v}
	if !p.GuardsWanted() {
		return p.withoutGuards()
	}
	p.readNodes()
	p.needed = p.neededVoters()
	d := Decision{Pods: p.judgePods()}
	p.judgeBudget(&d)
	return d
}

// draft is one decision in the making.
type draft struct {
	*facts.View
	nodes []guardedNode
	// plannedRemake is the node whose guard is made anew next; drains are held back meanwhile (rule R7.4).
	plannedRemake facts.NodeName
	// needed are the gate's objections to evictions. released: this decision already lets one drain pass beside them.
	needed   []reason.Finding
	released bool
}

// guardedNode is a node that has a guard, or hosts a member.
type guardedNode struct {
	name facts.NodeName
	node *facts.Node
	// guard is the guard pod there, if any; one that is not being deleted comes first.
	guard *facts.Guard
	// voter and learner are the members hosted there, if any.
	voter, learner *facts.HostedMember
	// learnerStays: the learner's Machine (without a functional Machine API: its Node) is not deleting.
	learnerStays bool
}

// wantsGuard: the node hosts a voter, or a learner about to become one (rule R7.1).
func (n *guardedNode) wantsGuard() bool {
	return n.voter != nil || n.learner != nil && n.learnerStays && !n.cordoned()
}

// comes: a guard is about to be made here, or would be if it were known that the node is there and not cordoned; what is
// not known lets no drain pass that would otherwise wait (invariant I4).
func (n *guardedNode) comes() bool {
	return n.guard == nil && n.wantsGuard() && !n.cordoned() && !n.gone()
}

// outdated: the guard of a voter is to be made anew, unless its node is known to be cordoned or gone (as for comes).
func (n *guardedNode) outdated() bool {
	if n.voter == nil || n.guard == nil || n.guard.Deleting || !n.guard.Outdated || finished(n.guard) {
		return false
	}
	return !n.cordoned() && !n.gone()
}

func (n *guardedNode) gone() bool { return n.node != nil && n.node.Present.Fails() }

func (n *guardedNode) cordoned() bool {
	return n.node != nil && n.node.Present.Holds() && n.node.Cordoned
}

// doubt returns what is not known, or the zero Finding. While there is any, nothing is deleted and nothing lowered (rule R7.5, invariant I4).
func (p *draft) doubt() reason.Finding {
	switch {
	case p.Topology == facts.TopologyUnknown:
		return reason.Finding{Reason: reason.TopologyUnknown}
	case !p.MemberList.Holds():
		return reason.Finding{Reason: reason.MemberListUnknown}
	case p.Contradiction != "":
		return reason.Finding{Reason: reason.FactsContradict, Subject: p.Contradiction}
	case p.MachineAPI == facts.Unknown:
		return reason.Finding{Reason: reason.MachineAPIUnknown}
	case p.MachineAPI.Holds() && !p.MachineList.Holds():
		return reason.Finding{Reason: reason.MachinesUnknown}
	case !p.NodeList.Holds():
		return reason.Finding{Reason: reason.NodesUnknown}
	case !p.GuardList.Holds():
		return reason.Finding{Reason: reason.GuardsUnknown}
	case p.Topology == facts.DualReplica && p.ExternalEtcd == facts.Unknown:
		return reason.Finding{Reason: reason.ExternalEtcdUnknown}
	}
	if owners := p.doubtOfOwners(); owners.Reason != "" || p.VersionCurrent.Holds() || p.upgradeIsHeld() {
		return owners
	}
	// It comes last: blocksUpgrade relies on all else being known.
	return reason.Finding{Reason: reason.WaitingForUpgrade}
}

// doubtOfOwners: the node of every member must be known, or the member be known to have none.
func (p *draft) doubtOfOwners() reason.Finding {
	for _, m := range p.SortedMembers {
		switch m.State {
		case facts.OwnerUnknown:
			return reason.Finding{Reason: reason.PeerURLUnreadable, Subject: m.Label()}
		case facts.OwnerAmbiguous:
			return reason.Finding{Reason: reason.OwnerAmbiguous, Subject: m.Label(), Other: m.Conflict}
		}
		if m.NodeName == "" && !m.AddressClaimed.Fails() {
			return reason.Finding{Reason: reason.VoterNodeUnknown, Subject: m.Label(), Other: m.Label()}
		}
	}
	return reason.Finding{}
}

// withoutGuards: rule R7.5, a single replica has neither guards nor a budget; but like everything else they are not
// deleted while an upgrade is under way, or while the guards are not known. Beside a learner, they are also kept
// while it is not known whether that learner is about to vote.
func (p *draft) withoutGuards() Decision {
	why := reason.Finding{Reason: reason.SingleReplicaNeedsNoGuard}
	switch {
	case !p.GuardList.Holds():
		why.Reason = reason.GuardsUnknown
	case !p.VersionCurrent.Holds():
		why.Reason = reason.WaitingForUpgrade
	case p.Learners > 0 && !p.Desired.Known():
		why = reason.Finding{Reason: reason.DesiredReplicasUnknown, Subject: "the PodDisruptionBudget"}
	case p.Learners > 0 && p.doubt().Reason != "":
		why = p.doubt()
	}
	certain := why.Reason == reason.SingleReplicaNeedsNoGuard
	d := Decision{Budget: KeepBudget, MinAvailable: p.Budget.MinAvailable, Finding: why}
	if certain && p.Budget.Present.Holds() {
		d.Budget, d.MinAvailable = DeleteBudget, 0
	}
	for _, g := range p.SortedGuards {
		pod := Pod{Action: PodDelete, Finding: why}
		switch {
		case g.Deleting:
			pod = kept(reason.GuardDeleting)
		case !certain:
			pod = Pod{Action: PodKeep, Refused: PodDelete, Finding: why}
		}
		pod.Node, pod.Subject = g.Node, string(g.Node)
		d.Pods = append(d.Pods, pod)
	}
	return d
}

// readNodes leaves out the bootstrap member, whose host is no control-plane node and gets no guard (rule R7.1).
func (p *draft) readNodes() {
	for _, g := range p.SortedGuards {
		if n := p.at(g.Node); n.guard == nil {
			n.guard = p.underHold(g)
		}
	}
	for _, m := range p.SortedMembers {
		if m.NodeName == "" || m.Name == facts.BootstrapMember {
			continue
		}
		n := p.at(m.NodeName)
		if !m.Learner {
			n.voter = m
			continue
		}
		if !m.Started {
			continue
		}
		n.learner = m
		if m.Machine != nil {
			n.learnerStays = !m.Leaves()
		} else {
			leaves := m.NodeGone() || m.NodePresent() && m.Node.Deleting
			n.learnerStays = p.MachineAPI.Fails() && !leaves
		}
	}
}

// at returns the entry for a node, in name order, made if it is not there yet.
func (p *draft) at(name facts.NodeName) *guardedNode {
	i, found := slices.BinarySearchFunc(p.nodes, name, func(n guardedNode, name facts.NodeName) int { return cmp.Compare(n.name, name) })
	if !found {
		p.nodes = slices.Insert(p.nodes, i, guardedNode{name: name, node: p.Node(name)})
	}
	return &p.nodes[i]
}
