package certs

import (
	"crypto/tls"
	"crypto/x509"
	"maps"
	"slices"
	"testing"

	"github.com/openshift/library-go/pkg/crypto"
	corev1 "k8s.io/api/core/v1"

	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wake"
)

// wakeUp does to hosts what a person does with one command on each: everybody trusts a signer with the key of API servers, and has
// certificates from it.
func (b *bench) wakeUp(nodes ...string) {
	b.Helper()
	b.woke = true
	former := b.secret("etcd-client").Data
	client, err := tls.X509KeyPair(former[corev1.TLSCertKey], former[corev1.TLSPrivateKeyKey])
	if err != nil {
		b.Fatal(err)
	}
	ca, err := wake.Signer(client, b.clock.Now())
	if err != nil {
		b.Fatal(err)
	}
	pair, err := encode(&crypto.TLSCertificateConfig{Certs: []*x509.Certificate{ca}, Key: client.PrivateKey}, nil)
	if err != nil {
		b.Fatal(err)
	}
	signer, err := crypto.GetCAFromBytes(pair[corev1.TLSCertKey], pair[corev1.TLSPrivateKeyKey])
	if err != nil {
		b.Fatal(err)
	}
	for _, leaf := range leavesOf(world.New().Nodes) {
		if leaf.authority != &server || leaf.node != "" && !slices.Contains(nodes, leaf.node) {
			continue
		}
		issued, err := leaf.sign(signer, client.Leaf.PublicKey, b.clock.Now(), lifetime)
		if err != nil {
			b.Fatal(err)
		}
		for _, node := range nodes {
			if h := b.others[node]; leaf.node == "" {
				h.client = issued
			} else if leaf.node == node {
				h.served[leaf.secret] = issued
			}
			b.others[node].woke.etcd, b.others[node].woke.server = string(pair[corev1.TLSCertKey]), string(pair[corev1.TLSCertKey])
		}
	}
}

// R14.8. Each member restarts once for both what hosts did and the new signers.
func TestTheOperatorGoesOnFromWhatHostsDidWhenTheyWokeUp(t *testing.T) {
	for name, test := range map[string]struct {
		writes int
		silent bool
	}{
		"the operator lives":                         {writes: -1},
		"the operator is killed after each write":    {writes: 1},
		"the operator never learns what it has done": {writes: -1, silent: true},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBench(t, running(t)...)
			b.silent = test.silent
			b.clock.SetTime(epoch.AddDate(6, 0, 0))
			if wrote := b.probe(); len(wrote) > 0 {
				t.Errorf("no host woke up, and it wrote %v", wrote)
			}
			b.wakeUp(slices.Collect(maps.Keys(b.others))...)
			if revisions := b.rest(test.writes); revisions != 1 {
				t.Errorf("members restart %d times", revisions)
			}
			b.allFrom("etcd-signer")
			b.allFrom("etcd-metric-signer")
		})
	}
}
