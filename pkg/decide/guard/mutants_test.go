package guard_test

import (
	"slices"
	"testing"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/guard"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// mutantCases are rows that distinguish a broken decision from ours where no other row does.
var mutantCases = []testCase{
	{
		name:  "R7.2 a two-node cluster whose etcd is outside asks for no guard when no node is there",
		world: edits(twoNodes(facts.True), world.NodeGone(a), world.NodeGone(b)),
		min:   0,
		pods:  lines(refuses(create, a, reason.NodeMissing), refuses(create, b, reason.NodeMissing)),
		holds: holds(reason.DrainsWaitForGuard, "node-a", reason.DrainsWaitForGuard, "node-b", reason.DrainsWaitForMoreVoters, ""),
	},
	{
		name:  "R7.2 voters without a Machine count like Machines",
		world: edits(world.Voter(d, e), world.Desired(5), world.MachineGone(d), world.MachineGone(e)),
		min:   4,
	},
	{
		name:  "R7.2 more voters than desired + 1 are all counted",
		world: edits(world.Voter(d, e)),
		min:   4,
	},
	{
		name:  "R7.2 without a desired number every Machine counts, also while a voter is leaving",
		world: edits(world.NewMachine(d, e, f), world.Desired(0), world.Deleting(a)),
		min:   5,
		holds: holds(reason.DrainsWaitForSurplusVoter, "machine-a",
			reason.DrainsWaitForMachine, "machine-d", reason.DrainsWaitForMachine, "machine-e", reason.DrainsWaitForMachine, "machine-f"),
	},
	{
		name:  "R7.2 Machines that never ran hold back no drain",
		world: edits(world.NoMachineAPI(), world.NewMachine(a, b, c, d)),
		min:   2,
	},
	{
		name:  "R7.2 a new Machine counts before it carries the hook",
		world: edits(world.NewMachine(d), world.Machine(d, func(m *facts.Machine) { m.Hook = facts.HookMissing })),
		min:   3,
		holds: holds(reason.DrainsWaitForMachine, "machine-d"),
	},
	{
		name:  "R7.2 drains wait for a surplus voter, wherever it is in the list",
		world: edits(world.Voter(d), world.Deleting(c)),
		min:   4,
		holds: holds(reason.DrainsWaitForSurplusVoter, "machine-c"),
	},
	{
		name:    "R7.7 with two voters it takes three to spare one",
		world:   edits(world.MemberGone(c), world.NodeGone(c), world.MachineGone(c)),
		min:     2,
		message: "drains are blocked because etcd has 2 voters, and needs 3 to keep quorum during a drain",
		holds:   holds(reason.DrainsWaitForMoreVoters, ""),
	},
	{
		name:    "R7.7 with one voter it takes three as well",
		world:   edits(world.MemberGone(b, c), world.NodeGone(b), world.NodeGone(c), world.MachineGone(b), world.MachineGone(c)),
		min:     1,
		message: "drains are blocked because etcd has 1 voters, and needs 3 to keep quorum during a drain",
		holds:   holds(reason.DrainsWaitForMoreVoters, ""),
	},
	{
		name:  "R7.7 a guard is missed on a node of which nothing is known",
		world: edits(world.GuardGone(b), forgotten(b)),
		min:   2,
		pods:  lines(refuses(create, b, reason.NodeMissing)),
		holds: holds(reason.DrainsWaitForGuard, "node-b"),
	},
	{
		name:  "R7.7 a spare Machine is not named while a surplus voter is what drains wait for",
		world: edits(world.Voter(d), world.NewMachine(e), world.Deleting(a)),
		min:   4,
		holds: holds(reason.DrainsWaitForSurplusVoter, "machine-a"),
	},
	{
		name:  "R7.5 a Machine list that nobody needs may be missing",
		world: edits(world.NoMachineAPI(), budget(3), world.Facts(func(s *facts.Snapshot) { s.MachineList = facts.False })),
		min:   2,
	},
	{
		name: "R7.5 a member that is known to have no node leaves nothing in doubt",
		world: edits(world.Learner(d), world.Orphaned(d, time.Hour), forgotten(d), budget(4), world.Member(d, func(m *facts.Member) {
			m.Name, m.Started, m.Health, m.AppliedIndex = "", false, facts.HealthUnknown, 0
		})),
		min: 2,
	},
	{
		name:  "R7.5 a single replica keeps its guards while it is not known whether an upgrade is under way",
		world: edits(topology(facts.SingleReplica), world.MemberGone(b, c), version(facts.Unknown)),
		min:   2, says: finding(reason.WaitingForUpgrade),
		pods: lines(
			refuses(remove, a, reason.WaitingForUpgrade),
			refuses(remove, b, reason.WaitingForUpgrade),
			refuses(remove, c, reason.WaitingForUpgrade),
		),
	},
	{
		name: "R7.4 of two guards on a node the one that stays counts",
		world: edits(world.Facts(func(s *facts.Snapshot) {
			s.Guards = append(s.Guards, facts.Guard{Node: a.Node(), Phase: facts.PodRunning, Ready: true, Deleting: true})
		})),
		min: 2,
	},
	{
		name:  "R7.1 without a Machine API a learner whose Node is gone does not stay",
		world: edits(world.Learner(d), world.NoMachineAPI(), world.NodeGone(d)),
		min:   2,
		pods:  lines(keeps(guard.PodNone, d, reason.NodeNeedsNoGuard)),
	},
	{
		name:  "R7.4 with a Machine API a learner without a Machine does not stay",
		world: edits(world.Learner(d), world.MachineGone(d)),
		min:   3,
		pods:  lines(does(remove, d, reason.GuardStandsForNoMember)),
	},
	{
		name:  "R7.4 an outdated guard stays on a node of which nothing is known",
		world: edits(outdated(b), forgotten(b), closed()),
		min:   4,
		says:  finding(reason.GuardRemakeWaits),
		pods:  lines(refuses(remove, b, reason.NodeMissing)),
		holds: holds(reason.GuardRemakeWaits, "node-b"),
	},
	{
		name:  "R7.4 a guard that could not be made again is not called waiting for its turn",
		world: edits(outdated(b), forgotten(b)),
		min:   4,
		says:  finding(reason.GuardRemakeWaits),
		pods:  lines(refuses(remove, b, reason.NodeMissing)),
		holds: holds(reason.GuardRemakeWaits, "node-b"),
	},
	{
		name:  "R8.2 no guard comes to a Node that is gone, so a budget is closed without it",
		world: edits(planned(a), world.NodeGone(b)),
		min:   3,
		says:  finding(reason.DrainsWaitForInstall),
		pods:  lines(refuses(create, b, reason.NodeMissing)),
		holds: holds(reason.DrainsWaitForInstall, "node-a", reason.DrainsWaitForGuard, "node-b"),
	},
	{
		name:  "R7.4 a guard that has ended is removed at once, outdated or not",
		world: edits(outdated(a), ended(a)),
		min:   2,
		pods:  lines(does(remove, a, reason.GuardFinished)),
		holds: holds(reason.DrainsWaitForGuard, "node-a"),
	},
	{
		name:  "R7.4 no drain is held back for an outdated guard that is being deleted",
		world: edits(outdated(a), deleted(a)),
		min:   2,
		pods:  lines(keeps(guard.PodKeep, a, reason.GuardDeleting)),
		holds: holds(reason.DrainsWaitForGuard, "node-a"),
	},
	{
		name:  "R7.4 an outdated guard of a learner stays",
		world: edits(world.Learner(d), outdated(d)),
		min:   4,
		holds: holds(reason.DrainsWaitForMachine, "machine-d", reason.DrainsWaitForGuardWithoutVote, "node-d"),
	},
	{
		name:  "R7.4 no drain is held back for an outdated guard on a Node that is gone",
		world: edits(outdated(b), world.Node(b, func(n *facts.Node) { *n = facts.Node{Name: n.Name, Present: facts.False} })),
		min:   2,
		pods:  lines(refuses(remove, b, reason.NodeMissing)),
	},
	{
		name:  "R7.5 no drain is held back for an outdated guard that stays while an upgrade is under way",
		world: edits(outdated(a), version(facts.False)),
		min:   2, says: finding(reason.WaitingForUpgrade),
		pods: lines(refuses(remove, a, reason.WaitingForUpgrade)),
	},
	{
		name:  "R7.4 a learner's guard does not hold a drain in place of a voter's",
		world: edits(world.Learner(d), world.Cordoned(a), world.Unhealthy(a, 30*time.Second), unready(b)),
		min:   5,
		pods:  lines(refuses(remove, a, reason.WaitingForOtherVoters)),
		holds: holds(reason.DrainsWaitForVoter, "node-a", reason.DrainsWaitForMachine, "machine-d",
			reason.DrainsWaitForGuardWithoutVote, "node-a", reason.DrainsWaitForGuardWithoutVote, "node-d", reason.DrainsWaitForGuard, "node-b"),
	},
	{
		name:  "R7.4 a guard is made anew although a learner has none",
		world: edits(outdated(a), world.Learner(d), world.Cordoned(d), world.GuardGone(d), closed()),
		min:   4,
		says:  finding(reason.GuardRemakeWaits),
		pods:  lines(does(remove, a, reason.GuardOutdated), refuses(create, d, reason.GuardWaitsForUncordon)),
		holds: holds(reason.GuardRemakeWaits, "node-a", reason.DrainsWaitForMachine, "machine-d"),
	},
	{
		name: "R10.5 one member in the middle of the list whose node is not known is enough to be in doubt",
		world: doubtful(func(s *facts.Snapshot) {
			i := slices.IndexFunc(s.Members, func(m facts.Member) bool { return m.ID == c.ID() })
			s.Members[i].PeerAddresses = nil
		}),
		min: 4, says: finding(reason.PeerURLUnreadable),
		pods: lines(
			refuses(remove, a, reason.PeerURLUnreadable),
			refuses(remove, c, reason.PeerURLUnreadable),
		),
		holds: holds(reason.DrainsWaitForMachine, "machine-a", reason.DrainsWaitForMachine, "machine-c", reason.DrainsWaitForGuardWithoutVote, "node-c"),
	},
}

// forgotten takes the entry of a Node away: nothing is known of it.
func forgotten(h world.Host) world.Edit {
	return world.Facts(func(s *facts.Snapshot) {
		s.Nodes = slices.DeleteFunc(s.Nodes, func(n facts.Node) bool { return n.Name == h.Node() })
	})
}

// While nobody knows who owns a member no guard stands for a known vote, so every guard is added.
func TestAnUnknownMachineAPITakesTheLargerCount(t *testing.T) {
	unknown := world.Facts(func(s *facts.Snapshot) { s.MachineAPI = facts.Unknown })
	const guards = 3
	for name, edit := range map[string]world.Edit{
		"more Machines than Nodes": world.NewMachine(d),
		"more Nodes than Machines": func(w *world.World) {
			world.NewNode(d)(w)
			world.MachineGone(d)(w)
		},
	} {
		if got := guard.Decide(world.New(edit, unknown)); got.MinAvailable != 3+guards {
			t.Errorf("%s: minAvailable %d, want %d", name, got.MinAvailable, 3+guards)
		}
	}
}

func TestARefusalIsAboutWhatIsInDoubt(t *testing.T) {
	s := world.New(doubtful(func(s *facts.Snapshot) { s.Members[0].PeerAddresses = nil })...)
	got := guard.Decide(s).Pods[0]
	if got.Node != a.Node() || got.Reason != reason.PeerURLUnreadable || got.Subject != s.Members[0].Label() {
		t.Errorf("got %s by %s about %q, want the guard on %s to wait for %q", got.Node, got.Reason, got.Subject, a.Node(), s.Members[0].Label())
	}
}

func TestAGuardThatWaitsToBeMadeAnewNamesTheOneThatIsAway(t *testing.T) {
	got := guard.Decide(world.New(outdated(a), world.GuardGone(c))).Pods[0]
	if got.Reason != reason.GuardRemakeWaits || got.Other != string(c.Node()) {
		t.Errorf("got %s for %q, want %s for %s", got.Reason, got.Other, reason.GuardRemakeWaits, c.Node())
	}
}

func TestAGuardThatWaitsForAnInstallNamesTheNode(t *testing.T) {
	got := guard.Decide(world.New(outdated(a), planned(b))).Pods[0]
	if got.Reason != reason.GuardRemakeWaits || got.Other != string(b.Node()) {
		t.Errorf("got %s for %q, want %s for %s", got.Reason, got.Other, reason.GuardRemakeWaits, b.Node())
	}
}

// Zero is what a budget that is not there would ask for as well.
func TestABudgetOfNoneIsMadeAllTheSame(t *testing.T) {
	got := guard.Decide(world.New(twoNodes(facts.True), world.NodeGone(b), world.Facts(func(s *facts.Snapshot) {
		s.Budget = facts.Budget{Present: facts.False}
	})))
	if got.Budget != guard.SetBudget || got.MinAvailable != 0 {
		t.Errorf("got %s %d, want %s 0", got.Budget, got.MinAvailable, guard.SetBudget)
	}
}

func TestABudgetThatGoesAsksForNothing(t *testing.T) {
	if got := guard.Decide(world.New(topology(facts.SingleReplica), world.MemberGone(b, c))); got.Budget != guard.DeleteBudget || got.MinAvailable != 0 {
		t.Errorf("got %s %d, want %s 0", got.Budget, got.MinAvailable, guard.DeleteBudget)
	}
}

// Rule R7.1: its host is no control-plane node, and bootstrap teardown takes it away.
func TestTheBootstrapMemberGetsNoGuard(t *testing.T) {
	got := guard.Decide(world.New(world.Voter(d), world.Member(d, func(m *facts.Member) { m.Name = facts.BootstrapMember }), world.GuardGone(d)))
	for _, pod := range got.Pods {
		if pod.Node == d.Node() {
			t.Errorf("%s of the guard on its node: %s", pod.Action, pod.Message())
		}
	}
}

// Rule R7.4 asks for the other guards; where no vote can be spared it cannot ask for a quorum of the others as well.
func TestOfTwoNodesAGuardIsMadeAnewBesideAVoterThatIsNotHealthy(t *testing.T) {
	got := guard.Decide(world.New(twoNodes(facts.False), outdated(a), world.Unhealthy(b, time.Second), closed())).Pods[0]
	if got.Node != a.Node() || got.Action != remove || got.Reason != reason.GuardOutdated {
		t.Errorf("got %s of the guard on %s by %s, want %s by %s", got.Action, got.Node, got.Reason, remove, reason.GuardOutdated)
	}
}
