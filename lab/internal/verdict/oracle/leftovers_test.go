package oracle

import (
	"testing"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
)

func TestWhereMachinesAreLeftoversNobodyAsksForHooks(t *testing.T) {
	f := facts.Facts{Desired: 5, Machines: []facts.Machine{{Name: "left", Role: "master", Phase: "Provisioning", Addresses: []string{"a"}}}}
	for _, name := range []string{"a", "b", "c", "d", "e"} {
		f.Members = append(f.Members, facts.Member{ID: name, Name: name, Address: name, Voter: true, Healthy: true})
		f.Nodes = append(f.Nodes, facts.Node{Name: name, Ready: true, ControlPlane: true})
	}
	f.Nodes = append(f.Nodes, facts.Node{Name: "worker", Ready: true})
	f.Members = f.Members[:3]
	if why := new(judge).unfit(f, f, f.Members[0], 0); why != "" {
		t.Errorf("%s may not vote: %s", f.Members[0].Name, why)
	}
	// One that runs, and Machines are asked after.
	f.Machines = append(f.Machines, facts.Machine{Name: "runs", Role: "master", Phase: "Running", Node: "b", Addresses: []string{"b"}})
	for _, m := range f.Members {
		if why := new(judge).unfit(f, f, m, 0); why == "" {
			t.Errorf("%s may vote", m.Name)
		}
	}
}
