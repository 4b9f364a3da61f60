package facts

import (
	"net/netip"
	"strconv"
	"time"
)

// MemberID is etcd's 64-bit id of a member. Zero is no member.
type MemberID uint64

// String returns the id as etcdctl and the etcd-endpoints ConfigMap write it: lower-case hexadecimal, no prefix.
func (id MemberID) String() string { return strconv.FormatUint(uint64(id), 16) }

// NodeName is metadata.name of a Node. Empty is no node.
type NodeName string

// MachineName is metadata.name of a Machine. Empty is no machine.
type MachineName string

// Snapshot is everything that one pass saw. Slices are in no particular order, and decisions must not depend on the
// order (invariant I7).
type Snapshot struct {
	// ObservedAt is when the pass began. Decisions do not read it; records and reports do.
	ObservedAt time.Time

	// ClusterID is etcd's cluster id, from the header of the member list; 0 when unknown.
	ClusterID uint64
	// MemberList is true when Members is a complete linearizable member list read in this pass.
	MemberList Fact
	// Members is the member list of etcd, joined with this pass's probes.
	Members []Member
	// Leader is the member that a quorum of voters named as leader in their status; 0 when unknown.
	Leader MemberID
	// Links say which member reaches which (rule R21.2). LinksAsked is true if the observer has asked for all of them, so
	// that one without an entry is unknown. A must-gather has only those that the operator reported as broken.
	Links      []Link `json:",omitempty"`
	LinksAsked bool   `json:",omitempty"`
	// OpenCalls are the calls to etcd that operators have recorded and not ruled out (rule R10.6). OpenCallsUnknown is
	// true if that record could not be read.
	OpenCalls        []OpenCall `json:",omitempty"`
	OpenCallsUnknown bool       `json:",omitempty"`
	// LeaderMoveList is true when LeaderMoves is the operator's whole record (rule R18.5).
	LeaderMoveList Fact         `json:",omitzero"`
	LeaderMoves    []LeaderMove `json:",omitempty"`
	// StrayAlarms are the alarms that no listed member has. An alarm outlives its member, and etcd still rejects writes.
	StrayAlarms []StrayAlarm `json:",omitempty"`

	// MachineAPI says whether the Machine API is functional (rule R2).
	MachineAPI Fact
	// MachineList is true when Machines holds every control-plane Machine: the informer has synced.
	MachineList Fact
	// Machines are the control-plane Machines of the Machine API and of Cluster API, each once.
	Machines []Machine
	// NodeList is true when Nodes holds every control-plane Node: the informer has synced.
	NodeList Fact
	// Nodes are all control-plane Nodes, and any other Node that a member or a Machine refers to, as far as it was
	// read. A Node that nobody could read has no entry; one that a live read by name did not find has an entry whose
	// Present is false.
	Nodes []Node

	// Desired is the desired number of control-plane replicas (rule R1).
	Desired Desired
	// Grown: a single node has had three voters, so three stay desired whatever becomes of its Nodes (rule R1.4).
	Grown bool `json:",omitempty"`
	// WasSpread: the operator has recorded that no zone held a quorum of the voters (rule R1.6).
	WasSpread bool `json:",omitempty"`
	// Topology is status.controlPlaneTopology of Infrastructure cluster.
	Topology Topology
	// ExternalEtcd says, for DualReplica, whether the etcd outside the cluster has taken over: condition
	// ExternalEtcdHasCompletedTransition of the etcd resource. Not read for other topologies.
	ExternalEtcd Fact
	// BootstrapComplete says whether ConfigMap bootstrap in kube-system says "status: complete".
	BootstrapComplete Fact
	// BootstrapHostJoins: the bootstrap host becomes a node of the control plane once its member is gone.
	BootstrapHostJoins bool
	// VersionCurrent says whether ClusterOperator etcd reports the version that this operator ships; false during an
	// upgrade (rule R7.5).
	VersionCurrent Fact
	// UnsafeNonHA says whether useUnsupportedUnsafeNonHANonProductionUnstableEtcd is set in
	// spec.unsupportedConfigOverrides.
	UnsafeNonHA bool
	// Hold is the administrator's hold on the etcd resource. Decisions ask View.HoldOn.
	Hold Hold `json:",omitzero"`
	// RotationOverridesHold: a CA must be rotated in spite of a hold, and that needs a rollout (rule R20.3).
	RotationOverridesHold bool `json:",omitempty"`

	// EndpointsKnown is true when ConfigMap etcd-endpoints in openshift-etcd was read and every value is an IP.
	EndpointsKnown Fact
	// Endpoints are the values of ConfigMap etcd-endpoints, in canonical form.
	Endpoints []netip.Addr

	// LatestRevision is status.latestAvailableRevision of the etcd resource; 0 when unknown or none.
	LatestRevision int
	// NodeStatuses are status.nodeStatuses of the etcd resource.
	NodeStatuses []NodeStatus

	// APIServers says whether kubeapiservers.operator.openshift.io/cluster exists; unknown while it has no node statuses.
	APIServers Fact
	// APIServerNodes are its status.nodeStatuses.
	APIServerNodes []APIServerNode
	// APIServerPods are those of openshift-apiserver and oauth-apiserver that use etcd and have not finished. The operator
	// reads them only while a Machine is deleting. APIServerPodsUnknown is true if that has failed.
	APIServerPods        []APIServerPod `json:",omitempty"`
	APIServerPodsUnknown bool           `json:",omitempty"`

	// GuardList is true when Guards holds every guard pod: the informer has synced.
	GuardList Fact
	// Guards are the pods of namespace openshift-etcd with label app=guard.
	Guards []Guard
	// Budget is PodDisruptionBudget etcd-guard-pdb in openshift-etcd.
	Budget Budget
	// PlannedInstall is the node on which the rollout decision made from this same Snapshot wants the next revision
	// installed, and for which drains must be held back meanwhile (rule R8.2); empty when none.
	PlannedInstall NodeName
	// PlannedDefragmentation is the same for the decision about defragmentations (rule R18.1).
	PlannedDefragmentation NodeName
	// Defragmenting is the member that says that it defragments, or that this operator has taken for that; 0 for none. It does
	// not answer meanwhile, so nothing else may take a member away (rule R18.2).
	Defragmenting MemberID
	// MayDefragment says whether people let the operator defragment.
	MayDefragment Fact
	// VotersAgree says whether the healthy voters hold the same data and the same member list, since the last of them began to run
	// what it runs (rule R15.7). If not, Deviation says whose differ.
	VotersAgree Fact
	Deviation   string
}

// Health is the result of this pass's probe of a member through its own endpoint (docs/rules.md, "healthy").
type Health uint8

// The values of Health. HealthUnknown is whatever is neither of the others: the probe did not run, or it failed while
// no quorum of voters answered either.
const (
	HealthUnknown Health = iota
	// Healthy: the probe answered; a linearizable read for a voter, a serializable one for a learner.
	Healthy
	// Unhealthy: the probe failed or timed out while, in the same pass, a quorum of voters answered theirs.
	Unhealthy
)

// String returns the word that reports use.
func (h Health) String() string {
	switch h {
	case Healthy:
		return "healthy"
	case Unhealthy:
		return "unhealthy"
	default:
		return "unknown"
	}
}

// Member is one entry of etcd's member list.
type Member struct {
	ID MemberID
	// Name is empty until the member has started.
	Name string
	// PeerURLs as listed; kept for reports.
	PeerURLs []string
	// PeerAddresses are the canonical addresses of PeerURLs, in their order. It is empty when any of them could not be
	// read (see ParsePeerURL): such a member is owned by nobody knows whom.
	PeerAddresses []netip.Addr
	// MovedTo is the address at which the member serves, if the Node of its name has that one and none of its peer
	// addresses: the member is at another address than its peers know (rule R5.5).
	MovedTo netip.Addr `json:",omitzero"`
	// Unreachable: it has moved, and has peers. It may still answer, over connections that it has opened itself.
	Unreachable bool `json:",omitempty"`
	// OldAddress: its client URL has an address that the Node of its name no longer has, so it must restart (rule R5.5).
	OldAddress bool `json:",omitempty"`
	// Started: the member has published client URLs.
	Started bool
	// Learner: the member does not vote. Either the list says so, or it is a FalseVoter.
	Learner bool
	// FalseVoter: the list has it as a voter, and Raft as a learner. etcd refuses to promote it (rule R17.13).
	FalseVoter bool `json:",omitempty"`
	// VoteUnconfirmed: it is listed as a voter, and the hosts were asked in vain whether Raft counts it.
	VoteUnconfirmed bool `json:",omitempty"`

	Health Health
	// UnhealthyFor is how long the member has been unhealthy without a break (rule R6.1); 0 when it is not.
	UnhealthyFor time.Duration
	// CannotServe is true when the endpoint itself answered the probe, with an error that says it cannot serve.
	CannotServe Fact
	// Corrupt and NoSpace say whether the member has that alarm.
	Corrupt, NoSpace Fact
	// OtherCluster is the ID of the cluster that answered at the member's address, if that is another one; else 0.
	OtherCluster uint64 `json:",omitempty"`
	// AppliedIndex is the raft index that the member has applied, from its status; 0 when unknown.
	AppliedIndex uint64
	// StalledFor is, for a learner, how long it has neither received a snapshot nor advanced its applied index.
	StalledFor time.Duration
	// Transfer is what its host reports, while the member receives a snapshot or is a learner that reports no status.
	Transfer Transfer `json:",omitzero"`
	// Version and DatabaseBytes are from the member's status, for reports; empty and 0 when unknown.
	Version       string
	DatabaseBytes int64
	// Fragmented says whether it is worth while to defragment the database (see IsFragmented).
	Fragmented Fact
	// DefragmentedLately: it is too early to defragment the member again.
	DefragmentedLately bool
	// Disk is what its host reports.
	Disk Disk `json:",omitzero"`
	// Syncs is how long its WAL syncs take, as its host reports.
	Syncs SyncTimes `json:",omitzero"`
	// Measured: its host measures it, and Weakness is the result for the last CarryWindow. Decisions ask Weak.
	Measured bool     `json:",omitempty"`
	Weakness Weakness `json:",omitempty"`

	// AddressClaimed says whether a Node of any label, or (with a functional Machine API) a Machine of any role, has
	// one of the member's addresses; false only after live reads.
	AddressClaimed Fact
	// UnclaimedFor is how long every observation found AddressClaimed false; 0 when it is not.
	UnclaimedFor time.Duration
}

// StrayAlarm is an alarm of a member that is not in the member list.
type StrayAlarm struct {
	// Member is 0 if it is not known who raised the alarm.
	Member MemberID
	// Kind is etcd's name for it, such as NOSPACE.
	Kind string
}

// Hook is the state of the entry named EtcdQuorumOperator among a Machine's spec.lifecycleHooks.preDrain.
type Hook uint8

// The values of Hook.
const (
	HookMissing Hook = iota
	HookPresent
	// HookWrongOwner: an entry of that name whose owner is not clusteroperator/etcd (rule R4.2).
	HookWrongOwner
)

// OtherHook is a lifecycle hook that is not the operator's.
type OtherHook struct {
	// Point is "preDrain" or "preTerminate".
	Point       string
	Name, Owner string
}

// Machine is one control-plane Machine.
type Machine struct {
	Name MachineName
	UID  string
	// Phase is status.phase: Provisioning, Provisioned, Running, Deleting, Failed; empty when not yet set.
	Phase string
	// Failed: its controller has given up on its host. Unlike the phase, that still shows while it is deleting.
	Failed bool `json:",omitempty"`
	// Deleting: metadata.deletionTimestamp is set.
	Deleting bool
	// DeletionTimestamp is that timestamp; zero when not deleting.
	DeletionTimestamp time.Time
	// NodeRef is status.nodeRef.name; empty when the Machine never had a node.
	NodeRef NodeName
	// Addresses are the InternalIPs of status.addresses, in canonical form.
	Addresses []netip.Addr
	// AddressUnreadable: there is an InternalIP besides that is no address.
	AddressUnreadable bool
	Hook              Hook
	// OtherHooks are the foreign hooks, in their order; kept for reports.
	OtherHooks []OtherHook
	// ExcludedFromDrain: annotation machine.openshift.io/exclude-node-draining is set.
	ExcludedFromDrain bool
	// Arbiter: its role is arbiter, not master.
	Arbiter bool `json:",omitempty"`
	// Zone is its failure domain: label machine.openshift.io/zone, else what its providerSpec or Cluster API names;
	// empty for none. Compare it only with that of another Machine: on Azure it is "1" where the Node says "eastus-1".
	Zone string
	// HookBackOff: somebody strips the hook from this Machine, and the time to write it again has not come
	// (rule R4.6, from the operator's own record of its writes).
	HookBackOff bool
	// HookContested: somebody keeps stripping the hook, and since it was last written it has not stayed for long (rule R4.6).
	HookContested bool `json:",omitempty"`
	// ClusterAPI: the authoritative object, from which all other fields come, is in openshift-cluster-api (rule R4.8).
	ClusterAPI bool `json:",omitempty"`
	// Migrating: neither API is in charge of the Machine at the moment (rule R4.10).
	Migrating bool `json:",omitempty"`
	// DrainSkipped: the Machine is deleting, and Cluster API will destroy its host without a drain. DrainingFor is how
	// long ago the operator began its own (rule R4.11).
	DrainSkipped bool          `json:",omitempty"`
	DrainingFor  time.Duration `json:",omitempty"`
}

// Node is one Node and the etcd pod on it.
type Node struct {
	Name NodeName
	// Present is false when a live read by name did not find it. All other fields are meaningless unless it is true.
	Present Fact
	// ControlPlane: it has a master, control-plane or arbiter role label, and no WorkerMachine.
	ControlPlane bool
	// WorkerMachine is its Machine, if it has such a label by mistake: that Machine is a worker's, and it hosts no member.
	// Unconfirmed: nothing but the label says that it is of the control plane, where a Machine should (rule R14.10).
	WorkerMachine MachineName `json:",omitempty"`
	Unconfirmed   bool        `json:",omitempty"`
	// Arbiter: it has the arbiter role label.
	Arbiter bool `json:",omitempty"`
	// Zone is the value of label topology.kubernetes.io/zone; empty when absent.
	Zone string `json:",omitempty"`
	// Ready is the Ready condition; a condition of status Unknown (its kubelet is silent) is False.
	Ready Fact
	// Cordoned: spec.unschedulable.
	Cordoned bool
	// Updating: the machine config operator has not finished with the node. Only advice depends on it.
	Updating bool `json:",omitempty"`
	// Hold is the administrator's hold on this Node. Decisions ask View.HoldOn.
	Hold Hold `json:",omitzero"`
	// Deleting: metadata.deletionTimestamp is set.
	Deleting bool
	// Addresses are the InternalIPs of status.addresses, in their order and in canonical form.
	Addresses []netip.Addr
	// AddressUnreadable: there is an InternalIP besides that is no address.
	AddressUnreadable bool
	// PeerAddress is the InternalIP that an etcd member on this node uses as its peer address: the first of the
	// family of the first service network (rule R11). Invalid when the node has none.
	PeerAddress netip.Addr
	// Etcd is pod etcd-<name> in openshift-etcd.
	Etcd EtcdPod
}

// EtcdPod is the state of a node's etcd static pod as its mirror pod reports it.
type EtcdPod struct {
	// Present says whether the pod exists.
	Present Fact
	// ContainerRunning and ContainerReady speak of the container named etcd alone.
	ContainerRunning, ContainerReady Fact
	// Ready is the Ready condition of the pod.
	Ready Fact
	// Revision is the revision that the pod was made from, read from its label; 0 when unknown.
	Revision int
	// LostData is the member that has lost its data on this host, as the host says now (see HostStatus); 0 for none.
	// DataDamaged: there are some, and nobody can read them.
	LostData    MemberID
	DataDamaged bool
	// DataOf is the member of this cluster whose data the host reports to have; 0 if it has none, or has not answered.
	DataOf MemberID `json:",omitempty"`
	// Cause is why etcd does not run, as the host says; empty if it says nothing. CauseMessage has its words, for reports.
	Cause        HostCode `json:",omitempty"`
	CauseMessage string   `json:",omitempty"`
}

// NodeStatus is one entry of status.nodeStatuses of the etcd resource.
type NodeStatus struct {
	Node NodeName
	// Current and Target are revisions; 0 when unset.
	Current, Target int
	// Installing says whether an installer pod may still change what runs on the node, with or without a Target: it has not
	// ended, also if it is being deleted, or it has, and the etcd pod is still of an older revision.
	Installing Fact
	// SameEtcd says whether the latest revision has the image of etcd that the node runs already.
	SameEtcd Fact
	// Unfit: no install can begin there now. The last one failed a moment ago, or the node has no certificates yet.
	Unfit bool
	// ManifestHeldUntil is set while the node's etcd pod has been gone for too short a time to reinstall its manifest
	// (rule R13.4, from the operator's own record).
	ManifestHeldUntil time.Time `json:",omitzero"`
	// RestartTried: the installer pod that restarts etcd at the Node's present address has succeeded, or has failed a moment
	// ago (rule R5.5).
	RestartTried bool `json:",omitempty"`
}

// InFlight reports whether the node may be on its way to another revision: an install was begun, or is not known not to go on.
func (s *NodeStatus) InFlight() bool { return s.Target != 0 || !s.Installing.Fails() }

// APIServerNode is one entry of status.nodeStatuses of the kube-apiserver resource.
type APIServerNode struct {
	Node NodeName
	// Installed is false while the node has no current revision, so no API server yet.
	Installed bool `json:",omitempty"`
	// EtcdServersKnown is true when the ConfigMap config-<current revision> was read.
	EtcdServersKnown Fact
	// EtcdServers are the addresses of its etcd-servers, in canonical form; names such as localhost are left out.
	EtcdServers []netip.Addr
	// Localhost: it also connects to the member on its own host.
	Localhost bool `json:",omitempty"`
	// Target is the same for the revision that is being installed there; nil for none.
	Target *APIServerNode `json:",omitempty"`
}

// APIServerPod is a pod of an API server that a Deployment runs.
type APIServerPod struct {
	Namespace string
	// Node is empty until the pod is scheduled.
	Node NodeName
	// Stuck: it has not been Ready for a minute, or has outlived its grace period by that much.
	Stuck bool `json:",omitempty"`
	// EtcdServersKnown is true when EtcdServers are the addresses that the pod has started with.
	EtcdServersKnown Fact
	EtcdServers      []netip.Addr
}

// Guard is one guard pod.
type Guard struct {
	Node NodeName
	// Phase is status.phase of the pod.
	Phase PodPhase
	// Ready is the Ready condition.
	Ready bool
	// Deleting: metadata.deletionTimestamp is set.
	Deleting bool
	// Outdated: its image, probe, host name or service account differ from the wanted ones.
	Outdated bool
}

// PodPhase is the phase of a pod.
type PodPhase string

// The phases that decisions distinguish; a pod in any other is finished.
const (
	PodPending PodPhase = "Pending"
	PodRunning PodPhase = "Running"
)

// Budget is the disruption budget over the guard pods.
type Budget struct {
	Present Fact
	// MinAvailable is spec.minAvailable, in pods.
	MinAvailable int
	// Observed: status.observedGeneration is the current generation, and the selector selects the guards and nothing else.
	Observed bool
	// DisruptionsAllowed is status.disruptionsAllowed, in pods.
	DisruptionsAllowed int
}

// DesiredSource says where a desired replica count comes from.
type DesiredSource string

// The sources of Desired, as explain prints them.
const (
	DesiredFromNone      DesiredSource = "None"
	DesiredFromObserved  DesiredSource = "ObservedConfig"
	DesiredFromSet       DesiredSource = "ControlPlaneMachineSet"
	DesiredFromOverrides DesiredSource = "UnsupportedConfigOverrides"
	DesiredFromGrowth    DesiredSource = "SingleNodeGrowth"
)

// Desired is the desired number of control-plane replicas.
type Desired struct {
	// Replicas is 0 when no value was ever observed (rule R1.3).
	Replicas int
	Source   DesiredSource
}

// Known reports whether a value was ever observed.
func (d Desired) Known() bool { return d.Replicas > 0 }

// Topology is the control-plane topology of the cluster. The zero value is unknown.
type Topology string

// The topologies of Infrastructure.status.controlPlaneTopology.
const (
	TopologyUnknown        Topology = ""
	HighlyAvailable        Topology = "HighlyAvailable"
	HighlyAvailableArbiter Topology = "HighlyAvailableArbiter"
	DualReplica            Topology = "DualReplica"
	SingleReplica          Topology = "SingleReplica"
)
