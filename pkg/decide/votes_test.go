package decide_test

import (
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

func falseVoter(h world.Host) world.Edit {
	return world.Member(h, func(m *facts.Member) { m.Learner, m.FalseVoter = true, true })
}

// R17.13
func TestAFalseVoterIsReportedAndRemovedAndNoVoterIsSparedForIt(t *testing.T) {
	const a, b, c, d = world.A, world.B, world.C, world.D
	for name, test := range map[string]struct {
		world []world.Edit
		why   reason.Reason
	}{
		"beside two voters":       {[]world.Edit{falseVoter(c)}, reason.RemovingFalseVoter},
		"it is down":              {[]world.Edit{falseVoter(c), world.Unhealthy(c, time.Second)}, reason.RemovingFalseVoter},
		"it is a replacement":     {[]world.Edit{world.Voter(d), falseVoter(d), world.Deleting(a)}, reason.RemovingFalseVoter},
		"its Machine is deleting": {[]world.Edit{falseVoter(c), world.Deleting(c)}, reason.RemovingLearnerOfDeletingMachine},
		"a voter is down":         {[]world.Edit{world.Voter(d), falseVoter(d), world.Unhealthy(b, time.Hour)}, ""},
	} {
		s := world.New(test.world...)
		got := decide.About(s)
		m := facts.First(s.Members, func(m facts.Member) bool { return m.FalseVoter })
		if change := got.Membership; test.why == "" && change.Action != membership.Wait ||
			test.why != "" && (change.Action != membership.RemoveMember || change.Member != m.ID || change.Reason != test.why) {
			t.Errorf("%s: got %s %s: %s", name, change.Action, change.Name, change.Reason)
		}
		if !slices.ContainsFunc(got.Membership.Warnings, func(w membership.Warning) bool { return w.Reason == reason.FalseVoter }) {
			t.Errorf("%s: it is not reported: %v", name, got.Membership.Warnings)
		}
		if got.Guard.MinAvailable < len(s.Guards) {
			t.Errorf("%s: only %d of %d guards must stay", name, got.Guard.MinAvailable, len(s.Guards))
		}
	}
}

// R17.13
func TestNobodyCountsOnAnUnconfirmedVote(t *testing.T) {
	s := world.New(world.Voter(world.D), world.Deleting(world.A), world.Member(world.D, func(m *facts.Member) { m.VoteUnconfirmed = true }))
	v := facts.NewView(&s)
	for _, purpose := range []gate.Purpose{gate.Removal, gate.Budget, gate.Drain, gate.NewGuard, gate.Defragmentation, gate.NewAddress, gate.Install} {
		if permit, no := gate.Ask(v, purpose, v.Member(world.A.ID())); permit.Granted() || no.Reason != reason.VoteUnconfirmed {
			t.Errorf("%s: got %s", purpose, no.Reason)
		}
	}
	if create := decide.About(s).Rollout.Create; create.Allowed {
		t.Errorf("a revision may be created: %s", create.Reason)
	}
}

// R5.2, R7.4: the promotion waits for a Ready guard.
func TestALearnersGuardThatIsOutdatedAndNotReadyIsReplaced(t *testing.T) {
	const learner = world.D
	for name, test := range map[string]struct {
		ready, outdated, promoting bool
		want                       guard.PodAction
	}{
		"it probes the old address":  {outdated: true, want: guard.PodDelete},
		"it is Ready":                {outdated: true, ready: true, want: guard.PodKeep},
		"it is as wanted":            {want: guard.PodKeep},
		"a promotion may still land": {outdated: true, promoting: true, want: guard.PodKeep},
	} {
		edits := []world.Edit{world.Learner(learner), world.Guard(learner, func(g *facts.Guard) { g.Ready, g.Outdated = test.ready, test.outdated })}
		if test.promoting {
			edits = append(edits, world.OpenCall(facts.CallPromote, learner))
		}
		pods := decide.About(world.New(edits...)).Guard.Pods
		if pod := facts.First(pods, func(p guard.Pod) bool { return p.Node == learner.Node() }); pod.Action != test.want {
			t.Errorf("%s: got %+v", name, pod)
		}
	}
}
