package serve

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

func TestSyncTimesCoverTheLastPeriodsWithoutAGap(t *testing.T) {
	// Each step is a period with ten syncs of that many seconds, or one of these.
	const silent, restarted, idle = -1, -2, -3
	steady := func(n int) []int { return slices.Repeat([]int{2}, n) }
	for name, test := range map[string]struct {
		steps       []int
		best, worst time.Duration
	}{
		"the first reading is no period":   {steady(8), 0, 0},
		"eight periods":                    {append([]int{9}, steady(8)...), 2, 2},
		"the best and the worst":           {append(steady(7), 1, 5), 1, 5},
		"an old stall is forgotten":        {append([]int{2, 9}, steady(8)...), 2, 2},
		"etcd does not answer":             {append(steady(9), silent), 0, 0},
		"no period spans a silence":        {slices.Concat(steady(9), []int{silent}, steady(8)), 0, 0},
		"etcd was restarted":               {append(steady(9), restarted), 0, 0},
		"eight periods after a restart":    {slices.Concat(steady(9), []int{restarted}, steady(8)), 2, 2},
		"no sync has finished in a period": {append(steady(9), idle), 0, 0},
	} {
		var w syncWindow
		var etcd syncTotals
		for _, step := range test.steps {
			switch step {
			case silent:
				w.add(syncTotals{})
				continue
			case restarted:
				etcd = syncTotals{1, 1}
			case idle:
			default:
				etcd = syncTotals{etcd.count + 10, etcd.seconds + float64(10*step)}
			}
			w.add(etcd)
		}
		if got, want := w.times(), (facts.SyncTimes{Best: test.best * time.Second, Worst: test.worst * time.Second}); got != want {
			t.Errorf("%s: got %+v, want %+v", name, got, want)
		}
	}
}

func TestAnswersWithoutSyncTimesAreErrors(t *testing.T) {
	for want, answer := range map[string]http.HandlerFunc{
		"404":           http.NotFound,
		"parse metrics": func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "etcd_server_has_leader <html>") },
		"lack":          func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "other_metric 1") },
	} {
		server := httptest.NewServer(answer)
		got, err := (&Status{Local: server.URL}).readSyncs(t.Context())
		if server.Close(); err == nil || !strings.Contains(err.Error(), want) || got != (syncTotals{}) {
			t.Errorf("got %+v, %v, want an error with %q", got, err, want)
		}
	}
}

// Hosts and operators of different releases exchange these names.
func TestTheFormatOfSyncTimes(t *testing.T) {
	for want, times := range map[string]facts.SyncTimes{
		`{"format":""}`: {},
		`{"format":"","walSyncs":{"bestNanoseconds":1000000,"worstNanoseconds":2000000}}`: {Best: 1e6, Worst: 2e6},
	} {
		if got, err := json.Marshal(facts.HostStatus{Syncs: times}); err != nil || string(got) != want {
			t.Errorf("got %s, %v, want %s", got, err, want)
		}
	}
}
