package oracle

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

const (
	// stopTime is how far the moment when a voter stops answering may be from the sign that the operator takes it away.
	stopTime = 30 * time.Second
	// transferTime is how long after the pass that decided it a transfer of leadership may be seen.
	transferTime = 20 * time.Second
	// defragmentEvent is the reason of the event that precedes a defragmentation.
	defragmentEvent = "DefragControllerDefragmentAttempt"
)

// action is something that the operator did or allowed, and that can cost a vote.
type action struct {
	what string
	at   time.Duration
	// stops is the voter that is meant to be away for a while, and frees the node that may now be switched off.
	stops, frees string
	// promotes is the learner that gets a vote, and added is since when it has been one.
	promotes string
	added    time.Duration
}

// knewOf reports whether the operator had time to notice a fault before the action. It checks a learner's host and
// links before it promotes it, so a fault of those is no news if it is older than the learner.
func (a action) knewOf(cause span) bool {
	ofLearner := a.promotes != "" && (cause.hosts == nil || slices.Contains(cause.hosts, a.promotes))
	return cause.to < a.at-faultNotice || ofLearner && cause.to < min(a.added, a.at)
}

func (a action) String() string { return a.what + " at " + seconds(a.at) }

// findActions returns them in order, and the times of the elections that the operator did not ask for.
func (j *judge) findActions() (actions []action, elections []time.Duration) {
	transfers, elections := j.leaderChanges()
	actions = slices.Concat(j.stops(), j.defragmentations(), j.voteChanges(), j.grants(), transfers)
	slices.SortStableFunc(actions, func(a, b action) int { return cmp.Compare(a.at, b.at) })
	// A leader that is stopped or removed hands over by itself.
	return actions, slices.DeleteFunc(elections, func(at time.Duration) bool {
		return slices.ContainsFunc(actions, func(a action) bool { return a.at <= at && at <= a.at+transferTime })
	})
}

// stops finds the voters whose etcd exited while their node had a revision to install, or a new address.
func (j *judge) stops() []action {
	var found []action
	var before, listed facts.Facts
	answered, began := map[string]time.Duration{}, origins{}
	for _, f := range j.Facts {
		for _, m := range listed.Members {
			moved := began.movedTo(before, m) != ""
			if was := before.Process(m.Name); !m.Voter || was.PID == 0 || was == f.Process(m.Name) {
				continue
			}
			// It stops answering before its process exits.
			a := action{at: max(answered[m.Name], before.At-stopTime), stops: m.Name}
			switch {
			case moved:
				a.what = "the restart of " + m.Name + " for its new address"
			case slices.ContainsFunc(before.Revisions, func(r facts.Revision) bool { return r.Node == m.Name && r.Target != 0 }):
				a.what = "the restart of " + m.Name + " for a revision"
			default:
				continue
			}
			found = append(found, a)
		}
		if before = f; f.MembersProblem == "" {
			listed = f
		}
		for _, m := range f.Members {
			if m.Healthy {
				answered[m.Name] = f.At
			}
		}
	}
	return found
}

// origins has the address that each etcd's member had when the process was first seen. The operator may update the
// member list before the restart that makes etcd advertise a new one.
type origins map[facts.Process]string

// movedTo returns the address of a member's Node, if the Node no longer has the one that its etcd began with.
func (o origins) movedTo(f facts.Facts, m facts.Member) string {
	process := f.Process(m.Name)
	o[process] = cmp.Or(o[process], m.Address)
	if addresses := f.NodeNamed(m.Name).Addresses; len(addresses) > 0 && !slices.Contains(addresses, o[process]) {
		return addresses[0]
	}
	return ""
}

func (j *judge) defragmentations() []action {
	var found []action
	for _, e := range j.Events {
		if e.Reason != defragmentEvent {
			continue
		}
		for _, m := range j.sampleAt(e.At).Members {
			if named(e.Message, m.Name) {
				found = append(found, action{what: "the defragmentation of " + m.Name, at: e.At, stops: m.Name})
			}
		}
	}
	return found
}

// sampleAt returns the last sample up to that time in which members answered.
func (j *judge) sampleAt(at time.Duration) facts.Facts {
	samples := j.fresh(false)
	next, _ := slices.BinarySearchFunc(samples, at+1, func(f facts.Facts, at time.Duration) int { return cmp.Compare(f.At, at) })
	if next == 0 {
		return facts.Facts{}
	}
	return samples[next-1]
}

// voteChanges are the promotions, and the removals of voters.
func (j *judge) voteChanges() []action {
	var found []action
	added := map[string]time.Duration{}
	for _, c := range j.findChanges() {
		switch {
		case c.action == history.AddLearner:
			added[c.member.ID] = c.hi
		case c.byHand:
		case c.action == history.PromoteLearner:
			found = append(found, action{what: "the promotion of " + label(c.member), at: c.lo, promotes: c.member.Name, added: added[c.member.ID]})
		case c.member.Voter:
			found = append(found, action{what: "the removal of " + label(c.member), at: c.lo})
		}
	}
	return found
}

// grants are the evictions of guards that were allowed, and the guards that the operator deleted.
func (j *judge) grants() []action {
	var found []action
	for _, e := range j.guardEvictions() {
		node := strings.TrimPrefix(e.pod, guardPrefix)
		found = append(found, action{what: "the eviction of " + e.pod, at: e.at, frees: node})
	}
	for _, r := range j.Requests {
		node, guard := strings.CutPrefix(r.Name, guardPrefix)
		if !guard || !r.Operator() || !r.Granted() || r.Verb != "delete" || r.Resource != "pods" {
			continue
		}
		a := action{what: "the deletion of " + r.Name, at: r.At}
		if j.sampleAt(r.At + stepGrace).NodeNamed(node).Cordoned {
			a.frees = node
		}
		found = append(found, a)
	}
	return found
}

// leaderChanges tells the transfers that a pass decided from other elections.
func (j *judge) leaderChanges() (transfers []action, elections []time.Duration) {
	var leader facts.Member
	var led time.Duration
	for _, f := range j.fresh(false) {
		i := slices.IndexFunc(f.Members, func(m facts.Member) bool { return m.Leader })
		if i < 0 {
			continue
		}
		next := f.Members[i]
		switch {
		case leader.ID == "" || leader.ID == next.ID:
		case slices.ContainsFunc(j.Passes, func(p history.Pass) bool {
			return f.At-transferTime <= p.At && p.At <= f.MembersAt && p.MovesLeaderTo(history.MemberID(next.ID))
		}):
			what := fmt.Sprintf("the transfer of leadership from %s to %s", leader.Name, next.Name)
			transfers = append(transfers, action{what: what, at: led})
		default:
			elections = append(elections, f.At)
		}
		leader, led = next, f.At
	}
	return transfers, elections
}
