package replacement

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// Action is what the command does next.
type Action string

// The actions. Blocked is an obstacle that may pass, Refuse one that only an administrator can remove.
const (
	Refuse  Action = "Refuse"
	Blocked Action = "Blocked"
	Create  Action = "Create"
	Delete  Action = "Delete"
	Wait    Action = "Wait"
	Done    Action = "Done"
)

// Input is what a step is decided from.
type Input struct {
	facts.Snapshot
	// Old is the Machine to replace; empty if it is gone.
	Old facts.MachineName
	// SetCreates says whether a ControlPlaneMachineSet creates the replacement.
	SetCreates facts.Fact
	// NoNewMachine says why a new Machine would get no host; empty if nothing is known against it.
	NoNewMachine string
}

// Step is an action and what it is about.
type Step struct {
	Action Action
	// Why has the cause and the remedy, for Refuse and Blocked.
	Why string
	// New is the Machine that is to be created, or that takes over; empty if there is none, or the set chooses it.
	New facts.MachineName
	// Dead says that the old Machine has no healthy voter, so that it need not wait for the new member.
	Dead bool
	// Begun says that this replacement has changed the cluster already.
	Begun bool
}

func (s Step) do(action Action) Step {
	s.Action = action
	return s
}

func (s Step) because(action Action, format string, args ...any) Step {
	s.Action, s.Why = action, fmt.Sprintf(format, args...)
	return s
}

// Next returns the next step. Deleting a Machine cannot be undone, so it comes after the new one has proved to work.
func Next(in Input) Step {
	v := facts.NewView(&in.Snapshot)
	old, desired := machineNamed(v, in.Old), v.Desired.Replicas
	step := Step{Begun: old == nil || old.Deleting || machineNamed(v, successor(old)) != nil}
	if action, why := Unfit(v); why != "" {
		return step.because(action, "%s", why)
	}
	if in.SetCreates == facts.Unknown {
		return step.because(Blocked, "it is not known whether a ControlPlaneMachineSet creates the new Machine; see "+
			"`oc get controlplanemachineset cluster -n openshift-machine-api -o yaml`")
	}
	staying, joining := others(v, old)
	for _, m := range joining {
		if m.Phase == "Failed" && (m.NodeRef == "" || old != nil && m.Name == successor(old)) {
			return step.because(Refuse, "the new Machine %s has failed; fix the cause, run "+
				"`oc delete machines.machine.openshift.io %[1]s -n openshift-machine-api`, and start again", m.Name)
		}
	}
	if old == nil {
		return finish(v, step, in.SetCreates.Holds() || staying >= desired)
	}
	voter := voterOn(v, old)
	step.Dead = voter == nil || !voter.IsHealthy()
	fresh := machineNamed(v, successor(old))
	switch {
	case fresh != nil && fresh.Deleting:
		return step.because(Refuse, "the new Machine %s is being deleted; start again when it is gone", fresh.Name)
	case fresh != nil:
		step.New, joining = fresh.Name, []*facts.Machine{fresh}
	case in.SetCreates.Holds():
	case staying < desired:
		step.New = successor(old)
	case len(joining) > 0:
		step.New = joining[0].Name
	}
	if !old.Deleting {
		why := objection(v, old)
		// A dead member must not wait for its turn: no other replacement can finish before it is removed.
		if !step.Begun && !step.Dead {
			why = cmp.Or(why, outOfTurn(v, old, staying, in.SetCreates.Holds()))
		}
		if why != "" {
			return step.because(Blocked, "%s", why)
		}
	}
	missing := fresh == nil && staying < desired
	switch {
	case old.Deleting && (!missing || in.SetCreates.Holds()):
		return step.do(Wait)
	case missing && in.NoNewMachine != "":
		return step.because(Refuse, "%s", in.NoNewMachine)
	case missing && in.SetCreates.Fails():
		return step.do(Create)
	case !missing && !ready(v, old, joining, step.Dead):
		return step.do(Wait)
	}
	return step.do(Delete)
}

// finish decides once the old Machine is gone. The new member may still have to join.
func finish(v *facts.View, step Step, coming bool) Step {
	healthy := 0
	for _, m := range v.SortedMembers {
		if !m.Learner && m.IsHealthy() && m.Machine != nil {
			healthy++
		}
	}
	switch {
	case healthy >= v.Desired.Replicas:
		return step.do(Done)
	case coming:
		return step.do(Wait)
	}
	return step.because(Refuse, "the old Machine is gone and none takes its place; copy another one, as in %s", ByHand)
}

// others counts the Machines that stay besides old, and returns those of them that have no voter.
func others(v *facts.View, old *facts.Machine) (staying int, joining []*facts.Machine) {
	for _, m := range v.SortedMachines {
		if m == old || leaves(v, m) {
			continue
		}
		staying++
		if voterOn(v, m) == nil {
			joining = append(joining, m)
		}
	}
	return staying, joining
}

func leaves(v *facts.View, m *facts.Machine) bool {
	return m.Deleting || machineNamed(v, successor(m)) != nil
}

// ready reports whether the new Machines work, so that etcd has enough healthy members without old. None can join beside
// a dead voter, so then a Ready Node is all that can be asked.
func ready(v *facts.View, old *facts.Machine, joining []*facts.Machine, dead bool) bool {
	if dead {
		return !slices.ContainsFunc(joining, func(m *facts.Machine) bool {
			node := v.Node(m.NodeRef)
			return node == nil || !node.Present.Holds() || !node.Ready.Holds()
		})
	}
	working := 0
	for _, m := range v.SortedMembers {
		if m.IsHealthy() && m.Machine != nil && m.Machine != old && !leaves(v, m.Machine) && !cutOff(v, old, m) {
			working++
		}
	}
	return working >= v.Desired.Replicas
}

var nameParts = regexp.MustCompile(`(?s)^(.*?)(?:-[0-9a-z]{5})?(-[0-9]{1,3})?$`)

// successor returns the name of the Machine that replaces m. It is the same in every run, so the API server refuses a
// second one. The index stays at the end, where a ControlPlaneMachineSet looks for it.
func successor(m *facts.Machine) facts.MachineName {
	parts := nameParts.FindStringSubmatch(string(m.Name))
	// A host name has at most 63 characters.
	base := parts[1][:min(len(parts[1]), 53)]
	tag := fmt.Sprintf("%x", sha256.Sum256([]byte(m.UID)))[:5]
	return facts.MachineName(strings.TrimRight(base, ".-") + "-" + tag + parts[2])
}

func machineNamed(v *facts.View, name facts.MachineName) *facts.Machine {
	if i := slices.IndexFunc(v.SortedMachines, func(m *facts.Machine) bool { return m.Name == name }); i >= 0 {
		return v.SortedMachines[i]
	}
	return nil
}

func voterOn(v *facts.View, machine *facts.Machine) *facts.HostedMember {
	for _, m := range v.SortedMembers {
		if m.Machine == machine && !m.Learner {
			return m
		}
	}
	return nil
}
