package diagnosis

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	configv1 "github.com/openshift/api/config/v1"
	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

var now = time.Date(2026, 3, 10, 12, 0, 0, 0, time.UTC)

const day = 24 * time.Hour

func ago(d time.Duration) metav1.Time { return metav1.NewTime(now.Add(-d)) }

// world is what a reader found.
type world struct {
	Evidence
	objects
	Machines []machinev1beta1.Machine
}

func (w *world) observe() *observe.Observation {
	version := &configv1.ClusterVersion{}
	version.Status.Capabilities.EnabledCapabilities = []configv1.ClusterVersionCapability{configv1.ClusterVersionCapabilityMachineAPI}
	if w.Upgrading {
		version.Status.Conditions = []configv1.ClusterOperatorStatusCondition{{Type: "Progressing", Status: "True"}}
	}
	for i := range w.Nodes {
		metav1.SetMetaDataLabel(&w.Nodes[i].ObjectMeta, observe.ControlPlaneLabels[0], "")
	}
	for i := range w.Machines {
		metav1.SetMetaDataLabel(&w.Machines[i].ObjectMeta, "machine.openshift.io/cluster-api-machine-role", "master")
	}
	seen := observe.Once(observe.Pass{At: w.At, Etcd: w.Reading(), Objects: observe.Objects{
		ClusterVersion: observe.Found(version), Etcd: observe.Found(w.Etcd), Pods: observe.Listed(w.Pods),
		ClusterOperator: observe.Object[configv1.ClusterOperator]{Exists: facts.Known(w.ClusterOperator != nil), Value: w.ClusterOperator},
		Nodes:           observe.Listed(w.Nodes), OtherNodes: observe.Listed(w.OtherNodes), Machines: observe.Listed(w.Machines),
	}})
	seen.Snapshot.Desired.Replicas = 3
	return &seen
}

func (w *world) diagnose() *Report { return Diagnose(w.Evidence, w.observe()) }

type edit = func(*world)

// healthy is a cluster of m0, m1 and m2, of which m0 leads.
func healthy(edits ...edit) *world {
	e := &world{Evidence: Evidence{At: now, Sources: map[Source]Origin{}}, objects: objects{Etcd: &operatorv1.Etcd{}}}
	e.ClusterID, e.Whole.Health, e.Whole.Statuses, e.Whole.Alarms = 0xc1, true, true, true
	for _, s := range sources {
		e.Sources[s] = Origin{File: "file of " + string(s)}
	}
	for _, change := range append([]edit{addHost, addHost, addHost}, edits...) {
		change(e)
	}
	return e
}

func addHost(e *world) {
	i := len(e.Nodes)
	name, address, id := fmt.Sprint("m", i), fmt.Sprint("192.0.2.", i), uint64(0xa0+i)
	client := "https://" + address + ":2379"
	e.Members = append(e.Members, Member{ID: id, Name: name, PeerURLs: []string{"https://" + address + ":2380"}, ClientURLs: []string{client}})
	e.Health = append(e.Health, Health{Endpoint: client, Healthy: true, Took: 9 * time.Millisecond})
	e.Statuses = append(e.Statuses, Status{
		Endpoint: client, ClusterID: 0xc1, MemberID: id, Leader: 0xa0, Revision: 5000, Index: 9000, AppliedIndex: 9000, Size: 90 << 20, InUse: 80 << 20,
	})
	e.Nodes = append(e.Nodes, corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name}, Status: corev1.NodeStatus{
		Addresses:  []corev1.NodeAddress{{Type: corev1.NodeInternalIP, Address: address}},
		Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}},
	}})
	e.Machines = append(e.Machines, machinev1beta1.Machine{
		ObjectMeta: metav1.ObjectMeta{Name: "machine-" + name}, Status: machinev1beta1.MachineStatus{NodeRef: &corev1.ObjectReference{Name: name}},
	})
	e.Pods = append(e.Pods, corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: "etcd-" + name, Labels: map[string]string{"app": "etcd"}},
		Spec:       corev1.PodSpec{NodeName: name}, Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{Name: "etcd"}}},
	})
	e.Logs = append(e.Logs, &Log{Member: name, File: name + ".log", From: now.Add(-30 * day), To: now})
}

func unread(all ...Source) edit {
	return func(e *world) {
		for _, s := range all {
			e.Sources[s] = Origin{Problem: "empty"}
			switch s {
			case SourceMemberList:
				e.Members, e.ClusterID = nil, 0
			case SourceHealth:
				e.Health = nil
			case SourceStatus:
				e.Statuses = nil
			}
		}
	}
}

func says(i int, why string) edit {
	return func(e *world) { e.Health[i].Healthy, e.Health[i].Error = false, why }
}

func down(i int, d time.Duration) edit {
	return func(e *world) {
		says(i, "context deadline exceeded")(e)
		e.Statuses = slices.DeleteFunc(e.Statuses, func(s Status) bool { return s.MemberID == uint64(0xa0+i) })
		e.Pods[i].Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionFalse, LastTransitionTime: ago(d)}}
	}
}

func notReady(i int, d time.Duration) edit {
	return func(e *world) {
		e.Nodes[i].Status.Conditions[0].Status, e.Nodes[i].Status.Conditions[0].LastTransitionTime = corev1.ConditionUnknown, ago(d)
	}
}

func updating(i int) edit {
	return func(e *world) { e.Upgrading, e.Nodes[i].Spec.Unschedulable = true, true }
}

func cordoned(i int, since time.Duration) edit {
	return func(e *world) {
		e.Nodes[i].Spec.Taints = []corev1.Taint{{Key: corev1.TaintNodeUnschedulable, TimeAdded: new(ago(since))}}
	}
}

func installing(e *world) {
	e.Etcd.Status.NodeStatuses = []operatorv1.NodeStatus{{NodeName: "m1", CurrentRevision: 7, TargetRevision: 8}}
}

func learner(e *world) {
	addHost(e)
	says(3, "etcdserver: rpc not supported for learner")(e)
	e.Members[3].Learner = true
}

// logged adds n events to the log of m1, a minute apart, the last one d ago.
func logged(kind EventKind, n int, d, took time.Duration) edit {
	return func(e *world) {
		for i := range n {
			e.Logs[1].Add(kind, now.Add(-d-time.Duration(i)*time.Minute), took)
		}
	}
}

func exited(i int, why string, restarts int32, d, ran time.Duration) edit {
	return func(e *world) {
		s := &e.Pods[i].Status.ContainerStatuses[0]
		s.RestartCount = restarts
		s.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{Reason: why, ExitCode: 1, StartedAt: ago(d + ran), FinishedAt: ago(d)}
	}
}

func crashes(i int) edit {
	return func(e *world) {
		e.Pods[i].Status.ContainerStatuses[0].State.Waiting = &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}
	}
}

func reports(kind string, status operatorv1.ConditionStatus, d time.Duration) edit {
	return func(e *world) {
		e.Etcd.Status.Conditions = append(e.Etcd.Status.Conditions,
			operatorv1.OperatorCondition{Type: kind, Status: status, Message: "its message", LastTransitionTime: ago(d)})
	}
}

func cert(name string, left time.Duration) edit {
	return func(e *world) {
		e.Certificates = append(e.Certificates, Certificate{Name: name, NotBefore: now.Add(-900 * day), NotAfter: now.Add(left)})
	}
}

func size(size, inUse int64) edit {
	return func(e *world) { e.Statuses[1].Size, e.Statuses[1].InUse = size, inUse }
}

func stray(e *world) { e.Statuses[2].ClusterID, e.Statuses[2].Leader = 0xc2, 0xa2 }

// forced is m2 after --force-new-cluster, and the member list is its own.
func forced(e *world) { e.Statuses[2].Leader, e.Members = 0xa2, e.Members[2:] }

func noPod(i int) edit { return func(e *world) { e.Pods = slices.Delete(e.Pods, i, i+1) } }

// created sets the age of the last Node, and of all others.
func created(others, last time.Duration) edit {
	return func(e *world) {
		for i := range e.Nodes {
			e.Nodes[i].CreationTimestamp = ago(others)
		}
		e.Nodes[len(e.Nodes)-1].CreationTimestamp = ago(last)
	}
}

func masked(e *world) {
	const address, client = "xxx.xxx.xxx.xxx", "https://xxx.xxx.xxx.xxx:2379"
	for i := range e.Nodes {
		e.Nodes[i].Status.Addresses[0].Address, e.Health[i].Endpoint, e.Statuses[i].Endpoint = address, client, client
		e.Members[i].PeerURLs, e.Members[i].ClientURLs = []string{"https://" + address + ":2380"}, []string{client}
	}
}

func TestVerdicts(t *testing.T) {
	const minute = time.Minute
	warnings := strings.NewReplacer("delete nothing", "", "do not restart, drain, defragment or remove", "")
	for _, test := range []struct {
		name    string
		edits   []edit
		verdict Verdict
		// first is the code of the first finding; text is somewhere in the report.
		first, text string
	}{
		{"healthy", nil, Healthy, "", "3 of 3 voting members answer"},
		{"alarms not read", []edit{unread(SourceAlarms)}, Healthy, "", "alarms are not known"},
		{"status not read", []edit{unread(SourceStatus)}, Healthy, "", "cluster IDs, revisions and sizes are not known"},
		{"etcd not asked", []edit{unread(SourceMemberList, SourceHealth, SourceStatus)}, CannotTell, "", "member list (empty)"},
		{"only a member list", []edit{unread(SourceHealth, SourceStatus)}, CannotTell, "", "nothing shows"},
		{"no member list", []edit{unread(SourceMemberList)}, CannotTell, "", "3 endpoints answer"},
		{"one voter not asked", []edit{func(e *world) { e.Health, e.Statuses = e.Health[:2], e.Statuses[:2] }}, CannotTell, "", "health of m2"},

		{"another cluster", []edit{stray}, AtRisk, SplitBrain, "m2 is not healthy, because its address answers for another etcd cluster, c2 instead of c1"},
		{"list of the stray one", []edit{stray, func(e *world) { e.ClusterID, e.Members = 0xc2, e.Members[2:] }},
			AtRisk, SplitBrain, "m2 is not healthy, because its address answers for another etcd cluster, c2 instead of c1"},
		{"forced new cluster", []edit{func(e *world) { e.Statuses[2].Leader = 0xa2 }}, AtRisk, SplitBrain, "m0 and m2 each claim"},
		{"forced new cluster with its list", []edit{func(e *world) { e.Statuses[2].Leader, e.Members = 0xa2, e.Members[2:] }},
			AtRisk, SplitBrain, "m0 and m2 each claim"},
		{"one against one", []edit{stray, down(0, day)}, Down, SplitBrain, "m1 and m2 answer for different etcd clusters, c1 and c2"},
		{"its list, and no row of the other leader", []edit{forced, down(0, day)}, AtRisk, SplitBrain, "lacks the etcd that answers on m1"},
		{"its list, and no status", []edit{forced, unread(SourceStatus)}, AtRisk, SplitBrain, "lacks the etcd that answers on m0 and m1"},
		{"another member at the address", []edit{func(e *world) { e.Statuses[2].MemberID = 0xff }}, AtRisk, "MemberNotListed", "m2: member ff"},
		{"no leader between two checks", []edit{func(e *world) { e.Statuses[1].Leader = 0 }}, AtRisk, "NoLeader", "m1 had no leader"},
		{"quorum lost without health checks", []edit{down(1, day), down(2, day), unread(SourceHealth), func(e *world) { e.Statuses[0].Leader = 0 }},
			Down, QuorumLost, "probably lost: no member is known to be healthy, and 1 member answers without a leader"},
		{"the bootstrap member is left over", []edit{func(e *world) {
			e.Members = append(e.Members, Member{ID: 0xb0, Name: "etcd-bootstrap", ClientURLs: []string{"https://192.0.2.9:2379"}})
		}}, CannotTell, "", "health of etcd-bootstrap"},
		{"one placeholder for all addresses", []edit{masked}, Healthy, "", "3 of 3"},
		{"same index", []edit{func(e *world) { e.Statuses[1].Revision-- }}, AtRisk, RevisionsDiffer, "the data of m1 probably"},
		{"nearly the same index", []edit{func(e *world) { e.Statuses[0].Revision, e.Statuses[0].AppliedIndex = 4000, 9002 }},
			AtRisk, RevisionsDiffer, "the data of m0 probably"},
		{"a member lags", []edit{func(e *world) { e.Statuses[1].Revision, e.Statuses[1].AppliedIndex = 4000, 8000 }}, Healthy, "", ""},
		{"an entry is being applied", []edit{func(e *world) { e.Statuses[1].Revision, e.Statuses[1].Index = 5001, 9001 }}, Healthy, "", ""},

		{"quorum lost", []edit{down(1, day), down(2, day)}, Down, QuorumLost, "1 of 3 voting members are healthy"},
		{"quorum lost in an upgrade", []edit{updating(1), down(1, minute), down(2, minute)}, Down, QuorumLost, "delete nothing"},
		{"quorum lost without a list", []edit{down(1, day), down(2, day), says(0, "timeout"), unread(SourceMemberList),
			func(e *world) { e.Statuses[0].Leader = 0 }}, Down, QuorumLost, "no endpoint is healthy, and 1 member answers without a leader"},
		{"quorum lost by the operator's word", []edit{unread(SourceHealth, SourceStatus), reports("EtcdMembersAvailable", "False", day)},
			Down, QuorumLost, "probably lost"},
		{"a member is down", []edit{down(1, minute), notReady(1, minute)}, AtRisk, "MemberDown", "its Node is NotReady; one more failure"},
		{"a voter never started", []edit{func(e *world) { e.Members[2].Name, e.Members[2].ClientURLs = "", nil }}, AtRisk, "MemberDown", "never started"},
		{"too few", []edit{down(2, day), func(e *world) { e.Members = e.Members[:2] }}, AtRisk, "TooFewMembers", "2 of 3 voting members"},

		{"alarm", []edit{func(e *world) { e.Alarms = []Alarm{{MemberID: 0xa1, Kind: "CORRUPT"}} }}, Down, AlarmRaised, "CORRUPT alarm of m1"},
		{"alarm of a removed member", []edit{func(e *world) { e.Alarms = []Alarm{{MemberID: 0xff, Kind: "NOSPACE"}} }}, Down, AlarmRaised, "a member that is gone (ff)"},
		{"alarm in a status", []edit{func(e *world) { e.Statuses[0].Errors = []string{"memberID:161  alarm:NOSPACE"} }}, Down, AlarmRaised, "alarm of m1"},
		{"alarm in a health check", []edit{says(0, "Active Alarm(s): NOSPACE "), says(1, "Active Alarm(s): NOSPACE ")}, Down, AlarmRaised, "NOSPACE"},
		{"alarm in an error", []edit{says(0, "etcdserver: corrupt cluster")}, Down, AlarmRaised, "CORRUPT"},

		{"nearly full", []edit{size(7<<30, 7<<30)}, AtRisk, "DatabaseNearlyFull", "m1 has reached 88%"},
		{"a larger quota", []edit{size(7<<30, 7<<30), func(e *world) { e.Etcd.Spec.BackendQuotaGiB = 16 }}, Healthy, "", ""},
		{"the pod's quota", []edit{size(2<<30, 2<<30), func(e *world) {
			e.Pods[1].Spec.Containers = []corev1.Container{{Env: []corev1.EnvVar{{Name: "ETCD_QUOTA_BACKEND_BYTES", Value: "2147483648"}}}}
		}}, AtRisk, "DatabaseNearlyFull", "100%"},
		{"fragmented", []edit{size(5<<30, 1<<30)}, AtRisk, "DatabaseFragmented", "in use 1.00 GiB"},
		{"small and fragmented", []edit{size(200<<20, 90<<20)}, Healthy, "DatabaseFragmented", ""},
		{"expired", []edit{cert("etcd-signer", 2*day), cert("etcd-peer-m1", -day)}, AtRisk, "CertificateExpired", "etcd-signer expires at 2026-03-12"},
		{"expires soon", []edit{cert("etcd-client", 20*day)}, AtRisk, "CertificateExpiring", ""},
		{"certificates that do not matter", []edit{cert("etcd-client", 90*day), cert("etcd-serving-metrics-old", -day)}, Healthy, "", ""},

		{"Degraded", []edit{reports("EtcdMembersDegraded", "True", minute)}, AtRisk, "EtcdCondition", "its message"},
		{"ClusterOperator", []edit{func(e *world) {
			e.ClusterOperator = &configv1.ClusterOperator{}
			e.ClusterOperator.Status.Conditions = []configv1.ClusterOperatorStatusCondition{{Type: "Degraded", Status: "True"}}
		}}, AtRisk, ClusterOperatorCondition, "Degraded=True"},
		{"alert", []edit{func(e *world) { e.Alerts = []Alert{{Name: "etcdNoLeader", Severity: "critical"}} }}, AtRisk, "AlertFiring", "etcdNoLeader"},
		{"informative alert", []edit{func(e *world) { e.Alerts = []Alert{{Name: "etcdX", Severity: "info"}} }}, Healthy, "AlertFiring", ""},
		{"NotReady", []edit{notReady(2, minute)}, AtRisk, "NodeNotReady", "m2"},
		{"OOM kill", []edit{exited(1, "OOMKilled", 1, minute, day)}, AtRisk, "OOMKilled", "the last at 2026-03-10T11:59:00Z"},
		{"old OOM kill", []edit{exited(1, "OOMKilled", 1, 7*day, day)}, Healthy, "OOMKilled", "in the past"},
		{"restarts", []edit{exited(1, "Error", 9, minute, minute)}, AtRisk, "Restarted", "9 restarts"},
		{"reboots", []edit{exited(1, "Error", 9, minute, 20*day)}, Healthy, "Restarted", ""},

		{"slow disk", []edit{logged(SlowSync, 12, 0, 3*time.Second), logged(Election, 15, 0, 0)}, AtRisk, "SlowDisk",
			"m1: 12 from 2026-03-10T11:49:00Z to 2026-03-10T12:00:00Z, the worst 3s"},
		{"a bad hour last week", []edit{logged(SlowSync, 60, 7*day, 3*time.Second), logged(Election, 60, 7*day, 0)}, Healthy, "SlowDisk", "in the past"},
		{"a slow disk when a long gather began", []edit{logged(SlowSync, 12, 75*minute, time.Second), func(e *world) { e.Took = 80 * minute }},
			AtRisk, "SlowDisk", "12 in the last hour"},
		{"a slow sync now and then", []edit{logged(SlowSync, 9, 5*time.Hour, time.Second), logged(SlowSync, 1, 0, time.Second)}, AtRisk, "SlowDisk", ""},
		{"all members stall", []edit{func(e *world) {
			for i := range 150 {
				e.Logs[i%3].Add(SlowApply, now, 8*time.Second)
			}
		}}, AtRisk, "SlowRequests", ""},
		{"OOM kills every few hours", []edit{exited(1, "OOMKilled", 200, 2*time.Hour, 3*time.Hour)}, AtRisk, "OOMKilled", ""},
		{"no timestamp", []edit{cert("etcd-signer", -day), func(e *world) {
			e.At, e.Logs, e.Nodes[0].Status.Conditions[0].LastHeartbeatTime = time.Time{}, nil, ago(minute)
		}}, AtRisk, "CertificateExpired", "2026-03-10T11:59:00Z, is used instead"},
		{"replacement without Machines", []edit{learner, created(90*day, minute), func(e *world) { e.Machines = nil }},
			Healthy, "TooManyControlPlaneNodes", ""},
		{"one Node too many for weeks", []edit{addHost, created(90*day, 20*day)}, AtRisk, "TooManyControlPlaneNodes", ""},
		{"elections", []edit{logged(Election, 6, 0, 0)}, AtRisk, "FrequentElections", "6 in the last hour"},
		{"slow applies", []edit{logged(SlowApply, 6, 0, 2*time.Second)}, AtRisk, "SlowRequests", ""},
		{"one slow member", []edit{logged(SlowApply, 55, 0, 300*time.Millisecond)}, AtRisk, "SlowRequests", "on m1: 55"},
		{"everyday slow applies", []edit{logged(SlowApply, 55, 0, 300*time.Millisecond), func(e *world) {
			e.Logs[0].series = e.Logs[1].series
		}}, Healthy, "SlowRequests", ""},
		{"the first election", []edit{logged(Election, 1, 0, 0)}, Healthy, "", ""},
		{"cut off", []edit{says(1, "timeout"), func(e *world) { e.Statuses[1].Leader = 0 }}, AtRisk, "MemberDown", "m1 is cut off"},
		{"late heartbeats", []edit{logged(LateHeartbeat, 6, 0, 2*time.Second)}, AtRisk, "LateHeartbeats", ""},
		{"clock drift", []edit{logged(ClockDrift, 3, 0, -4*time.Second)}, AtRisk, "ClockDrift", "the worst 4s"},
		{"snapshots", []edit{learner, logged(SnapshotFailed, 3, 0, 0)}, AtRisk, "SnapshotsFail", ""},
		{"slow health check", []edit{func(e *world) { e.Health[0].Took = 3 * time.Second }}, AtRisk, "SlowHealthCheck", "took 3s"},

		{"one name twice", []edit{func(e *world) { e.Members[2].Name = "m1" }}, AtRisk, "DuplicateMemberName", "2 members are named m1"},
		{"one address twice", []edit{func(e *world) {
			e.OtherNodes = []corev1.Node{{ObjectMeta: metav1.ObjectMeta{Name: "w"}, Status: e.Nodes[1].Status}}
		}}, AtRisk, "DuplicateNodeAddress", "m1 and w"},
		{"address changed", []edit{func(e *world) { e.Nodes[1].Status.Addresses[0].Address = "192.0.2.99" }}, AtRisk, "AddressMoved", "its Node has 192.0.2.99"},
		{"floating address", []edit{func(e *world) { e.Members[2].PeerURLs = e.Members[0].PeerURLs }}, AtRisk, "AddressMoved",
			"by name it is Node m2 (Machine machine-m2), but its address 192.0.2.0 has moved to Node m0 (Machine machine-m0), which has a member"},
		{"a worker has the address", []edit{func(e *world) {
			e.OtherNodes = []corev1.Node{{ObjectMeta: metav1.ObjectMeta{Name: "w"}, Status: *e.Nodes[1].Status.DeepCopy()}}
			e.Nodes[1].Status.Addresses[0].Address = "192.0.2.99"
		}}, AtRisk, "AddressMoved", "its Node has 192.0.2.99"},
		{"a failure in a damaged file", []edit{down(1, day), func(e *world) { e.Whole.Health = false }}, AtRisk, "MemberDown", "m1"},
		{"IPv6 spelled in two ways", []edit{func(e *world) {
			e.Members[1].PeerURLs, e.Nodes[1].Status.Addresses[0].Address = []string{"https://[2001:DB8:0::1]:2380"}, "2001:db8::1"
		}}, Healthy, "", ""},
		{"Node deleted", []edit{func(e *world) { e.Nodes = e.Nodes[:2] }}, AtRisk, "MemberWithoutNode", "m2"},
		{"too many Nodes", []edit{addHost, addHost}, AtRisk, "TooManyControlPlaneNodes", "5 control-plane Nodes where 3"},
		{"one worker labelled", []edit{addHost, func(e *world) { e.Nodes[3].Labels = map[string]string{"node-role.kubernetes.io/worker": ""} }},
			AtRisk, "TooManyControlPlaneNodes", "workers: m3"},

		{"replacement: learner starts", []edit{learner, down(3, minute), crashes(3), reports("EtcdMembersDegraded", "True", minute)}, Healthy, "CrashLoop", "m3 is joining"},
		{"replacement: learner is stuck", []edit{learner, down(3, day)}, AtRisk, "LearnerStuck", ""},
		{"replacement: new voter not asked", []edit{addHost, func(e *world) { e.Health, e.Statuses = e.Health[:3], e.Statuses[:3] }},
			Healthy, "TooManyControlPlaneNodes", "3 of 4"},
		{"replacement: old host stops", []edit{addHost, down(1, minute), notReady(1, minute), func(e *world) { e.Machines[1].DeletionTimestamp = new(ago(minute)) }},
			Healthy, MemberRestarting, "machine-m1 is being replaced"},
		{"upgrade: reboot", []edit{updating(1), down(1, minute), notReady(1, minute), logged(Election, 6, 0, 0), reports("NodeControllerDegraded", "True", minute)},
			Healthy, MemberRestarting, "2 of 3 voting members answer; m1 is away"},
		{"upgrade: host stays away", []edit{updating(1), down(1, time.Hour), notReady(1, time.Hour)}, AtRisk, "MemberDown", ""},
		{"upgrade: no pod yet", []edit{updating(1), cordoned(1, minute), down(1, minute), noPod(1)}, Healthy, MemberRestarting, "being updated"},
		{"upgrade: no pod for days", []edit{updating(1), cordoned(1, 3*day), down(1, minute), noPod(1)}, AtRisk, "MemberDown", ""},
		{"upgrade: another member fails", []edit{updating(1), down(2, minute)}, AtRisk, "MemberDown", "m2"},
		{"upgrade: lasting condition", []edit{updating(1), reports("NodeControllerDegraded", "True", time.Hour)}, AtRisk, "EtcdCondition", ""},
		{"rollout", []edit{installing, down(1, minute)}, Healthy, MemberRestarting, "revision 8"},
		{"rollout delays a health check", []edit{installing, func(e *world) { e.Health[1].Took = 4 * time.Second }}, Healthy, "SlowHealthCheck", "took 4s"},
		{"rollout beside a slow member", []edit{installing, func(e *world) { e.Health[0].Took = 4 * time.Second }}, AtRisk, "SlowHealthCheck", "took 4s"},
		{"rollout without a pod", []edit{installing, down(1, minute), noPod(1), reports("NodeInstallerProgressing", "True", 10*minute)},
			Healthy, MemberRestarting, ""},
		{"rollout without a pod for days", []edit{installing, down(1, minute), noPod(1), reports("NodeInstallerProgressing", "True", 3*day)},
			AtRisk, "MemberDown", ""},
		{"rollout crashes", []edit{installing, down(1, minute), crashes(1)}, AtRisk, "MemberDown", "keeps crashing"},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := healthy(test.edits...).diagnose()
			first, text := "", fmt.Sprintf("%+v", *r)
			if len(r.Findings) > 0 {
				first = r.Findings[0].Code
			}
			if r.Verdict != test.verdict || first != test.first || !strings.Contains(text, test.text) {
				t.Errorf("want %s, %q first, and %q; got %s", test.verdict, test.first, test.text, text)
			}
			for _, f := range r.Findings {
				if len(f.Evidence) == 0 || f.Evidence[0].File == "" || f.Remedy == "" {
					t.Errorf("no evidence or no remedy: %+v", f)
				}
				if rest := warnings.Replace(f.Remedy); strings.Contains(rest, "delete") || strings.Contains(rest, "remove") {
					t.Errorf("a remedy destroys something: %s", f.Remedy)
				}
			}
		})
	}
}

func TestQuorumHasOneAnswerWithAndWithoutADiagnosis(t *testing.T) {
	for name, test := range map[string]struct {
		edits []edit
		moved bool
		want  facts.Fact
	}{
		"one is down":                {[]edit{down(2, day)}, false, facts.True},
		"two are down":               {[]edit{down(1, day), down(2, day)}, false, facts.False},
		"one is down, one has moved": {[]edit{down(2, day)}, true, facts.True},
	} {
		w := healthy(test.edits...)
		seen := w.observe()
		seen.Snapshot.Members[1].Unreachable = test.moved
		r := Diagnose(w.Evidence, seen)
		counted, _ := CountQuorum(facts.NewView(&seen.Snapshot), seen.Etcd.Probes)
		if counted != test.want || r.Quorum != test.want || r.Has(QuorumLost) != test.want.Fails() {
			t.Errorf("%s: counted %v, diagnosed %v: %s", name, counted, r.Quorum, r.Summary)
		}
	}
}

func TestNoEvidenceIsNotHealthy(t *testing.T) {
	if r := Diagnose(Evidence{}, &observe.Observation{}); r.Verdict != CannotTell || len(r.NotLookedAt) != len(sources) {
		t.Errorf("%+v", r)
	}
}

func TestAPastedCommandHasNoNameThatAShellObeys(t *testing.T) {
	r := healthy(notReady(1, day), func(e *world) { e.Nodes[1].Name = "m1; reboot" }).diagnose()
	if !r.Has("NodeNotReady") || slices.ContainsFunc(r.Findings, func(f Finding) bool { return strings.Contains(f.Remedy, "reboot") }) {
		t.Errorf("%+v", r.Findings)
	}
}

func TestALongLogKeepsItsCountsInBoundedMemory(t *testing.T) {
	const n = 10 * maxBuckets
	e := healthy(logged(SlowSync, n, 0, time.Second))
	got := newCluster(e.Evidence, e.observe()).tally(e.Logs[1], SlowSync)
	if buckets := len(e.Logs[1].Buckets()); buckets > maxBuckets || got.all.Count != n || !got.all.Last.Equal(now) || got.recent.Count > 80 {
		t.Errorf("%d buckets, %+v", buckets, got)
	}
}

func TestThePodOfARemovedNodeIsNoFinding(t *testing.T) {
	replaced := func(e *world) { e.Members, e.Health, e.Statuses = e.Members[:3], e.Health[:3], e.Statuses[:3] }
	gone := func(e *world) { e.Nodes, e.Machines = e.Nodes[:3], e.Machines[:3] }
	crashed := exited(3, "Error", 1, time.Minute, day)
	if !healthy(addHost, crashed, replaced).diagnose().Has("Restarted") {
		t.Error("the restart is not reported while the Node exists")
	}
	if r := healthy(addHost, crashed, replaced, gone).diagnose(); r.Has("Restarted") {
		t.Errorf("findings: %+v", r.Findings)
	}
	if !healthy(addHost, crashed, replaced, gone, unread(SourceNodes)).diagnose().Has("Restarted") {
		t.Error("the restart is not reported although the Nodes could not be read")
	}
}

func TestATimelineHasEachRestartOnce(t *testing.T) {
	r := healthy(exited(0, "Error", 1, time.Hour, day), exited(1, "Error", 1, time.Hour, day), logged(Restart, 1, 59*time.Minute, 0)).diagnose()
	for i, want := range []int{1, 1, 0} {
		if got := r.Timelines[i].Events; len(got) != want {
			t.Errorf("m%d: %+v", i, got)
		}
	}
}
