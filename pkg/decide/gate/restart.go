package gate

import (
	"cmp"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// holdYieldsAfter is how long a voter must have been unhealthy before its repair overrides a hold (rule R20.3).
const holdYieldsAfter = 3 * time.Minute

// restart judges an install or a new address (rules R8.2, R5.5). One that has begun is judged like one that has not.
func (q *question) restart() (bool, reason.Finding) {
	if held := Held(q.View, q.purpose, q.node); held.Reason != "" {
		return false, held
	}
	status := q.status()
	hosts, _ := q.VoterOn(q.node)
	yes, why := q.judgeRestart(hosts, status)
	away := q.Member(q.Defragmenting)
	if away != nil && !hosts.Fails() && status.Target == 0 && (yes || why.Other == away.Label()) {
		return false, reason.Finding{Reason: reason.WaitingForDefragmentation, Subject: "node " + string(q.node), Other: away.Label()}
	}
	return yes, why
}

func (q *question) status() *facts.NodeStatus {
	return cmp.Or(q.StatusOf(q.node), &facts.NodeStatus{})
}

// judgeRestart keeps invariants I11 and I15.
func (q *question) judgeRestart(hosts facts.Fact, status *facts.NodeStatus) (bool, reason.Finding) {
	node := q.Node(q.node)
	switch {
	case q.Single() && (len(q.NodeStatuses) == 1 || q.NodeList.Holds()):
		// A single voter has no peers to protect.
		return true, q.aboutNode(reason.SingleReplicaRollout)
	case status.Target != 0 && podOn(node).Revision == status.Target && !hosts.Fails() && !node.Lost():
		// The kubelet has replaced the pod, so there is nothing left to take back.
		return true, q.aboutNode(reason.InstallInFlight)
	case !node.IsReady():
		return false, q.aboutNode(reason.InstallWaitsForNode)
	case q.Topology == facts.TopologyUnknown:
		return false, q.aboutNode(reason.TopologyUnknown)
	case hosts.Fails():
		_, learner := q.MemberOn(q.node)
		no := OpenPromotion(q.View, learner)
		return no.Reason == "", cmp.Or(no, q.aboutNode(reason.NodeHostsNoVoter))
	case !hosts.Holds():
		return false, q.aboutNode(reason.HostedVoterUnknown)
	case status.Target == 0 && !status.ManifestHeldUntil.IsZero():
		// An administrator may be about to move the data directory too (rule R13.4).
		until := status.ManifestHeldUntil.UTC().Format(time.RFC3339)
		return false, counting(with(q.aboutNode(reason.ManifestMovedAway), until), status.Current, 0)
	}
	if busy := InstallBeside(q.View, q.node); busy != "" {
		return false, with(q.aboutNode(reason.WaitingForOtherInstall), string(busy))
	}
	if q.subject.IsDown() && !q.missesOnlyLeader() {
		return true, q.aboutNode(reason.VoterIsDownAnyway)
	}
	if no := q.restartOfServingVoter(); no.Reason != "" {
		return false, no
	}
	return true, q.aboutNode(reason.OthersKeepQuorum)
}

func (q *question) restartOfServingVoter() reason.Finding {
	if busy := otherVoterNode(q.View, q.node, restarts); busy != "" {
		return with(q.aboutNode(reason.WaitingForOtherInstall), string(busy))
	}
	if q.growsBack() {
		return counting(q.aboutNode(reason.InstallWaitsForGrowth), q.Voters, 0)
	}
	if NeedsAll(q.View) {
		if q.HealthyVoters < q.Voters {
			return counting(q.aboutNode(reason.WaitingForAllVoters), q.HealthyVoters, q.Voters)
		}
		return q.withoutIfEnough(q.others(healthy))
	}
	// The API server judges a guard that is not Ready by its last count. That count allows no eviction only if the budget
	// is closed, as it is when an install begins, and no guard has gone since.
	unsure := len(q.Guards) < q.Voters || q.status().InFlight() && !q.BudgetClosed()
	staying, missing := q.others(func(m *facts.HostedMember) bool {
		// If a host does not answer the operator, only its guard shows a weak member. Such hosts may still restart beside
		// each other, which cures helper containers that hang.
		mayBeWeak := m.Disk.Unreadable && (q.Guarded(q.node) || !q.subject.Disk.Unreadable)
		return q.staysUp(m) && (q.Guarded(m.NodeName) || !unsure && !mayBeWeak)
	})
	switch need := facts.Quorum(q.Voters); {
	case len(staying) >= need:
		return q.without(staying)
	case missing == nil:
		return counting(q.aboutNode(reason.WaitingForOtherVoters), len(staying), need)
	default:
		return counting(with(q.aboutNode(reason.InstallWaitsForVoter), missing.Label()), len(staying), need)
	}
}

// withoutIfEnough is without for a caller that accepts, or counts by itself, that too few voters stay.
func (q *question) withoutIfEnough(staying members, _ *facts.HostedMember) reason.Finding {
	if len(staying) < facts.Quorum(q.Voters) {
		return reason.Finding{}
	}
	return q.without(staying)
}

// staysUp reports whether a voter is healthy, and nothing can take it while the budget is closed.
func (q *question) staysUp(m *facts.HostedMember) bool {
	return q.StaysUp(m) && !freeToGo(m.Machine) && m.ID != q.Defragmenting
}

// freeToGo reports whether a Machine is deleting and nothing of etcd's holds it: its hook is gone or somebody else's
// (rule R4.2), or the Machine API ignores it (rule R4.7).
func freeToGo(machine *facts.Machine) bool {
	if machine == nil || !machine.Deleting {
		return false
	}
	return machine.Hook != facts.HookPresent || machine.NodeRef == "" || machine.ExcludedFromDrain
}

// NeedsAll reports whether restarts go on although they cost quorum: with two nodes, or the unsafe override. Every
// voter must be healthy then (rule R8.2).
func NeedsAll(v *facts.View) bool { return v.Topology == facts.DualReplica || v.UnsafeNonHA }

// growsBack reports whether the cluster has too few voters to spare one, and is meant to have more, as after a restore.
// OpenShift's recovery procedures set the unsafe override at that very time, so it must not allow a restart then.
func (q *question) growsBack() bool {
	return q.UnsafeNonHA && q.Topology != facts.DualReplica && !q.BootstrapComplete.Fails() &&
		!SparesOne(q.Voters) && (!q.Desired.Known() || q.Voters < q.Desired.Replicas)
}

// InstallBeside returns the first other node that may host a voter, and has a target revision or an installer pod that
// may still do its work (invariant I15); "" if there is none.
func InstallBeside(v *facts.View, name facts.NodeName) facts.NodeName {
	return otherVoterNode(v, name, func(status *facts.NodeStatus, _ *facts.Node) bool { return status.InFlight() })
}

// restarts reports whether the etcd pod is of another revision than the last that was Ready there. An install was then
// taken back too late, and keeps the voter away (invariant I15).
func restarts(status *facts.NodeStatus, node *facts.Node) bool {
	pod := podOn(node)
	return pod.Revision != status.Current && !pod.Ready.Holds() && !pod.Present.Fails()
}

// otherVoterNode returns the first such node by name. Nobody waits for a node that is lost: its voter counts as down.
func otherVoterNode(v *facts.View, name facts.NodeName, such func(*facts.NodeStatus, *facts.Node) bool) (first facts.NodeName) {
	for i := range v.NodeStatuses {
		status := &v.NodeStatuses[i]
		node := v.Node(status.Node)
		if status.Node == name || first != "" && first < status.Node || node.Lost() || !such(status, node) {
			continue
		}
		if hosts, _ := v.VoterOn(status.Node); !hosts.Fails() {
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
	hosts, voter := v.VoterOn(name)
	status, node := v.StatusOf(name), v.Node(name)
	switch {
	case status != nil && status.Target != 0:
		// The manifest may have been replaced already, so the safest end of this install is to finish it.
		return true
	case hosts.Fails() || v.BootstrapComplete.Fails() || purpose == Install && v.RotationOverridesHold:
		return true
	case purpose == NewAddress && v.Single():
		// Without peers, nothing can show for how long the member has been out of reach.
		return v.HealthyVoters == 0
	case !hosts.Holds() || !node.IsReady() || voter.Health != facts.Unhealthy || voter.UnhealthyFor < holdYieldsAfter:
		return false
	case purpose == NewAddress:
		return true
	}
	// The install may repair the voter. But whoever holds a Node and removes its manifest has stopped etcd on purpose.
	stoppedOnPurpose := hold.On != "" && !node.Etcd.Present.Holds()
	return voter.IsDown() && (!stoppedOnPurpose || v.HealthyVoters < max(v.Voters-1, facts.Quorum(v.Voters)))
}

// defragmentation keeps rule R18.1: it can wait, so every voter must be there and stay.
func (q *question) defragmentation() reason.Finding {
	if !SparesOne(q.Voters) {
		return reason.Finding{Reason: reason.DefragmentedAtStart}
	}
	if hold := q.HoldOn(q.node); hold != nil {
		return with(q.about(reason.DefragmentationHeld), hold.Label())
	}
	for _, m := range q.SortedMembers {
		if !m.Learner && !q.staysUp(m) {
			return with(q.about(reason.DefragmentationWaitsForVoter), m.Label())
		}
	}
	if busy := InstallBeside(q.View, ""); busy != "" {
		return with(q.about(reason.DefragmentationWaits), "node "+string(busy)+" is installing a revision")
	}
	staying, _ := q.others(q.staysUp)
	return cmp.Or(otherCall(q.View, q.subject, facts.CallDefragment), q.without(staying))
}
