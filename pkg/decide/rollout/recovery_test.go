package rollout_test

import (
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

func toldToA(s facts.Snapshot) rollout.NodePermission {
	for _, p := range rollout.Decide(s).Install {
		if p.Node == a.Node() {
			return p
		}
	}
	return rollout.NodePermission{}
}

// R8.2
func TestTheUnsafeOverrideRestartsNoNeededVoterWhileAClusterGrowsBack(t *testing.T) {
	bootstrap := func(complete facts.Fact) world.Edit {
		return fact(func(s *facts.Snapshot) { s.BootstrapComplete = complete })
	}
	for name, test := range map[string]struct {
		edits []world.Edit
		waits bool
	}{
		"one voter of three":                   {edits(world.MemberGone(b, c)), true},
		"one voter and a learner":              {edits(gone(b), gone(c), world.Learner(d)), true},
		"two voters of three":                  {edits(world.MemberGone(c)), true},
		"two voters, and no Machine yet":       {edits(gone(c)), true},
		"one voter of two":                     {edits(gone(b), gone(c), world.Desired(2)), true},
		"the desired number is unknown":        {edits(gone(c), world.Desired(0)), true},
		"whether bootstrap is over is unknown": {edits(gone(c), bootstrap(facts.Unknown)), true},
		"a cluster of one":                     {edits(gone(b), gone(c), world.Desired(1)), false},
		"a cluster of two":                     {edits(gone(c), world.Desired(2)), false},
		"two nodes with one voter":             {edits(world.MemberGone(b), gone(c), twoNodes()), false},
		"during bootstrap":                     {edits(gone(b), gone(c), bootstrap(facts.False)), false},
		"three voters of five":                 {edits(world.Desired(5)), false},
	} {
		s := world.New(append(test.edits, latest(2))...)
		s.UnsafeNonHA = true
		want := rollout.NodePermission{Answer: rollout.MayBeNext, Finding: reason.Finding{Reason: reason.OthersKeepQuorum}}
		if test.waits {
			want.Answer, want.Reason = rollout.MustWait, reason.InstallWaitsForGrowth
		}
		if s.Desired.Replicas == 1 {
			want.Reason = reason.SingleReplicaRollout
		}
		if got := toldToA(s); got.Answer != want.Answer || got.Reason != want.Reason {
			t.Errorf("%s: got %s for %s, want %s for %s", name, got.Answer, got.Reason, want.Answer, want.Reason)
		}
	}
}

// R13.4
func TestWhichNodeWaitsAfterItsManifestWasMoved(t *testing.T) {
	down := world.Unhealthy(a, time.Hour)
	for name, test := range map[string]struct {
		edits []world.Edit
		want  reason.Reason
	}{
		"that of a voter":                  {edits(down), reason.ManifestMovedAway},
		"also if a new revision is due":    {edits(down, latest(2)), reason.ManifestMovedAway},
		"also while the voter still stops": {edits(latest(2)), reason.ManifestMovedAway},
		"not once its member was removed":  {edits(world.MemberGone(a)), reason.NodeHostsNoVoter},
		"not while an install replaces it": {edits(down, latest(2), target(a, 2)), reason.VoterIsDownAnyway},
	} {
		s := world.New(append(test.edits, manifestLost(a), world.Status(a, func(s *facts.NodeStatus) { s.ManifestHeldUntil = world.Epoch }))...)
		if got := toldToA(s).Reason; got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
