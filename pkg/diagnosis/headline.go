package diagnosis

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// maxHeadline bounds the first line, and minQuote is how much of it a quotation keeps.
const maxHeadline, minQuote = 160, 60

// needless matches what a reader can do without: most of a hash, the domain of a host, and what clouds, gRPC and drains add.
var needless = regexp.MustCompile(`([0-9a-f]{6})[0-9a-f]{26,}|(-\d+)(?:\.[a-z][a-z0-9-]*){2,}\b|` +
	`(?i:,? (?:status code: \d+, )?request ?id: [\w-]+)|rpc error: code = \w+ desc = |\(will retry after \w+\): | ?: exit status 1\b`)

// clusterPrefix matches what the names of a cluster's Machines, and often of its nodes, begin with.
var clusterPrefix = regexp.MustCompile(` ([a-z0-9-]{6,}-)(?:master|control-plane)-`)

// Headline returns the verdict and the summary as one printable line of at most 160 characters. It gives up the clauses
// after the cause first, then the cluster's name, the middle of a chain, and the middle of a quotation.
func (r *Report) Headline() string {
	line := facts.Printable(r.Verdict.String()+": "+r.Summary, math.MaxInt, "")
	excess := func() int { return utf8.RuneCountInString(line) - maxHeadline }
	if excess() > 0 {
		line = needless.ReplaceAllString(line, "$1$2")
	}
	for excess() > 0 {
		lead, quoted, _ := strings.Cut(line, `"`)
		quoted = strings.TrimSuffix(quoted, `"`)
		links, length := strings.Split(lead, " -> "), utf8.RuneCountInString(quoted)
		switch clause := strings.LastIndex(line, "; "); {
		case clause > max(strings.LastIndex(line, `"`), strings.LastIndex(lead, " -> "), maxHeadline/3):
			line = line[:clause]
		case length-excess() >= minQuote && (len(links) <= 2 || excess() < length/4):
			line = lead + `"` + shorten(quoted, length-excess()-1) + `"`
		case clusterPrefix.MatchString(links[0]):
			line = strings.ReplaceAll(line, clusterPrefix.FindStringSubmatch(links[0])[1], "...")
		case len(links) > 2:
			links[2] = "... " + links[2]
			line = strings.Join(slices.Delete(links, 1, 2), " -> ") + line[len(lead):]
		case length > minQuote/2+1:
			line = lead + `"` + shorten(quoted, max(length-excess()-1, minQuote/2)) + `"`
		case length > 0:
			line = strings.TrimSuffix(lead, ": ")
		default:
			line = shorten(line, maxHeadline)
		}
	}
	return line
}

// withChain puts the first chain into the summary, unless that would hide an outage or a cause that matters more.
func (c *cluster) withChain(r *Report) string {
	if len(r.Waits) == 0 || r.Verdict == Down {
		return r.Summary
	}
	w := r.Waits[0]
	if r.Verdict != AtRisk {
		return w.String() + "; " + r.Summary
	}
	first, risk := r.Findings[0], ""
	if len(c.voters(fails)) > 0 && c.spareVoters() < 1 && !c.askedOnlyOne() {
		risk = "one more failure loses quorum"
	}
	same := slices.Contains(first.Members, w.node)
	replaced := facts.First(first.Members, func(node string) bool {
		machine, _ := c.machineOf(node)
		return c.fails(node) && w.Chain[0] == deletingLink(machine)
	})
	switch symptom := among(onlySymptoms, first.topic()); {
	case len(w.Chain) == 1 && w.Quote.Text == "":
	case symptom && replaced != "":
		return words("; ", downLink(replaced), w.String(), risk)
	case !w.Overdue && !same && (!symptom || first.Subject != "" || r.Grave()):
	case same && !symptom && w.Chain[0] == downLink(w.node):
		// The finding is the cause, and is followed by the member that is down.
	case same, w.Overdue && symptom && (w.Quote.Text != "" || first.topic() == MemberDown || first.Subject == "") && first.Code != MemberDown:
		return words("; ", w.String(), risk)
	case !r.Grave() && w.Chain[0] != upgradeLink:
		return w.String() + "; see also " + cmp.Or(first.Subject, first.Code)
	case w.Overdue && w.Chain[0] != upgradeLink:
		return r.Summary + "; also " + Wait{Chain: w.Chain[:1], Age: w.Age}.String()
	}
	return r.Summary
}

// headline is the first cause, and what that does to quorum.
func headline(findings []Finding) string {
	if len(findings) == 0 {
		return ""
	}
	symptoms := findings[1:]
	if i := slices.IndexFunc(symptoms, func(f Finding) bool { return f.CausedBy == "" }); i >= 0 {
		symptoms = symptoms[:i]
	}
	effect := facts.First(symptoms, func(f Finding) bool { return f.Severity == Outage || f.Code == MemberDown })
	return words("; ", findings[0].Message, effect.Message)
}
