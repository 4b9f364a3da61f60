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

// askTimeout bounds the lists that are read for it: one that hangs leaves time for the rest, and for the write.
const askTimeout = 3 * time.Second

// steadyFor is how long a live list of a steady kind vouches for its watch. A pass may be older when it is acted on.
const steadyFor = 10 * time.Second

// reading is what the API server said about the objects of one cache.
type reading struct {
	// items are a slice of the cache's objects.
	items    any
	complete facts.Fact
	err      error
}

// Reread returns what a pass saw once more, with every object that can change read from the API server itself and not from
// a cache: a watch that is slow, or that says nothing any more, is not noticed by those who trust it (rule R10.2). What
// etcd said is taken over from the pass, whose list is compared right before a change is made, and so is how long something
// lasted. The Faults say what could not be read, and is unknown. It may be called while Observe runs.
func (o *Observer) Reread(ctx context.Context, etcd observe.Etcd, judged *facts.Snapshot) observe.Observation {
	ctx, cancel := context.WithTimeout(ctx, rereadTimeout)
	defer cancel()
	l := observation{Observer: o, began: judged.ObservedAt, configs: *o.configs.Load()}
	if slices.ContainsFunc(judged.Machines, func(m facts.Machine) bool { return m.Deleting }) {
		l.askAPIServerPods(ctx)
	}
	l.Etcd, l.reread = etcd, o.askAll(ctx)
	l.readCaches()
	l.readBeyondCaches(ctx)
	seen, _ := observe.Snapshot(l.pass(), observe.ElapsedMemory())
	recall(&seen, judged)
	l.Snapshot = seen
	return l.Observation
}

// askAll asks for the objects of all caches at the same time.
func (o *Observer) askAll(ctx context.Context) map[anyCache]*reading {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	var all sync.WaitGroup
	readings := map[anyCache]*reading{}
	for _, c := range o.judged {
		now := new(reading)
		readings[c] = now
		all.Go(func() { *now = c.reread(ctx) })
	}
	all.Wait()
	return readings
}

// recall takes from a pass what a single observation cannot say: durations, and the desired size as it was last readable (rule
// R1.3).
func recall(seen, judged *facts.Snapshot) {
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

// contents are the objects of a cache, or what the API server said about them if it was asked.
func contents[T any](l *observation, c *cached[T]) ([]T, facts.Fact, error) {
	if l.reread == nil {
		return c.read()
	}
	now := cmp.Or(l.reread[c], &reading{})
	items, _ := now.items.([]T)
	return items, now.complete, now.err
}

// reread lists the objects live, unless they are of a steady kind, and its watch was right a moment ago: half of all requests
// during a replacement were for settings that nobody had changed. A kind that is not served is answered with "not found".
func (c *cached[T]) reread(ctx context.Context) reading {
	c.mu.Lock()
	proved := c.steady && c.observer.Clock.Since(c.proved) < steadyFor
	c.mu.Unlock()
	if proved {
		if items, complete, _ := c.read(); complete.Holds() {
			return reading{items: items, complete: complete}
		}
	}
	began := c.observer.Clock.Now()
	list, err := c.list(ctx, c.selecting(metav1.ListOptions{}))
	switch {
	case apierrors.IsNotFound(err) && !c.builtIn():
		return reading{complete: facts.False}
	case err != nil:
		return reading{err: fmt.Errorf("list %s: %w", c.what, err)}
	}
	objects, err := meta.ExtractList(list)
	if err != nil {
		return reading{err: fmt.Errorf("list %s: %w", c.what, err)}
	}
	items := make([]T, len(objects))
	for i, object := range objects {
		items[i] = *any(object).(*T)
	}
	if known, _, _ := c.read(); slices.Equal(versions(known), versions(items)) {
		c.mu.Lock()
		c.proved = began
		c.mu.Unlock()
	}
	return reading{items: items, complete: facts.True}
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
