package diagnosis

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/etcdctl"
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

// Evidence is what was read besides the objects. Readers copy what they find and judge nothing: rows of other clusters, of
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

	// Output is what etcdctl printed. Alarms that only an error text names are found by the checks.
	etcdctl.Output
	Certificates []Certificate
	Alerts       []Alert
	Logs         []*Log
	// Terminations are the termination messages of the etcd containers, read as logs.
	Terminations []*Log
	// ObjectCounts has the largest kind of objects first.
	ObjectCounts []ObjectCount
	Latencies    []Latency
	PendingCSRs  []CSR
	// Remarks has the newest first.
	Remarks []Remark
	// Unread names what was found and not read.
	Unread []string
	// HostFiles says that the evidence is from hosts, so that there may be no API. OtherDistribution says that nothing
	// shows them to be OpenShift's.
	HostFiles, OtherDistribution bool
	// Links are the broken links that the operator reports, and LinksFrom is where they were read; empty if they were
	// not. LinksStale says that no operator keeps that report current.
	Links      []facts.Link
	LinksFrom  string
	LinksStale bool
	// FIPS says what shows the cluster to be in FIPS mode; empty if nothing does.
	FIPS string

	// The fields below are filled by package explain; readers leave them empty.

	// Restoring says that the members of a restored cluster are rejoining by themselves.
	Restoring bool
	// Stock says that the stock operator runs the cluster.
	Stock bool
	// OperatorAway says that no operator keeps its conditions current.
	OperatorAway bool
	// OperatorPods say why.
	OperatorPods []corev1.Pod `json:"-"`
	// HandedBack says that the stock operator has run since this one last did.
	HandedBack bool
	// OperatorWaits has this operator's current reason for not changing a member or a revision; nil if that is not known.
	OperatorWaits map[Change]string `json:"-"`
	// Transfers says how far members are with the leader's snapshot.
	Transfers map[facts.MemberID]reason.Finding `json:"-"`
}

// Change is something that the operator does on a node. Without a Node, it stands for all.
type Change struct{ Kind, Node string }

// The kinds of Change.
const (
	Join    = "join"
	Leave   = "leave"
	Install = "install"
	Drain   = "drain"
	// Open is the part of a Join in which the learner opens its database.
	Open = "open"
)

// Remark is a Warning event or a condition of an Object, such as "Machine a", or a logged line: that of a
// controller has no Object, that of an init container "Container POD/NAME", and that of the etcd operator "Operator".
// A condition is current, and has no time.
type Remark struct {
	File, Object, Text string
	At                 time.Time
}

// Paused is the Text of the Remark about a MachineConfigPool that is paused.
const Paused = "spec.paused is true"

// Host is the time of a sosreport and the last error of the kubelet in it, as far as they are known.
type Host struct {
	At      time.Time
	Kubelet Citation
}

// The rows of etcdctl's output.
type (
	Member = etcdctl.Member
	Health = etcdctl.HealthRow
	Status = etcdctl.StatusRow
	Alarm  = etcdctl.Alarm
)

// Certificate is the validity of the certificate in one Secret of openshift-etcd.
type Certificate struct {
	// Name is the name of the Secret.
	Name                string
	NotBefore, NotAfter time.Time
}

// ObjectCount is how many objects of one kind etcd holds. Bytes is 0 if their size is not known.
type ObjectCount struct {
	File, Name   string
	Count, Bytes int64
}

// Latency is the 99th percentile of one of a member's histograms, over the hour before At.
type Latency struct {
	File, Member, Metric string
	P99                  time.Duration
	At                   time.Time
}

// CSR is a kubelet's pending request for a client certificate, or for a serving one if it has no Node. Node may be unknown.
type CSR struct{ File, Name, Node string }

// Alert is one firing Prometheus alert about etcd or a control-plane host.
type Alert struct {
	// Name and Severity are the labels alertname and severity; Subject is the label pod, node or instance.
	Name, Severity, Subject string
	// Summary is the annotation summary, description or message.
	Summary string
	Since   time.Time
	// Runbook is the annotation runbook_url.
	Runbook string
	// OfHost says that it is about a host and not about etcd. Subject is then the name of the Node, if it is one.
	OfHost bool
}
