package report

import (
	"cmp"
	"fmt"
	"html/template"
	"math"
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/oracle"
)

// The page cuts a run into at most mostStrips equal timelines, of up to stripLength if that is enough.
const stripLength, mostStrips = 180, 10

// Summary returns a small SVG picture of a run, for a README or a bug report: Machines, members, voters and writes.
func Summary(r Report) string {
	s := timeline{report: r, to: r.Length, plot: summaryPlot, y: 34}
	// The first steps only wait for the cluster to come up.
	if i := slices.IndexFunc(r.Steps, func(step Step) bool { return step.Kind != StepWait }); i >= 0 {
		s.from = max(r.Steps[i].From-3, 0)
	}
	s.text("name", 16, 26, keepStart(r.Scenario, 30))
	s.text("end", labelWidth+s.plot, 26, fmt.Sprintf("%s acknowledged, longest pause %s; verdict: %s",
		count(r.Writes.Acknowledged, "write", "s"), r.Writes.Longest.Length().milliseconds(), r.Verdict.Result))
	s.hosts(MachineLane, MemberLane)
	s.voters()
	s.latencies()
	return s.finish()
}

// strip is one timeline of the page.
type strip struct {
	From Seconds
	// SVG has all text of the recording escaped.
	SVG template.HTML
}

func strips(r Report) (all []strip) {
	parts := Seconds(min(math.Ceil(float64(max(r.Length, 1))/stripLength), mostStrips))
	for i := Seconds(0); i < parts; i++ {
		s := timeline{report: r, from: r.Length * i / parts, to: r.Length * (i + 1) / parts, plot: pagePlot, y: 16}
		s.scenario()
		s.hosts(laneKinds...)
		s.voters()
		s.budget()
		s.operator()
		s.latencies()
		all = append(all, strip{s.from, template.HTML(s.finish())})
	}
	return all
}

func (s *timeline) heading(text string) {
	s.y += rowHeight
	s.text("name", 16, s.y-3, keepEnd(text, 40))
}

func barsOf[T any](items []T, convert func(T) bar) (bars []bar) {
	for _, item := range items {
		if b := convert(item); b.class != "" {
			bars = append(bars, b)
		}
	}
	return bars
}

func (s *timeline) scenario() {
	s.heading("scenario")
	s.row("steps", barsOf(s.report.Steps, func(step Step) bar {
		class := cmp.Or(map[string]string{StepWait: "plain", StepFault: "bad"}[step.Kind], "change")
		return bar{from: step.From, to: step.To, class: class, text: fmt.Sprintf("S%d %s", step.Number, step.Text)}
	}))
	var subjects []string
	bySubject := map[string][]bar{}
	for _, f := range s.report.Faults {
		if bySubject[f.Subject] == nil {
			subjects = append(subjects, f.Subject)
		}
		bySubject[f.Subject] = append(bySubject[f.Subject], bar{from: f.From, to: max(f.From, f.To), class: "bad", text: f.What})
	}
	for _, subject := range subjects {
		s.row(strings.TrimSpace("fault "+subject), bySubject[subject])
	}
	for _, c := range s.report.Verdict.Claims {
		if c.Result != oracle.Holds {
			s.row(fmt.Sprintf("C%d %s", c.Number, c.Result), barsOf(c.At, func(at Seconds) bar {
				return bar{from: at, to: at + (s.to-s.from)/100, class: "bad", text: c.Text}
			}))
		}
	}
}

var laneNames = map[string]string{HostLane: "Node", MachineLane: "Machine", MemberLane: "etcd member", GuardLane: "guard", RevisionLane: "revision"}

// stateClasses are the colours of each lane. What nobody saw has none, and stays empty.
var stateClasses = map[string]map[string]string{
	HostLane:    {NodeReady: "plain", NodeCordoned: "change", NodeNotReady: "bad", NodeAndCordoned: "bad"},
	MachineLane: {MachineRunning: "plain", MachineComing: "change", MachineDeleting: "change", MachineFailed: "bad"},
	MemberLane: {
		MemberUnstarted: "change", MemberLearner: "change", MemberVoter: "good", MemberLeader: "leader",
		MemberUnhealthy: "bad", MemberLearnerNotThere: "bad",
	},
	GuardLane:    {GuardReady: "plain", GuardLeaving: "change", GuardNotReady: "bad"},
	RevisionLane: {RevisionRuns: "plain", RevisionInstalling: "change"},
}

// hosts draws some lanes of each host that is there in this part.
func (s *timeline) hosts(kinds ...string) {
	for _, h := range s.report.Hosts {
		if !slices.ContainsFunc(h.Lanes, func(l Lane) bool { return s.shows(l.Spans[0].From, l.Spans[len(l.Spans)-1].To) }) {
			continue
		}
		s.heading(h.Name)
		for _, kind := range kinds {
			var bars []bar
			for _, lane := range h.Lanes {
				if lane.Kind == kind && (kind != RevisionLane || s.report.rolls()) {
					bars = append(bars, barsOf(lane.Spans, lane.bar)...)
				}
			}
			s.row(laneNames[kind], bars)
		}
		restarts := slices.DeleteFunc(slices.Clone(s.report.Restarts), func(r Restart) bool { return r.Host != h.Name })
		s.row("restarts", barsOf(restarts, func(r Restart) bar { return bar{from: r.At, to: r.At, class: "change", text: "etcd restarts"} }))
	}
}

func (l Lane) bar(span Span) bar {
	text := strings.Replace(span.State, MachineComing, "new", 1)
	if l.Kind == RevisionLane {
		text = span.Text
	} else if l.Kind == MachineLane && !span.Hooked {
		text += ", no hook"
	}
	return bar{span.From, span.To, stateClasses[l.Kind][span.State], text, fmt.Sprintf("%s %s, %s %s", laneNames[l.Kind], l.Name, text, span.Text)}
}

func (s *timeline) voters() {
	s.heading("cluster")
	s.row("healthy voters", barsOf(s.report.Voters, func(v VoterSpan) bar {
		class := "good"
		if v.Healthy < v.Voters {
			class = "bad"
		} else if v.Voters != v.Desired {
			class = "change"
		}
		return bar{from: v.From, to: v.To, class: class, text: fmt.Sprintf("%d of %d", v.Healthy, v.Voters)}
	}))
}

func (s *timeline) budget() {
	var bars []bar
	for _, b := range s.report.Budget {
		if b.Exists {
			class := map[bool]string{true: "plain", false: "change"}[b.DisruptionsAllowed > 0]
			bars = append(bars, bar{from: b.From, to: b.To, class: class, text: fmt.Sprintf("min %d, %d may go", b.MinAvailable, b.DisruptionsAllowed)})
		}
	}
	s.row("disruption budget", bars)
	s.row("evictions", barsOf(s.report.Evictions, func(e Eviction) bar {
		return bar{from: e.At, to: max(e.At, e.Until), class: map[bool]string{true: "leader", false: "change"}[e.Granted], text: e.String()}
	}))
}

func (s *timeline) operator() {
	o := s.report.Operator
	s.heading("operator")
	s.row("process", barsOf(o.Processes, func(p Process) bar {
		return bar{from: p.From, to: p.To, class: "plain", text: cmp.Or(p.Operator, fmt.Sprint("pid ", p.PID))}
	}))
	for _, lane := range o.Cores {
		var bars []bar
		for _, span := range lane.Spans {
			d := o.Decisions[span.Decision-1]
			class := map[string]string{Act: "leader", Waits: "change", Rest: "plain"}[d.Kind]
			bars = append(bars, bar{span.From, span.To, class, d.Reason + " " + cmp.Or(d.Object, d.Subject), fmt.Sprintf("D%d %s", d.Number, d.Sentence)})
		}
		s.row(lane.Core, bars)
	}
}

// String says what became of it.
func (e Eviction) String() string {
	became := "granted"
	if !e.Granted {
		became = "refused"
	}
	if e.Times > 1 {
		became += fmt.Sprintf(" %d times, until %s", e.Times, e.Until)
	}
	return fmt.Sprintf("eviction of %s, asked for by %s: %s", e.Pod, e.By, became)
}
