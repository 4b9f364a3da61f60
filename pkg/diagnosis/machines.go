package diagnosis

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"time"

	machinev1 "github.com/openshift/api/machine/v1"
	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

const keepHook = ". Do not remove etcd's hook"

func describeMachine(m *facts.Machine) string {
	return reason.Finding{Subject: argument(string(m.Name)), Advice: reason.Advice{ClusterAPI: m.ClusterAPI}}.Fill(
		"fix what the Machine reports: `oc describe machines.machine.openshift.io {subject} -n openshift-machine-api`")
}

// machineVotes reports whether a Machine hosts a voter. Without a member list, one with a Ready Node is taken to.
func (c *cluster) machineVotes(m *facts.Machine) bool {
	node := string(m.NodeRef)
	return node != "" && (c.hostsVoter(node) || !c.listed && c.notReady(node) == nil) ||
		slices.ContainsFunc(c.voters(), func(v *member) bool { return v.Machine == m })
}

// followDeletion takes the steps of the Machine API in their order: hooks, the drain, more hooks and the instance.
func (c *cluster) followDeletion(m *facts.Machine) *Wait {
	name, node := string(m.Name), string(m.NodeRef)
	byHook := func(point string) *Wait {
		if h := facts.Find(m.OtherHooks, func(h facts.OtherHook) bool { return h.Point == point }); h != nil {
			return endsAt(point+" hook "+h.Name+" of "+h.Owner+" holds it", "find out why the owner of that hook does not remove it")
		}
		return nil
	}
	drained := facts.First(c.Machines[name].Status.Conditions, func(k machinev1beta1.Condition) bool { return k.Type == machinev1beta1.MachineDrained })
	remark := c.remark("Machine", name, Later(m.DeletionTimestamp, drained.LastTransitionTime.Time))
	switch cordoned := c.node(string(c.known.CordonedBeside(m))); {
	case m.ExcludedFromDrain:
	case m.Hook != facts.HookMissing:
		return c.followHook(m)
	case byHook("preDrain") != nil:
		return byHook("preDrain")
	case drained.Status == corev1.ConditionTrue, strings.Contains(strings.ToLower(remark.Text), "to delete machine"):
	case cordoned != nil:
		return c.followUpdate(cordoned).behind("its drain waits for another")
	case evictedPod.MatchString(remark.Text):
		// The remark is newer than the condition.
		return c.followDrain(node, remark)
	case drained.Message != "":
		return c.followDrain(node, Citation{"Machine " + name, drained.Message})
	case c.node(node) != nil && (!m.ClusterAPI || c.followGuard(node) != nil):
		return c.followDrain(node, remark)
	}
	if left := c.Machines[name].Finalizers; len(left) > 0 && !m.ClusterAPI && !slices.Contains(left, machinev1beta1.MachineFinalizer) {
		return endsAt("finalizer "+left[0]+" holds it", "find out why the owner of that finalizer does not remove it")
	}
	link := "its instance is not gone"
	if n := c.node(node); n != nil && len(n.Status.VolumesAttached) > 0 {
		link = "its Node has " + count(len(n.Status.VolumesAttached), "volume", "volumes") + " attached"
	}
	return cmp.Or(byHook("preTerminate"), endsAt(link, describeMachine(m), remark, c.machineSays(m)))
}

// followHook says why etcd does not release a Machine.
func (c *cluster) followHook(m *facts.Machine) *Wait {
	const link = "etcd's hook holds it"
	node := string(m.NodeRef)
	staying := facts.Count(c.known.SortedMachines, func(o *facts.Machine) bool { return !o.Deleting && c.machineVotes(o) })
	isNew := func(o *facts.Machine) bool { return !o.Deleting && !c.machineVotes(o) }
	successor := cmp.Or(facts.First(c.known.SortedMachines, func(o *facts.Machine) bool { return isNew(o) && o.Phase != "Failed" }),
		facts.First(c.known.SortedMachines, isNew))
	for _, o := range c.members {
		if o.Learner && o.Machine != nil && !o.Machine.Deleting {
			successor = o.Machine
		}
	}
	switch {
	case c.desired() > 0 && staying >= c.desired(), c.replaced(node) && !c.machineVotes(m), c.fails(node) && !c.Stock:
		// No replacement is needed first.
	case successor != nil && successor.NodeRef == "":
		return c.followNewMachine(successor, "replacement")
	case successor != nil:
		return c.followJoin(string(successor.NodeRef))
	case c.known.MachineList.Holds() && len(c.known.Machines) > 1 && staying < cmp.Or(c.desired(), 3), c.desired() == 1:
		return c.followMachineSet().behind("no replacement exists")
	}
	next := cmp.Or(c.followDownVoter(node), c.followOperator(Leave, node), c.followRollout())
	return cmp.Or(next.behind(link), c.endsAtOperator(link, node, readOperatorLog+keepHook))
}

func (c *cluster) followMachineSet() *Wait {
	create := "create a control-plane Machine: see " + c.manual("replace-machine.md", "Managing control plane machines") + keepHook
	switch set := c.MachineSet.Value; {
	case c.MachineSet.Exists.Fails():
		return endsAt("no ControlPlaneMachineSet makes one", create)
	case set == nil:
		return endsAt("the ControlPlaneMachineSet was not read", "unless it is Active, "+create)
	case set.Spec.State != machinev1.ControlPlaneMachineSetStateActive:
		return endsAt("the ControlPlaneMachineSet is Inactive", "activate it, or "+create)
	}
	return endsAt("the ControlPlaneMachineSet", "see `oc describe controlplanemachineset cluster -n openshift-machine-api`"+keepHook,
		c.remark("ControlPlaneMachineSet", "cluster", c.At))
}

// followNewMachine follows a Machine that has failed, or has no Node, to its instance or its CSR.
func (c *cluster) followNewMachine(m *facts.Machine, role string) *Wait {
	object, link := c.Machines[string(m.Name)], role+" "+string(m.Name)
	remark := c.remark("Machine", object.Name, object.CreationTimestamp.Time)
	switch m.Phase {
	case "Failed":
		w := endsAt(link+" is Failed", describeMachine(m)+". A Failed Machine is not retried, so create another", c.machineSays(m), remark)
		if facts.Count(c.known.SortedMachines, func(o *facts.Machine) bool { return !o.Deleting && o.Phase != "Failed" }) >= cmp.Or(c.desired(), 3) {
			w.Remedy = "add no Machine: there are enough without this one. So that no other fails alike, " + describeMachine(m)
		}
		if m.NodeRef != "" {
			w.Remedy = "find out what has become of its instance, and " + c.fill("see {repair}", "")
		}
		w.Overdue, w.node = true, string(m.NodeRef)
		return w
	case "", "Pending", "Provisioning":
		return endsAt(link+" has no instance", describeMachine(m), remark, c.machineSays(m))
	}
	// Why there was no instance at first says nothing about the Node.
	link, remark = link+" has no Node", c.remark("Machine", object.Name, instanceCondition(object).LastTransitionTime.Add(time.Second))
	const readConsole = "its instance exists. Read its console, and check that it reaches ports 22623 and 6443 of the API"
	own := facts.Find(c.PendingCSRs, func(csr CSR) bool {
		return csr.Node == object.Name || slices.ContainsFunc(object.Status.Addresses, func(a corev1.NodeAddress) bool { return a.Address == csr.Node })
	})
	// A host that asks for another name than its Machine has is a common reason why its CSR is not approved.
	csr := cmp.Or(own, facts.Find(c.PendingCSRs, func(csr CSR) bool { return c.node(csr.Node) == nil }))
	if csr == nil {
		return endsAt(link, readConsole, c.machineSays(m), remark)
	}
	pending, said := words(" of ", "CSR "+csr.Name, csr.Node)+" is pending", c.remark("CSR", csr.Name, time.Time{})
	if own == nil {
		return endsAt(pending+", maybe another host's", readConsole+". Compare its host name with that in the CSR", said).behind(link)
	}
	return endsAt(pending, "check that it is from this Machine's host, and then run `oc adm certificate approve "+argument(csr.Name)+"`", said).behind(link)
}

// machineSays returns the error of a Machine, or else that of its provider.
func (c *cluster) machineSays(m *facts.Machine) Citation {
	status := c.Machines[string(m.Name)].Status
	var provider struct{ Conditions []metav1.Condition }
	if status.ProviderStatus != nil {
		_ = json.Unmarshal(status.ProviderStatus.Raw, &provider) // Not every provider has conditions.
	}
	failed := facts.First(provider.Conditions, func(k metav1.Condition) bool {
		return k.Status == metav1.ConditionFalse || strings.HasSuffix(k.Reason, "Failed")
	})
	missing := instanceCondition(c.Machines[string(m.Name)])
	return Citation{"Machine " + string(m.Name), cmp.Or(ptr.Deref(status.ErrorMessage, ""), failed.Message, missing.Message)}
}

func instanceCondition(m machinev1beta1.Machine) machinev1beta1.Condition {
	return facts.First(m.Status.Conditions, func(k machinev1beta1.Condition) bool { return k.Type == machinev1beta1.InstanceExistsCondition })
}
