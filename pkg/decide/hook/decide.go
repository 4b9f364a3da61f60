package hook

import (
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

// Deprecated: use decide.About, or DecideView for this core alone.
func Decide(s facts.Snapshot) Decision { return DecideView(facts.NewView(&s)) }

// DecideView returns, for every control-plane Machine, what happens to its hook (rule R4).
//
//	R2.2, R2.3  While the Machine API is not known to be functional, hooks are left alone.
//	R3          A nodeRef that the Machine contradicts is reported.
//	R4.1, R4.2  A Machine that is not deleting gains the hook, or has its owner repaired.
//	R4.3        A deleting Machine never gains it, whoever removed it: that is the escape hatch.
//	R4.4        A deleting Machine loses it when, and only when, no member is owned by it (invariant I8, L1).
//	R4.10       A Machine that migrates between the Machine API and Cluster API is left alone.
//	R4.11       Where Cluster API skips the drain, the operator drains the node before it removes the hook.
//	R4.12       A lost node whose drain would wait for another one is cordoned.
func DecideView(v *facts.View) Decision {
	var d Decision
	for _, doubted := range v.DoubtedNodeRefs {
		warning := refused(None, reason.NodeRefContradicted)
		warning.Machine, warning.UID = doubted.Name, doubted.UID
		warning.Subject, warning.Other = string(doubted.Name), string(doubted.NodeRef)
		d.Warnings = append(d.Warnings, warning)
	}
	for _, machine := range v.SortedMachines {
		verdict := judge(v, machine)
		verdict.Machine, verdict.UID, verdict.Subject = machine.Name, machine.UID, string(machine.Name)
		d.Machines = append(d.Machines, verdict)
		if warning, ok := ignoredHook(v, machine); ok {
			d.Warnings = append(d.Warnings, warning)
		}
	}
	return d
}

func judge(v *facts.View, machine *facts.Machine) Verdict {
	hosting, member := v.Hosting(machine)
	verdict := decideHook(v, machine, hosting, member)
	if hosting.Holds() {
		verdict.Member = member.ID
	}
	if verdict.Reason == reason.MachineReleased && hosting.Fails() && waitsForOtherDrain(v, machine) {
		verdict.Cordon = machine.NodeRef
	}
	return verdict
}

// waitsForOtherDrain reports whether the Machine API leaves a lost node alone because another one is cordoned. The drain
// of that one cannot end either: the budgets of the API servers count their pods on the lost node (rule R4.12).
func waitsForOtherDrain(v *facts.View, machine *facts.Machine) bool {
	node := v.Node(machine.NodeRef)
	if v.CordonedBeside(machine) == "" || !node.Lost() {
		return false
	}
	own, _ := v.MachineOfNode(node)
	hosts, _ := v.MemberOn(node.Name)
	return own == machine && hosts.Fails()
}

func decideHook(v *facts.View, machine *facts.Machine, hosting facts.Fact, member *facts.Member) Verdict {
	switch {
	case v.MachineAPI == facts.Unknown:
		return refused(wanted(machine), reason.MachineAPIUnknown)
	case v.MachineAPI.Fails():
		return refused(None, reason.MachineAPINotFunctional)
	case machine.Migrating:
		return refused(wanted(machine), reason.MachineMigrating)
	case !machine.Deleting:
		return decideLive(machine)
	case machine.Hook == facts.HookMissing:
		return decideStripped(machine, hosting, member)
	}
	switch hosting {
	case facts.True:
		verdict := refused(RemoveHook, reason.HookHoldsMember)
		verdict.Other = member.Label()
		return verdict
	case facts.Unknown:
		verdict := refused(RemoveHook, reason.HostedMemberUnknown)
		if member != nil {
			verdict.Other = member.Label()
		}
		return verdict
	default:
		return release(v, machine)
	}
}

// drainTimeout is how long pods and their budgets can hold a Machine of Cluster API (rule R4.11).
const drainTimeout = timeouts.Drain

// release removes the hook of a Machine without a member. No pod can stop on a node that is not Ready, and a node that
// has a member or another Machine is not this Machine's to drain.
func release(v *facts.View, machine *facts.Machine) Verdict {
	node := v.Node(machine.NodeRef)
	if !machine.DrainSkipped || !node.IsReady() {
		return allowed(RemoveHook, reason.RemovingHook)
	}
	hosts, _ := v.MemberOn(node.Name)
	if own, _ := v.MachineOfNode(node); own != machine || hosts.Holds() {
		return allowed(RemoveHook, reason.RemovingHook)
	}
	verdict := allowed(RemoveHook, reason.DrainTimedOut)
	if machine.DrainingFor < drainTimeout {
		verdict.Reason, verdict.Drain = reason.DrainingNode, node.Name
	}
	verdict.Other = string(node.Name)
	return verdict
}

// wanted is the action that is held back while the Machine API is unknown, or the Machine migrates.
func wanted(machine *facts.Machine) Action {
	switch {
	case machine.Deleting && machine.Hook != facts.HookMissing:
		return RemoveHook
	case machine.Deleting || machine.Hook == facts.HookPresent:
		return None
	case machine.Hook == facts.HookWrongOwner:
		return RepairHook
	default:
		return AddHook
	}
}

// decideLive: rules R4.1 and R4.2, in every phase; R4.6 spaces the writes out while somebody keeps stripping the hook.
func decideLive(machine *facts.Machine) Verdict {
	action, why := AddHook, reason.AddingHook
	switch machine.Hook {
	case facts.HookPresent:
		return allowed(None, reason.HookInPlace)
	case facts.HookWrongOwner:
		action, why = RepairHook, reason.RepairingHook
	}
	if machine.HookBackOff {
		return refused(action, reason.HookStripped)
	}
	return allowed(action, why)
}

// decideStripped: rule R4.3, a person let the Machine go; say what that means for its member.
func decideStripped(machine *facts.Machine, hosting facts.Fact, member *facts.Member) Verdict {
	if hosting.Holds() {
		verdict := refused(AddHook, reason.HookStrippedFromDeletingMachine)
		verdict.Other = member.Label()
		return verdict
	}
	if len(machine.OtherHooks) > 0 {
		other := machine.OtherHooks[0]
		verdict := allowed(None, reason.MachineHeldByAnotherHook)
		verdict.Other = other.Point + " hook " + other.Name + " of " + other.Owner
		return verdict
	}
	return allowed(None, reason.MachineReleased)
}

// ignoredHook: rule R4.7, a voter on a Machine whose hook the Machine API does not honour.
func ignoredHook(v *facts.View, machine *facts.Machine) (Verdict, bool) {
	if !v.MachineAPI.Holds() || machine.ClusterAPI || (machine.NodeRef != "" && !machine.ExcludedFromDrain) {
		return Verdict{}, false
	}
	for _, m := range v.SortedMembers {
		if m.Learner || m.Machine != machine {
			continue
		}
		why := reason.VoterMachineExcludedFromDrain
		if machine.NodeRef == "" {
			why = reason.VoterMachineHasNoNode
		}
		warning := refused(None, why)
		warning.Machine, warning.UID, warning.Member = machine.Name, machine.UID, m.ID
		warning.Subject, warning.Other = string(machine.Name), m.Label()
		return warning, true
	}
	return Verdict{}, false
}

func refused(action Action, why reason.Reason) Verdict {
	return Verdict{Action: None, Refused: action, Finding: reason.Finding{Reason: why}}
}

func allowed(action Action, why reason.Reason) Verdict {
	return Verdict{Action: action, Refused: None, Finding: reason.Finding{Reason: why}}
}

// The back-off against somebody who strips the hook from live Machines (rule R4.6).
const (
	firstBackOff = time.Second
	maxBackOff   = 5 * time.Minute
)

// BackOff returns how long to wait before the hook is written again after it was stripped n times in a row: doubling
// from 1 s, at most 5 min; 0 for n < 1.
func BackOff(n int) time.Duration {
	if n < 1 {
		return 0
	}
	wait := firstBackOff
	for ; n > 1 && wait < maxBackOff; n-- {
		wait *= 2
	}
	return min(wait, maxBackOff)
}
