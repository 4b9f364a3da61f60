package factstest

import (
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// Host is a control-plane host of a test world: a small letter. Node node-a, Machine machine-a and a member named node-a
// with id a belong to host a.
type Host string

// The hosts that tables use; A, B and C are there from the start.
const (
	A Host = "a"
	B Host = "b"
	C Host = "c"
	D Host = "d"
	E Host = "e"
	F Host = "f"
)

// Revision is the latest revision of every world, and the one that its nodes run; Index is the applied index of members.
const (
	Revision = 1
	Index    = 100_000
)

// Epoch is the deletionTimestamp of Machines that are deleting.
var Epoch = time.Date(2026, time.January, 1, 0, 0, 0, 0, time.UTC)

// Node returns the name of the host's Node, which its member has as well.
func (h Host) Node() facts.NodeName { return facts.NodeName("node-" + h) }

// Machine returns the name of the host's Machine.
func (h Host) Machine() facts.MachineName { return facts.MachineName("machine-" + h) }

// ID returns the id of the host's member: 0xa for host a.
func (h Host) ID() facts.MemberID { return facts.MemberID(0xa + h[0] - 'a') }

// Address returns the host's IPv4 address: 192.0.2.10 for host a, 192.0.2.11 for b.
func (h Host) Address() netip.Addr { return netip.AddrFrom4([4]byte{192, 0, 2, 10 + h[0] - 'a'}) }

// IPv6 returns an address that the host could have besides: fd00::10 for host a. No world has it unless an edit says so.
func (h Host) IPv6() netip.Addr {
	return netip.MustParseAddr("fd00::1" + strconv.Itoa(int(h[0]-'a')))
}

// World is a Snapshot under edit.
type World struct{ facts.Snapshot }

// Edit changes a World. Edits panic when they name something that is not there: the table is wrong then.
type Edit func(*World)

// New returns a healthy world after the edits: hosts a, b and c of a HighlyAvailable cluster with a working Machine API,
// three replicas desired and every fact known. Each has a Running Machine with the hook, a Ready Node, a ready etcd pod
// of the latest revision, a started and healthy voter, a Ready guard and an API server that knows all voters. a leads.
// The budget lets one drain pass.
func New(edits ...Edit) facts.Snapshot {
	w := World{facts.Snapshot{
		ObservedAt: Epoch.Add(time.Hour), ClusterID: 0xc1, MemberList: facts.True, Leader: A.ID(),
		MachineAPI: facts.True, MachineList: facts.True, NodeList: facts.True,
		Desired:  facts.Desired{Replicas: 3, Source: facts.DesiredFromObserved},
		Topology: facts.HighlyAvailable, BootstrapComplete: facts.True, VersionCurrent: facts.True,
		EndpointsKnown: facts.True, LatestRevision: Revision, APIServers: facts.True, GuardList: facts.True,
		Budget:      facts.Budget{Present: facts.True, MinAvailable: 2, Observed: true, DisruptionsAllowed: 1},
		VotersAgree: facts.True,
	}}
	Voter(A, B, C)(&w)
	for _, edit := range edits {
		edit(&w)
	}
	return w.Snapshot
}

// NewMachine adds a Machine that has the hook and an address but no Node yet.
func NewMachine(hosts ...Host) Edit {
	return each(hosts, func(w *World, h Host) {
		w.Machines = append(w.Machines, facts.Machine{
			Name: h.Machine(), UID: "uid-" + string(h), Phase: "Provisioned",
			Addresses: []netip.Addr{h.Address()}, Hook: facts.HookPresent,
		})
	})
}

// NewNode adds a Machine and its Ready Node, on which no etcd pod runs yet.
func NewNode(hosts ...Host) Edit {
	return each(hosts, func(w *World, h Host) {
		NewMachine(h)(w)
		machine := w.Machine(h)
		machine.Phase, machine.NodeRef = "Running", h.Node()
		w.Nodes = append(w.Nodes, facts.Node{
			Name: h.Node(), Present: facts.True, ControlPlane: true, Ready: facts.True,
			Addresses: []netip.Addr{h.Address()}, PeerAddress: h.Address(),
			Etcd: facts.EtcdPod{
				Present: facts.False, ContainerRunning: facts.False, ContainerReady: facts.False, Ready: facts.False,
			},
		})
		w.NodeStatuses = append(w.NodeStatuses, facts.NodeStatus{Node: h.Node(), Installing: facts.False})
	})
}

// Waiting adds a Machine with a Node whose etcd container runs and waits to be added to the member list.
func Waiting(hosts ...Host) Edit {
	return each(hosts, func(w *World, h Host) {
		NewNode(h)(w)
		pod := &w.Node(h).Etcd
		pod.Present, pod.ContainerRunning = facts.True, facts.True
		Runs(Revision, h)(w)
		w.APIServerNodes = append(w.APIServerNodes, facts.APIServerNode{
			Node: h.Node(), Installed: true, EtcdServersKnown: facts.True, EtcdServers: slices.Clone(w.Endpoints),
		})
	})
}

// Learner adds a host whose learner has started, is healthy and in sync, and whose guard is Ready.
func Learner(hosts ...Host) Edit {
	return each(hosts, func(w *World, h Host) {
		Waiting(h)(w)
		pod := &w.Node(h).Etcd
		pod.ContainerReady, pod.Ready = facts.True, facts.True
		w.Members = append(w.Members, facts.Member{
			ID: h.ID(), Name: string(h.Node()), Started: true, Learner: true,
			PeerURLs:      []string{"https://" + netip.AddrPortFrom(h.Address(), 2380).String()},
			PeerAddresses: []netip.Addr{h.Address()},
			Health:        facts.Healthy, CannotServe: facts.False, Corrupt: facts.False, NoSpace: facts.False,
			AppliedIndex: Index, Version: "3.6.16", DatabaseBytes: 1 << 20, Fragmented: facts.False, AddressClaimed: facts.True,
		})
		w.Guards = append(w.Guards, facts.Guard{Node: h.Node(), Phase: facts.PodRunning, Ready: true})
	})
}

// Voter adds a host whose voter is healthy and known to etcd-endpoints and to every API server.
func Voter(hosts ...Host) Edit {
	return each(hosts, func(w *World, h Host) {
		Learner(h)(w)
		w.Member(h).Learner = false
		w.Endpoints = append(w.Endpoints, h.Address())
		for i := range w.APIServerNodes {
			w.APIServerNodes[i].EtcdServers = slices.Clone(w.Endpoints)
		}
	})
}

// Deleting marks Machines as deleting since Epoch.
func Deleting(hosts ...Host) Edit {
	return each(hosts, func(w *World, h Host) { DeletingSince(h, Epoch)(w) })
}

// DeletingSince marks a Machine as deleting since the given time.
func DeletingSince(h Host, since time.Time) Edit {
	return Machine(h, func(m *facts.Machine) { m.Phase, m.Deleting, m.DeletionTimestamp = "Deleting", true, since })
}

// Released marks Machines as deleting without the hook: etcd no longer holds them, or somebody stripped it.
func Released(hosts ...Host) Edit {
	return each(hosts, func(w *World, h Host) {
		Deleting(h)(w)
		w.Machine(h).Hook = facts.HookMissing
	})
}

// Unhealthy lets the probe of a member fail for the given time; nothing else shows that the member is down. If it led,
// the first healthy voter leads now.
func Unhealthy(h Host, unhealthyFor time.Duration) Edit {
	return func(w *World) {
		member := w.Member(h)
		member.Health, member.UnhealthyFor, member.AppliedIndex = facts.Unhealthy, unhealthyFor, 0
		w.elect()
	}
}

// HostDead lets a host go dark for the given time: no answer from its member, its Node NotReady, its pods not ready. What
// its kubelet last reported about containers stays.
func HostDead(h Host, unhealthyFor time.Duration) Edit {
	return func(w *World) {
		Unhealthy(h, unhealthyFor)(w)
		node := w.Node(h)
		node.Ready, node.Etcd.Ready = facts.False, facts.False
		w.Guard(h).Ready = false
	}
}

// NodeGone deletes a Node, as confirmed by a live read, with the pods and the node statuses that belong to it.
func NodeGone(h Host) Edit {
	return func(w *World) {
		*w.Node(h) = facts.Node{Name: h.Node(), Present: facts.False}
		w.Guards = slices.DeleteFunc(w.Guards, func(g facts.Guard) bool { return g.Node == h.Node() })
		w.NodeStatuses = slices.DeleteFunc(w.NodeStatuses, func(s facts.NodeStatus) bool { return s.Node == h.Node() })
		w.APIServerNodes = slices.DeleteFunc(w.APIServerNodes, func(s facts.APIServerNode) bool { return s.Node == h.Node() })
	}
}

// MachineGone deletes a Machine; its Node and its member stay.
func MachineGone(h Host) Edit {
	return func(w *World) {
		w.Machines = slices.DeleteFunc(w.Machines, func(m facts.Machine) bool { return m.Name == h.Machine() })
	}
}

// Orphaned takes Machine and Node from a member. Live reads have confirmed that for the given time.
func Orphaned(h Host, unclaimedFor time.Duration) Edit {
	return func(w *World) {
		NodeGone(h)(w)
		MachineGone(h)(w)
		member := w.Member(h)
		member.AddressClaimed, member.UnclaimedFor = facts.False, unclaimedFor
	}
}

// MemberGone takes members from the list, from etcd-endpoints and from the API servers. Their etcd containers start again
// and wait; their guards are no longer ready. If one of them led, the first healthy voter leads now.
func MemberGone(hosts ...Host) Edit {
	return each(hosts, func(w *World, h Host) {
		isIt := func(a netip.Addr) bool { return a == h.Address() }
		w.Members = slices.DeleteFunc(w.Members, func(m facts.Member) bool { return m.ID == h.ID() })
		w.Endpoints = slices.DeleteFunc(w.Endpoints, isIt)
		for i := range w.APIServerNodes {
			w.APIServerNodes[i].EtcdServers = slices.DeleteFunc(w.APIServerNodes[i].EtcdServers, isIt)
		}
		pod := &w.Node(h).Etcd
		pod.ContainerReady, pod.Ready = facts.False, facts.False
		w.Guard(h).Ready = false
		w.elect()
	})
}

// GuardGone deletes guard pods.
func GuardGone(hosts ...Host) Edit {
	return each(hosts, func(w *World, h Host) {
		w.Guards = slices.DeleteFunc(w.Guards, func(g facts.Guard) bool { return g.Node == h.Node() })
	})
}

// Cordoned cordons Nodes.
func Cordoned(hosts ...Host) Edit {
	return each(hosts, func(w *World, h Host) { w.Node(h).Cordoned = true })
}

// Desired sets the desired number of replicas; 0 is a number that was never observed.
func Desired(replicas int) Edit {
	return Facts(func(s *facts.Snapshot) {
		s.Desired = facts.Desired{Replicas: replicas, Source: facts.DesiredFromObserved}
		if replicas == 0 {
			s.Desired.Source = facts.DesiredFromNone
		}
	})
}

// NoMachineAPI takes all Machines away and records that the Machine API does not work.
func NoMachineAPI() Edit {
	return Facts(func(s *facts.Snapshot) { s.MachineAPI, s.Machines = facts.False, nil })
}

// Facts changes anything.
func Facts(change func(*facts.Snapshot)) Edit {
	return func(w *World) { change(&w.Snapshot) }
}

// Member changes the member of a host.
func Member(h Host, change func(*facts.Member)) Edit {
	return func(w *World) { change(w.Member(h)) }
}

// Machine changes the Machine of a host.
func Machine(h Host, change func(*facts.Machine)) Edit {
	return func(w *World) { change(w.Machine(h)) }
}

// Node changes the Node of a host, or the etcd pod on it.
func Node(h Host, change func(*facts.Node)) Edit {
	return func(w *World) { change(w.Node(h)) }
}

// Guard changes the guard pod of a host.
func Guard(h Host, change func(*facts.Guard)) Edit {
	return func(w *World) { change(w.Guard(h)) }
}

// Status changes the entry of a host in status.nodeStatuses of the etcd resource.
func Status(h Host, change func(*facts.NodeStatus)) Edit {
	return func(w *World) { change(w.Status(h)) }
}

// Runs lets the etcd pods of hosts be of a revision, as their node statuses say.
func Runs(revision int, hosts ...Host) Edit {
	return each(hosts, func(w *World, h Host) {
		w.Node(h).Etcd.Revision, w.Status(h).Current = revision, revision
	})
}

// APIServer changes the API server of a host.
func APIServer(h Host, change func(*facts.APIServerNode)) Edit {
	return func(w *World) { change(w.APIServer(h)) }
}

func each(hosts []Host, edit func(*World, Host)) Edit {
	return func(w *World) {
		for _, h := range hosts {
			edit(w, h)
		}
	}
}

// elect lets the first healthy voter lead if the leader is not one.
func (w *World) elect() {
	canLead := func(m facts.Member) bool { return !m.Learner && m.Health == facts.Healthy }
	if slices.ContainsFunc(w.Members, func(m facts.Member) bool { return m.ID == w.Leader && canLead(m) }) {
		return
	}
	w.Leader = 0
	if i := slices.IndexFunc(w.Members, canLead); i >= 0 {
		w.Leader = w.Members[i].ID
	}
}

// Member returns the member of a host.
func (w *World) Member(h Host) *facts.Member {
	return find(w.Members, h, func(m *facts.Member) bool { return m.ID == h.ID() })
}

// Machine returns the Machine of a host.
func (w *World) Machine(h Host) *facts.Machine {
	return find(w.Machines, h, func(m *facts.Machine) bool { return m.Name == h.Machine() })
}

// Node returns the Node of a host.
func (w *World) Node(h Host) *facts.Node {
	return find(w.Nodes, h, func(n *facts.Node) bool { return n.Name == h.Node() })
}

// Guard returns the guard pod of a host.
func (w *World) Guard(h Host) *facts.Guard {
	return find(w.Guards, h, func(g *facts.Guard) bool { return g.Node == h.Node() })
}

// Status returns the entry of a host in status.nodeStatuses of the etcd resource.
func (w *World) Status(h Host) *facts.NodeStatus {
	return find(w.NodeStatuses, h, func(s *facts.NodeStatus) bool { return s.Node == h.Node() })
}

// APIServer returns the API server of a host.
func (w *World) APIServer(h Host) *facts.APIServerNode {
	return find(w.APIServerNodes, h, func(s *facts.APIServerNode) bool { return s.Node == h.Node() })
}

func find[T any](items []T, h Host, is func(*T) bool) *T {
	for i := range items {
		if is(&items[i]) {
			return &items[i]
		}
	}
	panic(fmt.Sprintf("host %s has no %T", h, *new(T)))
}
