package replacecmd

import (
	"slices"
	"strings"
	"testing"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

func TestThePlanAndTheProgressNameABrokenLink(t *testing.T) {
	s := world.New(world.CutOneWay(world.B, world.C))
	now := reading{Gathered: &mustgather.Gathered{}, view: facts.NewView(&s), old: &machinev1beta1.Machine{}}
	for _, lines := range [][]string{now.plan("node-a"), now.progress()} {
		if !slices.Contains(lines, "Broken link: etcd cannot connect from node-b to node-c on port 2380: i/o timeout") {
			t.Errorf("got %q", lines)
		}
	}
}

func TestThePlanSaysWhoDrains(t *testing.T) {
	for _, test := range []struct {
		api       machinev1beta1.MachineAuthority
		dead      bool
		want, not string
	}{
		{machinev1beta1.MachineAuthorityMachineAPI, false, "The Machine API drains", "operator drains"},
		{machinev1beta1.MachineAuthorityClusterAPI, false, "The operator drains", "Machine API"},
		{machinev1beta1.MachineAuthorityClusterAPI, true, "Cluster API destroys", "drains"},
	} {
		s := world.New()
		now := reading{view: facts.NewView(&s), old: &machinev1beta1.Machine{}}
		now.old.Status.AuthoritativeAPI, now.Dead = test.api, test.dead
		if got := strings.Join(now.plan("node-a"), "\n"); !strings.Contains(got, test.want) || strings.Contains(got, test.not) {
			t.Errorf("%+v: got %s", test, got)
		}
	}
}
