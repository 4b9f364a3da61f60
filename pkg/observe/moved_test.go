package observe

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

func TestAMemberThatServesAtAnotherAddressThanItsPeersKnow(t *testing.T) {
	for name, test := range map[string]struct {
		serves, node       string
		members            int
		moved, unreachable bool
	}{
		"it has moved":                     {"192.0.2.9", "192.0.2.9", 2, true, true},
		"the only member has no peers":     {"192.0.2.9", "192.0.2.9", 1, true, false},
		"its Node has the peer address":    {"192.0.2.9", "192.0.2.1", 2, false, false},
		"it still serves at the known one": {"192.0.2.1", "192.0.2.9", 2, false, false},
	} {
		members := []etcdclient.Member{
			{ID: 1, Name: "n", PeerURLs: []string{"https://192.0.2.1:2380"}, ClientURLs: []string{"https://" + test.serves + ":2379"}},
			{ID: 2, PeerURLs: []string{"https://192.0.2.2:2380"}},
		}
		m := convert(Pass{
			Objects: Objects{Nodes: Listed([]corev1.Node{node("n", test.node, "node-role.kubernetes.io/master=")})},
			Etcd: Etcd{MemberList: facts.True, Members: members[:test.members],
				Probes: []Probe{{Member: 1, Served: facts.True, Corrupt: facts.False}}},
		}).Members[0]
		if m.MovedTo.IsValid() != test.moved || m.IsHealthy() == test.unreachable {
			t.Errorf("%s: got %+v", name, m)
		}
	}
}

func TestOnlyDataOfThisClusterCounts(t *testing.T) {
	for cluster, want := range map[string]facts.MemberID{"c1": 0xb, "c2": 0, "": 0} {
		got := convert(Pass{
			Objects: Objects{
				Nodes: Listed([]corev1.Node{node("n", "192.0.2.1", "node-role.kubernetes.io/master=")}),
				Pods:  Listed([]corev1.Pod{{ObjectMeta: meta("etcd-n", "app=etcd")}}),
			},
			Etcd: Etcd{ClusterID: 0xc1, Hosts: map[facts.NodeName]Host{"n": {Status: facts.HostStatus{DataCluster: cluster, DataMember: "b"}}}},
		}).Nodes[0].Etcd.DataOf
		if got != want {
			t.Errorf("data of cluster %q: got member %s, want %s", cluster, got, want)
		}
	}
}
