package decide

import (
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Joining returns what the next voter does or waits for; the zero Finding if there is none. If a removal waits for a
// replacement (rule R6.3), reports add this: it shows whether nobody made one, or why one does not vote yet.
func Joining(d *membership.Decision) reason.Finding {
	if d.Action == membership.AddLearner || d.Action == membership.PromoteLearner {
		return d.Finding
	}
	return facts.First(d.Refused, func(r membership.Refusal) bool {
		// WaitingForAnotherChange would only point back at the removal.
		return r.Action != membership.RemoveMember && !membership.Rests(r.Reason) && r.Reason != reason.WaitingForAnotherChange
	}).Finding
}
