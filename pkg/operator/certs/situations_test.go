package certs

import (
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/openshift/library-go/pkg/crypto"
	"github.com/openshift/library-go/pkg/operator/certrotation"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// People ask for a new certificate by an annotation. One of two has to wait.
func TestNoRequestForACertificateIsForgotten(t *testing.T) {
	b := newBench(t, running(t)...)
	former := map[string]*corev1.Secret{}
	for _, name := range []string{"etcd-serving-node-a", "etcd-serving-node-b"} {
		secret := b.secret(name).DeepCopy()
		former[name] = secret.DeepCopy()
		secret.Annotations[certrotation.CertificateNotAfterAnnotation] = secret.Annotations[certrotation.CertificateNotBeforeAnnotation]
		b.store(secret)
	}
	b.probe()
	for name, secret := range former {
		stored := b.secret(name)
		if certificateIn(stored).Equal(certificateIn(secret)) && stored.Annotations[certrotation.CertificateNotAfterAnnotation] == secret.Annotations[certrotation.CertificateNotAfterAnnotation] {
			t.Errorf("%s is the same, and nobody remembers that another one was asked for", name)
		}
	}
}

// C9: it is killed between the deletion of the Secret of the wrong type and its creation. Nobody asked for a new signer.
func TestASignerWhoseSecretIsMadeAnewStaysWhenTheOperatorIsKilled(t *testing.T) {
	b := newBench(t, running(t)...)
	secret := b.secret("etcd-signer").DeepCopy()
	former := certificateIn(secret)
	b.drop("etcd-signer")
	secret.Type, secret.UID = "SecretTypeTLS", ""
	b.store(secret)
	b.left = 1
	b.probe()
	b.left = -1
	if wrote := b.probe(); !certificateIn(b.secret("etcd-signer")).Equal(former) {
		t.Errorf("there is another signer: %v", wrote)
	}
}

// A new signer waits for a member, and somebody deletes the CAs of API servers.
func TestTheBundleOfAPIServersComesBackWhileMembersAreWaitedFor(t *testing.T) {
	b := newBench(t, running(t)...)
	b.drop("etcd-signer")
	b.probe()
	if err := b.Tracker().Delete(corev1.SchemeGroupVersion.WithResource("configmaps"), configNamespace, "etcd-serving-ca"); err != nil {
		t.Fatal(err)
	}
	b.probe()
	if _, err := b.CoreV1().ConfigMaps(configNamespace).Get(t.Context(), "etcd-serving-ca", metav1.GetOptions{}); err != nil {
		t.Errorf("%v; progressing: %s; degraded: %s", err, b.etcd.Condition(Name+"Progressing").Message, b.degraded())
	}
}

// I13
func TestTheBundleOfAPIServersComesBackWithTheCAThatMembersServe(t *testing.T) {
	b := newBench(t, running(t)...)
	b.rotate(1)
	if err := b.Tracker().Delete(corev1.SchemeGroupVersion.WithResource("configmaps"), configNamespace, "etcd-serving-ca"); err != nil {
		t.Fatal(err)
	}
	b.drop("etcd-client")
	b.probe()
	copied, err := b.CoreV1().ConfigMaps(configNamespace).Get(t.Context(), "etcd-serving-ca", metav1.GetOptions{})
	if err != nil || !b.trusts(certificateIn(b.secret("etcd-serving-node-a")), copied.Data[bundleKey]) {
		t.Errorf("API servers would not trust the members (error: %v)", err)
	}
}

// All nodes get a second address, as when a cluster becomes dual stack.
func TestNodesWithANewAddressGetCertificatesOneAfterTheOther(t *testing.T) {
	b := newBench(t, running(t)...)
	wrote := b.probe(world.Facts(func(s *facts.Snapshot) {
		for i := range s.Nodes {
			s.Nodes[i].Addresses = append(slices.Clone(s.Nodes[i].Addresses), netip.AddrFrom16([16]byte{0: 0xfd, 15: byte(i + 1)}))
		}
	}))
	nodes := map[string]bool{}
	for _, w := range wrote {
		if i := strings.Index(w, "-node-"); i > 0 {
			nodes[w[i:]] = true
		}
	}
	if len(nodes) > 1 {
		t.Errorf("wrote %v", wrote)
	}
}

// R5.5
func TestACertificateKeepsAnOldAddress(t *testing.T) {
	address := netip.MustParseAddr("192.0.2.99")
	moved := world.Node(world.B, func(n *facts.Node) { n.Addresses = []netip.Addr{address} })
	updated := world.Member(world.B, func(m *facts.Member) { m.PeerURLs = []string{facts.PeerURL(address)} })
	for name, test := range map[string]struct {
		list world.Edit
		// lost: the Secret was deleted.
		lost, keeps bool
	}{
		"the list is unknown":                {func(w *world.World) { w.MemberList, w.Members = facts.Unknown, nil }, false, true},
		"the host may still connect from it": {updated, false, true},
		"only the list has it":               {func(*world.World) {}, true, true},
		"nothing has it":                     {updated, true, false},
	} {
		b := newBench(t, running(t)...)
		if test.lost {
			b.drop("etcd-peer-node-b")
		}
		b.probe(moved, test.list)
		hosts := func() []string {
			return strings.Split(b.secret("etcd-peer-node-b").Annotations[certrotation.CertificateHostnames], ",")
		}
		issued := hosts()
		if !slices.Contains(issued, address.String()) || slices.Contains(issued, world.B.Address().String()) != test.keeps {
			t.Errorf("%s: the certificate is for %v", name, issued)
		}
		if b.probe(moved, updated); !slices.Equal(hosts(), issued) {
			t.Errorf("%s: it was replaced by one for %v", name, hosts())
		}
	}
}

func TestTwoNodesDoNotShareASecret(t *testing.T) {
	b := newBench(t, running(t)...)
	wrote := b.probe(world.Facts(func(s *facts.Snapshot) {
		other := s.Nodes[1]
		other.Name = "metrics-node-a"
		s.Nodes = append(s.Nodes, other)
	}))
	if slices.Contains(wrote, "update openshift-etcd/etcd-serving-metrics-node-a") || b.degraded() != string(reason.SecretIsTaken) {
		t.Errorf("wrote %v; degraded: %q", wrote, b.degraded())
	}
}

// R14.4.
func TestThePeerCertificateIsPresentedBeforeTheNextNodeGetsOne(t *testing.T) {
	b := newBench(t, running(t)...)
	ask := func(name string) {
		secret := b.secret(name).DeepCopy()
		secret.Annotations[certrotation.CertificateNotAfterAnnotation] = secret.Annotations[certrotation.CertificateNotBeforeAnnotation]
		b.store(secret)
	}
	ask("etcd-peer-node-a")
	if wrote := b.probe(); !slices.Contains(wrote, "update openshift-etcd/etcd-peer-node-a") {
		t.Fatalf("wrote %v", wrote)
	}
	ask("etcd-peer-node-b")
	if b.probe(); !certificateIn(b.secret("etcd-peer-node-b")).Equal(b.others["node-b"].served["etcd-peer-node-b"]) {
		t.Error("node-b gets a peer certificate while node-a still presents its old one")
	}
}

// I13: the pod that brings files is stuck on node-a, so that one presents to other members what a former signer issued.
func TestTheCAOfAPeerCertificateThatIsStillPresentedStays(t *testing.T) {
	b := newBench(t, running(t)...)
	former := otherSigner(namespace+"_etcd-signer@1", epoch)
	text, err := crypto.EncodeCertificates(former.Config.Certs...)
	if err != nil {
		t.Fatal(err)
	}
	for _, at := range [][3]string{
		{namespace, "etcd-ca-bundle", bundleKey}, {namespace, allBundles, "server-ca-bundle.crt"},
		{configNamespace, "etcd-ca-bundle", bundleKey}, {configNamespace, apiServerBundle, bundleKey}, {operatorNamespace, "etcd-ca-bundle", bundleKey},
	} {
		configMap := read[*corev1.ConfigMap](b, "configmaps", at[0], at[1]).DeepCopy()
		configMap.Data[at[2]] += string(text)
		b.store(configMap)
	}
	b.makeRevisions()
	for node := range b.others {
		b.startEtcd(node)
		b.startServer(node)
	}
	own := leaf{kind: &kinds[2], hosts: hostsOf(&world.New().Nodes[0])}
	data, err := own.issue(former, keys, epoch)
	if err != nil {
		t.Fatal(err)
	}
	b.others["node-a"].served["etcd-peer-node-a"] = parse(string(data[corev1.TLSCertKey]))[0]
	b.check()
	b.drop("etcd-signer")
	b.probe()
	b.makeRevisions()
	b.startEtcd("node-b")
	b.check()
}
