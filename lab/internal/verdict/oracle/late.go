package oracle

import (
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// This file is about calls that the scenario delays. Nobody can recall one, so whether the operator was right to send it is
// judged by the facts of that time. What follows from it is judged like any other outcome.

// callOf has the words by which a step intercepts the call for each action.
var callOf = map[string]string{history.AddLearner: "etcd add", history.PromoteLearner: "etcd promote", history.RemoveMember: "etcd remove"}

// sentAt returns the earliest time at which a call was sent whose effect showed after landed, and whether it was held back.
func (j *judge) sentAt(action string, landed time.Duration) (sent time.Duration, held bool) {
	for _, s := range slices.Backward(j.Steps) {
		if s.To <= landed && strings.HasPrefix(s.Name, "intercept "+callOf[action]) && slices.ContainsFunc(j.Intervals, func(i history.Interval) bool {
			return i.What == history.Intercepted && i.From <= s.To && s.To <= i.To && landed <= i.To+fenceTime
		}) {
			return s.To, true
		}
	}
	if j.Start.Unreliable {
		return landed - stepGrace, false
	}
	return landed, false
}

// adds returns the adds by the IDs of their learners. A late one leaves a learner whatever has happened since (rule R10.6).
func (j *judge) adds() map[string]change {
	adds := map[string]change{}
	for _, c := range j.findChanges() {
		if c.action == history.AddLearner {
			adds[c.member.ID] = c
		}
	}
	return adds
}

// deletedMeanwhile reports whether a Machine was deleted while a call was on its way.
func (j *judge) deletedMeanwhile(c change, machine string) bool {
	return c.sent < c.lo && !j.sampleAt(c.sent).MachineNamed(machine).Deleting && j.sampleAt(c.hi+sampleTime).MachineNamed(machine).Deleting
}
