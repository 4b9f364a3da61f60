package explain

import (
	"slices"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// Contradicts returns the voters of a published document whose health etcd itself contradicts. The document may be nil.
func (i *Inspection) Contradicts(published *Explanation) (voters []Member) {
	if published == nil {
		return nil
	}
	for _, now := range facts.NewView(&i.Snapshot).SortedMembers {
		for _, m := range published.Members {
			health := []string{m.Health, healthWords[now.CountsAs()]}
			if m.Voting && m.MemberID == now.ID.String() && health[0] != health[1] && !slices.Contains(health, healthWords[facts.HealthUnknown]) {
				voters = append(voters, m)
			}
		}
	}
	return voters
}

// WithoutOldReports takes out of a diagnosed document what it quotes from conditions that are not current, and says why.
func (e *Explanation) WithoutOldReports(away *Away, contradicted []Member) {
	e.Conditions = slices.DeleteFunc(e.Conditions, func(c Condition) bool {
		return away != nil || len(contradicted) > 0 && strings.HasPrefix(c.Type, "EtcdMembers")
	})
	if away == nil {
		for _, m := range contradicted {
			e.Diagnosis.Notes = append(e.Diagnosis.Notes, "The operator's report is not shown, because etcd contradicts what it says of "+m.label()+".")
		}
		return
	}
	headline := away.headline()
	e.Facts.Backups, e.Facts.Space = "", ""
	e.Diagnosis.Summary = headline + "; " + e.Diagnosis.Summary
	e.Warnings = slices.Insert(e.Warnings, 0, Warning{OperatorNotRunning, headline + ": " + away.Why +
		". Its last report is not shown, and `oc get co etcd` may be out of date. What to do: " + away.Remedy})
}

// NotRunning says why no operator runs, and what to do; it is empty if one does, as far as is known.
func (e *Explanation) NotRunning() string {
	return facts.First(e.Warnings, func(w Warning) bool { return w.Reason == OperatorNotRunning }).Message
}
