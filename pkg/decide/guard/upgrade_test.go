package guard_test

import (
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
)

func TestAnUpgradeAndAGuardDoNotWaitForEachOther(t *testing.T) {
	runs := func(revision int) world.Edit {
		return world.Facts(func(s *facts.Snapshot) { s.LatestRevision, s.Nodes[0].Etcd.Revision = 2, revision })
	}
	for name, test := range map[string]struct {
		world   []world.Edit
		deleted bool
	}{
		"its voter was removed to join anew":            {edits(world.MemberGone(a)), true},
		"it has ended":                                  {edits(ended(a)), true},
		"it is still Ready":                             {edits(world.MemberGone(a), ready(a)), false},
		"no voter is missing":                           {edits(world.MemberGone(a), world.Voter(d), runs(2)), false},
		"its node was replaced, and keeps the old etcd": {edits(world.MemberGone(a), world.Voter(d), runs(1)), true},
		"its node has no pod of etcd":                   {edits(world.MemberGone(a), world.Voter(d), runs(0)), false},
		"its node is gone":                              {edits(world.MemberGone(a), world.Voter(d), world.Facts(func(s *facts.Snapshot) { s.Nodes = s.Nodes[1:] })), false},
		"another voter is missing":                      {edits(world.MemberGone(b), unready(a), outdated(a)), false},
		"the version is unknown":                        {edits(ended(a), version(facts.Unknown)), false},
		"an owner is unknown too":                       {edits(ended(a), world.Member(b, func(m *facts.Member) { m.PeerAddresses = nil })), false},
	} {
		pod := guard.Decide(world.New(append(edits(version(facts.False)), test.world...)...)).Pods[0]
		if (pod.Action == guard.PodDelete) != test.deleted {
			t.Errorf("%s: %s: %s", name, pod.Action, pod.Message())
		}
	}
}
