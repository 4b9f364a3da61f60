package revisions

import (
	"context"
	"encoding/pem"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/revisioncontroller"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corelisters "k8s.io/client-go/listers/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/internal/since"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

const (
	// Name is the name of the controller that makes revisions, and the prefix of its conditions.
	Name = "RevisionController"
	// settle is how long the sources must stay as they are, so that several changes become one revision (rule R13.2).
	settle = 5 * time.Second
)

// revisioned are the ConfigMaps that a revision holds copies of: the pod, and the CAs that etcd reads only when it starts.
// Nothing else may be a reason to restart members (rule R13.1).
var revisioned = []revisioncontroller.RevisionResource{{Name: "etcd-pod"}, {Name: "etcd-all-bundles"}}

type revision struct {
	*pass.Operator
	config  Config
	secrets corelisters.SecretLister
	// inner is library-go's controller. It makes a revision only while allowed is set.
	inner   factory.Controller
	syncing factory.SyncContext
	allowed bool
	// unchanged tracks how long the sources of the next revision have stayed the same.
	unchanged since.Tracker[string]
}

// NewRevision returns the controller that makes a revision of what package targetconfig and package certs write.
func NewRevision(o *pass.Operator, config Config) pass.Controller {
	operand := config.Operand.InformersFor(namespace)
	c := &revision{Operator: o, config: config, syncing: factory.NewSyncContext(Name, config.Recorder)}
	c.secrets = operand.Core().V1().Secrets().Lister()
	c.inner = revisioncontroller.NewRevisionController(instance, namespace, revisioned, nil, operand, config.Client,
		v1helpers.CachedConfigMapGetter(config.Kubernetes.CoreV1(), config.Operand), config.Kubernetes.CoreV1(), config.Recorder,
		func(context.Context) (bool, error) { return c.allowed, nil }, c.isConsistent)
	return pass.Controller{Name: Name, Act: c.act}
}

func (c *revision) act(ctx context.Context, p *pass.Pass) (r pass.Result) {
	if etcd := p.Objects.Etcd.Value; etcd != nil {
		if repairs, err := c.repairCount(ctx, etcd.Status.LatestAvailableRevision); repairs || err != nil {
			r.Fail(err)
			r.Again = err == nil
			return r
		}
	}
	sources := c.sources(p)
	if sources == nil && p.Objects.Etcd.Value != nil {
		r.Fail(c.keepStockCopies(ctx, p))
	}
	c.allowed = sources != nil && c.mayCreate(ctx, p, sources, &r)
	if c.allowed {
		skips, err := c.skipNumbers(ctx, p)
		if err != nil {
			r.Fail(err)
			return r
		}
		c.allowed = !skips
		r.Again = skips
	}
	// It also repairs the latest revision in the status.
	r.Fail(c.inner.Sync(ctx, c.syncing))
	r.Again = r.Again || c.allowed
	return r
}

// sources returns the data of all sources if the latest revision does not hold them or a host runs a later one, else nil.
// A source that is missing is no reason for a revision: its controller has not written it yet.
func (c *revision) sources(p *pass.Pass) map[string]string {
	etcd := p.Objects.Etcd.Value
	if etcd == nil {
		return nil
	}
	all, differs := map[string]string{}, highestKnown(p) > etcd.Status.LatestAvailableRevision
	for _, source := range revisioned {
		// The only error of a cache is that it lacks the object.
		present, err := c.Cached.Get(source.Name)
		if err != nil {
			return nil
		}
		copied, err := c.Cached.Get(fmt.Sprintf("%s-%d", source.Name, etcd.Status.LatestAvailableRevision))
		differs = differs || err != nil || !maps.EqualFunc(present.Data, copied.Data, func(a, b string) bool { return meaning(a) == meaning(b) })
		for key, value := range present.Data {
			all[source.Name+"/"+key] = meaning(value)
		}
	}
	if !differs {
		return nil
	}
	return all
}

// meaning returns the certificates of a bundle, sorted, and any other text as it is. Comments and another order restart nobody.
func meaning(text string) string {
	var blocks []string
	for block, rest := pem.Decode([]byte(text)); block != nil; block, rest = pem.Decode(rest) {
		blocks = append(blocks, string(pem.EncodeToMemory(block)))
	}
	if len(blocks) == 0 {
		return text
	}
	slices.Sort(blocks)
	return strings.Join(slices.Compact(blocks), "")
}

// mayCreate asks the core twice (rule R8.1), once the sources have settled.
func (c *revision) mayCreate(ctx context.Context, p *pass.Pass, sources map[string]string, r *pass.Result) bool {
	now := c.Clock.Now()
	defer c.unchanged.Sweep()
	if settled := c.unchanged.Found(fmt.Sprint(sources), now).Add(settle); now.Before(settled) {
		r.Next = settled
		return false
	}
	if !p.Rollout.Create.Allowed {
		r.Findings = pass.Say(p.Rollout.Create.Finding)
		r.Progress = r.Findings
		return false
	}
	again, err := c.Confirm(ctx, p)
	if err == nil && !again.Rollout.Create.Allowed {
		err = again.WhyNotConfirmed()
	}
	r.Fail(err)
	return err == nil
}

// isConsistent reports whether the copies of a revision are one reading of their sources (rule R13.2): library-go makes them
// one after the other. If they are not, it copies again.
func (c *revision) isConsistent(ctx context.Context, number int32) (bool, error) {
	configMaps := c.config.Kubernetes.CoreV1().ConfigMaps(namespace)
	for _, source := range revisioned {
		present, err := configMaps.Get(ctx, source.Name, metav1.GetOptions{})
		if err != nil {
			return false, fmt.Errorf("read ConfigMap %s again: %w", source.Name, err)
		}
		copied, err := configMaps.Get(ctx, fmt.Sprintf("%s-%d", source.Name, number), metav1.GetOptions{})
		if err != nil {
			return false, fmt.Errorf("read ConfigMap %s of revision %d again: %w", source.Name, number, err)
		}
		if !maps.Equal(present.Data, copied.Data) {
			return false, nil
		}
	}
	return true, nil
}
