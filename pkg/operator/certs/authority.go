package certs

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/x509"
	"encoding/hex"
	"encoding/pem"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/openshift/library-go/pkg/crypto"
	"github.com/openshift/library-go/pkg/operator/certrotation"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/certificates"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	bundleKey = "ca-bundle.crt"
	// allBundles is the ConfigMap with both bundles. It is revisioned: members restart when it changes.
	allBundles = "etcd-all-bundles"
	// rolloutAnnotation is where the former operator looks for the revision that was the latest when a bundle changed.
	rolloutAnnotation = "openshift.io/ceo-bundle-rollout-revision"

	// askAnnotation is how a person asks for a new signer and says why; becauseAnnotation is where the answer to that is kept.
	askAnnotation     = "etcd.openshift.io/new-signer"
	becauseAnnotation = "etcd.openshift.io/made-because"
	// remakingAnnotation is on the copy of a signer while its own Secret is made anew, for another type.
	remakingAnnotation = "etcd.openshift.io/secret-is-made-anew"

	signerDescription = "This CA issues the certificates of etcd members and clients."
)

// authority is a signer and those who trust it.
type authority struct {
	// signer and bundle are a Secret and a ConfigMap.
	signer, bundle string
	// key is that of the bundle in allBundles.
	key string
	// series is the name in the metric.
	series string
	// shown are the certificates that members present.
	shown []shown
}

// shown is a kind of certificate, and the port on which members present it.
type shown struct{ kind, port string }

var (
	server      = authority{"etcd-signer", "etcd-ca-bundle", "server-ca-bundle.crt", "signer-ca", []shown{{"etcd-serving-", "2379"}, {"etcd-peer-", "2380"}}}
	metric      = authority{"etcd-metric-signer", "etcd-metrics-ca-bundle", "metrics-ca-bundle.crt", "metrics-signer-ca", []shown{{"etcd-serving-metrics-", "9979"}}}
	authorities = []*authority{&server, &metric}
	bundles     = []string{server.bundle, metric.bundle, allBundles}
)

// inUse is the Secret with a copy of the signer that is in use. People ask for a new signer by deleting the other Secret, and
// the type of a Secret can only be changed by making it anew (rule R14.3).
func (a *authority) inUse() string { return a.signer + "-in-use" }

// judged is an authority as it is stored, and what follows from that.
type judged struct {
	*authority
	certificates.Decision
	facts certificates.Facts
	// known are all CAs that somebody trusts or should trust, by what identifies them.
	known map[certificates.CA]*x509.Certificate
}

func idOf(ca *x509.Certificate) certificates.CA {
	sum := sha256.Sum256(ca.Raw)
	return certificates.CA(hex.EncodeToString(sum[:8]))
}

func idsOf(cas []*x509.Certificate) (all []certificates.CA) {
	for _, ca := range cas {
		all = append(all, idOf(ca))
	}
	return all
}

// changes reports whether there is a signer that is not the one in use yet.
func (r *reconciler) changes(a *authority) bool {
	newest, inUse := r.signerIn(a.signer), r.signerIn(a.inUse())
	return newest != nil && (inUse == nil || !newest.Config.Certs[0].Equal(inUse.Config.Certs[0]))
}

// judge asks the core about an authority. It probes the members only if the answer rests on them, or if one does not serve what is
// stored.
func (r *reconciler) judge(ctx context.Context, a *authority, p *pass.Pass) *judged {
	j := &judged{authority: a, facts: r.factsOf(a), known: r.known(a)}
	j.facts.Installed = p.Snapshot.BootstrapComplete
	j.facts.Holds, j.facts.HoldsOverridden = holdsIn(p), p.Snapshot.RotationOverridesHold
	for _, other := range r.changing {
		if other != a {
			j.facts.OtherChanges = other.signer
		}
	}
	j.facts.Bundle, j.facts.Restored = idsOf(r.trusted(a)), r.factsOfRestore(ctx, a, p)
	for i := range r.leaves {
		leaf := &r.leaves[i]
		switch {
		case leaf.authority != a:
		case leaf.takenBy != "":
			r.find(reason.SecretIsTaken, leaf.node, leaf.takenBy)
		case leaf.node != "" && leaf.hosts == nil:
			r.find(reason.NodeHasNoAddress, leaf.node, "")
		default:
			j.facts.Leaves = append(j.facts.Leaves, r.factsOfLeaf(leaf, j.known))
		}
	}
	j.Decision = certificates.Decide(j.facts)
	r.soon = r.soon || j.NeedsProbe || !j.facts.Installed.Holds()
	if j.NeedsProbe || r.unseen(a, p) {
		r.probe(ctx, j, p)
		j.Decision = certificates.Decide(j.facts)
	}
	return j
}

func (r *reconciler) factsOf(a *authority) certificates.Facts {
	f := certificates.Facts{Now: r.now, Secret: a.signer, Newest: r.factsOfSigner(a.signer), InUse: r.factsOfSigner(a.inUse())}
	if f.InUse.Stored == facts.Unknown {
		// A copy that makes no sense is none.
		f.InUse.Stored = facts.False
	}
	if secret := r.secrets[a.signer]; secret != nil {
		_, f.Asked = secret.Annotations[askAnnotation]
	}
	return f
}

func (r *reconciler) factsOfSigner(name string) certificates.Signer {
	signer := r.signerIn(name)
	if signer == nil {
		if r.secrets[name] == nil {
			return certificates.Signer{Stored: facts.False}
		}
		return certificates.Signer{}
	}
	ca := signer.Config.Certs[0]
	return certificates.Signer{Stored: facts.True, CA: idOf(ca), From: ca.NotBefore, Until: ca.NotAfter}
}

// carryOut does what was decided, in an order in which each write may be the last one.
func (r *reconciler) carryOut(ctx context.Context, j *judged, p *pass.Pass) {
	if j.Make {
		if !r.makeSigner(ctx, j) {
			return
		}
		j = r.judge(ctx, j.authority, p)
	}
	if j.MarkInUse && !r.keep(ctx, j.authority) {
		return
	}
	if r.changes(j.authority) {
		r.soon = true
		r.find(reason.ChangingSigner, j.signer, cmp.Or(r.secrets[j.signer].Annotations[becauseAnnotation], "its Secret was replaced"))
	} else if r.signerIn(j.signer) != nil && !r.describeSigner(ctx, j.authority) {
		return
	}
	for _, wait := range j.Waits {
		r.find(wait.Reason, wait.Subject, wait.Other)
	}
	if r.bundle(ctx, j) {
		r.serversGetBundle = r.serversGetBundle || j.authority == &server && j.ServersGetBundle
		r.certificates(ctx, j)
		if j.RestoreIsTrusted {
			r.restoreIsTrusted++
		}
	}
}

// makeSigner puts a new signer into its Secret. There is a copy of the one before, if anybody uses that.
func (r *reconciler) makeSigner(ctx context.Context, j *judged) bool {
	secret, because := r.draft(j.signer), "it did not exist"
	if len(j.facts.Bundle) > 0 {
		because = "the Secret was deleted"
	}
	if stored := r.secrets[j.signer]; stored != nil {
		because = "the previous CA expires on " + j.facts.Newest.Until.UTC().Format(time.DateOnly)
		if j.facts.Asked {
			because = "a rotation was requested: " + observe.Shortened(stored.Annotations[askAnnotation])
		}
		delete(secret.Annotations, askAnnotation)
	}
	name := fmt.Sprintf("%s_%s@%d", namespace, j.signer, r.now.Unix())
	var err error
	secret.Data, err = encode(crypto.UnsafeMakeSelfSignedCAConfigForDurationAtTime(name, func() time.Time { return r.now.Add(-backdate) }, backdate+lifetime))
	if err != nil {
		r.Fail(fmt.Errorf("create CA %s: %w", j.signer, err))
		return false
	}
	describe(secret, certrotation.CertificateTypeSigner, signerDescription)
	secret.Annotations[becauseAnnotation] = because
	if !r.save(ctx, secret) {
		return false
	}
	r.Recorder.Eventf("EtcdSignerMade", "Secret %s in %s has a new CA: %s", j.signer, namespace, because)
	return true
}

// keep makes the copy of the signer in use one of the newest.
func (r *reconciler) keep(ctx context.Context, a *authority) bool {
	wanted := r.secrets[a.signer].DeepCopy()
	describe(wanted, certrotation.CertificateTypeSigner, signerDescription)
	spare := r.draft(a.inUse())
	spare.Labels, spare.Annotations, spare.Data = wanted.Labels, wanted.Annotations, wanted.Data
	return r.save(ctx, spare)
}

// describeSigner gives the Secret of a signer that has a copy the right type, and the annotations without which the former
// operator would make a new signer.
func (r *reconciler) describeSigner(ctx context.Context, a *authority) bool {
	wanted := r.secrets[a.signer].DeepCopy()
	wanted.Type = corev1.SecretTypeTLS
	describe(wanted, certrotation.CertificateTypeSigner, signerDescription)
	if r.secrets[a.signer].Type != wanted.Type && !r.markRemaking(ctx, a, true) {
		return false
	}
	return r.save(ctx, wanted) && r.markRemaking(ctx, a, false)
}

// markRemaking says on the copy whether the Secret of a signer is missing since this operator makes it anew: it may end in
// between, and nobody has asked for another signer.
func (r *reconciler) markRemaking(ctx context.Context, a *authority, remaking bool) bool {
	spare := r.secrets[a.inUse()].DeepCopy()
	if remaking {
		metav1.SetMetaDataAnnotation(&spare.ObjectMeta, remakingAnnotation, "true")
	} else {
		delete(spare.Annotations, remakingAnnotation)
	}
	return r.save(ctx, spare)
}

// finishRemaking brings back a signer whose Secret was being made anew.
func (r *reconciler) finishRemaking(ctx context.Context, a *authority) {
	spare := r.secrets[a.inUse()]
	if r.secrets[a.signer] != nil || spare == nil || spare.Annotations[remakingAnnotation] == "" {
		return
	}
	secret := newSecret(namespace, a.signer)
	secret.Labels, secret.Data = spare.Labels, spare.Data
	describe(secret, certrotation.CertificateTypeSigner, signerDescription)
	r.save(ctx, secret)
}

// signerIn returns the signer in a Secret; nil if there is none.
func (r *reconciler) signerIn(name string) *crypto.CA {
	secret := r.secrets[name]
	if secret == nil {
		return nil
	}
	signer, err := crypto.GetCAFromBytes(secret.Data[corev1.TLSCertKey], secret.Data[corev1.TLSPrivateKeyKey])
	if err != nil {
		r.broken[name] = fmt.Errorf("read the CA in Secret %s: %w", name, err)
		return nil
	}
	return signer
}

// trusted are the CAs that ConfigMaps have.
func (r *reconciler) trusted(a *authority) []*x509.Certificate {
	return union(parse(r.configMaps[a.bundle].Data[bundleKey]), parse(r.configMaps[allBundles].Data[a.key]), r.copied[a])
}

// known are the trusted CAs, those of a restore's record and of both signers, and those that stored certificates bring with them.
func (r *reconciler) known(a *authority) map[certificates.CA]*x509.Certificate {
	known := map[certificates.CA]*x509.Certificate{}
	add := func(all []*x509.Certificate) {
		for _, ca := range all {
			known[idOf(ca)] = ca
		}
	}
	add(r.trusted(a))
	add(r.restoredCAs(a))
	for _, name := range []string{a.signer, a.inUse()} {
		if signer := r.signerIn(name); signer != nil {
			add(signer.Config.Certs[:1])
		}
	}
	for name, secret := range r.secrets {
		chain := parse(string(secret.Data[corev1.TLSCertKey]))
		if k, _ := kindOf(name); k == nil || k.authority != a || len(chain) == 0 {
			continue
		}
		// Somebody may have put a certificate of another CA there. Whoever has one from that CA must not become etcd's root.
		add(slices.DeleteFunc(chain[1:], func(ca *x509.Certificate) bool {
			return !strings.HasPrefix(ca.Subject.CommonName, namespace+"_"+a.signer+"@")
		}))
	}
	return known
}

// issuerOf returns the CA that a certificate is from; nothing if it is not known.
func issuerOf(certificate *x509.Certificate, known map[certificates.CA]*x509.Certificate) certificates.CA {
	for _, id := range slices.Sorted(maps.Keys(known)) {
		if certificate.CheckSignatureFrom(known[id]) == nil {
			return id
		}
	}
	return ""
}

// bundle writes the CAs that were decided on. It reports whether they are stored.
func (r *reconciler) bundle(ctx context.Context, j *judged) bool {
	var all []*x509.Certificate
	for _, id := range j.Bundle {
		all = append(all, j.known[id])
	}
	if len(all) == 0 {
		return false
	}
	text, err := crypto.EncodeCertificates(union(all)...)
	if err != nil {
		r.Fail(fmt.Errorf("encode bundle %s: %w", j.authority.bundle, err))
		return false
	}
	if !sameCAs(r.configMaps[j.authority.bundle].Data[bundleKey], string(text)) &&
		!r.saveBundle(ctx, j.authority.bundle, map[string]string{bundleKey: string(text)}, nil) {
		return false
	}
	r.complete[j.key] = string(text)
	return true
}

// allBundles writes both bundles at once, and only if a CA has come: each write of this ConfigMap restarts all members.
func (r *reconciler) allBundles(ctx context.Context, revision int) {
	stored := r.configMaps[allBundles].Data
	if len(r.complete) < len(authorities) || maps.EqualFunc(stored, r.complete, sameCAs) {
		return
	}
	r.saveBundle(ctx, allBundles, r.complete, map[string]string{rolloutAnnotation: strconv.Itoa(revision)})
}

func (r *reconciler) saveBundle(ctx context.Context, name string, data, annotations map[string]string) bool {
	wanted := r.configMaps[name].DeepCopy()
	wanted.Data = data
	certrotation.LabelAsManagedConfigMap(wanted, certrotation.CertificateTypeCABundle)
	certrotation.AdditionalAnnotations{JiraComponent: "etcd"}.EnsureTLSMetadataUpdate(&wanted.ObjectMeta)
	maps.Copy(wanted.Annotations, annotations)
	written, err := put(ctx, r.Operator, r.core.ConfigMaps(namespace), wanted)
	r.Fail(err)
	if err == nil {
		r.configMaps[name] = written
	}
	return err == nil
}

// parse returns the certificates of a bundle, and leaves out what cannot be read.
func parse(text string) []*x509.Certificate {
	var certificates []*x509.Certificate
	for block, rest := pem.Decode([]byte(text)); block != nil; block, rest = pem.Decode(rest) {
		if certificate, err := x509.ParseCertificate(block.Bytes); err == nil {
			certificates = append(certificates, certificate)
		}
	}
	return certificates
}

// union returns each certificate once, in the order that the former operator gives them.
func union(sets ...[]*x509.Certificate) []*x509.Certificate {
	all := slices.Concat(sets...)
	slices.SortFunc(all, func(a, b *x509.Certificate) int { return bytes.Compare(a.Raw, b.Raw) })
	return slices.CompactFunc(all, (*x509.Certificate).Equal)
}

// sameCAs reports whether two bundles have the same certificates, in any order. etcd refuses one with anything else in it.
func sameCAs(stored, wanted string) bool {
	if strings.Count(stored, "-----BEGIN ") != len(parse(stored)) {
		return false
	}
	return slices.EqualFunc(union(parse(stored)), union(parse(wanted)), (*x509.Certificate).Equal)
}
