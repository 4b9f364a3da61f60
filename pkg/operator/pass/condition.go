package pass

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/since"
)

// The reasons of conditions that are not in the table of Reasons: the words that other operators use as well.
const (
	asExpected = "AsExpected"
	syncError  = "SyncError"
)

// Line is one line of a condition's message.
type Line struct {
	// Reason becomes that of the condition if the line is its first.
	Reason, Text string
	// About is the finding that the line words. Its Reason says after how long the line is Degraded. A line without a finding
	// is Degraded at once.
	About reason.Finding
	// safeText is Text without its advice to destroy something; empty if it has none.
	safeText string
}

// After returns the line with a text before it.
func (l Line) After(text string) Line {
	l.Text = text + l.Text
	if l.safeText != "" {
		l.safeText = text + l.safeText
	}
	return l
}

// withoutDestructiveAdvice returns the line for a pass that could not check it: unknown facts never lead to advice to delete (rule R9.7).
func (l Line) withoutDestructiveAdvice() Line {
	l.Text, l.safeText = cmp.Or(l.safeText, l.Text), ""
	l.About.Advice.Destroy = reason.Target{}
	return l
}

// Say words findings as the table of Reasons does: what is so, then what would unblock it (rule R9.1).
func Say(findings ...reason.Finding) []Line {
	lines := make([]Line, len(findings))
	for i, f := range findings {
		lines[i] = Line{Reason: string(f.Reason), Text: Sentence(f), About: f}
		if f.Advice.Destroy.Kind != "" {
			f.Advice.Destroy = reason.Target{}
			lines[i].safeText = Sentence(f)
		}
	}
	return lines
}

// SayErrors words errors, which are Degraded at once.
func SayErrors(errs ...error) []Line {
	lines := make([]Line, len(errs))
	for i, err := range errs {
		lines[i] = Line{Reason: syncError, Text: err.Error()}
	}
	return lines
}

// Sentence says what is so, then what would unblock it (rule R9.1).
func Sentence(f reason.Finding) string {
	unblock := f.Unblock()
	if unblock == reason.Nothing {
		return f.Message()
	}
	return f.Message() + " (to unblock: " + unblock + ")"
}

// volatileText matches two parts of the error texts of Go's net and crypto/x509 that differ in each pass while a fault lasts: the
// local port of a connection, and the time at which a certificate was refused. gRPC passes these errors on only as text. It matches
// no sentence of ours.
var volatileText = regexp.MustCompile(`:\d+-(>|\\u003e)|current time \S+`)

// SayTheSame reports whether two texts, plain or JSON, differ at most in numbers that drift. Such a change is not worth a write,
// which goes to the etcd that is in trouble.
func SayTheSame(a, b string) bool {
	return a == b || volatileText.ReplaceAllString(a, "") == volatileText.ReplaceAllString(b, "")
}

func (l Line) hasFinding() bool { return l.About.Reason != "" }

// subject identifies what a line is about from one pass to the next: counts and words may change meanwhile.
type subject struct{ reason, of string }

func (l Line) subject() subject {
	if !l.hasFinding() {
		return subject{l.Reason, l.Text}
	}
	return subject{string(l.About.Reason), l.About.Subject}
}

// Condition returns a condition that says the lines, sorted and each once; its reason is that of the first one given, which
// is the most important. Without lines the condition is False, as fits those of type Degraded and Progressing.
func Condition(conditionType string, lines []Line) operatorv1.OperatorCondition {
	if len(lines) == 0 {
		return operatorv1.OperatorCondition{Type: conditionType, Status: operatorv1.ConditionFalse, Reason: asExpected}
	}
	texts := make([]string, len(lines))
	for i, line := range lines {
		texts[i] = line.Text
	}
	slices.Sort(texts)
	return operatorv1.OperatorCondition{
		Type: conditionType, Status: operatorv1.ConditionTrue, Reason: lines[0].Reason, Message: strings.Join(slices.Compact(texts), "\n"),
	}
}

// OnlyDegraded is Controller.Conditions for a controller of this name that never has anything under way.
func OnlyDegraded(name string) func(p *Pass, degraded, progress []Line) []operatorv1.OperatorCondition {
	return func(_ *Pass, degraded, _ []Line) []operatorv1.OperatorCondition {
		return []operatorv1.OperatorCondition{Condition(name+"Degraded", degraded)}
	}
}

// degradedTimers count since when each finding was found in every pass (rule R9.2).
type degradedTimers struct {
	found since.Tracker[subject]
	// last are the findings of the last pass.
	last []Line
}

// overdueLines takes what a pass found, and returns what has lasted too long, in the order given and each once. If something was
// unread, earlier findings that the pass lacks are kept, and follow.
func (d *degradedTimers) overdueLines(found []Line, unread bool, now time.Time) (due []Line) {
	if unread {
		found = withEarlierLines(found, d.last)
	}
	for _, line := range found {
		if isDue(line, now.Sub(d.found.Found(line.subject(), now))) && !slices.Contains(due, line) {
			due = append(due, line)
		}
	}
	d.found.Sweep()
	d.last = slices.DeleteFunc(slices.Clone(found), func(l Line) bool { return !l.hasFinding() })
	return due
}

// withEarlierLines returns the lines of a pass, and those of earlier ones about anything else.
func withEarlierLines(lines, former []Line) []Line {
	all := slices.Clone(lines)
	for _, f := range former {
		if !slices.ContainsFunc(lines, func(l Line) bool { return l.subject() == f.subject() }) {
			all = append(all, f.withoutDestructiveAdvice())
		}
	}
	return all
}

func isDue(l Line, lasted time.Duration) bool {
	if !l.hasFinding() {
		return true
	}
	entry, _ := reason.Lookup(l.About.Reason)
	switch entry.DegradedAfter {
	case 0:
		return false
	case reason.AtOnce:
		return true
	default:
		return lasted >= entry.DegradedAfter
	}
}
