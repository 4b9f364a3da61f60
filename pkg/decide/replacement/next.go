package replacement

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// Action is what the command does next.
type Action string

// The actions. Pending is an obstacle that usually passes within minutes. Blocked is one that may pass, so only a
// replacement that has begun waits for it. Refuse is one that only an administrator can remove.
const (
	Refuse  Action = "Refuse"
	Blocked Action = "Blocked"
	Pending Action = "Pending"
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
	// New is the Machine that was chosen while Old existed; empty if that is not known.
	New facts.MachineName
	// Age is how long ago each Machine was created.
	Age map[facts.MachineName]time.Duration
	// SetCreates says whether a ControlPlaneMachineSet creates the replacement.
	SetCreates facts.Fact
	// NoNewMachine says why a new Machine would get no host; empty if nothing is known against it.
	NoNewMachine string
}

// Step is an action and what it is about.
type Step struct {
	Action Action
	// Why has the cause of an obstacle or a wait, and the way out.
	Why string
	// Notes are sentences about the choice of the new Machine.
	Notes []string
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

// Next returns the next step. Creating a Machine harms nothing, so it comes as early as possible. Deleting one cannot be
// undone, so it comes after the new one has proved to work.
func Next(in Input) Step {
	v := facts.NewView(&in.Snapshot)
	old := machineNamed(v, in.Old)
	step := Step{Begun: old == nil || old.Deleting || machineNamed(v, successor(old)) != nil}
	if action, why := Unfit(v); why != "" {
		return step.because(action, "%s", why)
	}
	if in.SetCreates == facts.Unknown {
		return step.because(Pending, "it is not known whether a ControlPlaneMachineSet creates the new Machine; see "+
			"`oc get controlplanemachineset cluster -n openshift-machine-api -o yaml`")
	}
	if old == nil {
		return finish(v, &in, step)
	}
	return newChoice(v, &in, old).next(step)
}

// next decides while the old Machine exists.
func (c *choice) next(step Step) Step {
	old, set := c.old, c.in.SetCreates.Holds()
	fresh, notes := c.choose()
	step.Dead, step.Notes = c.dead, notes
	missing := fresh == nil && !(old.Deleting && c.enough())
	switch failure := failure(c.View, old); {
	case fresh != nil:
		step.New = fresh.Name
	case missing && c.copied != nil && c.copied.Deleting:
		return step.because(Pending, "the earlier copy %s is being deleted; if that stalls, see %s", c.copied.Name, stuck)
	case missing && failure != "":
		return step.because(Refuse, "%s", failure)
	case missing && !set:
		step.New = successor(old)
	}
	if !old.Deleting {
		action, why := c.objection(step.Begun, fresh)
		// The Node of a dead host stays Ready for up to a minute, in which the copy can boot.
		voter := voterOn(c.View, old)
		early := action == Pending && missing && !set && voter != nil && voter.Health == facts.Unhealthy
		if why != "" && !early {
			return step.because(action, "%s", why)
		}
	}
	switch {
	case old.Deleting && old.Migrating && !c.dead && (!missing || set):
		return step.because(Wait, "%s", migration(old))
	case old.Deleting && old.Migrating && voterOn(c.View, old) == nil && c.HealthyVoters >= c.Desired.Replicas:
		return step.because(Refuse, "etcd has its %d healthy voters back, but Machine %s is not deleted, and blocks drains, until "+
			"it has migrated between the Machine API and Cluster API; to cancel the migration, see %s",
			c.HealthyVoters, old.Name, stuckMigration)
	case old.Deleting && (!missing || set):
		return step.because(Wait, "Machine %s is being deleted; if that stalls, run `oc etcd explain`, and see %s", old.Name, stuck)
	case missing && c.in.NoNewMachine != "":
		return step.because(Refuse, "%s", c.in.NoNewMachine)
	case missing && !set:
		return step.do(Create)
	case !missing && !c.works(fresh):
		return step.because(Wait, "Machine %s is not ready to take over. If it does not come up, create another Machine, "+
			"which this command then uses (%s); or press Ctrl-C and run %s", fresh.Name, ByHand, deletion(fresh))
	}
	return step.do(Delete)
}

// finish decides once the old Machine is gone. The new member may still have to join.
func finish(v *facts.View, in *Input, step Step) Step {
	healthy, desired := 0, v.Desired.Replicas
	for _, m := range v.SortedMembers {
		if !m.Learner && m.IsHealthy() && m.Machine != nil {
			healthy++
		}
	}
	// Without the new one there may be enough voters, but not those that the cluster had.
	fresh := machineNamed(v, in.New)
	joins := fresh != nil && !fresh.Deleting && voterOn(v, fresh) == nil && v.Node(fresh.NodeRef).IsReady() && v.Voters <= desired
	// Other hosts may be lost too, and be replaced by other runs.
	coming := len(slices.DeleteFunc(slices.Clone(v.SortedMachines), func(m *facts.Machine) bool {
		return leaves(v, m) || hasFailed(v, m) && m.NodeRef == ""
	})) >= desired
	switch failure := failure(v, nil); {
	case healthy >= desired && !joins:
		for _, m := range v.SortedMachines {
			if !m.Deleting && voterOn(v, m) == nil {
				step.Notes = append(step.Notes, unneeded(m))
			}
		}
		return step.do(Done)
	case !coming && failure != "":
		return step.because(Refuse, "%s", failure)
	case coming || in.SetCreates.Holds():
		return step.because(Wait, "the old Machine is gone, and etcd needs more healthy voters. If that stalls, run "+
			"`oc etcd explain`; replace other lost hosts, and delete a new Machine that does not come up")
	}
	return step.because(Refuse, "the old Machine is gone and none takes its place; copy another one, as in %s", ByHand)
}

func hasFailed(v *facts.View, m *facts.Machine) bool {
	return m.Phase == "Failed" && voterOn(v, m) == nil
}

// failure names a new Machine that has failed. One with a node is a lost host, unless it is the copy of old.
func failure(v *facts.View, old *facts.Machine) string {
	for _, m := range v.SortedMachines {
		if m != old && !leaves(v, m) && hasFailed(v, m) && (m.NodeRef == "" || old != nil && m.Name == successor(old)) {
			return fmt.Sprintf("the new Machine %s has failed; fix the cause and run %s, or create another Machine (%s), "+
				"and start again", m.Name, deletion(m), ByHand)
		}
	}
	return ""
}

func deletion(m *facts.Machine) string {
	if m.ClusterAPI {
		return fmt.Sprintf("`oc delete machines.cluster.x-k8s.io %s -n openshift-cluster-api`", m.Name)
	}
	return fmt.Sprintf("`oc delete machines.machine.openshift.io %s -n openshift-machine-api`", m.Name)
}

func leaves(v *facts.View, m *facts.Machine) bool {
	return m.Deleting || machineNamed(v, successor(m)) != nil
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
