package report

import (
	"cmp"
	"fmt"
	"html"
	"math"
	"strconv"
	"strings"
)

// Lengths are in pixels.
const (
	// The summary is as wide as a column of text, so that its letters are shown at their natural size.
	summaryPlot, pagePlot  = 640, 1080
	labelWidth, rowHeight  = 160, 20
	letterWidth            = 6.6
	minBarWidth, minBarGap = 1.5, 6
	latencyBarWidth        = 4
)

// px is a coordinate.
type px float64

// String has one decimal at most.
func (p px) String() string {
	return strconv.FormatFloat(math.Round(float64(p)*10)/10, 'f', -1, 64)
}

// timelineStyle gives the picture a background of its own: a page's theme need not be that of the browser.
const timelineStyle = `text{font:12px system-ui,sans-serif;fill:#1f2328}.name{font-weight:600;font-size:13px}` +
	`.end{text-anchor:end}.middle{text-anchor:middle}.back{fill:#fff;stroke:#8c959f}line{stroke:#8c959f;opacity:.35}` +
	`.plain{fill:#dde2e7}.change{fill:#f6cf74}.good{fill:#a8d1f5}.leader{fill:#6cb0ee}.bad{fill:#f7a29b}` +
	`.latency{fill:#3b82c9}text.in{fill:#1f2328;pointer-events:none}` +
	`@media(prefers-color-scheme:dark){text{fill:#e6edf3}.back{fill:#0d1117}.plain{fill:#b4bdc7}.latency{fill:#6cb0ee}}`

// timeline draws a part of a run as rows of bars, for the page and for the summary.
type timeline struct {
	strings.Builder
	report   Report
	from, to Seconds
	// plot is the width of the bars' column, and y the top of the next row.
	plot, y px
}

// bar is a span of one row. Its text is drawn if there is room, and its title is a tooltip.
type bar struct {
	from, to           Seconds
	class, text, title string
}

// finish adds the axis and the frame, and returns an SVG element that needs nothing else.
func (s *timeline) finish() string {
	width, height, body := labelWidth+s.plot+20, s.y+34, s.String()
	s.Reset()
	fmt.Fprintf(s, `<svg xmlns="http://www.w3.org/2000/svg" width="%s" height="%s" viewBox="0 0 %[1]s %[2]s">`+"\n"+
		`<style>%s</style>`+"\n"+`<rect class="back" x=".5" y=".5" width="%s" height="%s" rx="6"/>`+"\n",
		width, height, timelineStyle, width-1, height-1)
	s.axis()
	return s.String() + body + "</svg>\n"
}

func (s *timeline) shows(from, to Seconds) bool {
	return from <= s.to && (to > s.from || from >= s.from)
}

func (s *timeline) x(at Seconds) px {
	return labelWidth + px(min(max((at-s.from)/max(s.to-s.from, 1), 0), 1))*s.plot
}

// escape also replaces control characters, which XML has no way to write.
func escape(text string) string {
	return html.EscapeString(strings.Map(func(r rune) rune { return max(r, ' ') }, text))
}

func (s *timeline) text(class string, x, y px, text string) {
	fmt.Fprintf(s, `<text class="%s" x="%s" y="%s">%s</text>`+"\n", class, x, y, escape(text))
}

func (s *timeline) rect(class string, x, y, width, height px, title string) {
	if title != "" {
		title = "<title>" + escape(title) + "</title>"
	}
	fmt.Fprintf(s, `<rect class="%s" x="%s" y="%s" width="%s" height="%s">%s</rect>`+"\n", class, x, y, width, height, title)
}

func (s *timeline) line(x, y, x2, y2 px) {
	fmt.Fprintf(s, `<line x1="%s" y1="%s" x2="%s" y2="%s"/>`+"\n", x, y, x2, y2)
}

// row draws bars side by side, unless none is in this part. Of several that end within a few pixels it draws the first.
func (s *timeline) row(label string, bars []bar) {
	var joined []bar
	for _, b := range bars {
		switch last := len(joined) - 1; {
		case !s.shows(b.from, b.to):
		// A sample that came late is not a change.
		case last >= 0 && joined[last].class == b.class && joined[last].text == b.text && b.from-joined[last].to <= secondsOf(longestGap):
			joined[last].to = b.to
		default:
			joined = append(joined, b)
		}
	}
	if len(joined) == 0 {
		return
	}
	s.text("end", labelWidth-8, s.y+14, keepEnd(label, 22))
	edge := px(0)
	for _, b := range joined {
		x, width := s.x(b.from), s.x(b.to)-s.x(b.from)
		if x+width < edge && width < minBarGap {
			continue
		}
		if edge = 0; width < minBarGap {
			edge = x + width + minBarGap
		}
		s.rect(b.class, x, s.y+1, max(width-1, minBarWidth), rowHeight-2, fmt.Sprintf("%s to %s: %s", b.from, b.to, cmp.Or(b.title, b.text)))
		if room := int((width - 4) / letterWidth); room >= min(len(b.text), 10) {
			s.text("in", x+3, s.y+14, keepStart(b.text, room))
		}
	}
	s.y += rowHeight
}

// keepEnd shortens a name: its end distinguishes it better than its beginning.
func keepEnd(text string, most int) string {
	if letters := []rune(text); len(letters) > most {
		return "…" + string(letters[len(letters)-most+1:])
	}
	return text
}

func keepStart(text string, most int) string {
	if letters := []rune(text); len(letters) > most {
		return string(letters[:max(most-1, 1)]) + "…"
	}
	return text
}

// latencies draws the slowest write of each moment, from a millisecond to a second by powers of ten.
func (s *timeline) latencies() {
	const height = 54
	s.y += height + 18
	level := func(latency Seconds) px { return px(min(math.Log10(max(float64(latency)*1000, 1.2))/3, 1)) * height }
	s.text("name", 16, s.y-height+4, "slowest write")
	for latency, text := range []string{"10 ms", "100 ms", "1 s"} {
		y := s.y - px(latency+1)*height/3
		s.line(labelWidth, y, labelWidth+s.plot, y)
		s.text("end", labelWidth-8, y+4, text)
	}
	slowest := make([]Seconds, int(s.plot)/latencyBarWidth+1)
	for _, l := range s.report.Writes.Latencies {
		first, last := s.x(l.From)-labelWidth, s.x(l.From+s.report.Writes.Bucket)-labelWidth
		for i := int(first / latencyBarWidth); i*latencyBarWidth < int(last); i++ {
			slowest[i] = max(slowest[i], l.Slowest)
		}
	}
	for i, latency := range slowest {
		if latency > 0 {
			s.rect("latency", labelWidth+px(i*latencyBarWidth), s.y-level(latency), latencyBarWidth-1, level(latency), "")
		}
	}
}

func (s *timeline) axis() {
	step := Seconds(5)
	for (s.to-s.from)/step > 10 {
		step *= 2
	}
	for at := Seconds(math.Ceil(float64(s.from/step))) * step; at <= s.to; at += step {
		s.line(s.x(at), 40, s.x(at), s.y+4)
		s.text("middle", s.x(at), s.y+20, at.clock(s.report.Length > stripLength))
	}
}
