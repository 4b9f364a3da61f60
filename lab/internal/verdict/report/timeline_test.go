package report

import (
	"math"
	"slices"
	"strconv"
	"testing"
	"time"
)

func TestTheSummaryShowsEachMemberAtItsTime(t *testing.T) {
	r := Build(replacement(), verdictOf())
	r.Steps = []Step{{Kind: StepWait}, {Kind: StepUser, From: 4}}
	all := elements(t, Summary(r))
	for _, h := range r.Hosts {
		for _, span := range lane(t, r, h.Name, MemberLane).Spans {
			want := labelWidth + float64(max(span.From-1, 0)/(r.Length-1))*summaryPlot
			if span.State != Unseen && span.To > 1 && !slices.ContainsFunc(all, func(e element) bool {
				x, _ := strconv.ParseFloat(e.attributes["x"], 64)
				return e.name == "rect" && e.attributes["class"] == stateClasses[MemberLane][span.State] && math.Abs(x-want) < 0.1
			}) {
				t.Errorf("%s is not shown as %s from %s", h.Name, span.State, span.From)
			}
		}
	}
}

func TestTheSummaryOfAnyRunIsSmallAndWellFormed(t *testing.T) {
	for name, r := range map[string]Report{
		"empty": {}, "odd names": Build(hostile()), "flapping": Build(long(10*time.Minute, true), verdictOf()),
	} {
		picture := Summary(r)
		for _, e := range elements(t, picture) {
			if !slices.Contains([]string{"svg", "style", "rect", "line", "text", "title"}, e.name) {
				t.Errorf("%s: there is an element %s", name, e.name)
			}
		}
		if len(picture) > 100<<10 {
			t.Errorf("%s: it has %d bytes", name, len(picture))
		}
	}
}
