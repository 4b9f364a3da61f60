package membership

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Action is what one pass does to the member list.
type Action string

// The actions, as explain prints them.
const (
	Wait           Action = "Wait"
	AddLearner     Action = "AddLearner"
	PromoteLearner Action = "PromoteLearner"
	RemoveMember   Action = "RemoveMember"
	UpdatePeerURL  Action = "UpdatePeerURL"
)

// Target says what an action is about. Fields that do not apply, or are not known, are zero.
type Target struct {
	Member  facts.MemberID
	Name    string
	Node    facts.NodeName
	Machine facts.MachineName
}

// Decision is the one change that a Snapshot allows now, or the wait and its reason.
type Decision struct {
	Action Action
	Target
	// PeerURL is the peer URL to add or to set, for AddLearner and UpdatePeerURL.
	PeerURL string
	// MoveLeaderTo is the voter that leadership is to be moved to before the removal (rule R6.7); 0 when the subject
	// does not lead, or nobody qualifies. It is also set while the removal waits for ConfigMap etcd-endpoints alone.
	MoveLeaderTo facts.MemberID
	// Permit is the gate's, for RemoveMember.
	Permit gate.Permit `json:"-"`
	// Finding carries the rule, the Reason, and the message: why this is done, or what is waited for.
	reason.Finding
	// Refused are the alternatives that were considered and not taken: updates of peer URLs, removals, promotions and
	// adds, each kind by name.
	Refused []Refusal
	// Warnings are findings that a condition must report although they are not what the decision waits for.
	Warnings []Warning
	// Endpoints says what becomes of ConfigMap etcd-endpoints.
	Endpoints Endpoints
	// ClusterID and MemberDigest identify what was judged; a writer compares them right before it writes (invariant I6).
	ClusterID    uint64
	MemberDigest uint64
}

// Endpoints says which voters ConfigMap etcd-endpoints names while one of them is about to be removed (rule R13.9). The zero
// value: all voters.
type Endpoints struct {
	// Without is the voter that is no longer named, since its removal waits for nothing else; 0 when there is none.
	Without facts.MemberID
	// Stay: the ConfigMap lacks one voter and is left as it is, until one update can add the new voter and drop the old.
	Stay bool
}

// Refusal is one alternative that was not taken.
type Refusal struct {
	Action Action
	Target
	reason.Finding
}

// Warning is a finding about one object.
type Warning struct {
	Target
	reason.Finding
}
