package certs

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"math/big"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/crypto"
	"github.com/openshift/library-go/pkg/operator/events"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/informers"
	kubefake "k8s.io/client-go/kubernetes/fake"
	clienttesting "k8s.io/client-go/testing"
	testclock "k8s.io/utils/clock/testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

var epoch = world.Epoch.Add(time.Hour)

func TestMain(m *testing.M) {
	keys = crypto.ECDSAKeyPairGenerator{Curve: crypto.P256}
	m.Run()
}

// api refuses what an API server refuses: a write that rests on an old reading, another type of a Secret, a TLS Secret
// without certificate or key.
type api struct {
	*kubefake.Clientset
	version int
	// wrote are the writes that were done, as "verb namespace/name".
	wrote []string
	// meanwhile is called before each write with its name: somebody else may be faster. It must not use the client.
	meanwhile func(name string)
	// left is how many writes the operator lives for; negative: it is not killed. silent: it learns of no write that it was done.
	left   int
	silent bool
}

var errKilled, errNoAnswer = errors.New("the operator was killed"), errors.New("no answer")

// done counts a write.
func (a *api) done(verb, namespace, name string) error {
	a.left--
	a.wrote = append(a.wrote, verb+" "+namespace+"/"+name)
	if a.silent {
		return errNoAnswer
	}
	return nil
}

func newAPI(objects ...runtime.Object) *api {
	a := &api{Clientset: kubefake.NewSimpleClientset(), left: -1}
	for _, object := range objects {
		a.store(object.DeepCopyObject())
	}
	for _, resource := range []string{"secrets", "configmaps"} {
		a.PrependReactor("create", resource, a.write)
		a.PrependReactor("update", resource, a.write)
		a.PrependReactor("delete", resource, a.delete)
	}
	return a
}

// store is a write of somebody else.
func (a *api) store(object runtime.Object) {
	a.version++
	accessor, err := meta.Accessor(object)
	if err != nil {
		panic(err)
	}
	accessor.SetResourceVersion(strconv.Itoa(a.version))
	if accessor.GetUID() == "" {
		accessor.SetUID(types.UID("uid-" + strconv.Itoa(a.version)))
	}
	resource := corev1.SchemeGroupVersion.WithResource("configmaps")
	switch object.(type) {
	case *corev1.Secret:
		resource.Resource = "secrets"
	case *appsv1.Deployment:
		resource = appsv1.SchemeGroupVersion.WithResource("deployments")
	}
	err = a.Tracker().Update(resource, object, accessor.GetNamespace())
	if apierrors.IsNotFound(err) {
		err = a.Tracker().Create(resource, object, accessor.GetNamespace())
	}
	if err != nil {
		panic(err)
	}
}

func (a *api) drop(secrets ...string) {
	for _, name := range secrets {
		if err := a.Tracker().Delete(corev1.SchemeGroupVersion.WithResource("secrets"), namespace, name); err != nil {
			panic(err)
		}
	}
}

func (a *api) write(action clienttesting.Action) (bool, runtime.Object, error) {
	// An update is a create too.
	object := action.(clienttesting.CreateAction).GetObject()
	accessor, err := meta.Accessor(object)
	if err != nil {
		return true, nil, err
	}
	accessor.SetNamespace(action.GetNamespace())
	if a.left == 0 {
		return true, nil, errKilled
	}
	if a.meanwhile != nil {
		a.meanwhile(accessor.GetName())
	}
	resource := action.GetResource().GroupResource()
	stored, err := a.Tracker().Get(action.GetResource(), action.GetNamespace(), accessor.GetName())
	switch creates := action.GetVerb() == "create"; {
	case creates && err == nil:
		return true, nil, apierrors.NewAlreadyExists(resource, accessor.GetName())
	case creates && accessor.GetResourceVersion() != "":
		return true, nil, apierrors.NewBadRequest("resourceVersion should not be set on objects to be created")
	case !creates && err != nil:
		return true, nil, err
	case !creates:
		before, _ := meta.Accessor(stored)
		if before.GetResourceVersion() != accessor.GetResourceVersion() {
			return true, nil, apierrors.NewConflict(resource, accessor.GetName(), nil)
		}
	}
	if secret, ok := object.(*corev1.Secret); ok {
		former, _ := stored.(*corev1.Secret)
		if former != nil && former.Type != secret.Type ||
			secret.Type == corev1.SecretTypeTLS && (secret.Data[corev1.TLSCertKey] == nil || secret.Data[corev1.TLSPrivateKeyKey] == nil) {
			return true, nil, apierrors.NewInvalid(corev1.SchemeGroupVersion.WithKind("Secret").GroupKind(), secret.Name, nil)
		}
	}
	a.store(object)
	return true, object, a.done(action.GetVerb(), accessor.GetNamespace(), accessor.GetName())
}

func (a *api) delete(action clienttesting.Action) (bool, runtime.Object, error) {
	deletion := action.(clienttesting.DeleteActionImpl)
	if a.left == 0 {
		return true, nil, errKilled
	}
	if a.meanwhile != nil {
		a.meanwhile(deletion.Name)
	}
	stored, err := a.Tracker().Get(action.GetResource(), action.GetNamespace(), deletion.Name)
	if err != nil {
		return true, nil, err
	}
	accessor, _ := meta.Accessor(stored)
	if p := deletion.DeleteOptions.Preconditions; p == nil || *p.UID != accessor.GetUID() || *p.ResourceVersion != accessor.GetResourceVersion() {
		return true, nil, apierrors.NewConflict(action.GetResource().GroupResource(), deletion.Name, nil)
	}
	if err := a.Tracker().Delete(action.GetResource(), action.GetNamespace(), deletion.Name); err != nil {
		return true, nil, err
	}
	return true, nil, a.done("delete", action.GetNamespace(), deletion.Name)
}

// bench is the controller on a cluster that a test controls.
type bench struct {
	*testing.T
	*api
	clock  *testclock.FakePassiveClock
	source passtest.Source
	etcd   *passtest.EtcdResource
	sync   func() error
	// others are who has to do with certificates, by node; latest are the newest revisions of etcd and of the API servers.
	others map[string]*host
	latest struct{ etcd, server int }
	// woke: a person woke up the hosts. API servers need two writes then, and one may be cut off if the operator is killed between.
	woke bool
	// client is the certificate that the latest revision of the API server has.
	client *x509.Certificate
	// deployed is what the oldest pod of another API server has begun with, which a Deployment runs; nil if there is none.
	deployed *begun
}

// begun is what a client of etcd reads when it begins.
type begun struct {
	bundle string
	client *x509.Certificate
}

// host is what runs on a node.
type host struct {
	// etcd and server are the revisions of etcd and of the API server.
	etcd, server int
	// served are the certificates on the host, by their Secrets.
	served map[string]*x509.Certificate
	// client is what the API server has begun with.
	client *x509.Certificate
	// woke has whom both trust besides, until they begin anew, since a person woke up the host.
	woke struct{ etcd, server string }
}

// newBench returns a cluster with what is stored already: revision 1 is made from it, and hosts have it.
func newBench(t *testing.T, objects ...runtime.Object) *bench {
	b := &bench{
		T: t, api: newAPI(objects...), clock: testclock.NewFakePassiveClock(epoch), etcd: passtest.NewEtcdResource(operatorv1.Managed), others: map[string]*host{},
	}
	b.restart()
	b.makeRevisions()
	for _, node := range []string{"node-a", "node-b", "node-c"} {
		b.others[node] = &host{served: map[string]*x509.Certificate{}}
		b.startEtcd(node)
		b.startServer(node)
		b.bringFiles(node)
	}
	return b
}

// restart begins anew with what is stored.
func (b *bench) restart() {
	o := &pass.Operator{Source: &b.source, Client: b.etcd, Clock: b.clock, Recorder: events.NewInMemoryRecorder("test", b.clock)}
	sync := pass.Sync(o, New(o, b.Clientset, informers.NewSharedInformerFactory(b.Clientset, 0), b.meet))
	b.sync = func() error { return sync(b.Context(), factory.NewSyncContext(Name, o.Recorder)) }
}

// probe lets the controller look at a cluster, whose kubelets reported the time a minute ago, and returns what it wrote.
func (b *bench) probe(edits ...world.Edit) []string {
	b.Helper()
	return b.probeWithHeartbeat(b.clock.Now().Add(-time.Minute), edits...)
}

func (b *bench) probeWithHeartbeat(heartbeat time.Time, edits ...world.Edit) []string {
	b.Helper()
	b.restart()
	b.wrote = nil
	b.source.Publish(b.passOf(heartbeat, edits...))
	if err := b.sync(); err != nil {
		b.Fatal(err)
	}
	slices.Sort(b.wrote)
	return b.wrote
}

func (b *bench) passOf(heartbeat time.Time, edits ...world.Edit) pass.Pass {
	s := world.New(edits...)
	servers := &operatorv1.KubeAPIServer{}
	servers.Status.LatestAvailableRevision = int32(b.latest.server)
	for i := range s.Nodes {
		if h := b.others[string(s.Nodes[i].Name)]; h != nil {
			s.Nodes[i].Etcd.Revision = h.etcd
			servers.Status.NodeStatuses = append(servers.Status.NodeStatuses, operatorv1.NodeStatus{
				NodeName: string(s.Nodes[i].Name), CurrentRevision: int32(h.server),
			})
		}
	}
	var nodes []corev1.Node
	for i := range s.Nodes {
		nodes = append(nodes, corev1.Node{
			ObjectMeta: metav1.ObjectMeta{Name: string(s.Nodes[i].Name)},
			Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{{
				Type: corev1.NodeReady, Status: corev1.ConditionTrue, LastHeartbeatTime: metav1.NewTime(heartbeat),
			}}},
		})
	}
	etcd := observe.Etcd{MemberList: s.MemberList}
	for _, m := range s.Members {
		etcd.Members = append(etcd.Members, etcdclient.Member{Name: m.Name, PeerURLs: m.PeerURLs})
	}
	return pass.Pass{Decisions: decide.About(s), Etcd: etcd, Objects: observe.Objects{
		Etcd: observe.Found(&operatorv1.Etcd{}), Nodes: observe.Listed(nodes), KubeAPIServer: observe.Found(servers),
	}}
}

func (b *bench) degraded() string { return b.etcd.Condition(Name + "Degraded").Reason }

func (b *bench) secret(name string) *corev1.Secret {
	b.Helper()
	secret, err := b.CoreV1().Secrets(namespace).Get(b.Context(), name, metav1.GetOptions{})
	if err != nil {
		b.Fatal(err)
	}
	return secret
}

func (b *bench) bundle(name string) map[string]string {
	b.Helper()
	configMap, err := b.CoreV1().ConfigMaps(namespace).Get(b.Context(), name, metav1.GetOptions{})
	if err != nil {
		b.Fatal(err)
	}
	return configMap.Data
}

func certificateIn(secret *corev1.Secret) *x509.Certificate {
	return parse(string(secret.Data[corev1.TLSCertKey]))[0]
}

// stored returns the Secrets and ConfigMaps of all namespaces.
func (b *bench) stored() []runtime.Object {
	b.Helper()
	var all []runtime.Object
	secrets, err := b.CoreV1().Secrets("").List(b.Context(), metav1.ListOptions{})
	if err != nil {
		b.Fatal(err)
	}
	for i := range secrets.Items {
		all = append(all, &secrets.Items[i])
	}
	configMaps, err := b.CoreV1().ConfigMaps("").List(b.Context(), metav1.ListOptions{})
	if err != nil {
		b.Fatal(err)
	}
	for i := range configMaps.Items {
		all = append(all, &configMaps.Items[i])
	}
	return all
}

var (
	making sync.Once
	made   []runtime.Object
)

// running returns what the operator stores for a new cluster. It is made once, since keys take time.
func running(t *testing.T) []runtime.Object {
	t.Helper()
	making.Do(func() {
		b := newBench(t)
		b.probe()
		// API servers get the bundle after their certificate.
		b.probe()
		made = b.stored()
	})
	return made
}

// otherSigner returns a signer of somebody else: another kind of key, and nothing that says what it is.
func otherSigner(commonName string, now time.Time) *crypto.CA {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		panic(err)
	}
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: commonName}, NotBefore: now.Add(-time.Hour), NotAfter: now.Add(lifetime),
		IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		panic(err)
	}
	encoded, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		panic(err)
	}
	ca, err := crypto.GetCAFromBytes(
		pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: encoded}))
	if err != nil {
		panic(err)
	}
	return ca
}
