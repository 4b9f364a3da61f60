package facts

import "slices"

// OwnerState says how well a member's owner is known.
type OwnerState uint8

// The values of OwnerState.
const (
	// OwnerUnknown: a list that could name the owner was not read, or the member's peer URLs could not be read.
	OwnerUnknown OwnerState = iota
	// OwnerNone: no Machine in the Snapshot claims the member.
	OwnerNone
	// OwnerFound: exactly one Machine does, or the tie was broken by rule R3.
	OwnerFound
	// OwnerAmbiguous: several Machines do and rule R3 does not break the tie, or name and address do not identify one host.
	OwnerAmbiguous
)

// Owner is what rule R3 says about one member.
type Owner struct {
	State OwnerState
	// Machine is the owner when State is OwnerFound, else nil.
	Machine *Machine
	// NodeName is the member's Node (see nodeNameOf); empty when none is known or several are possible.
	NodeName NodeName
	// Node is the Snapshot's entry for NodeName; nil when there is none.
	Node *Node
	// Conflict says what is ambiguous, for reports; it is empty unless State is OwnerAmbiguous.
	Conflict string
}

// NodeGone reports whether the member's node is known by name and known not to exist.
func (o Owner) NodeGone() bool { return o.Node != nil && o.Node.Present.Fails() }

// NodePresent reports whether the member's node is known to exist.
func (o Owner) NodePresent() bool { return o.Node != nil && o.Node.Present.Holds() }

// Resolved reports whether it is known which Machine owns the member, or that none does.
func (o Owner) Resolved() bool { return o.State == OwnerFound || o.State == OwnerNone }

// Leaves reports whether the Machine that owns the member is being deleted.
func (o Owner) Leaves() bool { return o.Machine != nil && o.Machine.Deleting }

// LostForGood reports whether a host will not come back: its Node is not Ready or gone, and its Machine is being deleted
// (rule R6.8). Either is nil when it is not known.
func LostForGood(machine *Machine, node *Node) bool {
	return machine != nil && machine.Deleting && node.Lost()
}

// Lost reports whether a Node is known to be not Ready or gone. That may pass: see LostForGood.
func (n *Node) Lost() bool {
	return n != nil && (n.Present.Fails() || n.Present.Holds() && n.Ready.Fails())
}

// resolveOwner applies rule R3. With a Machine API that is known not to be functional it uses Nodes alone
// (rule R2.3).
func (v *View) resolveOwner(m *Member) Owner {
	if len(m.PeerAddresses) == 0 || !v.NodeList.Holds() {
		return Owner{State: OwnerUnknown}
	}
	if v.MachineAPI.Fails() {
		return v.withNode(m, Owner{State: OwnerNone})
	}
	if !v.MachineAPI.Holds() || !v.MachineList.Holds() {
		return Owner{State: OwnerUnknown}
	}
	var buffer [maxClaimsWithoutHeap]*Machine
	claims := v.claims(m, buffer[:0])
	switch machine := v.breakTie(m, claims); {
	case machine != nil:
		return v.withNode(m, Owner{State: OwnerFound, Machine: machine})
	case len(claims) == 0:
		return v.withNode(m, Owner{State: OwnerNone})
	default:
		return Owner{State: OwnerAmbiguous, Conflict: SeveralMachines}
	}
}

const maxClaimsWithoutHeap = 4

// claims returns the Machines that could own m. A name counts as a claim if no Machine claims by address. It also counts for a
// Machine whose addresses are gone, or may be outdated and have no Node to correct them: only its nodeRef still shows which
// member it had. An address that has moved to the Node of another member is left for conflict to report.
func (v *View) claims(m *Member, into []*Machine) []*Machine {
	for _, machine := range v.SortedMachines {
		if v.claimsByAddress(machine, m) {
			into = append(into, machine)
		}
	}
	byAddress := len(into)
	if m.Name == "" {
		return into
	}
	moved := slices.ContainsFunc(into, func(c *Machine) bool {
		node := v.nodeOf(c)
		return node != nil && (node.AddressUnreadable || Share(node.Addresses, m.PeerAddresses)) && v.namesAnother(node.Name, m)
	})
	for _, machine := range v.SortedMachines {
		named := string(machine.NodeRef) == m.Name && !slices.Contains(into, machine)
		if named && (byAddress == 0 || !v.HasAddress(machine) || v.nodeOf(machine) == nil && !moved) {
			into = append(into, machine)
		}
	}
	return into
}

// namesAnother reports whether another member than m has the name of a node.
func (v *View) namesAnother(node NodeName, m *Member) bool {
	return node != "" && slices.ContainsFunc(v.SortedMembers, func(o *HostedMember) bool { return o.ID != m.ID && o.Name == string(node) })
}

func (v *View) claimsByAddress(machine *Machine, m *Member) bool {
	if Share(machine.Addresses, m.PeerAddresses) {
		return true
	}
	node := v.nodeOf(machine)
	return node != nil && Share(node.Addresses, m.PeerAddresses)
}

// nodeOf returns the Node that a Machine's nodeRef names, if it exists.
func (v *View) nodeOf(machine *Machine) *Node {
	if machine.NodeRef == "" {
		return nil
	}
	node := v.Node(machine.NodeRef)
	if node == nil || !node.Present.Holds() {
		return nil
	}
	return node
}

// HasAddress reports whether any address of the Machine is known, its own or its Node's.
func (v *View) HasAddress(machine *Machine) bool {
	if len(machine.Addresses) > 0 {
		return true
	}
	node := v.nodeOf(machine)
	return node != nil && len(node.Addresses) > 0
}

// breakTie picks the owner among several claims as rule R3 says, or returns nil.
func (v *View) breakTie(m *Member, claims []*Machine) *Machine {
	if len(v.DoubtedNodeRefs) > 0 {
		claims = v.withoutDoubted(claims, m)
	}
	if len(claims) == 1 {
		return claims[0]
	}
	for _, c := range claims {
		if v.byNodeAlone(c, m) {
			return nil
		}
	}
	if m.Name != "" {
		if machine := Only(claims, func(c *Machine) bool { return string(c.NodeRef) == m.Name }); machine != nil {
			return machine
		}
	}
	switch {
	case m.IsHealthy():
		return Only(claims, func(c *Machine) bool { return !c.Deleting && c.NodeRef != "" })
	case m.Health == Unhealthy && !m.Learner:
		return Only(claims, func(c *Machine) bool { return c.Deleting })
	}
	return nil
}

func (v *View) withNode(m *Member, o Owner) Owner {
	o.NodeName = v.nodeNameOf(m, o.Machine)
	if conflict := v.conflict(m, o.NodeName); conflict != "" {
		return Owner{State: OwnerAmbiguous, Conflict: conflict}
	}
	if o.NodeName != "" {
		o.Node = v.Node(o.NodeName)
	}
	return o
}

// nodeNameOf returns the Node of a member (rule R3): the one that nodeRef names, if it has the member's name or address;
// else the one that has the address. If neither is visible, nodeRef or the name decides. nodeRef decides only if no other Node
// could have the address unseen (invariant I4).
func (v *View) nodeNameOf(m *Member, machine *Machine) NodeName {
	ref := NodeName("")
	if machine != nil && !v.doubted(machine) {
		ref = machine.NodeRef
	}
	if ref != "" && string(ref) == m.Name {
		return ref
	}
	var byAddress []*Node
	unseen := false
	for _, node := range v.SortedNodes {
		unseen = unseen || node.Name != ref && (node.AddressUnreadable || node.Present == Unknown)
		if !node.Present.Holds() || !Share(node.Addresses, m.PeerAddresses) {
			continue
		}
		if node.Name == ref {
			return ref
		}
		byAddress = append(byAddress, node)
	}
	for _, node := range byAddress {
		if string(node.Name) == m.Name {
			return node.Name
		}
	}
	switch {
	case len(byAddress) == 1:
		return byAddress[0].Name
	case len(byAddress) > 0:
		return ""
	case m.Name != "" && v.Node(NodeName(m.Name)) == nil:
		// The Node of that name could not be read, and may have the address.
		return ""
	case ref != "" && !unseen:
		return ref
	default:
		return NodeName(m.Name)
	}
}

// MachineOfNode returns the Machine behind a Node: the one whose nodeRef names it, else the one without nodeRef that
// shares an address with it. Of several that name it, it is the one that has an address of it, if the nodeRefs of all others
// are doubted. ambiguous is true when several Machines fit equally.
func (v *View) MachineOfNode(node *Node) (machine *Machine, ambiguous bool) {
	believed, left := v.machineWhere(func(c *Machine) bool { return c.NodeRef == node.Name && !v.doubted(c) })
	if left == 1 && v.likeItsNode(believed) {
		return believed, false
	}
	machine, matches := v.machineWhere(func(c *Machine) bool { return c.NodeRef == node.Name })
	if matches == 0 {
		machine, matches = v.machineWhere(func(c *Machine) bool { return c.NodeRef == "" && Share(c.Addresses, node.Addresses) })
	}
	if matches > 1 {
		return nil, true
	}
	return machine, false
}

// machineWhere returns the first Machine of which something is so, and of how many it is.
func (v *View) machineWhere(is func(*Machine) bool) (machine *Machine, matches int) {
	return First(v.SortedMachines, is), Count(v.SortedMachines, is)
}

// Hosting reports whether a Machine hosts any member, from the owners of a member list that was read (rules R3, R4.4).
// It returns False only if every member is known to belong elsewhere, or to nobody.
func (v *View) Hosting(machine *Machine) (Fact, *Member) {
	if !v.MemberList.Holds() || v.Contradiction != "" {
		return Unknown, nil
	}
	allElsewhere := true
	var doubtful *Member
	for _, m := range v.SortedMembers {
		switch {
		case m.State == OwnerFound && m.Machine == machine:
			return True, m.Member
		case m.State == OwnerFound:
		case m.State == OwnerNone:
			allElsewhere = false
		case m.State == OwnerAmbiguous && !v.claimsMember(machine, m.Member):
			allElsewhere = false
		default:
			allElsewhere = false
			doubtful = m.Member
		}
	}
	if doubtful != nil {
		return Unknown, doubtful
	}
	if !allElsewhere && (v.addressUnreadable(machine) || machine.NodeRef != "" && !v.addressesKnown(machine)) {
		return Unknown, nil
	}
	return False, nil
}

// addressesKnown reports whether all addresses that a Machine with a nodeRef could be known by were seen: it has some, and
// its Node was read or is known to be gone.
func (v *View) addressesKnown(machine *Machine) bool {
	node := v.Node(machine.NodeRef)
	return node != nil && node.Present != Unknown && v.HasAddress(machine)
}

// addressUnreadable reports whether the Machine, or its Node, has an address that may be any member's (invariant I4).
func (v *View) addressUnreadable(machine *Machine) bool {
	node := v.nodeOf(machine)
	return machine.AddressUnreadable || node != nil && node.AddressUnreadable
}

// claimsMember reports whether a member of ambiguous ownership may live on a Machine.
func (v *View) claimsMember(machine *Machine, m *Member) bool {
	if m.Name != "" && string(machine.NodeRef) == m.Name {
		return true
	}
	var buffer [maxClaimsWithoutHeap]*Machine
	return slices.Contains(v.claims(m, buffer[:0]), machine)
}
