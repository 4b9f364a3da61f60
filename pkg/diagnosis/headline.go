package diagnosis

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// maxHeadline bounds the first line, and minQuote is how much of it a quotation keeps.
const maxHeadline, minQuote = 160, 60

// longName matches a hash or a host with its domain, and captures as much as a reader needs.
var longName = regexp.MustCompile(`([0-9a-f]{6})[0-9a-f]{26,}|(-\d+)(?:\.[a-z][a-z0-9-]*){2,}\b`)

// needless matches what clouds, gRPC and drains add to an error.
var needless = regexp.MustCompile(`(?i:,? (?:status code: \d+, )?request ?id: [\w-]+)|rpc error: code = \w+ desc = |\(will retry after \w+\): | ?: exit status 1\b`)

// clusterPrefix matches what the names of a cluster's Machines, and often of its nodes, begin with.
var clusterPrefix = regexp.MustCompile(` ([a-z0-9-]{6,}-)(?:master|control-plane)-`)

// Headline returns the verdict and the summary as one printable line of at most 160 characters. It gives up the clauses
// after the cause first, then the cluster's name, the middle of a chain, and the middle of a quotation.
func (r *Report) Headline() string {
	line := facts.Printable(r.Verdict.String()+": "+r.Summary, math.MaxInt, "")
	excess := func() int { return utf8.RuneCountInString(line) - maxHeadline }
	if excess() > 0 {
		line = longName.ReplaceAllString(needless.ReplaceAllString(line, ""), "$1$2...")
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
	w := r.MergedWaits()[0]
	firstLink, _, _ := strings.Cut(w.String(), " -> ")
	chain := andMore(firstLink, len(w.Also)) + w.String()[len(firstLink):]
	if r.Verdict != AtRisk {
		return chain + "; " + r.Summary
	}
	first, risk := r.Findings[0], ""
	if len(c.voters(fails)) > 0 && c.spareVoters() < 1 && !c.askedOnlyOne() {
		risk = "one more failure loses quorum"
	}
	same := slices.Contains(first.Members, w.node)
	if len(w.Also) == 0 && (same || slices.Contains(w.Chain, first.Message)) {
		chain = andMore(chain, likeFirst(r.Findings))
	}
	replaced := facts.First(first.Members, func(node string) bool {
		machine, _ := c.machineOf(node)
		return c.fails(node) && w.operation == machineDeletion && w.subject == machine
	})
	switch symptom := among(onlySymptoms, first.topic()); {
	case len(w.Chain) == 1 && w.Quote.Text == "":
	case symptom && replaced != "":
		return words("; ", downLink(replaced), chain, risk)
	case !w.Overdue && !same && (!symptom || first.Subject != "" || r.Grave()):
	case same && !symptom && w.operation == memberOutage && w.subject == w.node:
		// The finding is the cause, and is followed by the member that is down.
	case same, w.Overdue && symptom && (w.Quote.Text != "" || first.topic() == MemberDown || first.Subject == "") && first.Code != MemberDown:
		return words("; ", chain, risk)
	case !r.Grave() && w.operation != clusterUpgrade:
		return chain + "; see also " + cmp.Or(first.Subject, first.Code)
	case w.Overdue && w.operation != clusterUpgrade:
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
	return words("; ", andMore(findings[0].Message, likeFirst(findings)), effect.Message)
}

// likeFirst counts the findings that say of other members what the first one says.
func likeFirst(all []Finding) int {
	return facts.Count(all, func(f Finding) bool {
		return f.Code == all[0].Code && f.Subject == all[0].Subject && f.Severity == all[0].Severity && !slices.Equal(f.Members, all[0].Members)
	})
}

// andMore says that a text stands for n others too. It does so before the quotation, which may be cut.
func andMore(text string, n int) string {
	if lead, _, _ := strings.Cut(text, `: "`); n > 0 {
		return fmt.Sprintf("%s (and %d more like it)%s", lead, n, text[len(lead):])
	}
	return text
}
