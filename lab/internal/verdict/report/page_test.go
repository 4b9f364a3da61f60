package report

import (
	"encoding/json"
	"encoding/xml"
	"errors"
	"io"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/oracle"
)

// element is one of a page, in the order of their beginnings.
type element struct {
	name       string
	attributes map[string]string
	// text is all that is in it, also in other elements.
	text string
}

// elements reads a page as strictly as XML is read: everything that begins ends, in
// the right order, and every attribute is quoted.
func elements(t *testing.T, page string) []element {
	t.Helper()
	decoder := xml.NewDecoder(strings.NewReader(page))
	var all []element
	var open []int
	var texts []*strings.Builder
	for {
		token, err := decoder.Token()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			t.Fatalf("it is not well-formed: %v", err)
		}
		switch token := token.(type) {
		case xml.StartElement:
			e := element{name: token.Name.Local, attributes: map[string]string{}}
			for _, a := range token.Attr {
				if _, twice := e.attributes[a.Name.Local]; twice {
					t.Fatalf("<%s> has two attributes %s", e.name, a.Name.Local)
				}
				e.attributes[a.Name.Local] = a.Value
			}
			open = append(open, len(all))
			all, texts = append(all, e), append(texts, &strings.Builder{})
		case xml.EndElement:
			open = open[:len(open)-1]
		case xml.CharData:
			for _, n := range open {
				texts[n].Write(token)
			}
		}
	}
	for i := range all {
		all[i].text = texts[i].String()
	}
	return all
}

// knownElements are those of a page: none that brings in or runs anything.
var knownElements = []string{
	"html", "head", "meta", "title", "style", "body", "svg", "defs", "pattern", "rect", "line", "path", "circle", "text", "a", "header", "div", "span", "h1", "h2", "h3", "p", "b", "br", "ul", "li",
	"dl", "dt", "dd", "code", "pre", "table", "thead", "tbody", "tr", "th", "td",
}

var reference = regexp.MustCompile(`url\(\s*["']?([^"')]*)`)

// checkPage checks what is so of every page: it is whole, all its links lead
// somewhere in it, and it needs nothing from elsewhere.
func checkPage(t *testing.T, page string) []element {
	t.Helper()
	all := elements(t, page)
	ids := map[string]bool{}
	for _, e := range all {
		if id := e.attributes["id"]; id != "" {
			if ids[id] {
				t.Errorf("two elements have the id %s", id)
			}
			ids[id] = true
		}
	}
	for _, e := range all {
		if !slices.Contains(knownElements, e.name) {
			t.Errorf("there is an element <%s>", e.name)
		}
		for name, value := range e.attributes {
			if strings.HasPrefix(name, "on") || slices.Contains([]string{"src", "srcset", "data", "action", "style", "xlink:href", "background", "poster"}, name) {
				t.Errorf("<%s> has an attribute %s", e.name, name)
			}
			if name == "href" && (!strings.HasPrefix(value, "#") || !ids[value[1:]]) {
				t.Errorf("<%s> leads to %q, which is nowhere in the page", e.name, value)
			}
		}
		if e.name == "style" {
			if strings.Contains(e.text, "@import") || strings.Contains(e.text, "@font-face") || strings.Contains(e.text, "//") {
				t.Error("the style sheet brings in another one")
			}
			for _, found := range reference.FindAllStringSubmatch(e.text, -1) {
				if !strings.HasPrefix(found[1], "#") || !ids[found[1][1:]] {
					t.Errorf("the style sheet refers to %s", found[1])
				}
			}
		}
	}
	return all
}

// odd are names that no page may take for anything but text.
const odd = `<script>alert("1")</script>'&amp;"--><b onload=x>`

// hostile is a recording in which everything is called like that.
func hostile() (history.Recording, oracle.Verdict) {
	r := replacement()
	r.Start.Scenario, r.Start.Source, r.Start.EtcdVersion = odd, "about: |\n  "+odd, odd
	r.Start.Victims = map[string]string{odd: odd}
	r.Start.Gone, r.End.Stopped, r.Complete, r.Defect = []string{odd}, odd, false, odd
	for i := range r.Facts {
		f := &r.Facts[i]
		for n := range f.Members {
			f.Members[n].Name, f.Members[n].ID, f.Members[n].Problem = odd, odd, odd
		}
		for n := range f.Machines {
			f.Machines[n].Phase, f.Machines[n].Name, f.Machines[n].Node, f.Machines[n].UID, f.Machines[n].Hooks = odd, odd, odd, odd, []string{odd}
		}
		for n := range f.Nodes {
			f.Nodes[n].Name = odd
		}
		for n := range f.Guards {
			f.Guards[n].Name, f.Guards[n].Node = odd, odd
		}
		f.Revisions = []facts.Revision{{Node: odd, Current: int(f.At / second)}}
		f.Processes = []facts.Process{{Member: odd, PID: int(f.At / second)}}
	}
	for i := range r.Steps {
		r.Steps[i].Name += odd
		r.Steps[i].Failed = odd
	}
	for i := range r.Intervals {
		r.Intervals[i].What, r.Intervals[i].Subject = r.Intervals[i].What+odd, odd
	}
	r.Intervals = append(r.Intervals, history.Interval{From: second, To: 2 * second, What: history.HostDown, Subject: odd})
	for i := range r.Passes {
		p := &r.Passes[i]
		p.Membership.Name, p.Membership.Finding = odd, history.Finding{Rule: odd, Reason: odd, Subject: odd, Other: odd}
		p.Guard.Holds = []history.Finding{{Rule: odd, Reason: "DrainsWaitForMachine", Subject: odd, Other: odd}}
	}
	r.Requests = []history.Request{{At: second, User: odd, Resource: "pods/eviction", Name: odd, Namespace: odd, Code: 201}, {At: 3 * second, User: odd, Resource: "pods/eviction", Name: odd, Namespace: odd, Code: 429}}
	return r, oracle.Verdict{
		Scenario: odd, Notes: []string{odd}, Assumed: []string{odd},
		Claims: []oracle.Claim{{Text: odd, Rules: odd, Result: oracle.Broken, Evidence: odd, At: []time.Duration{3 * second}}, {Text: odd, Rules: odd, Result: oracle.NotProven, Evidence: odd}, {Text: odd, Result: oracle.Holds, Evidence: odd}},
	}
}

func TestEverythingFromARecordingIsEscaped(t *testing.T) {
	page := page1(t, Build(hostile()))
	all := checkPage(t, page)
	if n := strings.Count(page, "<script") + strings.Count(page, "<b onload"); n > 0 {
		t.Errorf("%d elements of the recording have become elements of the page", n)
	}
	// Each of these shows the name as it is.
	for _, where := range []string{"title", "h1", "p", "code", "pre", "td", "li", "dd", "text"} {
		if !slices.ContainsFunc(all, func(e element) bool {
			return e.name == where && strings.Contains(e.text, `<script>alert("1")</script>`)
		}) {
			if where == "text" {
				// The picture shortens names.
				continue
			}
			t.Errorf("no <%s> shows the name", where)
		}
	}
	if !slices.ContainsFunc(all, func(e element) bool { return e.name == "title" && strings.Contains(e.text, "member "+odd+", ") }) {
		t.Error("no tooltip shows the name of a member")
	}
	data, err := json.Marshal(Build(hostile()))
	if err != nil || strings.Contains(string(data), "<script") {
		t.Errorf("the JSON file is no better: %v", err)
	}
}

func TestEveryPageIsWholeAndNeedsNothingFromElsewhere(t *testing.T) {
	byHand := recorded(replaced)
	byHand.HasPasses, byHand.EvictionsWritten, byHand.Start.LoadClients, byHand.Operations = false, false, 0, nil
	for name, r := range map[string]history.Recording{"a replacement": replacement(), "by hand and without load": byHand, "nothing at all": {}, "long": long(5*time.Minute, false), "flapping": long(5*time.Minute, true)} {
		t.Run(name, func(t *testing.T) {
			checkPage(t, page1(t, Build(r, verdictOf(oracle.Claim{Text: "it is well", Rules: "I1", Result: oracle.Broken, Evidence: "not at 11.0 s", At: []time.Duration{11 * second}}))))
		})
	}
	if text := page1(t, Build(byHand, verdictOf())); !strings.Contains(text, "was not run, or kept no record") {
		t.Error("it does not say that no operator was run")
	}
}

func TestWhatDoesNotHoldIsAtTheTopAndMarkedInThePicture(t *testing.T) {
	verdict := verdictOf(
		oracle.Claim{Text: "the first is fine", Result: oracle.Holds, Evidence: "evidence of the fine"},
		oracle.Claim{Text: "the second was not seen", Rules: "I4", Result: oracle.NotProven, Evidence: "nothing was sampled from 3.0 s on", At: []time.Duration{3 * second}},
		oracle.Claim{Text: "the third is broken", Rules: "I8 R4.4", Result: oracle.Broken, Evidence: "m-1 at 11.0 s", At: []time.Duration{11 * second}},
	)
	r := Build(replacement(), verdict)
	page := page1(t, r)
	var order []int
	for _, part := range []string{`class="verdict broken"`, "the third is broken", "I8", "R4.4", "m-1 at 11.0 s", "the second was not seen", `id="picture"`, `id="decisions"`, `id="verdict"`, "the first is fine", "evidence of the fine"} {
		body := strings.Index(page, "<body")
		order = append(order, strings.Index(page[body:], part))
	}
	if !slices.IsSorted(order) || order[0] < 0 {
		t.Errorf("the parts are in another order: %v", order)
	}
	if got := drawnAt(t, r, "C4 BROKEN", "bad"); !slices.Equal(got, [][2]Seconds{{11, 11.2}}) {
		t.Errorf("the broken claim is drawn at %v", got)
	}
	for _, e := range elements(t, page) {
		if e.name == "tr" && e.attributes["id"] == "c4" && !strings.Contains(e.text, "BROKEN") {
			t.Errorf("the row of the claim says %q", e.text)
		}
	}
	if page := page1(t, Build(replacement(), verdictOf())); strings.Contains(page, "What does not hold") || !strings.Contains(page, `class="verdict holds"`) {
		t.Error("a run without a fault is said to have one")
	}
}

// drawnAt returns the times of the bars of one class, in all rows with a label.
func drawnAt(t *testing.T, r Report, label, class string) (found [][2]Seconds) {
	at := func(x float64) Seconds { return rounded(math.Round((x-labelWidth)/pagePlot*float64(r.Length)*10) / 10) }
	row := ""
	for _, e := range elements(t, string(strips(r)[0].SVG)) {
		if e.attributes["class"] == "end" {
			row = e.text
		} else if row == label && e.attributes["class"] == class {
			x, _ := strconv.ParseFloat(e.attributes["x"], 64)
			width, _ := strconv.ParseFloat(e.attributes["width"], 64)
			found = append(found, [2]Seconds{at(x), at(x + width + 1)})
		}
	}
	return found
}

func TestThePictureShowsEachStateAtItsTime(t *testing.T) {
	r := Build(replacement(), verdictOf())
	for row, want := range map[[2]string][][2]Seconds{
		{"etcd member", "leader"}:       {{0, 10}, {10, 16}},
		{"etcd member", "good"}:         {{10, 12}, {0, 10}, {0, 10}, {12, 16}, {8, 16}},
		{"etcd member", "change"}:       {{5, 6}, {6, 8}},
		{"etcd member", "bad"}:          {{10, 12}},
		{"Machine", "change"}:           {{2, 12}, {12, 14}, {4, 5}},
		{"guard", "bad"}:                {{10, 12}},
		{"fault m-3", "bad"}:            {{10, 12}},
		{"healthy voters", "bad"}:       {{10, 12}},
		{"disruption budget", "plain"}:  {{0, 4}, {12, 16}},
		{"disruption budget", "change"}: {{4, 8}, {8, 12}},
		{"process", "plain"}:            {{0, 9}, {10, 16}},
		{"membership", "leader"}:        {{7.5, 9}, {11.5, 14}},
	} {
		if got := drawnAt(t, r, row[0], row[1]); !slices.Equal(got, want) {
			t.Errorf("%s is drawn at %v, want %v", row, got, want)
		}
	}
}

// megabyte is 10^6 bytes.
const megabyte = 1_000_000

func TestFortyMinutesFitIntoAFewMegabytesAndIntoStrips(t *testing.T) {
	for name, tc := range map[string]struct {
		recording  func() history.Recording
		flapping   bool
		html, json int
	}{
		"150 hosts are replaced":              {fortyMinutes, false, 7 * megabyte / 2, 2 * megabyte},
		"everything changes with each sample": {flapping, true, 6 * megabyte, 16 * megabyte},
	} {
		t.Run(name, func(t *testing.T) {
			r := Build(tc.recording(), verdictOf())
			page := page1(t, r)
			data, err := json.Marshal(r)
			if err != nil {
				t.Fatal(err)
			}
			if len(page) > tc.html || len(data) > tc.json {
				t.Errorf("the page has %d bytes, the data have %d", len(page), len(data))
			}
			if all := strips(r); len(all) != mostStrips {
				t.Errorf("there are %d strips", len(all))
			}
			rows := strings.Count(page, "<tr ")
			if rows > 2*mostRowsOfTable+len(r.Steps)+len(r.Verdict.Claims) {
				t.Errorf("the tables have %d rows", rows)
			}
			if tc.flapping && !strings.Contains(page, "Left out here, and listed in report.json") {
				t.Error("it does not say what it leaves out")
			}
		})
	}
}

func TestAStripShowsOnlyWhoIsThere(t *testing.T) {
	// From 4:00 to 8:00, a host is removed and one added every 16 s.
	second := string(strips(Build(fortyMinutes(), verdictOf()))[1].SVG)
	for host, want := range map[string]bool{"m-1": false, "m-2": true, "m-30": true, "m-80": false} {
		if strings.Contains(second, ">"+host+"</text>") != want {
			t.Errorf("%s is shown: %t", host, !want)
		}
	}
}

func TestRefusalsInTheWordsOfTheWaitAreNotRepeated(t *testing.T) {
	r := recorded(replaced)
	p := passed(second, 1, history.Wait, "", waiting)
	p.Membership.Refused = []history.MembershipRefusal{
		{Action: history.RemoveMember, Target: history.Target{Name: "m-1"}, Finding: waiting},
		{Action: history.PromoteLearner, Target: history.Target{Name: "m-4"}, Finding: history.Finding{Rule: "R5.2", Reason: "LearnerNotHealthy", Subject: "m-4"}},
	}
	r.Passes = []history.Pass{p}
	shown := newPage(Build(r, verdictOf()))
	var got []string
	for _, d := range shown.Decisions {
		got = append(got, d.Does+" "+d.Reason)
	}
	want := []string{"waits WaitingForReplacementVoter", "not: promote m-4 LearnerNotHealthy", "as it should be OneDrainMayPass"}
	if !slices.Equal(got, want) || shown.RepeatedLeftOut != 1 || shown.RestLeftOut != 1 {
		t.Errorf("rows %q, %d repeated, %d at rest", got, shown.RepeatedLeftOut, shown.RestLeftOut)
	}
}
