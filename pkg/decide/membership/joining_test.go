package membership_test

import (
	"net/netip"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// promotionCases are the conditions of rules R5.2 and R5.3, each alone.
var promotionCases = []testCase{
	{
		name:    "R5.2 a learner in sync is promoted",
		world:   edits(world.Learner(d)),
		want:    promotes(d, reason.PromotingLearner),
		message: "learner node-d is being promoted, which makes 4 voters",
	},
	{
		name:  "R5.2 a learner that has not started is not promoted",
		world: edits(world.Learner(d), unstarted(d)),
		want:  waits(d, reason.WaitingForLearnerToStart).named("NAME-PENDING-192.0.2.13"),
	},
	{
		name:  "R5.2 a learner whose probe fails is not promoted",
		world: edits(world.Learner(d), world.Unhealthy(d, time.Second)),
		want:  waits(d, reason.LearnerNotHealthy),
	},
	{
		name:  "R5.2 a learner whose health is unknown is not promoted",
		world: edits(world.Learner(d), health(d, facts.HealthUnknown)),
		want:  waits(d, reason.LearnerNotHealthy),
	},
	{
		name:   "R5.2 a learner with alarm CORRUPT is not promoted",
		world:  edits(world.Learner(d), corrupt(d)),
		want:   waits(d, reason.LearnerNotHealthy),
		warned: lines(warns(d, reason.MemberCorrupt)),
	},
	{
		name:   "R5.2 a learner with alarm NOSPACE is not promoted",
		world:  edits(world.Learner(d), noSpace(d)),
		want:   waits(d, reason.LearnerHasAlarm),
		warned: lines(warns(d, reason.MemberOutOfSpace)),
	},
	{
		name:  "R5.2 a learner of which it is unknown whether it has alarm CORRUPT is not promoted",
		world: edits(world.Learner(d), world.Member(d, func(m *facts.Member) { m.Corrupt = facts.Unknown })),
		want:  waits(d, reason.LearnerNotHealthy),
	},
	{
		name:  "R5.2 a learner of which it is unknown whether it has alarm NOSPACE is not promoted",
		world: edits(world.Learner(d), world.Member(d, func(m *facts.Member) { m.NoSpace = facts.Unknown })),
		want:  waits(d, reason.LearnerHasAlarm),
	},
	{
		name:  "R5.2 a learner 5000 entries behind is promoted",
		world: edits(world.Learner(d), behind(d, 5000)),
		want:  promotes(d, reason.PromotingLearner),
	},
	{
		name:    "R5.2 a learner 5001 entries behind is not promoted",
		world:   edits(world.Learner(d), behind(d, 5001)),
		want:    waits(d, reason.WaitingForLearnerToCatchUp),
		message: "learner node-d is more than 5000 raft entries behind the voters",
	},
	{
		name: "R5.2 the highest voter counts, whoever leads",
		world: edits(world.Learner(d), behind(d, 5000),
			world.Member(c, func(m *facts.Member) { m.AppliedIndex++ })),
		want: waits(d, reason.WaitingForLearnerToCatchUp),
	},
	{
		name:  "R5.2 a learner ahead of every voter is in sync",
		world: edits(world.Learner(d), world.Member(d, func(m *facts.Member) { m.AppliedIndex += 10_000 })),
		want:  promotes(d, reason.PromotingLearner),
	},
	{
		name: "R5.2 another learner far ahead is no voter to compare with",
		world: edits(world.Learner(d, e), notReady(e),
			world.Member(e, func(m *facts.Member) { m.AppliedIndex += 10_000 })),
		want: promotes(d, reason.PromotingLearner),
	},
	{
		name:  "R5.2 a learner whose applied index is unknown is not promoted",
		world: edits(world.Learner(d), world.Member(d, func(m *facts.Member) { m.AppliedIndex = 0 })),
		want:  waits(d, reason.AppliedIndexUnknown).of("node-d"),
	},
	{
		name: "R5.2 a learner is not promoted in a young cluster while its applied index is unknown",
		world: edits(world.Learner(d), world.Facts(func(s *facts.Snapshot) {
			for i := range s.Members {
				s.Members[i].AppliedIndex = 100
			}
		}), world.Member(d, func(m *facts.Member) { m.AppliedIndex = 0 })),
		want: waits(d, reason.AppliedIndexUnknown).of("node-d"),
	},
	{
		name:  "R5.2 a learner is not promoted while the applied index of one voter is unknown",
		world: edits(world.Learner(d), world.Member(c, func(m *facts.Member) { m.AppliedIndex = 0 })),
		want:  waits(d, reason.AppliedIndexUnknown).of("node-c"),
	},
	{
		name:  "R5.2 a learner on a NotReady node is not promoted",
		world: edits(world.Learner(d), notReady(d)),
		want:  waits(d, reason.NodeNotReady),
	},
	{
		name:  "R5.2 a learner on a node of unknown readiness is not promoted",
		world: edits(world.Learner(d), world.Node(d, func(n *facts.Node) { n.Ready = facts.Unknown })),
		want:  waits(d, reason.NodeNotReady),
	},
	{
		name:  "R5.2 a learner on a cordoned node is not promoted",
		world: edits(world.Learner(d), world.Cordoned(d)),
		want:  waits(d, reason.NodeCordoned),
	},
	{
		name:  "R5.2 a learner on a node that could not be read is not promoted",
		world: edits(world.Learner(d), world.Node(d, func(n *facts.Node) { *n = facts.Node{Name: n.Name} })),
		want:  waits(d, reason.NodeMissing),
	},
	{
		name:  "R5.2 a learner on a node that is gone is not promoted",
		world: edits(world.Learner(d), world.NodeGone(d)),
		want:  waits(d, reason.NodeMissing),
	},
	{
		name:  "R5.2 a learner whose guard is pending is not promoted",
		world: edits(world.Learner(d), world.Guard(d, func(g *facts.Guard) { g.Phase, g.Ready = facts.PodPending, false })),
		want:  waits(d, reason.WaitingForGuard).of("node-d"),
	},
	{
		name:  "R5.2 a learner whose guard ended is not promoted",
		world: edits(world.Learner(d), world.Guard(d, func(g *facts.Guard) { g.Phase, g.Ready = "Failed", false })),
		want:  waits(d, reason.WaitingForGuard).of("node-d"),
	},
	{
		name:  "R5.2 a learner without a guard is not promoted",
		world: edits(world.Learner(d), world.GuardGone(d)),
		want:  waits(d, reason.WaitingForGuard).of("node-d"),
	},
	{
		name:  "R5.2 a guard that is being deleted will not run when its learner votes",
		world: edits(world.Learner(d), world.Guard(d, func(g *facts.Guard) { g.Deleting = true })),
		want:  waits(d, reason.WaitingForGuard).of("node-d"),
	},
	{
		name:  "R5.2 a learner is not promoted while the guards could not be listed",
		world: edits(world.Learner(d), world.Facts(func(s *facts.Snapshot) { s.GuardList, s.Guards = facts.Unknown, nil })),
		want:  waits(d, reason.WaitingForGuard).of("node-d"),
	},
	{
		name:  "R5.2 a guard in a list that has not synced is not known to run",
		world: edits(world.Learner(d), world.Facts(func(s *facts.Snapshot) { s.GuardList = facts.Unknown })),
		want:  waits(d, reason.WaitingForGuard).of("node-d"),
	},
	{
		name:  "R5.2 a guard that runs but is not ready is not enough",
		world: edits(world.Learner(d), world.Guard(d, func(g *facts.Guard) { g.Ready = false })),
		want:  waits(d, reason.WaitingForGuard).of("node-d"),
	},
	{
		name:  "R5.2 a learner whose node is about to take another revision is not promoted",
		world: edits(world.Learner(d), target(d, world.Revision+1)),
		want:  waits(d, reason.WaitingForInstall).of("node-d"),
	},
	{
		name:  "R5.2 a learner is not promoted while an installer pod is on its node, which shows no target",
		world: edits(world.Learner(d), installing(d, facts.True)),
		want:  waits(d, reason.WaitingForInstall).of("node-d"),
	},
	{
		name:  "R5.2 a learner is not promoted while it is not known whether an installer pod is on its node",
		world: edits(world.Learner(d), installing(d, facts.Unknown)),
		want:  waits(d, reason.WaitingForInstall).of("node-d"),
	},
	{
		name: "R5.2 a learner is not promoted while its node has no status that tells of installs",
		world: edits(world.Learner(d), world.Facts(func(s *facts.Snapshot) {
			s.NodeStatuses = slices.DeleteFunc(s.NodeStatuses, func(n facts.NodeStatus) bool { return n.Node == d.Node() })
		})),
		want: waits(d, reason.WaitingForInstall).of("node-d"),
	},
	{
		name:  "R5.2 an install on another node holds no promotion back",
		world: edits(world.Learner(d), target(a, world.Revision+1)),
		want:  promotes(d, reason.PromotingLearner),
	},
	{
		name:  "R5.7 a single replica gives no second vote to a spare learner",
		world: edits(singleReplica(), world.MemberGone(c), learner(b), world.GuardGone(a, b, c)),
		want:  waits(b, reason.SingleNodeKeepsOneVoter),
	},
	{
		name:  "R5.2 a learner without a machine is not promoted",
		world: edits(world.Learner(d), world.MachineGone(d)),
		want:  waits(d, reason.NodeHasNoMachine).without(machine),
	},
	{
		name:  "R5.2 a learner whose machine's hook has another owner is not promoted",
		world: edits(world.Learner(d), hook(d, facts.HookWrongOwner)),
		want:  waits(d, reason.WaitingForHook).of("machine-d"),
	},
	{
		name:  "R5.2 without a functional Machine API a learner needs no machine",
		world: edits(world.Learner(d), world.NoMachineAPI()),
		want:  promotes(d, reason.PromotingLearner).without(machine),
	},
	{
		name:    "R5.2 voters may be one more than desired, not two",
		world:   edits(world.Voter(d), world.Learner(e)),
		want:    waits(e, reason.EnoughVoters),
		message: "learner node-e is not promoted: etcd has 4 voters, and the limit is 4",
		warned:  evenVoters,
	},
	{
		name:    "R5.2 a voter that has not started counts as a voter, and is not healthy",
		world:   edits(unstarted(c), world.Learner(d)),
		want:    waits(c, reason.MachineNotDeleting).named("NAME-PENDING-192.0.2.12"),
		refused: lines(refuses(promote, d, reason.VoterNotHealthy).of("NAME-PENDING-192.0.2.12")),
	},
	{
		name:    "R5.2 a learner waits while a voter is unhealthy",
		world:   edits(world.Unhealthy(c, time.Second), world.Learner(d)),
		want:    waits(c, reason.MachineNotDeleting),
		refused: lines(refuses(promote, d, reason.VoterNotHealthy).of("node-c")),
	},
	{
		name:    "R5.2 a learner waits while the health of a voter is unknown",
		world:   edits(health(c, facts.HealthUnknown), world.Learner(d)),
		want:    waits(c, reason.MachineNotDeleting),
		refused: lines(refuses(promote, d, reason.VoterNotHealthy).of("node-c")),
	},
	{
		name:    "R5.2 a learner waits while a voter has alarm CORRUPT",
		world:   edits(corrupt(c), world.Learner(d)),
		want:    waits(c, reason.MachineNotDeleting),
		refused: lines(refuses(promote, d, reason.VoterNotHealthy).of("node-c")),
		warned:  lines(warns(c, reason.MemberCorrupt)),
	},
	{
		name:   "R5.3 a learner without progress for 5 minutes is reported and stays",
		world:  edits(world.Learner(d), behind(d, 5001), stalled(d, 5*time.Minute)),
		want:   waits(d, reason.WaitingForLearnerToCatchUp),
		warned: lines(warns(d, reason.LearnerStalled)),
	},
	{
		name:  "R5.3 just below 5 minutes a learner without progress is not reported",
		world: edits(world.Learner(d), behind(d, 5001), stalled(d, 5*time.Minute+justBelow)),
		want:  waits(d, reason.WaitingForLearnerToCatchUp),
	},
	{
		name:   "R5.3 a learner that has not started for 5 minutes is reported and stays",
		world:  edits(world.Learner(d), unstarted(d), stalled(d, 5*time.Minute)),
		want:   waits(d, reason.WaitingForLearnerToStart).named("NAME-PENDING-192.0.2.13"),
		warned: lines(warns(d, reason.LearnerStalled).named("NAME-PENDING-192.0.2.13")),
	},
	{
		name:    "R5.4 a learner that cannot be promoted does not stop the next",
		world:   edits(world.Learner(d, e), notReady(d)),
		want:    promotes(e, reason.PromotingLearner),
		refused: lines(refuses(promote, d, reason.NodeNotReady)),
	},
}

// addCases are the conditions of rules R5.1, R5.4 and R5.5, each alone.
var addCases = []testCase{
	{
		name:    "R5.1 a node that waits joins as a learner, by its InternalIP",
		world:   edits(world.Waiting(d)),
		want:    adds(d, reason.AddingLearner),
		peerURL: "https://192.0.2.13:2380",
	},
	{
		name:  "R5.1 a node whose etcd pod is unknown does not join",
		world: edits(world.Waiting(d), pod(d, func(p *facts.EtcdPod) { p.Present = facts.Unknown })),
		want:  waitsToAdd(d, reason.WaitingForEtcdPod),
	},
	{
		name:  "R5.1 a node whose etcd container is unknown does not join",
		world: edits(world.Waiting(d), pod(d, func(p *facts.EtcdPod) { p.ContainerRunning = facts.Unknown })),
		want:  waitsToAdd(d, reason.EtcdContainerNotRunning),
	},
	{
		name:  "R5.1 a node whose etcd container is of unknown readiness does not join",
		world: edits(world.Waiting(d), pod(d, func(p *facts.EtcdPod) { p.ContainerReady = facts.Unknown })),
		want:  waitsToAdd(d, reason.EtcdReadyWithoutMember),
	},
	{
		name:  "R5.1 the readiness of the whole pod is not asked",
		world: edits(world.Waiting(d), pod(d, func(p *facts.EtcdPod) { p.Ready = facts.Unknown })),
		want:  adds(d, reason.AddingLearner),
	},
	{
		name:    "R5.1 a node waits while a learner has not started",
		world:   edits(world.Learner(d), unstarted(d), world.Waiting(e)),
		want:    waits(d, reason.WaitingForLearnerToStart).named("NAME-PENDING-192.0.2.13"),
		refused: lines(refuses(add, e, reason.WaitingForOtherLearner).of("NAME-PENDING-192.0.2.13")),
	},
	{
		name:    "R5.1 a node waits while a voter has not started",
		world:   edits(unstarted(c), world.Waiting(e)),
		want:    waits(c, reason.MachineNotDeleting).named("NAME-PENDING-192.0.2.12"),
		refused: lines(refuses(add, e, reason.WaitingForUnstartedMember).of("NAME-PENDING-192.0.2.12")),
	},
	{
		name:    "R5.1 a node waits while the health of a voter is unknown",
		world:   edits(health(c, facts.HealthUnknown), world.Waiting(d)),
		want:    waits(c, reason.MachineNotDeleting),
		refused: lines(refuses(add, d, reason.VoterNotHealthy).of("node-c")),
	},
	{
		name:    "R5.1 a node waits while a voter has alarm CORRUPT",
		world:   edits(corrupt(c), world.Waiting(d)),
		want:    waits(c, reason.MachineNotDeleting),
		refused: lines(refuses(add, d, reason.VoterNotHealthy).of("node-c")),
		warned:  lines(warns(c, reason.MemberCorrupt)),
	},
	{
		name:  "R5.1 a NotReady node does not join",
		world: edits(world.Waiting(d), notReady(d)),
		want:  waitsToAdd(d, reason.NodeNotReady),
	},
	{
		name:  "R5.1 a node of unknown readiness does not join",
		world: edits(world.Waiting(d), world.Node(d, func(n *facts.Node) { n.Ready = facts.Unknown })),
		want:  waitsToAdd(d, reason.NodeNotReady),
	},
	{
		name:  "R5.1 a cordoned node does not join",
		world: edits(world.Waiting(d), world.Cordoned(d)),
		want:  waitsToAdd(d, reason.NodeCordoned),
	},
	{
		name:  "R5.1 a node that is being deleted does not join",
		world: edits(world.Waiting(d), world.Node(d, func(n *facts.Node) { n.Deleting = true })),
		want:  waits("", reason.MembershipAsExpected), refused: lines(adds(d, reason.NodeDeleting)),
	},
	{
		name:  "R5.1 a node without an InternalIP is skipped",
		world: edits(world.Waiting(d), addresses(d)),
		want:  waitsToAdd(d, reason.NodeHasNoAddress),
	},
	{
		name:  "R5.1 a node without an InternalIP of the cluster's family is skipped",
		world: edits(world.Waiting(d), world.Node(d, func(n *facts.Node) { n.PeerAddress = netip.Addr{} })),
		want:  waitsToAdd(d, reason.NodeHasNoAddress),
	},
	{
		name:  "R5.1 a node whose machine is deleting does not join",
		world: edits(world.Waiting(d), world.Deleting(d)),
		want:  waits("", reason.MembershipAsExpected), refused: lines(adds(d, reason.MachineDeleting).of("machine-d")),
	},
	{
		name:  "R5.1 a node whose machine's hook has another owner does not join",
		world: edits(world.Waiting(d), hook(d, facts.HookWrongOwner)),
		want:  waitsToAdd(d, reason.WaitingForHook).of("machine-d"),
	},
	{
		name:  "R3 a node that two machines claim does not join",
		world: edits(world.Waiting(d), twin(d, func(m *facts.Machine) { m.NodeRef = "node-d" })),
		want:  waitsToAdd(d, reason.OwnerAmbiguous).without(machine),
	},
	{
		name:  "R5.1 a node that is no control-plane node does not join",
		world: edits(world.Waiting(d), world.Node(d, func(n *facts.Node) { n.ControlPlane = false })),
		want:  waits("", reason.MembershipAsExpected),
	},
	{
		name:    "R5.4 a node that cannot be resolved does not stop the next",
		world:   edits(world.Waiting(d, e), world.MachineGone(d)),
		want:    adds(e, reason.AddingLearner),
		refused: lines(refuses(add, d, reason.NodeHasNoMachine).without(machine)),
	},
	{
		name:  "R5.4 a node without an address does not stop the next",
		world: edits(world.Waiting(d, e), addresses(d)),
		want:  adds(e, reason.AddingLearner),
	},
	{
		name:    "R5.5 a healthy member whose node has another address is not touched",
		world:   edits(moved(b)),
		want:    waitsToAdd(b, reason.MemberAddressChanged).of("node-b"),
		refused: lines(refuses(add, b, reason.MemberAddressChanged).of("node-b")),
	},
	{
		name:  "R1.3 nodes join while no desired number was ever observed",
		world: edits(world.Waiting(d), world.Desired(0)),
		want:  adds(d, reason.AddingLearner),
	},
	{
		name:  "R2.3 without a functional Machine API a node joins without a machine",
		world: edits(world.Waiting(d), world.NoMachineAPI()),
		want:  adds(d, reason.AddingLearner).without(machine),
	},
}
