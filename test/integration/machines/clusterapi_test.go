//go:build integration

package machines

import (
	"context"
	"maps"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	configclient "github.com/openshift/client-go/config/clientset/versioned"
	machineclient "github.com/openshift/client-go/machine/clientset/versioned"
	operatorclient "github.com/openshift/client-go/operator/clientset/versioned"
	"github.com/openshift/library-go/pkg/controller/factory"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	testclock "k8s.io/utils/clock/testing"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/clusterapi"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/live"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// The lab has Cluster API's own CRD, in v1beta2. This one serves only the older version.
const clusterAPICRD = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: machines.cluster.x-k8s.io
  annotations: {api-approved.kubernetes.io: unapproved}
spec:
  group: cluster.x-k8s.io
  scope: Namespaced
  names: {kind: Machine, plural: machines}
  versions:
  - {name: v1beta1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
`

const bothHooks = "pre-drain=" + observe.HookOwner + " pre-terminate=" + observe.HookOwner

// twinScene is a scene whose Machines of Cluster API are read by the real observer, with the operator's ClusterRole.
type twinScene struct {
	*scene
	admin, asOperator dynamic.Interface
	twins             dynamic.ResourceInterface
	observer          *live.Observer
	time              *testclock.FakeClock
	// usedRights counts the observer's requests for the namespace of Cluster API and its objects.
	usedRights atomic.Int32
}

func newTwinScene(t *testing.T) *twinScene {
	s := &twinScene{scene: newScene(t), admin: dynamic.NewForConfigOrDie(cluster.Config), time: testclock.NewFakeClock(world.Epoch)}
	s.twins = s.admin.Resource(schema.GroupVersionResource{Group: clusterapi.Group, Version: "v1beta1", Resource: "machines"}).
		Namespace(clusterapi.Namespace)
	roles := must(os.ReadFile("../../../manifests/0000_20_etcd-operator_03_clusterrole.yaml"))(t)
	for document := range strings.SplitSeq(string(roles), "\n---\n") {
		s.create(document)
	}
	// The default variant of the CRD lacks the field.
	crds := s.admin.Resource(schema.GroupVersionResource{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"})
	must(crds.Patch(t.Context(), "machines.machine.openshift.io", types.JSONPatchType, []byte(`[{"op":"add","value":{"type":"string"},`+
		`"path":"/spec/versions/0/schema/openAPIV3Schema/properties/status/properties/authoritativeAPI"}]`), metav1.PatchOptions{}))(t)

	config := s.intercepted()
	config.Impersonate = rest.ImpersonationConfig{UserName: "system:serviceaccount:openshift-etcd-operator:etcd-operator"}
	config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			if strings.Contains(r.URL.Path, clusterapi.Namespace) {
				s.usedRights.Add(1)
			}
			return next.RoundTrip(r)
		})
	})
	s.asOperator = dynamic.NewForConfigOrDie(config)
	s.observer = live.New(live.Config{
		Kubernetes: kubernetes.NewForConfigOrDie(config), Dynamic: s.asOperator, Clock: s.time,
		OpenShiftConfig: configclient.NewForConfigOrDie(config), OpenShiftOperator: operatorclient.NewForConfigOrDie(config),
		OpenShiftMachine: machineclient.NewForConfigOrDie(cluster.Config),
		Etcd:             etcdclienttest.New(t, etcdclienttest.Options{}).Client(t),
	})
	s.observer.Start(t.Context())
	s.addObjects = func(o *observe.Objects) { o.ClusterAPIMachines = s.reread().ClusterAPIMachines }
	return s
}

func (s *twinScene) reread() observe.Objects {
	return s.observer.Reread(s.t.Context(), observe.Etcd{}, &facts.Snapshot{}).Objects
}

func (s *twinScene) create(text string) {
	s.t.Helper()
	object := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(text), &object.Object); err != nil {
		s.t.Fatal(err)
	}
	resource, _ := meta.UnsafeGuessKindToResource(object.GroupVersionKind())
	_, err := s.admin.Resource(resource).Namespace(object.GetNamespace()).Create(s.t.Context(), object, metav1.CreateOptions{})
	if err != nil && !apierrors.IsAlreadyExists(err) {
		s.t.Fatal(err)
	}
}

// twin creates the Cluster API Machine of a host, with an annotation of somebody else.
func (s *twinScene) twin(h world.Host) {
	s.t.Helper()
	s.create(`{apiVersion: cluster.x-k8s.io/v1beta1, kind: Machine, metadata: {name: ` + string(h.Machine()) +
		`, namespace: openshift-cluster-api, finalizers: [example/host], labels: {node-role.kubernetes.io/master: ""}, ` +
		`annotations: {theirs: kept}}, status: {phase: Running, nodeRef: {kind: Node, name: ` + string(h.Node()) +
		`}, addresses: [{type: InternalIP, address: ` + h.Address().String() + `}]}}`)
}

func (s *twinScene) patchTwin(h world.Host, patch string) {
	s.t.Helper()
	must(s.twins.Patch(s.t.Context(), string(h.Machine()), types.MergePatchType, []byte(patch), metav1.PatchOptions{}))(s.t)
}

func (s *twinScene) deleteTwin(h world.Host) {
	s.t.Helper()
	if err := s.twins.Delete(s.t.Context(), string(h.Machine()), metav1.DeleteOptions{}); err != nil {
		s.t.Fatal(err)
	}
}

func (s *twinScene) setAuthority(h world.Host, api string) {
	s.t.Helper()
	s.until("authoritativeAPI is stored", func() bool {
		patched := must(s.machines.MachineV1beta1().Machines(machineNamespace).Patch(s.t.Context(), string(h.Machine()),
			types.MergePatchType, []byte(`{"status":{"authoritativeAPI":"`+api+`"}}`), metav1.PatchOptions{}, "status"))(s.t)
		return string(patched.Status.AuthoritativeAPI) == api
	})
}

func (s *twinScene) until(what string, holds func() bool) {
	s.t.Helper()
	err := wait.PollUntilContextTimeout(s.t.Context(), poll, patience, true, func(context.Context) (bool, error) { return holds(), nil })
	if err != nil {
		s.t.Fatalf("wait until %s: %v", what, err)
	}
}

// wantAfterPass lets the hook controller act, and compares the hooks of a host's twin.
func (s *twinScene) wantAfterPass(h world.Host, want string) {
	s.t.Helper()
	s.observe()
	s.sync(s.controller())
	annotations := must(s.twins.Get(s.t.Context(), string(h.Machine()), metav1.GetOptions{}))(s.t).GetAnnotations()
	var hooks []string
	for _, key := range slices.Sorted(maps.Keys(annotations)) {
		if point, ours := strings.CutSuffix(key, ".delete.hook.machine.cluster.x-k8s.io/EtcdQuorumOperator"); ours {
			hooks = append(hooks, point+"="+annotations[key])
		}
	}
	if got := strings.Join(hooks, " "); got != want || annotations["theirs"] != "kept" {
		s.t.Fatalf("the twin of %s has %v, want %q", h.Machine(), annotations, want)
	}
}

func (s *twinScene) controller() factory.Controller {
	shared := s.shared()
	shared.MachineEvents = pass.NewMachineEvents(s.t.Context(), s.kube.CoreV1(), "test")
	return pass.New(shared, hook.NewWithClusterAPI(shared, s.machines.MachineV1beta1(), s.asOperator, s.strips))
}

// R4.8, R4.9, R4.10. It is one test, because a cluster gains Cluster API only once.
func TestClusterAPIAppearsAndItsMachinesAreProtected(t *testing.T) {
	s := newTwinScene(t)
	s.hosts(a, b, c)
	cached := func() observe.Objects {
		s.time.Step(time.Minute)
		return s.observer.Observe(t.Context()).Objects
	}
	if _, err := s.kube.CoreV1().Namespaces().Get(t.Context(), clusterapi.Namespace, metav1.GetOptions{}); err == nil {
		t.Skip("an earlier run has installed Cluster API in this cluster")
	}

	t.Log("Without Cluster API no new right is used.")
	s.until("Cluster API is known to be absent", func() bool { return cached().ClusterAPIMachines == nil })
	if s.reread().ClusterAPIMachines != nil || s.usedRights.Load() != 0 {
		t.Fatalf("%d requests for Cluster API", s.usedRights.Load())
	}

	t.Log("A cluster that hosts other clusters has the CRD, and not the namespace.")
	s.create(clusterAPICRD)
	s.until("the CRD is discovered", func() bool { return s.reread().ClusterAPIMachines == nil && s.usedRights.Load() > 0 })

	t.Log("The running observer finds Cluster API, and watches it.")
	must(s.kube.CoreV1().Namespaces().Create(t.Context(),
		&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: clusterapi.Namespace}}, metav1.CreateOptions{}))(t)
	s.until("the Machines are listed", func() bool {
		list := cached().ClusterAPIMachines
		return list != nil && list.Complete.Holds()
	})
	s.twin(a)
	s.until("the twin is seen", func() bool {
		objects := cached()
		return objects.InClusterAPI("machine-a")
	})

	t.Log("A migration that begins right before the write stops it.")
	s.setAuthority(a, "MachineAPI")
	s.overtake(func() { s.setAuthority(a, "Migrating") })
	s.wantAfterPass(a, "")
	if got := s.get(a).Spec.LifecycleHooks.PreTerminate; len(got) != 0 {
		t.Fatalf("machine-a migrates, and got the pre-terminate hooks %v", got)
	}
	s.setAuthority(a, "MachineAPI")

	t.Log("While the Machine API is in charge, both hooks go there.")
	s.wantAfterPass(a, "")
	if got := s.get(a).Spec.LifecycleHooks.PreTerminate; len(got) != 1 || len(s.get(b).Spec.LifecycleHooks.PreTerminate) != 0 {
		t.Fatalf("only machine-a has a twin; its pre-terminate hooks are %v", got)
	}

	t.Log("Nothing is written during the migration.")
	s.setAuthority(a, "Migrating")
	s.update(a, "somebody", stripHook)
	s.wantAfterPass(a, "")
	s.wantHooks("")
	s.setAuthority(a, "ClusterAPI")
	s.wantAfterPass(a, bothHooks)
	s.wantHooks("")
	s.until("the event is on the twin", func() bool {
		return len(must(s.kube.CoreV1().Events(clusterapi.Namespace).List(t.Context(), metav1.ListOptions{}))(t).Items) > 0
	})

	t.Log("The hooks stay until the member has gone.")
	s.deleteTwin(a)
	s.wantAfterPass(a, bothHooks)
	s.leave(a)

	t.Log("They also stay until the node is drained, which the operator's ClusterRole allows.")
	onNode := s.kube.CoreV1().Pods(clusterapi.Namespace)
	s.create(`{apiVersion: v1, kind: ServiceAccount, metadata: {name: default, namespace: openshift-cluster-api}}`)
	s.create(`{apiVersion: v1, kind: Pod, metadata: {name: tenant, namespace: openshift-cluster-api}, ` +
		`spec: {nodeName: node-a, containers: [{name: c, image: any}]}}`)
	s.wantAfterPass(a, bothHooks)
	if must(onNode.Get(t.Context(), "tenant", metav1.GetOptions{}))(t).DeletionTimestamp == nil ||
		!must(s.kube.CoreV1().Nodes().Get(t.Context(), "node-a", metav1.GetOptions{}))(t).Spec.Unschedulable {
		t.Fatal("the pod is not evicted, or the node is not cordoned")
	}
	if err := onNode.Delete(t.Context(), "tenant", *metav1.NewDeleteOptions(0)); err != nil {
		t.Fatal(err)
	}
	s.wantAfterPass(a, "")

	t.Log("A Machine that exists only in Cluster API gets them, unless it is deleted right before the write.")
	s.twin(d)
	s.overtake(func() { s.deleteTwin(d) })
	s.wantAfterPass(d, "")
	s.patchTwin(d, `{"metadata":{"finalizers":null}}`)
	s.twin(d)
	s.node(d)
	s.member(d, false)

	t.Log("A writer that is always faster does not keep them away, and loses no annotation.")
	s.patchTwin(d, `{"metadata":{"annotations":null}}`)
	turn := 0
	defer s.overtake(nil)
	s.alwaysOvertake(func() {
		turn++
		s.patchTwin(d, `{"metadata":{"annotations":{"theirs":"kept","turn":"`+strconv.Itoa(turn)+`"}}}`)
	})
	s.wantAfterPass(d, bothHooks)
	s.overtake(nil)

	t.Log("A Machine without any annotation gets them too.")
	s.patchTwin(d, `{"metadata":{"annotations":null}}`)
	s.strips = hook.NewStrips(s.clock)
	s.observe()
	s.sync(s.controller())
	if got := must(s.twins.Get(t.Context(), "machine-d", metav1.GetOptions{}))(t).GetAnnotations(); len(got) != 2 {
		t.Fatalf("the twin of machine-d has %v", got)
	}
	s.patchTwin(d, `{"metadata":{"annotations":{"theirs":"kept"}}}`)

	t.Log("The escape hatch stays open.")
	s.deleteTwin(d)
	s.patchTwin(d, `{"metadata":{"annotations":{"`+clusterapi.PreDrainPrefix+observe.HookName+`":null}}}`)
	s.wantAfterPass(d, "pre-terminate="+observe.HookOwner)
	s.patchTwin(d, `{"metadata":{"annotations":{"`+clusterapi.PreTerminatePrefix+observe.HookName+`":null}}}`)
	s.wantAfterPass(d, "")

	t.Log("A Machine of the Machine API that has a twin loses both hooks.")
	s.twin(b)
	s.wantAfterPass(b, "")
	s.delete(b)
	s.leave(b)
	s.wantAfterPass(b, "")
	if hooks := s.get(b).Spec.LifecycleHooks; len(hooks.PreDrain)+len(hooks.PreTerminate) > 0 {
		t.Errorf("machine-b keeps %+v", hooks)
	}
}
