package model

import (
	"net/netip"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const clusterID = 0xc1

// Applied indexes: a learner that catches up is further behind than any rule allows until it has caught up.
const (
	farIndex  = 20000
	nearIndex = 100
)

var (
	machineNames [maxSlots]facts.MachineName
	nodeNames    [maxSlots]facts.NodeName
	zones        [maxSlots]string
	addresses    [maxSlots][]netip.Addr
	peerURLs     [maxSlots][]string
	newAddresses [maxSlots][]netip.Addr
	newPeerURLs  [maxSlots][]string
	garbageURLs  = []string{"https://"}
	otherAddress = []netip.Addr{netip.AddrFrom4([4]byte{192, 0, 2, 200})}
	otherHooks   = []facts.OtherHook{{Point: "preDrain", Name: "Backup", Owner: "backup-controller"}}
	durations    = [...]time.Duration{justNow: time.Second, halfMinute: 30 * time.Second, fiveMinutes: 5 * time.Minute, tenMinutes: 10 * time.Minute}
	epoch        = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
)

func init() {
	for i := range maxSlots {
		letter := string(rune('a' + i))
		machineNames[i] = facts.MachineName("machine-" + letter)
		nodeNames[i] = facts.NodeName("node-" + letter)
		zones[i] = "zone-" + string(rune('1'+i%3))
		address := netip.AddrFrom4([4]byte{192, 0, 2, byte(10 + i)})
		addresses[i] = []netip.Addr{address}
		peerURLs[i] = []string{"https://" + address.String() + ":2380"}
		for set := range addressLists {
			if set&(1<<i) != 0 {
				addressLists[set] = append(addressLists[set], address)
			}
		}
		address = netip.AddrFrom4([4]byte{192, 0, 2, byte(110 + i)})
		newAddresses[i], newPeerURLs[i] = []netip.Addr{address}, []string{"https://" + address.String() + ":2380"}
	}
}

// letter names a slot in a trace.
func letter(i int) string { return string(rune('A' + i)) }

func memberID(i int) facts.MemberID { return facts.MemberID(0xa0 + i) }

func slotOfMember(id facts.MemberID) int { return int(id) - 0xa0 }

func slotOfNode(name facts.NodeName) int { return int(name[len(name)-1] - 'a') }

func slotOfMachine(name facts.MachineName) int { return int(name[len(name)-1] - 'a') }

// scene is room for one Snapshot, used again for each state.
type scene struct {
	members    [maxSlots]facts.Member
	machines   [maxSlots]facts.Machine
	nodes      [maxSlots]facts.Node
	statuses   [maxSlots]facts.NodeStatus
	guards     [maxSlots]facts.Guard
	endpoints  [maxSlots]netip.Addr
	apiServers [maxSlots]facts.APIServerNode
	apiTarget  facts.APIServerNode
	apiPods    [maxSlots]facts.APIServerPod
	links      []facts.Link
	calls      []facts.OpenCall
	snap       facts.Snapshot
}

// draw writes what the operator sees of a state. The Snapshot is valid until the next call.
func (sc *scene) draw(w *world, s *state, t *truth) *facts.Snapshot {
	sc.snap = facts.Snapshot{
		ClusterID: clusterID, MemberList: facts.Known(t.listReadable),
		MachineAPI: facts.Known(w.machineAPI), MachineList: facts.True, NodeList: facts.True,
		Desired: facts.Desired{Replicas: w.configured(s), Source: facts.DesiredFromObserved}, Grown: s.grown, Topology: w.topology,
		BootstrapComplete: facts.True, VersionCurrent: facts.True, ExternalEtcd: facts.False,
		UnsafeNonHA: w.unsafe, EndpointsKnown: facts.True, LatestRevision: 2, APIServers: facts.Known(w.apiServers), GuardList: facts.True,
		VotersAgree: facts.True, MayDefragment: facts.True,
		Budget: facts.Budget{Present: facts.Known(s.budget), MinAvailable: int(s.minAvailable), Observed: s.observed, DisruptionsAllowed: int(s.allowed)},
	}
	members, machines, nodes := sc.members[:0], sc.machines[:0], sc.nodes[:0]
	statuses, guards, endpoints := sc.statuses[:0], sc.guards[:0], sc.endpoints[:0]
	for i := range w.slots {
		c := &s.slots[i]
		if c.member != noMember && t.listReadable {
			members = append(members, sc.member(w, s, t, i))
			if i == t.leader {
				sc.snap.Leader = memberID(i)
			}
		}
		if c.machine != noMachine {
			machines = append(machines, machineOf(s, i))
		}
		if c.node || c.member != noMember || c.linked {
			nodes = append(nodes, nodeOf(s, i))
			nodes[len(nodes)-1].Arbiter = w.topology == facts.HighlyAvailableArbiter && i == w.voters-1
		}
		if c.node {
			status := facts.NodeStatus{Node: nodeNames[i], Current: int(c.current), Installing: facts.Known(c.installer != noInstaller)}
			if !c.unreported {
				status.Target = int(c.target)
			}
			statuses = append(statuses, status)
		}
		if c.guard != noGuard {
			guards = append(guards, guardOf(s, i))
		}
		if s.endpoints&bit(i) != 0 {
			endpoints = append(endpoints, addresses[i][0])
		}
	}
	sc.snap.Members, sc.snap.Machines, sc.snap.Nodes = members, machines, nodes
	sc.snap.NodeStatuses, sc.snap.Guards, sc.snap.Endpoints = statuses, guards, endpoints
	if i := s.holdsLock(); i >= 0 {
		sc.snap.Defragmenting = memberID(i)
	}
	if w.apiServers {
		sc.drawAPIServers(w, s)
	}
	if w.hasLinks() {
		sc.drawLinks(w, s)
	}
	sc.drawCalls(w, s)
	sc.drawAddresses(w, s, t)
	sc.drawHold(w, s)
	sc.blind(s)
	if sc.snap.Desired.Replicas == 1 {
		sc.snap.Desired, sc.snap.Grown = facts.NewView(&sc.snap).Size()
	}
	return &sc.snap
}

func (sc *scene) member(w *world, s *state, t *truth, i int) facts.Member {
	c := &s.slots[i]
	m := facts.Member{
		ID: memberID(i), PeerURLs: peerURLs[s.addressOf(i)], PeerAddresses: addresses[s.addressOf(i)],
		Started: c.started(), Learner: c.member != voter, Corrupt: facts.False, NoSpace: facts.False,
		FalseVoter: c.member == falseVoter, AddressClaimed: facts.Known(w.claimed(s, i)),
	}
	if m.AddressClaimed == facts.False {
		m.UnclaimedFor = durations[c.down]
	}
	if m.Learner && c.member != caughtUpLearner && c.node && !c.ready {
		m.StalledFor = durations[fiveMinutes]
	}
	if !c.started() {
		return m
	}
	m.Name, m.Weakness = string(nodeNames[i]), w.weakness(s, t, i)
	answers := t.seen&bit(i) != 0
	if m.Learner {
		answers = c.serving() && c.cut == notCut && !c.lostToPeers()
	}
	switch {
	case answers:
		m.Health, m.CannotServe, m.AppliedIndex = facts.Healthy, facts.False, farIndex
		m.Fragmented = facts.Known(c.database != dense)
		if c.member == laggingLearner {
			m.AppliedIndex = nearIndex
		}
	case t.answered:
		m.Health, m.UnhealthyFor = facts.Unhealthy, durations[c.down]
		if c.serving() && c.cut != cutFromOperator && t.connected&bit(i) == 0 {
			// It answers that it cannot serve a linearizable read without its peers.
			m.CannotServe = facts.True
		}
	}
	return m
}

func machineOf(s *state, i int) facts.Machine {
	c := &s.slots[i]
	m := facts.Machine{
		Name: machineNames[i], UID: string(machineNames[i]), Phase: "Provisioning", Deleting: c.machine == deleting,
		Hook: facts.Hook(c.hook), ExcludedFromDrain: c.excluded, Zone: zones[i], HookBackOff: c.backOff,
		ClusterAPI: c.api == clusterAPIRules, Migrating: c.migrates(),
	}
	if c.machineHasAddress() {
		m.Addresses = addresses[s.addressOf(i)]
	}
	if c.linked {
		m.NodeRef, m.Phase = nodeNames[i], "Running"
	}
	if m.Deleting {
		m.Phase = "Deleting"
		m.DeletionTimestamp = epoch.Add(time.Duration(c.deleted) * time.Minute)
	}
	if m.Failed = c.failed; c.failed && !m.Deleting {
		m.Phase = "Failed"
	}
	if c.heldBy {
		m.OtherHooks = otherHooks
	}
	return m
}

func nodeOf(s *state, i int) facts.Node {
	c := &s.slots[i]
	n := facts.Node{Name: nodeNames[i], Present: facts.Known(c.node)}
	if !c.node {
		return n
	}
	n.ControlPlane, n.Ready, n.Cordoned = true, facts.Known(c.ready), c.cordoned()
	n.Addresses = addresses[s.addressOf(i)]
	n.PeerAddress = n.Addresses[0]
	n.Etcd.Present = facts.Known(c.etcd != noProcess)
	if c.etcd != noProcess {
		// Without a working kubelet the containers look as they did when it last reported.
		n.Etcd.ContainerRunning = facts.Known(c.etcd == running || c.etcd == broken || !c.kubeletWorks())
		n.Etcd.ContainerReady = facts.Known(c.podReady)
		n.Etcd.Ready = facts.Known(c.podReady)
		n.Etcd.Revision = int(c.current)
		if c.landed {
			n.Etcd.Revision = int(c.target)
		}
		if c.cut == withoutData && c.started() {
			n.Etcd.ContainerRunning, n.Etcd.LostData = facts.False, memberID(i)
		}
	} else {
		n.Etcd.ContainerRunning, n.Etcd.ContainerReady, n.Etcd.Ready = facts.False, facts.False, facts.False
	}
	return n
}

func guardOf(s *state, i int) facts.Guard {
	c := &s.slots[i]
	g := facts.Guard{Node: nodeNames[i], Phase: facts.PodRunning, Ready: c.guardReady, Deleting: c.guardDeleting, Outdated: c.guardOld}
	switch c.guard {
	case guardPending:
		g.Phase = facts.PodPending
	case guardFinished:
		g.Phase = "Failed"
	}
	return g
}

// blind takes away what cannot be read at the moment.
func (sc *scene) blind(s *state) {
	snap := &sc.snap
	switch s.blind {
	case blindToMachineAPI:
		snap.MachineAPI = facts.Unknown
	case blindToMachines:
		snap.MachineList, snap.Machines = facts.Unknown, nil
	case blindToNodes:
		snap.NodeList, snap.Nodes = facts.Unknown, nil
	case blindToMembers:
		snap.MemberList, snap.Members = facts.Unknown, nil
	case blindToTopology:
		snap.Topology = facts.TopologyUnknown
	case blindToVersion:
		snap.VersionCurrent = facts.False
	case blindToBootstrap:
		snap.BootstrapComplete = facts.False
	case blindToDesired:
		snap.Desired = facts.Desired{}
	case blindToEndpoints:
		snap.EndpointsKnown, snap.Endpoints = facts.Unknown, nil
	case blindToRevision:
		snap.LatestRevision = 0
	case blindToAPIServers:
		snap.APIServers, snap.APIServerNodes = facts.Unknown, nil
	case blindToGuards:
		snap.GuardList, snap.Guards = facts.Unknown, nil
		for i := range snap.NodeStatuses {
			snap.NodeStatuses[i].Installing = facts.Unknown
		}
	case blindToBudget:
		snap.Budget = facts.Budget{}
	case blindToExternalEtcd:
		snap.ExternalEtcd = facts.Unknown
	case blindToPeerURL:
		if len(snap.Members) > 0 {
			snap.Members[0].PeerURLs, snap.Members[0].PeerAddresses = garbageURLs, nil
		}
	case blindToAddress:
		if len(snap.Members) > 0 {
			sc.moveAddress(slotOfMember(snap.Members[0].ID), otherAddress)
		}
	case blindToLinks:
		snap.Links = nil
	case blindToCalls:
		snap.OpenCalls, snap.OpenCallsUnknown = nil, true
	case blindToVotes:
		for i := range snap.Members {
			if m := &snap.Members[i]; !m.Learner || m.FalseVoter {
				m.Learner, m.FalseVoter, m.VoteUnconfirmed = false, false, true
			}
		}
	case blindToData:
		snap.VotersAgree = facts.Unknown
	case blindToAlarms:
		for i := range snap.Members {
			snap.Members[i].Corrupt, snap.Members[i].NoSpace = facts.Unknown, facts.Unknown
		}
	}
}

// moveAddress gives the host of a member another address than the one it joined with.
func (sc *scene) moveAddress(i int, to []netip.Addr) {
	for j := range sc.snap.Nodes {
		if n := &sc.snap.Nodes[j]; n.Name == nodeNames[i] && n.Present.Holds() {
			n.Addresses, n.PeerAddress = to, to[0]
		}
	}
	for j := range sc.snap.Machines {
		if m := &sc.snap.Machines[j]; m.Name == machineNames[i] {
			m.Addresses = to
		}
	}
}
