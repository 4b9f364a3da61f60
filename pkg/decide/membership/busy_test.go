package membership

import (
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// R18.2
func TestADefragmentationWaitsForAChangeOfMembers(t *testing.T) {
	refused := func(action Action, why reason.Reason) []Refusal {
		return []Refusal{{Action: action, Finding: reason.Finding{Reason: why}}}
	}
	spare := refused(PromoteLearner, reason.EnoughVoters)
	for name, test := range map[string]struct {
		action  Action
		why     reason.Reason
		refused []Refusal
		busy    bool
	}{
		"all is as expected":                  {Wait, reason.MembershipAsExpected, nil, false},
		"a node is missing":                   {Wait, reason.WaitingForNode, nil, false},
		"nothing could be judged":             {Wait, reason.MemberListUnknown, nil, true},
		"a member is removed":                 {RemoveMember, reason.RemovingMemberWithoutData, spare, true},
		"a removal waits":                     {Wait, reason.WaitingToMendMember, refused(RemoveMember, reason.WaitingToMendMember), true},
		"a node waits to get a member":        {Wait, reason.WaitingForAnotherChange, refused(AddLearner, reason.WaitingForAnotherChange), false},
		"a learner is spare":                  {Wait, reason.EnoughVoters, spare, false},
		"the Machine of a learner is deleted": {Wait, reason.MachineDeleting, refused(PromoteLearner, reason.MachineDeleting), false},
		"the Node of a learner is deleted":    {Wait, reason.NodeDeleting, refused(PromoteLearner, reason.NodeDeleting), false},
	} {
		d := Decision{Action: test.action, Finding: reason.Finding{Reason: test.why}, Refused: test.refused}
		if got := d.Busy().Reason; (got == test.why) != test.busy {
			t.Errorf("%s: it waits for %q", name, got)
		}
	}
}
