package facts

import "time"

// Hold is what an administrator's hold annotation on the etcd resource or on a Node means at the time of the pass (rule
// R20.1). The zero value says that there is none.
type Hold struct {
	// On is the Node that has the annotation; empty for the etcd resource.
	On NodeName `json:",omitempty"`
	// Value is the annotation in canonical form; empty if it is invalid.
	Value string `json:",omitempty"`
	// Invalid says why the annotation cannot be read. Such a hold is in force and has no end.
	Invalid string `json:",omitempty"`
	InForce bool
	// Changes is when InForce changes next; zero if it never does.
	Changes time.Time `json:",omitzero"`
}

// Object names what has the annotation.
func (h *Hold) Object() string {
	if h.On == "" {
		return "the etcd resource"
	}
	return "node " + string(h.On)
}

// Label names a hold that is in force, with its end, for messages.
func (h *Hold) Label() string {
	if h.Changes.IsZero() {
		return "the invalid hold on " + h.Object()
	}
	return "the hold on " + h.Object() + ", which ends at " + h.Changes.UTC().Format(time.RFC3339)
}

// HoldOn returns the hold in force that forbids voluntary disruption of a node: its own, else that on the etcd resource.
// It returns nil if there is none. With an empty name it asks about the etcd resource alone.
func (v *View) HoldOn(name NodeName) *Hold {
	if node := v.Node(name); node != nil && node.Hold.InForce {
		return &node.Hold
	}
	if v.Hold.InForce {
		return &v.Hold
	}
	return nil
}

// Holds is AdminHolds.
//
// Deprecated: it reads like Fact.Holds.
func (v *View) Holds() []*Hold { return v.AdminHolds() }

// AdminHolds returns all hold annotations, in force or not: that on the etcd resource, then those on Nodes by name.
func (v *View) AdminHolds() (all []*Hold) {
	if v.Hold != (Hold{}) {
		all = append(all, &v.Hold)
	}
	for _, node := range v.SortedNodes {
		if node.Hold != (Hold{}) {
			all = append(all, &node.Hold)
		}
	}
	return all
}
