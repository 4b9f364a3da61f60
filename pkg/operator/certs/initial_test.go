package certs

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	testclock "k8s.io/utils/clock/testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

// U2: the operator finds what the installer brought.
func TestNothingIsIssuedAnewAfterAnInstallation(t *testing.T) {
	// The first member is that of node-a.
	first := world.New().Nodes[0]
	secrets, configMaps, err := Initial(t.Context(), &first, nil, testclock.NewFakePassiveClock(epoch))
	if err != nil {
		t.Fatal(err)
	}
	var objects []runtime.Object
	for _, secret := range secrets {
		objects = append(objects, secret)
	}
	for _, configMap := range configMaps {
		objects = append(objects, configMap)
	}
	here := func(wrote []string) []string {
		return slices.DeleteFunc(wrote, func(write string) bool { return !strings.Contains(write, " "+namespace+"/") })
	}
	for _, complete := range []facts.Fact{facts.False, facts.True} {
		b := newBench(t, objects...)
		bootstrap := world.Facts(func(s *facts.Snapshot) { s.BootstrapComplete = complete })
		alone := world.Facts(func(s *facts.Snapshot) { s.Nodes = s.Nodes[:1] })
		if wrote := here(b.probe(bootstrap, alone)); len(wrote) > 0 {
			t.Errorf("bootstrap complete: %s: on the only node: %v", complete, wrote)
		}
		// With a bootstrap host, the nodes are others.
		want := []string{
			"create openshift-etcd/etcd-peer-node-b", "create openshift-etcd/etcd-serving-metrics-node-b", "create openshift-etcd/etcd-serving-node-b",
			"update openshift-etcd/etcd-all-certs",
		}
		another := world.Facts(func(s *facts.Snapshot) { s.Nodes = s.Nodes[:2] })
		if diff := cmp.Diff(want, here(b.probe(bootstrap, another))); diff != "" {
			t.Errorf("bootstrap complete: %s: with another node (-want +got):\n%s", complete, diff)
		}
		if err := certificateIn(b.secret("etcd-peer-node-b")).CheckSignatureFrom(certificateIn(b.secret("etcd-signer"))); err != nil {
			t.Error(err)
		}
	}
	for _, secret := range secrets {
		if secret.Name != allCertificates && secret.Type != corev1.SecretTypeTLS || secret.Namespace != namespace {
			t.Errorf("Secret %s in %s has type %s", secret.Name, secret.Namespace, secret.Type)
		}
	}
}
