package rollout_test

import (
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

func TestWhatNodeBIsToldWhenFactsDisagree(t *testing.T) {
	type all = []world.Edit
	pod := func(h world.Host, p facts.EtcdPod) world.Edit {
		return world.Node(h, func(n *facts.Node) { n.Etcd = p })
	}
	noPod, newPod := facts.EtcdPod{Present: facts.False}, facts.EtcdPod{Present: facts.True, Ready: facts.True, Revision: 2}
	target := world.Status(b, func(s *facts.NodeStatus) { s.Target = 2 })
	// Its address is that of D, and nobody knows whose that is.
	bootstrap := func(w *world.World) {
		world.Voter(d)(w)
		world.Orphaned(d, 0)(w)
		w.Member(d).Name, w.Member(d).AddressClaimed = facts.BootstrapMember, facts.Unknown
	}
	for name, test := range map[string]struct {
		edits all
		want  reason.Reason
	}{
		"no manifest is lost while a voter may answer":                   {all{pod(b, noPod), world.Facts(func(s *facts.Snapshot) { s.MemberList = facts.Unknown })}, ""},
		"it cannot install":                                              {all{latest(2), world.Status(b, func(s *facts.NodeStatus) { s.Unfit = true })}, reason.NodeUnfitForInstall},
		"its voter left during the install":                              {all{latest(2), world.MemberGone(b), target, pod(b, newPod)}, reason.NodeHostsNoVoter},
		"its voter answers, though its pod is not Ready":                 {all{latest(2), world.Node(b, func(n *facts.Node) { n.Etcd.Ready, n.Etcd.ContainerReady = facts.False, facts.False })}, reason.OthersKeepQuorum},
		"C has no mirror pod, and does not restart":                      {all{latest(2), pod(c, noPod)}, reason.OthersKeepQuorum},
		"C is Ready before its status says so":                           {all{latest(2), pod(c, newPod)}, reason.OthersKeepQuorum},
		"the first member has no address":                                {all{latest(2), world.MemberGone(b), bootstrap, world.Member(d, func(m *facts.Member) { m.PeerAddresses = nil })}, reason.HostedVoterUnknown},
		"the first member may be on a Node whose address cannot be read": {all{latest(2), world.MemberGone(b), bootstrap, target, pod(b, newPod), world.Node(b, func(n *facts.Node) { n.AddressUnreadable = true })}, reason.InstallInFlight},
		"the first member may be on a Node that is not listed":           {all{latest(2), world.MemberGone(b), bootstrap, world.Node(b, func(n *facts.Node) { n.Name = "other" })}, reason.InstallWaitsForNode},
	} {
		var got reason.Reason
		for _, p := range rollout.Decide(world.New(test.edits...)).Install {
			if p.Node == b.Node() {
				got = p.Reason
			}
		}
		if got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

func TestAnEtcdThatMayBeALearnerIsNotRepaired(t *testing.T) {
	s := world.New(world.Learner(d), world.Member(d, func(m *facts.Member) { m.Name, m.PeerAddresses = "somebody", nil }))
	if got := rollout.Decide(s).Create.Reason; got != reason.RevisionMayBeCreated {
		t.Errorf("got %s", got)
	}
}
