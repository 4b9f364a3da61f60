package today

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
)

// signerAge is the age at which that operator replaces a signer. A certificate is replaced when it has spent four fifths of its life.
const signerAge = 4 * 365 * 24 * time.Hour

// stored is a Secret or a ConfigMap.
type stored struct {
	Kind     string
	Metadata struct {
		Name        string
		Annotations map[string]string
	}
	// Data are texts of a ConfigMap, and bytes in base64 of a Secret.
	Data map[string]json.RawMessage
}

// store has them by kind and name.
type store map[string]stored

// bytes returns a value; nothing if it is not there.
func (s store) bytes(kind, name, key string) []byte {
	raw := s[kind+"/"+name].Data[key]
	if kind == "Secret" {
		var content []byte
		_ = json.Unmarshal(raw, &content)
		return content
	}
	var text string
	_ = json.Unmarshal(raw, &text)
	return []byte(text)
}

// wouldIssue reads what `kubectl get secrets,configmaps -n openshift-etcd -o json` prints, and says what that operator would issue, or
// could not go on without, if it came back now.
func wouldIssue(from io.Reader, nodes []node, now time.Time) ([]string, error) {
	var list struct{ Items []stored }
	if err := json.NewDecoder(from).Decode(&list); err != nil {
		return nil, fmt.Errorf("read the objects of openshift-etcd: %w", err)
	}
	s := store{}
	for _, o := range list.Items {
		s[o.Kind+"/"+o.Metadata.Name] = o
	}
	var found []string
	say := func(format string, arguments ...any) { found = append(found, fmt.Sprintf(format, arguments...)) }
	// It writes etcd-pod itself, which a rollback deletes first.
	for _, name := range []string{"etcd-endpoints", "etcd-all-bundles"} {
		if len(s["ConfigMap/"+name].Data) == 0 {
			say("ConfigMap %s is missing or empty: it could make no revision", name)
		}
	}
	for _, a := range []struct {
		signer, bundle, key string
		kinds, clients      []string
	}{
		{"etcd-signer", "etcd-ca-bundle", "server-ca-bundle.crt", []string{"etcd-peer-", "etcd-serving-"}, []string{"etcd-client"}},
		{"etcd-metric-signer", "etcd-metrics-ca-bundle", "metrics-ca-bundle.crt", []string{"etcd-serving-metrics-"}, []string{"etcd-metric-client"}},
	} {
		signer, err := s.certificate(a.signer, now)
		if err != nil {
			say("signer %s would be another one: %v", a.signer, err)
			continue
		}
		if now.Sub(signer.NotBefore) > signerAge {
			say("signer %s would be another one: it is from %s", a.signer, signer.NotBefore)
		}
		bundle := s.bytes("ConfigMap", a.bundle, "ca-bundle.crt")
		if !slices.ContainsFunc(parse(bundle), signer.Equal) {
			say("ConfigMap %s lacks the signer", a.bundle)
		}
		if !sameCertificates(bundle, s.bytes("ConfigMap", "etcd-all-bundles", a.key)) {
			say("ConfigMap etcd-all-bundles differs from %s: it would restart all members to change it", a.bundle)
		}
		check := func(secret string, hosts []string) {
			if err := s.checkLeaf(secret, signer, hosts, now); err != nil {
				say("certificate %s would be another one: %v", secret, err)
			}
		}
		for _, client := range a.clients {
			check(client, nil)
		}
		for _, node := range nodes {
			for _, kind := range a.kinds {
				name := kind + node.Name
				check(name, append([]string{node.Address}, names...))
				for suffix, key := range map[string]string{".crt": "tls.crt", ".key": "tls.key"} {
					if own := s.bytes("Secret", name, key); len(own) == 0 || !bytes.Equal(own, s.bytes("Secret", "etcd-all-certs", name+suffix)) {
						say("Secret etcd-all-certs has another %s%s: it would issue all certificates anew, or restart all members", name, suffix)
					}
				}
			}
		}
	}
	return found, nil
}

// certificate returns that of a Secret whose annotations say what it wants to read.
func (s store) certificate(secret string, now time.Time) (*x509.Certificate, error) {
	pair, err := tls.X509KeyPair(s.bytes("Secret", secret, "tls.crt"), s.bytes("Secret", secret, "tls.key"))
	if err != nil {
		return nil, err
	}
	for annotation, is := range map[string]time.Time{"not-before": pair.Leaf.NotBefore, "not-after": pair.Leaf.NotAfter} {
		annotated, err := time.Parse(time.RFC3339, s["Secret/"+secret].Metadata.Annotations["auth.openshift.io/certificate-"+annotation])
		if err != nil || !annotated.Equal(is) {
			return nil, fmt.Errorf("annotation %s says %s, the certificate %s (%w)", annotation, annotated, is, err)
		}
	}
	if life := pair.Leaf.NotAfter.Sub(pair.Leaf.NotBefore); now.After(pair.Leaf.NotBefore.Add(life / 5 * 4)) {
		return nil, fmt.Errorf("it ends on %s", pair.Leaf.NotAfter)
	}
	return pair.Leaf, nil
}

func (s store) checkLeaf(secret string, signer *x509.Certificate, hosts []string, now time.Time) error {
	leaf, err := s.certificate(secret, now)
	if err != nil {
		return err
	}
	annotations := s["Secret/"+secret].Metadata.Annotations
	switch {
	case leaf.CheckSignatureFrom(signer) != nil || !bytes.Equal(leaf.AuthorityKeyId, signer.SubjectKeyId):
		return errors.New("it is from another signer")
	case annotations["auth.openshift.io/certificate-issuer"] != signer.Subject.CommonName:
		return fmt.Errorf("its annotation names issuer %q", annotations["auth.openshift.io/certificate-issuer"])
	case hosts == nil:
		return nil
	}
	annotated := strings.Split(annotations["auth.openshift.io/certificate-hostnames"], ",")
	if want := slices.Sorted(slices.Values(hosts)); !slices.Equal(slices.Sorted(slices.Values(annotated)), want) {
		return fmt.Errorf("its annotation names hosts %v, and they are %v", annotated, want)
	}
	for _, host := range hosts {
		if err := leaf.VerifyHostname(host); err != nil {
			return err
		}
	}
	return nil
}

func parse(bundle []byte) []*x509.Certificate {
	var all []*x509.Certificate
	for block, rest := pem.Decode(bundle); block != nil; block, rest = pem.Decode(rest) {
		if certificate, err := x509.ParseCertificate(block.Bytes); err == nil {
			all = append(all, certificate)
		}
	}
	return all
}

func sameCertificates(a, b []byte) bool {
	one, other := parse(a), parse(b)
	return len(one) == len(other) && !slices.ContainsFunc(one, func(c *x509.Certificate) bool { return !slices.ContainsFunc(other, c.Equal) })
}
