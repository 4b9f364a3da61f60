package pass

import (
	"errors"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	operatorv1 "github.com/openshift/api/operator/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

var (
	epoch = time.Date(2026, time.January, 1, 0, 0, 0, 0, time.UTC)
	// withoutDestructiveAdvice is a finding with a deadline of 60 minutes, alarm one that is due at once, spare one that never is.
	stale = reason.Finding{Reason: reason.WaitingForReplacementVoter, Subject: "node-a", Have: 2, Need: 3}
	alarm = reason.Finding{Reason: reason.MemberOutOfSpace, Subject: "node-b"}
	spare = reason.Finding{Reason: reason.EnoughVoters, Subject: "node-e", Have: 4, Need: 4}
)

func changed(f reason.Finding, change func(*reason.Finding)) reason.Finding {
	change(&f)
	return f
}

func TestDeadlines(t *testing.T) {
	type judged struct {
		after    time.Duration
		findings []reason.Finding
		unread   bool
		want     []reason.Finding
	}
	only := func(f ...reason.Finding) []reason.Finding { return f }
	for name, passes := range map[string][]judged{
		"a safe wait is due when its deadline is over and not before": {
			{0, only(stale), false, nil}, {time.Hour - time.Nanosecond, only(stale), false, nil}, {time.Nanosecond, only(stale), false, only(stale)},
		},
		"what is due at once is due in the first pass, and what has no deadline never is": {
			{0, only(alarm, spare), false, only(alarm)}, {240 * time.Hour, only(alarm, spare), false, only(alarm)},
		},
		"a wait that was not found in one pass starts anew": {
			{0, only(stale), false, nil}, {50 * time.Minute, nil, false, nil}, {15 * time.Minute, only(stale), false, nil}, {time.Hour, only(stale), false, only(stale)},
		},
		"a pass that saw nothing does not end a wait": {
			{0, only(stale), false, nil}, {50 * time.Minute, nil, true, nil}, {15 * time.Minute, only(stale), false, only(stale)},
		},
		"what is due stays so in a pass that saw nothing": {
			{0, only(stale), false, nil}, {time.Hour, only(alarm), true, only(alarm, stale)}, {0, only(alarm), false, only(alarm)},
		},
		"counts that change do not start the deadline anew": {
			{0, only(stale), false, nil},
			{time.Hour, only(changed(stale, func(f *reason.Finding) { f.Have = 1 })), false, only(changed(stale, func(f *reason.Finding) { f.Have = 1 }))},
		},
		"another subject and another Reason have deadlines of their own": {
			{0, only(stale), false, nil},
			{time.Hour, only(changed(stale, func(f *reason.Finding) { f.Subject = "node-b" })), false, nil},
			{time.Hour, only(changed(stale, func(f *reason.Finding) { f.Reason, f.Subject = reason.WaitingForRemainingVoters, "node-b" })), false, nil},
		},
		"a finding that is given twice is due once": {
			{0, only(alarm, alarm), false, only(alarm)},
		},
	} {
		t.Run(name, func(t *testing.T) {
			now, deadlines := epoch, degradedTimers{}
			for i, p := range passes {
				now = now.Add(p.after)
				var due []reason.Finding
				for _, line := range deadlines.overdueLines(Say(p.findings...), p.unread, now) {
					due = append(due, line.About)
				}
				if diff := cmp.Diff(p.want, due); diff != "" {
					t.Errorf("pass %d (-want +got):\n%s", i, diff)
				}
			}
		})
	}
}

func TestAConditionSaysWhatIsSoAndWhatWouldUnblockItSortedAndOnce(t *testing.T) {
	got := Condition("XDegraded", append(Say(stale, alarm, stale), SayErrors(errors.New("read it"))...))
	want := operatorv1.OperatorCondition{
		Type: "XDegraded", Status: operatorv1.ConditionTrue, Reason: "WaitingForReplacementVoter",
		Message: "node-b has the NOSPACE alarm, so etcd rejects writes (to unblock: delete unneeded objects such as ConfigMaps and Secrets, which still works; etcd accepts writes again a few minutes later)\n" +
			"read it\n" +
			"removing node-a would leave 2 of 3 desired voters (to unblock: create a replacement control-plane Machine and wait until its member is a voter; to shrink the control plane instead, lower the desired number of replicas (docs/replace-machine.md#scale))",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("unexpected condition (-want +got):\n%s", diff)
	}
	if got := Condition("XDegraded", nil); got.Status != operatorv1.ConditionFalse || got.Reason != asExpected || got.Message != "" {
		t.Errorf("without lines: got %+v", got)
	}
	if got, want := Sentence(reason.Finding{Reason: reason.RevisionsCurrent, Have: 4}), "every node runs revision 4"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
