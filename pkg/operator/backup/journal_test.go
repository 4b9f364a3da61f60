package backup

import (
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"

	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
)

// R16.8
func TestALagOfOneJournalOrAGapInAllIsReported(t *testing.T) {
	h := newHarness(t)
	h.after(0, a, b, c)
	h.want(journalCurrent, operatorv1.ConditionUnknown, "NoJournal")
	// gaps has, for each host, how many minutes ago a gap began and ended.
	report := func(gaps ...[2]time.Duration) {
		for i, host := range []factstest.Host{a, b, c} {
			now := h.clock.Now()
			h.reported[host.Address().String()].Journal = backup.Journal{
				Recorded: now, Outcome: backup.Outcome{Reason: reason.JournalCurrent},
				Coverage: decide.Coverage{Gap: now.Add(-gaps[i][0] * time.Minute), Since: now.Add(-gaps[i][1] * time.Minute)},
			}
		}
		h.after(pace)
	}
	report([2]time.Duration{50, 40}, [2]time.Duration{35, 25}, [2]time.Duration{20, 10})
	h.want(journalCurrent, operatorv1.ConditionTrue, "", "reaches back to "+h.reported[a.Address().String()].Journal.Since.UTC().Format(time.RFC3339))
	h.after(2 * pace)
	h.want(journalCurrent, operatorv1.ConditionFalse, reason.JournalLate, "node-a")
	report([2]time.Duration{50, 15}, [2]time.Duration{35, 15}, [2]time.Duration{20, 10})
	h.want(journalCurrent, operatorv1.ConditionFalse, reason.JournalGap)
	h.reported[b.Address().String()].Journal.Upload = backup.Outcome{Reason: reason.JournalNotOffsite, Message: "the cause"}
	h.after(pace)
	h.want(journalCurrent, operatorv1.ConditionFalse, reason.JournalNotOffsite, "node-b: the cause")
	h.want(degraded, operatorv1.ConditionFalse, "")
	report([2]time.Duration{50, 40}, [2]time.Duration{35, 25}, [2]time.Duration{20, 10})
	h.reported[c.Address().String()].Journal = backup.Journal{}
	h.after(pace)
	h.want(journalCurrent, operatorv1.ConditionUnknown, "NoJournal", "node-c")
}
