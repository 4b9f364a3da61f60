package replacecmd

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	machinev1 "github.com/openshift/api/machine/v1"
	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/replacement"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/livegather"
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
}

// read reads the cluster as `explain` does. The first reading also finds out which Machine the argument means.
func (r *run) read(ctx context.Context, first bool) (*reading, error) {
	gathered, err := r.cluster.GatherFacts(ctx)
	if err != nil {
		return nil, err
	}
	seen := explain.Inspect(gathered)
	now := &reading{Gathered: gathered, view: facts.NewView(&seen.Snapshot)}
	if why := r.operatorIsAway(ctx, &gathered.Objects); why != "" {
		now.Action, now.Why = replacement.Blocked, why
		return now, nil
	}
	if first {
		if r.old, now.Why = now.find(r.name); now.Why != "" {
			now.Action = replacement.Refuse
			return now, nil
		}
	}
	in := replacement.Input{Snapshot: seen.Snapshot}
	if m := named(now.Objects.ControlPlaneMachines(), r.old); m != nil && (!r.deleted || m.DeletionTimestamp != nil) {
		now.old, now.original = m, named(now.Objects.Machines.Items, r.old)
		in.Old, r.deleted = facts.MachineName(m.Name), m.DeletionTimestamp != nil
	}
	in.SetCreates = now.setCreates()
	if now.set = in.SetCreates.Holds(); now.old != nil {
		in.NoNewMachine = r.noNewMachine(ctx, now)
	}
	now.Step = replacement.Next(in)
	return now, nil
}

// operatorIsAway says why nobody would carry out the decisions that the check rests on.
func (r *run) operatorIsAway(ctx context.Context, o *observe.Objects) string {
	switch {
	case !o.Etcd.Exists.Holds():
		return "the etcd resource could not be read; this command needs the cluster-admin role"
	case explain.StockInCharge(o):
		return "the stock operator runs this cluster, and it has other rules; follow OpenShift's procedure"
	case explain.Stopped(o.Etcd.Value.Spec.ManagementState):
		return "the operator is " + string(o.Etcd.Value.Spec.ManagementState) + "; run " +
			"`oc patch etcd cluster --type merge -p '{\"spec\":{\"managementState\":\"Managed\"}}'`"
	}
	away, err := livegather.OperatorAway(ctx, r.cluster.Get, time.Now())
	if err != nil {
		return "it is not known whether the operator runs; see `oc get pods -n openshift-etcd-operator`: " + err.Error()
	}
	if away != "" {
		return "the operator does not run, or its new pod is still waiting for the lease, which takes about five minutes " +
			"after its node is lost; see `oc get pods -n openshift-etcd-operator`"
	}
	return ""
}

// find returns the Machine that a name means, or why there is none. Both are empty if it is gone and has been replaced,
// or is being replaced.
func (now *reading) find(name string) (machine, why string) {
	if _, why := replacement.Unfit(now.view); why != "" {
		return "", why
	}
	var found, nodes []string
	replaced := false
	for _, m := range now.Objects.ControlPlaneMachines() {
		// The new node may have been given the name of the old one.
		replaces := slices.Contains(strings.Split(m.Annotations[replacesAnnotation], "/"), name)
		replaced = replaced || replaces
		if m.Name == name || nodeOf(&m) == name && !replaces {
			found = append(found, m.Name)
		}
		nodes = append(nodes, cmp.Or(nodeOf(&m), m.Name))
	}
	node := now.view.Node(facts.NodeName(name))
	switch {
	case len(found) == 1:
		return found[0], ""
	case len(found) > 1:
		return "", fmt.Sprintf("%s matches the Machines %s; name one of them", name, strings.Join(found, " and "))
	case replaced:
		return "", ""
	case slices.ContainsFunc(now.Objects.OtherNodes.Items, func(n corev1.Node) bool { return n.Name == name }):
		return "", name + " is not a control-plane node; to replace a worker, delete its Machine"
	case node != nil && node.Present.Holds():
		return "", "node " + name + " has no Machine; see docs/replace-machine.md#if-the-old-host-is-dead"
	case now.setCreates().Holds() && now.view.Voters < now.view.Desired.Replicas:
		// The Machine of a dead host goes before the new member joins, and the set's Machine does not name it.
		return "", ""
	}
	return "", fmt.Sprintf("there is no control-plane node or Machine %s; the nodes are %s", name, strings.Join(nodes, ", "))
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

// noNewMachine says why a new Machine would not be created, or would get no host.
func (r *run) noNewMachine(ctx context.Context, now *reading) string {
	if now.original == nil {
		return "the Machine exists only in Cluster API; create the new Machine and its infrastructure machine " +
			"yourself, and start again"
	}
	spec := now.original.Spec.ProviderSpec
	if now.set {
		set := now.Objects.ControlPlaneMachineSet.Value
		if c := meta.FindStatusCondition(set.Status.Conditions, "Degraded"); c != nil && c.Status == metav1.ConditionTrue {
			return "the ControlPlaneMachineSet creates no Machine while it is Degraded; fix this first: " + c.Message
		}
		if template := set.Spec.Template.OpenShiftMachineV1Beta1Machine; template != nil {
			spec = template.Spec.ProviderSpec
		}
	}
	var value map[string]any
	if spec.Value == nil || json.Unmarshal(spec.Value.Raw, &value) != nil {
		return "the Machine has no providerSpec to copy; create the new one as in " + replacement.ByHand
	}
	if field := staticAddress(value); field != "" && !now.set {
		return "the providerSpec has a static address (" + field + "), which two hosts cannot share; create the new " +
			"Machine with another one as in " + replacement.ByHand + ", and start again"
	}
	if value["kind"] == "BareMetalMachineProviderSpec" {
		return r.noSpareHost(ctx, spec.Value.Raw)
	}
	return ""
}

// refusal returns why the command stops, with what the Machines say and what could not be read.
func (now *reading) refusal() error {
	causes := []error{errors.New(now.Why)}
	for _, line := range slices.Concat(now.links(), now.troubles()) {
		causes = append(causes, errors.New(line))
	}
	return errors.Join(append(causes, now.Damage...)...)
}
