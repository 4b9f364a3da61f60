package observe

import (
	"cmp"
	"encoding/json"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
)

// MembersConfigMap, in openshift-etcd, has a line of JSON for each member, keyed by its ID (rule R9.3).
const MembersConfigMap = "etcd-members"

// ReportedLinks is the part of a member's line that names the peers to which it cannot connect (rule R21.4).
type ReportedLinks struct {
	BrokenLinks []ReportedLink `json:"brokenLinks,omitempty"`
}

// ReportedLink is one of ReportedLinks.
type ReportedLink struct {
	// To is the peer's ID in hexadecimal.
	To    string `json:"to"`
	Error string `json:"error"`
	// Weakness is set for a link that is half broken.
	Weakness facts.Weakness `json:"weakness,omitempty"`
}

// LinksReportedIn returns the broken links in the data of MembersConfigMap. It skips what it cannot parse.
func LinksReportedIn(data map[string]string) []facts.Link {
	var links []facts.Link
	for key, line := range data {
		var reported ReportedLinks
		from, err := names.ParseID(key)
		if err != nil || json.Unmarshal([]byte(line), &reported) != nil {
			continue
		}
		for _, l := range reported.BrokenLinks {
			if to, err := names.ParseID(l.To); err == nil && to != from {
				links = append(links, facts.Link{
					From: facts.MemberID(from), To: facts.MemberID(to),
					Reaches: facts.False, Error: l.Error, Weakness: l.Weakness, FailedFor: facts.LinkBrokenAfter,
				})
			}
		}
	}
	return eachOnce(links)
}

// LinksToReport returns the links that are broken, and those reported before that may still be. Otherwise one missed
// probe, or a restart of the operator, would clear the report for facts.LinkBrokenAfter.
func LinksToReport(v *facts.View, before []facts.Link) []facts.Link {
	// A member that is cut off from the leader is unhealthy too, but says so itself.
	mayRun := func(id facts.MemberID) bool {
		m := v.Member(id)
		return m != nil && (m.Health != facts.Unhealthy || m.CannotServe.Holds())
	}
	links := v.BrokenLinks()
	for _, l := range before {
		works := slices.ContainsFunc(v.Links, func(now facts.Link) bool { return SameEnds(l, now) && now.Reaches.Holds() })
		if !works && mayRun(l.From) && mayRun(l.To) {
			links = append(links, l)
		}
	}
	return eachOnce(links)
}

// SameEnds reports whether two links lead from the same member to the same member.
func SameEnds(a, b facts.Link) bool { return a.From == b.From && a.To == b.To }

// eachOnce sorts links by their ends, and keeps the first of those with the same ends.
func eachOnce(links []facts.Link) []facts.Link {
	slices.SortStableFunc(links, func(a, b facts.Link) int {
		return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To))
	})
	return slices.CompactFunc(links, SameEnds)
}
