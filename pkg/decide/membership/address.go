package membership

import (
	"net/netip"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// considerAddresses updates the peer URL of each voter whose host has a new address (rule R5.5). That changes no vote,
// so it needs no healthy member: the member list has proved that there is quorum.
func (p *draft) considerAddresses() {
	for _, m := range p.SortedMembers {
		to := p.newAddress(m)
		if !to.IsValid() {
			// Nothing else would report a node that has another member's address.
			if node := movedNode(p.View, m); node != nil && !m.IsHealthy() && p.hasMemberAddress(node) {
				p.warn(targetOf(m), addressChanged(m))
			}
			continue
		}
		if m.Learner {
			// etcd before 3.6.12 would list it as a voter. considerRemovals removes it, and its host joins again.
			continue
		}
		t, url := targetOf(m), facts.PeerURL(to)
		if holder := p.memberWithAddress(to, m); holder != nil {
			// The removal of a learner needs a healthy quorum, which may need this voter.
			if !p.waitsInCircle(m) && !p.isMovedLearner(holder) {
				p.refuse(UpdatePeerURL, t, reason.Finding{Reason: reason.PeerURLInUse, Subject: m.Name, Other: holder.Label()})
				continue
			}
			url = facts.ProvisionalPeerURL(to)
		}
		p.allow(candidate{Action: UpdatePeerURL, Target: t, peerURL: url,
			Finding: reason.Finding{Reason: reason.UpdatingPeerURL, Subject: m.Name, Other: url}})
	}
}

// movedNode returns the Ready Node with the member's name, if none of its addresses is in the member's peer URLs.
func movedNode(v *facts.View, m *facts.HostedMember) *facts.Node {
	node := v.Node(facts.NodeName(m.Name))
	if node == nil || !node.Present.Holds() || !node.Ready.Holds() || node.AddressUnreadable || len(node.Addresses) == 0 ||
		len(m.PeerAddresses) == 0 || facts.Share(node.Addresses, m.PeerAddresses) {
		return nil
	}
	return node
}

// RestartWaits reports whether a voter that still serves at its old address must not be restarted yet (rule R5.5).
//
// Deprecated: rollout.Decision.Restart says which member restarts, and has the gate's Permit.
func RestartWaits(v *facts.View, node facts.NodeName) bool {
	ahead := false
	for _, m := range v.SortedMembers {
		if m.Learner || !m.IsHealthy() || movedNode(v, m) == nil {
			continue
		}
		if m.Name == string(node) {
			permit, _ := gate.AskNode(v, gate.NewAddress, node)
			return ahead || !permit.Granted()
		}
		ahead = true
	}
	return false
}

// newAddress returns the address that a member's peer URL must get; it is invalid if there is none. A name proves
// nothing, because another host may have taken it. The member itself must answer on that Node, or else be down while
// the Node's host reports that it has the member's data.
func (p *draft) newAddress(m *facts.HostedMember) netip.Addr {
	if len(m.PeerAddresses) == 1 && slices.Contains(m.PeerURLs, facts.ProvisionalPeerURL(m.PeerAddresses[0])) &&
		p.memberWithAddress(m.PeerAddresses[0], m) == nil {
		return m.PeerAddresses[0]
	}
	switch node := movedNode(p.View, m); {
	case node == nil:
	case m.Health == facts.Healthy && slices.Contains(node.Addresses, m.MovedTo),
		m.Health == facts.Unhealthy && node.Etcd.DataOf == m.ID:
		return node.PeerAddress
	}
	return netip.Addr{}
}

// memberWithAddress returns a member other than m that has an address in its peer URLs, or nil.
func (p *draft) memberWithAddress(address netip.Addr, m *facts.HostedMember) *facts.HostedMember {
	return facts.First(p.SortedMembers, func(other *facts.HostedMember) bool {
		return other != m && slices.Contains(other.PeerAddresses, address)
	})
}

// waitsInCircle reports whether members wait for each other's addresses, as after a swap, so that none can go first.
func (p *draft) waitsInCircle(m *facts.HostedMember) bool {
	next := m
	for range p.SortedMembers {
		if next = p.memberWithAddress(p.newAddress(next), next); next == nil || next == m {
			break
		}
	}
	return next == m
}

func (p *draft) isMovedLearner(m *facts.HostedMember) bool {
	return m.Learner && p.newAddress(m).IsValid()
}

// hasAddressChange reports whether the member with a name can be updated now, or removed for its new address.
func (p *draft) hasAddressChange(name string) bool {
	return slices.ContainsFunc(p.allowed, func(c candidate) bool {
		return c.Name == name && (c.Action == UpdatePeerURL || c.Reason == reason.RemovingMovedLearner)
	})
}

func addressChanged(m *facts.HostedMember) reason.Finding {
	return reason.Finding{Reason: reason.MemberAddressChanged, Subject: m.Name, Other: m.Name}
}

// warnOfStaleEndpoints says why there is no member list, if so many Nodes have left the addresses in the etcd-endpoints
// ConfigMap that the others are no quorum. Only a Node that has run etcd counts: a new one was never listed there.
func (p *draft) warnOfStaleEndpoints() {
	var moved []string
	for _, node := range p.SortedNodes {
		ran := slices.ContainsFunc(p.NodeStatuses, func(s facts.NodeStatus) bool { return s.Node == node.Name && s.Current > 0 })
		joins := node.Etcd.Cause == facts.HostWaitsForQuorum || node.Etcd.Cause == facts.HostWaitsToBeAdded
		if ran && !joins && node.Ready.Holds() && len(node.Addresses) > 0 && !facts.Share(node.Addresses, p.Endpoints) {
			moved = append(moved, string(node.Name))
		}
	}
	kept := facts.Count(p.Endpoints, func(address netip.Addr) bool {
		return slices.ContainsFunc(p.SortedNodes, func(n *facts.Node) bool { return slices.Contains(n.Addresses, address) })
	})
	if p.MemberList.Holds() || !p.NodeList.Holds() || kept >= facts.Quorum(len(p.Endpoints)) ||
		kept+len(moved) != len(p.Endpoints) {
		return
	}
	for _, name := range moved {
		p.warn(Target{Node: facts.NodeName(name)}, reason.Finding{Reason: reason.MemberAddressChanged, Subject: name, Other: name})
	}
}
