package decide_test

import (
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

func TestWhoJoinsNext(t *testing.T) {
	for name, test := range map[string]struct {
		edits []factstest.Edit
		want  reason.Reason
	}{
		"nobody":                    {nil, ""},
		"a node that gets a member": {[]factstest.Edit{factstest.Waiting(factstest.D)}, reason.AddingLearner},
		"a learner on a cordoned node": {[]factstest.Edit{factstest.Learner(factstest.D), factstest.Cordoned(factstest.D), factstest.Deleting(factstest.A)},
			reason.NodeCordoned},
		"a node that waits for a voter": {[]factstest.Edit{factstest.Waiting(factstest.D), factstest.Unhealthy(factstest.B, 0)}, reason.VoterNotHealthy},
		"a node of a deleting Machine is none": {[]factstest.Edit{factstest.Voter(factstest.D), factstest.Released(factstest.A), factstest.MemberGone(factstest.A)},
			""},
		"a Machine without a node is none": {[]factstest.Edit{factstest.NewMachine(factstest.D), factstest.Deleting(factstest.A)}, ""},
	} {
		d := decide.About(factstest.New(test.edits...)).Membership
		joins := decide.Joining(&d)
		if joins.Reason != test.want {
			t.Errorf("%s: %+v", name, joins)
		}
	}
}

// The removal of a member waits for installs (rule R6.2). A node where they fail must not hold it up for ever.
func TestAReplacementEndsAlthoughANodeCannotInstall(t *testing.T) {
	const a, b, c, d, e = factstest.A, factstest.B, factstest.C, factstest.D, factstest.E
	cannotInstall := func(h factstest.Host) factstest.Edit {
		return factstest.Status(h, func(s *facts.NodeStatus) { s.Unfit = true })
	}
	revision := factstest.Facts(func(s *facts.Snapshot) { s.LatestRevision = 2 })
	old := decide.About(factstest.New(factstest.Voter(d), factstest.Deleting(a), revision, factstest.Runs(2, b, c, d), cannotInstall(a)))
	if m := &old.Membership; m.Action != membership.RemoveMember || m.Member != a.ID() {
		t.Errorf("on the node that is being removed: %s: %s", m.Action, m.Message())
	}
	// A new node is of no use then, and a person deletes its Machine.
	fresh := decide.About(factstest.New(factstest.NewNode(d), cannotInstall(d), factstest.Voter(e), factstest.Deleting(a, d)))
	if m := &fresh.Membership; m.Action != membership.RemoveMember || m.Member != a.ID() {
		t.Errorf("on a new node: %s: %s", m.Action, m.Message())
	}
	for _, v := range fresh.Hooks.Machines {
		if v.Machine == d.Machine() && v.Action != hook.RemoveHook {
			t.Errorf("the new Machine cannot go: %s", v.Message())
		}
	}
}
