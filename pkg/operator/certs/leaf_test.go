package certs

import (
	"slices"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

func TestALabelAloneGivesNoCertificates(t *testing.T) {
	var nodes []string
	for _, l := range leavesOf([]facts.Node{
		{Name: "master", Present: facts.True, ControlPlane: true},
		{Name: "worker", Present: facts.True, WorkerMachine: "w", Etcd: facts.EtcdPod{Present: facts.True}},
		{Name: "unconfirmed", Present: facts.True, ControlPlane: true, Unconfirmed: true},
		{Name: "has-them", Present: facts.True, ControlPlane: true, Unconfirmed: true, Etcd: facts.EtcdPod{Present: facts.True}},
	}) {
		nodes = append(nodes, l.node)
	}
	if slices.Sort(nodes); !slices.Equal(slices.Compact(nodes), []string{"", "has-them", "master"}) {
		t.Errorf("certificates for %q", nodes)
	}
}
