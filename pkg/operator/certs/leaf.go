package certs

import (
	"cmp"
	"context"
	gocrypto "crypto"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/openshift/library-go/pkg/crypto"
	"github.com/openshift/library-go/pkg/operator/certrotation"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/certificates"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const (
	// backdate is how long ago a certificate became valid when it is issued: so far may the clock of a host be behind.
	backdate = certificates.Skew
	// lifetime is that of signers, and of certificates unless their signer ends earlier.
	lifetime = 5 * 365 * 24 * time.Hour
	// refresh is what annotations say about both.
	refresh = lifetime / 100 * 84
	// grace is how long the certificates of a node stay when it is gone.
	grace = 3 * 24 * time.Hour

	// goneAnnotation says since when the node of a certificate is gone.
	goneAnnotation = "openshift.io/ceo-delete-grace-start"
	// allCertificates is the Secret with the certificates of all nodes. The former operator issues all of them anew if one is
	// missing there.
	allCertificates = "etcd-all-certs"
)

// kind is what a certificate is for.
type kind struct {
	// secret is the name of the Secret; for a member's certificate, what is before the name of its node.
	secret    string
	authority *authority
	// user is the name in a client's certificate; empty for a member's.
	user        string
	description string
}

// kinds are all kinds. Of two names that begin alike the longer one is first.
var kinds = []kind{
	{"etcd-serving-metrics-", &metric, "", "The metrics endpoint of an etcd member presents this certificate."},
	{"etcd-serving-", &server, "", "An etcd member presents this certificate to its clients."},
	{"etcd-peer-", &server, "", "An etcd member presents this certificate to other members."},
	{"etcd-client", &server, "etcd-client", "Clients of etcd, such as API servers, present this certificate."},
	{"etcd-metric-client", &metric, "etcd-metric", "Clients that scrape etcd's metrics present this certificate."},
}

// kindOf returns the kind of the certificate in a Secret, and the node whose member it is for. The kind is nil if there is
// no certificate of ours in a Secret of this name.
func kindOf(secret string) (k *kind, node string) {
	for i := range kinds {
		rest, found := strings.CutPrefix(secret, kinds[i].secret)
		if found && (kinds[i].user == "") == (rest != "") {
			return &kinds[i], rest
		}
	}
	return nil, ""
}

// keys makes the keys of members and clients. Tests, which make thousands, take a faster kind.
var keys crypto.KeyPairGenerator = crypto.RSAKeyPairGenerator{}

// leaf is a certificate that there should be.
type leaf struct {
	*kind
	secret, node string
	// hosts are the names and addresses of a member; none if its Node has no address.
	hosts []string
	// kept are further addresses of a new certificate, at which peers or clients may still expect the member.
	kept []string
	// takenBy is another node whose certificate has the same Secret; empty for none.
	takenBy string
}

// leavesOf returns the certificates that a control plane needs.
func leavesOf(nodes []facts.Node) []leaf {
	var leaves []leaf
	for i := range kinds {
		k := &kinds[i]
		if k.user != "" {
			leaves = append(leaves, leaf{kind: k, secret: k.secret})
			continue
		}
		for j := range nodes {
			// A node that has a pod keeps its Secrets while the Machines cannot be read; nothing delivers them (rule R14.10).
			if n := &nodes[j]; n.ControlPlane && n.Present.Holds() && (!n.Unconfirmed || n.Etcd.Present.Holds()) {
				leaves = append(leaves, leaf{kind: k, secret: k.secret + string(n.Name), node: string(n.Name), hosts: hostsOf(n)})
			}
		}
	}
	slices.SortStableFunc(leaves, func(a, b leaf) int { return cmp.Compare(a.secret, b.secret) })
	for i := 1; i < len(leaves); i++ {
		// What node metrics-x presents to clients would be in the Secret with the metrics certificate of node x.
		if leaves[i].secret == leaves[i-1].secret {
			leaves[i].takenBy = leaves[i-1].node
		}
	}
	return leaves
}

func hostsOf(n *facts.Node) []string {
	if len(n.Addresses) == 0 {
		return nil
	}
	hosts := []string{
		"localhost", "127.0.0.1", "::1", "etcd.kube-system.svc", "etcd.kube-system.svc.cluster.local",
		"etcd.openshift-etcd.svc", "etcd.openshift-etcd.svc.cluster.local",
	}
	for _, address := range n.Addresses {
		hosts = append(hosts, address.String())
	}
	slices.Sort(hosts)
	return slices.Compact(hosts)
}

// factsOfLeaf says what is stored of a certificate.
func (r *reconciler) factsOfLeaf(leaf *leaf, known map[certificates.CA]*x509.Certificate) certificates.Leaf {
	f := certificates.Leaf{Secret: leaf.secret, Node: facts.NodeName(leaf.node)}
	secret := r.secrets[leaf.secret]
	if secret == nil {
		return f
	}
	certificate, err := leaf.check(secret, known, r.now)
	if err != nil {
		r.faults[leaf.secret] = err
		return f
	}
	f.Good, f.Issuer, f.Until = true, issuerOf(certificate, known), certificate.NotAfter
	// People ask for a new certificate by changing this annotation.
	asked := secret.Annotations[certrotation.CertificateNotAfterAnnotation]
	f.LacksAddress = leaf.hosts != nil && !containsAll(hostsIn(certificate), leaf.hosts)
	f.Asked = asked != "" && asked != f.Until.Format(time.RFC3339) || f.LacksAddress
	return f
}

// certificates issues what was decided on, and leaves alone what is good, whoever issued it.
func (r *reconciler) certificates(ctx context.Context, j *judged) {
	signers := map[certificates.CA]*crypto.CA{}
	for _, name := range []string{j.inUse(), j.signer} {
		if signer := r.signerIn(name); signer != nil {
			signers[idOf(signer.Config.Certs[0])] = signer
		}
	}
	for _, stored := range j.facts.Leaves {
		i := slices.IndexFunc(r.leaves, func(l leaf) bool { return l.secret == stored.Secret })
		switch from := signers[j.Issue[stored.Secret]]; {
		case from != nil || stored.Good && !stored.Asked:
			r.good[stored.Secret] = r.certificate(ctx, &r.leaves[i], from)
		case stored.Good:
			// Its annotations say that somebody waits for another one.
			r.good[stored.Secret] = true
		}
	}
}

// certificate stores a certificate from a signer, or what is there if there is none, with all that is said about it.
func (r *reconciler) certificate(ctx context.Context, leaf *leaf, from *crypto.CA) (good bool) {
	wanted := r.draft(leaf.secret)
	if from != nil {
		klog.FromContext(ctx).Info("Issuing a certificate", "secret", leaf.secret, "signer", from.Config.Certs[0].Subject.CommonName, "fault", r.faults[leaf.secret])
		next := *leaf
		next.kept = r.formerAddresses(leaf)
		data, err := next.issue(from, &r.spare, r.now)
		if err != nil {
			r.Fail(fmt.Errorf("issue the certificate for Secret %s: %w", leaf.secret, err))
			return false
		}
		wanted.Data = data
	}
	wanted.Type = corev1.SecretTypeTLS
	delete(wanted.Annotations, goneAnnotation)
	describe(wanted, certrotation.CertificateTypeTarget, leaf.description)
	return r.save(ctx, wanted)
}

// formerAddresses returns the addresses that a new certificate keeps (rule R5.5): those that the member list has for the member,
// and those of the present certificate. A host may still connect from an old address, and its peers check that.
func (r *reconciler) formerAddresses(l *leaf) (addresses []string) {
	if l.node == "" {
		return nil
	}
	if present := r.leafIn(l.secret); present != nil {
		for _, address := range present.IPAddresses {
			addresses = append(addresses, address.String())
		}
	}
	for _, m := range r.etcd.Members {
		if m.Name != l.node {
			continue
		}
		// A URL that cannot be read is reported by the observer.
		listed, _ := facts.PeerAddresses(m.Name, slices.Concat(m.PeerURLs, m.ClientURLs))
		for _, address := range listed {
			addresses = append(addresses, address.String())
		}
	}
	return addresses
}

func (l *leaf) usages() []x509.ExtKeyUsage {
	if l.user != "" {
		return []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}
	}
	return []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth, x509.ExtKeyUsageServerAuth}
}

var errOtherHosts = errors.New("names or addresses have changed")

// check returns the certificate in a Secret. An error says why it is of no use.
func (l *leaf) check(secret *corev1.Secret, known map[certificates.CA]*x509.Certificate, now time.Time) (*x509.Certificate, error) {
	pair, err := tls.X509KeyPair(secret.Data[corev1.TLSCertKey], secret.Data[corev1.TLSPrivateKeyKey])
	if err != nil {
		return nil, err
	}
	roots := x509.NewCertPool()
	for _, ca := range known {
		roots.AddCert(ca)
	}
	for _, usage := range l.usages() {
		// Whoever issued it may have a clock that is ahead of this one.
		_, err := pair.Leaf.Verify(x509.VerifyOptions{Roots: roots, CurrentTime: now.Add(backdate), KeyUsages: []x509.ExtKeyUsage{usage}})
		if err != nil {
			return nil, err
		}
	}
	// One that lacks a new address is good until its turn comes. If a former address is gone, nobody may reach the member by it.
	// An old address alone is no reason for another one: the host may still open its connections from there.
	if has := hostsIn(pair.Leaf); l.hosts != nil && !containsAll(l.hosts, has) && !containsAll(has, l.hosts) {
		return nil, errOtherHosts
	}
	return pair.Leaf, nil
}

func containsAll(hosts, wanted []string) bool {
	return !slices.ContainsFunc(wanted, func(host string) bool { return !slices.Contains(hosts, host) })
}

// issue makes a key and a certificate.
func (l *leaf) issue(signer *crypto.CA, generator crypto.KeyPairGenerator, now time.Time) (map[string][]byte, error) {
	public, private, err := generator.GenerateKeyPair()
	if err != nil {
		return nil, err
	}
	signed, err := l.sign(signer, public, now, lifetime)
	return encode(&crypto.TLSCertificateConfig{Certs: append([]*x509.Certificate{signed}, signer.Config.Certs...), Key: private}, err)
}

// sign makes a certificate for a key. Those of library-go are valid from a second ago, which not every host would accept.
func (l *leaf) sign(signer *crypto.CA, public gocrypto.PublicKey, now time.Time, life time.Duration) (*x509.Certificate, error) {
	template := &x509.Certificate{
		Subject:   pkix.Name{CommonName: l.user, Organization: []string{"system:etcd", l.user}},
		NotBefore: now.Add(-backdate), NotAfter: now.Add(life),
		KeyUsage: x509.KeyUsageKeyEncipherment | x509.KeyUsageDigitalSignature, ExtKeyUsage: l.usages(), BasicConstraintsValid: true,
	}
	if l.hosts != nil {
		template.Subject = pkix.Name{CommonName: l.hosts[0]}
		hosts := slices.Compact(slices.Sorted(slices.Values(slices.Concat(l.hosts, l.kept))))
		template.IPAddresses, template.DNSNames = crypto.IPAddressesDNSNames(hosts)
	}
	if ca := signer.Config.Certs[0]; ca.NotAfter.Before(template.NotAfter) {
		template.NotAfter = ca.NotAfter
	}
	return signer.SignCertificate(template, public)
}

// encode returns what a TLS Secret holds.
func encode(pair *crypto.TLSCertificateConfig, err error) (map[string][]byte, error) {
	if err != nil {
		return nil, err
	}
	certificate, key, err := pair.GetPEMBytes()
	return map[string][]byte{corev1.TLSCertKey: certificate, corev1.TLSPrivateKeyKey: key}, err
}

// hostsIn returns the names and addresses in a certificate, in order. Addresses are there as names as well.
func hostsIn(certificate *x509.Certificate) []string {
	hosts := slices.Clone(certificate.DNSNames)
	for _, address := range certificate.IPAddresses {
		hosts = append(hosts, address.String())
	}
	slices.Sort(hosts)
	return slices.Compact(hosts)
}

// describe makes the annotations and the label of a Secret say what its certificate is. Without them the former operator
// would issue it anew.
func describe(secret *corev1.Secret, what certrotation.CertificateType, description string) {
	certificate := parse(string(secret.Data[corev1.TLSCertKey]))[0]
	certrotation.LabelAsManagedSecret(secret, what)
	said := certrotation.AdditionalAnnotations{
		JiraComponent: "etcd", NotBefore: certificate.NotBefore.Format(time.RFC3339), NotAfter: certificate.NotAfter.Format(time.RFC3339),
	}
	if secret.Annotations[certrotation.CertificateRefreshPeriodAnnotation] == "" {
		said.Description, said.RefreshPeriod = description, refresh.String()
	}
	said.EnsureTLSMetadataUpdate(&secret.ObjectMeta)
	secret.Annotations[certrotation.CertificateIssuer] = certificate.Issuer.CommonName
	if hosts := hostsIn(certificate); len(hosts) > 0 {
		secret.Annotations[certrotation.CertificateHostnames] = strings.Join(hosts, ",")
	}
}

// allCertificates collects the certificates of all members. What is not good does not replace what was there.
func (r *reconciler) allCertificates(ctx context.Context) {
	wanted := newSecret(namespace, allCertificates)
	wanted.Type = corev1.SecretTypeOpaque
	if stored := r.secrets[allCertificates]; stored != nil {
		wanted = stored.DeepCopy()
	}
	former := wanted.Data
	wanted.Data = map[string][]byte{}
	for i := range r.leaves {
		leaf := &r.leaves[i]
		if leaf.node == "" {
			continue
		}
		for suffix, key := range map[string]string{".crt": corev1.TLSCertKey, ".key": corev1.TLSPrivateKeyKey} {
			if r.good[leaf.secret] {
				wanted.Data[leaf.secret+suffix] = r.secrets[leaf.secret].Data[key]
			} else if data := former[leaf.secret+suffix]; data != nil {
				wanted.Data[leaf.secret+suffix] = data
			}
		}
	}
	if len(wanted.Data) > 0 {
		r.save(ctx, wanted)
	}
}

// forget deletes the certificates of nodes that have been gone for long.
func (r *reconciler) forget(ctx context.Context) {
	for name, secret := range r.secrets {
		k, node := kindOf(name)
		if k == nil || node == "" || slices.ContainsFunc(r.leaves, func(leaf leaf) bool { return leaf.secret == name }) ||
			secret.Labels[certrotation.ManagedCertificateTypeLabelName] != string(certrotation.CertificateTypeTarget) {
			continue
		}
		since, err := time.Parse(time.RFC3339, secret.Annotations[goneAnnotation])
		if err != nil {
			wanted := secret.DeepCopy()
			metav1.SetMetaDataAnnotation(&wanted.ObjectMeta, goneAnnotation, r.now.Format(time.RFC3339))
			r.save(ctx, wanted)
			continue
		}
		if r.now.Sub(since) < grace {
			continue
		}
		// The Node may only have lost its label.
		if _, err := r.core.Nodes().Get(ctx, node, metav1.GetOptions{}); apierrors.IsNotFound(err) {
			r.Fail(r.remove(ctx, secret, r.core.Secrets(namespace).Delete))
		} else if err != nil {
			r.Fail(fmt.Errorf("check whether Node %s is gone: %w", node, err))
		}
	}
}
