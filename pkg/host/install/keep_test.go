package install

import (
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
)

const peerCertificate = "resources/etcd-certs/secrets/etcd-all-certs/etcd-peer-cp-1.crt"

func (h *host) install() map[string]string {
	h.t.Helper()
	if err := Run(h.t.Context(), h.Config); err != nil {
		h.t.Fatal(err)
	}
	if err := h.check(); err != nil {
		h.t.Fatal(err)
	}
	return h.content()
}

// R13.10
func TestWithoutAMemberListTheHostKeepsItsOwnAndGetsCertificates(t *testing.T) {
	h := newHost(t)
	before := h.install()
	h.remove("host/cluster")
	h.certify(h.authority, here)
	h.Revision = 0
	after := h.install()
	if name := "resources/etcd-host/cluster.json"; after[name] != before[name] {
		t.Errorf("the member list is %s, and was %s", after[name], before[name])
	}
	if after[peerCertificate] == before[peerCertificate] {
		t.Error("the certificate is the old one")
	}
}

// R13.10
func TestWithoutItsSecretTheHostKeepsItsCertificateIfThatIsTrusted(t *testing.T) {
	h, next := newHost(t), etcdclienttest.NewAuthority(t)
	h.KeepCertificates = []string{"etcd-peer"}
	if err := Run(t.Context(), h.Config); err == nil || !strings.Contains(err.Error(), "etcd-peer-cp-1 is missing") {
		t.Errorf("a host without a copy: %v", err)
	}
	h.KeepCertificates = nil
	before := h.install()

	h.remove("host/secrets/etcd-peer")
	h.KeepCertificates, h.Revision = []string{"etcd-peer"}, 2
	h.trust(next)
	if err := Run(t.Context(), h.Config); err == nil || !strings.Contains(err.Error(), "check etcd-peer: the bundle does not trust") {
		t.Errorf("a bundle without its CA: %v", err)
	}
	h.trust(h.authority, next)
	if after := h.install(); after[peerCertificate] != before[peerCertificate] {
		t.Error("the certificate has changed")
	}
}
