package rollout

import (
	"cmp"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Decide returns whether a revision may be created now, and what each node may do about the latest one (rules R8 and R13.4).
//
//	R8.1  Creating asks that the cluster could lose a voter, unless it repairs or supersedes.
//	R8.2  A node without a voter installs at any time. Those with one go one after the other: the other voters keep quorum,
//	      and drains are held back first. An install that has begun is judged like one that is to begin.
//	R8.4  Stable is a report.
//	R15.7 No voter's node gets another etcd before the voters were compared.
func Decide(s facts.Snapshot) Decision { return DecideView(facts.NewView(&s)) }

// DecideView is Decide for a Snapshot whose View exists already. It keeps and changes nothing of v.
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
		permission := p.judgeInstallOrHold(n)
		d.Install = append(d.Install, permission)
		if permission.Answer == MayBeNext && (next == nil || p.precedence(n) < p.precedence(next)) {
			next = n
		}
	}
	p.plan(&d, next)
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
		n.hostsVoter, n.voter = p.voterOn(s.Node)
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
	return n.isReady() && n.pod.Present.Fails() &&
		(n.hostsVoter.Fails() || n.hostsVoter.Holds() && n.voter.Health == facts.Unhealthy)
}

// isReady: the node is known to be there, and its kubelet works (rule R13.4).
func (n *revisionNode) isReady() bool {
	return n.node != nil && n.node.Present.Holds() && n.node.Ready.Holds()
}

// landed: the kubelet has replaced the etcd pod by that of the target revision. There is nothing left to take back.
func (n *revisionNode) landed() bool { return n.Target != 0 && n.pod.Revision == n.Target }

// voterOn reports whether a node hosts a voter: known only from a member list that was read, with every voter's node known
// (invariant I4).
func (p *draft) voterOn(name facts.NodeName) (facts.Fact, *facts.HostedMember) {
	return p.memberOn(name, false)
}

// memberOn is voterOn, or the same for all members.
func (p *draft) memberOn(name facts.NodeName, learners bool) (facts.Fact, *facts.HostedMember) {
	if !p.MemberList.Holds() || p.Contradiction != "" {
		return facts.Unknown, nil
	}
	hosts := facts.False
	for _, m := range p.SortedMembers {
		switch {
		case m.Learner && !learners:
		case m.NodeName == name:
			return facts.True, m
		case bootstrapsElsewhere(m, p.Node(name)):
		case m.NodeName == "" && (m.State != facts.OwnerNone || !m.AddressClaimed.Fails()):
			hosts = facts.Unknown
		}
	}
	return hosts, nil
}

// bootstrapsElsewhere: the installer's temporary voter is not on a node that has other addresses. Whether any Machine has its
// address may become known only after the first of these nodes has an etcd pod, so that must not be waited for.
func bootstrapsElsewhere(m *facts.HostedMember, node *facts.Node) bool {
	return m.Name == facts.BootstrapMember && len(m.PeerAddresses) > 0 &&
		node != nil && node.Present.Holds() && len(node.Addresses) > 0 && !node.AddressUnreadable && !facts.Share(node.Addresses, m.PeerAddresses)
}

// singleReplica: a single voter has no peers to protect, so it installs at once (rule R8.2).
func (p *draft) singleReplica() bool { return p.Single() }

// needsAll: with two voters no one can be spared, and the unsafe override asks for no quorum; then every voter must be
// healthy and nothing else in flight (rule R8.2).
func (p *draft) needsAll() bool { return p.Topology == facts.DualReplica || p.UnsafeNonHA }

// growsBack: the cluster has too few voters to spare one, and is meant to have more, as after a restore. OpenShift's recovery
// procedures set the unsafe override at that very time, so it must not allow a restart then (rule R8.2). A cluster that is
// still being installed has nothing to grow back to.
func (p *draft) growsBack() bool {
	return p.UnsafeNonHA && p.Topology != facts.DualReplica && !p.BootstrapComplete.Fails() &&
		p.Voters-1 < facts.Quorum(p.Voters) && (!p.Desired.Known() || p.Voters < p.Desired.Replicas)
}

func (p *draft) judgeCreate() Permission {
	switch {
	case p.singleReplica():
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
	if p.needsAll() {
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
		if !node.ControlPlane || !node.Present.Holds() || !node.Etcd.Present.Fails() && !p.runsElsewhere(node) {
			continue
		}
		if hosts, _ := p.voterOn(node.Name); hosts.Fails() {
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
	hosts, _ := p.memberOn(node.Name, true)
	return node.Etcd.ContainerReady.Holds() && hosts.Fails()
}

// judgeInstall says what one node may do about the latest revision now, apart from its turn and the budget (rule R8.2). A node
// that has the target is judged as if it had none. It keeps invariant I11: a voter restarts only while the others are a quorum
// without it.
func (p *draft) judgeInstall(n *revisionNode) NodePermission {
	no := func(why reason.Reason, other string) NodePermission {
		return NodePermission{Node: n.Node, Answer: MustWait, Finding: reason.Finding{Reason: why, Subject: string(n.Node), Other: other}}
	}
	yes := func(why reason.Reason) NodePermission {
		return NodePermission{Node: n.Node, Answer: n.allowed(), Finding: reason.Finding{Reason: why, Subject: string(n.Node)}}
	}
	switch {
	case p.LatestRevision <= 0:
		return no(reason.RevisionUnknown, "")
	case n.Target != 0 && n.Target != p.LatestRevision:
		return no(reason.InstallSuperseded, "")
	case n.Unfit:
		// The others need not wait for it: nothing on it was touched.
		return no(reason.NodeUnfitForInstall, "")
	case p.singleReplica() && (len(p.nodes) == 1 || p.NodeList.Holds()):
		return yes(reason.SingleReplicaRollout)
	case n.landed() && !n.hostsVoter.Fails() && !n.node.Lost():
		return yes(reason.InstallInFlight)
	case !n.isReady():
		return no(reason.InstallWaitsForNode, "")
	case p.Topology == facts.TopologyUnknown:
		return no(reason.TopologyUnknown, "")
	case n.hostsVoter.Fails():
		return yes(reason.NodeHostsNoVoter)
	case !n.hostsVoter.Holds():
		return no(reason.HostedVoterUnknown, "")
	case n.Target == 0 && !n.ManifestHeldUntil.IsZero():
		// An administrator may be about to move the data directory too (rule R13.4).
		verdict := no(reason.ManifestMovedAway, n.ManifestHeldUntil.UTC().Format(time.RFC3339))
		verdict.Have = n.Current
		return verdict
	}
	if busy := p.otherVoterNode(n.Node, (*revisionNode).installs); busy != "" {
		return no(reason.WaitingForOtherInstall, string(busy))
	}
	if n.isDown() {
		return yes(reason.VoterIsDownAnyway)
	}
	if busy := p.otherVoterNode(n.Node, (*revisionNode).restarts); busy != "" {
		return no(reason.WaitingForOtherInstall, string(busy))
	}
	if p.growsBack() {
		verdict := no(reason.InstallWaitsForGrowth, "")
		verdict.Have = p.Voters
		return verdict
	}
	if p.needsAll() {
		if p.HealthyVoters < p.Voters {
			verdict := no(reason.WaitingForAllVoters, "")
			verdict.Have, verdict.Need = p.HealthyVoters, p.Voters
			return verdict
		}
		return yes(reason.OthersKeepQuorum)
	}
	if others, missing := p.survivors(n.Node); others < facts.Quorum(p.Voters) {
		verdict := no(reason.InstallWaitsForVoter, missing)
		if missing == "" {
			verdict.Reason = reason.WaitingForOtherVoters
		}
		verdict.Have, verdict.Need = others, facts.Quorum(p.Voters)
		return verdict
	}
	return yes(reason.OthersKeepQuorum)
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

// isDown: the node's voter is down for certain. A probe that failed alone may be the operator's own trouble, and then the
// restart would cost a vote.
func (n *revisionNode) isDown() bool {
	return n.voter.Health == facts.Unhealthy && n.voter.DownBesidesProbe(n.node)
}

// otherVoterNode returns the first other node that hosts a voter, or may host one, and of which something is so. Nobody waits
// for a node that is lost: its voter counts as down.
func (p *draft) otherVoterNode(name facts.NodeName, is func(*revisionNode) bool) facts.NodeName {
	for i := range p.nodes {
		n := &p.nodes[i]
		if n.Node != name && !n.hostsVoter.Fails() && !n.node.Lost() && is(n) {
			return n.Node
		}
	}
	return ""
}

// installs: the node has a target, or an installer pod that may still do its work, also if it was deleted (invariant I15).
func (n *revisionNode) installs() bool { return n.InFlight() }

// restarts: the etcd pod is of another revision than the last that was Ready there. So an install was taken back too late, and
// keeps the voter away (invariant I15).
func (n *revisionNode) restarts() bool {
	return n.pod.Revision != n.Current && !n.pod.Ready.Holds() && !n.pod.Present.Fails()
}

// survivors counts the healthy voters on other nodes that will stay up meanwhile: Ready, not cordoned, their Machine not
// free to go (rules R8.2, R4.7), and their guard in place: without it, a drain of that node would not ask the closed
// budget (invariant I11). It names the first that is missing.
func (p *draft) survivors(except facts.NodeName) (count int, missing string) {
	for _, m := range p.SortedMembers {
		switch {
		case m.Learner || m.NodeName == except:
		case p.StaysUp(m) && !freeToGo(m.Machine):
			count++
		case missing == "":
			missing = m.Label()
		}
	}
	return count, missing
}

// freeToGo: the Machine is deleting and nothing of etcd's holds it, since its hook is gone or somebody else's (rule R4.2), or
// the Machine API ignores it.
func freeToGo(machine *facts.Machine) bool {
	if machine == nil || !machine.Deleting {
		return false
	}
	return machine.Hook != facts.HookPresent || machine.NodeRef == "" || machine.ExcludedFromDrain
}

// plan turns the chosen node into the next step: drains are held back before the install starts (rule R8.2), and none starts
// beside a defragmentation (rule R18.2).
func (p *draft) plan(d *Decision, next *revisionNode) {
	// Once no install is in flight, a voter that does not answer yet, or whose guard is not Ready, already uses up what the budget
	// allows (rule R7.2).
	d.Hold = p.otherVoterNode("", (*revisionNode).installs)
	if next == nil {
		d.Finding = p.whyNone(d)
		return
	}
	if m := p.Member(p.Defragmenting); m != nil {
		d.Finding = reason.Finding{Reason: reason.WaitingForDefragmentation, Subject: "node " + string(next.Node), Other: m.Label()}
		return
	}
	if d.Finding = p.disagreement(next); d.Reason != "" {
		return
	}
	d.Next, d.Step = next.Node, Install
	d.Finding = reason.Finding{Reason: reason.InstallingRevision, Subject: string(next.Node), Have: p.LatestRevision}
	if p.singleReplica() {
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
	case n.SameEtcd.Holds() || p.VotersAgree.Holds() || p.singleReplica():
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
	for i := range p.nodes {
		n := &p.nodes[i]
		if !p.statusIsCurrent(n) && !p.lostForGood(n) {
			return facts.False
		}
	}
	return facts.True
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
