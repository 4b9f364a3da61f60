package facts_test

import (
	"slices"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

func TestTheMachineAPIDrainsOneControlPlaneNodeAtATime(t *testing.T) {
	a, b := world.A, world.B
	node := func(h world.Host, edit func(*facts.Node)) world.Edit { return world.Node(h, edit) }
	for name, test := range map[string]struct {
		edits []world.Edit
		want  facts.NodeName
	}{
		"nobody is cordoned":               {nil, ""},
		"another is cordoned":              {[]world.Edit{world.Cordoned(b)}, "node-b"},
		"its own node is cordoned as well": {[]world.Edit{world.Cordoned(a, b)}, ""},
		"its own node alone is cordoned":   {[]world.Edit{world.Cordoned(a)}, ""},
		"its own node is gone":             {[]world.Edit{world.Cordoned(b), world.NodeGone(a)}, ""},
		"its own node is not among those that are known": {[]world.Edit{world.Cordoned(b), world.Facts(func(s *facts.Snapshot) {
			s.Nodes = slices.DeleteFunc(s.Nodes, func(n facts.Node) bool { return n.Name == "node-a" })
		})}, ""},
		"the Machine API is unknown":                   {[]world.Edit{world.Cordoned(b), world.Facts(func(s *facts.Snapshot) { s.MachineAPI = facts.Unknown })}, ""},
		"the other is a worker":                        {[]world.Edit{world.Cordoned(b), node(b, func(n *facts.Node) { n.ControlPlane = false })}, ""},
		"its Machine has no Node":                      {[]world.Edit{world.Cordoned(b), world.Machine(a, func(m *facts.Machine) { m.NodeRef = "" })}, ""},
		"its Machine is excluded from draining":        {[]world.Edit{world.Cordoned(b), world.Machine(a, func(m *facts.Machine) { m.ExcludedFromDrain = true })}, ""},
		"the Machine API does not manage its Machines": {[]world.Edit{world.Cordoned(b), world.Facts(func(s *facts.Snapshot) { s.MachineAPI = facts.False })}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := world.New(append([]world.Edit{world.Deleting(a)}, test.edits...)...)
			view := facts.NewView(&s)
			if got := view.CordonedBeside(view.SortedMachines[0]); got != test.want {
				t.Errorf("%q, want %q", got, test.want)
			}
		})
	}
}
