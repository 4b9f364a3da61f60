package explain

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

// stockConditions are some that belong to controllers of the stock operator.
var stockConditions = []string{"EnvVarControllerDegraded", "EtcdStaticResourcesDegraded", "FSyncControllerDegraded", "ScriptControllerDegraded"}

// NotApplicable is the reason with which this operator keeps the conditions of the stock operator's controllers.
const NotApplicable = "NotApplicable"

// HandedBack reports whether the stock operator has run since this operator last did. What this one published is then stale.
func HandedBack(o *observe.Objects) bool {
	return slices.ContainsFunc(stockConditions, func(name string) bool {
		c := etcdCondition(o, name)
		return c != nil && c.Reason != NotApplicable
	})
}

// StockInCharge reports whether the stock operator runs a cluster. It is taken to, unless something shows that this one does.
func StockInCharge(o *observe.Objects) bool {
	ours := etcdCondition(o, "ExplanationControllerDegraded") != nil || slices.ContainsFunc(o.Pods.Items, isOurPod)
	return !ours || HandedBack(o)
}

// showsOperator reports whether anything was read that tells the two operators apart.
func showsOperator(o *observe.Objects) bool {
	return o.Etcd.Exists.Holds() || slices.ContainsFunc(o.Pods.Items, func(p corev1.Pod) bool { return p.Labels["app"] == "etcd" })
}

// etcdCondition returns a condition of the etcd resource, or nil. Importing library-go's helper would add every Kubernetes
// client and informer to the plugin.
func etcdCondition(o *observe.Objects, name string) *operatorv1.OperatorCondition {
	if !o.Etcd.Exists.Holds() {
		return nil
	}
	return facts.Find(o.Etcd.Value.Status.Conditions, func(c operatorv1.OperatorCondition) bool { return c.Type == name })
}

func isOurPod(pod corev1.Pod) bool {
	return slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool {
		return c.Name == "etcd" && slices.ContainsFunc(c.Command, func(word string) bool { return strings.HasSuffix(word, "/etcd-member") })
	})
}

// Diagnose judges the health of an observed cluster, and corrects its Snapshot where the evidence shows more.
//
// Deprecated: use Inspect, which changes nothing.
func Diagnose(evidence diagnosis.Evidence, seen *observe.Observation) *diagnosis.Report {
	i := (&Inspection{Observation: *seen}).diagnose(evidence)
	seen.Snapshot = i.Snapshot
	return i.Diagnosis
}

// Diagnose adds the verdict to a document that the operator published.
//
// Deprecated: use Inspect.
func (e *Explanation) Diagnose(evidence diagnosis.Evidence, o *observe.Objects) {
	// The document always encodes.
	document, _ := json.Marshal(e)
	published := corev1.ConfigMap{Data: map[string]string{Key: string(document)}}
	published.Name = ConfigMap
	e.Diagnosis = Inspect(&mustgather.Gathered{
		At: evidence.At, Began: evidence.At, Objects: *o, Etcd: evidence.Reading(), Evidence: evidence, ConfigMaps: []corev1.ConfigMap{published},
	}).Diagnosis
}

// Current reports whether the operator keeps the document up to date, as far as is known.
func (e *Explanation) Current() bool {
	return e.NotRunning() == "" && !Stopped(operatorv1.ManagementState(e.Facts.ManagementState))
}

var alarmNames = map[etcdclient.AlarmKind]string{etcdclient.AlarmNoSpace: "NOSPACE", etcdclient.AlarmCorrupt: "CORRUPT"}

// EvidenceOf returns the evidence in one pass of the operator's own observer: the statuses and alarms that etcd gave.
func EvidenceOf(seen *observe.Observation) diagnosis.Evidence {
	etcd, o := &seen.Etcd, &seen.Objects
	e := diagnosis.Evidence{At: seen.Snapshot.ObservedAt, Sources: map[diagnosis.Source]diagnosis.Origin{}}
	e.ClusterID, e.Alarms = etcd.ClusterID, alarmsOf(etcd)
	for source, read := range map[diagnosis.Source]facts.Fact{
		diagnosis.SourceMemberList: etcd.MemberList, diagnosis.SourceHealth: etcd.MemberList, diagnosis.SourceStatus: etcd.MemberList,
		diagnosis.SourceAlarms: etcd.MemberList, diagnosis.SourceClusterOperator: o.ClusterOperator.Exists,
		diagnosis.SourceEtcd: o.Etcd.Exists, diagnosis.SourceNodes: o.Nodes.Complete, diagnosis.SourcePods: o.Pods.Complete,
	} {
		if read.Holds() {
			e.Sources[source] = diagnosis.Origin{}
		}
	}
	for _, m := range etcd.Members {
		e.Members = append(e.Members, diagnosis.Member{ID: uint64(m.ID), Name: m.Name, PeerURLs: m.PeerURLs, ClientURLs: m.ClientURLs, Learner: m.Learner})
		p := facts.Find(etcd.Probes, func(p observe.Probe) bool { return p.Member == m.ID })
		if p == nil || len(m.ClientURLs) == 0 || p.Status == nil && p.OtherCluster == 0 {
			continue
		}
		row := diagnosis.Status{Endpoint: m.ClientURLs[0], ClusterID: cmp.Or(p.OtherCluster, etcd.ClusterID), MemberID: uint64(m.ID)}
		if s := p.Status; s != nil {
			// Revisions are left out: without the committed index they cannot be compared under load.
			row.Leader, row.Size, row.InUse, row.Quota = uint64(s.Leader), s.DatabaseBytes, s.DatabaseUsed, s.DatabaseLimit
		}
		e.Statuses = append(e.Statuses, row)
	}
	return e
}

func alarmsOf(etcd *observe.Etcd) (all []diagnosis.Alarm) {
	for _, a := range etcd.Alarms {
		if kind, known := alarmNames[a.Kind]; known {
			all = append(all, diagnosis.Alarm{MemberID: uint64(a.Member), Kind: kind})
		}
	}
	return all
}
