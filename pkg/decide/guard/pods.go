package guard

import (
	"cmp"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// lostVoteAfter is how long a voter on a cordoned node must have been unhealthy before its guard is deleted
// (rule R7.4).
const lostVoteAfter = 30 * time.Second

// judgePods gives each node with a guard or a member its verdict; while anything is in doubt it deletes none but those
// that block an upgrade (rule R7.5).
func (p *draft) judgePods() []Pod {
	doubt := p.doubt()
	certain := doubt.Reason == ""
	pods := make([]Pod, 0, len(p.nodes))
	for i := range p.nodes {
		n := &p.nodes[i]
		pod := p.judgePod(n)
		if n.outdated() && certain {
			pod = p.judgeRemake(n, pod)
		}
		if pod.Action == PodDelete && !certain && !p.blocksUpgrade(n, pod.Reason, doubt) {
			pod = Pod{Action: PodKeep, Refused: PodDelete, Finding: doubt}
		}
		pod.Node = n.name
		pod.Subject = cmp.Or(pod.Subject, string(n.name))
		pods = append(pods, pod)
	}
	return pods
}

// blocksUpgrade reports whether an upgrade and the deletion of a guard would wait for each other (rule R7.5).
func (p *draft) blocksUpgrade(n *guardedNode, deletion reason.Reason, doubt reason.Finding) bool {
	switch {
	case doubt.Reason != reason.WaitingForUpgrade || !p.VersionCurrent.Fails():
		return false
	case deletion == reason.GuardOfSpareVoter, deletion == reason.GuardOfLostVote && !finished(n.guard):
		// The other voters cannot restart until a half-broken host has been drained and repaired.
		_, cut := p.BrokenLinkOf(n.voter.ID)
		return cut || n.voter.Weak().Lasting() != ""
	case n.guard.Ready:
		return false
	case finished(n.guard):
		// The rollout needs a running guard beside each voter.
		return true
	case n.voter != nil:
		return false
	}
	// A missing voter cannot join beside its former guard. The new version is not reported while a node has an old pod of etcd.
	return p.Voters < p.Desired.Replicas || n.node != nil && 0 < n.node.Etcd.Revision && n.node.Etcd.Revision < p.LatestRevision
}

func (p *draft) judgePod(n *guardedNode) Pod {
	if !p.GuardList.Holds() || !p.MemberList.Holds() {
		return Pod{Action: PodKeep, Finding: reason.Finding{Reason: reason.GuardsUnknown}}
	}
	if n.guard == nil {
		return p.judgeCreate(n)
	}
	if n.guard.Deleting {
		return kept(reason.GuardDeleting)
	}
	switch open := gate.OpenPromotion(p.View, n.learner); {
	case n.voter != nil:
		return p.judgeVoterGuard(n)
	case open.Reason != "" && !n.wantsGuard() && !finished(n.guard):
		return Pod{Action: PodKeep, Refused: PodDelete, Finding: open}
	case n.learner == nil || !n.learnerStays:
		return deleted(reason.GuardStandsForNoMember)
	case n.cordoned():
		return deleted(reason.LearnerNodeCordoned)
	case finished(n.guard):
		// The learner is not promoted before a guard runs (rules R5.2, R7.1), and this one never will.
		return deleted(reason.GuardFinished)
	case n.guard.Outdated && !n.guard.Ready && open.Reason != "":
		return Pod{Action: PodKeep, Refused: PodDelete, Finding: open}
	case n.guard.Outdated && !n.guard.Ready:
		// It may probe an address that its host has left, and the promotion waits for a Ready guard (rule R5.2).
		return deleted(reason.GuardOutdated)
	default:
		return kept(reason.GuardInPlace)
	}
}

// judgeCreate: rule R7.1, a guard for every vote, and for a learner before its first vote, but none on a cordoned node.
func (p *draft) judgeCreate(n *guardedNode) Pod {
	refused := func(why reason.Reason) Pod {
		return Pod{Action: PodNone, Refused: PodCreate, Finding: reason.Finding{Reason: why}}
	}
	switch {
	case n.voter == nil && (n.learner == nil || !n.learnerStays):
		return Pod{Action: PodNone, Finding: reason.Finding{Reason: reason.NodeNeedsNoGuard}}
	case n.node == nil || !n.node.Present.Holds():
		return refused(reason.NodeMissing)
	case n.cordoned():
		return refused(reason.GuardWaitsForUncordon)
	case p.Budget.Present == facts.Unknown:
		// Once Ready, it could let a drain pass that a budget nobody can raise now should hold (invariant I4).
		return Pod{Action: PodKeep, Refused: PodCreate, Finding: reason.Finding{Reason: reason.BudgetUnknown}}
	}
	return Pod{Action: PodCreate, Finding: reason.Finding{Reason: reason.CreatingGuard}}
}

// judgeVoterGuard applies rule R7.4. It deletes the guard of a lost voter on a cordoned node, so that the drain there can end. The
// budget counts that guard as one without a voter, and would never allow its eviction. A finished or outdated guard is replaced,
// but only on a node that is known not to be cordoned: elsewhere no new guard would be created.
func (p *draft) judgeVoterGuard(n *guardedNode) Pod {
	lost := n.voter.Health == facts.Unhealthy && n.voter.UnhealthyFor >= lostVoteAfter
	switch {
	case n.cordoned() && lost:
		return p.letDrainPass(n, reason.GuardOfLostVote)
	case n.cordoned() && p.onlyGateHolds(n):
		return p.letDrainPass(n, reason.GuardOfSpareVoter)
	case !finished(n.guard) && !n.guard.Outdated:
		return kept(reason.GuardInPlace)
	case n.cordoned():
		return notRemade(reason.GuardWaitsForUncordon)
	case n.node == nil || !n.node.Present.Holds():
		return notRemade(reason.NodeMissing)
	case finished(n.guard):
		return deleted(reason.GuardFinished)
	default:
		return deleted(reason.GuardOutdated)
	}
}

// finished: the pod has ended and will not run again.
func finished(guard *facts.Guard) bool {
	return guard.Phase != facts.PodPending && guard.Phase != facts.PodRunning
}

// onlyGateHolds reports whether the budget would let a node be drained, were it not closed for the sake of another voter
// that the gate cannot spare. The API server must have seen that budget, so that no other drain passes at the same time.
func (p *draft) onlyGateHolds(n *guardedNode) bool {
	others := p.readyGuards()
	if n.guard.Ready {
		others--
	}
	return len(p.needed) > 0 && gate.SparesOne(p.Voters) && n.voter.IsHealthy() && !finished(n.guard) &&
		!p.released && p.Planned() == "" && p.plannedRemake == "" && others >= p.minAvailable(false) &&
		p.Budget.Observed && p.Budget.DisruptionsAllowed == 0 && p.Budget.MinAvailable >= p.minAvailable(true)
}

// letDrainPass deletes the guard of a voter on a cordoned node, if the gate permits that node's drain (rule R7.4).
func (p *draft) letDrainPass(n *guardedNode, why reason.Reason) Pod {
	permit, no := gate.Ask(p.View, gate.Drain, n.voter)
	if !permit.Granted() {
		return Pod{Action: PodKeep, Refused: PodDelete, Finding: no}
	}
	p.released = true
	return Pod{Action: PodDelete, Permit: permit, Finding: reason.Finding{Reason: why}}
}

// judgeRemake decides whether a guard may be replaced now (rule R7.4). While a guard is away, its node could be drained unnoticed.
// So guards are replaced one at a time, never during an install, and only once no drain can begin. A Ready guard is replaced only
// while the others are Ready.
func (p *draft) judgeRemake(n *guardedNode, pod Pod) Pod {
	verdict := notRemade(reason.GuardRemakeWaits)
	switch other, away := p.missesGuard(n); {
	case p.plannedRemake != "" || p.Planned() != "":
		verdict.Other = string(p.Planned())
	case away:
		verdict.Other = string(other)
	case p.released:
	default:
		permit, no := gate.Ask(p.View, gate.NewGuard, n.voter)
		if permit.Granted() || p.mayBeRefusedInError(n, no) {
			p.plannedRemake = n.name
		}
		switch {
		case !permit.Granted():
			verdict.Finding = no
		case p.BudgetClosed():
			pod.Permit = permit
			return pod
		}
	}
	if pod.Action != PodDelete {
		return pod
	}
	return verdict
}

// mayBeRefusedInError reports whether the gate might permit a new guard if more were known. The budget closes for it then: what
// is not known lets no drain pass that would otherwise wait (invariant I4).
func (p *draft) mayBeRefusedInError(n *guardedNode, no reason.Finding) bool {
	possible := facts.Count(p.nodes, func(other guardedNode) bool {
		return other.voter != nil && other.voter != n.voter && other.voter.CountsAs() != facts.Unhealthy
	})
	return no.Reason == reason.WaitingForOtherVoters && possible >= no.Need ||
		no.Reason == reason.PeerLinkUnknown || no.Reason == reason.OpenCallsUnknown || no.Reason == reason.VoteUnconfirmed
}

// missesGuard returns another voter's node whose guard is away, or not Ready while that of n is.
func (p *draft) missesGuard(n *guardedNode) (facts.NodeName, bool) {
	for i := range p.nodes {
		other := &p.nodes[i]
		if other == n || other.voter == nil {
			continue
		}
		away := other.guard == nil || other.guard.Deleting
		if away || (n.guard.Ready && !other.guard.Ready) {
			return other.name, true
		}
	}
	return "", false
}

func kept(why reason.Reason) Pod {
	return Pod{Action: PodKeep, Finding: reason.Finding{Reason: why}}
}

func notRemade(why reason.Reason) Pod {
	return Pod{Action: PodKeep, Refused: PodDelete, Finding: reason.Finding{Reason: why}}
}

func deleted(why reason.Reason) Pod {
	return Pod{Action: PodDelete, Finding: reason.Finding{Reason: why}}
}
