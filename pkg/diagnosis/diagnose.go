package diagnosis

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// checks are ordered from causes to symptoms, which is the order of findings of equal severity.
//
// No remedy here removes a member or deletes what it runs on. Only the operator's rules can say that this is safe.
var checks = []func(*cluster) []Finding{
	splitBrain, unlistedMembers, alarms, quorumLost, revisionsDiffer, certificates,
	duplicateNames, duplicateAddresses, movedAddresses,
	brokenLinks, membersDown, noLeader, nodeConditions, restarts, databaseSize, fragmentation, logEvents, slowAnswers,
	memberCount, nodeCount, learners, conditions, alerts,
}

var (
	severities = []Severity{Outage, Critical, Warning, Info}
	sources    = []Source{
		SourceMemberList, SourceHealth, SourceStatus, SourceAlarms, SourceCertificates, SourceAlerts, SourceLogs,
		SourceClusterOperator, SourceEtcd, SourceNodes, SourcePods,
	}
)

// Diagnose runs all checks. It changes neither argument.
func Diagnose(e Evidence, seen *observe.Observation) *Report {
	c := newCluster(e, seen)
	r := &Report{
		Findings: []Finding{}, NotLookedAt: c.notLookedAt(), Notes: append([]string{}, c.Notes...),
		Databases: c.databases(), Timelines: c.timelines(), Links: c.view.Links, LinksJudged: c.listed,
	}
	for _, check := range checks {
		for _, f := range check(c) {
			f.Members, f.Evidence = append([]string{}, f.Members...), append([]Citation{}, f.Evidence...)
			slices.SortStableFunc(f.Evidence, func(a, b Citation) int { return cmp.Compare(a.File, b.File) })
			r.Findings = append(r.Findings, f)
		}
	}
	slices.SortStableFunc(r.Findings, func(a, b Finding) int {
		return slices.Index(severities, a.Severity) - slices.Index(severities, b.Severity)
	})
	r.Verdict, r.Summary = c.verdict(r.Findings)
	return r
}

func (c *cluster) verdict(findings []Finding) (Verdict, string) {
	worst := Finding{Severity: Info}
	if len(findings) > 0 {
		worst = findings[0]
	}
	up, unknown := len(c.voters(answers)), c.voters(notAsked)
	switch {
	case worst.Severity == Outage:
		return Down, worst.Message
	case worst.Severity != Info && up == 0:
		return AtRisk, worst.Message + "; whether etcd has quorum is not known"
	case worst.Severity != Info:
		return AtRisk, worst.Message
	case up == 0:
		return CannotTell, "nothing shows whether the members of etcd answer"
	case !c.listed:
		return CannotTell, fmt.Sprintf("%s, but the member list is not known", count(up, "endpoint answers", "endpoints answer"))
	}
	summary := fmt.Sprintf("%d of %d voting members answer", up, len(c.voters()))
	if len(unknown) > 0 {
		summary += "; the health of " + and(names(unknown)) + " is not known"
		// etcdctl takes its endpoints from the pod's environment, which lacks a replacement that has just joined.
		if c.desired() == 0 || up < c.desired() || slices.ContainsFunc(unknown, func(m *member) bool { return c.node(m.node) == nil }) {
			return CannotTell, summary
		}
	}
	for _, m := range c.voters(fails) {
		summary += "; " + m.name + " is away because " + c.plannedWork(m.node)
	}
	if !c.read(SourceAlarms) {
		summary += "; alarms are not known"
	}
	if c.ClusterID != 0 && !c.read(SourceStatus) {
		summary += "; their cluster IDs, revisions and sizes are not known"
	}
	return Healthy, summary
}

func (c *cluster) notLookedAt() []string {
	missing := []string{}
	for _, s := range sources {
		switch origin := c.Sources[s]; {
		case c.read(s) && s == SourceCertificates && c.At.IsZero():
			missing = append(missing, "certificates (the time of the gather is not known)")
		case c.read(s):
		case origin.Problem == "" || origin.Problem == "missing":
			missing = append(missing, string(s))
		default:
			missing = append(missing, fmt.Sprintf("%s (%s)", s, origin.Problem))
		}
	}
	return missing
}

func (c *cluster) read(s Source) bool {
	origin, tried := c.Sources[s]
	return tried && origin.Problem == ""
}

// maxQuote bounds a citation: a condition may quote a whole log.
const maxQuote = 600

func (c *cluster) cite(s Source, format string, args ...any) Citation {
	text := []rune(strings.TrimSpace(fmt.Sprintf(format, args...)))
	if len(text) > maxQuote {
		text = append(text[:maxQuote], []rune("...")...)
	}
	return Citation{File: cmp.Or(c.Sources[s].File, string(s)), Text: string(text)}
}

// within reports whether something happened at most d before the evidence was collected. An unknown time counts as recent.
func (c *cluster) within(d time.Duration, t time.Time) bool {
	return t.IsZero() || c.At.IsZero() || c.At.Sub(t) <= d
}

// current reports whether something happened while the evidence was collected, or in the hour before.
func (c *cluster) current(t time.Time) bool { return c.within(recent+c.Took, t) }

// manual names the procedure to follow, in the manual of the operator that runs the cluster.
func (c *cluster) manual(ours, stock string) string {
	if c.Stock {
		return `"` + stock + `" in the OpenShift documentation`
	}
	return "docs/" + ours
}

func stamp(t time.Time) string { return t.UTC().Format(time.RFC3339) }

func since(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return " since " + stamp(t)
}

func count(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}

func and(words []string) string {
	if len(words) < 2 {
		return strings.Join(words, "")
	}
	return strings.Join(words[:len(words)-1], ", ") + " and " + words[len(words)-1]
}

// words joins the parts that are not empty.
func words(separator string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), separator)
}

// ifAnyMember returns the finding, unless it concerns no member.
func (f Finding) ifAnyMember() []Finding {
	if len(f.Members) == 0 {
		return nil
	}
	return []Finding{f}
}
