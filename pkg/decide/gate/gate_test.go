package gate_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason/reasontest"
)

const a, b, c, d, e = world.A, world.B, world.C, world.D, world.E

type edits = []world.Edit

// view returns three healthy voters, of which a leads, after some edits.
func view(changes ...world.Edit) *facts.View {
	s := world.New(changes...)
	return facts.NewView(&s)
}

func leads(h world.Host) world.Edit { return func(w *world.World) { w.Leader = h.ID() } }

func five() world.Edit {
	return func(w *world.World) {
		world.Desired(5)(w)
		world.Voter(d, e)(w)
	}
}

func drained(h world.Host) world.Edit {
	return func(w *world.World) {
		world.Cordoned(h)(w)
		world.GuardGone(h)(w)
	}
}

func unknown(from, to world.Host) world.Edit {
	return world.Link(from, to, func(l *facts.Link) { l.Reaches = facts.Unknown })
}

// granted stands for a Permit.
const granted reason.Reason = "granted"

func ask(t *testing.T, v *facts.View, purpose gate.Purpose, h world.Host) reason.Reason {
	t.Helper()
	permit, why := gate.Ask(v, purpose, v.Member(h.ID()))
	if !permit.Granted() {
		reasontest.Complete(t, why)
		return why.Reason
	}
	if permit.Purpose() != purpose || permit.Member() != h.ID() || permit.Node() != h.Node() {
		t.Errorf("got %+v for %s of %s", permit, purpose, h)
	}
	return granted
}

// Whatever takes a serving voter away for a while gets the same answer about links and open calls.
func TestEveryPurposeKnowsLinksAndOpenCalls(t *testing.T) {
	for name, test := range map[string]struct {
		world edits
		of    world.Host
		want  reason.Reason
	}{
		"all is well":                       {edits{world.Linked()}, a, granted},
		"links are not observed":            {nil, a, granted},
		"the bridge":                        {edits{world.Cut(b, c)}, a, reason.WaitingForPeerLink},
		"the bridge, cut one way":           {edits{world.CutOneWay(b, c)}, a, reason.WaitingForPeerLink},
		"the bridge, cut the other way":     {edits{world.CutOneWay(c, b)}, a, reason.WaitingForPeerLink},
		"a bridge that does not lead":       {edits{world.CutOneWay(a, c)}, b, reason.WaitingForPeerLink},
		"an end of the broken link":         {edits{world.Cut(b, c)}, b, granted},
		"an unknown link":                   {edits{unknown(b, c)}, a, reason.PeerLinkUnknown},
		"an end of the unknown link":        {edits{unknown(b, c)}, c, granted},
		"links that were asked in vain":     {edits{func(w *world.World) { w.LinksAsked = true }}, a, reason.PeerLinkUnknown},
		"a gather with a broken link":       {edits{world.Cut(b, c), func(w *world.World) { w.LinksAsked = false }}, a, reason.WaitingForPeerLink},
		"one broken link among five":        {edits{five(), world.Cut(b, c)}, a, granted},
		"a quorum of five that is linked":   {edits{five(), world.Cut(c, d), world.Cut(c, e), world.Cut(d, e)}, c, granted},
		"only a star would be left":         {edits{five(), world.Cut(c, d), world.Cut(c, e), world.Cut(d, e)}, b, reason.WaitingForPeerLink},
		"a leader that alone reaches all":   {edits{five(), world.Cut(b, c), world.Cut(b, d), world.Cut(b, e)}, a, reason.WaitingForPeerLink},
		"a follower beside that leader":     {edits{five(), world.Cut(b, c), world.Cut(b, d), world.Cut(b, e)}, c, granted},
		"another may still be removed":      {edits{world.OpenCall(facts.CallRemove, b)}, a, reason.WaitingForOpenCall},
		"another may still be defragmented": {edits{world.OpenCall(facts.CallDefragment, b)}, c, reason.WaitingForOpenCall},
		"a learner may still be promoted":   {edits{world.Learner(d), world.OpenCall(facts.CallPromote, d)}, b, reason.WaitingForOpenCall},
		"a promotion that has landed":       {edits{world.Voter(d), world.OpenCall(facts.CallPromote, d)}, b, granted},
		"a removal that has landed":         {edits{world.OpenCall(facts.CallRemove, d)}, b, granted},
		"a call from before a restore":      {edits{world.OpenCall(facts.CallRemove, b), func(w *world.World) { w.ClusterID++ }}, a, granted},
		"a record that cannot be read":      {edits{func(w *world.World) { w.OpenCallsUnknown = true }}, a, reason.OpenCallsUnknown},
	} {
		t.Run(name, func(t *testing.T) {
			v := view(test.world...)
			for _, purpose := range []gate.Purpose{gate.Install, gate.NewAddress, gate.Defragmentation, gate.Budget, gate.Drain, gate.NewGuard} {
				if got := ask(t, v, purpose, test.of); got != test.want {
					t.Errorf("%s: got %s, want %s", purpose, got, test.want)
				}
			}
		})
	}
}

func TestAsk(t *testing.T) {
	down := world.HostDead(c, time.Hour)
	replaced := func(h world.Host) world.Edit {
		return func(w *world.World) {
			world.Voter(d)(w)
			world.Deleting(h)(w)
		}
	}
	two := func(w *world.World) { world.MemberGone(c)(w) }
	defragments := func(w *world.World) { w.Defragmenting = c.ID() }
	installs := world.Status(c, func(s *facts.NodeStatus) { s.Installing = facts.True })
	for name, test := range map[string]struct {
		world   edits
		purpose gate.Purpose
		of      world.Host
		want    reason.Reason
	}{
		"a new address beside a drained node":     {edits{drained(c)}, gate.NewAddress, b, reason.InstallWaitsForVoter},
		"a new address under a hold":              {edits{world.Held()}, gate.NewAddress, b, reason.InstallHeld},
		"a new address on a held node":            {edits{world.Held(b)}, gate.NewAddress, b, reason.InstallHeld},
		"an urgent rotation lifts no such hold":   {edits{world.Held(), func(w *world.World) { w.RotationOverridesHold = true }}, gate.NewAddress, b, reason.InstallHeld},
		"a held voter that has just failed":       {edits{world.Held(), world.Unhealthy(b, 179*time.Second)}, gate.NewAddress, b, reason.InstallHeld},
		"a held voter that stays out of reach":    {edits{world.Held(), world.Unhealthy(b, 3*time.Minute)}, gate.NewAddress, b, granted},
		"a new address with two voters":           {edits{two}, gate.NewAddress, b, reason.WaitingForOtherVoters},
		"a new address beside a defragmentation":  {edits{defragments}, gate.NewAddress, b, reason.WaitingForDefragmentation},
		"a new address beside an install":         {edits{installs}, gate.NewAddress, b, reason.WaitingForOtherInstall},
		"a defragmentation beside an install":     {edits{installs}, gate.Defragmentation, b, reason.DefragmentationWaits},
		"the unsafe override knows links":         {edits{world.Cut(b, c), func(w *world.World) { w.UnsafeNonHA = true }}, gate.Install, a, reason.WaitingForPeerLink},
		"an open removal of its own":              {edits{world.OpenCall(facts.CallRemove, b)}, gate.Install, b, granted},
		"five can spare one beside an open call":  {edits{five(), world.OpenCall(facts.CallRemove, b)}, gate.Install, c, granted},
		"but not beside a dead voter too":         {edits{five(), down, world.OpenCall(facts.CallRemove, b)}, gate.Install, d, reason.WaitingForOpenCall},
		"a replaced voter":                        {edits{replaced(a), world.Linked()}, gate.Removal, a, granted},
		"the new voter reaches only the leader":   {edits{replaced(a), world.Cut(d, b), world.Cut(d, c)}, gate.Removal, a, reason.WaitingForPeerLink},
		"the new voter takes over as the bridge":  {edits{replaced(a), world.Cut(b, c)}, gate.Removal, a, granted},
		"a replaced voter with broken links":      {edits{replaced(b), world.Cut(b, c), world.Cut(b, d)}, gate.Removal, b, granted},
		"a removal is repeated":                   {edits{replaced(b), world.OpenCall(facts.CallRemove, b)}, gate.Removal, b, granted},
		"another removal may still land":          {edits{replaced(b), world.OpenCall(facts.CallRemove, c)}, gate.Removal, b, reason.WaitingForOpenCall},
		"a removal beside a drained node":         {edits{replaced(b), drained(c)}, gate.Removal, b, granted},
		"three to two beside a drained node":      {edits{world.Desired(1), world.Deleting(b), drained(c)}, gate.Removal, b, reason.WaitingForDrainedVoter},
		"a removal beside a defragmentation":      {edits{replaced(b), defragments}, gate.Removal, b, reason.WaitingForDefragmentation},
		"a dead voter goes despite an open call":  {edits{down, world.OpenCall(facts.CallRemove, b)}, gate.Removal, c, granted},
		"a silent leader that may be the bridge":  {edits{world.Unhealthy(a, time.Hour), leads(a), world.Cut(b, c)}, gate.Removal, a, reason.WaitingForPeerLink},
		"a repair is no way around a replacement": {nil, gate.Repair, b, reason.WaitingForReplacementVoter},
		"advice about a dead host":                {edits{down}, gate.Advice, c, granted},
		"advice about a healthy voter":            {nil, gate.Advice, c, reason.MemberHealthUnknown},
		"advice about a voter behind a firewall":  {edits{world.Unhealthy(c, time.Hour), world.Cut(a, c)}, gate.Advice, c, reason.PeerLinkBroken},
		"an unknown purpose":                      {nil, "Other", c, reason.FactsContradict},
	} {
		t.Run(name, func(t *testing.T) {
			if got := ask(t, view(test.world...), test.purpose, test.of); got != test.want {
				t.Errorf("got %s, want %s", got, test.want)
			}
		})
	}
}

func TestARefusalNamesTheBrokenLinkBeforeAnUnknownOne(t *testing.T) {
	v := view(five(), unknown(b, c), world.Cut(b, d), world.Cut(c, e), world.Cut(d, e))
	_, why := gate.Ask(v, gate.Install, v.Member(a.ID()))
	if want := "etcd cannot spare node-a because node-b and node-d do not reach each other on port 2380, or not reliably in the last minute"; why.Message() != want {
		t.Errorf("got %q, want %q", why.Message(), want)
	}
}

func TestWhoGetsAVote(t *testing.T) {
	for name, test := range map[string]struct {
		world edits
		// waitsFor is a part of the message; empty if the learner may vote.
		waitsFor string
	}{
		"it reaches all":                      {edits{world.Linked()}, ""},
		"it reaches only the leader":          {edits{world.Deleting(a), world.Cut(d, b), world.Cut(d, c)}, "node-d and node-b"},
		"one voter cannot reach it":           {edits{world.CutOneWay(c, d)}, "node-d and node-c"},
		"a link is unknown":                   {edits{unknown(d, b)}, "node-d and node-b"},
		"it misses the voter that leaves":     {edits{world.Deleting(c), world.Cut(d, c)}, ""},
		"it misses the leader that leaves":    {edits{world.Deleting(a), world.Cut(d, a)}, "node-d and node-a"},
		"two voters miss each other":          {edits{world.Cut(b, c)}, ""},
		"all leave, and it reaches too few":   {edits{world.Deleting(a, b, c), world.Cut(d, b), world.Cut(d, c)}, "node-b and node-d"},
		"its own promotion is repeated":       {edits{world.OpenCall(facts.CallPromote, d)}, ""},
		"its removal may still land":          {edits{world.OpenCall(facts.CallRemove, d)}, "the removal of node-d"},
		"a voter's removal may still land":    {edits{world.OpenCall(facts.CallRemove, b)}, "the removal of node-b"},
		"the record of calls cannot be read":  {edits{func(w *world.World) { w.OpenCallsUnknown = true }}, "etcd-open-calls"},
		"no two voters reach each other well": {edits{world.CutOneWay(a, b), world.CutOneWay(a, c), world.Cut(b, c)}, "node-a and node-b"},
	} {
		t.Run(name, func(t *testing.T) {
			v := view(append(edits{world.Learner(d)}, test.world...)...)
			got := gate.MayVote(v, v.Member(d.ID()))
			if (got.Reason == "") != (test.waitsFor == "") || !strings.Contains(got.Message(), test.waitsFor) {
				t.Errorf("got %q, want a wait for %q", got.Message(), test.waitsFor)
			}
		})
	}
}

func TestWhoGetsLeadership(t *testing.T) {
	arbiter := func(h world.Host) world.Edit { return world.Node(h, func(n *facts.Node) { n.Arbiter = true }) }
	slow := world.Member(b, func(m *facts.Member) { m.Syncs = facts.SyncTimes{Best: facts.SlowSync, Worst: facts.SlowSync} })
	for name, test := range map[string]struct {
		world edits
		want  []world.Host
		any   bool
	}{
		"by name":                            {edits{world.Linked()}, []world.Host{b, c}, true},
		"an arbiter last":                    {edits{arbiter(b)}, []world.Host{c, b}, true},
		"a slow disk late":                   {edits{slow}, []world.Host{c, b}, true},
		"a slow disk before an arbiter":      {edits{slow, arbiter(c)}, []world.Host{b, c}, true},
		"no learner, and nobody who is down": {edits{world.Learner(d), world.HostDead(b, time.Hour)}, []world.Host{c}, true},
		"nobody reaches all":                 {edits{world.Cut(b, c)}, nil, false},
		"an unknown link":                    {edits{unknown(b, c)}, nil, false},
		"the only one that reaches all":      {edits{world.Voter(d), world.Cut(b, c)}, []world.Host{d}, false},
		"the leader will be back":            {edits{world.CutOneWay(a, b)}, []world.Host{c}, false},
		"the leader leaves":                  {edits{world.Deleting(a), world.CutOneWay(a, b)}, []world.Host{c, b}, true},
	} {
		t.Run(name, func(t *testing.T) {
			v := view(test.world...)
			got := gate.Successors(v, v.Member(a.ID()))
			if !slices.EqualFunc(got, test.want, func(m *facts.HostedMember, h world.Host) bool { return m.ID == h.ID() }) {
				t.Errorf("got %d successors, want %v", len(got), test.want)
			}
			if got := gate.AnyCanLead(v, v.Member(a.ID())); got != test.any {
				t.Errorf("any can lead: got %t, want %t", got, test.any)
			}
		})
	}
}
