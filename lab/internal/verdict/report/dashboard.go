package report

import (
	"cmp"
	_ "embed"
	"fmt"
	"html/template"
	"io"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

//go:embed dashboard.gohtml
var dashboardSource string

var dashboardTemplate = template.Must(template.New("dashboard").Funcs(template.FuncMap{
	"graph": newGraph, "table": newTable, "stat": stat,
}).Parse(dashboardSource))

// renderDashboard draws the panels that the console would show, with the series of a run.
func renderDashboard(out io.Writer, r history.Recording) error {
	var unseen []string
	for _, name := range slices.Sorted(maps.Keys(r.Monitoring.Metrics)) {
		if len(r.Monitoring.Metrics[name]) == 0 && name != "ALERTS" {
			unseen = append(unseen, name)
		}
	}
	err := dashboardTemplate.Execute(out, map[string]any{
		"Scenario": r.Start.Scenario, "Seed": r.Start.Seed, "Length": r.End.At, "Every": history.ScrapeInterval, "Rows": r.Monitoring.Rows, "Unseen": unseen,
	})
	if err != nil {
		return fmt.Errorf("write the dashboard: %w", err)
	}
	return nil
}

func lastValue(points []history.Point, decimals int) string {
	return strconv.FormatFloat(points[len(points)-1].Value, 'f', decimals, 64)
}

// stat is the last value of a singlestat.
func stat(p history.Panel) string {
	if answer := p.Targets[0].Answer; len(answer) > 0 {
		return lastValue(answer[0].Points, p.Decimals)
	}
	for _, m := range p.ValueMaps {
		if m.Value == "null" {
			return m.Text
		}
	}
	return ""
}

// newTable has each row that the console would have shown at some time, with its last values.
// One more cell says when that was.
func newTable(p history.Panel) [][]string {
	var rows [][]string
	all := slices.SortedStableFunc(slices.Values(p.Targets[0].Answer), func(a, b history.Series) int { return cmp.Compare(a.Points[0].At, b.Points[0].At) })
	for _, s := range all {
		var cells, when []string
		for _, column := range p.Styles {
			cells = append(cells, cell(p, column, s))
		}
		for _, span := range s.Spans() {
			when = append(when, fmt.Sprintf("%.0f–%.0f", span[0].At.Seconds(), span[len(span)-1].At.Seconds()))
		}
		rows = append(rows, append(cells, strings.Join(when, ", ")))
	}
	return rows
}

func cell(p history.Panel, column history.Column, row history.Series) string {
	end := row.Points[len(row.Points)-1].At
	for _, q := range p.Targets {
		for _, s := range q.Answer {
			if column.Pattern == "Value #"+q.RefID && maps.Equal(s.Labels, row.Labels) && s.Points[len(s.Points)-1].At == end {
				return lastValue(s.Points, column.Decimals)
			}
		}
	}
	return row.Labels[column.Pattern]
}

// graph has its lines in a square of 100, which the page stretches.
type graph struct {
	Top, Middle string
	Lines       []graphLine
}

type graphLine struct {
	Name, Path string
	Hue        int
}

func newGraph(p history.Panel, length time.Duration) graph {
	most := 0.0
	for _, q := range p.Targets {
		for _, s := range q.Answer {
			for _, point := range s.Points {
				most = max(most, point.Value)
			}
		}
	}
	most = cmp.Or(most, 1)
	unit, suffix := 1.0, ""
	if len(p.YAxes) > 0 && p.YAxes[0].Format == "bytes" {
		power := min(int(math.Log2(most))/10, 3)
		unit, suffix = math.Pow(1024, float64(power)), []string{" B", " KiB", " MiB", " GiB"}[power]
	}
	digit := math.Pow(10, math.Floor(math.Log10(most/unit)))
	top := math.Ceil(most/unit/digit) * digit
	g := graph{Top: fmt.Sprintf("%.6g%s", top, suffix), Middle: fmt.Sprintf("%.6g%s", top/2, suffix)}
	for _, q := range p.Targets {
		for _, s := range q.Answer {
			// Turning by the golden angle keeps the hues of any number of lines apart.
			line := graphLine{Name: q.LegendFormat, Hue: (210 + 137*len(g.Lines)) % 360}
			for label, value := range s.Labels {
				line.Name = strings.ReplaceAll(line.Name, "{{"+label+"}}", value)
			}
			for _, span := range s.Spans() {
				line.Path += "M"
				for _, point := range span {
					line.Path += fmt.Sprintf("%.1f,%.1f ", 100*min(point.At.Seconds()/length.Seconds(), 1), 100-100*point.Value/unit/top)
				}
				// A single point would be invisible.
				line.Path += "h.3"
			}
			g.Lines = append(g.Lines, line)
		}
	}
	return g
}
