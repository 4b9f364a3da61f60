package monitoring

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

func TestPrometheusHasReadEachMetricThatRulesAndPanelsName(t *testing.T) {
	m, err := Read("../../../../manifests")
	if err != nil {
		t.Fatal(err)
	}
	files, err := filepath.Glob("../../../../test/alerts/recorded/*.yaml")
	if err != nil {
		t.Fatal(err)
	}
	missing := slices.DeleteFunc(m.metrics(), func(name string) bool { return strings.Contains(string(m.rules), `"record":"`+name+`"`) })
	// The operator loses its lease seconds after an alarm of etcd, so a scrape has this one by luck only.
	missing = slices.DeleteFunc(missing, func(name string) bool { return name == "openshift_etcd_operator_member_alarm" })
	if len(missing) < 20 {
		t.Fatalf("they name only %v", missing)
	}
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		missing = slices.DeleteFunc(missing, func(name string) bool { return strings.Contains(string(content), "series: '"+name+"{") })
	}
	if len(missing) > 0 {
		t.Errorf("no recording has %v; hack/record-alerts.sh makes new ones", missing)
	}
}

func TestASettingThatTheLabWouldIgnoreIsAnError(t *testing.T) {
	folder := t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, "a.yaml"), []byte("kind: ServiceMonitor\nspec: {endpoints: [{path: /other}]}"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := Read(folder); err == nil || !strings.Contains(err.Error(), `"path"`) {
		t.Errorf("got %v", err)
	}
}

func TestSeriesAreWrittenForPromtool(t *testing.T) {
	const gap = -1
	series := func(le string, values ...float64) history.Series {
		s := history.Series{Labels: map[string]string{"pod": "a"}}
		if le != "" {
			s.Labels["le"] = le
		}
		for i, value := range values {
			if value != gap {
				s.Points = append(s.Points, history.Point{At: time.Duration(i) * history.ScrapeInterval, Value: value})
			}
		}
		return s
	}
	r := history.Recording{Start: history.Start{Began: time.Unix(1000, 0)}, Monitoring: history.Monitoring{Metrics: map[string][]history.Series{
		"ALERTS": {series("", 1)}, "a:rule": {series("", 1)},
		"a":                          {series("", gap, gap, 1, 3, 5, 9, gap, gap, 0)},
		"b_bucket":                   {series("+Inf", 7), series("1", 0), series("16", 7), series("2", 0), series("4", 0), series("8", 7)},
		"c_timestamp_seconds":        {series("", 0, 1002)},
		"process_start_time_seconds": {series("", 995, 1002)},
	}}}
	const want = `  input_series:
  - {series: 'a{}', values: '_x2 1+2x2 9 stale _x1 0 stale'}
  - {series: 'b_bucket{le="1"}', values: '0 stale'}
  - {series: 'b_bucket{le="4"}', values: '0 stale'}
  - {series: 'b_bucket{le="8"}', values: '7 stale'}
  - {series: 'b_bucket{le="+Inf"}', values: '7 stale'}
  - {series: 'c_timestamp_seconds{}', values: '0 57 stale'}
  - {series: 'process_start_time_seconds{}', values: '-60 24 stale'}
`
	if got := Test(r, time.Minute); !strings.Contains(got, want) || !strings.HasSuffix(got, "eval_time: 8m0s\n") {
		t.Errorf("got\n%s", got)
	}
}
