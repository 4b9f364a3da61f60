package explain

import (
	"cmp"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

// screenLines bounds the default text.
const screenLines = 40

// repeats reports whether a finding says no more than MemberDown does.
func repeats(r *diagnosis.Report, f diagnosis.Finding) bool {
	echo := f.Code == "NodeNotReady" || strings.HasSuffix(f.Code, "Condition") && f.CausedBy == diagnosis.MemberDown
	return echo && slices.ContainsFunc(r.Findings, func(o diagnosis.Finding) bool {
		return o.Code == diagnosis.MemberDown && slices.Equal(o.Members, f.Members)
	})
}

// Screen returns what matters most of the document, in at most 40 lines. It says nothing of a takeover.
func (e *Explanation) Screen() string {
	r := cmp.Or(e.Diagnosis, &diagnosis.Report{})
	// Blocks get their room in the order of their rank. One that does not fit is left out whole: half a remedy can do harm.
	type block struct {
		page
		rank int
	}
	var blocks []*block
	add := func(rank int) *page {
		blocks = append(blocks, &block{rank: rank})
		return &blocks[len(blocks)-1].page
	}
	add(0).line(r.Headline())
	if why := e.NotRunning(); why != "" {
		add(0).line("")
		add(0).say("STOPPED  ", why)
	}
	inOrder(r, func(i int, w diagnosis.Wait) { add(2 + 4*min(i, 1)).wait(w) }, func(i int, f diagnosis.Finding) {
		switch f.Evidence = nil; {
		case repeats(r, f):
		case f.Severity != diagnosis.Info:
			add(1 + 4*min(i, 1)).finding(f)
		default:
			add(8).say(severityLabels[f.Severity], f.Message)
		}
	})
	if !e.StockOperator {
		add(4).headline(e)
	}
	if len(e.Members) > 0 {
		add(7).memberTable(e)
	}
	add(0).line("")
	if len(r.NotLookedAt) > 0 {
		add(3).say("Not looked at: ", strings.Join(r.NotLookedAt, ", "))
	}
	for _, note := range r.Notes {
		add(7).say("Note: ", note)
	}
	for _, w := range e.Warnings {
		// InputUnreadable is about what this operator's rules need, which the stock operator may never have written.
		if w.Reason == mustgather.FileUnreadable || w.Reason == ReadFailed ||
			!e.StockOperator && w.Reason != OperatorNotRunning && w.Reason != mustgather.FileMissing {
			add(6).say("Warning: ", w.Message)
		}
	}
	room, more, text := screenLines-1, "--details shows the evidence and the rest.\n", ""
	for _, b := range slices.SortedStableFunc(slices.Values(blocks), func(a, b *block) int { return a.rank - b.rank }) {
		if lines := strings.Count(b.String(), "\n"); lines <= room {
			room -= lines
		} else {
			b.Reset()
			more = "Not everything fits here: --details shows the rest.\n"
		}
	}
	for _, b := range blocks {
		text += b.String()
	}
	return text + more
}
