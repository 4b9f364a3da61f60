package decide_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

func budgetKeeps(guards int) world.Edit {
	return func(w *world.World) {
		w.Budget = facts.Budget{Present: facts.True, MinAvailable: guards, Observed: true, DisruptionsAllowed: max(0, len(w.Guards)-guards)}
	}
}

// R7.4: a budget cannot tell the bridge from the others, so the operator lets their drains pass.
func TestBesideABrokenLinkOnlyItsEndsAreDrained(t *testing.T) {
	const a, b, c = world.A, world.B, world.C
	for name, test := range map[string]struct {
		world   []world.Edit
		deleted []facts.NodeName
	}{
		"nobody drains":                  {nil, nil},
		"the bridge":                     {[]world.Edit{world.Cordoned(a)}, nil},
		"an end":                         {[]world.Edit{world.Cordoned(c)}, []facts.NodeName{c.Node()}},
		"both ends, one after the other": {[]world.Edit{world.Cordoned(b, c)}, []facts.NodeName{b.Node()}},
		"the other end is drained":       {[]world.Edit{world.Cordoned(b, c), world.GuardGone(b)}, nil},
		"the budget is still open":       {[]world.Edit{world.Cordoned(c), budgetKeeps(2)}, nil},
		"drains wait for a new Machine":  {[]world.Edit{world.Cordoned(c), world.NewMachine(world.D)}, nil},
	} {
		d := decide.About(world.New(append([]world.Edit{world.Cut(b, c), budgetKeeps(3)}, test.world...)...))
		var deleted []facts.NodeName
		for _, pod := range d.Guard.Pods {
			if pod.Action == guard.PodDelete && pod.Permit.Purpose() == gate.Drain {
				deleted = append(deleted, pod.Node)
			}
		}
		named := slices.ContainsFunc(d.Guard.Holds, func(f reason.Finding) bool { return f.Reason == reason.WaitingForPeerLink })
		if !slices.Equal(deleted, test.deleted) || d.Guard.MinAvailable != 3 || !named {
			t.Errorf("%s: guards of %v are deleted, want %v; %d must stay, for %v", name, deleted, test.deleted, d.Guard.MinAvailable, d.Guard.Holds)
		}
	}
}

// R21.3
func TestLeadershipLeavesABrokenLink(t *testing.T) {
	const a, b, c = world.A, world.B, world.C
	cutOff := func(w *world.World) {
		world.Cut(a, b)(w)
		world.Unhealthy(b, time.Minute)(w)
	}
	briefly := func(w *world.World) {
		for i := range w.Links {
			w.Links[i].FailedFor = facts.LinkBrokenAfter - 1
		}
	}
	for name, test := range map[string]struct {
		edit world.Edit
		to   facts.MemberID
	}{
		"even under a hold":         {world.Held(), c.ID()},
		"not for a moment's fault":  {briefly, 0},
		"not if nobody reaches all": {world.Cut(b, c), 0},
	} {
		if d := decide.About(world.New(cutOff, test.edit)); d.Leader.To != test.to {
			t.Errorf("%s: leadership moves to %s, want %s", name, d.Leader.To, test.to)
		}
	}
	d := decide.About(world.New(cutOff))
	if d.Membership.Reason != reason.PeerLinkBroken || strings.Contains(d.Membership.Unblock(), "oc delete") {
		t.Errorf("the member is reported as %s, with the advice: %s", d.Membership.Reason, d.Membership.Unblock())
	}
}

func TestLeadershipDoesNotMoveToTheVoterThatIsBeingRemoved(t *testing.T) {
	const a, b, c, d = world.A, world.B, world.C, world.D
	got := decide.About(world.New(world.Voter(d), world.Deleting(b), world.Cut(a, c)))
	if got.Membership.Member != b.ID() || !got.Membership.Permit.Granted() || got.Leader.To != d.ID() {
		t.Errorf("leadership moves to %s beside %+v", got.Leader.To, got.Membership)
	}
}

// R5.5
func TestTheRestartAtANewAddressIsAnInstall(t *testing.T) {
	const a, b, c = world.A, world.B, world.C
	old := func(h world.Host) world.Edit { return world.Member(h, func(m *facts.Member) { m.OldAddress = true }) }
	tried := world.Status(b, func(s *facts.NodeStatus) { s.RestartTried = true })
	for name, test := range map[string]struct {
		world  []world.Edit
		node   facts.NodeName
		answer rollout.Answer
		keeps  int
	}{
		"the budget closes first": {[]world.Edit{old(b)}, b.Node(), rollout.MayBeNext, 4},
		"then it restarts":        {[]world.Edit{old(b), budgetKeeps(4)}, b.Node(), rollout.MayGoOn, 4},
		"the leader is last":      {[]world.Edit{old(a), old(c), budgetKeeps(4)}, c.Node(), rollout.MayGoOn, 4},
		"beside a cordoned node":  {[]world.Edit{old(b), world.Cordoned(c)}, b.Node(), rollout.MustWait, 2},
		"under a hold":            {[]world.Edit{old(b), world.Held()}, b.Node(), rollout.MustWait, 2},
		"not if it has rebooted":  {[]world.Edit{old(b), world.Unhealthy(b, 0)}, "", "", 3},
		"only once":               {[]world.Edit{old(b), tried}, "", "", 2},
		"a revision comes first":  {[]world.Edit{old(b), func(w *world.World) { w.LatestRevision++ }}, "", "", 4},
	} {
		d := decide.About(world.New(test.world...))
		got := d.Rollout.Restart
		if got.Node != test.node || got.Answer != test.answer || d.Guard.MinAvailable != test.keeps {
			t.Errorf("%s: got %q %s and a budget of %d, want %q %s and %d", name, got.Node, got.Answer, d.Guard.MinAvailable, test.node, test.answer, test.keeps)
		}
	}
}

// R5.5: its restart asks nobody, and its pod may be created in the same pass.
func TestALearnerWithAnOldAddressIsNotPromotedBeforeItsRestart(t *testing.T) {
	d := decide.About(world.New(world.Learner(world.D), world.Member(world.D, func(m *facts.Member) { m.OldAddress = true })))
	if d.Rollout.Restart.Answer != rollout.MayStart || d.Membership.Reason != reason.WaitingForInstall {
		t.Errorf("the restart: %s; the promotion: %s", d.Rollout.Restart.Answer, d.Membership.Reason)
	}
}
