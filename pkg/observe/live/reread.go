package live

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// rereadTimeout bounds Reread: what it reads takes a healthy API server a fraction of a second, and a pass is of use for
// 15 s.
const rereadTimeout = 10 * time.Second

// liveListTimeout bounds the lists that are read for it: one that hangs leaves time for the rest, and for the write.
// If a hanging member feeds an API server's cache, that waits 3 s before it reads etcd itself. So the limit must allow
// for those 3 s and a few repeats (rule R10.7).
const liveListTimeout = 4500 * time.Millisecond

// cacheTrustTime is how long a live list confirms the cache of a kind that rarely changes. A pass may be older than that
// when it is acted on.
const cacheTrustTime = 10 * time.Second

// liveList is what the API server said about the objects of one cache.
type liveList struct {
	// items are a slice of the cache's objects.
	items    any
	complete facts.Fact
	err      error
}

// Reread returns what a pass saw, with the objects read again from the API server: a watch can lag or hang without any
// error (rule R10.2). Only etcd-members, and kinds that rarely change and were just confirmed, come from caches. It copies
// durations and etcd's answers from the pass; the member list is compared separately, right before a change. What cannot
// be read is unknown, and among the Faults. It may be called while Observe runs.
func (o *Observer) Reread(ctx context.Context, etcd observe.Etcd, judged *facts.Snapshot) observe.Observation {
	ctx, cancel := context.WithTimeout(ctx, rereadTimeout)
	defer cancel()
	l := observation{Observer: o, began: judged.ObservedAt, configs: *o.configs.Load()}
	if slices.ContainsFunc(judged.Machines, func(m facts.Machine) bool { return m.Deleting }) {
		l.askAPIServerPods(ctx)
	}
	l.Etcd, l.reread = etcd, o.listAllLive(ctx)
	l.readCaches()
	l.readUncachedObjects(ctx)
	seen, _ := observe.Snapshot(l.pass(), observe.ElapsedMemory())
	copyDurations(&seen, judged)
	l.Snapshot = seen
	return l.Observation
}

// listAllLive asks for the objects of all caches at the same time.
func (o *Observer) listAllLive(ctx context.Context) map[anyCache]*liveList {
	ctx, cancel := context.WithTimeout(ctx, liveListTimeout)
	defer cancel()
	var all sync.WaitGroup
	readings := map[anyCache]*liveList{}
	for _, c := range o.decisionInputs {
		now := new(liveList)
		readings[c] = now
		all.Go(func() { *now = c.reread(ctx) })
	}
	all.Wait()
	// Without the earlier reports, a false voter that no host confirms would count as a voter again (rule R17.13).
	reports, complete, _ := o.members.read()
	readings[o.members] = &liveList{items: reports, complete: complete}
	return readings
}

// copyDurations takes from a pass what a single observation cannot say: durations, and the desired size as it was last readable (rule
// R1.3).
func copyDurations(seen, judged *facts.Snapshot) {
	for i := range seen.Members {
		m := &seen.Members[i]
		before := facts.First(judged.Members, func(other facts.Member) bool { return other.ID == m.ID })
		m.UnhealthyFor, m.StalledFor, m.UnclaimedFor = before.UnhealthyFor, before.StalledFor, before.UnclaimedFor
		m.Weakness, m.Transfer = cmp.Or(before.Weakness, m.Weakness), before.Transfer
	}
	seen.Links = judged.Links
	if !seen.Desired.Known() {
		seen.Desired = judged.Desired
	}
}

// cachedOrLive are the objects of a cache, or what the API server said about them if it was asked.
func cachedOrLive[T any](l *observation, c *cached[T]) ([]T, facts.Fact, error) {
	if l.reread == nil {
		return c.read()
	}
	now := cmp.Or(l.reread[c], &liveList{})
	items, _ := now.items.([]T)
	return items, now.complete, now.err
}

// reread lists the objects live. It uses the cache instead for a kind that rarely changes and was confirmed a moment ago,
// which halves the requests of a replacement.
func (c *cached[T]) reread(ctx context.Context) liveList {
	c.mu.Lock()
	trusted := c.rarelyChanges && c.observer.Clock.Since(c.confirmedAt) < cacheTrustTime
	c.mu.Unlock()
	if trusted {
		if items, complete, _ := c.read(); complete.Holds() {
			return liveList{items: items, complete: complete}
		}
	}
	began := c.observer.Clock.Now()
	list, err := c.list(ctx, c.withSelection(metav1.ListOptions{}))
	switch {
	case apierrors.IsNotFound(err) && !c.builtIn():
		return liveList{complete: facts.False}
	case err != nil:
		return liveList{err: fmt.Errorf("list %s: %w", c.what, err)}
	}
	objects, err := meta.ExtractList(list)
	if err != nil {
		return liveList{err: fmt.Errorf("list %s: %w", c.what, err)}
	}
	items := make([]T, len(objects))
	for i, object := range objects {
		items[i] = *any(object).(*T)
	}
	if known, _, _ := c.read(); slices.Equal(versions(known), versions(items)) {
		c.mu.Lock()
		c.confirmedAt = began
		c.mu.Unlock()
	}
	return liveList{items: items, complete: facts.True}
}

func versions[T any](items []T) []string {
	var all []string
	for i := range items {
		object := any(&items[i]).(metav1.Object)
		all = append(all, string(object.GetUID())+object.GetResourceVersion())
	}
	slices.Sort(all)
	return all
}
