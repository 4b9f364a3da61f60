package rollout

import (
	"fmt"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/timeouts"
)

const (
	// comparisonLifetime is how long a comparison counts for a rollout.
	comparisonLifetime = time.Hour
	// firstRoutineAfter keeps an operator that restarts often from comparing each time.
	firstRoutineAfter = time.Hour
	// routineEvery is the time between two comparisons that no rollout needs. Only they find data that differ between upgrades.
	routineEvery = 24 * time.Hour
)

// Comparisons is what an operator knows of its comparisons of the voters (rule R15.7). Begin and End return the next value.
type Comparisons struct {
	// busy: voters are being compared. due: a rollout has asked for it, and its last member has to be compared yet.
	busy, due bool
	// comparedState is what the voters ran when those in compared were, at is when that was. deviation says whose copies were different.
	comparedState string
	compared      []facts.MemberID
	at            time.Time
	deviation     string
	// failure says why the last comparison had no result. The next one may begin at retryAt.
	failure reason.Finding
	retryAt time.Time
	// routine: nothing waits for the comparison that runs. The next such one may begin at routineAt.
	routine   bool
	routineAt time.Time
}

// Situation is what the start of a comparison rests on.
type Situation struct {
	*facts.View
	Now time.Time
	// Rollout and Defrag are the Reasons of those decisions. MembersChange: the membership decision is busy.
	Rollout, Defrag reason.Reason
	MembersChange   bool
	// Upgrading tells an operator that was restarted that a rollout may have just ended. DifferedBefore tells it that a condition
	// reports a difference, whose alert must not end with the restart.
	Upgrading, DifferedBefore bool
}

// NewComparisons returns what an operator knows that has just started (rule R19).
func NewComparisons(now time.Time) Comparisons {
	return Comparisons{routineAt: now.Add(firstRoutineAfter)}
}

// VotersToCompare returns the healthy voters (rule R15.7).
func VotersToCompare(s *facts.Snapshot) []facts.Member {
	return slices.DeleteFunc(slices.Clone(s.Members), func(m facts.Member) bool { return m.Learner || !m.IsHealthy() })
}

// Begin reports whether the voters are to be compared now: a rollout waits for it or has just ended (rule R15.7), or a day has
// passed (rule R19).
func (c Comparisons) Begin(s Situation) (Comparisons, bool) {
	if c.busy {
		return c, false
	}
	waits := s.Rollout == reason.WaitingForComparison || s.Rollout == reason.VotersDiffer
	c.due = c.due || c.at.IsZero() && s.DifferedBefore
	upToDate := votersUpToDate(s.View)
	needed := waits || upToDate && (c.due || c.deviation != "" || s.Upgrading)
	// A held rollout must not stop the daily comparison (rule R20.3).
	held := s.Rollout == reason.InstallHeld && s.PlannedInstall == "" && s.HealthyVoters == s.Voters
	idle := (upToDate || held) && s.HealthyVoters > 1 && !s.MembersChange && s.PlannedDefragmentation == ""
	if (needed || !idle) && c.failure.Reason == reason.DailyComparisonFailed {
		// Nobody tries that one again now.
		c.failure = reason.Finding{}
	}
	wanted := (needed || idle && s.Now.After(c.routineAt)) && !c.stillCounts(s.Snapshot, s.Now)
	if !wanted || s.Defragmenting != 0 || s.Defrag == reason.Defragmenting || s.Now.Before(c.retryAt) {
		return c, false
	}
	c.busy, c.due, c.routine = true, waits, !needed
	return c, true
}

// End takes what came of the comparison that began with a Snapshot.
func (c Comparisons) End(s *facts.Snapshot, now time.Time, deviation string, err error) Comparisons {
	c.busy, c.failure = false, reason.Finding{}
	switch {
	case err == nil:
		c.comparedState, c.compared, c.at, c.deviation = runningIn(s), nil, now, deviation
		for _, m := range VotersToCompare(s) {
			c.compared = append(c.compared, m.ID)
		}
		c.routineAt = now.Add(routineEvery)
	case c.routine:
		// Each attempt holds up the clients of every member for a moment.
		c.routineAt = now.Add(timeouts.DailyComparisonRetry)
		c.failure = reason.Finding{Reason: reason.DailyComparisonFailed, Other: err.Error()}
	default:
		c.due, c.retryAt = true, now.Add(timeouts.ComparisonRetry)
		c.failure = reason.Finding{Reason: reason.ComparisonFailed, Other: err.Error()}
	}
	return c
}

// VotersAgree returns whether the voters hold the same, and whose copies differ. Voters that differ do so until another comparison
// says that they do not.
func (c Comparisons) VotersAgree(s *facts.Snapshot, now time.Time) (agree facts.Fact, deviation string) {
	if c.deviation == "" && !c.stillCounts(s, now) {
		return facts.Unknown, ""
	}
	return facts.Known(c.deviation == ""), c.deviation
}

// stillCounts: since the last comparison nobody got another revision, and no voter came back that was away then.
func (c Comparisons) stillCounts(s *facts.Snapshot, now time.Time) bool {
	return c.comparedState == runningIn(s) && now.Sub(c.at) < comparisonLifetime &&
		!slices.ContainsFunc(VotersToCompare(s), func(m facts.Member) bool { return !slices.Contains(c.compared, m.ID) })
}

// runningIn changes whenever a member is added, is removed or gets another revision, or another one is to be installed.
func runningIn(s *facts.Snapshot) string {
	revisions := []string{}
	for i := range s.Nodes {
		revisions = append(revisions, fmt.Sprintf("%s %d", s.Nodes[i].Name, s.Nodes[i].Etcd.Revision))
	}
	slices.Sort(revisions)
	return fmt.Sprint(s.ClusterID, s.MemberDigest(), s.LatestRevision, revisions)
}

// Findings returns what people should know, and when the next pass must begin at the latest. step is the rollout's finding.
func (c Comparisons) Findings(step reason.Finding, now time.Time) (all []reason.Finding, next time.Time) {
	// A comparison that fails does not take back a difference.
	if c.deviation != "" {
		all = append(all, reason.Finding{Reason: reason.VotersDiffer, Subject: c.deviation})
	}
	if c.failure.Reason != "" {
		all = append(all, c.failure)
	} else if step.Reason == reason.WaitingForComparison {
		all = append(all, step)
	}
	if now.Before(c.retryAt) {
		next = c.retryAt
	}
	return all, next
}
