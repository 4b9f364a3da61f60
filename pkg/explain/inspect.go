package explain

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

// Inspection is what the commands know of a cluster. Its Snapshot is the one to decide on.
type Inspection struct {
	observe.Observation
	Diagnosis *diagnosis.Report

	fips   string
	unread map[string]string
}

// Inspect turns what was gathered, from files or from a running cluster, into facts and a diagnosis. It does not change g.
func Inspect(g *mustgather.Gathered) *Inspection {
	seen := observe.Once(observe.Pass{At: g.At, Objects: g.Objects, Etcd: g.Etcd, OperatorVersion: g.OperatorVersion})
	seen.Faults = append(seen.Faults, g.Damage...)
	return inspect(seen, g.Evidence, g.Unread)
}

// inspect adds the facts that the operator collects over several passes, and that only the diagnosis finds in one.
func inspect(seen observe.Observation, evidence diagnosis.Evidence, unread map[string]string) *Inspection {
	evidence.Restoring, evidence.Stock = seen.Etcd.GrowsBack(), StockInCharge(&seen.Objects)
	report, s := diagnose(evidence, &seen), &seen.Snapshot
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
	return &Inspection{Observation: seen, Diagnosis: report, fips: evidence.FIPS, unread: unread}
}
