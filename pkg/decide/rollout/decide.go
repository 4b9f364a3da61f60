package rollout

import (
	"cmp"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Deprecated: use decide.About, or DecideView for this core alone.
func Decide(s facts.Snapshot) Decision { return DecideView(facts.NewView(&s)) }

// DecideView returns whether a revision may be created now, and what each node may do about the latest one (rules R8 and R13.4).
//
//	R8.1  Creating asks that the cluster could lose a voter, unless it repairs or supersedes.
//	R8.2  A node without a voter installs at any time. Those with one go one after the other: the other voters keep quorum,
//	      and drains are held back first. An install that has begun is judged like one that is to begin.
//	R8.4  Stable is a report.
//	R15.7 No voter's node gets another etcd before the voters were compared.
func DecideView(v *facts.View) Decision {
	p := draft{View: v}
	p.readNodes()
	d := Decision{Step: NoStep, Stable: p.stable()}
	d.Create = p.judgeCreate()
	var next *revisionNode
	for i := range p.nodes {
		n := &p.nodes[i]
		if p.isCurrent(n) {
			continue
		}
		permission := p.judgeInstall(n)
		d.Install = append(d.Install, permission)
		if permission.Answer == MayBeNext && (next == nil || p.precedence(n) < p.precedence(next)) {
			next = n
		}
	}
	p.plan(&d, next)
	p.planRestart(&d)
	return d
}

// draft is one decision in the making.
type draft struct {
	*facts.View
	nodes []revisionNode
}

// revisionNode is a node that takes revisions, and what is known of the voter on it.
type revisionNode struct {
	facts.NodeStatus
	// node is nil when nothing is known of it. pod is the etcd pod there, as far as it is known.
	node       *facts.Node
	pod        facts.EtcdPod
	hostsVoter facts.Fact
	// voter is the hosted voter; nil unless hostsVoter holds.
	voter *facts.HostedMember
}

// readNodes collects what is known of each node that takes revisions (rule R8).
func (p *draft) readNodes() {
	for _, s := range p.NodeStatuses {
		n := revisionNode{NodeStatus: s, node: p.Node(s.Node)}
		if n.node != nil && !n.node.Present.Fails() {
			n.pod = n.node.Etcd
		}
		n.hostsVoter, n.voter = p.VoterOn(s.Node)
		p.nodes = append(p.nodes, n)
	}
	slices.SortFunc(p.nodes, func(a, b revisionNode) int { return cmp.Compare(a.Node, b.Node) })
}

// isCurrent: the node needs no installer pod (rule R13.4, L5). The pod that runs counts, whoever wrote its manifest. Without a pod
// the node status counts, unless the manifest is lost. A restored API server may know older revisions than the one that runs.
func (p *draft) isCurrent(n *revisionNode) bool {
	switch {
	case n.Target != 0:
		return false
	case n.pod.Revision > 0 && p.LatestRevision > 0:
		return n.pod.Revision >= p.LatestRevision
	default:
		return n.Current == p.LatestRevision && !n.lostManifest()
	}
}

// lostManifest: the node's kubelet works and has no etcd pod, and no voter answers there. While one does, only the mirror pod
// was deleted.
func (n *revisionNode) lostManifest() bool {
	return n.node.IsReady() && n.pod.Present.Fails() &&
		(n.hostsVoter.Fails() || n.hostsVoter.Holds() && n.voter.Health == facts.Unhealthy)
}

func (p *draft) judgeCreate() Permission {
	switch {
	case p.Single():
		return Permission{Allowed: true, Finding: reason.Finding{Reason: reason.SingleReplicaRollout}}
	case p.Topology == facts.TopologyUnknown:
		return Permission{Finding: reason.Finding{Reason: reason.TopologyUnknown}}
	case !p.MemberList.Holds():
		return Permission{Finding: reason.Finding{Reason: reason.MemberListUnknown}}
	case p.Contradiction != "":
		return Permission{Finding: reason.Finding{Reason: reason.FactsContradict, Subject: p.Contradiction}}
	}
	if repairs := p.repairs(); repairs != "" {
		return Permission{Allowed: true, Finding: reason.Finding{Reason: reason.RevisionRepairs, Subject: repairs}}
	}
	if m := facts.First(p.SortedMembers, func(m *facts.HostedMember) bool { return m.VoteUnconfirmed }); m != nil {
		return Permission{Finding: reason.Finding{Reason: reason.VoteUnconfirmed, Subject: m.Label()}}
	}
	if gate.NeedsAll(p.View) {
		return p.createWithAll()
	}
	if p.HealthyVoters-1 < facts.Quorum(p.Voters) {
		return Permission{Finding: reason.Finding{Reason: reason.WaitingForSpareVoter, Have: p.HealthyVoters, Need: facts.Quorum(p.Voters) + 1}}
	}
	return Permission{Allowed: true, Finding: reason.Finding{Reason: reason.RevisionMayBeCreated, Have: p.HealthyVoters, Need: p.Voters}}
}

func (p *draft) createWithAll() Permission {
	if p.HealthyVoters < p.Voters {
		return Permission{Finding: reason.Finding{Reason: reason.WaitingForAllVoters, Have: p.HealthyVoters, Need: p.Voters}}
	}
	return Permission{Allowed: true, Finding: reason.Finding{Reason: reason.RevisionMayBeCreated, Have: p.HealthyVoters, Need: p.Voters}}
}

// repairs names what a new revision would repair or supersede (rule R8.1): a control-plane node without a voter that
// waits for a pod, or whose etcd runs in no cluster of ours and has to start anew, or a voter's node that does not run the latest
// revision yet. Refusing then would make repair impossible (L3); what is already being rolled out is bounded by the installs' own
// gate.
func (p *draft) repairs() string {
	for _, node := range p.SortedNodes {
		if !node.ControlPlane || node.Unconfirmed || !node.Present.Holds() || !node.Etcd.Present.Fails() && !p.runsElsewhere(node) {
			continue
		}
		if hosts, _ := p.VoterOn(node.Name); hosts.Fails() {
			return string(node.Name)
		}
	}
	if p.LatestRevision <= 0 {
		return ""
	}
	for i := range p.nodes {
		n := &p.nodes[i]
		if n.hostsVoter.Holds() && !p.statusIsCurrent(n) {
			return string(n.Node)
		}
	}
	return ""
}

// runsElsewhere: etcd serves on the node, and no member is there. After a restore it may still be in the old cluster (rule R17.3).
func (p *draft) runsElsewhere(node *facts.Node) bool {
	hosts, _ := p.MemberOn(node.Name)
	return node.Etcd.ContainerReady.Holds() && hosts.Fails()
}

// judgeInstall says what one node may do about the latest revision now, apart from its turn and the budget (rule R8.2).
func (p *draft) judgeInstall(n *revisionNode) NodePermission {
	verdict := NodePermission{Node: n.Node, Answer: MustWait, Finding: gate.Held(p.View, gate.Install, n.Node)}
	switch subject := string(n.Node); {
	case verdict.Reason != "":
		// A hold replaces any other reason to wait, so that no Degraded timeout runs for an install that could not start anyway.
	case p.LatestRevision <= 0:
		verdict.Finding = reason.Finding{Reason: reason.RevisionUnknown, Subject: subject}
	case n.Target != 0 && n.Target != p.LatestRevision:
		verdict.Finding = reason.Finding{Reason: reason.InstallSuperseded, Subject: subject}
	case n.Unfit || n.node.KeysWithheld():
		// The others need not wait for it: nothing on it was touched.
		verdict.Finding = reason.Finding{Reason: reason.NodeUnfitForInstall, Subject: subject}
	default:
		if verdict.Permit, verdict.Finding = gate.AskNode(p.View, gate.Install, n.Node); verdict.Permit.Granted() {
			verdict.Answer = n.allowed()
		}
	}
	return verdict
}

// allowed is the answer to a node that need not wait.
func (n *revisionNode) allowed() Answer {
	switch {
	case n.hostsVoter.Fails():
		return MayStart
	case n.Target != 0:
		return MayGoOn
	default:
		return MayBeNext
	}
}

// plan turns the chosen node into the next step: drains are held back before the install starts (rule R8.2).
func (p *draft) plan(d *Decision, next *revisionNode) {
	// Once no install is in flight, a voter that does not answer yet, or whose guard is not Ready, already uses up what the budget
	// allows (rule R7.2).
	d.Hold = gate.InstallBeside(p.View, "")
	if next == nil {
		d.Finding = p.whyNone(d)
		return
	}
	if d.Finding = p.disagreement(next); d.Reason != "" {
		return
	}
	d.Next, d.Step = next.Node, Install
	d.Finding = reason.Finding{Reason: reason.InstallingRevision, Subject: string(next.Node), Have: p.LatestRevision}
	if p.Single() {
		return
	}
	d.Hold = next.Node
	if !p.BudgetClosed() {
		d.Step = CloseBudget
		d.Finding = reason.Finding{Reason: reason.WaitingForBudgetToClose, Subject: string(next.Node)}
	}
}

// disagreement says why a node must not get another etcd yet (rule R15.7); the zero Finding if it may get one. An image
// that is not known may be another one. A voter that is down waits too: the others can be compared without it.
func (p *draft) disagreement(n *revisionNode) (why reason.Finding) {
	switch {
	case n.SameEtcd.Holds() || p.VotersAgree.Holds() || p.Single():
	case p.VotersAgree.Fails():
		why = reason.Finding{Reason: reason.VotersDiffer, Subject: p.Deviation}
	default:
		why = reason.Finding{Reason: reason.WaitingForComparison, Subject: string(n.Node)}
	}
	return why
}

// precedence orders the nodes of voters that may go next: one whose voter is not healthy first, so that no second one goes down
// beside it, and the leader last (rules R8.2, R13.5, invariant I15). Nodes of equal precedence go by name.
func (p *draft) precedence(n *revisionNode) int {
	switch {
	case n.voter != nil && !n.voter.IsHealthy():
		return 0
	case n.voter != nil && n.voter.ID == p.Leader:
		return 2
	default:
		return 1
	}
}

func (p *draft) whyNone(d *Decision) reason.Finding {
	for _, permission := range d.Install {
		if permission.Answer == MustWait {
			return permission.Finding
		}
	}
	if d.Stable.Holds() && len(d.Install) == 0 {
		return reason.Finding{Reason: reason.RevisionsCurrent, Have: p.LatestRevision}
	}
	return reason.Finding{Reason: reason.WaitingForRevision, Have: p.LatestRevision}
}

// stable applies rule R8.4 to the node statuses. It ignores nodes that are lost for good (rule R6.8).
func (p *draft) stable() facts.Fact {
	if p.LatestRevision <= 0 || len(p.nodes) == 0 {
		return facts.Unknown
	}
	return facts.Known(!slices.ContainsFunc(p.nodes, func(n revisionNode) bool {
		return !p.statusIsCurrent(&n) && !p.lostForGood(&n)
	}))
}

// statusIsCurrent: the node status says that the node runs the latest revision and takes no other.
func (p *draft) statusIsCurrent(n *revisionNode) bool {
	return n.Current == p.LatestRevision && n.Target == 0
}

func (p *draft) lostForGood(n *revisionNode) bool {
	if n.node == nil {
		return false
	}
	machine, _ := p.MachineOfNode(n.node)
	return facts.LostForGood(machine, n.node)
}
