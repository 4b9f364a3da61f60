package rollout

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Answer is what a node may do about the latest revision now.
type Answer string

// The answers. A node keeps its target revision only with MayGoOn.
const (
	// MustWait: nothing is installed. An installer pod on the node is deleted, and a target revision cleared: the install was taken
	// back, or the node cannot end it.
	MustWait Answer = "MustWait"
	// MayStart: the node hosts no voter. Its installer pod may run now, whatever happens on other nodes, and without a target
	// revision.
	MayStart Answer = "MayStart"
	// MayBeNext: the node hosts a voter, or may host one, and nothing but its turn is missing. It gets the target revision once
	// it is Next and Step is Install.
	MayBeNext Answer = "MayBeNext"
	// MayGoOn: the node has the target revision and keeps it, and its installer pod may run. It is judged anew in each pass by
	// the conditions for a start. It starts nothing: there is no MayGoOn without a target revision.
	MayGoOn Answer = "MayGoOn"
)

// Step is what the installer does next for the node of a voter.
type Step string

// The steps. CloseBudget comes before Install: no drain may begin meanwhile (rule R8.2).
const (
	NoStep      Step = "None"
	CloseBudget Step = "CloseBudget"
	Install     Step = "Install"
)

// Decision holds the permission to create a revision and the order of installing the latest one.
type Decision struct {
	Create Permission
	// Install holds one answer for every node with a node status that needs the latest revision or has a target revision, by
	// name. A node without an entry needs no installer pod.
	Install []NodePermission
	// Next is the node that Step is about: one that hosts a voter, or may host one. Empty for NoStep.
	Next facts.NodeName
	Step Step
	// Hold is the node for whose install drains are held back now: Next, or the voter's node whose install is in flight. It
	// becomes Snapshot.PlannedInstall for the guard's decision.
	Hold facts.NodeName
	// Restart is about the node whose member restarts next, or waits to, because its Node has a new address (rule R5.5). Its
	// installer pod may run with MayStart or MayGoOn. It is the zero value if no member has an old address.
	Restart NodePermission `json:",omitzero"`
	// Stable reports whether every node runs the latest revision as its node status says (rule R8.4).
	Stable facts.Fact
	// Finding says why Step is what it is.
	reason.Finding
}

// Permission says whether something may happen, and why not.
type Permission struct {
	Allowed bool
	reason.Finding
}

// NodePermission says what a node may do about the latest revision now, and why.
type NodePermission struct {
	Node   facts.NodeName
	Answer Answer
	// Permit is the gate's, unless the Answer is MustWait.
	Permit gate.Permit `json:"-"`
	reason.Finding
}

// Busy says what takes a member away or is about to; the zero Finding for nothing. A defragmentation waits for it (rule R18.2).
// Voters are also left alone while they are compared, if they differ, and while revisions are unknown.
func (d *Decision) Busy() reason.Finding {
	if d.Hold != "" || d.Rule() == reason.R15_7 || d.Stable == facts.Unknown {
		return d.Finding
	}
	return reason.Finding{}
}
