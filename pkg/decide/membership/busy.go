package membership

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Rests reports whether nothing is under way behind a Reason for not adding or promoting.
func Rests(r reason.Reason) bool { return r.Is(reason.AtRest) }

// Busy says what changes the members or is about to; the zero Finding for nothing. A defragmentation waits for it (rule R18.2),
// and also while nothing could be judged (invariant I4).
func (d *Decision) Busy() reason.Finding {
	judged := len(d.Refused) > 0 || d.Reason == reason.MembershipAsExpected || d.Reason == reason.WaitingForNode
	if d.Action != Wait || !judged {
		return d.Finding
	}
	// A refused add changes no member, so it does not block a defragmentation.
	return facts.First(d.Refused, func(r Refusal) bool { return r.Action != AddLearner && !Rests(r.Reason) }).Finding
}
