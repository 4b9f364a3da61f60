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

// passing are the Reasons for which the removal of a member waits in any replacement.
var passing = []reason.Reason{
	reason.WaitingToConfirmMemberIsDead, reason.WaitingForInstall, reason.WaitingForAPIServer,
	reason.WaitingForEndpoints, reason.WaitingForAnotherChange, reason.WaitingForDefragmentation,
	reason.WaitingForLeaderMove,
}

// Unfit says why no Machine of a cluster can be replaced now; the text is empty if one may.
func Unfit(v *facts.View) (Action, string) {
	switch {
	case v.MachineAPI.Fails():
		return Refuse, "no Machine API manages the control plane; see docs/replace-machine.md#without-the-machine-api"
	case v.Desired.Replicas == 1 || v.Topology == facts.DualReplica:
		return Refuse, "this command does not replace a host of a control plane with one or two nodes; see " + ByHand
	case !v.MachineAPI.Holds() || !v.MachineList.Holds() || !v.NodeList.Holds() || v.Contradiction != "":
		return Blocked, "the Machines, the Nodes or the ClusterVersion could not be read; run `oc etcd explain`"
	case !v.MemberList.Holds():
		return Blocked, "the etcd member list could not be read; run `oc etcd explain`, and see docs/restore.md if " +
			"quorum is lost"
	case !gate.HasQuorum(v):
		// One slow or failed call of etcdctl looks the same as a loss of quorum, so this must not advise a restore.
		return Blocked, fmt.Sprintf("%d of %d voters are known to be healthy, fewer than a quorum; if that lasts, "+
			"run `oc etcd explain`", v.HealthyVoters, v.Voters)
	case v.VotersAgree.Fails():
		return Blocked, "the voters do not hold the same data; run `oc etcd explain`"
	case !v.Desired.Known():
		return Blocked, "the desired number of voters is not known; run `oc etcd explain`"
	}
	return "", ""
}

// objection asks the operator's decisions what would happen if old were deleted now. It is empty if they would protect
// its member for as long as it is needed, and then remove it.
func objection(v *facts.View, old *facts.Machine) string {
	if old.Migrating {
		return fmt.Sprintf("Machine %s is migrating between the Machine API and Cluster API; wait for that", old.Name)
	}
	// A hold on the whole cluster is about what the operator starts, but one on the node says that it is in use.
	if node := v.Node(old.NodeRef); node != nil && node.Hold.InForce {
		return fmt.Sprintf("node %s is on hold; if you want to replace it, run `oc etcd resume %[1]s`", node.Name)
	}
	voter := voterOn(v, old)
	if voter == nil {
		if hosting, _ := v.Hosting(old); hosting.Fails() && v.Node(old.NodeRef).Lost() {
			return ""
		}
		return fmt.Sprintf("no voter is known to run on Machine %s, which may be joining; if its host is lost, try again "+
			"when `oc get nodes` shows it as NotReady, or else run `oc etcd explain`", old.Name)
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
			return fmt.Sprintf("Machine %s lacks the operator's deletion hook, so its voter would be drained at once; "+
				"run `oc etcd explain`", old.Name)
		}
		for _, warning := range d.Hooks.Warnings {
			if warning.Machine == old.Name {
				return sentence(warning.Finding)
			}
		}
	}
	if d.Membership.Action == membership.RemoveMember && d.Membership.Member == voter.ID {
		return ""
	}
	for _, r := range d.Membership.Refused {
		if r.Action != membership.RemoveMember || r.Member != voter.ID {
			continue
		}
		if slices.Contains(passing, r.Reason) {
			return ""
		}
		return sentence(r.Finding)
	}
	return sentence(d.Membership.Finding)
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

// outOfTurn objects to taking a healthy voter away while the control plane changes in another way.
func outOfTurn(v *facts.View, old *facts.Machine, staying int, set bool) string {
	desired := v.Desired.Replicas
	for _, m := range v.SortedMachines {
		if m != old && leaves(v, m) {
			return fmt.Sprintf("Machine %s is being replaced; finish that first with `oc etcd replace %[1]s`", m.Name)
		}
	}
	switch {
	case set && staying >= desired:
		return "the ControlPlaneMachineSet is replacing a Machine; wait for it, and follow it with `oc etcd explain -w`"
	case staying > desired || staying < desired-1 || v.Voters < desired:
		return fmt.Sprintf("%d voters are desired, and there are %d on %d Machines; see docs/replace-machine.md#scale",
			desired, v.Voters, len(v.Machines))
	}
	return ""
}
