package observe

import (
	"net/netip"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	configv1 "github.com/openshift/api/config/v1"
	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// The tables of the decisions have no rows for what is ruled out here, and hack/mutate/equivalent.txt excuses mutants by it.
// Whoever makes one of these worlds possible has to write its rows.

func TestANodeIsThereOrGoneOrHasNoEntry(t *testing.T) {
	// Pods outlive their Node, and a Machine keeps its addresses.
	gone := machine("m", "Running", "b")
	gone.Status.Addresses = node("b", "192.0.2.11").Status.Addresses
	s := convert(Pass{Etcd: three(facts.True, facts.True, facts.True), Objects: Objects{
		Nodes: Listed([]corev1.Node{node("a", "192.0.2.10", "node-role.kubernetes.io/master=")}), GoneNodes: []facts.NodeName{"b"},
		Machines: Listed([]machinev1beta1.Machine{gone}),
		Pods:     Listed([]corev1.Pod{{ObjectMeta: meta("etcd-b", "app=etcd", "revision=1")}, {ObjectMeta: meta("etcd-c", "app=etcd", "revision=1")}}),
	}})
	if len(s.Nodes) != 2 || !s.Nodes[0].Present.Holds() {
		t.Fatalf("got %+v, want a, which is there, and b; c was not read", s.Nodes)
	}
	if diff := cmp.Diff(facts.Node{Name: "b", Present: facts.False}, s.Nodes[1], cmpopts.EquateComparable(netip.Addr{})); diff != "" {
		t.Errorf("a Node that is gone has more than its name (-want +got):\n%s", diff)
	}
}

func TestAMemberWhoseAddressIsNobodysHasAnEntryForItsName(t *testing.T) {
	s := convert(Pass{Etcd: three(facts.True), Objects: Objects{
		ClusterVersion: clusterVersion(), Machines: Listed[machinev1beta1.Machine](nil),
		Nodes: Listed[corev1.Node](nil), OtherNodes: Listed[corev1.Node](nil),
	}})
	if m := s.Members[0]; !m.AddressClaimed.Fails() || facts.NewView(&s).Node(facts.NodeName(m.Name)) == nil {
		t.Errorf("claimed %s, Nodes %+v", m.AddressClaimed, s.Nodes)
	}
}

func TestABudgetThatIsNotKnownToBeThereHasNoNumbers(t *testing.T) {
	former := &policyv1.PodDisruptionBudget{Status: policyv1.PodDisruptionBudgetStatus{DesiredHealthy: 4, DisruptionsAllowed: 1}}
	for _, exists := range []facts.Fact{facts.False, facts.Unknown} {
		got := convert(Pass{Objects: Objects{Budget: Object[policyv1.PodDisruptionBudget]{Exists: exists, Value: former}}}).Budget
		if want := (facts.Budget{Present: exists}); got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
}

func TestOnlyATwoNodeClusterHasItsEtcdOutside(t *testing.T) {
	etcd := &operatorv1.Etcd{}
	etcd.Status.Conditions = []operatorv1.OperatorCondition{{Type: externalEtcdCondition, Status: operatorv1.ConditionTrue}}
	for _, topology := range []configv1.TopologyMode{
		configv1.HighlyAvailableTopologyMode, configv1.HighlyAvailableArbiterMode, configv1.SingleReplicaTopologyMode,
	} {
		i := &configv1.Infrastructure{}
		i.Status.ControlPlaneTopology = topology
		if got := convert(Pass{Objects: Objects{Infrastructure: Found(i), Etcd: Found(etcd)}}).ExternalEtcd; got != facts.Unknown {
			t.Errorf("%s: got %s", topology, got)
		}
	}
}
