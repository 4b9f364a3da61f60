package decide

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Joining is what is done, or waited for, with the member that could become a voter next; the zero Finding if there is none.
// That a replacement is missing (rule R6.3) is one of several things to a person: nobody made one, or one is there and
// something keeps it from voting.
func Joining(d *membership.Decision) reason.Finding {
	if d.Action == membership.AddLearner || d.Action == membership.PromoteLearner {
		return d.Finding
	}
	i := slices.IndexFunc(d.Refused, func(r membership.Refusal) bool {
		// What waits for another change is no answer to what that change waits for.
		return r.Action != membership.RemoveMember && !membership.Rests(r.Reason) && r.Reason != reason.WaitingForAnotherChange
	})
	if i < 0 {
		return reason.Finding{}
	}
	return d.Refused[i].Finding
}
