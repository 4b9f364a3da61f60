package installer

import (
	"errors"
	"slices"
	"strings"
	"testing"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/operator/events"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/fake"
	corelisters "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

const revisionPod = `apiVersion: v1
kind: Pod
metadata: {name: etcd}
spec:
  containers:
  - {name: etcdctl, image: etcd}
  - name: etcd
    image: etcd
    command: [/etc/kubernetes/etcd-host/bin/etcd-member, start]
    args: [--name=$(NODE_NAME), --, etcd, --client-cert-auth]
    env: [{name: ETCD_TLS_MIN_VERSION, value: TLS1.3}]
`

// formerPod is of the operator that OpenShift ships today, as far as it matters here.
const formerPod = `apiVersion: v1
kind: Pod
metadata: {name: etcd}
spec:
  containers:
  - {name: etcdctl, image: etcd}
  - {name: etcd, image: etcd, command: [/bin/sh, -c, "exec etcd --client-cert-auth=true || mv /etc/kubernetes/etcd-backup-dir/etcd-member.yaml /etc/kubernetes/manifests"]}
`

// cached returns a controller whose caches hold revisions 1, of the former operator, and 2, and the certificates of nodes a and b.
func cached(t *testing.T) *controller {
	t.Helper()
	configMaps, secrets := cache.NewIndexer(cache.MetaNamespaceKeyFunc, cache.Indexers{}), cache.NewIndexer(cache.MetaNamespaceKeyFunc, cache.Indexers{})
	for name, data := range map[string]map[string]string{
		"etcd-pod-1": {"pod.yaml": formerPod}, "etcd-pod-2": {"pod.yaml": revisionPod}, "etcd-all-bundles": {"server-ca-bundle.crt": "ca"},
	} {
		if err := configMaps.Add(&corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Data: data}); err != nil {
			t.Fatal(err)
		}
	}
	for _, node := range []string{"a", "b"} {
		for _, leaf := range install.Leaves {
			if err := secrets.Add(&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: leaf.Kind + "-" + node}, Data: map[string][]byte{"tls.crt": []byte(node)}}); err != nil {
				t.Fatal(err)
			}
		}
	}
	return &controller{Config: Config{OperatorImage: "operator", ConfigMaps: corelisters.NewConfigMapLister(configMaps), Secrets: corelisters.NewSecretLister(secrets)}}
}

func members() *pass.Pass {
	p := &pass.Pass{Decisions: decide.About(factstest.New())}
	p.Snapshot.ClusterID = 0xc1
	p.Etcd = observe.Etcd{Members: []etcdclient.Member{{ClientURLs: []string{"https://192.0.2.2:2379"}}, {ClientURLs: []string{"https://192.0.2.1:2379"}}, {ClientURLs: []string{"https://192.0.2.9:2379"}, Learner: true}}}
	return p
}

// R12.6
func TestAnInstallerGetsWhatItsNodeNeedsAndNoMore(t *testing.T) {
	pod, err := cached(t).installer(members(), installerPod{Node: "a", Revision: 2, Name: "installer-2-a", Permit: permitToInstall("a")})
	if err != nil {
		t.Fatal(err)
	}
	var keys []string
	for _, volume := range pod.Spec.Volumes {
		if volume.Secret != nil {
			keys = append(keys, volume.Secret.SecretName)
		}
		if volume.Projected == nil {
			continue
		}
		for _, source := range volume.Projected.Sources {
			if source.ServiceAccountToken != nil {
				t.Errorf("volume %s has a token", volume.Name)
			}
			if source.Secret != nil {
				keys = append(keys, source.Secret.Name)
			}
		}
	}
	slices.Sort(keys)
	if want := []string{"etcd-peer-a", "etcd-serving-a", "etcd-serving-metrics-a"}; !slices.Equal(slices.Compact(keys), want) {
		t.Errorf("it reads the private keys in %v, want %v", keys, want)
	}
	if pod.Spec.AutomountServiceAccountToken == nil || *pod.Spec.AutomountServiceAccountToken {
		t.Error("the pod gets a token")
	}
	for _, container := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		for _, mount := range container.VolumeMounts {
			if !slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name }) {
				t.Errorf("container %s mounts %s, which is no volume", container.Name, mount.Name)
			}
		}
	}
	if want := `{"id":"c1","endpoints":["https://192.0.2.1:2379","https://192.0.2.2:2379"]}`; pod.Annotations[clusterAnnotation] != want {
		t.Errorf("the host learns %s, want %s", pod.Annotations[clusterAnnotation], want)
	}
}

// R13.6: what is tried is what is installed.
func TestTheTrialRunsTheRevisionsEtcd(t *testing.T) {
	p := members()
	p.Snapshot = factstest.New(
		factstest.Member("a", func(m *facts.Member) { m.Version = "3.5.30" }),
		factstest.Member("c", func(m *facts.Member) { m.Version = "" }),
		factstest.Status("c", func(s *facts.NodeStatus) { s.Current-- }),
	)
	p.Snapshot.ClusterID = 1
	pod, err := cached(t).installer(p, installerPod{Node: "a", Revision: 2, Name: "installer-2-a", Permit: permitToInstall("a")})
	if err != nil {
		t.Fatal(err)
	}
	trial := pod.Spec.InitContainers[1]
	if want := []string{"/programs/etcd-member", "try", "--members-run=3.5.30", "--member-behind=node-c",
		"--manifest=/etc/kubernetes/static-pod-resources/configmaps/etcd-pod/pod.yaml", "--"}; !slices.Equal(trial.Command, want) {
		t.Errorf("command %q, want %q", trial.Command, want)
	}
	if trial.Image != "etcd" || len(trial.Args) == 0 || trial.Args[0] != "etcd" || !slices.Contains(trial.Args, "--client-cert-auth") {
		t.Errorf("image %s, arguments %q", trial.Image, trial.Args)
	}
	if !slices.ContainsFunc(trial.Env, func(v corev1.EnvVar) bool { return v.Name == "ETCD_TLS_MIN_VERSION" }) {
		t.Errorf("variables %v", trial.Env)
	}
}

// R13.10
func TestFilesAreOldWhenTheirContentIs(t *testing.T) {
	c := cached(t)
	before, err := c.digest("a")
	if err != nil {
		t.Fatal(err)
	}
	if again, err := c.digest("a"); again != before || err != nil {
		t.Errorf("the same files: %s and %s, %v", before, again, err)
	}
	c.OperatorImage = "another build"
	if after, err := c.digest("a"); after != before || err != nil {
		t.Errorf("another build: %s, %v", after, err)
	}
}

// U5: a node that lost its manifest, or is new, waits for the first revision of this operator. It comes within seconds.
func TestARevisionOfTheFormerOperatorIsNotInstalled(t *testing.T) {
	if pod, err := cached(t).installer(members(), installerPod{Node: "a", Revision: 1, Name: "installer-1-a", Permit: permitToInstall("a")}); err == nil || !strings.Contains(err.Error(), "the next revision") {
		t.Errorf("got %v, %v", pod, err)
	}
}

// U5: a cluster that breaks before its members are restarted is restored with the scripts that fit its pods.
func TestAHostKeepsTheFormerOperatorsFilesUntilItsPodIsReplaced(t *testing.T) {
	for revision, want := range map[int]int{1: 0, 2: 1} {
		c, kube := cached(t), fake.NewClientset()
		c.Operator = &pass.Operator{Source: &passtest.Source{}, Client: passtest.NewEtcdResource(operatorv1.Managed), Clock: clock.RealClock{}}
		c.Pods, c.AllPods = kube.CoreV1(), corelisters.NewPodLister(cache.NewIndexer(cache.MetaNamespaceKeyFunc, cache.Indexers{cache.NamespaceIndex: cache.MetaNamespaceIndexFunc}))
		p := members()
		p.Snapshot.Nodes = p.Snapshot.Nodes[:1]
		p.Snapshot.Nodes[0].Name, p.Snapshot.Nodes[0].Etcd.Revision = "a", revision
		var r pass.Result
		c.refresh(t.Context(), p, &r)
		pods, err := kube.CoreV1().Pods(namespace).List(t.Context(), metav1.ListOptions{})
		if err != nil || len(r.Errors) > 0 || len(pods.Items) != want {
			t.Errorf("revision %d: %d pods, want %d (%v, %v)", revision, len(pods.Items), want, err, r.Errors)
		}
	}
}

func TestAPodForFilesThatHangsInDeletionIsNotDeletedAgain(t *testing.T) {
	for name, test := range map[string]struct {
		deleted *metav1.Time
		events  int
	}{
		"an old pod is deleted, with an event": {nil, 1},
		"one that is deleting is waited for":   {new(metav1.Now()), 0},
	} {
		t.Run(name, func(t *testing.T) {
			old := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: appFiles + "-a", Labels: map[string]string{appLabel: appFiles}, DeletionTimestamp: test.deleted}}
			old.Spec.NodeName, old.Status.Phase = "a", corev1.PodSucceeded
			pods := cache.NewIndexer(cache.MetaNamespaceKeyFunc, cache.Indexers{cache.NamespaceIndex: cache.MetaNamespaceIndexFunc})
			if err := pods.Add(old); err != nil {
				t.Fatal(err)
			}
			c, recorder := cached(t), events.NewInMemoryRecorder("test", clock.RealClock{})
			c.Operator = &pass.Operator{Source: &passtest.Source{}, Client: passtest.NewEtcdResource(operatorv1.Managed), Clock: clock.RealClock{}, Recorder: recorder}
			c.Pods, c.AllPods = fake.NewClientset(old).CoreV1(), corelisters.NewPodLister(pods)
			p := members()
			p.Snapshot.Nodes = p.Snapshot.Nodes[:1]
			p.Snapshot.Nodes[0].Name, p.Snapshot.Nodes[0].Etcd.Revision = "a", 2
			var r pass.Result
			c.refresh(t.Context(), p, &r)
			if len(recorder.Events()) != test.events || len(r.Errors) > 0 || !r.Again && r.Next.IsZero() {
				t.Errorf("events %v, want %d and another pass; got %+v", recorder.Events(), test.events, r)
			}
		})
	}
}

func TestANodeWithoutItsCertificatesIsUnfit(t *testing.T) {
	s := facts.Snapshot{NodeStatuses: []facts.NodeStatus{{Node: "a"}, {Node: "b", Unfit: true}, {Node: "c"}}}
	AddFacts(&s, cached(t).Secrets)
	for _, n := range s.NodeStatuses {
		if n.Unfit != (n.Node != "a") {
			t.Errorf("node %s: unfit %t", n.Node, n.Unfit)
		}
	}
}

// R13.6
func TestOnlyWhatWorksElsewhereIsNotTriedOnANewNode(t *testing.T) {
	noPod := factstest.Node("b", func(n *facts.Node) { n.Etcd = facts.EtcdPod{Present: facts.False} })
	for about, test := range map[string]struct {
		world    []factstest.Edit
		revision int32
		image    string
		proved   bool
	}{
		"a new node":          {[]factstest.Edit{factstest.MemberGone("b"), noPod}, 0, "operator", true},
		"another revision":    {[]factstest.Edit{factstest.MemberGone("b"), noPod}, 1, "operator", false},
		"another build":       {[]factstest.Edit{factstest.MemberGone("b"), noPod}, 0, "older", false},
		"a node with a pod":   {[]factstest.Edit{factstest.MemberGone("b")}, 0, "operator", false},
		"a node with a voter": {[]factstest.Edit{noPod}, 0, "operator", false},
	} {
		pods := cache.NewIndexer(cache.MetaNamespaceKeyFunc, cache.Indexers{cache.NamespaceIndex: cache.MetaNamespaceIndexFunc})
		if err := pods.Add(&corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "installer", Labels: map[string]string{appLabel: appInstaller}},
			Spec:       corev1.PodSpec{Containers: []corev1.Container{{Image: test.image}}},
			Status:     corev1.PodStatus{Phase: corev1.PodSucceeded},
		}); err != nil {
			t.Fatal(err)
		}
		c, p := cached(t), members()
		c.AllPods, p.Snapshot = corelisters.NewPodLister(pods), factstest.New(test.world...)
		if got := c.isProved(p, installerPod{Node: "node-b", Revision: int32(p.Snapshot.LatestRevision) + test.revision}); got != test.proved {
			t.Errorf("%s: proved: %t", about, got)
		}
	}
}

// R13.6: beside a running member, the etcd of a smoke test needs ports of its own.
func TestOnlyAnInstallerWithoutASmokeTestUsesTheHostNetwork(t *testing.T) {
	for _, proved := range []bool{false, true} {
		pods := cache.NewIndexer(cache.MetaNamespaceKeyFunc, cache.Indexers{cache.NamespaceIndex: cache.MetaNamespaceIndexFunc})
		if err := pods.Add(&corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "installer", Labels: map[string]string{appLabel: appInstaller}},
			Spec:       corev1.PodSpec{Containers: []corev1.Container{{Image: "operator"}}},
			Status:     corev1.PodStatus{Phase: corev1.PodSucceeded},
		}); err != nil {
			t.Fatal(err)
		}
		c, p := cached(t), members()
		c.AllPods, p.Snapshot = corelisters.NewPodLister(pods), factstest.New(factstest.MemberGone("b"),
			factstest.Node("a", func(n *facts.Node) { n.Etcd.Revision = 2 }),
			factstest.Node("b", func(n *facts.Node) { n.Etcd = facts.EtcdPod{Present: facts.Known(!proved)} }))
		pod, err := c.installer(p, installerPod{Node: "node-b", Revision: 2, Permit: permitToInstall("node-b")})
		if err != nil || pod.Spec.HostNetwork != proved || (len(pod.Spec.InitContainers) == 0) != proved {
			t.Errorf("proved: %t: got %+v, %v", proved, pod, err)
		}
	}
}

// R10.6
func TestAPlanThatCanRestartAVoterNamesIt(t *testing.T) {
	p := members()
	view := facts.NewView(&p.Snapshot)
	_, voter := view.VoterOn("node-b")
	permit, _ := gate.AskNode(view, gate.NewAddress, "node-b")
	for about, test := range map[string]struct {
		plan plan
		want facts.MemberID
	}{
		"no target":              {plan{Statuses: []operatorv1.NodeStatus{{NodeName: "node-b"}}}, 0},
		"a target":               {plan{Statuses: []operatorv1.NodeStatus{{NodeName: "node-b", TargetRevision: 2}}}, voter.ID},
		"a pod without a target": {plan{Create: []installerPod{{Permit: permit}}}, voter.ID},
	} {
		if got := restarted(p, &test.plan); got != test.want {
			t.Errorf("%s: got %s, want %s", about, got, test.want)
		}
	}
}

// R10.2, R10.6
func TestAnInstallIsKeptApartFromAPromotion(t *testing.T) {
	h, p := newHosts(t), members()
	learner := &p.Snapshot.Members[1]
	learner.Learner, p.Snapshot.ObservedAt = true, h.clock.Now()
	install := &plan{Create: []installerPod{{Node: learner.Name}}}
	if got := restarted(p, install); got != learner.ID {
		t.Errorf("the open call is of member %s, want %s", got, learner.ID)
	}
	_, err := h.LockLearners()
	h.must(err)
	_, locked := h.LockLearners()
	voter := &plan{Statuses: []operatorv1.NodeStatus{{NodeName: p.Snapshot.Members[0].Name, TargetRevision: 2}}}
	for _, wanted := range []*plan{install, voter} {
		if err := h.confirmAndCarryOut(t.Context(), p, wanted, h.clock.Now()); locked == nil || !errors.Is(err, locked) {
			t.Errorf("%+v during a promotion: got %v, want %v", wanted, err, locked)
		}
	}
}
