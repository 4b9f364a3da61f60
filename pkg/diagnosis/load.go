package diagnosis

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// largeReads finds lists that are slow because of their size.
func largeReads(c *cluster) []Finding {
	all := c.lately(LargeRead)
	slices.SortStableFunc(all, func(a, b trouble) int {
		return cmp.Compare(b.Worst*time.Duration(b.Count), a.Worst*time.Duration(a.Count))
	})
	if len(all) == 0 {
		return nil
	}
	f := Finding{
		Code: "LargeReads", Severity: warnIf(all[0].minutes >= slowMinutes && all[0].Worst >= slowEvent),
		Message: "large lists make requests slow: " + all[0].newest.Text,
		Remedy:  "find the client in the API server's audit log, and make it page or watch. Clean up the objects that nobody needs",
	}
	for _, t := range all {
		f.Members, f.Evidence = distinct(append(f.Members, t.log.Member)), append(f.Evidence, t.cite())
	}
	return []Finding{f}
}

// The histograms of etcd that a reader summarizes as a Latency.
const (
	MetricSync      = "etcd_disk_wal_fsync_duration_seconds"
	MetricCommit    = "etcd_disk_backend_commit_duration_seconds"
	MetricRoundTrip = "etcd_network_peer_round_trip_time_seconds"
)

// latencyRules have what etcd recommends for the 99th percentile, and from where it is a risk.
var latencyRules = []struct {
	metric, code, what, remedy string
	recommended, risk          time.Duration
}{
	{MetricSync, slowDisk, "disk syncs", checkDisk, 10 * time.Millisecond, riskySyncs},
	{MetricCommit, slowDisk, "disk commits", checkDisk, 25 * time.Millisecond, riskyCommits},
	{MetricRoundTrip, peerNetwork, "network round trips", "check the network between the control-plane nodes", 50 * time.Millisecond, riskyRoundTrips},
}

func latencies(c *cluster) []Finding {
	var found []Finding
	for _, rule := range latencyRules {
		f, worst := Finding{Code: rule.code, Severity: Info, Remedy: rule.remedy}, time.Duration(0)
		var slow, risky []string
		for _, l := range c.Latencies {
			if l.Metric != rule.metric || l.P99 <= rule.recommended {
				continue
			}
			slow, worst = append(slow, l.Member), max(worst, l.P99)
			f.Evidence = append(f.Evidence, Citation{File: l.File, Text: fmt.Sprintf("%s: the 99th percentile of %s is %s", l.Member, l.Metric, l.P99)})
			if l.P99 >= rule.risk && c.current(l.At) {
				f.Severity, risky = Warning, append(risky, l.Member)
			}
		}
		if f.Members = slow; len(risky) > 0 {
			f.Members = risky
		}
		f.Message = fmt.Sprintf("slow %s on %s: the 99th percentile is up to %s, and should be below %s", rule.what, and(f.Members), worst, rule.recommended)
		found = append(found, f.ifAnyMember()...)
	}
	return found
}

// maxBacklog is the number of committed entries that are not applied, from which etcd refuses requests.
const maxBacklog = 5000

// membersBehind finds voters that run, but lag. The rows are read one after the other, so the indexes of two members
// differ a little under load.
func membersBehind(c *cluster) []Finding {
	var found []Finding
	for _, m := range c.voters() {
		s := m.status
		if s == nil || s.ClusterID != c.id || s.Leader == 0 || s.AppliedIndex == 0 {
			continue
		}
		committed := max(s.Index, s.AppliedIndex)
		if leader := c.memberWithID(s.Leader); leader != nil && leader.status != nil && m.state == fails {
			committed = max(committed, leader.status.Index)
		}
		if behind := committed - s.AppliedIndex; behind >= maxBacklog {
			found = append(found, Finding{
				Code: "MemberBehind", Severity: warnIf(!c.excused(m.node)), Members: []string{m.name},
				Message:  fmt.Sprintf("member %s runs, but is behind: it has not applied %d committed entries", m.name, behind),
				Evidence: []Citation{c.cite(SourceStatus, "%s: term %d, index %d, applied index %d", m.name, s.Term, s.Index, s.AppliedIndex)},
				Remedy:   "do not restart it, which adds to the backlog. On its host, " + checkDisk,
			})
		}
	}
	return found
}
