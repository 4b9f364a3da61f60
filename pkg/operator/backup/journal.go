package backup

import (
	"strings"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"

	decide "github.com/openshift/cluster-etcd-operator/pkg/decide/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/host/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// journalCurrent is not named Degraded: the backups work without the journal.
const journalCurrent = "EtcdJournalCurrent"

// journalCondition sums up what the nodes report about their journals (rule R16.8).
func (c *controller) journalCondition(nodes []facts.NodeName) operatorv1.OperatorCondition {
	var failures []pass.Line
	var hosts []decide.Coverage
	var silent []string
	var since time.Time
	for _, node := range nodes {
		reported := c.reported[node].Journal
		if reported.Recorded.IsZero() {
			silent = append(silent, string(node))
		}
		hosts = append(hosts, reported.Coverage)
		// A host that no longer answers or reports.
		records := reported.Reason == reason.JournalCurrent || reported.Reason == reason.JournalShort
		if records && !reported.Recorded.IsZero() && c.asked.Sub(reported.Recorded) > 2*decide.JournalLag {
			late := reason.Finding{Reason: reason.JournalLate}
			reported.Outcome = backup.Outcome{Reason: late.Reason, Message: late.Message(), Remedy: late.Unblock()}
		} else if records && reported.Since.Before(reported.Recorded) && !reported.Since.IsZero() && (since.IsZero() || reported.Since.Before(since)) {
			since = reported.Since
		}
		for _, failure := range reported.Failures() {
			failures = append(failures, lineOf(string(node), failure))
		}
	}
	if gap := decide.JournalGap(hosts); gap.Reason != "" {
		failures = append(failures, pass.Say(gap)...)
	}
	condition := operatorv1.OperatorCondition{Type: journalCurrent}
	switch {
	case len(failures) > 0:
		condition.Status, condition.Reason = operatorv1.ConditionFalse, failures[0].Reason
		condition.Message = pass.Condition(journalCurrent, failures).Message
	case len(silent) == 0 && len(nodes) > 0:
		condition.Status, condition.Reason = operatorv1.ConditionTrue, "AsExpected"
		condition.Message = "`oc etcd backups` lists the times that can be restored"
	default:
		condition.Status, condition.Reason = operatorv1.ConditionUnknown, "NoJournal"
		condition.Message = "these nodes report no journal, because it is switched off or has not begun yet: " + strings.Join(silent, ", ")
	}
	if !since.IsZero() {
		condition.Message += "\nthe longest journal without a gap reaches back to " + since.UTC().Format(time.RFC3339)
	}
	return condition
}
