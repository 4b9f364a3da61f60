package live

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// A lost watch triggers a pass. A flapping member must not keep the observer busy, so that pass is delayed by a backoff,
// which counts from the start of the watch and doubles with each loss. A watch that lasts for the maximum resets it.
const (
	minWatchBackoff = 5 * time.Second
	maxWatchBackoff = time.Minute
)

// memberWatcher keeps a call open to each serving voter, so that losing one triggers a pass at once. It adds no fact to
// the Snapshot.
type memberWatcher struct {
	*Observer
	// ctx is that of Start; nil before.
	ctx context.Context
	// watching has a key for each member that is being watched.
	watching sync.Map

	mu sync.Mutex
	// backoff has the next one of each member.
	backoff map[string]time.Duration
}

func newMemberWatcher(o *Observer) *memberWatcher {
	return &memberWatcher{Observer: o, backoff: map[string]time.Duration{}}
}

// watchVoters starts a watch for each voter that has just served, and has none yet.
func (a *memberWatcher) watchVoters(list etcdclient.MemberList, probes []etcdclient.Probe) {
	a.forgetRemoved(list.Members)
	if a.ctx == nil || a.ctx.Err() != nil {
		return
	}
	for _, p := range probes {
		if p.Err != nil || p.Learner {
			continue
		}
		if _, already := a.watching.LoadOrStore(watchKey(&p.Member), true); !already {
			go a.watchUntilLost(a.ctx, &list, &p.Member)
		}
	}
}

// watchUntilLost watches one member, and triggers a pass when it is lost. A member that refuses the watch is left to the
// regular passes.
func (a *memberWatcher) watchUntilLost(ctx context.Context, list *etcdclient.MemberList, m *etcdclient.Member) {
	var begun time.Time
	err := a.Config.Etcd.Attend(ctx, list, m, func() { begun = a.Clock.Now() })
	if ctx.Err() != nil {
		return
	}
	klog.FromContext(ctx).V(2).Info("Stopped watching a member", "member", m.ID, "name", m.Name, "begun", !begun.IsZero(), "why", err.Error())
	if begun.IsZero() {
		a.watching.Delete(watchKey(m))
		return
	}
	lasted := a.Clock.Since(begun)
	select {
	case <-ctx.Done():
	case <-a.Clock.After(a.nextBackoff(m, lasted) - lasted):
		a.watching.Delete(watchKey(m))
		a.onChange()
	}
}

// nextBackoff returns how long a lost watch should have lasted, and doubles that for the next time.
func (a *memberWatcher) nextBackoff(m *etcdclient.Member, lasted time.Duration) time.Duration {
	a.mu.Lock()
	defer a.mu.Unlock()
	key := watchKey(m)
	backoff := max(minWatchBackoff, a.backoff[key])
	if lasted >= maxWatchBackoff {
		backoff = 0
	}
	a.backoff[key] = min(2*backoff, maxWatchBackoff)
	return backoff
}

// forgetRemoved drops the backoff of members that are no longer listed.
func (a *memberWatcher) forgetRemoved(members []etcdclient.Member) {
	a.mu.Lock()
	defer a.mu.Unlock()
	maps.DeleteFunc(a.backoff, func(key string, _ time.Duration) bool {
		return !slices.ContainsFunc(members, func(m etcdclient.Member) bool { return watchKey(&m) == key })
	})
}

// watchKey returns a key that differs between members, and changes when a member's address does.
func watchKey(m *etcdclient.Member) string {
	return strings.Join(append([]string{m.ID.String()}, slices.Sorted(slices.Values(m.ClientURLs))...), " ")
}
