package guard

import (
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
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
		if pod.Action == PodDelete && !certain && !p.blocksUpgrade(n, doubt) {
			pod = Pod{Action: PodKeep, Refused: PodDelete, Finding: doubt}
		}
		pod.Node = n.name
		if pod.Subject == "" {
			pod.Subject = string(n.name)
		}
		pods = append(pods, pod)
	}
	return pods
}

// blocksUpgrade reports whether an upgrade and an unready guard would wait for each other (rule R7.5).
func (p *draft) blocksUpgrade(n *guardedNode, doubt reason.Finding) bool {
	switch {
	case doubt.Reason != reason.WaitingForUpgrade || !p.VersionCurrent.Fails() || n.guard.Ready:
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
	switch {
	case n.voter != nil:
		return p.judgeVoterGuard(n)
	case n.learner == nil || !n.learnerStays:
		return deleted(reason.GuardStandsForNoMember)
	case n.cordoned():
		return deleted(reason.LearnerNodeCordoned)
	case finished(n.guard):
		// The learner is not promoted before a guard runs (rules R5.2, R7.1), and this one never will.
		return deleted(reason.GuardFinished)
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
		return p.judgeLostVote(n)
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

// judgeLostVote: deleting the guard lets the drain of its node pass, so the other votes must be a quorum that drains cannot
// touch; the operator's own probe may have failed alone (invariant I10).
func (p *draft) judgeLostVote(n *guardedNode) Pod {
	others := 0
	for i := range p.nodes {
		other := &p.nodes[i]
		if other != n && other.name != p.planned() && other.voter != nil && other.voter.IsHealthy() && other.guard != nil && other.guard.Ready && !other.guard.Deleting {
			others++
		}
	}
	if need := facts.Quorum(p.Voters); others < need {
		return Pod{Action: PodKeep, Refused: PodDelete, Finding: reason.Finding{Reason: reason.WaitingForOtherVoters, Have: others, Need: need}}
	}
	return deleted(reason.GuardOfLostVote)
}

// judgeRemake decides whether a guard may be replaced now (rule R7.4). While a guard is away, its node could be drained unnoticed.
// So guards are replaced one at a time, never during an install, and only once no drain can begin. A Ready guard is replaced only
// while the others are Ready. The other voters must be a quorum, if the topology can spare a voter at all.
func (p *draft) judgeRemake(n *guardedNode, pod Pod) Pod {
	verdict := notRemade(reason.GuardRemakeWaits)
	healthy, possible := p.votesBeside(n)
	need := facts.Quorum(p.Voters)
	if p.Topology == facts.DualReplica || p.UnsafeNonHA {
		need = 0
	}
	switch other, away := p.missesGuard(n); {
	case p.plannedRemake != "" || p.planned() != "":
		verdict.Other = string(p.planned())
	case away:
		verdict.Other = string(other)
	default:
		if possible >= need {
			p.plannedRemake = n.name
		}
		switch {
		case healthy < need:
			verdict.Reason, verdict.Have, verdict.Need = reason.WaitingForOtherVoters, healthy, need
		case p.BudgetClosed():
			return pod
		}
	}
	if pod.Action != PodDelete {
		return pod
	}
	return verdict
}

// votesBeside counts the voters on other nodes that are healthy, and those that may be: what is not known lets no drain pass
// that would otherwise wait (invariant I4).
func (p *draft) votesBeside(n *guardedNode) (healthy, possible int) {
	for i := range p.nodes {
		m := p.nodes[i].voter
		if &p.nodes[i] == n || m == nil {
			continue
		}
		if m.IsHealthy() {
			healthy++
		}
		if m.CountsAs() != facts.Unhealthy {
			possible++
		}
	}
	return healthy, possible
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
