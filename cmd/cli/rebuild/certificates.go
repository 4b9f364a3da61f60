package rebuild

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

const (
	serverBundle, metricsBundle = "server-ca-bundle.crt", "metrics-ca-bundle.crt"
	// inUse ends the name of the Secret with the signer that is in use during a rotation.
	inUse = "-in-use"
	// backdate is how far the clock of the new host may be behind.
	backdate = 24 * time.Hour
)

var signerSecrets = map[string]string{serverBundle: "etcd-signer", metricsBundle: "etcd-metric-signer"}

// signer is a CA with its key.
type signer = tls.Certificate

func isSigner(k keyspace.Key) bool {
	name := strings.TrimSuffix(k.Name, inUse)
	return k.Type == "secrets" && k.Namespace == etcdNamespace && (name == signerSecrets[serverBundle] || name == signerSecrets[metricsBundle])
}

func (p *Parts) bundle(name string) []byte {
	return p.file("etcd", "configmaps/etcd-all-bundles/"+name)
}

// takeSigners finds those that the archived revision of etcd trusts. The operator replaces their certificates later.
func (p *Parts) takeSigners(s snapshot) {
	p.signers = map[string]signer{}
	for _, bundle := range []string{serverBundle, metricsBundle} {
		name := signerSecrets[bundle]
		for _, secret := range []string{name, name + inUse} {
			data := s.data(keyspace.Key{Type: "secrets", Namespace: etcdNamespace, Name: secret})
			if ca, err := tls.X509KeyPair(data["tls.crt"], data["tls.key"]); err == nil && slices.ContainsFunc(parse(p.bundle(bundle)), ca.Leaf.Equal) {
				p.signers[bundle] = ca
			}
		}
		if ca, found := p.signers[bundle]; found {
			p.expires(name, ca.Leaf.NotAfter)
		} else {
			p.Lacks = append(p.Lacks, "a readable Secret "+name+" with a CA that etcd trusts")
		}
	}
}

// noteExpiry looks at a file of a static pod. Bundles keep CAs that have expired, so only Secrets count.
func (p *Parts) noteExpiry(pod, file string, content []byte) {
	if chain := parse(content); strings.HasPrefix(file, "secrets/") && strings.HasSuffix(file, ".crt") && len(chain) > 0 {
		p.expires(keyspace.Printable(pod+"'s "+strings.TrimPrefix(file, "secrets/")), chain[0].NotAfter)
	}
}

func (p *Parts) expires(name string, at time.Time) {
	if p.Until.IsZero() || at.Before(p.Until) || at.Equal(p.Until) && name < p.Expires {
		p.Until, p.Expires = at, name
	}
}

func parse(text []byte) (all []*x509.Certificate) {
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		if certificate, err := x509.ParseCertificate(block.Bytes); err == nil {
			all = append(all, certificate)
		}
	}
	return all
}

// issue makes a member's certificate and its key.
func issue(ca signer, addresses []net.IP, now time.Time) (certificate, key []byte, err error) {
	if !now.Before(ca.Leaf.NotAfter) {
		return nil, nil, fmt.Errorf("etcd's CA in this backup expired on %s: use a newer backup", ca.Leaf.NotAfter.Format(time.DateOnly))
	}
	private, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		return nil, nil, err
	}
	der, err := x509.CreateCertificate(rand.Reader, &x509.Certificate{
		Subject: pkix.Name{CommonName: addresses[0].String()}, NotBefore: now.Add(-backdate), NotAfter: ca.Leaf.NotAfter,
		DNSNames: []string{"localhost"}, IPAddresses: append([]net.IP{net.IPv4(127, 0, 0, 1), net.IPv6loopback}, addresses...),
		KeyUsage:    x509.KeyUsageKeyEncipherment | x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth, x509.ExtKeyUsageServerAuth}, BasicConstraintsValid: true,
	}, ca.Leaf, private.Public(), ca.PrivateKey)
	if err != nil {
		return nil, nil, fmt.Errorf("issue a certificate for etcd: %w", err)
	}
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}),
		pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(private)}), nil
}
