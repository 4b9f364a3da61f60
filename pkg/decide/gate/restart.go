package gate

import (
	"cmp"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// holdYieldsAfter is how long a voter must have been unhealthy before its repair overrides a hold (rule R20.3).
const holdYieldsAfter = 3 * time.Minute

// mayRestart judges an install or a new address (rules R8.2, R5.5). One that has begun is judged again, until the kubelet
// has replaced the pod.
func (q *question) mayRestart() (bool, reason.Finding) {
	if held := Held(q.View, q.purpose, q.node); held.Reason != "" {
		return false, held
	}
	status := q.nodeStatus()
	hostsVoter, _ := q.VoterOn(q.node)
	allowed, why := q.isRestartSafe(hostsVoter, status)
	away := q.Member(q.Defragmenting)
	if away != nil && !hostsVoter.Fails() && status.Target == 0 && (allowed || why.Other == away.Label()) {
		return false, reason.Finding{Reason: reason.WaitingForDefragmentation, Subject: "node " + string(q.node), Other: away.Label()}
	}
	return allowed, why
}

func (q *question) nodeStatus() *facts.NodeStatus {
	return cmp.Or(q.StatusOf(q.node), &facts.NodeStatus{})
}

// isRestartSafe allows one restart at a time, and only while the other voters keep quorum (invariants I11, I15).
func (q *question) isRestartSafe(hostsVoter facts.Fact, status *facts.NodeStatus) (bool, reason.Finding) {
	node := q.Node(q.node)
	switch {
	case q.Single() && (len(q.NodeStatuses) == 1 || q.NodeList.Holds()):
		// A single voter has no peers to protect.
		return true, q.aboutNode(reason.SingleReplicaRollout)
	case status.Target != 0 && podOn(node).Revision == status.Target && !hostsVoter.Fails() && !node.Lost():
		// The kubelet has replaced the pod, so there is nothing left to take back.
		return true, q.aboutNode(reason.InstallInFlight)
	case !node.IsReady():
		return false, q.aboutNode(reason.InstallWaitsForNode)
	case q.Topology == facts.TopologyUnknown:
		return false, q.aboutNode(reason.TopologyUnknown)
	case hostsVoter.Fails():
		_, learner := q.MemberOn(q.node)
		refusal := OpenPromotion(q.View, learner)
		return refusal.Reason == "", cmp.Or(refusal, q.aboutNode(reason.NodeHostsNoVoter))
	case !hostsVoter.Holds():
		return false, q.aboutNode(reason.HostedVoterUnknown)
	case status.Target == 0 && !status.ManifestHeldUntil.IsZero():
		// An administrator may be about to move the data directory too (rule R13.4).
		until := status.ManifestHeldUntil.UTC().Format(time.RFC3339)
		return false, withCounts(withOther(q.aboutNode(reason.ManifestMovedAway), until), status.Current, 0)
	}
	if busy := InstallBeside(q.View, q.node); busy != "" {
		return false, withOther(q.aboutNode(reason.WaitingForOtherInstall), string(busy))
	}
	if q.subject.IsDown() && !q.mayVoteAfterElection() {
		return true, q.aboutNode(reason.VoterIsDownAnyway)
	}
	if refusal := q.checkServingRestart(); refusal.Reason != "" {
		return false, refusal
	}
	return true, q.aboutNode(reason.OthersKeepQuorum)
}

func (q *question) checkServingRestart() reason.Finding {
	if busy := otherVoterNode(q.View, q.node, isRestarting); busy != "" {
		return withOther(q.aboutNode(reason.WaitingForOtherInstall), string(busy))
	}
	if q.isGrowingBack() {
		return withCounts(q.aboutNode(reason.InstallWaitsForGrowth), q.Voters, 0)
	}
	if NeedsAll(q.View) {
		if q.HealthyVoters < q.Voters {
			return withCounts(q.aboutNode(reason.WaitingForAllVoters), q.HealthyVoters, q.Voters)
		}
		return q.checkRemainingIfQuorum(q.otherVoters(isHealthy))
	}
	// The API server decides the eviction of an unready guard from the PodDisruptionBudget's status, which may be stale.
	// Trust it only if it allows no eviction, as when an install begins, and no guard has gone since.
	budgetMayBeStale := len(q.Guards) < q.Voters || q.nodeStatus().InFlight() && !q.BudgetClosed()
	staying, missing := q.otherVoters(func(m *facts.HostedMember) bool {
		// If a host does not answer the operator, only its guard shows a weak member. Such hosts may still restart beside
		// each other, which cures helper containers that hang.
		mayBeWeak := m.Disk.Unreadable && (q.Guarded(q.node) || !q.subject.Disk.Unreadable)
		return q.staysUp(m) && (q.Guarded(m.NodeName) || !budgetMayBeStale && !mayBeWeak)
	})
	switch need := facts.Quorum(q.Voters); {
	case len(staying) >= need:
		return q.checkRemainingVoters(staying)
	case missing == nil:
		return withCounts(q.aboutNode(reason.WaitingForOtherVoters), len(staying), need)
	default:
		return withCounts(withOther(q.aboutNode(reason.InstallWaitsForVoter), missing.Label()), len(staying), need)
	}
}

// checkRemainingIfQuorum checks links, strength and open calls if enough voters stay. The caller handles too few voters.
func (q *question) checkRemainingIfQuorum(staying members, _ *facts.HostedMember) reason.Finding {
	if len(staying) < facts.Quorum(q.Voters) {
		return reason.Finding{}
	}
	return q.checkRemainingVoters(staying)
}

// staysUp reports whether a voter is healthy, and nothing can take it away while the PodDisruptionBudget allows no
// eviction.
func (q *question) staysUp(m *facts.HostedMember) bool {
	return q.StaysUp(m) && !isMachineReleased(m.Machine) && m.ID != q.Defragmenting
}

// isMachineReleased reports whether a Machine is deleting and nothing of etcd's holds it: its hook is gone or somebody else's
// (rule R4.2), or the Machine API ignores it (rule R4.7).
func isMachineReleased(machine *facts.Machine) bool {
	if machine == nil || !machine.Deleting {
		return false
	}
	return machine.Hook != facts.HookPresent || machine.NodeRef == "" || machine.ExcludedFromDrain
}

// NeedsAll reports whether restarts go on although they cost quorum: with two nodes, or the unsafe override. Every
// voter must be healthy then (rule R8.2).
func NeedsAll(v *facts.View) bool { return v.Topology == facts.DualReplica || v.UnsafeNonHA }

// isGrowingBack reports whether the cluster has too few voters to spare one, and is meant to have more, as after a restore.
// OpenShift's recovery procedures set the unsafe override at that very time, so it must not allow a restart then.
func (q *question) isGrowingBack() bool {
	return q.UnsafeNonHA && q.Topology != facts.DualReplica && !q.BootstrapComplete.Fails() &&
		!SparesOne(q.Voters) && (!q.Desired.Known() || q.Voters < q.Desired.Replicas)
}

// InstallBeside returns the first other node that may host a voter, and has a target revision or an installer pod that
// may still do its work (invariant I15); "" if there is none.
func InstallBeside(v *facts.View, name facts.NodeName) facts.NodeName {
	return otherVoterNode(v, name, func(status *facts.NodeStatus, _ *facts.Node) bool { return status.InFlight() })
}

// isRestarting reports whether a node runs an etcd pod that is not Ready, of another revision than its status names. That
// happens when an install is cancelled after it has written the manifest; the voter is still away (invariant I15).
func isRestarting(status *facts.NodeStatus, node *facts.Node) bool {
	pod := podOn(node)
	return pod.Revision != status.Current && !pod.Ready.Holds() && !pod.Present.Fails()
}

// otherVoterNode returns the first node, by name, that may host a voter and matches. It skips a lost node, whose voter
// counts as down.
func otherVoterNode(v *facts.View, name facts.NodeName, matches func(*facts.NodeStatus, *facts.Node) bool) (first facts.NodeName) {
	for i := range v.NodeStatuses {
		status := &v.NodeStatuses[i]
		node := v.Node(status.Node)
		if status.Node == name || first != "" && first < status.Node || node.Lost() || !matches(status, node) {
			continue
		}
		if hostsVoter, _ := v.VoterOn(status.Node); !hostsVoter.Fails() {
			first = status.Node
		}
	}
	return first
}

// podOn returns what is known of the etcd pod on a node.
func podOn(node *facts.Node) *facts.EtcdPod {
	if node == nil || node.Present.Fails() {
		return &facts.EtcdPod{}
	}
	return &node.Etcd
}

// Held returns the administrator's hold that delays a restart on a node; the zero Finding for none (rule R20.2).
func Held(v *facts.View, purpose Purpose, name facts.NodeName) reason.Finding {
	hold := v.HoldOn(name)
	if hold == nil || overridesHold(v, purpose, name, hold) {
		return reason.Finding{}
	}
	return reason.Finding{Reason: reason.InstallHeld, Subject: string(name), Other: hold.Label()}
}

// overridesHold reports whether a restart is not a voluntary disruption (rule R20.3).
func overridesHold(v *facts.View, purpose Purpose, name facts.NodeName, hold *facts.Hold) bool {
	hostsVoter, voter := v.VoterOn(name)
	status, node := v.StatusOf(name), v.Node(name)
	switch {
	case status != nil && status.Target != 0:
		// The manifest may have been replaced already, so the safest end of this install is to finish it.
		return true
	case hostsVoter.Fails() || v.BootstrapComplete.Fails() || purpose == Install && v.RotationOverridesHold:
		return true
	case purpose == NewAddress && v.Single():
		// Without peers, nothing can show for how long the member has been out of reach.
		return v.HealthyVoters == 0
	case !hostsVoter.Holds() || !node.IsReady() || voter.Health != facts.Unhealthy || voter.UnhealthyFor < holdYieldsAfter:
		return false
	case purpose == NewAddress:
		return true
	}
	// The install may repair the voter. But whoever holds a Node and removes its manifest has stopped etcd on purpose.
	stoppedOnPurpose := hold.On != "" && !node.Etcd.Present.Holds()
	return voter.IsDown() && (!stoppedOnPurpose || v.HealthyVoters < max(v.Voters-1, facts.Quorum(v.Voters)))
}

// checkDefragmentation is stricter than quorum needs, because a defragmentation can wait: every voter must be up and stay
// up (rule R18.1).
func (q *question) checkDefragmentation() reason.Finding {
	if !SparesOne(q.Voters) {
		return reason.Finding{Reason: reason.DefragmentedAtStart}
	}
	if hold := q.HoldOn(q.node); hold != nil {
		return withOther(q.aboutMember(reason.DefragmentationHeld), hold.Label())
	}
	for _, m := range q.SortedMembers {
		if !m.Learner && !q.staysUp(m) {
			return withOther(q.aboutMember(reason.DefragmentationWaitsForVoter), m.Label())
		}
	}
	if busy := InstallBeside(q.View, ""); busy != "" {
		return withOther(q.aboutMember(reason.DefragmentationWaits), "node "+string(busy)+" is installing a revision")
	}
	staying, _ := q.otherVoters(q.staysUp)
	return cmp.Or(checkNoOtherCall(q.View, q.subject, facts.CallDefragment), q.checkRemainingVoters(staying))
}
