package observe

import (
	"net/netip"
	"slices"

	configv1 "github.com/openshift/api/config/v1"
	configv1alpha1 "github.com/openshift/api/config/v1alpha1"
	machinev1 "github.com/openshift/api/machine/v1"
	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	operatorv1 "github.com/openshift/api/operator/v1"
	operatorv1alpha1 "github.com/openshift/api/operator/v1alpha1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// Object is one object by name. The zero value says that it was not read.
type Object[T any] struct {
	// Exists is True with a Value, False when the object is absent for certain (or its kind is not served), Unknown when
	// it was not read.
	Exists facts.Fact
	// Value is not nil when Exists holds.
	Value *T
}

// Found is an object that was read.
func Found[T any](value *T) Object[T] { return Object[T]{Exists: facts.True, Value: value} }

// Absent is an object that is known not to exist.
func Absent[T any]() Object[T] { return Object[T]{Exists: facts.False} }

// List is all objects of a kind that a field asks for. The zero value says that they were not read.
type List[T any] struct {
	// Complete is True when Items holds every object, False when the cluster does not serve the kind at all, Unknown when
	// the list was not read to the end. Items that were read exist whatever Complete says.
	Complete facts.Fact
	Items    []T
}

// Listed is a list that was read to the end.
func Listed[T any](items []T) List[T] { return List[T]{Complete: facts.True, Items: items} }

// Objects is what was read from the API server, or from files that hold what it said.
type Objects struct {
	// ClusterVersion is version, Infrastructure and Network are cluster, ClusterOperator is etcd.
	ClusterVersion  Object[configv1.ClusterVersion]
	Infrastructure  Object[configv1.Infrastructure]
	Network         Object[configv1.Network]
	ClusterOperator Object[configv1.ClusterOperator]
	// Etcd and KubeAPIServer are the operator resources named cluster.
	Etcd          Object[operatorv1.Etcd]
	KubeAPIServer Object[operatorv1.KubeAPIServer]
	// ControlPlaneMachineSet is cluster in openshift-machine-api.
	ControlPlaneMachineSet Object[machinev1.ControlPlaneMachineSet]

	// Machines are the Machines in openshift-machine-api whose role label is master or arbiter, OtherMachines all others
	// there, as far as something asks for them: they only show whether an address is in use (rules R6.4, R6.5).
	Machines, OtherMachines List[machinev1beta1.Machine]
	// ClusterAPIMachines are all Machines in openshift-cluster-api, converted to the form of the Machine API; nil in a
	// cluster without Cluster API. ControlPlaneMachines joins both lists.
	ClusterAPIMachines *List[machinev1beta1.Machine]
	// Nodes are the Nodes with a label of the control plane, OtherNodes all others, as far as something asks for them.
	Nodes, OtherNodes List[corev1.Node]
	// GoneNodes are names of Nodes that a live read by name did not find. With Nodes and OtherNodes complete they need
	// not be given.
	GoneNodes []facts.NodeName

	// Bootstrap is ConfigMap bootstrap in kube-system, Endpoints etcd-endpoints in openshift-etcd.
	Bootstrap, Endpoints Object[corev1.ConfigMap]
	// Members is ConfigMap etcd-members in openshift-etcd. Only the operator reads it.
	Members Object[corev1.ConfigMap]
	// OpenCalls is ConfigMap etcd-open-calls in openshift-etcd; nil if the source has no such record.
	OpenCalls *Object[corev1.ConfigMap]
	// APIServerConfigs are the ConfigMaps config-<revision> in openshift-kube-apiserver, at least those of revisions that
	// run or are being installed.
	APIServerConfigs List[corev1.ConfigMap]
	// APIServerPods are the pods of openshift-apiserver and oauth-apiserver; nil if nothing asks for them, or the source
	// has no such record.
	APIServerPods *List[corev1.Pod]
	// OpenShiftAPIServerConfig is ConfigMap config in openshift-apiserver.
	OpenShiftAPIServerConfig Object[corev1.ConfigMap]
	// Pods are the pods of openshift-etcd with label app=etcd, app=guard or app=installer; any other is ignored.
	Pods List[corev1.Pod]
	// Budget is PodDisruptionBudget etcd-guard-pdb in openshift-etcd.
	Budget Object[policyv1.PodDisruptionBudget]
	// EtcdBackups are backups that somebody asks for. Not every cluster serves them.
	EtcdBackups List[operatorv1alpha1.EtcdBackup]
	// Backups are schedules for them.
	Backups List[configv1alpha1.Backup]
}

// Upgrading reports whether ClusterVersion is Progressing.
func (o *Objects) Upgrading() bool {
	return o.ClusterVersion.Exists.Holds() &&
		slices.ContainsFunc(o.ClusterVersion.Value.Status.Conditions, func(c configv1.ClusterOperatorStatusCondition) bool {
			return c.Type == configv1.OperatorProgressing && c.Status == configv1.ConditionTrue
		})
}

// Etcd is one reading of etcd.
type Etcd struct {
	// MemberList is True when Members is a complete linearizable member list.
	MemberList facts.Fact
	ClusterID  uint64
	Members    []etcdclient.Member
	// Probes holds at most one entry for each member; a member without one was not asked.
	Probes []Probe
	// Alarms is etcd's alarm list, which may name members that are gone; nil if it is empty or was not read.
	Alarms []etcdclient.Alarm
	// Hosts has an entry for each node that was asked for its status.
	Hosts map[facts.NodeName]Host
	// Links are those between the members; LinksAsked is true if all were asked for.
	Links      []facts.Link
	LinksAsked bool
	// Votes says whether Raft counts the listed voters (rule R17.13). One without an entry could not be asked about.
	Votes map[facts.MemberID]facts.Fact
	// Restore is absent if the cluster has no record of a restore.
	Restore Object[Restore]
}

// Probe is what one member reported through its own endpoint.
type Probe struct {
	Member facts.MemberID
	// Served is True when the member served the read that its role asks for (linearizable for a voter, serializable for a
	// learner), False when that failed or timed out, Unknown when it was not tried.
	Served facts.Fact
	// ServedAt is the address of the member's Node, if the member answered there and not at its client URL.
	ServedAt netip.Addr
	// Error says why Served is False; it is text for people.
	Error string
	// CannotServe is True when the member itself answered that it cannot serve (rule R6.1).
	CannotServe facts.Fact
	// Defragmenting: the member did not serve, and reports that it defragments.
	Defragmenting bool
	// Status is nil when the member did not report it.
	Status *etcdclient.Status
	// Corrupt and NoSpace say whether the member has that alarm.
	Corrupt, NoSpace facts.Fact
	// AlarmText is what `etcdctl endpoint health` said of alarms although the member served.
	AlarmText string
	// OtherCluster is the ID of the cluster that answered at the member's address, if that is not Etcd.ClusterID; else 0.
	OtherCluster uint64
}
