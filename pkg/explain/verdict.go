package explain

import (
	"fmt"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
)

var severityLabels = map[diagnosis.Severity]string{
	diagnosis.Outage: "OUTAGE   ", diagnosis.Critical: "CRITICAL ", diagnosis.Warning: "WARNING  ", diagnosis.Info: "INFO     ",
}

// verdict writes the first line, whether no operator runs, the findings, and what was not looked at.
func (p *page) verdict(e *Explanation) {
	r := e.Diagnosis
	if r != nil {
		p.line(r.Verdict.String() + ": " + r.Summary)
	}
	if why := e.NotRunning(); why != "" {
		p.WriteByte('\n')
		p.say("STOPPED  ", why)
	}
	if r == nil {
		return
	}
	inOrder(r, func(_ int, w diagnosis.Wait) { p.wait(w) }, func(_ int, f diagnosis.Finding) { p.finding(f) })
	if len(r.NotLookedAt)+len(r.Notes) > 0 {
		p.WriteByte('\n')
	}
	if len(r.NotLookedAt) > 0 {
		p.line("Not looked at: " + strings.Join(r.NotLookedAt, ", "))
	}
	for _, note := range r.Notes {
		p.say("Note: ", note)
	}
	p.WriteByte('\n')
}

// inOrder visits the chains and then the findings. In an outage, the findings come first.
func inOrder(r *diagnosis.Report, wait func(int, diagnosis.Wait), finding func(int, diagnosis.Finding)) {
	waits := func() {
		for i, w := range r.MergedWaits() {
			wait(i, w)
		}
	}
	if r.Verdict == diagnosis.Down {
		defer waits()
	} else {
		waits()
	}
	for i, f := range r.Findings {
		finding(i, f)
	}
}

func (p *page) wait(w diagnosis.Wait) {
	p.WriteByte('\n')
	p.say(strings.ToUpper(w.State())+"  ", w.String())
	if len(w.Also) > 0 {
		p.say("         the same for: ", strings.Join(w.Also, ", "))
	}
	p.say("         "+word(facts.Known(w.Overdue), "what to do: ", "if it lasts: "), w.Remedy)
}

func (p *page) finding(f diagnosis.Finding) {
	p.WriteByte('\n')
	p.say(severityLabels[f.Severity], f.Message+" ["+f.Code+"]")
	file := ""
	for _, c := range f.Evidence {
		if c.File != file {
			file = c.File
			p.say("         in ", file)
		}
		p.say("         - ", c.Text)
	}
	p.say("         what to do: ", f.Remedy)
}

// line writes text without wrapping it.
func (p *page) line(text string) { p.WriteString(Printable(text) + "\n") }

func (p *page) databases(r *diagnosis.Report) {
	if r == nil || len(r.Databases) == 0 {
		return
	}
	p.section("DATABASES")
	var rows [][]string
	for _, d := range r.Databases {
		inUse := ""
		if d.InUse > 0 {
			inUse = diagnosis.Bytes(d.InUse)
		}
		rows = append(rows, []string{d.Member, diagnosis.Bytes(d.Size), inUse, diagnosis.Bytes(d.Quota), fmt.Sprintf("%.0f%%", d.Percent())})
	}
	p.table("MEMBER,SIZE,IN USE,QUOTA,OF QUOTA", rows)
}

// calm reports whether nothing in the diagnosis forbids calling the members healthy.
func (e *Explanation) calm() bool {
	return e.Diagnosis == nil || e.Diagnosis.Verdict == diagnosis.Healthy
}

// grave reports whether the diagnosis has found something that should keep everybody from draining a node. A broken
// link and a weak member are left to the gate.
func (e *Explanation) grave() bool {
	return e.Diagnosis != nil && slices.ContainsFunc(e.Diagnosis.Findings, func(f diagnosis.Finding) bool {
		return (f.Severity == diagnosis.Outage || f.Severity == diagnosis.Critical) && f.Code != string(reason.PeerLinkBroken) && f.Code != "MemberWeak"
	})
}

// outdatesAdvice reports whether the diagnosis has found something after which earlier advice of the operator can do harm.
func (e *Explanation) outdatesAdvice() bool {
	return e.Diagnosis != nil && e.Diagnosis.Has(diagnosis.QuorumLost, diagnosis.SplitBrain, diagnosis.RevisionsDiffer)
}

// healthOf is the word for a member in the table. The rules call a member healthy if it answers, whatever it holds.
func (e *Explanation) healthOf(m *Member) string {
	if e.Diagnosis != nil && e.Diagnosis.DataDiffers(m.Name) {
		return "data differs"
	}
	return strings.ToLower(m.Health)
}

// rulesApply reports whether it helps to say what the operator's rules decide. Where they are not in force and lack their
// facts, they would only call members unhealthy that nobody could ask.
func (e *Explanation) rulesApply() bool {
	splitBrain := e.Diagnosis != nil && e.Diagnosis.Has(diagnosis.SplitBrain)
	return e.Quorum.Held.Holds() || !e.StockOperator && !splitBrain
}

// ifOurs marks a section that describes this operator's rules while they are not in force.
func (e *Explanation) ifOurs(title string) string {
	if e.OperatorUnknown {
		return title + " (if this operator runs the cluster)"
	}
	if e.StockOperator {
		return title + " (as this operator would decide after a takeover)"
	}
	return title
}
