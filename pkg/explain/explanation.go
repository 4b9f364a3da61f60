package explain

import (
	"encoding/json"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
)

// What identifies the document.
const (
	APIVersion = "explain.etcd.openshift.io/v1"
	Kind       = "Explanation"
)

// Where facts come from.
const (
	// SourceLive: the operator read them, and publishes the document.
	SourceLive = "live"
	// SourceDirectory: they were gathered, and judged by whoever explains them.
	SourceDirectory = "directory"
	// SourceCluster: the command read them from a running cluster, and judged them itself.
	SourceCluster = "cluster"
)

// Where the operator publishes the document, as JSON.
const (
	Namespace = names.EtcdNamespace
	ConfigMap = "etcd-explanation"
	Key       = "explanation.json"
)

// Reasons of warnings that are none of package reason.
const (
	// InputUnreadable: something was read and could not be understood.
	InputUnreadable = "InputUnreadable"
	// ReadFailed: something could not be read.
	ReadFailed = "ReadFailed"
	// OperatorNotRunning: nobody carries out what the document says.
	OperatorNotRunning = "OperatorNotRunning"
)

// Explanation is the document. Null means unknown or not applicable. Fields may be added; none are renamed or removed
// within a version.
type Explanation struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Source     string `json:"source"`
	// ObservedAt is when the facts were read; in what the operator publishes, when the document last changed.
	ObservedAt *time.Time `json:"observedAt"`
	// ClusterID is etcd's cluster id in lower-case hexadecimal.
	ClusterID Text `json:"clusterID"`
	// Assumed lists what was assumed because the source does not record it.
	Assumed    []string   `json:"assumed"`
	Facts      Facts      `json:"facts"`
	Quorum     Quorum     `json:"quorum"`
	Membership Membership `json:"membership"`
	Machines   []Machine  `json:"machines"`
	Guard      Guard      `json:"guard"`
	Rollout    Rollout    `json:"rollout"`
	// PodTroubles are what etcd pods and guards say of why they do not run; empty when all do, and when they were not read.
	PodTroubles []PodTrouble `json:"podTroubles"`
	Members     []Member     `json:"members"`
	Refused     []Refusal    `json:"refused"`
	Warnings    []Warning    `json:"warnings"`
	// Conditions are what the operator itself reports on the etcd resource about members, hooks and guards, as far as it is
	// not as it should be.
	Conditions []Condition `json:"conditions"`
	// Urgent is what no step of the operator mends, besides what membership waits for.
	Urgent []Hold `json:"urgent"`
	// Holds are the administrator's hold annotations, in force or not; left out if there are none.
	Holds []Hold `json:"holds,omitempty"`
	// BrokenLinks has an entry for each direction that fails; left out if there are none.
	BrokenLinks []BrokenLink `json:"brokenLinks,omitempty"`
	// Restore is left out unless the cluster was restored and has not had all its members since.
	Restore *Restore `json:"restore,omitempty"`
	// Diagnosis is the verdict on etcd's health. The command adds it; the document that the operator publishes has none.
	Diagnosis *diagnosis.Report `json:"diagnosis,omitempty"`
	// StockOperator says that this operator does not run the cluster, so its decisions are what it would do after a takeover.
	StockOperator bool `json:"stockOperator,omitempty"`
	// OperatorUnknown says that StockOperator is only assumed, which gives the more cautious advice.
	OperatorUnknown bool `json:"operatorUnknown,omitempty"`
}

// Condition is a condition of the etcd resource.
type Condition struct {
	Type    string `json:"type"`
	Status  string `json:"status"`
	Reason  string `json:"reason"`
	Message string `json:"message"`
}

// Text is a string that is null when empty.
type Text string

// MarshalJSON writes null for the empty string.
func (t Text) MarshalJSON() ([]byte, error) {
	if t == "" {
		return []byte("null"), nil
	}
	return json.Marshal(string(t))
}

// Facts are what the decisions rest on.
type Facts struct {
	DesiredReplicas   *int       `json:"desiredReplicas"`
	DesiredFrom       string     `json:"desiredFrom"`
	Topology          Text       `json:"topology"`
	MachineAPI        string     `json:"machineAPI"`
	BootstrapComplete facts.Fact `json:"bootstrapComplete"`
	RolloutStable     facts.Fact `json:"rolloutStable"`
	EndpointsMatch    facts.Fact `json:"endpointsMatch"`
	// MembersKnown says whether the member list is known. Without it the numbers of voters are 0 and mean nothing.
	MembersKnown  bool `json:"membersKnown"`
	Voters        int  `json:"voters"`
	HealthyVoters int  `json:"healthyVoters"`
	Quorum        int  `json:"quorum"`
	Leader        Text `json:"leader"`
	// ManagementState is that of the etcd resource. In Unmanaged and Removed the operator writes nothing, and all that the
	// document says is what it would do otherwise.
	ManagementState Text `json:"managementState"`
	// Backups names the last good backup of each node.
	Backups Text `json:"backups"`
	// Space says when the database will be full, what fills it, and what a defragmentation waits for.
	Space Text `json:"space"`
}

// Quorum says whether enough voters are known to be healthy for etcd to work.
type Quorum struct {
	// Held is unknown while the health of voters that would make up the number is.
	Held facts.Fact `json:"held"`
	Finding
	Unblock string `json:"unblock"`
}

// Membership is the one change of the member list that comes next, or what it waits for.
type Membership struct {
	Action string `json:"action"`
	// Member is null when no member is concerned, and empty for one that has not started.
	Member   *string `json:"member"`
	MemberID Text    `json:"memberID"`
	Node     Text    `json:"node"`
	Machine  Text    `json:"machine"`
	PeerURL  Text    `json:"peerURL"`
	// MoveLeaderTo is the voter that takes over leadership before a removal.
	MoveLeaderTo Text `json:"moveLeaderTo"`
	Finding
	Unblock string `json:"unblock"`
	// DependsOn says what was not read and could put another change in the place of the action; empty when nothing could.
	DependsOn []string `json:"dependsOn"`
}

// Finding is a rule, a Reason and its sentence.
type Finding struct {
	Rule    string `json:"rule"`
	Reason  string `json:"reason"`
	Message string `json:"message"`
}

// Machine is one control-plane Machine and what happens to its hook.
type Machine struct {
	Name              string     `json:"name"`
	Phase             Text       `json:"phase"`
	Deleting          bool       `json:"deleting"`
	DeletionTimestamp *time.Time `json:"deletionTimestamp"`
	Hook              string     `json:"hook"`
	// AuthoritativeAPI is ClusterAPI or Migrating; it is left out for a Machine of the Machine API.
	AuthoritativeAPI string `json:"authoritativeAPI,omitempty"`
	// HookOwner is the owner of a hook in WrongOwner; null for others.
	HookOwner  Text        `json:"hookOwner"`
	OtherHooks []OtherHook `json:"otherHooks"`
	Action     string      `json:"action"`
	Node       Text        `json:"node"`
	// Member is null when the Machine hosts none, and empty for one that has not started.
	Member   *string `json:"member"`
	MemberID Text    `json:"memberID"`
	// Troubles are the Machine's own words on why it gets no host, or is not drained; no decision rests on them.
	Troubles []string `json:"troubles"`
	// HeldBy says what keeps a deleting Machine from going; empty for others.
	HeldBy []string `json:"heldBy"`
	Finding
	Unblock string `json:"unblock"`
}

// OtherHook is a lifecycle hook of somebody else.
type OtherHook struct {
	Point string `json:"point"`
	Name  string `json:"name"`
	Owner string `json:"owner"`
}

// Guard is the disruption budget and the guard pods.
type Guard struct {
	// MinAvailable is the wanted number, Current the one in the cluster; DisruptionsAllowed is what the cluster grants now.
	MinAvailable       *int `json:"minAvailable"`
	Current            *int `json:"current"`
	DisruptionsAllowed *int `json:"disruptionsAllowed"`
	// Budget is what happens to the budget: Keep, Set or Delete; null while the etcd resource is not known.
	Budget Text `json:"budget"`
	// Misshapen: the spec of the budget in the cluster is not the operator's, apart from the number. It may protect other
	// pods than the guards, and holds no drain back.
	Misshapen bool `json:"misshapen"`
	// Absent: it is known that the cluster has no such budget, so that nothing holds drains back.
	Absent bool `json:"absent"`
	// Passing says that drains pass now although the operator's rules hold them back; null when none does, and when that is
	// not known.
	Passing Text `json:"passing"`
	// DependsOn says what was not read and could make the budget another one than MinAvailable and Budget say; empty when
	// nothing could.
	DependsOn []string `json:"dependsOn"`
	Finding
	// Holds are all the things that drains wait for; empty when one may pass.
	Holds []Hold     `json:"holds"`
	Pods  []GuardPod `json:"pods"`
	// Spare are the nodes of which one may be drained despite Holds, because only a broken link blocks evictions; left
	// out if there are none.
	Spare []string `json:"spare,omitempty"`
}

// Hold is a finding with its remedy, such as one thing that drains wait for.
type Hold struct {
	Finding
	Unblock string `json:"unblock"`
}

// GuardPod is the guard of one node.
type GuardPod struct {
	Node  string     `json:"node"`
	Ready facts.Fact `json:"ready"`
	// OtherBudgets select the pod besides the guards' own, so that nobody can evict it; null when they were not read.
	OtherBudgets []string `json:"otherBudgets"`
	Action       string   `json:"action"`
	Finding
}

// mayGo reports whether a drain of the node may pass when the guards' budget lets one pass.
func (p GuardPod) mayGo() bool { return p.Ready.Holds() && len(p.OtherBudgets) == 0 }

// Rollout says whether a revision may be created, and where it may be installed.
type Rollout struct {
	Create  Permission       `json:"create"`
	Install []NodePermission `json:"install"`
	// Restart is about the member that restarts next, or waits to, because its Node has a new address; left out if none does.
	Restart *NodePermission `json:"restart,omitempty"`
	// Step is what comes next on node Next: None, CloseBudget or Install.
	Step string `json:"step"`
	Next Text   `json:"next"`
	// Nodes are the revisions of the nodes; empty when they are not known.
	Nodes []NodeRevision `json:"nodes"`
	Finding
}

// NodeRevision is what the etcd resource says of the revision on a node.
type NodeRevision struct {
	Node string `json:"node"`
	// Current is 0 before the first one, Target null while none is being installed.
	Current int  `json:"current"`
	Target  *int `json:"target"`
	// Failed is null unless an installation that came after the current revision failed.
	Failed *FailedRevision `json:"failed"`
}

// FailedRevision is an installation that failed.
type FailedRevision struct {
	Revision int        `json:"revision"`
	Times    int        `json:"times"`
	At       *time.Time `json:"at"`
	Reason   Text       `json:"reason"`
	Errors   []string   `json:"errors"`
}

// PodTrouble is why the containers of a pod do not run.
type PodTrouble struct {
	Pod     string `json:"pod"`
	Node    Text   `json:"node"`
	Guard   bool   `json:"guard"`
	Message string `json:"message"`
}

// Permission says whether something may happen.
type Permission struct {
	// Allowed is unknown while the etcd resource is.
	Allowed facts.Fact `json:"allowed"`
	Finding
	Unblock string `json:"unblock"`
}

// NodePermission says whether a node may take the latest revision.
type NodePermission struct {
	Node    string `json:"node"`
	Allowed bool   `json:"allowed"`
	Finding
	Unblock string `json:"unblock"`
}

// Member is one entry of etcd's member list.
type Member struct {
	// Name is empty until the member has started.
	Name     string `json:"name"`
	MemberID string `json:"memberID"`
	Voting   bool   `json:"voting"`
	Started  bool   `json:"started"`
	Leader   bool   `json:"leader"`
	// Health is as decisions count it: Healthy, Unhealthy or Unknown.
	Health string `json:"health"`
	// Error says why a member is not Healthy, as far as it is known.
	Error       Text     `json:"error"`
	Alarms      []string `json:"alarms"`
	Version     Text     `json:"version"`
	DBSizeBytes *int64   `json:"dbSizeBytes"`
	Node        Text     `json:"node"`
	Machine     Text     `json:"machine"`
	PeerURLs    []string `json:"peerURLs"`
	// FalseVoter: etcd lists it as a voter, although it is not Voting.
	FalseVoter bool `json:"falseVoter,omitempty"`
}

// Refusal is an alternative that was considered and not taken.
type Refusal struct {
	// Action is one of those of membership and machines, or CreateGuard, DeleteGuard, CreateRevision, InstallRevision,
	// RestartAtNewAddress.
	Action   string  `json:"action"`
	Member   *string `json:"member"`
	MemberID Text    `json:"memberID"`
	Node     Text    `json:"node"`
	Machine  Text    `json:"machine"`
	Finding
}

// Warning is something that a person should know although nothing waits for it.
type Warning struct {
	Reason  string `json:"reason"`
	Message string `json:"message"`
}
