package factstest

import (
	"net/netip"
	"strconv"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const (
	latestRevision = 8
	appliedIndex   = 1_000_000
)

// Replacement returns a cluster of n members, n at least 2, in the state that leaves no fact unread: the first voter
// leads and leaves, since n-1 voters are one more than desired and its Machine is deleting; the last member is a learner
// in sync; one more node waits to join; and every node still runs the revision before the latest.
//
// The removal of the first voter passes every question that rule R6.2 asks, and every guard and node is judged as well.
func Replacement(n int) facts.Snapshot {
	s := facts.Snapshot{
		ClusterID: 1, MemberList: facts.True, Leader: 1,
		MachineAPI: facts.True, MachineList: facts.True, NodeList: facts.True,
		Desired:           facts.Desired{Replicas: n - 2, Source: facts.DesiredFromObserved},
		Topology:          facts.HighlyAvailable,
		BootstrapComplete: facts.True, VersionCurrent: facts.True,
		EndpointsKnown: facts.True, LatestRevision: latestRevision,
		APIServers: facts.True, GuardList: facts.True,
		Budget: facts.Budget{Present: facts.True, MinAvailable: n - 2, Observed: true, DisruptionsAllowed: 1},
	}
	voters := n - 1
	for i := range voters {
		s.Endpoints = append(s.Endpoints, address(i))
	}
	for i := range n + 1 {
		name := "master-" + strconv.Itoa(i)
		isMember, isVoter, leaves := i < n, i < voters, i == 0
		node := facts.Node{
			Name: facts.NodeName(name), Present: facts.True, ControlPlane: true, Ready: facts.True,
			Addresses: []netip.Addr{address(i)}, PeerAddress: address(i),
			Etcd: facts.EtcdPod{
				Present: facts.True, ContainerRunning: facts.True,
				ContainerReady: facts.Known(isMember), Ready: facts.Known(isMember), Revision: latestRevision - 1,
			},
		}
		machine := facts.Machine{
			Name: facts.MachineName("machine-" + name), UID: "uid-" + name, Phase: "Running", Deleting: leaves,
			NodeRef: node.Name, Addresses: node.Addresses, Hook: facts.HookPresent, Zone: "zone-" + strconv.Itoa(i%3),
		}
		if leaves {
			machine.Phase, machine.DeletionTimestamp = "Deleting", time.Unix(1_700_000_000, 0)
		}
		s.Nodes = append(s.Nodes, node)
		s.Machines = append(s.Machines, machine)
		s.NodeStatuses = append(s.NodeStatuses, facts.NodeStatus{Node: node.Name, Current: latestRevision - 1, Installing: facts.False})
		if !isMember {
			continue
		}
		s.Members = append(s.Members, facts.Member{
			ID: facts.MemberID(i + 1), Name: name, Started: true, Learner: !isVoter,
			PeerURLs: []string{"https://" + netip.AddrPortFrom(address(i), 2380).String()}, PeerAddresses: node.Addresses,
			Health: facts.Healthy, CannotServe: facts.False, Corrupt: facts.False, NoSpace: facts.False,
			AppliedIndex: appliedIndex, AddressClaimed: facts.True,
		})
		s.APIServerNodes = append(s.APIServerNodes, facts.APIServerNode{
			Node: node.Name, Installed: true, EtcdServersKnown: facts.True, EtcdServers: s.Endpoints,
		})
		s.Guards = append(s.Guards, facts.Guard{Node: node.Name, Phase: facts.PodRunning, Ready: true})
	}
	return s
}

func address(i int) netip.Addr {
	return netip.AddrFrom4([4]byte{192, 0, 2, byte(i + 1)})
}
