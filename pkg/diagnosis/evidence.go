package diagnosis

import (
	"time"

	configv1 "github.com/openshift/api/config/v1"
	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// Source is one kind of evidence. Its value is how a report names it.
type Source string

// The sources of evidence.
const (
	SourceMemberList      Source = "member list"
	SourceHealth          Source = "endpoint health"
	SourceStatus          Source = "endpoint status"
	SourceAlarms          Source = "alarms"
	SourceCertificates    Source = "certificates"
	SourceAlerts          Source = "alerts"
	SourceLogs            Source = "etcd logs"
	SourceClusterOperator Source = "ClusterOperator etcd"
	SourceEtcd            Source = "the etcd resource"
	SourceNodes           Source = "Nodes"
	SourcePods            Source = "etcd pods"
)

// Origin says where a source was read, or why it was not.
type Origin struct {
	// File is the file or directory below the root of the gather, or the command or resource of a live cluster.
	File string
	// Problem is empty if the source was read completely. Otherwise it is a short clause: "missing", "empty", "forbidden".
	Problem string
}

// Evidence is everything that was read. Readers copy what they find and judge nothing: rows of other clusters, of
// unknown members and without a member list all belong here.
type Evidence struct {
	// At is when the evidence was collected; zero if that is not recorded.
	At time.Time
	// Took is how long the collection took, up to At. A file may be from any moment of it.
	Took time.Duration
	// Sources has an entry for each source that a reader tried. A source without one was not looked at.
	Sources map[Source]Origin
	// Notes are sentences about the input as a whole, such as that it was cleaned or is an Insights archive.
	Notes []string

	// ClusterID and Members are from the member list.
	ClusterID uint64
	Members   []Member
	Health    []Health
	Statuses  []Status
	// Alarms are from the alarm list. Those that only an error text names are found by the checks.
	Alarms       []Alarm
	Certificates []Certificate
	Alerts       []Alert
	Logs         []*Log
	// Links are the broken links that the operator reports, and LinksFrom is where they were read; empty if they were
	// not. LinksStale says that no operator keeps that report current.
	Links      []facts.Link
	LinksFrom  string
	LinksStale bool
	// FIPS says what shows the cluster to be in FIPS mode; empty if nothing does.
	FIPS string

	// The fields below are filled by package explain from the objects that were observed; readers leave them empty.

	ClusterOperator *configv1.ClusterOperator
	Etcd            *operatorv1.Etcd
	// Nodes and Machines are those of the control plane; OtherNodes are the remaining Nodes.
	Nodes, OtherNodes []corev1.Node
	Machines          []machinev1beta1.Machine
	// Pods are those of namespace openshift-etcd.
	Pods []corev1.Pod
	// Desired is the desired number of control-plane nodes; 0 if unknown.
	Desired int
	// Upgrading says that ClusterVersion is Progressing.
	Upgrading bool
	// Restoring says that the members of a restored cluster are rejoining by themselves.
	Restoring bool
	// Stock says that the stock operator runs the cluster.
	Stock bool
}

// Member is one entry of the member list.
type Member struct {
	ID uint64
	// Name is empty until the member has started.
	Name                 string
	PeerURLs, ClientURLs []string
	Learner              bool
}

// Health is one row of `etcdctl endpoint health`, unchanged.
type Health struct {
	Endpoint string
	Healthy  bool
	Took     time.Duration
	Error    string
}

// Status is one row of `etcdctl endpoint status`, unchanged.
type Status struct {
	Endpoint                    string
	ClusterID, MemberID, Leader uint64
	Learner                     bool
	Version                     string
	Revision                    int64
	Term, Index, AppliedIndex   uint64
	// Size, InUse and Quota are in bytes. etcd reports Quota since 3.6; without it, that of the pod is used.
	Size, InUse, Quota int64
	Errors             []string
}

// Alarm is one entry of the alarm list.
type Alarm struct {
	MemberID uint64
	// Kind is NOSPACE or CORRUPT.
	Kind string
}

// Certificate is the validity of the certificate in one Secret of openshift-etcd.
type Certificate struct {
	// Name is the name of the Secret.
	Name                string
	NotBefore, NotAfter time.Time
}

// Alert is one firing Prometheus alert about etcd.
type Alert struct {
	// Name and Severity are the labels alertname and severity; Subject is the label pod, node or instance.
	Name, Severity, Subject string
	// Summary is the annotation summary, description or message.
	Summary string
	Since   time.Time
}
