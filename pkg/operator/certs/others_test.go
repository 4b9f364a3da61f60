package certs

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"maps"
	"net"
	"slices"
	"strconv"

	"github.com/openshift/library-go/pkg/operator/resource/resourcehash"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

// What others do with certificates: revisions are made and installed, files reach hosts, API servers begin anew.

// read returns an object; nil if there is none.
func read[T runtime.Object](b *bench, resource, namespace, name string) (found T) {
	b.Helper()
	if stored, err := b.Tracker().Get(corev1.SchemeGroupVersion.WithResource(resource), namespace, name); err == nil {
		found = stored.(T)
	}
	return found
}

func dataOf(b *bench, namespace, name string) map[string]string {
	b.Helper()
	if configMap := read[*corev1.ConfigMap](b, "configmaps", namespace, name); configMap != nil {
		return configMap.Data
	}
	return nil
}

// makeRevisions copies the sources of revisions that differ from the latest one.
func (b *bench) makeRevisions() {
	b.Helper()
	revise := func(latest *int, from, name, to string, more bool) {
		source := dataOf(b, from, name)
		if maps.Equal(source, dataOf(b, to, name+"-"+strconv.Itoa(*latest))) && *latest > 0 && !more {
			return
		}
		*latest++
		b.store(&corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: to, Name: name + "-" + strconv.Itoa(*latest)}, Data: maps.Clone(source)})
	}
	revise(&b.latest.etcd, namespace, allBundles, namespace, false)
	before := b.client
	if secret := read[*corev1.Secret](b, "secrets", configNamespace, "etcd-client"); secret != nil {
		b.client = certificateIn(secret)
	}
	revise(&b.latest.server, configNamespace, apiServerBundle, apiServerNamespace, !b.client.Equal(before))
}

// startEtcd installs the latest revision, unless it does not trust the node's own certificates.
func (b *bench) startEtcd(node string) {
	b.Helper()
	trusted := dataOf(b, namespace, allBundles+"-"+strconv.Itoa(b.latest.etcd))
	for _, k := range kinds {
		secret := read[*corev1.Secret](b, "secrets", namespace, k.secret+node)
		if k.user == "" && secret != nil && !b.trusts(certificateIn(secret), trusted[k.authority.key]) {
			return
		}
	}
	b.others[node].etcd, b.others[node].woke.etcd = b.latest.etcd, ""
}

func (b *bench) startServer(node string) {
	b.others[node].server, b.others[node].woke.server, b.others[node].client = b.latest.server, "", b.client
}

// bringFiles replaces the certificates on a host, unless its etcd does not trust them.
func (b *bench) bringFiles(node string) {
	b.Helper()
	for _, k := range kinds {
		secret := read[*corev1.Secret](b, "secrets", namespace, k.secret+node)
		if k.user != "" || secret == nil {
			continue
		}
		if certificate := certificateIn(secret); b.trusts(certificate, b.trustedBy(node, k.authority)) {
			b.others[node].served[secret.Name] = certificate
		}
	}
}

// trustedBy is the bundle that etcd on a node has begun with.
func (b *bench) trustedBy(node string, a *authority) string {
	trusted := dataOf(b, namespace, allBundles+"-"+strconv.Itoa(b.others[node].etcd))[a.key]
	if a == &server {
		trusted += b.others[node].woke.etcd
	}
	return trusted
}

// server is what the API server on a node has begun with.
func (b *bench) server(node string) *begun {
	h := b.others[node]
	return &begun{dataOf(b, apiServerNamespace, apiServerBundle+"-"+strconv.Itoa(h.server))[bundleKey] + h.woke.server, h.client}
}

// deploy is what the operator of a Deployment does: it copies what its pods read, and has them begin anew. Another call ends that.
func (b *bench) deploy() {
	b.Helper()
	in := deployedAPIServers[0]
	bundle, client := read[*corev1.ConfigMap](b, "configmaps", configNamespace, apiServerBundle), read[*corev1.Secret](b, "secrets", configNamespace, clientSecret)
	copies := []runtime.Object{
		&corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: in, Name: apiServerBundle}, Data: bundle.Data},
		&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: in, Name: clientSecret}, Data: client.Data},
	}
	hashes, err := resourcehash.MultipleObjectHashStringMap(copies...)
	if err != nil {
		b.Fatal(err)
	}
	d := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: in, Name: "apiserver"}}
	if stored, err := b.Tracker().Get(appsv1.SchemeGroupVersion.WithResource("deployments"), in, d.Name); err == nil {
		d = stored.(*appsv1.Deployment).DeepCopy()
	}
	template := map[string]string{}
	for key, hash := range hashes {
		template[hashAnnotation+key] = hash
	}
	if maps.Equal(d.Spec.Template.Annotations, template) {
		d.Status = appsv1.DeploymentStatus{ObservedGeneration: d.Generation, Replicas: 3, UpdatedReplicas: 3}
		b.deployed = &begun{bundle.Data[bundleKey], certificateIn(client)}
	} else {
		d.Generation++
		d.Spec.Template.Annotations = template
		d.Spec.Template.Spec.Volumes = []corev1.Volume{{VolumeSource: corev1.VolumeSource{
			ConfigMap: &corev1.ConfigMapVolumeSource{LocalObjectReference: corev1.LocalObjectReference{Name: apiServerBundle}},
		}}}
	}
	b.store(d)
}

func (b *bench) trusts(certificate *x509.Certificate, bundle string) bool {
	return !b.ended(certificate) && slices.ContainsFunc(parse(bundle), func(ca *x509.Certificate) bool {
		return !b.ended(ca) && certificate.CheckSignatureFrom(ca) == nil
	})
}

func (b *bench) ended(certificate *x509.Certificate) bool {
	return b.clock.Now().After(certificate.NotAfter)
}

// meet is how etcd answers.
func (b *bench) meet(_ context.Context, address string, own tls.Certificate) (*x509.Certificate, error) {
	ip, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	for _, h := range []world.Host{world.A, world.B, world.C} {
		if h.Address().String() != ip {
			continue
		}
		for _, a := range authorities {
			i := slices.IndexFunc(a.shown, func(s shown) bool { return s.port == port })
			if i < 0 {
				continue
			}
			presented := b.others[string(h.Node())].served[a.shown[i].kind+string(h.Node())]
			if len(own.Certificate) > 0 {
				if client, err := x509.ParseCertificate(own.Certificate[0]); err == nil && b.trusts(client, b.trustedBy(string(h.Node()), a)) {
					return presented, nil
				}
			}
			return presented, errors.New("unknown certificate authority")
		}
	}
	return nil, errors.New("connection refused")
}

// follow lets others do a step each, as slowly as they may: one host after the other, and Deployments after all of them.
func (b *bench) follow() {
	b.Helper()
	b.makeRevisions()
	nodes := slices.Sorted(maps.Keys(b.others))
	steps := 0
	first := func(is func(*host) bool, do func(string)) {
		if i := slices.IndexFunc(nodes, func(node string) bool { return is(b.others[node]) }); i >= 0 {
			steps++
			do(nodes[i])
		}
	}
	first(func(h *host) bool { return h.etcd < b.latest.etcd }, b.startEtcd)
	if !slices.ContainsFunc(nodes, func(node string) bool {
		return b.others[node].server == b.latest.server && b.cutOff(b.server(node)) != ""
	}) {
		first(func(h *host) bool { return h.server < b.latest.server }, b.startServer)
	}
	first(func(h *host) bool {
		return slices.ContainsFunc(slices.Collect(maps.Keys(h.served)), func(name string) bool {
			secret := read[*corev1.Secret](b, "secrets", namespace, name)
			return secret != nil && !certificateIn(secret).Equal(h.served[name])
		})
	}, b.bringFiles)
	if b.deployed != nil && steps == 0 {
		b.deploy()
	}
}

// cutOff says whom an API server does not reach, or why; empty if it works.
func (b *bench) cutOff(s *begun) string {
	b.Helper()
	for other, h := range b.others {
		if name := server.shown[0].kind + other; h.served[name] != nil && !b.trusts(h.served[name], s.bundle) {
			return "does not trust what " + other + " presents"
		}
		if !b.trusts(s.client, b.trustedBy(other, &server)) {
			return "is not trusted by etcd on " + other
		}
	}
	return ""
}

// check: everybody trusts whom he meets (invariant I13).
func (b *bench) check() {
	b.Helper()
	cutOff := ""
	for node, h := range b.others {
		for other := range b.others {
			for name, certificate := range h.served {
				k, _ := kindOf(name)
				if k.authority == &metric && (b.ended(certificate) || b.others[other].woke.etcd != "") {
					// Nobody has served or read metrics since all certificates expired.
					continue
				}
				if !b.trusts(certificate, b.trustedBy(other, k.authority)) {
					b.Fatalf("etcd on %s does not trust what %s presents from %s", other, node, name)
				}
			}
		}
		switch reason := b.cutOff(b.server(node)); {
		case reason == "":
		case cutOff != "" || !b.woke:
			b.Fatalf("the API server on %s %s", node, reason)
		default:
			cutOff = reason
		}
	}
	if b.deployed != nil {
		if reason := b.cutOff(b.deployed); reason != "" {
			b.Fatalf("the API server of the Deployment %s", reason)
		}
	}
}
