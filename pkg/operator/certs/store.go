package certs

import (
	"cmp"
	"context"
	"crypto/x509"
	"fmt"
	"slices"

	"github.com/openshift/library-go/pkg/crypto"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	operatorNamespace = "openshift-etcd-operator"
	configNamespace   = "openshift-config"
	systemNamespace   = "kube-system"

	// installConfig is the ConfigMap with the install-config.
	installConfig = "cluster-config-v1"
)

// destination is where a copy is.
type destination struct{ namespace, name string }

var (
	bundleCopies = map[*authority][]destination{
		&server: {{operatorNamespace, "etcd-ca-bundle"}, {configNamespace, "etcd-ca-bundle"}, {configNamespace, "etcd-serving-ca"}},
		&metric: {{operatorNamespace, "etcd-metric-serving-ca"}},
	}
	secretCopies = map[string][]string{
		"etcd-client":        {operatorNamespace, configNamespace},
		"etcd-metric-client": {operatorNamespace},
	}
)

// copies brings others what they need to reach etcd. API servers use these copies: one whose source is missing or broken
// stays as it is. So this is not for library-go's controller of copies, which deletes them then. That one would also have to
// read every Secret of these namespaces.
func (r *reconciler) copies(ctx context.Context) {
	// API servers have the certificate that fits the newest CA.
	ready := false
	for name, namespaces := range secretCopies {
		for _, to := range namespaces {
			if r.good[name] {
				err := r.copySecret(ctx, r.secrets[name], to)
				ready = ready || to == configNamespace && r.serversGetBundle && err == nil
				r.Fail(err)
			}
		}
	}
	for a, destinations := range bundleCopies {
		for _, to := range destinations {
			wanted := r.complete[a.key]
			_, err := r.WriteConfigMap(ctx, r.core.ConfigMaps(to.namespace), to.name, Name, func(stored map[string]string) (map[string]string, error) {
				if to.namespace == configNamespace && !ready {
					wanted = r.withoutNewest(stored[bundleKey], wanted)
				}
				if wanted == "" || sameCAs(stored[bundleKey], wanted) {
					return nil, nil
				}
				return map[string]string{bundleKey: wanted}, nil
			})
			r.Fail(err)
		}
	}
	source, err := r.core.ConfigMaps(systemNamespace).Get(ctx, installConfig, metav1.GetOptions{})
	if err == nil {
		_, err := r.WriteConfigMap(ctx, r.core.ConfigMaps(namespace), installConfig, Name,
			func(map[string]string) (map[string]string, error) { return source.Data, nil })
		r.Fail(err)
	} else if !apierrors.IsNotFound(err) {
		r.Fail(fmt.Errorf("read ConfigMap %s: %w", installConfig, err))
	}
}

// withoutNewest returns the bundle for API servers that have no certificate from the newest signer yet. What is stored stays,
// unless it lacks another CA: so it is after a restore, and after a sleep in which all of them expired. A CA from
// which a member has a certificate is never left out (invariant I13).
func (r *reconciler) withoutNewest(stored, bundle string) string {
	newest := r.signerIn(server.signer)
	if newest != nil && r.hasIssuedToMember(newest.Config.Certs[0]) {
		return bundle
	}
	wanted := slices.DeleteFunc(parse(bundle), func(ca *x509.Certificate) bool {
		return newest != nil && ca.Equal(newest.Config.Certs[0]) && !slices.ContainsFunc(parse(stored), ca.Equal)
	})
	if !slices.ContainsFunc(wanted, func(ca *x509.Certificate) bool { return !slices.ContainsFunc(parse(stored), ca.Equal) }) {
		return stored
	}
	text, err := crypto.EncodeCertificates(wanted...)
	r.Fail(err)
	return string(text)
}

func (r *reconciler) hasIssuedToMember(ca *x509.Certificate) bool {
	return slices.ContainsFunc(r.leaves, func(l leaf) bool {
		secret := r.secrets[l.secret]
		return l.node != "" && secret != nil && slices.ContainsFunc(parse(string(secret.Data[corev1.TLSCertKey])), func(c *x509.Certificate) bool {
			return c.CheckSignatureFrom(ca) == nil
		})
	})
}

func (r *reconciler) copySecret(ctx context.Context, source *corev1.Secret, to string) error {
	stored, err := r.core.Secrets(to).Get(ctx, source.Name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		stored, err = newSecret(to, source.Name), nil
	}
	if err != nil {
		return fmt.Errorf("read Secret %s in %s: %w", source.Name, to, err)
	}
	wanted := stored.DeepCopy()
	wanted.Data = source.Data
	// What others have put on the copy stays, such as the annotations of the release that created it.
	for key, value := range source.Labels {
		metav1.SetMetaDataLabel(&wanted.ObjectMeta, key, value)
	}
	for key, value := range source.Annotations {
		metav1.SetMetaDataAnnotation(&wanted.ObjectMeta, key, value)
	}
	if equality.Semantic.DeepEqual(stored, wanted) {
		return nil
	}
	_, err = put(ctx, r.Operator, r.core.Secrets(to), wanted)
	return err
}

func newSecret(namespace, name string) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}, Type: corev1.SecretTypeTLS}
}

// draft returns a Secret of openshift-etcd to be changed and saved: a copy of the stored one, or a new one.
func (r *reconciler) draft(name string) *corev1.Secret {
	return cmp.Or(r.secrets[name].DeepCopy(), newSecret(namespace, name))
}

// save writes a Secret of openshift-etcd if it differs from what is stored.
func (r *reconciler) save(ctx context.Context, wanted *corev1.Secret) (saved bool) {
	stored := r.secrets[wanted.Name]
	if stored != nil && equality.Semantic.DeepEqual(stored, wanted) {
		return true
	}
	if stored != nil && stored.Type != wanted.Type {
		// The API server never changes the type of a Secret.
		if err := r.remove(ctx, stored, r.core.Secrets(namespace).Delete); err != nil {
			r.Fail(err)
			return false
		}
		wanted.ObjectMeta = metav1.ObjectMeta{
			Namespace: wanted.Namespace, Name: wanted.Name, Labels: wanted.Labels, Annotations: wanted.Annotations,
		}
	}
	written, err := put(ctx, r.Operator, r.core.Secrets(namespace), wanted)
	if err != nil {
		r.Fail(err)
		return false
	}
	r.secrets[wanted.Name] = written
	return true
}

// remove deletes a Secret, unless somebody changed it since it was read.
func (r *reconciler) remove(ctx context.Context, object metav1.Object,
	del func(context.Context, string, metav1.DeleteOptions) error) error {
	if err := r.MayWrite(ctx); err != nil {
		return err
	}
	unchanged := &metav1.Preconditions{UID: new(object.GetUID()), ResourceVersion: new(object.GetResourceVersion())}
	if err := del(ctx, object.GetName(), metav1.DeleteOptions{Preconditions: unchanged}); err != nil {
		return failed("delete", object, err)
	}
	return nil
}

// put writes an object. One that was read carries its resourceVersion, so the API server refuses the write if somebody else
// wrote since.
func put[T metav1.Object](ctx context.Context, o *pass.Operator, to pass.Writer[T], wanted T) (written T, err error) {
	if err := o.MayWrite(ctx); err != nil {
		return written, err
	}
	if written, err = pass.Put(ctx, to, wanted, wanted.GetResourceVersion() != "", Name); err != nil {
		return written, failed("write", wanted, err)
	}
	klog.FromContext(ctx).Info("Certificates written", "namespace", wanted.GetNamespace(), "name", wanted.GetName())
	return written, nil
}

// failed words the error of a write. If somebody else was faster, the next reconciliation decides anew.
func failed(verb string, object metav1.Object, err error) error {
	if apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) {
		return pass.Outdated("another client changed " + object.GetName() + " meanwhile")
	}
	return fmt.Errorf("%s %s in %s: %w", verb, object.GetName(), object.GetNamespace(), err)
}
