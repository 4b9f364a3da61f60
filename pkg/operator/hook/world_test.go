package hook

import (
	"bytes"
	"context"
	"net/http"
	"testing"
	"time"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	operatorv1 "github.com/openshift/api/operator/v1"
	machinefake "github.com/openshift/client-go/machine/clientset/versioned/fake"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/events"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	clienttesting "k8s.io/client-go/testing"
	testclock "k8s.io/utils/clock/testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

const a, b, c, d = world.A, world.B, world.C, world.D

// bench is a controller on a cluster that a test controls. What an API server enforces is not here: see
// test/integration/machines.
type bench struct {
	t        *testing.T
	source   passtest.Source
	clock    *testclock.FakePassiveClock
	machines *machinefake.Clientset
	operator *passtest.EtcdResource
	events   passtest.Events
	members  membersFunc
	strips   *Strips
	act      factory.SyncFunc
	queue    factory.SyncContext
}

type membersFunc func() (etcdclient.MemberList, error)

func (f *membersFunc) MemberList(context.Context, []string) (etcdclient.MemberList, error) {
	return (*f)()
}

func newBench(t *testing.T, state operatorv1.ManagementState) *bench {
	t.Helper()
	x := &bench{
		t: t, clock: testclock.NewFakePassiveClock(world.Epoch.Add(time.Hour)), operator: passtest.NewEtcdResource(state),
		machines: machinefake.NewClientset(),
	}
	x.source.Live = x.reread
	x.strips = NewStrips(x.clock)
	recorder := events.NewInMemoryRecorder("test", x.clock)
	operator := &pass.Operator{
		Source: &x.source, Etcd: &x.members, Client: x.operator, Recorder: recorder, MachineEvents: &x.events, Clock: x.clock,
	}
	x.act = pass.Sync(operator, New(operator, x.machines.MachineV1beta1(), x.strips))
	x.queue = factory.NewSyncContext(Name, recorder)
	t.Cleanup(x.queue.Queue().ShutDown)
	return x
}

// reread is a pass with the Machines as they are by now.
func (x *bench) reread(p *pass.Pass) *pass.Pass {
	list, err := x.machines.MachineV1beta1().Machines(machineNamespace).List(x.t.Context(), metav1.ListOptions{})
	now, s := *p, p.Snapshot
	if err != nil {
		s.MachineList, s.Machines, now.Faults = facts.Unknown, nil, []error{err}
	} else {
		now.Objects.Machines = observe.Listed(list.Items)
		seen, _ := observe.Snapshot(observe.Pass{Objects: observe.Objects{Machines: now.Objects.Machines}}, observe.ElapsedMemory())
		s.Machines = seen.Machines
	}
	now.Decisions = decide.About(s)
	return &now
}

// live makes the API server have the Machines of a world, and etcd its members.
func (x *bench) live(edits ...world.Edit) {
	x.t.Helper()
	s := world.New(edits...)
	resource := machinev1beta1.GroupVersion.WithResource("machines")
	for i := range s.Machines {
		machine := machineOf(&s.Machines[i])
		if err := x.machines.Tracker().Update(resource, machine, machineNamespace); err == nil {
			continue
		}
		if err := x.machines.Tracker().Create(resource, machine, machineNamespace); err != nil {
			x.t.Fatal(err)
		}
	}
	x.members = func() (etcdclient.MemberList, error) { return listOf(&s), nil }
}

// pass publishes what the cores say about a world that is seen now, and lets the controller act on it.
func (x *bench) pass(edits ...world.Edit) {
	x.t.Helper()
	s := world.New(edits...)
	s.ObservedAt = x.clock.Now()
	x.strips.AddFacts(&s)
	x.source.Publish(pass.Pass{Decisions: decide.About(s)})
	x.sync()
}

func (x *bench) sync() {
	x.t.Helper()
	if err := x.act(x.t.Context(), x.queue); err != nil {
		x.t.Fatal(err)
	}
}

func (x *bench) advance(d time.Duration) { x.clock.SetTime(x.clock.Now().Add(d)) }

// writes are the Machines that a write was tried on, and how, in order; they are forgotten.
func (x *bench) writes() []string {
	var writes []string
	for _, action := range x.machines.Actions() {
		if patch, ok := action.(clienttesting.PatchAction); ok {
			kind := "add"
			if bytes.Contains(patch.GetPatch(), []byte(`"op":"remove"`)) {
				kind = "remove"
			}
			writes = append(writes, kind+" "+patch.GetName())
		}
	}
	x.machines.ClearActions()
	return writes
}

func (x *bench) condition(kind string) operatorv1.OperatorCondition {
	return x.operator.Condition(Name + kind)
}

// onMachines are the events about Machines, as "type machine: message".
func (x *bench) onMachines() []string {
	x.t.Helper()
	var all []string
	for _, e := range x.events.All() {
		if e.Reason != "MachineDeletionHook" || e.Object.Kind != "Machine" || e.Object.UID == "" {
			x.t.Errorf("unexpected event: %+v", e)
		}
		all = append(all, e.Type+" "+e.Object.Name+": "+e.Message)
	}
	return all
}

// refuse has every write to a Machine answered with an error.
func (x *bench) refuse(name string, answer error) {
	x.machines.PrependReactor("patch", "machines", func(action clienttesting.Action) (bool, runtime.Object, error) {
		if action.(clienttesting.PatchAction).GetName() != name {
			return false, nil, nil
		}
		return true, nil, answer
	})
}

var machineResource = schema.GroupResource{Group: "machine.openshift.io", Resource: "machines"}

func failedTest() error {
	return apierrors.NewGenericServerResponse(http.StatusUnprocessableEntity, "patch", machineResource, "", "the test failed", 0, false)
}

func machineOf(m *facts.Machine) *machinev1beta1.Machine {
	machine := &machinev1beta1.Machine{
		TypeMeta: metav1.TypeMeta{APIVersion: "machine.openshift.io/v1beta1", Kind: "Machine"},
		ObjectMeta: metav1.ObjectMeta{
			Namespace: machineNamespace, Name: string(m.Name), UID: types.UID(m.UID), Generation: 7,
			Labels: map[string]string{"machine.openshift.io/cluster-api-machine-role": "master"},
		},
	}
	if m.Phase != "" {
		machine.Status.Phase = &m.Phase
	}
	if m.Deleting {
		machine.DeletionTimestamp = &metav1.Time{Time: m.DeletionTimestamp}
		machine.Finalizers = []string{"machine.machine.openshift.io"}
	}
	if m.NodeRef != "" {
		machine.Status.NodeRef = &corev1.ObjectReference{Name: string(m.NodeRef)}
	}
	for _, addr := range m.Addresses {
		machine.Status.Addresses = append(machine.Status.Addresses, corev1.NodeAddress{Type: corev1.NodeInternalIP, Address: addr.String()})
	}
	hooks := &machine.Spec.LifecycleHooks
	for _, other := range m.OtherHooks {
		hooks.PreDrain = append(hooks.PreDrain, machinev1beta1.LifecycleHook{Name: other.Name, Owner: other.Owner})
	}
	switch m.Hook {
	case facts.HookPresent:
		hooks.PreDrain = append(hooks.PreDrain, machinev1beta1.LifecycleHook{Name: observe.HookName, Owner: observe.HookOwner})
	case facts.HookWrongOwner:
		hooks.PreDrain = append(hooks.PreDrain, machinev1beta1.LifecycleHook{Name: observe.HookName, Owner: "somebody"})
	}
	return machine
}

func listOf(s *facts.Snapshot) etcdclient.MemberList {
	list := etcdclient.MemberList{ClusterID: s.ClusterID}
	for i := range s.Members {
		m := &s.Members[i]
		member := etcdclient.Member{ID: m.ID, Name: m.Name, PeerURLs: m.PeerURLs, Learner: m.Learner}
		if m.Started {
			member.ClientURLs = []string{"https://192.0.2.1:2379"}
		}
		list.Members = append(list.Members, member)
	}
	return list
}

func stripped(hosts ...world.Host) world.Edit {
	return func(w *world.World) {
		for _, h := range hosts {
			w.Machine(h).Hook = facts.HookMissing
		}
	}
}

type edit func() []world.Edit

func released() []world.Edit { return []world.Edit{world.Released(a)} }
func gone() []world.Edit     { return []world.Edit{world.MachineGone(a)} }

// publish lets the controller act on a snapshot as it is.
func (x *bench) publish(s facts.Snapshot) {
	x.t.Helper()
	x.source.Publish(pass.Pass{Decisions: decide.About(s)})
	x.sync()
}

func (x *bench) patches() []clienttesting.PatchAction {
	var patches []clienttesting.PatchAction
	for _, action := range x.machines.Actions() {
		if patch, ok := action.(clienttesting.PatchAction); ok {
			patches = append(patches, patch)
		}
	}
	return patches
}
