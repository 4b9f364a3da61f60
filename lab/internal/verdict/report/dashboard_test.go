package report

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

func TestTheReportLinksToTheDashboardOrSaysWhyNot(t *testing.T) {
	const step = history.ScrapeInterval
	queries := []history.Query{{RefID: "A", LegendFormat: "{{node}}: file", Answer: []history.Series{{
		Labels: map[string]string{"node": "a"}, Points: []history.Point{{At: 0, Value: 1}, {At: step, Value: 2}, {At: 3 * step, Value: 4}},
	}}}}
	with := history.Monitoring{Rows: []history.Row{{Panels: []history.Panel{
		{Type: "graph", Targets: queries}, {Type: "singlestat", Decimals: 1, Targets: queries},
		{Type: "table", Targets: queries, Styles: []history.Column{{Pattern: "node"}, {Pattern: "Value #A"}}},
	}}}}
	for _, test := range []struct {
		monitoring history.Monitoring
		file       string
		has        []string
	}{
		{history.Monitoring{Absent: "it is not on PATH"}, HTMLFile, []string{"no dashboard and no alerts: it is not on PATH"}},
		{with, HTMLFile, []string{`href="dashboard.html"`}},
		{with, DashboardFile, []string{`d="M0.0,75.0 5.0,50.0 h.3M15.0,0.0 h.3"`, "a: file", ">4.0<", "<td>a</td><td>4</td><td>0–5, 15–15</td>"}},
	} {
		r, folder := replacement(), t.TempDir()
		r.Monitoring, r.End.At = test.monitoring, 20*step
		if _, err := Write(folder, r, verdictOf()); err != nil {
			t.Fatal(err)
		}
		content, err := os.ReadFile(filepath.Join(folder, test.file))
		if err != nil {
			t.Fatal(err)
		}
		for _, want := range test.has {
			if !strings.Contains(string(content), want) {
				t.Errorf("%s lacks %s", test.file, want)
			}
		}
	}
}
