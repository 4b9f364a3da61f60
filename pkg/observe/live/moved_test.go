package live_test

import (
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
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
