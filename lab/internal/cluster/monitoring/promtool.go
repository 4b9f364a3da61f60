package monitoring

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// Test returns a test for promtool that asks which alerts fire with the scraped series of a
// recording. It ends where the expected answer begins. Scrapes are an interval apart in it:
// hosts of the lab reboot in seconds, and alerts wait for minutes.
func Test(r history.Recording, interval time.Duration) string {
	var text strings.Builder
	fmt.Fprintf(&text, "# hack/record-alerts.sh has recorded this in scenario %s. People write the interval, and the expected samples at the end.\n", r.Start.Scenario)
	fmt.Fprintf(&text, "rule_files: [../rules.yaml]\nevaluation_interval: %s\ntests:\n- interval: %[1]s\n  input_series:\n", interval)
	stretch := interval / history.ScrapeInterval
	// A new lab is not monitored for its first seconds, which would become half an hour.
	var begin, end time.Duration
	for _, name := range []string{"etcd_server_has_leader", "openshift_etcd_operator_last_pass_timestamp_seconds"} {
		if all := r.Monitoring.Metrics[name]; len(all) > 0 {
			first := slices.MinFunc(all, func(a, b history.Series) int { return cmp.Compare(a.Points[0].At, b.Points[0].At) })
			begin = max(begin, first.Points[0].At)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(r.Monitoring.Metrics)) {
		if name == "ALERTS" || strings.Contains(name, ":") {
			continue
		}
		for _, s := range withoutEmptyBuckets(r.Monitoring.Metrics[name]) {
			if s.Points = slices.DeleteFunc(slices.Clone(s.Points), func(p history.Point) bool { return p.At < begin }); len(s.Points) == 0 {
				continue
			}
			for i, p := range s.Points {
				at := p.At - begin
				s.Points[i].At, end = at, max(end, at)
				// promtool begins in 1970.
				switch since := math.Round(p.Value) - float64(r.Start.Began.Unix()); {
				case name == "process_start_time_seconds":
					s.Points[i].Value = (since - begin.Seconds()) * float64(stretch)
				case strings.HasSuffix(name, "_timestamp_seconds") && p.Value != 0:
					// Passes and backups are no more frequent in the lab than in life, so they keep their age.
					s.Points[i].Value = since + (at*stretch - p.At).Seconds()
				}
			}
			fmt.Fprintf(&text, "  - {series: '%s{%s}', values: '%s'}\n", name, labelsWithout(s, "instance", "namespace", "pod", "grpc_service", "grpc_type"), values(s))
		}
	}
	// Round trips in the lab show how busy its machine is, and nothing about the scenario.
	text.WriteString("  promql_expr_test:\n  - expr: group by (alertname, node) (last_over_time(ALERTS{alertstate=\"firing\",alertname!=\"etcdMemberCommunicationSlow\"}[1d]))\n")
	fmt.Fprintf(&text, "    eval_time: %s\n", end*stretch)
	return text.String()
}

func labelsWithout(s history.Series, without ...string) string {
	var pairs []string
	for _, name := range slices.Sorted(maps.Keys(s.Labels)) {
		if !slices.Contains(without, name) {
			pairs = append(pairs, name+"="+strconv.Quote(s.Labels[name]))
		}
	}
	return strings.Join(pairs, ",")
}

// withoutEmptyBuckets leaves out each bound of a histogram that has nothing on either side.
// No quantile changes by that.
func withoutEmptyBuckets(all []history.Series) []history.Series {
	bound := func(s history.Series) float64 {
		value, _ := strconv.ParseFloat(s.Labels["le"], 64)
		return value
	}
	all = slices.SortedFunc(slices.Values(all), func(a, b history.Series) int {
		return cmp.Or(cmp.Compare(labelsWithout(a, "le"), labelsWithout(b, "le")), cmp.Compare(bound(a), bound(b)))
	})
	likeNext := func(i int) bool {
		return i >= 0 && i+1 < len(all) && labelsWithout(all[i], "le") == labelsWithout(all[i+1], "le") && slices.Equal(all[i].Points, all[i+1].Points)
	}
	var kept []history.Series
	for i, s := range all {
		if !likeNext(i-1) || !likeNext(i) {
			kept = append(kept, s)
		}
	}
	return kept
}

// values writes points in promtool's notation: "_x2" is two gaps, and "1+2x2" is 1, 3 and 5.
func values(s history.Series) string {
	var words []string
	var next time.Duration
	for _, span := range s.Spans() {
		if gaps := int((span[0].At - next) / history.ScrapeInterval); gaps > 0 {
			words = append(words, fmt.Sprintf("_x%d", gaps))
		}
		next = span[len(span)-1].At + 2*history.ScrapeInterval
		for len(span) > 0 {
			more := 0
			for more+1 < len(span) && span[more+1].Value-span[more].Value == span[1].Value-span[0].Value {
				more++
			}
			word := fmt.Sprintf("%.11g", span[0].Value)
			if more > 1 {
				word += fmt.Sprintf("%+.11gx%d", span[1].Value-span[0].Value, more)
				span = span[more:]
			}
			words, span = append(words, word), span[1:]
		}
		words = append(words, "stale")
	}
	return strings.Join(words, " ")
}
