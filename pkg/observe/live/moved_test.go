package live_test

import (
	"context"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// R5.5: a member that counted as down until its restart would block the drains and guards which that restart waits for.
func TestAMemberIsProbedAtItsNodesNewAddressToo(t *testing.T) {
	const before, now, nowhere = "https://192.0.2.2:2379", "https://192.0.2.99:2379", "https://192.0.2.98:2379"
	for name, test := range map[string]struct {
		leadsTo map[string]string
		health  facts.Health
		action  membership.Action
	}{
		"it answers at both":           {map[string]string{now: before}, facts.Healthy, membership.Wait},
		"its old address is gone":      {map[string]string{now: before, before: nowhere}, facts.Healthy, membership.UpdatePeerURL},
		"another member answers there": {map[string]string{now: "https://192.0.2.3:2379", before: nowhere}, facts.Unhealthy, membership.Wait},
	} {
		inWorld(t, func(t *testing.T, w *world) {
			w.leadsTo = test.leadsTo
			w.start()
			moved := w.observe().Etcd.Members[1].Name
			w.put(node(moved, "192.0.2.99", "node-role.kubernetes.io/master=", "node-role.kubernetes.io/control-plane="))
			d := decide.About(w.observe().Snapshot)
			if m := d.Snapshot.Members[1]; m.Health != test.health || !m.OldAddress || d.Membership.Action != test.action {
				t.Errorf("%s: got %+v, and the action %s", name, m, d.Membership.Action)
			}
		})
	}
}

// R8.2: the installer drops a pass that is older than two probes take.
func TestLinksAreAskedDuringTheProbesAlsoBesideAMemberThatHasMoved(t *testing.T) {
	const before, now, nowhere = "https://192.0.2.2:2379", "https://192.0.2.99:2379", "https://192.0.2.98:2379"
	inWorld(t, func(t *testing.T, w *world) {
		w.leadsTo = map[string]string{now: before, before: nowhere}
		w.observer.AskLinks = func(ctx context.Context, members []etcdclient.Member) []facts.Link {
			ctx, cancel := context.WithTimeout(ctx, etcdclient.ProbeTimeout)
			defer cancel()
			<-ctx.Done()
			if len(members) == 0 || members[1].ClientURLs[0] != now {
				return nil
			}
			return []facts.Link{{From: members[1].ID, To: members[0].ID, Reaches: facts.True}}
		}
		w.start()
		members := w.observe().Etcd.Members
		w.put(node(members[1].Name, "192.0.2.99", "node-role.kubernetes.io/master=", "node-role.kubernetes.io/control-plane="))
		w.etcd.Pause(t, members[2].ID)
		for pass := range 3 {
			began := time.Now()
			links := w.observe().Etcd.Links
			if took := time.Since(began); len(links) != 1 || pass > 0 && took >= 2*etcdclient.ProbeTimeout {
				t.Errorf("pass %d takes %s of virtual time, and has the links %v", pass, took, links)
			}
		}
	})
}
