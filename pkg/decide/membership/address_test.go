package membership_test

import (
	"fmt"
	"net/netip"
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

var elsewhere = netip.MustParseAddr("192.0.2.99")

func nodeAt(h world.Host, addresses ...netip.Addr) world.Edit {
	return world.Node(h, func(n *facts.Node) { n.Addresses, n.PeerAddress = addresses, addresses[0] })
}

func answersAt(h world.Host, address netip.Addr) world.Edit {
	return world.Member(h, func(m *facts.Member) { m.MovedTo, m.Unreachable = address, true })
}

func hasDataOf(h, member world.Host) world.Edit {
	return world.Node(h, func(n *facts.Node) { n.Etcd.DataOf = member.ID() })
}

func TestWhenAPeerURLIsUpdated(t *testing.T) {
	const updating, changed = reason.UpdatingPeerURL, reason.MemberAddressChanged
	moved, down, url := nodeAt(b, elsewhere), world.Unhealthy(b, time.Hour), facts.PeerURL(elsewhere)
	other := netip.MustParseAddr("192.0.2.98")
	for name, test := range map[string]struct {
		world []world.Edit
		why   reason.Reason
		url   string
	}{
		"it answers at the new address":      {edits(moved, answersAt(b, elsewhere)), updating, url},
		"it is down, and the host has data":  {edits(moved, down, hasDataOf(b, b)), updating, url},
		"without Machines":                   {edits(world.NoMachineAPI(), moved, down, hasDataOf(b, b)), updating, url},
		"its Machine is deleting":            {edits(world.Deleting(b), moved, down, hasDataOf(b, b)), updating, url},
		"another voter is down":              {edits(moved, answersAt(b, elsewhere), world.Unhealthy(c, time.Hour)), updating, url},
		"dual stack, IPv6 first":             {edits(nodeAt(b, b.IPv6(), elsewhere), down, hasDataOf(b, b)), updating, facts.PeerURL(b.IPv6())},
		"the Node has gained an address":     {edits(nodeAt(b, elsewhere, b.Address()), hasDataOf(b, b)), reason.MembershipAsExpected, ""},
		"a different host has the name":      {edits(moved, down), changed, ""},
		"the same without Machines":          {edits(world.NoMachineAPI(), moved, down), changed, ""},
		"it has another member's disk":       {edits(moved, down, hasDataOf(b, c)), changed, ""},
		"a clone, and the original answers":  {edits(moved, hasDataOf(b, b)), changed, ""},
		"it answers at a third address":      {edits(moved, answersAt(b, other)), changed, ""},
		"and its Machine is deleting":        {edits(world.Deleting(b), moved, answersAt(b, other)), changed, ""},
		"its health is not known":            {edits(moved, health(b, facts.HealthUnknown), hasDataOf(b, b)), changed, ""},
		"the Node is not Ready":              {edits(moved, down, hasDataOf(b, b), notReady(b)), reason.MachineNotDeleting, ""},
		"the Node has only the other family": {edits(moved, down, hasDataOf(b, b), world.Node(b, func(n *facts.Node) { n.PeerAddress = netip.Addr{} })), changed, ""},
	} {
		got := membership.Decide(world.New(test.world...))
		if got.Reason != test.why || got.PeerURL != test.url || (got.Action == membership.UpdatePeerURL) != (test.url != "") {
			t.Errorf("%s: got %s %q, want %s %q", name, describe(got.Action, got.Finding), got.PeerURL, test.why, test.url)
		}
		if test.url != "" && (got.Member != b.ID() || slices.ContainsFunc(got.Refused, func(r membership.Refusal) bool { return r.Node == b.Node() })) {
			t.Errorf("%s: about %s, with refusals %+v", name, got.Member, got.Refused)
		}
	}
}

// etcd before 3.6.12 would list an updated learner as a voter.
func TestALearnerThatHasMovedIsRemovedAndNeverUpdated(t *testing.T) {
	learner, moved, down := world.Learner(d), nodeAt(d, elsewhere), world.Unhealthy(d, time.Second)
	for name, test := range map[string]struct {
		world  []world.Edit
		action membership.Action
		why    reason.Reason
	}{
		"it answers at the new address":     {edits(learner, moved, answersAt(d, elsewhere)), membership.RemoveMember, reason.RemovingMovedLearner},
		"it is down, and the host has data": {edits(learner, moved, down, hasDataOf(d, d)), membership.RemoveMember, reason.RemovingMovedLearner},
		"a different host has the name":     {edits(learner, moved, down), wait, reason.LearnerNotHealthy},
		"the healthy voters are no quorum": {
			edits(learner, moved, down, hasDataOf(d, d), health(b, facts.HealthUnknown), health(c, facts.HealthUnknown)), wait, reason.MachineNotDeleting,
		},
		"a voter has taken its address": {
			edits(learner, moved, down, hasDataOf(d, d), nodeAt(b, d.Address()), answersAt(b, d.Address())), membership.UpdatePeerURL, reason.UpdatingPeerURL,
		},
	} {
		got := membership.Decide(world.New(test.world...))
		if got.Action != test.action || got.Reason != test.why || got.Action != wait && (got.Member == d.ID()) != (got.Action == membership.RemoveMember) {
			t.Errorf("%s: got %s", name, describe(got.Action, got.Finding))
		}
	}
}

func TestAnAddressThatALostMemberHasIsNotTaken(t *testing.T) {
	got := membership.Decide(world.New(world.HostDead(c, time.Hour), nodeAt(b, c.Address()), answersAt(b, c.Address())))
	if got.Action != wait || got.Reason != reason.PeerURLInUse || got.Subject != "node-b" || got.Other != "node-c" {
		t.Errorf("got %s", describe(got.Action, got.Finding))
	}
}

func TestWithoutAMemberListStaleEndpointsAreReported(t *testing.T) {
	unlisted := world.Facts(func(s *facts.Snapshot) { s.MemberList, s.Members = facts.Unknown, nil })
	two := edits(nodeAt(b, elsewhere), nodeAt(c, elsewhere.Next()))
	for name, test := range map[string]struct {
		world []world.Edit
		want  []string
	}{
		"nobody has moved":        {nil, nil},
		"the others are a quorum": {two[:1], nil},
		"two of three":            {two, []string{"node-b", "node-c"}},
		"one never ran etcd":      {edits(two[0], two[1], world.Status(c, func(s *facts.NodeStatus) { s.Current = 0 })), nil},
		"one is not Ready":        {edits(two[0], two[1], notReady(c)), nil},
		"one waits for quorum":    {edits(two[0], two[1], world.Node(c, func(n *facts.Node) { n.Etcd.Cause = facts.HostWaitsForQuorum })), nil},
		"one waits to be added":   {edits(two[0], two[1], world.Node(c, func(n *facts.Node) { n.Etcd.Cause = facts.HostWaitsToBeAdded })), nil},
	} {
		var got []string
		for _, w := range membership.Decide(world.New(append(slices.Clone(test.world), unlisted)...)).Warnings {
			if w.Reason == reason.MemberAddressChanged {
				got = append(got, w.Subject)
			}
		}
		if !slices.Equal(got, test.want) {
			t.Errorf("%s: got %v, want %v", name, got, test.want)
		}
	}
}

// R5.5: three hosts take any three of five addresses, with swaps, chains and circles, and each is in any state.
func TestEveryChangeOfAddressesEndsWithTheRightPeerURLs(t *testing.T) {
	const answers, down, stranger, states = 0, 1, 2, 3
	hosts := []world.Host{a, b, c}
	addresses := []netip.Addr{a.Address(), b.Address(), c.Address(), elsewhere, elsewhere.Next()}
	for n := range 5 * 5 * 5 * states * states * states * 2 {
		to := []netip.Addr{addresses[n%5], addresses[n/5%5], addresses[n/25%5]}
		state := []int{n / 125 % states, n / 375 % states, n / 1125 % states}
		if to[0] == to[1] || to[0] == to[2] || to[1] == to[2] {
			continue
		}
		var changes []world.Edit
		if n >= 3375 {
			changes = edits(world.NoMachineAPI())
		}
		for i, h := range hosts {
			switch changes = append(changes, nodeAt(h, to[i])); {
			case to[i] == h.Address():
				state[i] = answers
			case state[i] == answers:
				changes = append(changes, answersAt(h, to[i]))
			case state[i] == down:
				changes = append(changes, world.Unhealthy(h, time.Hour), hasDataOf(h, h))
			default:
				changes = append(changes, world.Unhealthy(h, time.Hour))
			}
		}
		w, name := world.World{Snapshot: world.New(changes...)}, fmt.Sprint(n, to, state)
		d := membership.Decide(w.Snapshot)
		for step := 0; d.Action != wait; step, d = step+1, membership.Decide(w.Snapshot) {
			i := slices.IndexFunc(hosts, func(h world.Host) bool { return h.ID() == d.Member })
			address, err := facts.ParsePeerURL("the decision", d.PeerURL)
			taken := slices.ContainsFunc(w.Members, func(m facts.Member) bool { return slices.Contains(m.PeerURLs, d.PeerURL) })
			if d.Action != membership.UpdatePeerURL || err != nil || address != to[i] || state[i] == stranger || taken || step > 3 {
				t.Fatalf("%s, step %d: %s %s", name, step, describe(d.Action, d.Finding), d.PeerURL)
			}
			m := w.Member(hosts[i])
			m.PeerURLs, m.PeerAddresses, m.Health = []string{d.PeerURL}, []netip.Addr{address}, facts.Healthy
			m.MovedTo, m.Unreachable = netip.Addr{}, false
		}
		for i, h := range hosts {
			reported := slices.ContainsFunc(findings(d), func(f reason.Finding) bool {
				return f.Subject == string(h.Node()) && (f.Reason == reason.MemberAddressChanged || f.Reason == reason.PeerURLInUse)
			})
			healed := slices.Equal(w.Member(h).PeerURLs, []string{facts.PeerURL(to[i])})
			if healed == reported || !healed && !slices.Contains(state, stranger) {
				t.Fatalf("%s: %s ends with %v; reported: %t", name, h, w.Member(h).PeerURLs, reported)
			}
		}
	}
}

func TestVotersThatServeAtAnOldAddressRestartOneAtATime(t *testing.T) {
	other, down := netip.MustParseAddr("192.0.2.98"), world.Unhealthy(c, time.Hour)
	for name, test := range map[string]struct {
		world []world.Edit
		waits []world.Host
	}{
		"none has moved":              {edits(down), nil},
		"one has moved":               {edits(nodeAt(b, elsewhere)), nil},
		"two have moved":              {edits(nodeAt(b, elsewhere), nodeAt(c, other)), []world.Host{c}},
		"quorum needs it":             {edits(nodeAt(b, elsewhere), down), []world.Host{b}},
		"the one that is down goes":   {edits(nodeAt(b, elsewhere), nodeAt(c, other), down), []world.Host{b}},
		"the first has just returned": {edits(nodeAt(b, elsewhere), answersAt(b, elsewhere), nodeAt(c, other)), []world.Host{c}},
	} {
		s := world.New(test.world...)
		for _, h := range []world.Host{a, b, c} {
			if got := membership.RestartWaits(facts.NewView(&s), h.Node()); got != slices.Contains(test.waits, h) {
				t.Errorf("%s: %s waits: %t", name, h.Node(), got)
			}
		}
	}
}
