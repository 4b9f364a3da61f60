package installer

import (
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/operator/events"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes/fake"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

var allNodes = []string{"node-a", "node-b", "node-c"}

// hosts are three nodes at revision 2 whose kubelets run the pods that refresh makes.
type hosts struct {
	t *testing.T
	*controller
	clock         *clocktesting.FakeClock
	secrets, pods cache.Indexer
	source        *passtest.Source
	// edits, clusterID and uids make the next pass. A clusterID of 0 is an unknown member list.
	edits     []factstest.Edit
	clusterID uint64
	uids      map[string]types.UID
	upgrading bool
	// outcome says how a pod ends.
	outcome func(*corev1.Pod) corev1.PodPhase
	// made are the pods of the last call of settle, and result is that of its last pass.
	made   []*corev1.Pod
	result pass.Result
}

// newHosts returns hosts that have everything.
func newHosts(t *testing.T) *hosts {
	byNamespace := cache.Indexers{cache.NamespaceIndex: cache.MetaNamespaceIndexFunc}
	h := &hosts{
		t: t, controller: cached(t), clock: clocktesting.NewFakeClock(now), source: &passtest.Source{},
		secrets: cache.NewIndexer(cache.MetaNamespaceKeyFunc, byNamespace), pods: cache.NewIndexer(cache.MetaNamespaceKeyFunc, byNamespace),
		clusterID: 0xc1, uids: map[string]types.UID{}, outcome: func(*corev1.Pod) corev1.PodPhase { return corev1.PodSucceeded },
	}
	h.Operator = &pass.Operator{
		Source: h.source, Client: passtest.NewEtcdResource(operatorv1.Managed), Clock: h.clock,
		Recorder: events.NewInMemoryRecorder("test", h.clock),
	}
	h.Pods, h.AllPods, h.Secrets = fake.NewClientset().CoreV1(), corelisters.NewPodLister(h.pods), corelisters.NewSecretLister(h.secrets)
	for _, node := range allNodes {
		h.uids[node] = "first"
		h.issue(node, "first")
	}
	h.settle()
	return h
}

func (h *hosts) must(err error) {
	h.t.Helper()
	if err != nil {
		h.t.Fatal(err)
	}
}

func (h *hosts) issue(node, certificate string) {
	for _, leaf := range install.Leaves {
		h.must(h.secrets.Add(&corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: leaf.Kind + "-" + node},
			Data:       map[string][]byte{corev1.TLSCertKey: []byte(certificate)},
		}))
	}
}

func (h *hosts) pass() *pass.Pass {
	s, p := factstest.New(h.edits...), members()
	s.ObservedAt, s.ClusterID, s.LatestRevision = h.clock.Now(), h.clusterID, 2
	if h.clusterID == 0 {
		s.MemberList, s.Members, p.Etcd = facts.Unknown, nil, observe.Etcd{}
	}
	for i := range s.Nodes {
		name := string(s.Nodes[i].Name)
		s.Nodes[i].Etcd.Revision, s.NodeStatuses[i].Current = 2, 2
		p.Objects.Nodes.Items = append(p.Objects.Nodes.Items, corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, UID: h.uids[name]}})
	}
	p.Decisions = decide.About(s)
	if h.upgrading {
		passtest.ShowVersions(p, "operator")
	}
	return p
}

// settle runs passes, a second apart, until nothing more happens, and returns the names of the pods that were made.
func (h *hosts) settle() (names []string) {
	h.t.Helper()
	h.made = nil
	for range 30 {
		h.clock.Step(time.Second)
		h.result = pass.Result{}
		p := h.pass()
		h.refresh(h.t.Context(), p, &h.result)
		h.bringBinary(h.t.Context(), p, &h.result)
		list, err := h.Pods.Pods(namespace).List(h.t.Context(), metav1.ListOptions{})
		h.must(err)
		var all []any
		before := len(names)
		for i := range list.Items {
			pod := &list.Items[i]
			if pod.CreationTimestamp.IsZero() {
				pod.CreationTimestamp, pod.Status.Phase = metav1.NewTime(h.clock.Now()), h.outcome(pod)
				_, err := h.Pods.Pods(namespace).Update(h.t.Context(), pod, metav1.UpdateOptions{})
				h.must(err)
				h.made, names = append(h.made, pod), append(names, pod.Name)
			}
			all = append(all, pod)
		}
		h.must(h.pods.Replace(all, ""))
		if !h.result.Again && len(names) == before {
			return names
		}
	}
	h.t.Fatalf("pods are made without end: %v", names)
	return nil
}

// expect settles, and checks on which nodes pods with a label were made.
func (h *hosts) expect(when, app string, nodes ...string) {
	h.t.Helper()
	h.settle()
	var got []string
	for _, pod := range h.made {
		if pod.Labels[appLabel] == app {
			got = append(got, pod.Spec.NodeName)
		}
	}
	if !slices.Equal(got, nodes) {
		h.t.Fatalf("%s: %s pods on %v, want %v (%v)", when, app, got, nodes, h.result.Errors)
	}
}

// mounted lists the Secrets and the downward API files that a pod needs in order to start.
func mounted(pod *corev1.Pod) (names []string) {
	for _, volume := range pod.Spec.Volumes {
		if volume.Projected == nil {
			continue
		}
		for _, source := range volume.Projected.Sources {
			if source.Secret != nil {
				names = append(names, source.Secret.Name)
			}
			if source.DownwardAPI != nil {
				names = append(names, source.DownwardAPI.Items[0].Path)
			}
		}
	}
	return names
}

// R13.10
func TestCertificatesReachAHostWithoutAMemberList(t *testing.T) {
	h := newHosts(t)
	h.clusterID = 0
	h.issue("node-b", "for a new address")
	h.expect("without a member list", appFiles, "node-b")
	if got := mounted(h.made[0]); slices.Contains(got, "cluster/cluster.json") || !slices.Contains(got, "etcd-peer-node-b") {
		t.Errorf("the pod brings %v", got)
	}
	h.clusterID = 0xc1
	h.expect("once the list is known", appFiles, "node-b")
}

// R5.5, R13.10
func TestFilesRestartNoMember(t *testing.T) {
	h := newHosts(t)
	address := netip.MustParseAddr("192.0.2.99")
	moved := factstest.Node(factstest.B, func(n *facts.Node) { n.Addresses, n.PeerAddress = []netip.Addr{address}, address })
	for _, test := range []struct {
		when     string
		world    factstest.Edit
		cluster  uint64
		restarts bool
	}{
		{"all voters are healthy", func(*factstest.World) {}, 0xc1, false},
		{"another voter is down", factstest.Unhealthy(factstest.C, time.Minute), 0xc1, false},
		{"it does not answer the operator", factstest.Unhealthy(factstest.B, time.Minute), 0xc1, false},
		{"the node has no member", factstest.MemberGone(factstest.B), 0xc1, true},
		{"the members are unknown", func(*factstest.World) {}, 0, false},
	} {
		h.edits, h.clusterID = []factstest.Edit{moved, test.world}, test.cluster
		h.issue("node-b", test.when)
		if h.expect(test.when, appFiles, "node-b"); len(h.made) > 0 && restarts(h.made[0]) != test.restarts {
			t.Errorf("%s: the pod has the arguments %q", test.when, h.made[0].Spec.Containers[0].Args)
		}
	}
	h.edits, h.clusterID = []factstest.Edit{moved, factstest.MemberGone(factstest.B)}, 0xc1
	h.settle()
	h.edits = h.edits[:1]
	h.issue("node-b", "while its member is listed")
	h.settle()
	h.edits = h.edits[:2]
	h.expect("once its member has been removed", appFiles, "node-b")
}

// R13.10, R13.11
func TestADeletedMachineGetsNoPodsOnceItsMemberIsRemoved(t *testing.T) {
	h := newHosts(t)
	h.edits = []factstest.Edit{factstest.Deleting(factstest.B)}
	h.issue("node-b", "renewed")
	h.expect("while it hosts a member", appFiles, "node-b")

	h.edits = append(h.edits, factstest.MemberGone(factstest.B), factstest.Desired(2))
	h.issue("node-b", "renewed again")
	h.expect("files after the removal", appFiles)
	h.OperatorImage = "next"
	h.expect("a build after the removal", appBinary, "node-a", "node-c")
}

// R13.10
func TestADrainedNodeGetsAPodOnlyForNewFiles(t *testing.T) {
	h := newHosts(t)
	drain := func() {
		h.edits = []factstest.Edit{factstest.Node(factstest.B, func(n *facts.Node) { n.Cordoned = true })}
		for _, app := range []string{appFiles, appBinary} {
			_ = h.Pods.Pods(namespace).Delete(t.Context(), app+"-node-b", metav1.DeleteOptions{})
		}
	}
	want := func(when string, pods ...string) {
		t.Helper()
		if got := append(h.settle(), h.settle()...); !slices.Equal(got, pods) {
			t.Fatalf("%s: made %v, want %v", when, got, pods)
		}
	}
	drain()
	h.clock.Step(time.Hour)
	want("after the drain")
	h.issue("node-b", "renewed")
	want("with a renewed certificate", appFiles+"-node-b")

	drain()
	want("after another drain")
	h.records, h.started = nil, h.clock.Now()
	want("after a restart of the operator")
	h.clock.Step(installLimit)
	want("if the node stays cordoned", appFiles+"-node-b")
	h.edits = nil
	want("once it is uncordoned", appBinary+"-node-b")
}

// R4.9
func TestClusterAPIDrainsSkipThePodsThatAreCreatedAgain(t *testing.T) {
	h := newHosts(t)
	apps := map[string]bool{}
	for _, pod := range h.made {
		apps[pod.Labels[appLabel]] = pod.Labels["cluster.x-k8s.io/drain"] == "skip"
	}
	if !apps[appFiles] || !apps[appBinary] {
		t.Errorf("skipped: %v", apps)
	}
}

func TestOnlyTheSameFilesWaitAfterAFailure(t *testing.T) {
	h := newHosts(t)
	h.outcome = endAs(corev1.PodFailed)
	h.issue("node-a", "for the old address")
	h.expect("with a certificate that fails", appFiles, "node-a")
	h.expect("with the same one", appFiles)
	h.issue("node-a", "for the new address")
	h.expect("with another one", appFiles, "node-a")
}

// R13.10: the restored pods match the restored Secrets, and the hosts have moved on since.
func TestAPodFromBeforeARestoreProvesNothing(t *testing.T) {
	h := newHosts(t)
	h.expect("at rest", appFiles)
	h.clusterID = 0xc2
	h.expect("after a restore", appFiles, allNodes...)
	h.expect("afterwards", appFiles)
}

// R13.10
func TestARestoreThatLocksTheOperatorOutBringsFilesToo(t *testing.T) {
	h := newHosts(t)
	h.clusterID = 0
	h.expect("during an election", appFiles)
	if want := h.clock.Now().Add(listGrace); !h.result.Next.Equal(want) {
		t.Errorf("the next pass is at %s, want %s", h.result.Next, want)
	}
	h.clock.Step(listGrace)
	h.expect("when the list stays unknown", appFiles, allNodes...)
	h.clock.Step(resendInterval / 2)
	h.expect("soon after", appFiles)
	h.clock.Step(resendInterval / 2)
	h.expect("when it is still unknown", appFiles, allNodes...)
}

// R13.10
func TestAPodForAnEarlierNodeOfThatNameProvesNothing(t *testing.T) {
	h := newHosts(t)
	h.uids["node-c"] = "second"
	h.expect("after the Node was replaced", appFiles, "node-c")
}

// R13.10: new certificates wait for members to trust a new CA, which takes an install.
func TestAHostThatHasRunEtcdInstallsWithoutItsSecrets(t *testing.T) {
	h := newHosts(t)
	h.must(h.secrets.Replace(nil, ""))
	s := facts.Snapshot{NodeStatuses: []facts.NodeStatus{{Node: "node-a", Current: 1}}}
	if AddFacts(&s, h.Secrets); s.NodeStatuses[0].Unfit {
		t.Error("the node is unfit")
	}
	pod, err := h.installer(h.pass(), installerPod{Node: "node-a", Revision: 2, Name: "installer-2-node-a", Permit: permitToInstall("node-a")})
	h.must(err)
	if got := mounted(pod); !slices.Equal(got, []string{"cluster/cluster.json"}) {
		t.Errorf("the pod waits for %v", got)
	}
	if got := strings.Join(pod.Spec.Containers[0].Args, " "); strings.Count(got, "--keep-certificate=") != len(install.Leaves) {
		t.Errorf("arguments %s", got)
	}
	if !slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == "leaves" && v.HostPath != nil }) {
		t.Error("the smoke test has no certificates")
	}
}

// In an idle cluster, the next pass would otherwise come after a minute, for each host.
func TestARunningPodIsCheckedAgainSoon(t *testing.T) {
	h := newHosts(t)
	h.outcome = func(*corev1.Pod) corev1.PodPhase { return corev1.PodRunning }
	h.issue("node-a", "second")
	h.settle()
	var r pass.Result
	h.refresh(t.Context(), h.pass(), &r)
	if want := h.clock.Now().Add(judgeAgain); !r.Next.Equal(want) {
		t.Errorf("the next pass is due at %v, want %v", r.Next, want)
	}
}

// R13.10
func TestAPodForFilesThatHangsIsReportedAndLetsOtherHostsGoFirst(t *testing.T) {
	h := newHosts(t)
	h.issue("node-a", "renewed")
	h.issue("node-b", "renewed")
	h.outcome = func(*corev1.Pod) corev1.PodPhase { return corev1.PodPending }
	h.expect("at first", appFiles, "node-a")
	h.outcome = endAs(corev1.PodSucceeded)
	h.clock.Step(installLimit)
	h.expect("while it hangs", appFiles, "node-b")
	if len(h.result.Errors) != 1 || !strings.Contains(h.result.Errors[0].Error(), "etcd-host-files-node-a") {
		t.Errorf("reported: %v", h.result.Errors)
	}
	h.clock.Step(installLimit)
	h.expect("later", appFiles, "node-a")
}
