package world

import (
	"cmp"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/openshift/library-go/pkg/crypto"
	corev1 "k8s.io/api/core/v1"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/lab/internal/simulation/api"
	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

const serverBundle = "server-ca-bundle.crt"

// bundle is a list of CAs. It remembers what it has verified, since that is asked for each packet.
type bundle struct {
	pool     *x509.CertPool
	verified map[*x509.Certificate]error
}

func (b *bundle) verify(certificate *x509.Certificate) error {
	err, known := b.verified[certificate]
	if !known {
		_, err = certificate.Verify(x509.VerifyOptions{Roots: b.pool, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageAny}})
		b.verified[certificate] = err
	}
	return err
}

// readBundles returns those of a ConfigMap by their keys; nil if it does not exist.
func (w *world) readBundles(namespace, name string) map[string]*bundle {
	source := api.Get[corev1.ConfigMap](w.store, namespace, name)
	if source == nil {
		return nil
	}
	all := map[string]*bundle{}
	for key, text := range source.Data {
		all[key] = &bundle{x509.NewCertPool(), map[*x509.Certificate]error{}}
		all[key].pool.AppendCertsFromPEM([]byte(text))
	}
	return all
}

// readCertificate returns that of a Secret; nil if it does not exist.
func (w *world) readCertificate(namespace, name string) *x509.Certificate {
	if secret := api.Get[corev1.Secret](w.store, namespace, name); secret != nil {
		return must(crypto.CertsFromPEM(secret.Data[corev1.TLSCertKey]))[0]
	}
	return nil
}

func (h *host) accepts(peer *host) bool {
	return h.pod != nil && h.pod.bundles[serverBundle].verify(peer.certificates["etcd-peer"]) == nil
}

// revision is a manifest on a host, with the CAs that its etcd reads at the start.
type revision struct {
	number  int
	spec    *corev1.Pod
	bundles map[string]*bundle
}

// runInstaller does the work of a pod that brings files to the host.
func (h *host) runInstaller(pod *corev1.Pod) error {
	number, arguments := 0, pod.Spec.Containers[0].Args
	if !slices.Contains(arguments, "--node="+h.name) {
		// It brings only the binary, or prunes old revisions.
		return nil
	}
	for _, argument := range arguments {
		_, _ = fmt.Sscanf(argument, "--revision=%d", &number) // All other arguments fail to match.
	}
	if text := pod.Annotations["etcd.openshift.io/cluster"]; text != "" {
		h.cluster = start.Cluster{}
		utilruntime.Must(json.Unmarshal([]byte(text), &h.cluster))
	}
	return h.install(number)
}

// install stands in for install.Run, with the same refusals. Revision 0 brings only certificates.
func (h *host) install(number int) error {
	next := h.disk
	next.trusted, next.certificates = h.readBundles(etcdNamespace, "etcd-all-bundles"), map[string]*x509.Certificate{}
	if has := cmp.Or(h.manifest, &revision{}).number; number > has {
		next.manifest = &revision{number, &corev1.Pod{}, h.readBundles(etcdNamespace, fmt.Sprint("etcd-all-bundles-", number))}
		text := api.Get[corev1.ConfigMap](h.store, etcdNamespace, fmt.Sprint("etcd-pod-", number)).Data["pod.yaml"]
		utilruntime.Must(yaml.Unmarshal([]byte(strings.ReplaceAll(text, "REVISION", strconv.Itoa(number))), next.manifest.spec))
	} else if number > 0 && number < has {
		return fmt.Errorf("this host has revision %d, which is newer than %d", has, number)
	}
	for _, leaf := range install.Leaves {
		certificate := cmp.Or(h.readCertificate(etcdNamespace, leaf.Kind+"-"+h.name), h.certificates[leaf.Kind])
		if certificate == nil {
			return errors.New("this host has no copy of " + leaf.Kind)
		}
		running := cmp.Or(next.manifest, &revision{bundles: next.trusted}).bundles
		if err := cmp.Or(next.trusted[leaf.Bundle].verify(certificate), running[leaf.Bundle].verify(certificate)); err != nil {
			return fmt.Errorf("check %s: %w", leaf.Kind, err)
		}
		next.certificates[leaf.Kind] = certificate
	}
	h.disk = next
	return nil
}
