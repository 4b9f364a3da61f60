//go:build integration

package plugin

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/streaming/pkg/httpstream/wsstream"
	"sigs.k8s.io/yaml"

	ft "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather/mustgathertest"
	"github.com/openshift/cluster-etcd-operator/test/integration/kube"
)

const (
	machines = "/apis/machine.openshift.io/v1beta1/namespaces/openshift-machine-api/machines"
	sets     = "/apis/machine.openshift.io/v1/namespaces/openshift-machine-api/controlplanemachinesets"
	hosts    = "/apis/metal3.io/v1alpha1/namespaces/openshift-machine-api/baremetalhosts"
	leases   = "/apis/coordination.k8s.io/v1/namespaces/openshift-etcd-operator/leases"
	etcds    = "/apis/operator.openshift.io/v1/etcds"
	configs  = "/apis/config.openshift.io/v1/"
	rbac     = "/apis/rbac.authorization.k8s.io/v1/"

	masterLabels = `{machine.openshift.io/cluster-api-machine-role: master, machine.openshift.io/cluster-api-machine-type: master,
  machine.openshift.io/cluster-api-cluster: c}`
	ourHook = `{name: EtcdQuorumOperator, owner: clusteroperator/etcd}`
)

// stage is a real API server on which the test plays the operator and the Machine API. There is no kubelet, so the
// front door prints what etcdctl would; the lab's scenario replace-by-command has the real one.
type stage struct {
	*testing.T
	api     rest.Interface
	config  *rest.Config
	etcdctl atomic.Pointer[map[string]string]
	// away makes the API server unavailable.
	away atomic.Bool
	// failing is a resource whose list fails.
	failing atomic.Value
}

func (s *stage) send(verb, uri, contentType, object string) {
	s.Helper()
	body, err := yaml.YAMLToJSON([]byte(object))
	check(s.T, err)
	result := s.api.Verb(verb).AbsPath(uri).SetHeader("Content-Type", contentType).Body(body).Do(s.Context())
	check(s.T, result.Error())
}

func (s *stage) create(uri, object string, args ...any) {
	s.Helper()
	s.send(http.MethodPost, uri, "application/json", fmt.Sprintf(object, args...))
}

func (s *stage) patch(uri, object string, args ...any) {
	s.Helper()
	s.send(http.MethodPatch, uri, "application/merge-patch+json", fmt.Sprintf(object, args...))
}

func (s *stage) delete(uri string) {
	s.Helper()
	s.send(http.MethodDelete, uri, "application/json", "{}")
}

func (s *stage) members(edits ...ft.Edit) {
	snapshot := ft.New(edits...)
	files := mustgathertest.Files(&snapshot)
	s.etcdctl.Store(&files)
}

// provision gives a Machine its host, as the Machine API would, and the operator's hook.
func (s *stage) provision(machine string, h ft.Host) {
	addresses := fmt.Sprintf(`addresses: [{type: InternalIP, address: %s}]`, h.Address())
	s.create("/api/v1/nodes", `{metadata: {name: %s, labels: {node-role.kubernetes.io/master: ""}},
  status: {%s, conditions: [{type: Ready, status: "True"}]}}`, h.Node(), addresses)
	s.patch(machines+"/"+machine, `{metadata: {finalizers: [machine.openshift.io/machine]},
  spec: {providerID: "cloud://%s", lifecycleHooks: {preDrain: [%s]}}}`, h, ourHook)
	s.patch(machines+"/"+machine+"/status", `{status: {phase: Running, nodeRef: {name: %s}, %s}}`, h.Node(), addresses)
}

func (s *stage) addHost(h ft.Host) {
	s.create(machines, `{apiVersion: machine.openshift.io/v1beta1, kind: Machine,
  metadata: {name: %s, labels: %s, annotations: {metal3.io/BareMetalHost: host}},
  spec: {metadata: {labels: {rack: one}}, providerSpec: {value: {size: large}}}}`, h.Machine(), masterLabels)
	s.provision(string(h.Machine()), h)
}

func (s *stage) destroy(h ft.Host) {
	s.patch(machines+"/"+string(h.Machine()), `{metadata: {finalizers: null}}`)
	s.delete("/api/v1/nodes/" + string(h.Node()))
}

// expectMachines checks how many Machines there are and which are deleting, and returns the one that the command created.
func (s *stage) expectMachines(count int, deleting ...ft.Host) (created machinev1beta1.Machine) {
	s.Helper()
	var list machinev1beta1.MachineList
	text, err := s.api.Get().AbsPath(machines).DoRaw(s.Context())
	check(s.T, err)
	check(s.T, json.Unmarshal(text, &list))
	for _, m := range list.Items {
		want := slices.ContainsFunc(deleting, func(h ft.Host) bool { return string(h.Machine()) == m.Name })
		if len(list.Items) != count || want != (m.DeletionTimestamp != nil) {
			s.Fatalf("of %d Machines, %s has the deletionTimestamp %v", len(list.Items), m.Name, m.DeletionTimestamp)
		}
		if m.Annotations["etcd.openshift.io/replaces"] != "" {
			created = m
		}
	}
	return created
}

func (s *stage) door(user string) *frontDoor {
	d := newFrontDoor(s.T, s.config, user)
	d.mutex.Lock()
	defer d.mutex.Unlock()
	d.intercept = func(w http.ResponseWriter, r *http.Request) bool {
		words := r.URL.Query()["command"]
		if s.away.Load() || s.failing.Load() == path.Base(r.URL.Path) {
			w.WriteHeader(http.StatusServiceUnavailable)
			return true
		}
		if len(words) == 0 {
			// Logs are empty. For them too, the API server would dial the node's made-up address.
			return path.Base(r.URL.Path) == "log"
		}
		conn := wsstream.NewConn(map[string]wsstream.ChannelProtocolConfig{"v5.channel.k8s.io": {
			Binary: true, Channels: []wsstream.ChannelType{wsstream.IgnoreChannel, wsstream.WriteChannel},
		}})
		if _, channels, err := conn.Open(w, r); err == nil {
			file := path.Join(mustgathertest.Image, "etcd_info", words[3]+"_"+words[4]+".json")
			_, _ = io.WriteString(channels[1], (*s.etcdctl.Load())[file])
			_ = conn.Close()
		}
		return true
	}
	return d
}

// running is a command that runs beside the test.
type running struct {
	*testing.T
	lines     *bufio.Scanner
	status    chan int
	interrupt context.CancelFunc
}

func (s *stage) start(d *frontDoor, node string) *running {
	ctx, cancel := context.WithTimeout(s.Context(), 2*time.Minute)
	in, out := io.Pipe()
	r := &running{s.T, bufio.NewScanner(in), make(chan int, 1), cancel}
	go func() {
		r.status <- d.run(ctx, out, "replace", node)
		_ = out.Close()
	}()
	return r
}

func (r *running) await(text string) {
	r.Helper()
	for r.lines.Scan() {
		if r.Log(r.lines.Text()); strings.Contains(r.lines.Text(), text) {
			return
		}
	}
	r.Fatalf("the command never printed %q", text)
}

func (r *running) exits(status int, text string) {
	r.Helper()
	for r.await(text); r.lines.Scan(); {
	}
	if got := <-r.status; got != status {
		r.Fatalf("the exit status is %d, want %d", got, status)
	}
}

func newStage(t *testing.T) *stage {
	cluster, err := kube.Start(t.Context())
	if cluster != nil {
		t.Cleanup(cluster.Stop)
	}
	check(t, err)
	client, err := kubernetes.NewForConfig(cluster.Config)
	check(t, err)
	s := &stage{T: t, api: client.RESTClient(), config: cluster.Config}
	const crds, crd = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", `{metadata: {name: %s.%s},
  spec: {group: %[2]s, scope: Namespaced, names: {plural: %[1]s, kind: %[3]s}, versions: [{name: %[4]s, served: true,
  storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`
	s.create(crds, crd, "baremetalhosts", "metal3.io", "BareMetalHost", "v1alpha1")
	s.create(crds, crd, "machines", "cluster.x-k8s.io", "Machine", "v1beta2")
	s.create(etcds, `{apiVersion: operator.openshift.io/v1, kind: Etcd, metadata: {name: cluster},
  spec: {managementState: Managed, observedConfig: {controlPlane: {replicas: 3}}}}`)
	const config = `{apiVersion: config.openshift.io/v1, kind: %s, metadata: {name: %s}, spec: {%s}}`
	s.create(configs+"clusterversions", config, "ClusterVersion", "version", "clusterID: c")
	s.patch(configs+"clusterversions/version/status", `{status: {availableUpdates: [], desired: {version: "4.22.0", image: i},
  observedGeneration: 1, versionHash: h, capabilities: {enabledCapabilities: [MachineAPI]}}}`)
	s.create(configs+"infrastructures", config, "Infrastructure", "cluster", "")
	s.patch(configs+"infrastructures/cluster/status", `{status: {controlPlaneTopology: HighlyAvailable}}`)
	s.create("/api/v1/namespaces/kube-system/configmaps", `{metadata: {name: bootstrap}, data: {status: complete}}`)
	s.create("/api/v1/namespaces/openshift-etcd/pods",
		`{metadata: {name: etcd-node-c, labels: {app: etcd}}, spec: {nodeName: node-c, containers: [{name: etcd, image: x}]}}`)
	s.create("/api/v1/nodes", `{metadata: {name: worker}}`)
	for _, h := range []ft.Host{ft.A, ft.B, ft.C} {
		s.addHost(h)
	}
	s.members()
	return s
}

// refusals checks all that stops the command before it changes anything. It leaves a cluster that this operator runs.
func (s *stage) refusals(admin *frontDoor) {
	const old, lease = machines + "/machine-a", leases + "/openshift-cluster-etcd-operator-lock"
	admin.expect(s.T, "replace", 2, "accepts 1 arg")
	admin.expect(s.T, "replace node-a", 1, "the stock operator")
	s.patch(etcds+"/cluster/status", `{status: {latestAvailableRevision: 1,
  conditions: [{type: ExplanationControllerDegraded, status: "False", lastTransitionTime: "2026-01-01T00:00:00Z"}]}}`)
	s.create(leases, `{metadata: {name: %s}, spec: {holderIdentity: operator_1, renewTime: "2020-01-01T00:00:00.000000Z"}}`, path.Base(lease))
	admin.expect(s.T, "replace node-a", 1, "the operator does not run")
	s.patch(lease, `{spec: {holderIdentity: operator_1, renewTime: "%s"}}`, time.Now().Add(time.Hour).UTC().Format(metav1.RFC3339Micro))
	s.patch(etcds+"/cluster", `{spec: {managementState: Unmanaged}}`)
	admin.expect(s.T, "replace node-a", 1, "the operator is Unmanaged")
	s.patch(etcds+"/cluster", `{spec: {managementState: Managed}}`)

	admin.expect(s.T, "replace worker", 1, "not a control-plane node")
	admin.expect(s.T, "replace typo", 1, "the nodes are node-a, node-b, node-c")
	s.members(ft.HostDead(ft.B, 0))
	admin.expect(s.T, "replace node-a", 1, "voter node-b is not healthy")
	s.members(ft.HostDead(ft.B, 0), ft.HostDead(ft.C, 0))
	admin.expect(s.T, "replace node-b --dry-run", 1, "quorum", "fewer than a quorum")
	s.members()

	reader := s.door("reader")
	reader.expect(s.T, "replace node-a", 1, "cluster-admin", "forbidden")
	s.create(rbac+"clusterroles", `{metadata: {name: r}, rules: [{apiGroups: ["*"], resources: ["*"], verbs: [get, list, create]}]}`)
	s.create(rbac+"clusterrolebindings",
		`{metadata: {name: r}, roleRef: {kind: ClusterRole, name: r}, subjects: [{kind: User, name: reader}]}`)

	s.patch(old, `{spec: {providerSpec: {value: {network: {devices: [{ipAddrs: [192.0.2.10/24]}]}}}}}`)
	admin.expect(s.T, "replace node-a", 1, "static address (ipAddrs)")
	s.patch(old, `{spec: {providerSpec: {value: {network: {devices: [{addressesFromPools: [{group: installer.openshift.io}]}]}}}}}`)
	admin.expect(s.T, "replace node-a --dry-run", 0, "IPAddressClaim", "you must bind it")
	s.patch(old, `{spec: {providerSpec: {value: {kind: AzureMachineProviderSpec}}}}`)
	admin.expect(s.T, "replace node-a", 1, "no internalLoadBalancer")
	s.patch(old, `{spec: {providerSpec: {value: {network: null, kind: BareMetalMachineProviderSpec,
  hostSelector: {matchExpressions: [{key: rack, operator: in, values: [one]}]}}}}}`)
	const host = `{apiVersion: metal3.io/v1alpha1, kind: BareMetalHost, metadata: {name: %s, labels: {rack: %s}}, spec: {%s},
  status: {provisioning: {state: %s}}}`
	s.create(hosts, host, "taken", "one", "consumerRef: {name: m}", "available")
	s.create(hosts, host, "elsewhere", "two", "", "available")
	s.create(hosts, host, "external", "one", "externallyProvisioned: true", "available")
	s.create(hosts, host, "spare", "one", "", "inspecting")
	admin.expect(s.T, "replace node-a", 1, "no BareMetalHost is available")
	s.patch(hosts+"/spare", `{status: {provisioning: {state: available}}}`)
	admin.expect(s.T, "replace node-a --dry-run", 0, "1. Create Machine machine-a-", "3. Delete Machine machine-a.",
		"BareMetalHosts at random: spare.", "nothing was changed")
	reader.expect(s.T, "replace node-a", 1, `cannot delete resource "machines"`)
	s.expectMachines(3)
}

func TestAMachineIsReplaced(t *testing.T) {
	s := newStage(t)
	admin := s.door("")
	s.refusals(admin)
	// An inactive set creates nothing.
	s.create(sets, `{apiVersion: machine.openshift.io/v1, kind: ControlPlaneMachineSet, metadata: {name: cluster},
  spec: {state: Inactive, replicas: 3, selector: {matchLabels: %s}, template: {machineType: machines_v1beta1_machine_openshift_io,
  machines_v1beta1_machine_openshift_io: {metadata: {labels: %[1]s}, spec: {providerSpec: {value: {size: large}}}}}}}`, masterLabels)

	// The new Machine fails.
	run := s.start(admin, "node-a")
	run.await("Created Machine")
	fresh := s.expectMachines(4)
	if fresh.Spec.ProviderID != nil || len(fresh.Spec.LifecycleHooks.PreDrain)+len(fresh.Finalizers) > 0 || len(fresh.Annotations) != 1 ||
		len(fresh.Labels) != 3 || fresh.Spec.Labels["rack"] != "one" || !strings.Contains(string(fresh.Spec.ProviderSpec.Value.Raw), "large") {
		t.Errorf("the copy is %+v", fresh)
	}
	s.patch(machines+"/"+fresh.Name+"/status", `{status: {phase: Failed, errorMessage: over quota}}`)
	run.await("error: the new Machine " + fresh.Name + " has failed")
	run.exits(1, "over quota")
	s.expectMachines(4)
	s.delete(machines + "/" + fresh.Name)

	// The second try is interrupted, and the third outlasts an outage.
	run = s.start(admin, "node-a")
	run.await("Created Machine")
	run.interrupt()
	run.exits(1, "interrupted")
	admin.expect(t, "replace node-b", 1, "Machine machine-a is being replaced")
	run = s.start(admin, "node-a")
	run.await(fresh.Name + " is new and has no member")
	s.away.Store(true)
	s.provision(fresh.Name, ft.D)
	run.await("Retrying")
	s.expectMachines(4)
	s.members(ft.Learner(ft.D))
	s.away.Store(false)
	run.await("Requested the deletion of Machine machine-a")
	s.expectMachines(4, ft.A)
	s.members(ft.Voter(ft.D), ft.MemberGone(ft.A))
	s.destroy(ft.A)
	run.exits(0, "Done: node-a is gone, and etcd has 3 healthy voters")
	admin.expect(t, "replace node-a", 0, "nothing to create or delete", "Done")
	s.expectMachines(3)

	// An active set creates the Machine. The host is dead, so the old Machine goes before the new member joins.
	s.patch(sets+"/cluster", `{spec: {state: Active}}`)
	const degraded = `{status: {conditions: [{type: Degraded, status: "%s", reason: UnmanagedNodes, message: a node has no Machine,
  lastTransitionTime: "2026-01-01T00:00:00Z"}]}}`
	s.patch(sets+"/cluster/status", degraded, "True")
	admin.expect(t, "replace node-b", 1, "Degraded", "a node has no Machine", "oc delete controlplanemachineset")
	s.patch(sets+"/cluster/status", degraded, "False")
	for _, strategy := range []string{"OnDelete", "RollingUpdate"} {
		s.patch(sets+"/cluster", `{spec: {strategy: {type: %s}}}`, strategy)
		admin.expect(t, "replace node-b --dry-run", 0, "1. Delete Machine machine-b. 2. The ControlPlaneMachineSet creates")
	}
	s.members(ft.Voter(ft.D), ft.MemberGone(ft.A), ft.HostDead(ft.B, 0))
	s.delete("/api/v1/nodes/node-b")
	run = s.start(admin, "node-b")
	run.await("Requested the deletion of Machine machine-b")
	run.interrupt()
	run.exits(1, "interrupted")
	s.expectMachines(3, ft.B)
	s.members(ft.Voter(ft.D), ft.MemberGone(ft.A, ft.B))
	s.patch(machines+"/machine-b", `{metadata: {finalizers: null}}`)
	run = s.start(admin, "node-b")
	run.await("machine-c is Running")
	s.expectMachines(2)
	s.members(ft.Voter(ft.D, ft.E), ft.MemberGone(ft.A, ft.B))
	s.addHost(ft.E)
	run.exits(0, "Done")

	s.inClusterAPI(admin)

	admin.mutex.Lock()
	defer admin.mutex.Unlock()
	for _, r := range admin.requests {
		if kind := path.Base(r.URL.Path); kind == "secrets" || kind == "log" {
			t.Fatalf("replace has read %s", r.URL)
		}
	}
}

// The command starts while the API server is away, no operator runs, and the Node of the dead host is still Ready. The copy
// never boots, so an administrator creates a Machine in another zone.
func TestADeadHostIsReplacedAtOnce(t *testing.T) {
	s := newStage(t)
	s.patch(etcds+"/cluster/status", `{status: {latestAvailableRevision: 1,
  conditions: [{type: ExplanationControllerDegraded, status: "False", lastTransitionTime: "2026-01-01T00:00:00Z"}]}}`)
	const zone = `{metadata: {labels: {machine.openshift.io/zone: %s}}}`
	for _, h := range []ft.Host{ft.A, ft.B, ft.C} {
		s.patch(machines+"/"+string(h.Machine()), zone, h)
		s.readyPod(h)
	}
	s.members(ft.HostDead(ft.A, 0))
	s.away.Store(true)
	run := s.start(s.door(""), "node-a")
	run.await("Retrying")
	s.failing.Store("etcds")
	s.away.Store(false)
	run.await("Waiting: the etcd resource could not be read")
	s.failing.Store("")
	run.await("the operator does not run")
	run.await("Created Machine")
	run.await("Waiting: node-a does not answer")
	copied := s.expectMachines(4).Name
	s.patch("/api/v1/nodes/node-a/status", `{status: {conditions: [{type: Ready, status: Unknown}]}}`)
	run.await("oc delete machines.machine.openshift.io " + copied)

	s.addHost(ft.D)
	run.await("Machine machine-d takes the place of machine-a")
	run.await("Requested the deletion of Machine machine-a")
	s.patch(machines+"/machine-d", zone, ft.B)
	run.await("from zone a to zone b, which then has 2 of 3 voters")
	s.expectMachines(5, ft.A)
	s.members(ft.Voter(ft.D), ft.MemberGone(ft.A))
	s.destroy(ft.A)
	run.exits(0, "Done")
}

func (s *stage) readyPod(h ft.Host) {
	const pods = "/api/v1/namespaces/openshift-etcd/pods"
	if h != ft.C {
		s.create(pods, `{metadata: {name: etcd-%s, labels: {app: etcd}}, spec: {nodeName: %[1]s, containers: [{name: etcd, image: x}]}}`, h.Node())
	}
	s.patch(pods+"/etcd-"+string(h.Node())+"/status", `{status: {conditions: [{type: Ready, status: "True"}],
  containerStatuses: [{name: etcd, ready: true, state: {running: {}}}]}}`)
}

// inClusterAPI replaces machine-c once it exists only in Cluster API.
func (s *stage) inClusterAPI(admin *frontDoor) {
	const twins = "/apis/cluster.x-k8s.io/v1beta2/namespaces/openshift-cluster-api/machines"
	s.create("/api/v1/namespaces", `{metadata: {name: openshift-cluster-api}}`)
	s.create(twins, `{apiVersion: cluster.x-k8s.io/v1beta2, kind: Machine, metadata: {name: machine-c, finalizers: [a.b/c],
  labels: {node-role.kubernetes.io/master: ""}, annotations: {
    pre-drain.delete.hook.machine.cluster.x-k8s.io/EtcdQuorumOperator: clusteroperator/etcd,
    pre-terminate.delete.hook.machine.cluster.x-k8s.io/EtcdQuorumOperator: clusteroperator/etcd}},
  status: {phase: Running, nodeRef: {name: node-c}}}`)
	s.patch(machines+"/machine-c", `{metadata: {finalizers: null}}`)
	s.delete(machines + "/machine-c")
	admin.expect(s.T, "replace node-c", 1, "exists only in Cluster API")
	s.members(ft.Voter(ft.D, ft.E), ft.MemberGone(ft.A, ft.B), ft.Learner(ft.F))
	s.addHost(ft.F)
	run := s.start(admin, "node-c")
	run.await("Requested the deletion of Machine machine-c")
	run.interrupt()
	run.exits(1, "interrupted")
	twin, err := s.api.Get().AbsPath(twins, "machine-c").DoRaw(s.Context())
	if err != nil || !strings.Contains(string(twin), "deletionTimestamp") {
		s.Errorf("the Machine of Cluster API is %s, %v", twin, err)
	}
}
