package certs

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"sync/atomic"
	"time"

	"github.com/openshift/library-go/pkg/crypto"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	appsv1client "k8s.io/client-go/kubernetes/typed/apps/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/cache"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/host/restoredcas"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// Name is the controller's name, which others know from its conditions.
	Name = "EtcdCertSignerController"

	namespace = names.EtcdNamespace

	// probeAgain is how long a copy in another namespace may be lost: nobody watches those.
	probeAgain = 5 * time.Minute
	// limit bounds one reconciliation, including its writes.
	limit = time.Minute
	// deletionSettleTime is how long after the deletion of a Secret nothing is issued. `oc delete` takes several Secrets one
	// after the other, and a reaction to half of them would rotate the two CAs in turn, which restarts each member twice.
	deletionSettleTime = 2 * time.Second
)

// Meet makes a request of a member with a certificate, as etcdclient.Meet does.
type Meet func(ctx context.Context, address string, own tls.Certificate) (presented *x509.Certificate, err error)

type controller struct {
	*pass.Operator
	core corev1client.CoreV1Interface
	apps appsv1client.DeploymentsGetter
	meet Meet
	// served are the certificates that members presented last, by the Secret that has theirs.
	served map[string]*x509.Certificate
	spare  spareKeys
	// changed: a Secret or a bundle may have changed since the last reconciliation.
	changed atomic.Bool
	// lastDeletion is when a Secret with a CA or a certificate was last deleted.
	lastDeletion atomic.Pointer[time.Time]
	// leaves, holds and result come from the last reconciliation. They are valid up to the time in until.
	leaves []leaf
	holds  []facts.Hold
	result pass.Result
	until  time.Time
}

// New returns the controller. The informers are those of openshift-etcd; they only trigger a reconciliation.
func New(o *pass.Operator, kube kubernetes.Interface, informers informers.SharedInformerFactory, meet Meet) pass.Controller {
	return NewWithKeys(o, kube, informers, meet, nil)
}

// NewWithKeys is New with another kind of key for members and clients, unless generator is nil.
func NewWithKeys(o *pass.Operator, kube kubernetes.Interface, informers informers.SharedInformerFactory, meet Meet,
	generator crypto.KeyPairGenerator) pass.Controller {
	c := &controller{Operator: o, core: kube.CoreV1(), apps: kube.AppsV1(), meet: meet, served: map[string]*x509.Certificate{}}
	c.spare.generator = generator
	for _, informer := range []cache.SharedIndexInformer{informers.Core().V1().Secrets().Informer(), informers.Core().V1().ConfigMaps().Informer()} {
		// This fails only for an informer that has stopped.
		_, _ = informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
			AddFunc: c.note, DeleteFunc: c.noteDeletion,
			UpdateFunc: func(before, after any) {
				if !reflect.DeepEqual(before, after) {
					c.note(after)
				}
			},
		})
	}
	return pass.Controller{Name: Name, Act: c.act, Conditions: conditions}
}

// note asks for a pass, and makes that pass reconcile.
func (c *controller) note(object any) {
	if configMap, ok := object.(*corev1.ConfigMap); ok && !slices.Contains(bundles, configMap.Name) &&
		configMap.Name != restoredcas.Name {
		return
	}
	c.changed.Store(true)
	c.Source.AskForPass()
}

func (c *controller) noteDeletion(object any) {
	if secret, ok := object.(*corev1.Secret); ok {
		isSigner := slices.ContainsFunc(authorities, func(a *authority) bool { return secret.Name == a.signer || secret.Name == a.inUse() })
		if k, _ := kindOf(secret.Name); k != nil || isSigner {
			c.lastDeletion.Store(new(c.Clock.Now()))
		}
	}
	c.note(object)
}

func (c *controller) act(ctx context.Context, p *pass.Pass) pass.Result {
	// The etcd resource may have a hold, but the installation does not wait to find that out.
	if !p.Snapshot.NodeList.Holds() || p.Objects.Etcd.Exists == facts.Unknown && !p.Snapshot.BootstrapComplete.Fails() {
		return pass.Result{Unread: true}
	}
	c.spare.prepare(&p.Snapshot)
	now := c.Clock.Now()
	if !clocksAgree(now, p.Objects.Nodes.Items) && !c.agreesWithRestore(ctx, now) {
		return pass.Result{Unread: true, Findings: pass.Say(reason.Finding{Reason: reason.ClocksDisagree})}
	}
	if last := c.lastDeletion.Load(); last != nil && now.Sub(*last) < deletionSettleTime {
		return pass.Result{Unread: true, Next: last.Add(deletionSettleTime)}
	}
	leaves, holds := leavesOf(p.Snapshot.Nodes), holdsIn(p)
	if !c.changed.Swap(false) && now.Before(c.until) && reflect.DeepEqual(leaves, c.leaves) && slices.Equal(holds, c.holds) {
		return c.result
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	r := reconciler{
		controller: c, now: now, leaves: leaves, etcd: p.Etcd, revisions: map[string]*corev1.ConfigMap{},
		broken: map[string]error{}, faults: map[string]error{}, good: map[string]bool{}, complete: map[string]string{},
	}
	r.run(ctx, p)
	c.until = time.Time{}
	switch {
	case len(r.Errors) > 0:
	case r.soon:
		c.until = now.Add(pass.Busy)
		r.Next = c.until
	default:
		c.until = now.Add(probeAgain)
	}
	r.Progress = r.Findings
	c.leaves, c.holds, c.result = leaves, holds, r.Result
	return r.Result
}

// clocksAgree reports whether most kubelets that are not silent have reported a time near now (rule R14.6). A certificate that was
// issued by a wrong clock would cut off its member.
func clocksAgree(now time.Time, nodes []corev1.Node) bool {
	heard, agree := 0, 0
	for i := range nodes {
		for _, c := range nodes[i].Status.Conditions {
			if c.Type != corev1.NodeReady || c.Status == corev1.ConditionUnknown {
				continue
			}
			heard++
			if now.Sub(c.LastHeartbeatTime.Time).Abs() < backdate {
				agree++
			}
		}
	}
	return agree > heard/2
}

// reconciler reads live what is stored, and corrects it. A write fails if somebody else wrote meanwhile: then the next
// reconciler decides anew.
type reconciler struct {
	*controller
	pass.Result
	now    time.Time
	leaves []leaf
	etcd   observe.Etcd

	// secrets and configMaps are what openshift-etcd has, by name.
	secrets    map[string]*corev1.Secret
	configMaps map[string]*corev1.ConfigMap
	// restored is the record of a restore, or nil. restoreIsTrusted counts the authorities that no longer need it.
	restored         *corev1.ConfigMap
	restoreIsTrusted int
	// copied are the CAs that others have, where openshift-etcd knows none any more.
	copied map[*authority][]*x509.Certificate
	// revisions are copies of bundles that were read, by namespace and name.
	revisions map[string]*corev1.ConfigMap
	// changing are the authorities whose certificates change to a new signer.
	changing []*authority
	// broken says which signers make no sense, and faults why certificates are of no use, by their Secrets.
	broken, faults map[string]error
	// good are the Secrets whose certificate is as it should be.
	good map[string]bool
	// complete are the bundles that are as they should be, by their key in etcd-all-bundles.
	complete map[string]string
	// serversGetBundle: API servers get the bundle.
	serversGetBundle bool
	// soon: what is waited for is not among the objects that are watched.
	soon bool
}

// run takes the steps in their order: who is trusted comes before who is to be trusted. What cannot be done for one holds up
// no other.
func (r *reconciler) run(ctx context.Context, p *pass.Pass) {
	if err := r.read(ctx); err != nil {
		r.Fail(err)
		return
	}
	for _, a := range authorities {
		r.finishRemaking(ctx, a)
		if r.changes(a) {
			r.changing = append(r.changing, a)
		}
	}
	for _, a := range authorities {
		if r.wake(ctx, a, p) {
			r.carryOut(ctx, r.judge(ctx, a, p), p)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(r.broken)) {
		r.Fail(r.broken[name])
	}
	r.allBundles(ctx, p.Snapshot.LatestRevision)
	r.allCertificates(ctx)
	r.copies(ctx)
	r.finishRestore(ctx)
	r.forget(ctx)
	r.measure()
}

func (r *reconciler) read(ctx context.Context) error {
	secrets, err := r.core.Secrets(namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return fmt.Errorf("list Secrets of %s: %w", namespace, err)
	}
	r.secrets, r.configMaps = map[string]*corev1.Secret{}, map[string]*corev1.ConfigMap{}
	for i := range secrets.Items {
		r.secrets[secrets.Items[i].Name] = &secrets.Items[i]
	}
	for _, name := range bundles {
		configMap, err := r.core.ConfigMaps(namespace).Get(ctx, name, metav1.GetOptions{})
		if apierrors.IsNotFound(err) {
			configMap, err = &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name}}, nil
		}
		if err != nil {
			return fmt.Errorf("read ConfigMap %s: %w", name, err)
		}
		r.configMaps[name] = configMap
	}
	if err := r.readRestored(ctx); err != nil {
		return err
	}
	return r.readCopies(ctx)
}

// readCopies finds the CAs that API servers trust if somebody has deleted everything here: a new signer would cut them off.
func (r *reconciler) readCopies(ctx context.Context) error {
	r.copied = map[*authority][]*x509.Certificate{}
	for _, a := range authorities {
		if len(r.trusted(a)) > 0 {
			continue
		}
		for _, of := range bundleCopies[a] {
			configMap, err := r.core.ConfigMaps(of.namespace).Get(ctx, of.name, metav1.GetOptions{})
			if apierrors.IsNotFound(err) {
				continue
			}
			if err != nil {
				return fmt.Errorf("read ConfigMap %s in %s: %w", of.name, of.namespace, err)
			}
			r.copied[a] = append(r.copied[a], parse(configMap.Data[bundleKey])...)
		}
	}
	return nil
}

func (r *reconciler) find(why reason.Reason, subject, other string) {
	r.Findings = append(r.Findings, pass.Say(reason.Finding{Reason: why, Subject: subject, Other: other})...)
}
