package certs

import (
	"context"
	"crypto/x509"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/crypto"
	"github.com/openshift/library-go/pkg/operator/certrotation"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/informers"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/certificates"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

func TestEveryoneTrustsWhatOthersPresent(t *testing.T) {
	b := newBench(t, running(t)...)
	address := world.A.Address().String()
	for secret, want := range map[string]struct {
		bundle string
		host   string
		usages []x509.ExtKeyUsage
	}{
		"etcd-peer-node-a":            {"server-ca-bundle.crt", address, []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth}},
		"etcd-serving-node-a":         {"server-ca-bundle.crt", "localhost", []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}},
		"etcd-serving-metrics-node-a": {"metrics-ca-bundle.crt", address, []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}},
		"etcd-client":                 {"server-ca-bundle.crt", "", []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}},
		"etcd-metric-client":          {"metrics-ca-bundle.crt", "", []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}},
	} {
		roots := x509.NewCertPool()
		roots.AppendCertsFromPEM([]byte(b.bundle(allBundles)[want.bundle]))
		certificate := certificateIn(b.secret(secret))
		for _, usage := range want.usages {
			for when, now := range map[string]time.Time{"50 minutes ago": epoch.Add(-50 * time.Minute), "in four years": epoch.AddDate(4, 0, 0)} {
				if _, err := certificate.Verify(x509.VerifyOptions{
					Roots: roots, DNSName: want.host, CurrentTime: now, KeyUsages: []x509.ExtKeyUsage{usage},
				}); err != nil {
					t.Errorf("%s, %s: %v", secret, when, err)
				}
			}
		}
	}
	subject := certificateIn(b.secret("etcd-client")).Subject
	if subject.CommonName != "etcd-client" || !slices.Equal(subject.Organization, []string{"etcd-client", "system:etcd"}) {
		t.Errorf("client: %s", subject)
	}
	if subject := certificateIn(b.secret("etcd-peer-node-a")).Subject; subject.CommonName != "127.0.0.1" {
		t.Errorf("peer: %s", subject)
	}
}

// What is done about a cluster in which everything was good.
func TestWhatChangesWhat(t *testing.T) {
	copies := []string{"update openshift-config/etcd-client", "update openshift-etcd-operator/etcd-client"}
	bundles := []string{
		"update openshift-etcd-operator/etcd-ca-bundle", "update openshift-etcd/etcd-all-bundles",
	}
	for name, test := range map[string]struct {
		change func(b *bench)
		edits  []world.Edit
		want   []string
		why    reason.Reason
	}{
		"nothing has changed": {},
		"C1 a certificate was deleted": {
			change: func(b *bench) { b.drop("etcd-serving-node-b") },
			want:   []string{"create openshift-etcd/etcd-serving-node-b", "update openshift-etcd/etcd-all-certs"},
		},
		"C5 the certificate of API servers was deleted: its copies are replaced, not deleted": {
			change: func(b *bench) { b.drop("etcd-client") },
			want:   append([]string{"create openshift-etcd/etcd-client"}, copies...),
		},
		"C2 the signer was deleted: the new one is to be trusted first": {
			change: func(b *bench) { b.drop("etcd-signer") },
			want:   slices.Concat([]string{"create openshift-etcd/etcd-signer"}, bundles, []string{"update openshift-etcd/etcd-ca-bundle"}),
		},
		"the signer was deleted, and a certificate: the copy of the signer issues it": {
			change: func(b *bench) { b.drop("etcd-signer", "etcd-peer-node-c") },
			want: slices.Concat([]string{"create openshift-etcd/etcd-peer-node-c", "create openshift-etcd/etcd-signer"}, bundles,
				[]string{"update openshift-etcd/etcd-all-certs", "update openshift-etcd/etcd-ca-bundle"}),
		},
		"the signer is lost with its copy: nothing is issued, and copies stay": {
			change: func(b *bench) { b.drop("etcd-signer", "etcd-signer-in-use", "etcd-client") },
			want:   slices.Concat([]string{"create openshift-etcd/etcd-signer"}, bundles, []string{"update openshift-etcd/etcd-ca-bundle"}),
		},
		"the signer is lost with its copy, and somebody spoiled the certificate of API servers": {
			change: func(b *bench) {
				b.drop("etcd-signer", "etcd-signer-in-use")
				secret := b.secret("etcd-client")
				secret.Data[corev1.TLSCertKey] = []byte("nonsense")
				b.store(secret)
			},
			want: slices.Concat([]string{"create openshift-etcd/etcd-signer"}, bundles, []string{"update openshift-etcd/etcd-ca-bundle"}),
		},
		"somebody put a new signer there: it is to be trusted first": {
			change: func(b *bench) {
				b.replace("etcd-signer", otherSigner("new", epoch))
				b.drop("etcd-peer-node-c")
			},
			want: slices.Concat([]string{"create openshift-etcd/etcd-peer-node-c"}, bundles,
				[]string{"update openshift-etcd/etcd-all-certs", "update openshift-etcd/etcd-ca-bundle"}),
		},
		"R13.1 a node comes": {
			edits: []world.Edit{world.NewNode(world.D)},
			want: []string{
				"create openshift-etcd/etcd-peer-node-d", "create openshift-etcd/etcd-serving-metrics-node-d",
				"create openshift-etcd/etcd-serving-node-d", "update openshift-etcd/etcd-all-certs",
			},
		},
		"C8 a node comes without an address, another with one": {
			edits: []world.Edit{world.NewNode(world.D, world.E), world.Node(world.D, func(n *facts.Node) { n.Addresses = nil })},
			want: []string{
				"create openshift-etcd/etcd-peer-node-e", "create openshift-etcd/etcd-serving-metrics-node-e",
				"create openshift-etcd/etcd-serving-node-e", "update openshift-etcd/etcd-all-certs",
			},
			why: reason.NodeHasNoAddress,
		},
		"a node has another address": {
			edits: []world.Edit{world.Node(world.B, func(n *facts.Node) { n.Addresses = append(n.Addresses, world.B.IPv6()) })},
			want: []string{
				"update openshift-etcd/etcd-all-certs", "update openshift-etcd/etcd-peer-node-b",
				"update openshift-etcd/etcd-serving-metrics-node-b", "update openshift-etcd/etcd-serving-node-b",
			},
		},
		"R13.1 a node is removed": {
			edits: []world.Edit{world.NodeGone(world.C)},
			want: []string{
				"update openshift-etcd/etcd-all-certs", "update openshift-etcd/etcd-peer-node-c",
				"update openshift-etcd/etcd-serving-metrics-node-c", "update openshift-etcd/etcd-serving-node-c",
			},
		},
		"C9 the signer's Secret has the type of old installers": {
			change: func(b *bench) {
				secret := b.secret("etcd-signer")
				secret.Type = "SecretTypeTLS"
				b.store(secret)
				b.drop("etcd-signer-in-use")
			},
			want: []string{"create openshift-etcd/etcd-signer", "create openshift-etcd/etcd-signer-in-use", "delete openshift-etcd/etcd-signer", "update openshift-etcd/etcd-signer-in-use", "update openshift-etcd/etcd-signer-in-use"},
		},
		"C3 somebody emptied a bundle": {
			change: func(b *bench) { b.spoil("etcd-ca-bundle", "") },
			want:   []string{"update openshift-etcd/etcd-ca-bundle"},
		},
		"somebody emptied a bundle with a CA that an API server may still use": {
			change: func(b *bench) {
				older, err := crypto.EncodeCertificates(otherSigner("older", epoch).Config.Certs...)
				if err != nil {
					b.Fatal(err)
				}
				b.spoil("etcd-ca-bundle", "")
				b.spoil(allBundles, b.bundle(allBundles)["server-ca-bundle.crt"]+b.bundle(allBundles)["metrics-ca-bundle.crt"]+string(older))
			},
			want: []string{
				"update openshift-config/etcd-ca-bundle", "update openshift-config/etcd-serving-ca", "update openshift-etcd-operator/etcd-ca-bundle",
				"update openshift-etcd-operator/etcd-metric-serving-ca", "update openshift-etcd/etcd-ca-bundle", "update openshift-etcd/etcd-metrics-ca-bundle",
			},
		},
		"both bundles are lost": {
			change: func(b *bench) { b.spoil("etcd-ca-bundle", ""); b.spoil(allBundles, "") },
			want:   []string{"update openshift-etcd/etcd-all-bundles", "update openshift-etcd/etcd-ca-bundle"},
		},
		"a certificate is from somebody whom nobody trusts": {
			change: func(b *bench) { b.present(otherSigner("company", epoch), epoch) },
			want:   []string{"update openshift-etcd/etcd-all-certs", "update openshift-etcd/etcd-serving-node-a"},
		},
		"a certificate has a year left, and its signer more": {
			change: func(b *bench) {
				signer, err := crypto.GetCAFromBytes(b.secret("etcd-signer").Data[corev1.TLSCertKey], b.secret("etcd-signer").Data[corev1.TLSPrivateKeyKey])
				if err != nil {
					b.Fatal(err)
				}
				b.present(signer, epoch.AddDate(-4, 0, 0))
			},
			want: []string{"update openshift-etcd/etcd-all-certs", "update openshift-etcd/etcd-serving-node-a"},
		},
		"a person asks for a new certificate by its annotation": {
			change: func(b *bench) {
				secret := b.secret("etcd-client")
				secret.Annotations[certrotation.CertificateNotAfterAnnotation] = secret.Annotations[certrotation.CertificateNotBeforeAnnotation]
				b.store(secret)
			},
			want: append(slices.Clone(copies), "update openshift-etcd/etcd-client"),
		},
		"the clock of the operator is 50 minutes ahead": {change: func(b *bench) { b.clock.SetTime(epoch.Add(50 * time.Minute)) }},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBench(t, running(t)...)
			trusted := b.bundle(allBundles)
			if test.change != nil {
				test.change(b)
			}
			for key, text := range b.bundle(allBundles) {
				trusted[key] += text
			}
			if diff := cmp.Diff(test.want, b.probe(test.edits...)); diff != "" {
				t.Errorf("writes (-want +got):\n%s", diff)
			}
			why := string(test.why)
			if why == "" {
				why = "AsExpected"
			}
			if got := b.etcd.Condition(Name + "Degraded"); got.Reason != why {
				t.Errorf("degraded: %s, want %s: %s", got.Reason, why, got.Message)
			}
			for key, before := range trusted {
				if len(union(parse(before), parse(b.bundle(allBundles)[key]))) != len(parse(b.bundle(allBundles)[key])) {
					t.Errorf("%s lost a CA", key)
				}
			}
			if ends := certificateIn(b.secret("etcd-serving-node-a")).NotAfter; ends.Before(b.clock.Now().Add(certificates.RenewBefore)) {
				t.Errorf("a certificate ends on %s", ends)
			}
			if again := b.probe(test.edits...); len(again) > 0 {
				t.Errorf("writes again: %v", again)
			}
		})
	}
}

func (b *bench) replace(name string, signer *crypto.CA) {
	b.Helper()
	data, err := encode(signer.Config, nil)
	if err != nil {
		b.Fatal(err)
	}
	secret := newSecret(namespace, name)
	secret.Data = data
	b.store(secret)
}

// present gives a member a certificate that a signer issued at some time.
func (b *bench) present(signer *crypto.CA, at time.Time) {
	b.Helper()
	leaf := leaf{kind: &kinds[1], hosts: hostsOf(&world.New().Nodes[0])}
	data, err := leaf.issue(signer, keys, at)
	if err != nil {
		b.Fatal(err)
	}
	secret := b.secret("etcd-serving-node-a")
	secret.Annotations, secret.Data = nil, data
	b.store(secret)
}

// spoil writes a text in place of each bundle of a ConfigMap.
func (b *bench) spoil(name, text string) {
	b.Helper()
	stored, err := b.Tracker().Get(corev1.SchemeGroupVersion.WithResource("configmaps"), namespace, name)
	if err != nil {
		b.Fatal(err)
	}
	configMap := stored.(*corev1.ConfigMap)
	for key := range configMap.Data {
		configMap.Data[key] = text
	}
	b.store(configMap)
}

func TestASignerWithoutAnyAnnotationIsAdopted(t *testing.T) {
	signer := otherSigner("lab", epoch)
	b := newBench(t)
	b.replace("etcd-signer", signer)
	text, err := crypto.EncodeCertificates(signer.Config.Certs...)
	if err != nil {
		t.Fatal(err)
	}
	b.store(&corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "etcd-ca-bundle"}, Data: map[string]string{bundleKey: string(text)}})
	if wrote := b.probe(); slices.Contains(wrote, "update openshift-etcd/etcd-ca-bundle") {
		t.Errorf("the bundle was written: %v", wrote)
	}
	for _, name := range []string{"etcd-signer", "etcd-signer-in-use"} {
		if !certificateIn(b.secret(name)).Equal(signer.Config.Certs[0]) {
			t.Errorf("%s is another signer", name)
		}
	}
	for _, name := range []string{"etcd-client", "etcd-peer-node-a", "etcd-serving-node-b"} {
		if err := certificateIn(b.secret(name)).CheckSignatureFrom(signer.Config.Certs[0]); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	if b.bundle(allBundles)["server-ca-bundle.crt"] != string(text) {
		t.Error("members trust something else")
	}
	// API servers get the bundle after their certificate.
	b.probe()
	if again := b.probe(); len(again) > 0 {
		t.Errorf("writes again: %v", again)
	}
}

func TestNothingIsIssuedOrDroppedByAWrongClock(t *testing.T) {
	b := newBench(t, running(t)...)
	b.probe(world.NodeGone(world.C))
	b.drop("etcd-client", "etcd-peer-node-a")
	b.clock.SetTime(epoch.AddDate(10, 0, 0))
	if wrote := b.probeWithHeartbeat(epoch, world.NodeGone(world.C)); len(wrote) > 0 || b.degraded() != string(reason.ClocksDisagree) {
		t.Errorf("%s: %v", b.degraded(), wrote)
	}
	// Now the clocks of all hosts are wrong.
	if b.probe(); b.degraded() != string(reason.SignerNotValid) {
		t.Errorf("degraded: %s", b.degraded())
	}
	if _, err := b.CoreV1().Secrets(namespace).Get(t.Context(), "etcd-client", metav1.GetOptions{}); err == nil {
		t.Error("a certificate was issued")
	}
}

func TestTheFirstSignerIsMadeOnceOnly(t *testing.T) {
	bootstrapping := world.Facts(func(s *facts.Snapshot) { s.BootstrapComplete = facts.False })
	b := newBench(t)
	if wrote := b.probe(bootstrapping); len(wrote) > 0 {
		t.Errorf("while the installer may bring a signer: %v", wrote)
	}
	// Only one that takes long is worth a condition.
	b.clock.SetTime(epoch.Add(30 * time.Minute))
	b.source.Publish(b.passOf(b.clock.Now(), bootstrapping))
	if err := b.sync(); err != nil || b.degraded() != string(reason.WaitingForSigner) {
		t.Errorf("after half an hour without a signer: %q, %v", b.degraded(), err)
	}
	// Another operator is faster.
	b.meanwhile = func(name string) {
		if b.meanwhile = nil; name == "etcd-signer" {
			b.replace(name, otherSigner("theirs", epoch))
		}
	}
	b.probe()
	b.probe()
	if got := certificateIn(b.secret("etcd-signer")).Subject.CommonName; got != "theirs" {
		t.Errorf("signer %s replaced that of another operator", got)
	}
	if err := certificateIn(b.secret("etcd-client")).CheckSignatureFrom(certificateIn(b.secret("etcd-signer"))); err != nil {
		t.Error(err)
	}
}

func TestABundleSurvivesSomebodyWhoIsAlwaysFaster(t *testing.T) {
	b := newBench(t, running(t)...)
	known := b.bundle("etcd-ca-bundle")[bundleKey]
	b.replace("etcd-signer", otherSigner("new", epoch))
	for _, text := range []string{"", "nonsense", known} {
		b.meanwhile = func(name string) {
			if name == "etcd-ca-bundle" {
				b.spoil(name, text)
			}
		}
		if wrote := b.probe(); len(wrote) > 0 {
			t.Errorf("%q: %v", text, wrote)
		}
		if !sameCAs(b.bundle(allBundles)["server-ca-bundle.crt"], known) {
			t.Errorf("%q: members trust something else", text)
		}
	}
	b.meanwhile = nil
	b.probe()
	if got := parse(b.bundle("etcd-ca-bundle")[bundleKey]); len(got) != 2 {
		t.Errorf("%d CAs, want the old and the new one", len(got))
	}
}

func TestCertificatesOfANodeGoThreeDaysAfterIt(t *testing.T) {
	b := newBench(t, running(t)...)
	// The name of another node ends like that of the one that is removed.
	present := []world.Edit{world.NewNode(world.D), world.Facts(func(s *facts.Snapshot) { s.Nodes[3].Name = "x-node-c" })}
	gone := append(slices.Clone(present), world.NodeGone(world.C))
	at := func(hours int, edits []world.Edit) []string {
		b.clock.SetTime(epoch.Add(time.Duration(hours) * time.Hour))
		return b.probe(edits...)
	}
	at(0, present)
	at(0, gone)
	if wrote := at(71, gone); len(wrote) > 0 {
		t.Errorf("too early: %v", wrote)
	}
	// It comes back for a moment, and the three days begin anew.
	at(71, present)
	at(71, gone)
	if wrote := at(73, gone); len(wrote) > 0 {
		t.Errorf("too early after it was back: %v", wrote)
	}
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: "node-c"}}
	if err := b.Tracker().Add(node); err != nil {
		t.Fatal(err)
	}
	if wrote := at(150, gone); len(wrote) > 0 {
		t.Errorf("the node has only lost its label: %v", wrote)
	}
	if err := b.Tracker().Delete(corev1.SchemeGroupVersion.WithResource("nodes"), "", node.Name); err != nil {
		t.Fatal(err)
	}
	want := []string{"delete openshift-etcd/etcd-peer-node-c", "delete openshift-etcd/etcd-serving-metrics-node-c", "delete openshift-etcd/etcd-serving-node-c"}
	if diff := cmp.Diff(want, at(150, gone)); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}

func TestNothingIsWrittenWhileUnmanaged(t *testing.T) {
	b := newBench(t)
	b.etcd.SetLive(operatorv1.Unmanaged)
	if wrote := b.probe(); len(wrote) > 0 {
		t.Errorf("writes: %v", wrote)
	}
}

func TestADeletedSecretWakesTheOperatorAndNothingElseIsRead(t *testing.T) {
	objects := running(t)
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t, objects...)
		ctx, cancel := context.WithCancel(t.Context())
		operand := informers.NewSharedInformerFactory(b.Clientset, 0)
		defer operand.Shutdown()
		defer cancel()
		act := New(&pass.Operator{Source: &b.source, Client: b.etcd, Clock: b.clock}, b.Clientset, operand, b.meet).Act
		operand.Start(ctx.Done())
		synctest.Wait()
		p := b.passOf(epoch)
		act(ctx, &p)
		b.ClearActions()
		asked := b.source.Asked()
		b.store(&corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "etcd-explanation"}})
		synctest.Wait()
		if act(ctx, &p); len(b.Actions()) > 0 || b.source.Asked() != asked {
			t.Errorf("nothing has changed: %v", b.Actions())
		}
		b.drop("etcd-client")
		synctest.Wait()
		if b.source.Asked() == asked {
			t.Error("no pass was asked for")
		}
		for _, next := range []string{"etcd-metric-client", "etcd-peer-node-a"} {
			b.clock.SetTime(b.clock.Now().Add(deletionSettleTime - time.Millisecond))
			if r := act(ctx, &p); len(b.Actions()) > 0 || !r.Next.Equal(b.clock.Now().Add(time.Millisecond)) {
				t.Errorf("while Secrets are being deleted, it does %v, and goes on at %v", b.Actions(), r.Next)
			}
			b.drop(next)
			synctest.Wait()
		}
		b.clock.SetTime(b.clock.Now().Add(deletionSettleTime))
		act(ctx, &p)
		b.secret("etcd-client")
		synctest.Wait()
		act(ctx, &p)
		b.ClearActions()
		b.clock.SetTime(b.clock.Now().Add(probeAgain))
		if act(ctx, &p); len(b.Actions()) == 0 {
			t.Error("copies are never looked at")
		}
	})
}
