package live_test

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// R21.4: at rest passes are a minute apart, and nothing in the API shows a broken link.
func TestALinkThatBreaksAtRestIsBrokenWithinHalfAMinute(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		var cut atomic.Bool
		w.observer.AskLinks = func(_ context.Context, members []etcdclient.Member) (links []facts.Link) {
			for i, from := range members {
				for j, to := range members {
					if i != j {
						links = append(links, facts.Link{From: from.ID, To: to.ID, Reaches: facts.Known(i != 1 || j != 2 || !cut.Load())})
					}
				}
			}
			return links
		}
		w.start()
		loop, stop := w.loop()
		defer stop()
		w.pass(10 * time.Second)
		first := loop.Latest().Number
		w.pass(2 * time.Minute)
		if passes := loop.Latest().Number - first; passes > 2 {
			t.Errorf("%d passes in two idle minutes", passes)
		}
		cut.Store(true)
		w.pass(11 * time.Second)
		if got := loop.Latest().Guard.MinAvailable; got != 3 {
			t.Errorf("the budget keeps %d guards", got)
		}
		w.pass(16 * time.Second)
		if got := facts.NewView(&loop.Latest().Snapshot).BrokenLinks(); len(got) != 1 {
			t.Errorf("broken links: %+v", got)
		}
	})
}
