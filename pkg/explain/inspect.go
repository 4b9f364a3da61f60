package explain

import (
	"maps"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

// Inspection is what the commands know of a cluster. Its Snapshot is the one to decide on.
type Inspection struct {
	observe.Observation
	Diagnosis *diagnosis.Report
	// Away is nil if an operator runs, or if nothing shows whether one does.
	Away *Away
	// Published is this operator's document, current or not. Without one, Unreadable says whether it is damaged.
	Published  *Explanation
	Unreadable error
	// Current says that the operator keeps that document current, and that nothing contradicts it.
	Current bool

	fips   string
	unread map[string]string
}

// Inspect turns what was gathered, from files or from a running cluster, into facts and a diagnosis. It does not change g.
func Inspect(g *mustgather.Gathered) *Inspection {
	i, evidence := &Inspection{unread: g.Unread}, g.Evidence
	observeWith := func(etcd observe.Etcd) {
		i.Observation = observe.Once(observe.Pass{At: g.At, Objects: g.Objects, Etcd: etcd, OperatorVersion: g.OperatorVersion})
		i.Faults = append(i.Faults, g.Damage...)
	}
	observeWith(g.Etcd)
	reading := i.readPublished(g)
	i.Away = i.OperatorAway(g, i.Published)
	evidence.OperatorAway, evidence.OperatorPods = i.Away != nil, g.OperatorPods.Items
	// Files without the etcd resource do not show whether the operator was stopped or rolled back.
	i.Current = i.Published != nil && i.Away == nil && !StoppedIn(&g.Objects) && len(i.Contradicts(i.Published)) == 0 &&
		(g.Objects.Etcd.Exists.Holds() || !g.Began.IsZero())
	if !i.Current {
		return i.diagnose(evidence)
	}
	evidence.OperatorWaits, evidence.Restoring = i.Published.waits(&i.Snapshot), i.Published.growsBack()
	if evidence.LinksFrom == "" && len(reading.Links) > 0 {
		evidence.Links, evidence.LinksFrom = reading.Links, "ConfigMap "+ConfigMap
	}
	if own := i.Observation; len(evidence.Health)+len(evidence.Statuses) == 0 && reading.MemberList.Holds() {
		// etcd could not be asked, so the operator's reading stands in. That is for the verdict: no decision rests on it.
		defer func() { i.Observation = own }()
		observeWith(reading)
		evidence.Alarms, evidence.Sources = slices.Concat(evidence.Alarms, alarmsOf(&reading)), maps.Collect(maps.All(evidence.Sources))
		for _, source := range []diagnosis.Source{diagnosis.SourceMemberList, diagnosis.SourceHealth, diagnosis.SourceAlarms} {
			evidence.Sources[source] = diagnosis.Origin{File: "ConfigMap " + ConfigMap}
		}
	}
	i.Published.Diagnosis = i.diagnose(evidence).Diagnosis
	// The operator cannot publish without quorum, so its advice may be from before a fault.
	i.Current = !i.Published.LinksOutdated() && !(i.Published.Quorum.Held.Holds() && i.Published.outdatesAdvice())
	return i
}

// diagnose adds the diagnosis, and the facts that the operator collects over several passes and that only the diagnosis
// finds in one. A report of links counts only while somebody updates it.
func (i *Inspection) diagnose(e diagnosis.Evidence) *Inspection {
	o, s := &i.Objects, &i.Snapshot
	e.Restoring, e.Stock, e.HandedBack = e.Restoring || i.Etcd.GrowsBack(), i.Published == nil && StockInCharge(o), HandedBack(o)
	view := facts.NewView(s)
	e.Transfers = map[facts.MemberID]reason.Finding{}
	for _, m := range view.SortedMembers {
		e.Transfers[m.ID] = membership.TransferProgress(view, m)
	}
	switch {
	case s.LinksAsked:
		e.Links, e.LinksFrom = view.BrokenLinks(), "the members' probes"
	case e.HandedBack:
		e.Links = nil
	case StoppedIn(o), e.OperatorAway:
		e.LinksStale = true
	}
	report := diagnosis.Diagnose(e, &i.Observation)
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
			report.Quorum = facts.Unknown
		}
	}
	i.Diagnosis, i.fips = report, e.FIPS
	return i
}
