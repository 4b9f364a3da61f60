package live

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/aggregated"
)

const (
	// notServedInterval is how long to wait before asking again whether a kind is served.
	notServedInterval = 30 * time.Second
	// discoveryRetryInterval is how long it takes to ask again when it is not known whether a kind is served.
	discoveryRetryInterval = 5 * time.Second
	// syncTimeout is how long a cache may take to sync before that is a fault.
	syncTimeout = 30 * time.Second
)

// anyCache is a cached of whatever kind.
type anyCache interface {
	run(context.Context)
	hasSynced() bool
	reread(context.Context) liveList
}

// cached holds the objects of one kind that a selection names.
type cached[T any] struct {
	observer *Observer
	// what names them in errors: "Machines of the control plane".
	what string
	kind schema.GroupVersionResource
	// selection is what the API server filters by; its other fields are not set.
	selection metav1.ListOptions
	list      func(context.Context, metav1.ListOptions) (runtime.Object, error)
	watch     func(context.Context, metav1.ListOptions) (watch.Interface, error)
	// facts returns what the operator uses of an object. A change that leaves it alone wakes nobody.
	facts func(*T) any
	// rarelyChanges lets reread trust the cache for a while after a live list has confirmed it.
	rarelyChanges bool
	// isIgnored, if set, selects the objects that wake nobody when they are created or deleted.
	isIgnored func(*T) bool
	// isServed, if set, replaces askDiscovery for a kind without a fixed version.
	isServed func(context.Context) (facts.Fact, error)

	mu sync.Mutex
	// begun is when the cache was started.
	begun time.Time
	// served is False while discovery does not know the kind.
	served facts.Fact
	// informer is nil unless the kind is served.
	informer cache.SharedIndexInformer
	// failure is why the last list or watch, or question whether the kind is served, failed; nil since one succeeded.
	failure error
	// confirmedAt is when the API server last listed the objects for a reread.
	confirmedAt time.Time
}

// builtIn kinds are served by every API server.
func (c *cached[T]) builtIn() bool { return c.kind.Group == "" || c.kind.Group == "policy" }

// read returns the objects and whether they are all. Objects come even from a cache that does not know whether they are
// still there. The error says why that is unknown.
func (c *cached[T]) read() ([]T, facts.Fact, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.served.Fails() {
		return nil, facts.False, nil
	}
	if c.informer == nil || !c.informer.HasSynced() {
		return nil, facts.Unknown, c.notSynced()
	}
	var items []T
	for _, item := range c.informer.GetStore().List() {
		items = append(items, *item.(*T))
	}
	if c.failure != nil {
		return items, facts.Unknown, fmt.Errorf("watch %s: %w", c.what, c.failure)
	}
	return items, facts.True, nil
}

// hasSynced reports whether the cache was filled, or its kind is known not to be served.
func (c *cached[T]) hasSynced() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.served.Fails() || c.informer != nil && c.informer.HasSynced()
}

// notSynced is called with the lock held. A cache that was started a moment ago is no fault.
func (c *cached[T]) notSynced() error {
	switch {
	case c.failure != nil:
		return fmt.Errorf("list %s: %w", c.what, c.failure)
	case c.begun.IsZero() || c.observer.Clock.Since(c.begun) < syncTimeout:
		return nil
	}
	return fmt.Errorf("list %s: the request timed out after %s", c.what, syncTimeout)
}

// run keeps the cache until ctx ends.
func (c *cached[T]) run(ctx context.Context) {
	c.mu.Lock()
	c.begun = c.observer.Clock.Now()
	c.mu.Unlock()
	for ctx.Err() == nil {
		interval := discoveryRetryInterval
		switch c.discover(ctx) {
		case facts.True:
			c.runInformer(ctx)
		case facts.False:
			interval = notServedInterval
		}
		select {
		case <-ctx.Done():
		case <-c.observer.Clock.After(interval):
		}
	}
}

// discover asks whether the kind is served. An answer that fails says nothing.
func (c *cached[T]) discover(ctx context.Context) facts.Fact {
	served, err := facts.True, error(nil)
	if c.isServed != nil {
		served, err = c.isServed(ctx)
	} else if !c.builtIn() {
		served, err = c.askDiscovery()
	}
	c.mu.Lock()
	before := c.served
	c.served, c.failure = served, err
	c.mu.Unlock()
	if before != served {
		c.observer.onChange()
	}
	return served
}

func (c *cached[T]) askDiscovery() (facts.Fact, error) {
	known, err := c.observer.Kubernetes.Discovery().ServerResourcesForGroupVersion(c.kind.GroupVersion().String())
	if apierrors.IsNotFound(err) {
		return facts.False, nil
	}
	if err != nil {
		return facts.Unknown, fmt.Errorf("check whether %s is served: %w", c.kind.GroupResource(), err)
	}
	return facts.Known(slices.ContainsFunc(known.APIResources, func(r metav1.APIResource) bool { return r.Name == c.kind.Resource })), nil
}

// runInformer lists and watches until ctx ends or the kind turns out not to be served any more.
func (c *cached[T]) runInformer(ctx context.Context) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	informer := c.newInformer(cancel)
	c.mu.Lock()
	c.informer = informer
	c.mu.Unlock()
	go func() {
		select {
		case <-ctx.Done():
		case <-informer.HasSyncedChecker().Done():
			c.observer.onChange()
		}
	}()
	informer.RunWithContext(ctx)
	c.mu.Lock()
	c.informer, c.served = nil, facts.Unknown
	c.mu.Unlock()
	c.observer.onChange()
}

func (c *cached[T]) newInformer(notServed func()) cache.SharedIndexInformer {
	note := func(ctx context.Context, err error) {
		if ctx.Err() != nil {
			return
		}
		c.mu.Lock()
		failedBefore := c.failure != nil
		c.failure = err
		c.mu.Unlock()
		if failedBefore != (err != nil) {
			c.observer.onChange()
		}
		if apierrors.IsNotFound(err) && !c.builtIn() {
			notServed()
		}
	}
	lw := &cache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
			list, err := c.list(ctx, c.withSelection(options))
			note(ctx, err)
			return list, err
		},
		WatchFuncWithContext: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
			w, err := c.watch(ctx, c.withSelection(options))
			note(ctx, err)
			return w, err
		},
	}
	informer := cache.NewSharedIndexInformer(lw, any(new(T)).(runtime.Object), 0, cache.Indexers{})
	// These fail only for an informer that runs already, or has stopped.
	_ = informer.SetTransform(dropUnusedFields)
	_ = informer.SetWatchErrorHandlerWithContext(c.log)
	_, _ = informer.AddEventHandler(c)
	return informer
}

// log is quiet by default, because every observation already reports the error among its Faults.
func (c *cached[T]) log(ctx context.Context, _ *cache.Reflector, err error) {
	klog.FromContext(ctx).V(2).Info("Could not list or watch", "what", c.what, "err", err)
}

func (c *cached[T]) withSelection(options metav1.ListOptions) metav1.ListOptions {
	options.LabelSelector, options.FieldSelector = c.selection.LabelSelector, c.selection.FieldSelector
	return options
}

// dropUnusedFields drops what nobody reads before an object is kept, such as the longest lists of a Node.
func dropUnusedFields(item any) (any, error) {
	// The managed fields of openshift-apiserver's configuration say when it was written.
	if object, ok := item.(metav1.Object); ok && object.GetNamespace() != aggregated.ConfigNamespace {
		object.SetManagedFields(nil)
	}
	if n, ok := item.(*corev1.Node); ok {
		n.Status.Images, n.Status.VolumesInUse, n.Status.VolumesAttached = nil, nil, nil
	}
	return item, nil
}

// OnAdd implements cache.ResourceEventHandler.
func (c *cached[T]) OnAdd(item any, _ bool) { c.wakeFor(item) }

// OnUpdate implements cache.ResourceEventHandler.
func (c *cached[T]) OnUpdate(before, after any) {
	if !reflect.DeepEqual(c.facts(before.(*T)), c.facts(after.(*T))) {
		c.observer.onChange()
	} else if identity(before.(metav1.Object)) != identity(after.(metav1.Object)) {
		c.wakeFor(after)
	}
}

// OnDelete implements cache.ResourceEventHandler.
func (c *cached[T]) OnDelete(item any) { c.wakeFor(item) }

func (c *cached[T]) wakeFor(item any) {
	if object, ok := item.(*T); !ok || c.isIgnored == nil || !c.isIgnored(object) {
		c.observer.onChange()
	}
}

// identity returns a key that differs between objects of the same name, and changes when the object's deletion begins.
func identity(object metav1.Object) any {
	return [...]any{object.GetUID(), object.GetDeletionTimestamp() != nil}
}
