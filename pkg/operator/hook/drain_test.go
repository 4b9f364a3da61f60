package hook

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	dynamicfake "k8s.io/client-go/dynamic/fake"
	clienttesting "k8s.io/client-go/testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/clusterapi"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// drainBench has a deleting Machine of Cluster API whose member has left.
type drainBench struct {
	*bench
	machine, other clusterapi.Machine
	pods           []corev1.Pod
	listError      error
	client         *dynamicfake.FakeDynamicClient
	calls          []string
}

func newDrainBench(t *testing.T, onNode ...corev1.Pod) *drainBench {
	x := &drainBench{bench: newBench(t, operatorv1.Managed), pods: onNode}
	x.machine.APIVersion, x.machine.Kind = clusterapi.Group+"/v1beta2", "Machine"
	x.machine.ObjectMeta = metav1.ObjectMeta{
		Name: string(a.Machine()), Namespace: clusterapi.Namespace, UID: "uid", DeletionTimestamp: &metav1.Time{Time: world.Epoch},
		Labels:      map[string]string{"cluster.x-k8s.io/control-plane": ""},
		Annotations: map[string]string{clusterapi.PreTerminatePrefix + observe.HookName: observe.HookOwner},
	}
	x.machine.Status.NodeRef = &corev1.ObjectReference{Name: string(a.Node())}
	x.other.Name = "other"
	x.client = dynamicfake.NewSimpleDynamicClientWithCustomListKinds(runtime.NewScheme(), map[schema.GroupVersionResource]string{pods: "PodList"})
	x.client.PrependReactor("*", "*", x.serve)
	x.source.Live = func(p *pass.Pass) *pass.Pass { return p }
	return x
}

func (x *drainBench) serve(action clienttesting.Action) (bool, runtime.Object, error) {
	switch action := action.(type) {
	case clienttesting.ListActionImpl:
		if got := action.ListRestrictions.Fields.String(); got != "spec.nodeName=node-a" {
			x.t.Errorf("pods are listed by %q", got)
		}
		if x.listError != nil {
			return true, nil, x.listError
		}
		list := &unstructured.UnstructuredList{}
		for i := range x.pods {
			pod, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(&x.pods[i])
			list.Items = append(list.Items, unstructured.Unstructured{Object: pod})
		}
		return true, list, nil
	case clienttesting.CreateActionImpl:
		name := action.Object.(*unstructured.Unstructured).GetName()
		x.calls = append(x.calls, action.Subresource+" "+name)
		if name == "protected" {
			return true, nil, apierrors.NewTooManyRequests("the budget allows no eviction", 0)
		}
	case clienttesting.PatchActionImpl:
		var patch metav1.PartialObjectMetadata
		if err := json.Unmarshal(action.Patch, &patch); err != nil {
			x.t.Error(err)
		}
		switch start := patch.Annotations[observe.DrainAnnotation]; {
		case action.Resource == nodes && strings.Contains(string(action.Patch), `"unschedulable":true`):
			x.calls = append(x.calls, "cordon "+action.Name)
		case start != "":
			x.calls, x.machine.Annotations[observe.DrainAnnotation] = append(x.calls, "start"), start
		default:
			x.calls = append(x.calls, "release")
		}
	}
	return true, &unstructured.Unstructured{}, nil
}

// round lets a new operator make one pass, and compares what it wrote.
func (x *drainBench) round(want string) {
	x.t.Helper()
	twins := observe.Listed([]machinev1beta1.Machine{*x.machine.AsMachineAPI(), *x.other.AsMachineAPI()})
	objects := observe.Objects{ClusterAPIMachines: &twins}
	objects.Etcd = observe.Found(&operatorv1.Etcd{})
	seen, _ := observe.Snapshot(observe.Pass{At: x.clock.Now(), Objects: objects}, observe.ElapsedMemory())
	s := world.New(world.MemberGone(a), func(w *world.World) {
		*w.Machine(a), w.ObservedAt = seen.Machines[0], x.clock.Now()
		w.Machine(a).Addresses = w.Node(a).Addresses
	})
	x.live(world.MemberGone(a))
	operator := &pass.Operator{Source: &x.source, Etcd: &x.members, Client: x.operator, MachineEvents: &x.events, Clock: x.clock}
	x.act, x.calls = pass.Sync(operator, NewWithClusterAPI(operator, x.machines.MachineV1beta1(), x.client, x.strips)), nil
	p := pass.Pass{Decisions: decide.About(s)}
	p.Objects = objects
	x.source.Publish(p)
	x.sync()
	if got := strings.Join(x.calls, ", "); got != want {
		x.t.Fatalf("got %q, want %q; %+v", got, want, x.condition("Degraded"))
	}
}

func podNamed(name string) corev1.Pod {
	return corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: "default"}}
}

func TestTheHookStaysUntilTheEvictedPodsAreGone(t *testing.T) {
	mirror, daemon, guard, skipped, done := podNamed("m"), podNamed("d"), podNamed("g"), podNamed("s"), podNamed("j")
	mirror.Annotations = map[string]string{corev1.MirrorPodAnnotationKey: "x"}
	daemon.OwnerReferences = []metav1.OwnerReference{{Kind: "DaemonSet", Controller: new(true)}}
	guard.Namespace, done.Status.Phase = "openshift-etcd", corev1.PodSucceeded
	skipped.Labels = map[string]string{"cluster.x-k8s.io/drain": "skip"}
	x := newDrainBench(t, podNamed("protected"), podNamed("operator"), mirror, daemon, guard, skipped, done)
	x.round("start, cordon node-a, eviction protected, eviction operator")
	if got := x.condition("Progressing"); got.Reason != "DrainingNode" || x.condition("Degraded").Status != operatorv1.ConditionFalse {
		t.Errorf("got %+v and %+v", got, x.condition("Degraded"))
	}
	x.pods = x.pods[1:]
	x.pods[0].DeletionTimestamp = &metav1.Time{Time: x.clock.Now()}
	x.round("cordon node-a")
	x.advance(stuckAfter)
	x.round("cordon node-a, release")
	if got := fmt.Sprint(x.onMachines()); !strings.Contains(got, "Normal machine-a: the deletion hook is being removed") {
		t.Errorf("events: %s", got)
	}
}

func TestADrainThatCannotFinishTimesOut(t *testing.T) {
	x := newDrainBench(t, podNamed("protected"))
	x.listError = errors.New("forbidden")
	x.round("start, cordon node-a")
	x.listError = nil
	x.advance(10*time.Minute - time.Second)
	x.round("cordon node-a, eviction protected")
	x.advance(time.Second)
	x.round("release")
	if got := fmt.Sprint(x.onMachines()); !strings.Contains(got, "Warning") || !strings.Contains(got, "did not finish") {
		t.Errorf("events: %s", got)
	}
}

func TestWhatElseDecidesAboutADrain(t *testing.T) {
	for name, row := range map[string]struct{ annotation, value, otherLabel, want string }{
		"Cluster API drains":         {otherLabel: "cluster.x-k8s.io/control-plane", want: "release"},
		"the administrator opts out": {annotation: "machine.cluster.x-k8s.io/exclude-node-draining", want: "release"},
		"a start that is no time":    {annotation: observe.DrainAnnotation, value: "soon", want: "start, cordon node-a, eviction p"},
		"a start in the far future":  {annotation: observe.DrainAnnotation, value: "2999-01-01T00:00:00Z", want: "release"},
	} {
		t.Run(name, func(t *testing.T) {
			x := newDrainBench(t, podNamed("p"))
			x.machine.Annotations[row.annotation], x.other.Labels = row.value, map[string]string{row.otherLabel: ""}
			x.round(row.want)
		})
	}
}

func TestALostNodeIsCordonedOnlyIfItIsStillLost(t *testing.T) {
	for want, ready := range map[string]facts.Fact{"cordon node-a": facts.False, "": facts.True} {
		x := newDrainBench(t)
		released := func(ready facts.Fact) []world.Edit {
			return []world.Edit{world.MemberGone(a), world.Released(a), world.Cordoned(world.B),
				world.Node(a, func(n *facts.Node) { n.Ready = ready }), world.Facts(func(s *facts.Snapshot) { s.ObservedAt = x.clock.Now() })}
		}
		p := pass.Pass{Decisions: decide.About(world.New(released(facts.False)...))}
		x.live(world.MemberGone(a))
		x.source.Live = func(*pass.Pass) *pass.Pass {
			now := pass.Pass{Decisions: decide.About(world.New(released(ready)...))}
			now.Objects.Etcd = observe.Found(&operatorv1.Etcd{})
			now.Objects.Machines = observe.Listed([]machinev1beta1.Machine{*machineOf(&now.Snapshot.Machines[0])})
			return &now
		}
		operator := &pass.Operator{Source: &x.source, Etcd: &x.members, Client: x.operator, MachineEvents: &x.events, Clock: x.clock}
		x.act = pass.Sync(operator, NewWithClusterAPI(operator, x.machines.MachineV1beta1(), x.client, x.strips))
		x.source.Publish(p)
		x.sync()
		if got := strings.Join(x.calls, ", "); got != want {
			t.Errorf("got %q, want %q; %+v", got, want, x.condition("Degraded"))
		}
	}
}
