package decide_test

import (
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

// R5.5: a moved member may answer, and its guard be Ready.
func TestAMovedMemberAllowsNoDrainAndItsHostIsNotGivenUp(t *testing.T) {
	address := netip.MustParseAddr("192.0.2.99")
	moved := factstest.Node(factstest.B, func(n *facts.Node) { n.Addresses, n.PeerAddress = []netip.Addr{address}, address })
	for name, state := range map[string]factstest.Edit{
		"answers": factstest.Member(factstest.B, func(m *facts.Member) { m.MovedTo, m.Unreachable = address, true }),
		"is down": factstest.Unhealthy(factstest.B, time.Hour),
	} {
		for _, machines := range []factstest.Edit{func(*factstest.World) {}, factstest.NoMachineAPI()} {
			d := decide.About(factstest.New(machines, moved, state))
			ready := 0
			for _, guard := range d.Snapshot.Guards {
				if guard.Ready {
					ready++
				}
			}
			if d.Guard.MinAvailable < ready || !strings.Contains(d.Membership.Message(), "has changed") {
				t.Errorf("%s: %d of %d guards must stay, and the message is %q", name, d.Guard.MinAvailable, ready, d.Membership.Message())
			}
			for _, f := range append(d.Guard.Holds, d.Membership.Finding) {
				if strings.Contains(f.Unblock(), "oc delete") {
					t.Errorf("%s: %s advises: %s", name, f.Reason, f.Unblock())
				}
			}
		}
	}
}
