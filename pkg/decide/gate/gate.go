package gate

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Purpose is what a voter is taken away for.
type Purpose string

// The values of Purpose.
const (
	// Install restarts the member with another revision, NewAddress at the new address of its Node.
	Install    Purpose = "Install"
	NewAddress Purpose = "NewAddress"
	// Defragmentation: the member answers nothing meanwhile.
	Defragmentation Purpose = "Defragmentation"
	// Budget lets the API server evict the member's guard. Drain deletes the guard of a cordoned node.
	Budget Purpose = "Budget"
	Drain  Purpose = "Drain"
	// NewGuard replaces the member's guard. Meanwhile a drain of its node asks nobody.
	NewGuard Purpose = "NewGuard"
	// Removal removes the member for good, Repair so that it can join again with new data.
	Removal Purpose = "Removal"
	Repair  Purpose = "Repair"
	// Advice tells an administrator to destroy the member or its host.
	Advice Purpose = "Advice"
)

// Purposes are all values of Purpose. Each is a move of the model and of the lab's random walk.
var Purposes = []Purpose{Install, NewAddress, Defragmentation, Budget, Drain, NewGuard, Removal, Repair, Advice}

// Permit says that etcd can spare a member, or whatever runs on a node, for one purpose. Only this package makes one;
// the zero value permits nothing. It is as old as the facts that it was made from.
type Permit struct {
	purpose Purpose
	member  facts.MemberID
	node    facts.NodeName
}

// Granted reports whether p permits anything.
func (p Permit) Granted() bool { return p.purpose != "" }

// Purpose returns what p is for; it is empty for the zero Permit.
func (p Permit) Purpose() Purpose { return p.purpose }

// Member returns the member that may be taken away; 0 if the node hosts no voter.
func (p Permit) Member() facts.MemberID { return p.member }

// Node returns the node that p is about; it is empty if the member has none.
func (p Permit) Node() facts.NodeName { return p.node }

// Equal reports whether two Permits permit the same.
func (p Permit) Equal(other Permit) bool { return p == other }

// question is one question to the gate.
type question struct {
	*facts.View
	purpose Purpose
	// subject is the member that would be taken away. It is nil if node hosts no voter, or is not known to host one.
	subject *facts.HostedMember
	node    facts.NodeName
	// openCalls were sent without a definite answer, so they may still take effect ("land").
	openCalls []facts.OpenCall
}

// Ask answers whether etcd can spare a member now. Without a Permit, the Finding says what to wait for.
func Ask(v *facts.View, purpose Purpose, m *facts.HostedMember) (Permit, reason.Finding) {
	q := question{View: v, purpose: purpose, subject: m, node: m.NodeName}
	return q.answer()
}

// AskNode is Ask for whatever runs on a node, for the purposes Install and NewAddress. With a Permit, the Finding says
// why the restart is safe.
func AskNode(v *facts.View, purpose Purpose, node facts.NodeName) (Permit, reason.Finding) {
	q := question{View: v, purpose: purpose, node: node}
	if _, q.subject = v.VoterOn(node); q.subject == nil && purpose != Install && purpose != NewAddress {
		return Permit{}, q.aboutNode(reason.HostedVoterUnknown)
	}
	return q.answer()
}

func (q *question) answer() (Permit, reason.Finding) {
	q.openCalls = q.CallsThatMayLand()
	var why reason.Finding
	var allowed bool
	switch {
	case q.purpose == Install, q.purpose == NewAddress:
		// A single node must be able to restart while its member cannot be listed.
		allowed, why = q.mayRestart()
	case !q.MemberList.Holds():
		why.Reason = reason.MemberListUnknown
	case q.Contradiction != "":
		why = reason.Finding{Reason: reason.FactsContradict, Subject: q.Contradiction}
	default:
		why = q.checkPurpose()
		allowed = why.Reason == ""
	}
	if !allowed {
		return Permit{}, why
	}
	permit := Permit{purpose: q.purpose, node: q.node}
	if q.subject != nil {
		permit.member = q.subject.ID
	}
	return permit, why
}

// checkPurpose returns why the subject cannot be spared; the zero Finding if it can.
func (q *question) checkPurpose() reason.Finding {
	switch q.purpose {
	case Defragmentation:
		return q.checkDefragmentation()
	case Budget:
		return q.checkEviction()
	case Drain:
		return q.checkDrain()
	case NewGuard:
		return q.checkGuardReplacement()
	case Removal, Repair:
		return q.checkRemoval()
	case Advice:
		return q.checkDestructiveAdvice()
	}
	return reason.Finding{Reason: reason.FactsContradict, Subject: "purpose " + string(q.purpose)}
}

func (q *question) aboutMember(why reason.Reason) reason.Finding {
	return reason.Finding{Reason: why, Subject: q.subject.Label()}
}

func (q *question) aboutNode(why reason.Reason) reason.Finding {
	return reason.Finding{Reason: why, Subject: string(q.node)}
}

// withOther returns f with the object that it waits for.
func withOther(f reason.Finding, other string) reason.Finding {
	f.Other = other
	return f
}

// withCounts returns f with its counts.
func withCounts(f reason.Finding, have, need int) reason.Finding {
	f.Have, f.Need = have, need
	return f
}
