package oracle

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// ones is a series that is 1 from one second to another.
func ones(labels map[string]string, from, to time.Duration) history.Series {
	s := history.Series{Labels: labels}
	for at := from * time.Second; at <= to*time.Second; at += history.ScrapeInterval {
		s.Points = append(s.Points, history.Point{At: at, Value: 1})
	}
	return s
}

// monitoredOutage has host a down from second 60 to the end at 240, and no alert.
func monitoredOutage() *judge {
	j := &judge{}
	j.Intervals = []history.Interval{{From: time.Minute, What: history.HostDown, Subject: "a"}}
	for at := time.Duration(0); at <= 4*time.Minute; at += time.Second {
		j.Facts = append(j.Facts, facts.Facts{
			At: at, Revisions: []facts.Revision{{Node: "a", Current: 1}, {Node: "b", Current: 1}},
			Members: []facts.Member{{Name: "a", Voter: true, Healthy: at < time.Minute}, {Name: "b", Voter: true, Healthy: true}},
		})
	}
	j.Monitoring.Metrics = map[string][]history.Series{
		"up": {ones(nil, 0, 240), ones(map[string]string{"node": "a"}, 0, 55), ones(map[string]string{"node": "b"}, 0, 240)},
	}
	return j
}

func TestAlertsAreJudgedBesideFaults(t *testing.T) {
	type edits = []func(*judge)
	raise := func(name, node, state string, from time.Duration) func(*judge) {
		return func(j *judge) {
			labels := map[string]string{"alertname": name, "node": node, "alertstate": state}
			j.Monitoring.Metrics["ALERTS"] = append(j.Monitoring.Metrics["ALERTS"], ones(labels, from, 240))
		}
	}
	unread := func(i int) func(*judge) {
		return func(j *judge) { j.Monitoring.Metrics["up"] = slices.Delete(j.Monitoring.Metrics["up"], i, i+1) }
	}
	down, full := raise("etcdMembersDown", "a", "pending", 70), raise("etcdDatabaseQuotaLowSpace", "a", "firing", 90)
	expected := func(j *judge) { j.Start.Alerts = []string{"etcdDatabaseQuotaLowSpace"} }
	planned := func(j *judge) {
		j.Monitoring.Metrics["openshift_etcd:planned_work:last15m"] = []history.Series{ones(nil, 50, 240)}
	}
	fsync := raise("etcdHighFsyncDurations", "a", "pending", 75)
	crawls := func(j *judge) { j.Steps = []history.Step{{Name: "crawl-disk a", From: time.Minute, To: time.Minute}} }
	changes := raise("etcdHighNumberOfLeaderChanges", "b", "firing", 90)
	moved := func(j *judge) { j.Steps = []history.Step{{Name: "run etcdctl move-leader 1"}} }
	outage := func(j *judge) {
		for _, f := range j.Facts[100:] {
			f.Members[1].Healthy = false
		}
	}
	for name, test := range map[string]struct {
		edits  edits
		result Result
		says   string
	}{
		"the right alert":                {edits{down}, Holds, "a down for 180.0 s from 60.0 s on: etcdMembersDown of a is pending after 10.0 s"},
		"no alert":                       {nil, Broken, "no alert says so"},
		"a late alert":                   {edits{raise("etcdMembersDown", "a", "pending", 105)}, Broken, "no alert says so"},
		"an alert about another node":    {edits{raise("etcdMembersDown", "b", "pending", 70)}, Broken, "no alert says so"},
		"a slow disk":                    {edits{crawls, fsync}, Holds, "etcdHighFsyncDurations of a is pending after 15.0 s"},
		"a slow disk without an alert":   {edits{crawls}, Broken, "no alert says so"},
		"a dead host is called slow":     {edits{fsync}, Broken, "no alert says so"},
		"an alert that never fires":      {edits{raise("etcdNoLeader", "a", "pending", 70)}, Broken, "for more than 2m"},
		"a healthy node is blamed":       {edits{down, raise("etcdNoLeader", "b", "firing", 130)}, Broken, "etcdNoLeader of b is firing at"},
		"an alert about another kind":    {edits{down, full}, Broken, "is firing at 90.0 s"},
		"leader changes without a cause": {edits{down, changes}, Broken, "is firing at 90.0 s"},
		"leader changes by hand":         {edits{down, changes, moved}, Holds, "moves leadership"},
		"an expected alert":              {edits{down, full, expected}, Holds, "steps of the scenario"},
		"an expected one is missing":     {edits{down, expected}, Broken, "the scenario expects etcd"},
		"a member is never read":         {edits{down, unread(2)}, Broken, "never read b"},
		"the operator is never read":     {edits{down, unread(0)}, Broken, "never read the operator"},
		"a short fault":                  {edits{func(j *judge) { j.Intervals[0].To = 90 * time.Second }}, Holds, "over soon"},
		"a machine that stood still":     {edits{func(j *judge) { j.strained("recorded", "") }}, NotProven, "no alert says so"},
		"a rule fails":                   {edits{func(j *judge) { j.Monitoring.Problem = "rule a fails" }}, NotProven, "rule a fails"},
		"no Prometheus":                  {edits{func(j *judge) { j.Monitoring.Absent = "not on PATH" }}, Holds, "no alert was judged"},
		"the operator is away unnoticed": {edits{func(j *judge) { j.Intervals[0].What, j.Intervals[0].Subject = history.OperatorDown, "" }}, Broken, "operator down"},
		"planned work":                   {edits{planned}, Holds, "waits for planned work"},
		"planned work hides an outage":   {edits{planned, outage}, Broken, "no voter has served"},
		"an outage during planned work":  {edits{planned, outage, raise("etcdInsufficientMembers", "", "pending", 110)}, Holds, "etcdInsufficientMembers is pending"},
	} {
		t.Run(name, func(t *testing.T) {
			j := monitoredOutage()
			j.claim("all else", "", nil, "")
			for _, edit := range test.edits {
				edit(j)
			}
			table := j.monitoring()
			if v := (Verdict{Claims: j.claims, Notes: j.notes, Alerts: table}); v.Result() != test.result || !strings.Contains(v.String(), test.says) {
				t.Errorf("want %s with %q, got %s", test.result, test.says, v)
			}
		})
	}
}
