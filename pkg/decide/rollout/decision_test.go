package rollout_test

import (
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

// R18.2
func TestADefragmentationWaitsForARollout(t *testing.T) {
	for name, test := range map[string]struct {
		why    reason.Reason
		hold   facts.NodeName
		stable facts.Fact
		busy   bool
	}{
		"all nodes are current":     {reason.RevisionsCurrent, "", facts.True, false},
		"a node installs":           {reason.InstallingRevision, "node-a", facts.False, true},
		"the voters are compared":   {reason.WaitingForComparison, "", facts.False, true},
		"the revisions are unknown": {reason.RevisionUnknown, "", facts.Unknown, true},
	} {
		d := rollout.Decision{Finding: reason.Finding{Reason: test.why}, Hold: test.hold, Stable: test.stable}
		if got := d.Busy().Reason; (got == test.why) != test.busy {
			t.Errorf("%s: it waits for %q", name, got)
		}
	}
}
