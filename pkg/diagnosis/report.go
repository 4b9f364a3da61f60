package diagnosis

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Verdict is the health of etcd in one word.
type Verdict string

// The verdicts.
const (
	Healthy    Verdict = "Healthy"
	AtRisk     Verdict = "AtRisk"
	Down       Verdict = "Down"
	CannotTell Verdict = "CannotTell"
)

// String returns the verdict as the first line of a report has it.
func (v Verdict) String() string {
	return cmp.Or(map[Verdict]string{Healthy: "HEALTHY", AtRisk: "AT RISK", Down: "DOWN"}[v], "CANNOT TELL")
}

// Severity says what a finding means for the verdict.
type Severity string

// The severities, worst first.
const (
	// Outage means that etcd does not serve reads or writes. It makes the verdict Down.
	Outage Severity = "Outage"
	// Critical and Warning make the verdict AtRisk.
	Critical Severity = "Critical"
	Warning  Severity = "Warning"
	// Info is trouble that is over, or a normal step of a replacement or an upgrade. It leaves the verdict alone.
	Info Severity = "Info"
)

// Report is the diagnosis. Its strings contain text from the evidence unchanged: whoever displays them escapes them.
type Report struct {
	Verdict Verdict `json:"verdict"`
	// Summary is one sentence that gives the reason for the verdict.
	Summary string `json:"summary"`
	// ClusterVersion is the version of OpenShift that the cluster has or is moving to, if that is known.
	ClusterVersion string `json:"clusterVersion,omitempty"`
	// Findings have each cause before what follows from it, and the causes ordered by the worst of that.
	Findings []Finding `json:"findings"`
	// Waits are the operations that have not finished, the overdue ones first. They leave the verdict alone.
	Waits []Wait `json:"waits,omitempty"`
	// NotLookedAt names each source that was not read, with the reason.
	NotLookedAt []string `json:"notLookedAt"`
	Notes       []string `json:"notes"`
	// Databases has the size that each endpoint reports.
	Databases []Database `json:"databases"`
	// Timelines has an entry for each member whose log was read or whose container restarted.
	Timelines []Timeline `json:"timelines"`
	// Links are those of the evidence that nothing else in it contradicts. LinksJudged is false without a member list.
	Links       []facts.Link `json:"-"`
	LinksJudged bool         `json:"-"`
	// QuorumProved says that a linearizable read succeeded although most health checks failed.
	QuorumProved bool `json:"-"`
	// Quorum says whether etcd has quorum, by all the evidence.
	Quorum facts.Fact `json:"-"`
}

// Wait is an operation that has not finished, followed to what it waits for.
type Wait struct {
	// Chain begins with the operation. Each link waits for the next.
	Chain []string `json:"chain"`
	// Since and Age are left out if they are not known.
	Since   time.Time `json:"since,omitzero"`
	Age     string    `json:"age,omitempty"`
	Overdue bool      `json:"overdue"`
	// Quote has the newest words of the last object, if it has any.
	Quote  Citation `json:"quote,omitzero"`
	Remedy string   `json:"remedy"`
	// Also names the other Machines, nodes or members that have this chain. Only MergedWaits sets it.
	Also []string `json:"-"`
	// Reason is set if the last link is worded by the table of Reasons.
	Reason reason.Reason `json:"-"`

	operation operation
	// subject is the Machine, node or member at which the chain begins, and node the one at which it ends, if any.
	subject, node string
}

// operation is what a chain begins with, as far as the first line depends on it.
type operation int

const (
	otherOperation operation = iota
	machineDeletion
	memberOutage
	clusterUpgrade
)

// equals reports whether two chains differ only in their subjects and ages.
func (w Wait) equals(o Wait) bool {
	parts := func(w Wait) []string { return append([]string{w.State(), w.Quote.Text, w.Remedy}, w.Chain...) }
	return w.subject != o.subject &&
		slices.EqualFunc(parts(w), parts(o), func(a, b string) bool { return a == b || strings.ReplaceAll(a, w.subject, o.subject) == b })
}

// MergedWaits returns the Waits for display: of equal chains, the first stands for all.
func (r *Report) MergedWaits() (merged []Wait) {
	for _, w := range r.Waits {
		if i := slices.IndexFunc(merged, w.equals); i >= 0 {
			merged[i].Also = append(merged[i].Also, w.subject)
		} else {
			merged = append(merged, w)
		}
	}
	return merged
}

// State is Overdue or Ongoing; or Waiting if the input shows when it began, but not what time it is.
func (w Wait) State() string {
	switch {
	case w.Overdue:
		return "Overdue"
	case w.Age == "" && !w.Since.IsZero():
		return "Waiting"
	}
	return "Ongoing"
}

// String returns the chain as one line.
func (w Wait) String() string {
	links := slices.Clone(w.Chain)
	if w.Age != "" && len(links) > 0 {
		links[0] += " for " + w.Age
	} else if len(links) > 0 {
		links[0] += since(w.Since)
	}
	if w.Quote.Text == "" {
		return strings.Join(links, " -> ")
	}
	return strings.Join(links, " -> ") + `: "` + w.Quote.Text + `"`
}

// Codes of the findings that change what else may be said of a cluster.
const (
	SplitBrain       = "SplitBrain"
	QuorumLost       = "QuorumLost"
	RevisionsDiffer  = "RevisionsDiffer"
	AlarmRaised      = "AlarmRaised"
	MemberRestarting = "MemberRestarting"
	MemberDown       = "MemberDown"
)

// Has reports whether there is a finding with one of the codes.
func (r *Report) Has(codes ...string) bool {
	return slices.ContainsFunc(r.Findings, func(f Finding) bool { return slices.Contains(codes, f.Code) })
}

// DataDiffers reports whether a member is one of those whose revisions do not match the others'.
func (r *Report) DataDiffers(member string) bool {
	return slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.Code == RevisionsDiffer && slices.Contains(f.Members, member) })
}

// Grave reports whether there is an outage or a critical finding.
func (r *Report) Grave() bool {
	return slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.Severity == Outage || f.Severity == Critical })
}

// Finding is one thing that a check found.
type Finding struct {
	// Code identifies the kind of finding for programs.
	Code     string   `json:"code"`
	Severity Severity `json:"severity"`
	Message  string   `json:"message"`
	// Members are the names of the members or nodes that it concerns; empty if it concerns the whole cluster.
	Members  []string   `json:"members"`
	Evidence []Citation `json:"evidence"`
	Remedy   string     `json:"remedy"`
	// Subject is the name of the alert or the type of the condition that it reports.
	Subject string `json:"subject,omitempty"`
	// CausedBy is the code of the finding above from which it follows.
	CausedBy string `json:"causedBy,omitempty"`

	// from is the condition that it reports, if any.
	from *condition
	// defragments says that the remedy includes a defragmentation.
	defragments bool
}

// Citation is one piece of evidence: a figure or quotation, with its time if it has one, and the file that holds it.
type Citation struct {
	File string `json:"file"`
	Text string `json:"text"`
}

// Database is the size of one member's database.
type Database struct {
	Member string `json:"member"`
	Size   int64  `json:"sizeBytes"`
	InUse  int64  `json:"inUseBytes"`
	Quota  int64  `json:"quotaBytes"`
}

// Timeline is what happened to one member between two times.
type Timeline struct {
	Member string    `json:"member"`
	From   time.Time `json:"from"`
	To     time.Time `json:"to"`
	// Events are ordered oldest first.
	Events []Bucket `json:"events"`
}
