package facts

import (
	"cmp"
	"encoding/binary"
	"hash/fnv"
	"net/netip"
	"slices"
)

// View is a Snapshot in canonical order together with what follows from it: who owns which member, and the counts that
// quorum arithmetic needs. A decision reads nothing but its View, so the order of the Snapshot's slices cannot reach it
// (invariant I7).
type View struct {
	*Snapshot
	// SortedMembers are ordered by name, then id; SortedMachines and SortedNodes by name; SortedGuards by
	// node, and of several on one node those that stay and are Ready come first.
	SortedMembers  []*HostedMember
	SortedMachines []*Machine
	SortedNodes    []*Node
	SortedGuards   []*Guard
	// DoubtedNodeRefs are the Machines whose nodeRef is doubted, in their order: another Machine names the same Node.
	DoubtedNodeRefs []*Machine
	// Contradiction names an object that is listed twice; empty when there is none. A Snapshot that contradicts itself
	// proves nothing (invariant I4).
	Contradiction string
	// Voters counts started and unstarted non-learner members; HealthyVoters those of them that are healthy.
	Voters, HealthyVoters int
	// Learners and Unstarted count members; an unstarted learner is in both.
	Learners, Unstarted int
}

// HostedMember is a member together with where it lives and what it is to the others.
type HostedMember struct {
	*Member
	Owner
	Role Role
}

// NewView sorts s and derives owners and counts, so that no order of the facts is left (invariant I7). It keeps s and
// never changes it.
func NewView(s *Snapshot) *View {
	v := &View{Snapshot: s}
	members := sorted(s.Members, func(a, b *Member) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	hosted := make([]HostedMember, len(members))
	v.SortedMembers = make([]*HostedMember, len(members))
	for i, m := range members {
		hosted[i].Member, hosted[i].Role = m, s.roleOf(m)
		v.SortedMembers[i] = &hosted[i]
	}
	v.SortedMachines = sorted(s.Machines, func(a, b *Machine) int { return cmp.Compare(a.Name, b.Name) })
	v.SortedNodes = sorted(s.Nodes, func(a, b *Node) int { return cmp.Compare(a.Name, b.Name) })
	v.SortedGuards = sorted(s.Guards, func(a, b *Guard) int {
		return cmp.Or(cmp.Compare(a.Node, b.Node), cmp.Compare(rank(a.Deleting), rank(b.Deleting)),
			cmp.Compare(rank(!a.Ready), rank(!b.Ready)), cmp.Compare(a.Phase, b.Phase), cmp.Compare(rank(a.Outdated), rank(b.Outdated)))
	})
	v.Contradiction = v.findContradiction()
	v.doubtNodeRefs()
	for _, m := range v.SortedMembers {
		if m.Learner {
			v.Learners++
		} else {
			v.Voters++
			if m.IsHealthy() {
				v.HealthyVoters++
			}
		}
		if !m.Started {
			v.Unstarted++
		}
	}
	for _, m := range v.SortedMembers {
		m.Owner = v.resolveOwner(m.Member)
	}
	return v
}

func sorted[T any](items []T, compare func(a, b *T) int) []*T {
	pointers := make([]*T, len(items))
	for i := range items {
		pointers[i] = &items[i]
	}
	slices.SortFunc(pointers, compare)
	return pointers
}

// rank puts what holds after what does not.
func rank(fact bool) int {
	if fact {
		return 1
	}
	return 0
}

func (v *View) findContradiction() string {
	for i, m := range v.SortedMembers {
		for _, other := range v.SortedMembers[:i] {
			if m.ID == other.ID {
				return "member " + m.ID.String()
			}
		}
	}
	for i := 1; i < len(v.SortedMachines); i++ {
		if v.SortedMachines[i].Name == v.SortedMachines[i-1].Name {
			return "machine " + string(v.SortedMachines[i].Name)
		}
	}
	for i := 1; i < len(v.SortedNodes); i++ {
		if v.SortedNodes[i].Name == v.SortedNodes[i-1].Name {
			return "node " + string(v.SortedNodes[i].Name)
		}
	}
	return ""
}

// Quorum returns how many votes a cluster of n voters needs (rules R6, R7.2, R8).
func Quorum(n int) int { return n/2 + 1 }

// Node returns the entry for a Node name, or nil when the Snapshot has none: then nothing is known of it.
func (v *View) Node(name NodeName) *Node {
	i, found := slices.BinarySearchFunc(v.SortedNodes, name, func(n *Node, name NodeName) int { return cmp.Compare(n.Name, name) })
	if !found {
		return nil
	}
	return v.SortedNodes[i]
}

// Member returns the member with an id, or nil when there is none.
func (v *View) Member(id MemberID) *HostedMember {
	return First(v.SortedMembers, func(m *HostedMember) bool { return m.ID == id })
}

// EndpointsNameVoters reports whether ConfigMap etcd-endpoints names exactly the present voters, but one: 0 for all of them
// (rules R6.2, R13.9). It never lists the bootstrap member.
func (v *View) EndpointsNameVoters(but MemberID) Fact {
	if v.EndpointsKnown == Unknown || !v.MemberList.Holds() {
		return Unknown
	}
	same, voters := v.EndpointsKnown.Holds(), 0
	for _, m := range v.SortedMembers {
		if m.Learner || m.ID == but || m.Name == BootstrapMember {
			continue
		}
		voters++
		same = same && len(m.PeerAddresses) > 0 && slices.Contains(v.Endpoints, m.PeerAddresses[0])
	}
	return Known(same && len(v.Endpoints) == voters)
}

// BudgetClosed reports whether the disruption controller has seen a budget that no drain can pass (rule R8.2).
func (v *View) BudgetClosed() bool {
	return v.Budget.Present.Holds() && v.Budget.Observed && v.Budget.DisruptionsAllowed == 0 && v.Budget.MinAvailable > len(v.Guards)
}

// MemberDigest identifies the member set that was judged: ids, names, peer URLs and listed roles, in canonical order. A writer
// compares it right before it writes (invariant I6). FNV-1a, 64 bits: it detects change, it does not resist forgery.
func (s *Snapshot) MemberDigest() uint64 {
	members := sorted(s.Members, func(a, b *Member) int { return cmp.Compare(a.ID, b.ID) })
	h := fnv.New64a()
	var buf []byte
	for _, m := range members {
		buf = binary.BigEndian.AppendUint64(buf[:0], uint64(m.ID))
		buf = append(append(buf, m.Name...), 0)
		for _, u := range m.PeerURLs {
			buf = append(append(buf, u...), 0)
		}
		buf = append(buf, flag(m.Learner && !m.FalseVoter), flag(m.Started))
		_, _ = h.Write(buf)
	}
	return h.Sum64()
}

func flag(b bool) byte {
	if b {
		return 1
	}
	return 0
}

// Share reports whether two address lists have an address in common.
func Share(a, b []netip.Addr) bool {
	return slices.ContainsFunc(a, func(x netip.Addr) bool { return slices.Contains(b, x) })
}
