package diagnosis

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// checks are ordered from causes to symptoms, which is the order of findings of equal severity.
//
// No remedy here removes a member or deletes what it runs on. Only the operator's rules can say that this is safe.
var checks = []func(*cluster) []Finding{
	splitBrain, unlistedMembers, alarms, exitReasons, notRestarted, waitingContainers, quorumLost, revisionsDiffer, certificates, kubeletCertificates,
	duplicateNames, duplicateAddresses, movedAddresses, falseVoters, votersThatLearn,
	brokenLinks, weakMembers, membersDown, membersBehind, noLeader, nodeConditions, restarts, databaseSize, fragmentation,
	loggedTroubles, logEvents, largeReads, latencies, slowAnswers,
	memberCount, nodeCount, learners, badConditions, alerts, otherWarnings,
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
		Databases: c.databases(), Timelines: c.timelines(), Links: c.reported, LinksJudged: c.listed,
		QuorumProved: c.tooFewAnswer() && c.provesQuorum(), ClusterVersion: c.ClusterVersion.Status.Desired.Version,
	}
	for _, check := range checks {
		for _, f := range check(c) {
			f.Members, f.Evidence = append([]string{}, f.Members...), append([]Citation{}, f.Evidence...)
			if more := len(f.Evidence) - maxCitations; more > 1 {
				f.Evidence = append(f.Evidence[:maxCitations], Citation{f.Evidence[maxCitations].File, fmt.Sprintf("and %d more", more)})
			}
			for i := range f.Evidence {
				f.Evidence[i].Text = shorten(f.Evidence[i].Text, maxQuote)
			}
			slices.SortStableFunc(f.Evidence, func(a, b Citation) int { return cmp.Compare(a.File, b.File) })
			r.Findings = append(r.Findings, f)
		}
	}
	r.Findings = c.causesFirst(r.Findings)
	c.findings = r.Findings
	r.Verdict, r.Summary = c.verdict(r.Findings)
	r.Waits = c.waits()
	r.Summary = c.withChain(r)
	if r.Has(QuorumLost) {
		r.Quorum = facts.False
	} else if !r.QuorumProved {
		r.Quorum, _ = c.countQuorum()
	}
	return r
}

func (c *cluster) verdict(findings []Finding) (Verdict, string) {
	worst, summary := worst(findings), headline(findings)
	up, unknown := len(c.voters(answers)), c.voters(notAsked)
	switch {
	case worst.Severity == Outage:
		return Down, summary
	case worst.Severity != Info && up == 0:
		return AtRisk, summary + "; " + cmp.Or(c.reportedCount(), "whether etcd has quorum is not known")
	case worst.Severity != Info:
		return AtRisk, summary
	case up == 0:
		return CannotTell, words("; ", "nothing shows whether the members of etcd answer", c.availability(), c.lastWarning())
	case !c.listed:
		return CannotTell, fmt.Sprintf("%s, but the member list is not known", count(up, "endpoint answers", "endpoints answer"))
	}
	summary = fmt.Sprintf("%d of %d voting members answer", up, len(c.voters()))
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
	for _, h := range c.Health {
		// etcdctl's endpoints can outlive a member, such as that of the bootstrap host, and its output then looks like a failure.
		if !h.Healthy && len(unknown) == 0 && !slices.ContainsFunc(c.members, func(m *member) bool { return m.Serves(h.Endpoint) || m.Name == "" }) {
			summary += "; endpoint " + host(h.Endpoint) + " fails, but belongs to no member"
		}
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
	return append(missing, c.Unread...)
}

func (c *cluster) read(s Source) bool {
	origin, tried := c.Sources[s]
	return tried && origin.Problem == ""
}

const (
	// maxQuote bounds a citation: a condition may quote a whole log. maxInMessage bounds a quotation in a message.
	maxQuote, maxInMessage = 600, 260
	maxCitations           = 12
)

func (c *cluster) cite(s Source, format string, args ...any) Citation {
	return Citation{File: cmp.Or(c.Sources[s].File, string(s)), Text: strings.TrimSpace(fmt.Sprintf(format, args...))}
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

func quote(text string) string { return `"` + shorten(oneLine(text), maxInMessage) + `"` }

var (
	// afterthought matches the sentences after an error, which mostly give advice.
	afterthought = regexp.MustCompile(`^(.{40,}?)\. [A-Z](?:[^:]|:\S)*$`)
	// wrapper matches what a caller puts before an error, if that is only plain words.
	wrapper = regexp.MustCompile(`(?i)(^|: |\.\.\.)(?:\w+ )?(?:failed|unable|error|could not)[\w ]*: (.{20})`)
)

// shorten drops what wraps an error. If that is not enough it keeps both ends, and more of the end, which has the cause.
func shorten(text string, limit int) string {
	if utf8.RuneCountInString(text) > limit {
		text = afterthought.ReplaceAllString(text, "$1...")
	}
	for utf8.RuneCountInString(text) > limit && wrapper.MatchString(text) {
		at := wrapper.FindStringSubmatchIndex(text)
		text = strings.TrimSuffix(text[:at[3]], "...") + "..." + text[at[4]:]
	}
	runes := []rune(text)
	if len(runes) <= limit {
		return text
	}
	// A long first word is often the code of the error.
	head := string(runes[:min(max(limit/3, slices.Index(runes, ' ')+1), 2*limit/3)])
	head = head[:strings.LastIndexByte(head, ' ')+1] + "..."
	tail := string(runes[len(runes)-limit+utf8.RuneCountInString(head)-1:])
	if partial, rest, _ := strings.Cut(tail, " "); len(partial) < len(rest)/2 {
		return head + rest
	}
	// A long path or image is cut before one of its parts.
	if i := strings.IndexByte(tail[1:], '/'); i >= 0 && i < len(tail)/3 {
		return head + tail[1+i:]
	}
	return head + string([]rune(tail)[1:])
}

func distinct(all []string) []string { return slices.Compact(slices.Sorted(slices.Values(all))) }

// within reports whether something happened at most d before the evidence was collected. An unknown time counts as recent.
func (c *cluster) within(d time.Duration, t time.Time) bool {
	return t.IsZero() || c.At.IsZero() || c.At.Sub(t) <= d
}

// current reports whether something happened while the evidence was collected, or in the hour before.
func (c *cluster) current(t time.Time) bool { return c.within(recent+c.Took, t) }

// asIfNow moves a time in a log of a host, so that the log ends at c.At. The files of each host are collected by themselves.
func (c *cluster) asIfNow(l *Log, t time.Time) time.Time {
	if c.HostFiles {
		return t.Add(c.At.Sub(l.To))
	}
	return t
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
