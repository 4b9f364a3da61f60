package explain

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	configv1 "github.com/openshift/api/config/v1"
	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// stockConditions are some that belong to controllers of the stock operator.
var stockConditions = []string{"EnvVarControllerDegraded", "EtcdStaticResourcesDegraded", "FSyncControllerDegraded", "ScriptControllerDegraded"}

// NotApplicable is the reason with which this operator keeps the conditions of the stock operator's controllers.
const NotApplicable = "NotApplicable"

// HandedBack reports whether the stock operator has run since this operator last did. What this one published is then stale.
func HandedBack(o *observe.Objects) bool {
	return slices.ContainsFunc(stockConditions, func(name string) bool {
		return hasCondition(o, name) && operatorCondition(o.Etcd.Value.Status.Conditions, name).Reason != NotApplicable
	})
}

// StockInCharge reports whether the stock operator runs a cluster. It is taken to, unless something shows that this one does.
func StockInCharge(o *observe.Objects) bool {
	ours := hasCondition(o, "ExplanationControllerDegraded") || slices.ContainsFunc(o.Pods.Items, isOurPod)
	return !ours || HandedBack(o)
}

func hasCondition(o *observe.Objects, name string) bool {
	return o.Etcd.Exists.Holds() && operatorCondition(o.Etcd.Value.Status.Conditions, name) != nil
}

func isOurPod(pod corev1.Pod) bool {
	return slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool {
		return c.Name == "etcd" && slices.ContainsFunc(c.Command, func(word string) bool { return strings.HasSuffix(word, "/etcd-member") })
	})
}

// withObjects completes what a reader has collected.
func withObjects(e diagnosis.Evidence, o *observe.Objects) diagnosis.Evidence {
	e.ClusterOperator, e.Etcd, e.Stock = o.ClusterOperator.Value, o.Etcd.Value, StockInCharge(o)
	e.Nodes, e.OtherNodes, e.Machines, e.Pods = o.Nodes.Items, o.OtherNodes.Items, o.ControlPlaneMachines(), o.Pods.Items
	e.Upgrading = o.ClusterVersion.Exists.Holds() && conditionIsTrue(o.ClusterVersion.Value.Status.Conditions, configv1.OperatorProgressing)
	return e
}

// withOperatorState discounts the links in a report that the operator no longer updates.
func withOperatorState(e diagnosis.Evidence, o *observe.Objects) diagnosis.Evidence {
	if HandedBack(o) {
		e.Links = nil
	}
	e.LinksStale = e.LinksStale || o.Etcd.Exists.Holds() && Stopped(o.Etcd.Value.Spec.ManagementState)
	return e
}

// Diagnose judges the health of an observed cluster, and corrects its Snapshot where the evidence shows more than the one
// pass that the Snapshot was made from.
func Diagnose(evidence diagnosis.Evidence, seen *observe.Observation) *diagnosis.Report {
	s := &seen.Snapshot
	evidence = withObjects(evidence, &seen.Objects)
	evidence.Desired, evidence.Restoring = s.Desired.Replicas, seen.Etcd.GrowsBack()
	if s.LinksAsked {
		evidence.Links, evidence.LinksFrom = facts.NewView(s).BrokenLinks(), "the members' probes"
	} else {
		evidence = withOperatorState(evidence, &seen.Objects)
	}
	report := diagnosis.Diagnose(evidence)
	if !s.LinksAsked {
		s.Links = report.Links
	}
	s.VotersAgree = facts.True
	for _, f := range report.Findings {
		switch {
		case f.Code == diagnosis.RevisionsDiffer:
			s.VotersAgree, s.Deviation = facts.False, f.Message
		case f.Code == diagnosis.SplitBrain && !slices.ContainsFunc(s.Members, func(m facts.Member) bool { return m.OtherCluster != 0 }):
			// The member list may be that of the wrong side.
			s.MemberList, s.Members, s.Leader = facts.Unknown, nil, 0
		}
	}
	return report
}

// Diagnose adds the verdict to a document that the operator published. If etcd itself was not asked, the document's
// members stand in, as long as the operator keeps it current.
func (e *Explanation) Diagnose(evidence diagnosis.Evidence, o *observe.Objects) {
	evidence = withObjects(evidence, o)
	evidence.Desired, evidence.Restoring, evidence.Stock = ptr.Deref(e.Facts.DesiredReplicas, 0), e.growsBack(), false
	if len(evidence.Health)+len(evidence.Statuses) == 0 && e.Facts.MembersKnown && e.Current() {
		e.addMembers(&evidence)
	}
	e.addLinks(&evidence)
	evidence.LinksStale = evidence.LinksStale || !e.Current()
	e.Diagnosis = diagnosis.Diagnose(withOperatorState(evidence, o))
}

// Current reports whether the operator keeps the document up to date, as far as is known.
func (e *Explanation) Current() bool {
	return !slices.ContainsFunc(e.Warnings, func(w Warning) bool { return w.Reason == OperatorNotRunning }) &&
		!Stopped(operatorv1.ManagementState(e.Facts.ManagementState))
}

// addMembers states what the document says about members as the rows that etcdctl would give.
func (e *Explanation) addMembers(evidence *diagnosis.Evidence) {
	sources := map[diagnosis.Source]diagnosis.Origin{}
	maps.Copy(sources, evidence.Sources)
	for _, source := range []diagnosis.Source{diagnosis.SourceMemberList, diagnosis.SourceHealth, diagnosis.SourceAlarms} {
		sources[source] = diagnosis.Origin{File: "ConfigMap " + ConfigMap}
	}
	evidence.Sources, evidence.Members = sources, nil
	for _, m := range e.Members {
		id, _ := strconv.ParseUint(m.MemberID, 16, 64)
		member := diagnosis.Member{ID: id, Name: m.Name, PeerURLs: m.PeerURLs, Learner: !m.Voting}
		if m.Started {
			member.ClientURLs = []string{m.MemberID}
		}
		evidence.Members = append(evidence.Members, member)
		if healthy := m.Health == "Healthy"; m.Started && (m.Health != "Unknown" || e.Quorum.Held.Fails()) {
			evidence.Health = append(evidence.Health, diagnosis.Health{Endpoint: m.MemberID, Healthy: healthy, Error: string(m.Error)})
		}
		for _, kind := range m.Alarms {
			evidence.Alarms = append(evidence.Alarms, diagnosis.Alarm{MemberID: id, Kind: kind})
		}
	}
}

var alarmNames = map[etcdclient.AlarmKind]string{etcdclient.AlarmNoSpace: "NOSPACE", etcdclient.AlarmCorrupt: "CORRUPT"}

// EvidenceOf returns the evidence in one pass of the operator's own observer.
func EvidenceOf(seen *observe.Observation) diagnosis.Evidence {
	etcd, o := &seen.Etcd, &seen.Objects
	e := diagnosis.Evidence{At: seen.Snapshot.ObservedAt, ClusterID: etcd.ClusterID, Sources: map[diagnosis.Source]diagnosis.Origin{}}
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
		i := slices.IndexFunc(etcd.Probes, func(p observe.Probe) bool { return p.Member == m.ID })
		if i < 0 || len(m.ClientURLs) == 0 {
			continue
		}
		p := etcd.Probes[i]
		if p.Served != facts.Unknown {
			e.Health = append(e.Health, diagnosis.Health{Endpoint: m.ClientURLs[0], Healthy: p.Served.Holds(), Error: p.Error})
		}
		row := diagnosis.Status{Endpoint: m.ClientURLs[0], ClusterID: cmp.Or(p.OtherCluster, etcd.ClusterID), MemberID: uint64(m.ID)}
		if s := p.Status; s != nil {
			// Revisions are left out: without the committed index they cannot be compared under load.
			row.Leader, row.Size, row.InUse, row.Quota = uint64(s.Leader), s.DatabaseBytes, s.DatabaseUsed, s.DatabaseLimit
		}
		if p.Status != nil || p.OtherCluster != 0 {
			e.Statuses = append(e.Statuses, row)
		}
	}
	for _, a := range etcd.Alarms {
		if kind, known := alarmNames[a.Kind]; known {
			e.Alarms = append(e.Alarms, diagnosis.Alarm{MemberID: uint64(a.Member), Kind: kind})
		}
	}
	return e
}
