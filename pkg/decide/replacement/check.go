package replacement

import (
	"fmt"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// ByHand is where the steps are described that the command does not take.
const ByHand = "docs/replace-machine.md#by-hand"

const (
	scale = "docs/replace-machine.md#scale"
	stuck = "docs/troubleshooting.md#a-machine-is-stuck-in-deleting"

	stuckMigration = "docs/troubleshooting.md#a-migration-is-stuck"
)

// Unfit says why no Machine of a cluster can be replaced now; the text is empty if one may.
func Unfit(v *facts.View) (Action, string) {
	switch {
	case v.MachineAPI.Fails():
		return Refuse, "no Machine API manages the control plane; see docs/replace-machine.md#without-the-machine-api"
	case v.Desired.Replicas == 1 || v.Topology == facts.DualReplica:
		return Refuse, "this command does not replace a host of a control plane with one or two nodes; see " + ByHand
	case !v.MachineAPI.Holds() || !v.MachineList.Holds() || !v.NodeList.Holds() || v.Contradiction != "":
		return Pending, "the Machines, the Nodes or the ClusterVersion could not be read; run `oc etcd explain`"
	case !v.MemberList.Holds():
		return Pending, "the etcd member list could not be read; run `oc etcd explain`, and see docs/restore.md if " +
			"quorum is lost"
	case !gate.HasQuorum(v):
		// One slow or failed call of etcdctl looks the same as a loss of quorum, so this must not advise a restore.
		return Pending, fmt.Sprintf("%d of %d voters are known to be healthy, fewer than a quorum; if that lasts, "+
			"run `oc etcd explain`", v.HealthyVoters, v.Voters)
	case v.VotersAgree.Fails():
		return Blocked, "the voters do not hold the same data; run `oc etcd explain`"
	case !v.Desired.Known():
		return Blocked, "the desired number of voters is not known; run `oc etcd explain`"
	}
	return "", ""
}

// objection says why the old Machine must not be deleted, even if fresh works; the text is empty if it may be.
func (c *choice) objection(begun bool, fresh *facts.Machine) (Action, string) {
	// The operator promotes at most one extra member, so the new one would never vote.
	if c.votersThatStay(nil) > c.Desired.Replicas {
		return Blocked, fmt.Sprintf("%d voters are desired, and there are %d, so the new member would get no vote; raise the "+
			"desired number first (%s), or to shrink the cluster run %s", c.Desired.Replicas, c.Voters, scale, deletion(c.old))
	}
	action, why := askOperator(c.View, c.old)
	// A dead member must not wait for its turn: no other replacement can finish before it is removed.
	if why == "" && !begun && !c.dead {
		return Blocked, c.outOfTurn(fresh)
	}
	return action, why
}

// askOperator asks the operator's decisions what would happen if old were deleted now. The text is empty if they would
// protect its member for as long as it is needed, and then remove it.
func askOperator(v *facts.View, old *facts.Machine) (Action, string) {
	// A hold on the whole cluster is about what the operator starts, but one on the node says that it is in use.
	if node := v.Node(old.NodeRef); node != nil && node.Hold.InForce {
		return Blocked, fmt.Sprintf("node %s is on hold; if you want to replace it, run `oc etcd resume %[1]s`", node.Name)
	}
	voter := voterOn(v, old)
	// A migration can get stuck, so the operator replaces a dead member all the same (rule R4.10).
	if old.Migrating && voter != nil && voter.IsHealthy() {
		return Pending, migration(old)
	}
	if voter == nil {
		hosting, learner := v.Hosting(old)
		idle := hosting.Fails() || hosting.Holds() && !learner.IsHealthy()
		if idle && (v.Node(old.NodeRef).Lost() || old.Phase == "Failed") {
			return "", ""
		}
		return Pending, fmt.Sprintf("no voter is known to run on Machine %s, which may be joining; the replacement begins "+
			"once it votes or its node is NotReady. To remove the Machine without a replacement, run %s", old.Name, deletion(old))
	}
	supposed := deleting(v, old)
	if voter.IsHealthy() {
		// As if the new member voted already, so that the conditions behind that one are asked too.
		supposed.Desired.Replicas = min(v.Desired.Replicas, v.Voters-1)
		// It gets its vote only if it reaches all that stay, so it takes over as their bridge. The operator asks the
		// gate again before the removal.
		supposed.Links, supposed.LinksAsked = nil, false
	}
	d := decide.About(supposed)
	if voter.IsHealthy() {
		if old.Hook != facts.HookPresent {
			return Blocked, fmt.Sprintf("Machine %s lacks the operator's deletion hook, so its voter would be drained at once; "+
				"run `oc etcd explain`", old.Name)
		}
		for _, warning := range d.Hooks.Warnings {
			if warning.Machine == old.Name {
				return Blocked, sentence(warning.Finding)
			}
		}
	}
	if d.Membership.Action == membership.RemoveMember && d.Membership.Member == voter.ID {
		return "", ""
	}
	for _, r := range d.Membership.Refused {
		switch {
		case r.Action != membership.RemoveMember || r.Member != voter.ID:
		case r.Reason.Is(reason.RoutineWait):
			return "", ""
		case r.Reason == reason.WaitingForSecondWitness:
			return Pending, fmt.Sprintf("%s does not answer, but nothing else shows that it is down; the Node of a dead host "+
				"turns NotReady within a minute. If the host is up, see docs/troubleshooting.md#a-member-is-down", voter.Label())
		case r.Reason == reason.MemberHealthUnknown:
			return Pending, sentence(r.Finding)
		default:
			return Blocked, sentence(r.Finding)
		}
	}
	return Blocked, sentence(d.Membership.Finding)
}

// deleting returns the facts as they would be if old were deleted.
func deleting(v *facts.View, old *facts.Machine) facts.Snapshot {
	s := *v.Snapshot
	s.Machines = slices.Clone(s.Machines)
	s.Machines[slices.IndexFunc(s.Machines, func(m facts.Machine) bool { return m.Name == old.Name })].Deleting = true
	return s
}

// cutOff reports whether a broken link would keep a learner from taking over from old.
func cutOff(v *facts.View, old *facts.Machine, m *facts.HostedMember) bool {
	supposed := deleting(v, old)
	then := facts.NewView(&supposed)
	return m.Learner && gate.MayVote(then, then.Member(m.ID)).Reason == reason.LearnerWaitsForPeerLink
}

func sentence(f reason.Finding) string { return f.Message() + "; " + f.Unblock() }

func migration(m *facts.Machine) string {
	return sentence(reason.Finding{Reason: reason.WaitingForMigration, Subject: string(m.Name), Other: string(m.Name)})
}

// outOfTurn objects to taking a healthy voter away while the control plane changes in another way.
func (c *choice) outOfTurn(fresh *facts.Machine) string {
	for _, m := range c.SortedMachines {
		if m != c.old && leaves(c.View, m) && !c.othersWaitForOld() {
			return fmt.Sprintf("Machine %s is being replaced; finish that first with `oc etcd replace %[1]s`", m.Name)
		}
	}
	desired, staying := c.Desired.Replicas, len(c.staying)
	withHost := facts.Count(c.staying, func(m *facts.Machine) bool { return c.Node(m.NodeRef).IsReady() })
	switch {
	case c.in.SetCreates.Holds() && staying >= desired:
		return "the ControlPlaneMachineSet is replacing a Machine; wait for it, and follow it with `oc etcd explain -w`"
	case withHost > desired || staying < desired-1 || c.Voters < desired:
		return fmt.Sprintf("%d voters are desired, and there are %d on %d Machines; see %s", desired, c.Voters, len(c.Machines), scale)
	case fresh == nil && staying >= desired:
		// An extra Machine takes the one extra vote, so the old member would be removed before a copy can vote.
		return fmt.Sprintf("%d voters are desired, and there are %d Machines, but none can take the place of %s. First replace "+
			"the Machine that the extra one was made for, or delete the extra one; to keep it, raise the desired number (%s)",
			desired, len(c.Machines), c.old.Name, scale)
	}
	return ""
}

// othersWaitForOld reports whether another replacement may not finish while the old node is there. The pods on a lost node
// use up the budgets of the API servers, so no other drain ends. A rollout that is stuck on it holds up other removals.
func (c *choice) othersWaitForOld() bool {
	node := c.old.NodeRef
	stuck := slices.ContainsFunc(c.APIServerNodes, func(s facts.APIServerNode) bool { return s.Node == node && s.Target != nil }) ||
		slices.ContainsFunc(c.APIServerPods, func(p facts.APIServerPod) bool { return p.Stuck && p.Node == node })
	return c.Node(node).Lost() || stuck && slices.ContainsFunc(decide.About(*c.Snapshot).Membership.Refused, func(r membership.Refusal) bool {
		return r.Reason == reason.APIServerRolloutWaitsForNode || r.Reason == reason.WaitingForAPIServer
	})
}
