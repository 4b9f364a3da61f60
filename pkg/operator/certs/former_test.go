package certs

import (
	"bytes"
	"context"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/openshift/library-go/pkg/operator/certrotation"
	"github.com/openshift/library-go/pkg/operator/events"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apiserver/pkg/authentication/user"
	corev1listers "k8s.io/client-go/listers/core/v1"
	"k8s.io/client-go/tools/cache"
	"k8s.io/utils/clock"

	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

// former issues certificates as the operator that OpenShift shipped before: by library-go.
func former(b *bench) {
	b.Helper()
	ctx, recorder := context.Background(), events.NewInMemoryRecorder("former", clock.RealClock{})
	index := cache.NewIndexer(cache.MetaNamespaceKeyFunc, cache.Indexers{cache.NamespaceIndex: cache.MetaNamespaceIndexFunc})
	for _, object := range b.stored() {
		if err := index.Add(object); err != nil {
			b.Fatal(err)
		}
	}
	secrets, configMaps := corev1listers.NewSecretLister(index), corev1listers.NewConfigMapLister(index)
	says := certrotation.AdditionalAnnotations{JiraComponent: "etcd"}
	for _, a := range authorities {
		signer, _, err := certrotation.RotatedSigningCASecret{
			Namespace: namespace, Name: a.signer, Validity: lifetime, Refresh: refresh, AdditionalAnnotations: says,
			Lister: secrets, Client: b.CoreV1(), EventRecorder: recorder,
		}.EnsureSigningCertKeyPair(ctx)
		if err != nil || signer == nil {
			b.Fatal(signer, err)
		}
		bundle, err := certrotation.CABundleConfigMap{
			Namespace: namespace, Name: a.bundle, AdditionalAnnotations: says, Lister: configMaps, Client: b.CoreV1(), EventRecorder: recorder,
		}.EnsureConfigMapCABundle(ctx, signer, a.signer)
		if err != nil || len(bundle) == 0 {
			b.Fatal(bundle, err)
		}
		for _, leaf := range leavesOf(world.New().Nodes) {
			if leaf.authority != a {
				continue
			}
			var creator certrotation.TargetCertCreator = &certrotation.ClientRotation{
				UserInfo: &user.DefaultInfo{Name: leaf.user, Groups: []string{"system:etcd", leaf.user}},
			}
			if leaf.node != "" {
				creator = &certrotation.PeerRotation{
					Hostnames: func() []string { return leaf.hosts }, UserInfo: &user.DefaultInfo{Name: leaf.hosts[0]},
				}
			}
			if _, err := (certrotation.RotatedSelfSignedCertKeySecret{
				Namespace: namespace, Name: leaf.secret, Validity: lifetime, Refresh: refresh, AdditionalAnnotations: says,
				CertCreator: creator, Lister: secrets, Client: b.CoreV1(), EventRecorder: recorder,
			}).EnsureTargetCertKeyPair(ctx, signer, bundle); err != nil {
				b.Fatal(err)
			}
		}
	}
}

// library-go reads the wall clock, so these tests do as well.
func newBenchNow(t *testing.T) *bench {
	b := newBench(t)
	b.clock.SetTime(time.Now())
	return b
}

func TestTheFormerOperatorAdoptsEverything(t *testing.T) {
	b := newBenchNow(t)
	b.replace("etcd-metric-signer", otherSigner("lab", b.clock.Now()))
	b.probe()
	b.wrote = nil
	former(b)
	if len(b.wrote) > 0 {
		t.Errorf("it wrote %v", b.wrote)
	}
	// It asks for this besides.
	for _, leaf := range leavesOf(world.New().Nodes) {
		signer := certificateIn(b.secret(leaf.authority.signer))
		if got := certificateIn(b.secret(leaf.secret)); len(signer.SubjectKeyId) == 0 || !bytes.Equal(got.AuthorityKeyId, signer.SubjectKeyId) {
			t.Errorf("%s is from key %x, and the signer has %x", leaf.secret, got.AuthorityKeyId, signer.SubjectKeyId)
		}
	}
}

// aggregate stores what the former operator collects for its pods, and its copies for others.
func aggregate(b *bench) {
	b.Helper()
	certificates := newSecret(namespace, allCertificates)
	certificates.Type, certificates.Data = corev1.SecretTypeOpaque, map[string][]byte{}
	for _, leaf := range leavesOf(world.New().Nodes) {
		if leaf.node != "" {
			secret := b.secret(leaf.secret)
			certificates.Data[leaf.secret+".crt"], certificates.Data[leaf.secret+".key"] = secret.Data[corev1.TLSCertKey], secret.Data[corev1.TLSPrivateKeyKey]
		}
	}
	b.store(certificates)
	all := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: allBundles, Annotations: map[string]string{rolloutAnnotation: "6"}}, Data: map[string]string{}}
	for _, a := range authorities {
		all.Data[a.key] = b.bundle(a.bundle)[bundleKey]
		for _, to := range bundleCopies[a] {
			b.store(&corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: to.namespace, Name: to.name}, Data: b.bundle(a.bundle)})
		}
	}
	b.store(all)
	for name, namespaces := range secretCopies {
		for _, to := range namespaces {
			secret := b.secret(name).DeepCopy()
			secret.ObjectMeta = metav1.ObjectMeta{Namespace: to, Name: name, Labels: secret.Labels, Annotations: secret.Annotations}
			b.store(secret)
		}
	}
}

// U5
func TestWhatTheFormerOperatorStoredIsAdopted(t *testing.T) {
	b := newBenchNow(t)
	former(b)
	aggregate(b)
	want := []string{"create openshift-etcd/etcd-metric-signer-in-use", "create openshift-etcd/etcd-signer-in-use"}
	if diff := cmp.Diff(want, b.probe()); diff != "" {
		t.Errorf("writes (-want +got):\n%s", diff)
	}
}
