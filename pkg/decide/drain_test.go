package decide_test

import (
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Rules R4.12 and R9.5.
func TestAMachineWhoseDrainWaitsForACordonedNode(t *testing.T) {
	var (
		left = world.MemberGone(world.A)
		lost = world.Node(world.A, func(n *facts.Node) { n.Ready = facts.False })
		b    = world.Cordoned(world.B)
	)
	for name, test := range map[string]struct {
		edits  []world.Edit
		cordon facts.NodeName
		said   reason.Reason
	}{
		"a lost node":            {[]world.Edit{left, lost, b}, world.A.Node(), reason.MachineHeldByCordonedNode},
		"a Ready node":           {[]world.Edit{left, b}, "", reason.MachineHeldByCordonedNode},
		"beside another drain":   {[]world.Edit{left, b, world.Released(world.B)}, "", reason.MachineHeldByOtherDrain},
		"no node is cordoned":    {[]world.Edit{left, lost}, "", reason.MachineReleased},
		"it is cordoned already": {[]world.Edit{left, lost, b, world.Cordoned(world.A)}, "", reason.MachineReleased},
		"it still has a member":  {[]world.Edit{lost, b}, "", reason.HookStrippedFromDeletingMachine},
	} {
		s := world.New(append(test.edits, world.Released(world.A))...)
		verdict := decide.About(s).Hooks.Machines[0]
		if said := decide.OfMachine(facts.NewView(&s), verdict).Reason; verdict.Cordon != test.cordon || said != test.said {
			t.Errorf("%s: cordons %q and says %s", name, verdict.Cordon, said)
		}
	}
}
