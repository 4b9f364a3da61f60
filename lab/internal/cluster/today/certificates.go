package today

import (
	"crypto/x509"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/openshift/library-go/pkg/crypto"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apiserver/pkg/authentication/user"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/certs"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hosts"
)

// life is that of signers and certificates, and refresh when they are renewed.
const (
	life    = 5 * 365 * 24 * time.Hour
	refresh = life / 100 * 84
)

// names are those by which each member is reached, besides its addresses.
var names = []string{
	"localhost", "etcd.kube-system.svc", "etcd.kube-system.svc.cluster.local", "etcd.openshift-etcd.svc", "etcd.openshift-etcd.svc.cluster.local",
	"127.0.0.1", "::1",
}

// issued is a certificate as its Secret has it.
type issued struct {
	certs.Pair
	annotations map[string]string
	signer      bool
}

func newSigner(name string) (*crypto.CA, issued, error) {
	config, err := crypto.MakeSelfSignedCAConfigForDuration(fmt.Sprintf("%s_%s@%d", namespace, name, time.Now().Unix()), life)
	if err != nil {
		return nil, issued{}, fmt.Errorf("make signer %s: %w", name, err)
	}
	made, err := describe(config)
	made.signer = true
	return &crypto.CA{Config: config, SerialGenerator: &crypto.RandomSerialGenerator{}}, made, err
}

// issueClient issues the certificate of a client with that name.
func issueClient(signer *crypto.CA, name string) (issued, error) {
	config, err := signer.MakeClientCertificateForDuration(&user.DefaultInfo{Name: name, Groups: []string{"system:etcd", name}}, life)
	if err != nil {
		return issued{}, fmt.Errorf("issue the certificate of %s: %w", name, err)
	}
	return describe(config)
}

// issueMember issues one for the member on a host, which is a client as well.
func issueMember(signer *crypto.CA, host *hosts.Host) (issued, error) {
	all := sets.New(names...)
	for _, address := range host.Addresses {
		all.Insert(address.String())
	}
	config, err := signer.MakeServerCertForDuration(all, life, func(c *x509.Certificate) error {
		c.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth, x509.ExtKeyUsageServerAuth}
		return nil
	})
	if err != nil {
		return issued{}, fmt.Errorf("issue a certificate of %s: %w", host.Name, err)
	}
	made, err := describe(config)
	made.annotations["auth.openshift.io/certificate-hostnames"] = strings.Join(slices.Sorted(slices.Values(all.UnsortedList())), ",")
	return made, err
}

func describe(config *crypto.TLSCertificateConfig) (issued, error) {
	certificate, key, err := config.GetPEMBytes()
	if err != nil {
		return issued{}, fmt.Errorf("encode a certificate: %w", err)
	}
	leaf := config.Certs[0]
	return issued{Pair: certs.Pair{Certificate: certificate, Key: key}, annotations: map[string]string{
		"auth.openshift.io/certificate-issuer":     leaf.Issuer.CommonName,
		"auth.openshift.io/certificate-not-before": leaf.NotBefore.Format(time.RFC3339),
		"auth.openshift.io/certificate-not-after":  leaf.NotAfter.Format(time.RFC3339),
		"certificates.openshift.io/refresh-period": refresh.String(),
		"openshift.io/owning-component":            "etcd",
	}}, nil
}
