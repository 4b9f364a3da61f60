package facts

// VoterOn reports whether a node hosts a voter, and which. That is known only from a member list that was read, with
// every voter's node known (invariant I4).
func (v *View) VoterOn(name NodeName) (Fact, *HostedMember) { return v.memberOn(name, false) }

// MemberOn is VoterOn for voters and learners.
func (v *View) MemberOn(name NodeName) (Fact, *HostedMember) { return v.memberOn(name, true) }

func (v *View) memberOn(name NodeName, learners bool) (Fact, *HostedMember) {
	if !v.MemberList.Holds() || v.Contradiction != "" {
		return Unknown, nil
	}
	hosts := False
	for _, m := range v.SortedMembers {
		switch {
		case m.Learner && !learners:
		case m.NodeName == name:
			return True, m
		case m.Name == BootstrapMember && runsElsewhere(m, v.Node(name)):
			// Whether a Machine has its address may become known only after the first node has an etcd pod.
		case m.NodeName == "" && (m.State != OwnerNone || !m.AddressClaimed.Fails()):
			hosts = Unknown
		}
	}
	return hosts, nil
}

// runsElsewhere reports whether a node is known to have none of a member's addresses.
func runsElsewhere(m *HostedMember, node *Node) bool {
	return len(m.PeerAddresses) > 0 && node != nil && node.Present.Holds() && len(node.Addresses) > 0 &&
		!node.AddressUnreadable && !Share(node.Addresses, m.PeerAddresses)
}

// IsReady reports whether a Node is known to exist and to have a working kubelet. n is nil if nothing is known of it.
func (n *Node) IsReady() bool { return n != nil && n.Present.Holds() && n.Ready.Holds() }

// KeysWithheld reports whether a Node gets no keys in spite of its label (rule R14.10). n is nil if nothing is known of it.
func (n *Node) KeysWithheld() bool { return n != nil && (n.Unconfirmed || n.WorkerMachine != "") }

// IsDown reports whether a member is down for certain. A probe that failed alone may be the operator's own trouble.
func (m *HostedMember) IsDown() bool { return m.Health == Unhealthy && m.DownBesidesProbe(m.Node) }

// HasLostData reports whether the member stays, and its host says that its data is lost or damaged (rule R17.4). The
// node must be Ready, since the last report of a silent kubelet may be stale.
func (m *HostedMember) HasLostData() bool {
	return !m.IsHealthy() && !m.Leaves() && m.Node.IsReady() && m.Node.Etcd.LostData == m.ID
}

// IsOrphan reports whether no Machine, and no Node of any label, has the member's name or one of its addresses, as live
// reads confirmed (rule R6.4).
func (v *View) IsOrphan(m *HostedMember) bool {
	if m.State != OwnerNone || !m.AddressClaimed.Fails() {
		return false
	}
	for _, node := range v.SortedNodes {
		if node.Present.Holds() && Share(node.Addresses, m.PeerAddresses) {
			return false
		}
	}
	if m.Learner || m.Name == "" {
		return true
	}
	named := v.Node(NodeName(m.Name))
	return named != nil && named.Present.Fails()
}

// StatusOf returns the node status of a node, or nil if it has none.
func (s *Snapshot) StatusOf(name NodeName) *NodeStatus {
	return Find(s.NodeStatuses, func(status NodeStatus) bool { return status.Node == name })
}

// MayBeInstalling reports whether a node may be on its way to another revision: its status does not say otherwise.
func (s *Snapshot) MayBeInstalling(name NodeName) bool {
	status := s.StatusOf(name)
	return status == nil || status.InFlight()
}
