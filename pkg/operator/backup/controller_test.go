package backup

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/operator/events"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

type harness struct {
	*testing.T
	clock  *clocktesting.FakePassiveClock
	etcd   *passtest.EtcdResource
	source passtest.Source
	sync   func() error
	// reported is what each host answers, by its address; nil for no answer. asked is how often one was asked.
	reported map[string]*backup.Status
	asked    int
}

func newHarness(t *testing.T) *harness {
	h := &harness{
		T: t, clock: clocktesting.NewFakePassiveClock(factstest.Epoch), etcd: passtest.NewEtcdResource(operatorv1.Managed), reported: map[string]*backup.Status{},
	}
	operator := &pass.Operator{Source: &h.source, Client: h.etcd, Recorder: events.NewInMemoryRecorder("test", h.clock), Clock: h.clock}
	answers := make(chan struct{}, 1)
	act := pass.Sync(operator, New(operator, func(_ context.Context, address string) (backup.Status, error) {
		answers <- struct{}{}
		defer func() { <-answers }()
		h.asked++
		if h.reported[address] == nil {
			return backup.Status{}, errors.New("connection refused")
		}
		return *h.reported[address], nil
	}))
	h.sync = func() error { return act(t.Context(), nil) }
	return h
}

// after publishes a pass some time later, in which hosts have made a backup if they are well.
func (h *harness) after(d time.Duration, well ...factstest.Host) {
	h.Helper()
	h.clock.SetTime(h.clock.Now().Add(d))
	now := h.clock.Now()
	for _, host := range well {
		h.reported[host.Address().String()] = &backup.Status{
			Newest: &backup.Manifest{Name: now.Format("15_04"), Time: now}, Outcome: backup.Outcome{Reason: reason.BackupsCurrent},
			Trial: backup.Trial{Proved: "of-the-night", Outcome: backup.Outcome{Reason: reason.TrialsCurrent}},
		}
	}
	var p pass.Pass
	p.Snapshot = factstest.New()
	h.source.Publish(p)
	if err := h.sync(); err != nil {
		h.Fatal(err)
	}
}

func (h *harness) want(conditionType string, status operatorv1.ConditionStatus, because reason.Reason, parts ...string) {
	h.Helper()
	got := h.etcd.Condition(conditionType)
	if got.Status != status || because != "" && got.Reason != string(because) {
		h.Errorf("unexpected condition: %+v", got)
	}
	for _, part := range parts {
		if !strings.Contains(got.Message, part) {
			h.Errorf("%s lacks %q: %q", conditionType, part, got.Message)
		}
	}
}

const a, b, c = factstest.A, factstest.B, factstest.C

func TestAConditionNamesTheLastGoodBackupOfEachNode(t *testing.T) {
	h := newHarness(t)
	h.after(0, a, b)
	h.want(current, operatorv1.ConditionUnknown, "", string(a.Node())+": last good backup 00_00, last test restore of-the-night",
		string(c.Node())+": has not reported yet")
	h.after(pace, a, b, c)
	h.want(current, operatorv1.ConditionTrue, "", string(c.Node())+": last good backup 00_01")
	h.want(degraded, operatorv1.ConditionFalse, "")
	before := h.asked
	h.after(pace - 1)
	if h.asked != before {
		t.Error("hosts are asked at each pass")
	}
}

func TestWhatAHostWaitsForIsDegradedAfterAWhile(t *testing.T) {
	h := newHarness(t)
	h.after(0, a, b, c)
	waits := *h.reported[b.Address().String()]
	waits.Outcome = backup.Outcome{Reason: reason.BackupWaitsForRoom, Message: "the disk is full", Remedy: "free space"}
	for hour := range 4 {
		h.reported[b.Address().String()] = &waits
		waits.Newest = &backup.Manifest{Time: h.clock.Now().Add(time.Hour)}
		h.after(time.Hour, a, c)
		h.want(current, operatorv1.ConditionFalse, reason.BackupWaitsForRoom, "the disk is full (to unblock: free space)")
		if hour < 3 {
			h.want(degraded, operatorv1.ConditionFalse, "")
		}
	}
	h.want(degraded, operatorv1.ConditionTrue, reason.BackupWaitsForRoom, "node "+string(b.Node())+": the disk is full (to unblock: free space)")
}

func TestFreeSpaceThatDriftsWritesNoCondition(t *testing.T) {
	h := newHarness(t)
	h.after(0, a, b, c)
	waits := func(after time.Duration, why reason.Reason, free int) {
		// A host of another release may use other words.
		h.reported[b.Address().String()].Outcome = backup.Outcome{Reason: why, Message: fmt.Sprintf("only %d MiB free", free)}
		h.reported[c.Address().String()].Trial.Outcome = backup.Outcome{Reason: reason.TrialWaitsForMemory, Message: fmt.Sprint(free)}
		h.after(after)
	}
	waits(pace, reason.BackupWaitsForRoom, 500)
	waits(72*time.Hour, reason.BackupWaitsForRoom, 500)
	before := h.etcd.Writes()
	waits(pace, reason.BackupWaitsForRoom, 499)
	h.want(degraded, operatorv1.ConditionTrue, reason.BackupWaitsForRoom, "500 MiB free")
	if h.etcd.Writes() != before {
		t.Error("conditions were written although the finding is the same")
	}
	waits(pace, reason.BackupFailed, 0)
	if got := h.etcd.Condition(degraded); strings.Contains(got.Message, "500 MiB free") {
		t.Errorf("the condition names a finding that has ended: %+v", got)
	}
}

func TestAConditionNamesTheNodesWithTooLittleHistory(t *testing.T) {
	h := newHarness(t)
	h.after(0, a, b, c)
	h.want(historyShort, operatorv1.ConditionFalse, "")
	h.reported[a.Address().String()].History = backup.Outcome{Reason: reason.BackupHistoryShort, Message: "room for 1", Remedy: "grow"}
	// An older host has no field for it.
	h.reported[b.Address().String()].Outcome = backup.Outcome{Reason: reason.BackupExceedsShare, Message: "too large"}
	h.after(pace)
	h.want(historyShort, operatorv1.ConditionTrue, reason.BackupHistoryShort,
		"node "+string(a.Node())+": room for 1 (to unblock: grow)", "node "+string(b.Node())+": too large")
	h.want(degraded, operatorv1.ConditionFalse, "")
	h.after(pace, a, b)
	h.want(historyShort, operatorv1.ConditionFalse, "")
}

// D3.
func TestTheHostWithTheNewestBackupSaysWhetherTheDatabaseFillsUp(t *testing.T) {
	h := newHarness(t)
	h.after(0, a, b, c)
	h.want(fillsUp, operatorv1.ConditionFalse, "")
	for _, host := range []factstest.Host{b, c} {
		h.clock.SetTime(h.clock.Now().Add(time.Minute))
		h.reported[host.Address().String()] = &backup.Status{
			Newest: &backup.Manifest{Time: h.clock.Now()},
			Space:  backup.Outcome{Reason: reason.DatabaseFillsUp, Message: "full, says " + string(host.Node()), Remedy: "delete"},
		}
	}
	h.after(pace)
	h.want(fillsUp, operatorv1.ConditionTrue, reason.DatabaseFillsUp, "full, says "+string(c.Node())+" (to unblock: delete)")
	h.after(pace, a)
	h.want(fillsUp, operatorv1.ConditionFalse, "")
}

// A container that hangs says nothing, and neither does a host that is off.
func TestAHostThatSaysNothingIsDegradedWhenThreeBackupsAreMissing(t *testing.T) {
	h := newHarness(t)
	h.after(0, a, b, c)
	h.reported[c.Address().String()] = nil
	h.after(2*time.Hour, a, b)
	h.want(current, operatorv1.ConditionTrue, "")
	h.after(time.Minute, a, b)
	h.want(current, operatorv1.ConditionFalse, reason.BackupLate)
	h.after(time.Hour-1, a, b)
	h.want(degraded, operatorv1.ConditionFalse, "")
	h.after(time.Minute, a, b)
	h.want(degraded, operatorv1.ConditionTrue, reason.BackupLate, "node "+string(c.Node())+" has made no successful backup since 2026-01-01T00:00:00Z")
}
