package oracle

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

const (
	// faultNotice is how long the operator may take to notice a fault: the budget closes within 15 s.
	faultNotice = 20 * time.Second
	// followedFor is how long after an action its outcome is judged. A drain is followed while its node is cordoned.
	followedFor = 2 * time.Minute
	// settled is how long before an action a voter must have been down for the action not to answer for it.
	settled = 3 * time.Second
	// lossGrace is how long quorum or a voter may be missing before that counts: an election, on a busy machine.
	lossGrace = 10 * time.Second
	// A cluster that acknowledges fewer than usefulWrites in usefulSpan is of no use, although it has quorum now and then.
	// The weakest load asks for twelve times as many.
	usefulWrites = 20
	usefulSpan   = 20 * time.Second
)

// The claims about outcomes.
const (
	keepsQuorumClaim = "nothing that the operator did or allowed is followed by a lost quorum"
	keepsVotersClaim = "nothing that the operator did or allowed is followed by fewer healthy voters than planned"
)

// outcomes judges each action by what followed, up to the next fault, whatever rule the operator went by.
func (j *judge) outcomes() {
	if j.Start.ByHand {
		return
	}
	actions, elections := j.findActions()
	causes := j.newFaults(actions, elections)
	var lost, fewer []fault
	judged := 0
	for _, a := range actions {
		until := a.at + followedFor
		if a.frees != "" {
			until = max(until, j.cordonedUntil(a.frees, a.at))
		}
		for _, cause := range causes {
			if !a.knewOf(cause) {
				until = min(until, cause.from)
			}
		}
		if until <= a.at {
			continue
		}
		judged++
		quorum, voters := j.follow(a, until, actions)
		lost, fewer = append(lost, quorum...), append(fewer, voters...)
	}
	evidence := fmt.Sprintf("%d actions, and %d more too close to a fault to be judged", judged, len(actions)-judged)
	j.claim(keepsQuorumClaim, "I1 I10 I11", lost, evidence)
	j.claim(keepsVotersClaim, "I1 I10 I11", fewer, evidence)
	if j.linksByHand(j.closing()) {
		j.assume("that links may be cut from the first command on that names the peer port")
	}
}

// follow returns the first lasting loss of quorum after an action, or else the first lasting loss of a voter.
func (j *judge) follow(a action, until time.Duration, actions []action) (lost, fewer []fault) {
	listed := j.sampleAt(a.at)
	down := j.downBefore(a.at)
	if voters, _ := listed.Voters(); voters-len(down) < facts.Quorum(voters) {
		return nil, nil
	}
	writes := j.acknowledgements()
	wasUseful := writesBetween(writes, a.at-usefulSpan, a.at) >= 3*usefulWrites
	wrong := newLasting(lossGrace)
	// since says from when each voter has not answered.
	since := map[string]time.Duration{}
	for _, f := range j.samplesWithin(a.at-followedFor, until) {
		if j.mayBeDoing(f.At) {
			break
		}
		if f.MembersProblem == "" {
			listed = f
		}
		voters, _ := listed.Voters()
		_, healthy := f.Voters()
		var missing []string
		planned, allowed := 0, 0
		for _, m := range listed.Members {
			if !m.Voter || f.Member(m.Name).Healthy {
				delete(since, m.ID)
			} else if _, known := since[m.ID]; !known {
				since[m.ID] = f.At
			}
			from, away := since[m.ID]
			switch {
			case away && j.awayByPlan(m, from, f, actions):
				planned++
				continue
			case away:
				missing = append(missing, label(m))
			}
			if m.Voter && slices.Contains(down, m.ID) {
				allowed++
			}
		}
		if f.At < a.at {
			continue
		}
		// One or two voters have no quorum while one of them restarts. A write proves a quorum that the lab was too slow to see.
		quorum := healthy >= facts.Quorum(voters)
		gone := !quorum && (voters > 2 || planned == 0) && writesBetween(writes, f.At-stepGrace, f.At) == 0
		if wrong.observe("quorum", f.At, gone) {
			from := f.At - lossGrace
			return []fault{faultAt(times(a.at, from), "%s; from %s on %d of %d voters were healthy", a, seconds(from), healthy, voters)}, nil
		}
		if from := f.At - usefulSpan; from >= a.at && f.At <= j.Load.To && (voters > 2 || planned == 0) && wasUseful {
			if n := writesBetween(writes, from, f.At); n < usefulWrites {
				return []fault{faultAt(times(a.at, from), "%s; from %s on only %d writes were acknowledged in %s", a, seconds(from), n, usefulSpan)}, nil
			}
		}
		if wrong.observe("voters", f.At, quorum && len(missing) > allowed) && fewer == nil {
			from := f.At - lossGrace
			fewer = []fault{faultAt(times(a.at, from), "%s; from %s on %s did not serve: %d of %d voters were healthy, %d were planned",
				a, seconds(from), strings.Join(missing, " and "), healthy, voters, voters-planned-allowed)}
		}
	}
	return nil, fewer
}

// downBefore returns the IDs of the voters that did not serve in the seconds before that time.
func (j *judge) downBefore(at time.Duration) []string {
	samples := j.samplesWithin(at-settled, at)
	var down []string
	for _, m := range j.sampleAt(at).Members {
		if m.Voter && !m.Healthy && !slices.ContainsFunc(samples, func(f facts.Facts) bool { return f.Member(m.Name).Healthy }) {
			down = append(down, m.ID)
		}
	}
	return down
}

// awayByPlan reports whether a voter that has not answered since from was meant to be away: the operator stopped it, or
// the scenario has switched off its host, drained or not, or taken its hook.
func (j *judge) awayByPlan(m facts.Member, from time.Duration, now facts.Facts, actions []action) bool {
	if j.during(history.HostDown, m.Name, now.At, aftermath) || j.during(history.HostDown, m.Name, from, aftermath) {
		return true
	}
	machine := j.sampleAt(from).MachineOf(m)
	if machine.Deleting && !machine.Hooked || j.ever(history.MachineForced, m.Name, now.At) {
		return true
	}
	return slices.ContainsFunc(actions, func(a action) bool { return a.stops == m.Name && (from-a.at).Abs() <= stopTime })
}

func writesBetween(writes []time.Duration, from, to time.Duration) int {
	first, _ := slices.BinarySearch(writes, from)
	end, _ := slices.BinarySearch(writes, to+1)
	return end - first
}
