package observe

import (
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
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
		if m.MovedTo.IsValid() != test.moved || m.IsHealthy() == test.unreachable || m.OldAddress != (test.serves != test.node) {
			t.Errorf("%s: got %+v", name, m)
		}
	}
}

// R5.5
func TestWhatBecameOfARestartAtANewAddress(t *testing.T) {
	const before, now = "192.0.2.1", "192.0.2.9"
	for name, test := range map[string]struct {
		phase               corev1.PodPhase
		ago                 time.Duration
		ranAt, serves, peer string
		tried, inFlight     bool
	}{
		"it runs":                      {corev1.PodRunning, 0, now, before, before, false, true},
		"the former etcd still serves": {corev1.PodSucceeded, 0, now, before, before, true, true},
		"its peers do not know yet":    {corev1.PodSucceeded, 0, now, now, before, true, true},
		"it is back":                   {corev1.PodSucceeded, 0, now, now, now, true, false},
		"it has not helped":            {corev1.PodSucceeded, restartLimit, now, before, before, true, false},
		"it was for an earlier move":   {corev1.PodSucceeded, time.Hour, before, before, before, false, false},
		"it has just failed":           {corev1.PodFailed, 0, now, before, before, true, false},
		"it is due again":              {corev1.PodFailed, restartBackoff, now, before, before, false, false},
	} {
		pod := corev1.Pod{
			ObjectMeta: meta(RestartPodName("n"), "app=installer"), Spec: corev1.PodSpec{NodeName: "n"},
			Status: corev1.PodStatus{Phase: test.phase, HostIP: test.ranAt},
		}
		etcd := &operatorv1.Etcd{}
		etcd.Status.NodeStatuses = []operatorv1.NodeStatus{{NodeName: "n"}}
		s, _ := Snapshot(Pass{
			At: pod.CreationTimestamp.Add(test.ago),
			Objects: Objects{
				Nodes: Listed([]corev1.Node{node("n", now, "node-role.kubernetes.io/master=")}), Pods: Listed([]corev1.Pod{pod}), Etcd: Found(etcd),
			},
			Etcd: Etcd{MemberList: facts.True, Members: []etcdclient.Member{
				{ID: 1, Name: "n", PeerURLs: []string{"https://" + test.peer + ":2380"}, ClientURLs: []string{"https://" + test.serves + ":2379"}},
				{ID: 2},
			}},
		}, ElapsedMemory())
		if got := s.NodeStatuses[0]; got.RestartTried != test.tried || got.InFlight() != test.inFlight {
			t.Errorf("%s: got %+v", name, got)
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
