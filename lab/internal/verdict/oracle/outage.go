package oracle

import (
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// longestBackoff is how long the API server's gRPC client waits at most before it connects to etcd again.
const longestBackoff = 2 * time.Minute

// outage is a time in which the API server can take no writes.
type outage struct{ from, to time.Duration }

// findOutages returns the times without quorum. Each is extended by the API server's backoff, which grows with its length.
// It takes all samples: the backoff outlasts a restore.
func (j *judge) findOutages(all []facts.Facts) []outage {
	if j.Start.PrivateEtcd {
		return nil
	}
	var found []outage
	down := false
	for _, f := range all {
		voters, healthy := f.Voters()
		wasDown := down
		if down = f.MembersProblem != "" || healthy < facts.Quorum(voters); !down {
			continue
		}
		if !wasDown {
			found = append(found, outage{from: f.At})
		}
		last := &found[len(found)-1]
		last.to = f.At + min(f.At-last.from, longestBackoff)
	}
	return found
}

// readOnly reports whether the API server could take no writes: nobody could update a status or evict a pod.
func (j *judge) readOnly(at time.Duration) bool {
	return slices.ContainsFunc(j.outages, func(o outage) bool { return o.from <= at && at <= o.to })
}

// writesPrevented reports whether the scenario keeps the operator from writing to the API: it has stopped the operator, or
// taken away the API server's quorum. Samples then go on, from the API server's cache.
func (j *judge) writesPrevented(at time.Duration) bool {
	return j.unled(at) || !j.Start.PrivateEtcd && j.majorityDown(at)
}

// majorityDown reports whether the scenario keeps so many voters down, or cut off from each other, that none reaches a quorum.
func (j *judge) majorityDown(at time.Duration) bool {
	listed := j.sampleAt(at)
	voters, _ := listed.Voters()
	up := slices.DeleteFunc(slices.Clone(listed.Members), func(m facts.Member) bool {
		return !m.Voter || j.during(history.HostDown, m.Name, at, 0)
	})
	return voters > 0 && !slices.ContainsFunc(up, func(leader facts.Member) bool {
		reached := slices.DeleteFunc(slices.Clone(up), func(m facts.Member) bool { return j.linkCut(leader.Name, m.Name, at) })
		return len(reached) >= facts.Quorum(voters)
	})
}

// linkCut reports whether the scenario harms the link between two hosts at that time.
func (j *judge) linkCut(a, b string, at time.Duration) bool {
	return slices.ContainsFunc(j.Intervals, func(i history.Interval) bool {
		between := i.Subject == a && i.Peer == b || i.Subject == b && i.Peer == a
		return i.What == history.LinkCut && between && i.From <= at && (i.To == 0 || at <= i.To)
	})
}

// longestAbsence is the longest time from a sample with an unhealthy voter to the next one in which it is healthy.
func (j *judge) longestAbsence() (longest time.Duration) {
	since := map[string]time.Duration{}
	for _, f := range j.fresh(false) {
		for _, m := range f.Members {
			switch from, away := since[m.ID]; {
			case m.Voter && !m.Healthy && !away:
				since[m.ID] = f.MembersAt
			case m.Healthy && away:
				longest = max(longest, f.MembersAt-from)
				delete(since, m.ID)
			}
		}
	}
	return longest
}
