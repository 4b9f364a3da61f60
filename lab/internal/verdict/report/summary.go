package report

import (
	"fmt"
	"html"
	"math"
	"slices"
	"strings"
)

// The summary is as wide as a column of text, so that its letters are shown at their natural size.
const (
	summaryWidth, summaryLeft, summaryPlot = 820, 160, 640
	summaryRow, summaryLetter              = 20, 6.6
	// summaryColumn is the width of one bar of latencies.
	summaryColumn = 4
)

// summaryStyle gives the picture a background of its own: a page's theme need not be that of the browser.
const summaryStyle = `text{font:12px system-ui,sans-serif;fill:#1f2328}.name{font-weight:600;font-size:13px}` +
	`.end{text-anchor:end}.middle{text-anchor:middle}.back{fill:#fff;stroke:#8c959f}line{stroke:#8c959f;opacity:.35}` +
	`.plain{fill:#dde2e7}.change{fill:#f6cf74}.good{fill:#a8d1f5}.leader{fill:#6cb0ee}.bad{fill:#f7a29b}` +
	`.latency{fill:#3b82c9}text.in{fill:#1f2328}` +
	`@media(prefers-color-scheme:dark){text{fill:#e6edf3}.back{fill:#0d1117}.plain{fill:#b4bdc7}.latency{fill:#6cb0ee}}`

var summaryClasses = map[string]string{
	MachineRunning: "plain", MachineComing: "change", MachineDeleting: "change", MachineFailed: "bad",
	MemberUnstarted: "change", MemberLearner: "change", MemberVoter: "good", MemberLeader: "leader",
	MemberUnhealthy: "bad", MemberLearnerNotThere: "bad",
}

// summary is a small picture of a run, for a README or a bug report: Machines, members, voters and writes.
type summary struct {
	strings.Builder
	report Report
	// from is where the picture begins.
	from Seconds
	y    px
}

// Summary returns that picture as an SVG file that needs nothing else.
func Summary(r Report) string {
	s := summary{report: r, y: 52}
	// The first steps only wait for the cluster to come up.
	if i := slices.IndexFunc(r.Steps, func(step Step) bool { return step.Kind != StepWait }); i >= 0 {
		s.from = max(r.Steps[i].From-3, 0)
	}
	for _, h := range r.Hosts {
		s.host(h)
	}
	var voters []bar
	for _, v := range r.Voters {
		class := "good"
		if v.Healthy < v.Voters {
			class = "bad"
		} else if v.Voters != v.Desired {
			class = "change"
		}
		voters = append(voters, bar{from: v.From, to: v.To, class: class, text: fmt.Sprintf("%d of %d", v.Healthy, v.Voters)})
	}
	s.text("name", 16, s.y+14, "healthy voters")
	s.row(voters)
	s.latencies()

	height, body := s.y+34, s.String()
	s.Reset()
	fmt.Fprintf(&s, `<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%s" viewBox="0 0 %[1]d %[2]s">`+"\n"+
		`<style>%s</style>`+"\n"+`<rect class="back" x=".5" y=".5" width="%d" height="%s" rx="6"/>`+"\n",
		summaryWidth, height, summaryStyle, summaryWidth-1, height-1)
	s.text("name", 16, 26, keepStart(r.Scenario, 30))
	s.text("end", summaryLeft+summaryPlot, 26, fmt.Sprintf("%s acknowledged, longest pause %s; verdict: %s",
		count(r.Writes.Acknowledged, "write", "s"), r.Writes.Longest.Length().milliseconds(),
		r.Verdict.Result))
	s.axis()
	return s.String() + body + "</svg>\n"
}

func (s *summary) x(at Seconds) px {
	return summaryLeft + px(min(max((at-s.from)/max(s.report.Length-s.from, 1), 0), 1))*summaryPlot
}

func (s *summary) text(class string, x, y px, text string) {
	// XML has no way to write control characters.
	text = strings.Map(func(r rune) rune { return max(r, ' ') }, text)
	fmt.Fprintf(s, `<text class="%s" x="%s" y="%s">%s</text>`+"\n", class, x, y, html.EscapeString(text))
}

func (s *summary) rect(class string, x, y, width, height px) {
	fmt.Fprintf(s, `<rect class="%s" x="%s" y="%s" width="%s" height="%s"/>`+"\n", class, x, y, width, height)
}

func (s *summary) line(x, y, x2, y2 px) {
	fmt.Fprintf(s, `<line x1="%s" y1="%s" x2="%s" y2="%s"/>`+"\n", x, y, x2, y2)
}

func (s *summary) host(h Host) {
	s.text("name", 16, s.y-2, keepEnd(h.Name, 40))
	for _, row := range [][2]string{{MachineLane, "Machine"}, {MemberLane, "etcd member"}} {
		var bars []bar
		for _, lane := range h.Lanes {
			for _, span := range lane.Spans {
				if lane.Kind == row[0] && span.State != Unseen {
					text := strings.Replace(span.State, MachineComing, "new", 1)
					bars = append(bars, bar{from: span.From, to: span.To, class: summaryClasses[span.State], text: text})
				}
			}
		}
		s.text("end", summaryLeft-8, s.y+14, row[1])
		s.row(bars)
	}
	s.y += 18
}

// row draws bars side by side. Of several that begin within a few pixels it draws the first.
func (s *summary) row(bars []bar) {
	// A sample that came late is not a change.
	for i := 1; i < len(bars); i++ {
		if bars[i].from-bars[i-1].to <= secondsOf(longestGap) {
			bars[i-1].to = max(bars[i-1].to, bars[i].from)
		}
	}
	edge := px(0)
	for _, b := range joined(bars) {
		x, width := s.x(b.from), s.x(b.to)-s.x(b.from)
		if b.to <= s.from || x+width < edge {
			continue
		}
		edge = x + width + apart
		s.rect(b.class, x, s.y+1, max(width-1, narrow), summaryRow-2)
		if px(len(b.text))*summaryLetter+4 <= width {
			s.text("in", x+3, s.y+14, b.text)
		}
	}
	s.y += summaryRow
}

// latencies draws the slowest write of each moment, from a millisecond to a second by powers of ten.
func (s *summary) latencies() {
	const height = 54
	s.y += height + 18
	level := func(latency Seconds) px { return px(min(math.Log10(max(float64(latency)*1000, 1.2))/3, 1)) * height }
	s.text("name", 16, s.y-height+4, "slowest write")
	for latency, text := range []string{"10 ms", "100 ms", "1 s"} {
		y := s.y - px(latency+1)*height/3
		s.line(summaryLeft, y, summaryLeft+summaryPlot, y)
		s.text("end", summaryLeft-8, y+4, text)
	}
	var slowest [summaryPlot/summaryColumn + 1]Seconds
	for _, l := range s.report.Writes.Latencies {
		first, last := s.x(l.From)-summaryLeft, s.x(l.From+s.report.Writes.Bucket)-summaryLeft
		for i := int(first / summaryColumn); i*summaryColumn < int(last); i++ {
			slowest[i] = max(slowest[i], l.Slowest)
		}
	}
	for i, latency := range slowest {
		if latency > 0 {
			s.rect("latency", summaryLeft+px(i*summaryColumn), s.y-level(latency), summaryColumn-1, level(latency))
		}
	}
}

func (s *summary) axis() {
	step := Seconds(5)
	for (s.report.Length-s.from)/step > 10 {
		step *= 2
	}
	for at := Seconds(math.Ceil(float64(s.from/step))) * step; at <= s.report.Length; at += step {
		s.line(s.x(at), 48, s.x(at), s.y+4)
		s.text("middle", s.x(at), s.y+20, at.clock(false))
	}
}
