package facts

// SeveralMachines is the Conflict of a member or node that more than one Machine claims.
const SeveralMachines = "several Machines claim its address or its Node"

// conflict says why the name and the address of a member do not identify one host; it is empty if they do (rule R3). node is
// where the member's address leads.
func (v *View) conflict(m *Member, node NodeName) string {
	for _, other := range v.SortedMembers {
		if other.ID != m.ID && other.Name != "" && other.Name == m.Name {
			return "members " + min(m.ID, other.ID).String() + " and " + max(m.ID, other.ID).String() + " have the same name"
		}
	}
	// A replacement may get the address of a lost host, whose Node keeps listing it.
	var first *Node
	for _, n := range v.SortedNodes {
		if n.Lost() || !Share(n.Addresses, m.PeerAddresses) || first != nil && first.Name == n.Name {
			continue
		}
		if first != nil {
			return "its address is listed by both " + v.describe(first.Name) + " and " + v.describe(n.Name)
		}
		first = n
	}
	at, named, taken := v.Node(node), v.Node(NodeName(m.Name)), v.namesAnother(node, m)
	if m.Name == "" || string(node) == m.Name || at == nil || !taken && !Share(at.Addresses, m.PeerAddresses) {
		return ""
	}
	// The address has moved to another host, as a virtual IP does, or a stale Node lists it too. It is certain only that a
	// Ready Node has taken over the address of one that is lost or gone.
	replaced := named == nil || named.Present.Fails() || named.Lost() && at.Ready.Holds() && Share(named.Addresses, m.PeerAddresses)
	if replaced && !taken {
		return ""
	}
	why := "its name points to " + v.describe(NodeName(m.Name)) + ", but its address to " + v.describe(node)
	if taken {
		why += ", which has a member of its own"
	}
	return why
}

// describe names a node, with its Machine if it has exactly one.
func (v *View) describe(node NodeName) string {
	if machine, matches := v.machineWhere(func(c *Machine) bool { return c.NodeRef == node }); matches == 1 {
		return "node " + string(node) + " (Machine " + string(machine.Name) + ")"
	}
	return "node " + string(node)
}
