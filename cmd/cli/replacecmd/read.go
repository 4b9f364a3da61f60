package replacecmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	machinev1 "github.com/openshift/api/machine/v1"
	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/replacement"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

// reading is the cluster at one moment, and the step that follows from it.
type reading struct {
	replacement.Step
	*mustgather.Gathered
	view *facts.View
	// old is the authoritative object of the Machine; nil once it is gone. original is its object in the Machine API,
	// which has the providerSpec; nil if it exists only in Cluster API.
	old, original *machinev1beta1.Machine
	// set: a ControlPlaneMachineSet creates the new Machine.
	set bool
	// away says that no operator runs; empty if one does.
	away string
	// chains say what each unfinished operation waits for, as `explain` does.
	chains []string
}

// read reads the cluster as `explain` does, and decides the next step.
func (r *run) read(ctx context.Context) (*reading, error) {
	gathered, err := r.cluster.GatherFacts(ctx)
	if err != nil {
		return nil, err
	}
	seen := explain.Inspect(gathered)
	now := &reading{Gathered: gathered, view: facts.NewView(&seen.Snapshot), away: operatorIsAway(gathered, seen.Away)}
	for _, w := range seen.Diagnosis.Waits {
		now.chains = append(now.chains, w.String())
	}
	r.decide(ctx, now)
	switch {
	case slices.ContainsFunc(now.Damage, apierrors.IsForbidden):
		if now.Action == replacement.Pending {
			now.Action = replacement.Blocked
		}
	case len(now.Damage) > 0 && (now.Action == replacement.Blocked || now.Action == replacement.Refuse):
		// Requests time out for a while after a host has died, and the obstacle may be no more than that.
		now.Action = replacement.Pending
	}
	return now, nil
}

func (r *run) decide(ctx context.Context, now *reading) {
	if now.Why = otherRules(&now.Objects); now.Why != "" {
		now.Action = replacement.Blocked
		return
	}
	if !r.resolved {
		if now.Action, now.Why = replacement.Unfit(now.view); now.Why != "" {
			return
		}
		if r.old, r.fresh, now.Why = now.find(r.name); now.Why != "" {
			now.Action = replacement.Refuse
			return
		}
		if r.resolved = true; r.old == "" && r.fresh == "" {
			r.print("No node or Machine is named " + r.name + ", but a voter is missing. If you mistyped the name, run the command again.")
		}
	}
	in := replacement.Input{Snapshot: *now.view.Snapshot, New: r.fresh, Age: now.ages()}
	if m := named(now.Objects.ControlPlaneMachines(), r.old); m != nil && (!r.deleted || m.DeletionTimestamp != nil) {
		now.old, now.original = m, named(now.Objects.Machines.Items, r.old)
		in.Old, r.deleted = facts.MachineName(m.Name), m.DeletionTimestamp != nil
	}
	in.SetCreates = now.setCreates()
	var notes []string
	if now.set = in.SetCreates.Holds(); now.old != nil {
		in.NoNewMachine, notes = r.checkNewMachine(ctx, now)
	}
	now.Step = replacement.Next(in)
	r.fresh = cmp.Or(now.New, r.fresh)
	if now.Action == replacement.Create || now.Action == replacement.Delete && now.New == "" {
		now.Notes = append(now.Notes, notes...)
	}
	// The operator may have died with the host. Its successor finds the copy booted and the dead Machine deleting.
	if now.away != "" && !now.Dead && (now.Action == replacement.Create || now.Action == replacement.Delete) {
		now.Action, now.Why = replacement.Blocked, now.away
	}
}

// ages takes the age of a Machine from the Machine API if it can: a twin in Cluster API may have been created much later.
func (now *reading) ages() map[facts.MachineName]time.Duration {
	ages := map[facts.MachineName]time.Duration{}
	for _, m := range slices.Concat(now.Objects.ControlPlaneMachines(), now.Objects.Machines.Items) {
		ages[facts.MachineName(m.Name)] = now.At.Sub(m.CreationTimestamp.Time)
	}
	return ages
}

// otherRules says why the decisions that the check rests on would not be carried out.
func otherRules(o *observe.Objects) string {
	switch {
	case !o.Etcd.Exists.Holds():
		return "the etcd resource could not be read; if that lasts, check that you have the cluster-admin role"
	case explain.StockInCharge(o):
		return "the stock operator runs this cluster, and it has other rules; follow OpenShift's procedure"
	case explain.Stopped(o.Etcd.Value.Spec.ManagementState):
		return "the operator is " + string(o.Etcd.Value.Spec.ManagementState) + "; " + explain.SetManaged
	}
	return ""
}

func operatorIsAway(g *mustgather.Gathered, away *explain.Away) string {
	switch {
	case away != nil && away.Certain:
		return "the operator does not run: " + away.Why + "; " + away.Remedy
	case away != nil:
		return "the operator may not be running: " + away.Why + "; " + away.Remedy
	case g.OperatorLease.Exists == facts.Unknown:
		return "it is not known whether the operator runs; check `oc get leases -n openshift-etcd-operator`"
	}
	return ""
}

// find returns the Machine that a name means, or why there is none. Both are empty if it is gone and has been replaced,
// or is being replaced; fresh is then its copy, if it has one.
func (now *reading) find(name string) (old string, fresh facts.MachineName, why string) {
	var found, nodes []string
	joining := false
	machines, ages := now.Objects.ControlPlaneMachines(), now.ages()
	for _, m := range machines {
		nodes = append(nodes, cmp.Or(nodeOf(&m), m.Name))
		formerMachine, formerNode, _ := strings.Cut(m.Annotations[replacesAnnotation], "/")
		replaces, machine := name == formerMachine || name == formerNode, facts.MachineName(m.Name)
		// The new node may have been given the name of the old one. That means the new one once its replacement is over.
		votes := slices.ContainsFunc(now.view.SortedMembers, func(h *facts.HostedMember) bool {
			return !h.Learner && h.Machine != nil && h.Machine.Name == machine
		})
		isNew := !votes && ages[machine] < replacement.SpareAge
		joining = joining || isNew && m.DeletionTimestamp == nil && formerMachine == ""
		underWay := replaces && (named(machines, formerMachine) != nil || isNew)
		if m.Name == name || nodeOf(&m) == name && !underWay {
			found = append(found, m.Name)
		} else if replaces {
			fresh = machine
		}
	}
	node := now.view.Node(facts.NodeName(name))
	switch {
	case len(found) == 1:
		return found[0], "", ""
	case len(found) > 1:
		return "", "", fmt.Sprintf("%s matches the Machines %s; name one of them", name, strings.Join(found, " and "))
	case fresh != "":
		return "", fresh, ""
	case slices.ContainsFunc(now.Objects.OtherNodes.Items, func(n corev1.Node) bool { return n.Name == name }):
		return "", "", name + " is not a control-plane node; to replace a worker, delete its Machine"
	case node != nil && node.Present.Holds():
		return "", "", "node " + name + " has no Machine; see docs/replace-machine.md#if-the-old-host-is-dead"
	case now.view.Voters < now.view.Desired.Replicas && (joining || now.setCreates().Holds()):
		// The Machine of a dead host goes before the new member joins. One from the set, or made by hand, does not name it.
		return "", "", ""
	}
	return "", "", fmt.Sprintf("there is no control-plane node or Machine %s; the nodes are %s", name, strings.Join(nodes, ", "))
}

func named(machines []machinev1beta1.Machine, name string) *machinev1beta1.Machine {
	if i := slices.IndexFunc(machines, func(m machinev1beta1.Machine) bool { return m.Name == name }); i >= 0 {
		return &machines[i]
	}
	return nil
}

func nodeOf(m *machinev1beta1.Machine) string {
	if m.Status.NodeRef == nil {
		return ""
	}
	return m.Status.NodeRef.Name
}

// setCreates says whether the ControlPlaneMachineSet replaces a Machine that is deleted. Both of its strategies do.
func (now *reading) setCreates() facts.Fact {
	set := now.Objects.ControlPlaneMachineSet
	if !set.Exists.Holds() {
		return set.Exists
	}
	selector, err := metav1.LabelSelectorAsSelector(&set.Value.Spec.Selector)
	if err != nil || set.Value.DeletionTimestamp != nil {
		return facts.Unknown
	}
	active := set.Value.Spec.State == machinev1.ControlPlaneMachineSetStateActive
	return facts.Known(active && (now.old == nil || now.original != nil && selector.Matches(labels.Set(now.original.Labels))))
}

// refusal returns why the command stops, with what the Machines say and what could not be read.
func (now *reading) refusal() error {
	causes := []error{errors.New(now.Why)}
	for _, line := range slices.Concat(now.Notes, now.links(), now.chains) {
		causes = append(causes, errors.New(line))
	}
	return errors.Join(append(causes, now.Damage...)...)
}
