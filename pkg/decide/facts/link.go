package facts

import (
	"cmp"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

// LinkBrokenAfter is how long a link must have failed before it is reported. A member that starts or stops is quicker.
const LinkBrokenAfter = timeouts.LinkBroken

// Link says whether one member can connect to the peer port of another (rule R21.2). The way back is another Link.
type Link struct {
	From, To MemberID
	// Reaches is true only if the link has also carried Raft throughout CarryWindow, where the host measures that.
	Reaches Fact
	// Weakness is that host's reason why it has not.
	Weakness Weakness `json:",omitempty"`
	// Error says why Reaches is false; it is text for people.
	Error string `json:",omitempty"`
	// FailedFor is how long every observation found Reaches false although etcd ran at To; 0 otherwise.
	FailedFor time.Duration `json:",omitempty"`
}

// EndsAt reports whether a member is at either end of the link.
func (l Link) EndsAt(id MemberID) bool { return l.From == id || l.To == id }

// Linked reports whether two members reach each other in both directions.
func (s *Snapshot) Linked(a, b MemberID) Fact {
	var there, back Fact
	for i := range s.Links {
		switch l := &s.Links[i]; {
		case l.From == a && l.To == b:
			there = l.Reaches
		case l.From == b && l.To == a:
			back = l.Reaches
		}
	}
	switch {
	case there.Fails() || back.Fails():
		return False
	case there.Holds() && back.Holds() || !s.LinksAsked:
		return True
	}
	return Unknown
}

// BrokenLinks returns the links between listed members that have failed for LinkBrokenAfter, by name (rule R21.4).
func (v *View) BrokenLinks() []Link {
	var broken []Link
	for _, l := range v.Links {
		if l.Reaches.Fails() && l.FailedFor >= LinkBrokenAfter && v.Member(l.From) != nil && v.Member(l.To) != nil {
			broken = append(broken, l)
		}
	}
	order := func(id MemberID) int { return slices.Index(v.SortedMembers, v.Member(id)) }
	slices.SortFunc(broken, func(a, b Link) int { return cmp.Or(order(a.From)-order(b.From), order(a.To)-order(b.To)) })
	return broken
}

// BrokenLinkOf returns the first of BrokenLinks that has a member at either end.
func (v *View) BrokenLinkOf(id MemberID) (link Link, found bool) {
	for _, l := range v.BrokenLinks() {
		if l.EndsAt(id) {
			return l, true
		}
	}
	return Link{}, false
}
