package oracle

import (
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// This file is about calls that the scenario holds back. Nobody can recall one, so whether the operator was right to send
// it is judged by the facts of that time. What follows from it is judged like any other outcome.

// callOf has the words by which a step intercepts the call for each action.
var callOf = map[string]string{history.AddLearner: "etcd add", history.PromoteLearner: "etcd promote", history.RemoveMember: "etcd remove"}

// sentAt returns when the call was sent whose effect showed after that time. Unless it was held back, that is this time.
func (j *judge) sentAt(action string, landed time.Duration) time.Duration {
	for _, s := range slices.Backward(j.Steps) {
		if s.To <= landed && strings.HasPrefix(s.Name, "intercept "+callOf[action]) && slices.ContainsFunc(j.Intervals, func(i history.Interval) bool {
			return i.What == history.Intercepted && i.From <= s.To && s.To <= i.To && landed <= i.To+fenceTime
		}) {
			return s.To
		}
	}
	return landed
}

// addedLate returns when the adds were sent that were held back, by the IDs of their learners. Such an add leaves a learner
// whatever has happened since (rule R10.6).
func (j *judge) addedLate() map[string]time.Duration {
	late := map[string]time.Duration{}
	for _, c := range j.findChanges() {
		if c.action == history.AddLearner && c.sent < c.lo {
			late[c.member.ID] = c.sent
		}
	}
	return late
}
