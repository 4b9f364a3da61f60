package membership_test

import (
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

const (
	a, b, c, d, e, f = world.A, world.B, world.C, world.D, world.E, world.F

	remove, promote, add, wait = membership.RemoveMember, membership.PromoteLearner, membership.AddLearner, membership.Wait
)

// scalingCases are the rows of docs/dev/cases.md; the id of the row is in the name.
var scalingCases = []testCase{
	{
		name:    "S1 a deleting machine keeps its voter while there is no replacement",
		world:   edits(world.Deleting(a)),
		want:    waits(a, reason.WaitingForReplacementVoter),
		message: "removing node-a would leave 2 of 3 desired voters",
	},
	{
		name:  "S2 a voter whose host is gone and whose machine failed is removed without a replacement",
		world: edits(world.Deleting(a), failed(a), world.HostDead(a, time.Minute)),
		want:  removes(a, reason.RemovingDeadMember),
	},
	{
		name:  "S2 the replacement of a dead voter joins once that voter is removed",
		world: edits(world.Deleting(a), failed(a), world.HostDead(a, time.Minute), world.MemberGone(a), world.Waiting(d)),
		want:  adds(d, reason.AddingLearner),
	},
	{
		name:    "S2 the replacement of a dead voter brings the voters from two back to three",
		world:   edits(world.Deleting(a), failed(a), world.HostDead(a, time.Minute), world.MemberGone(a), world.Learner(d)),
		want:    promotes(d, reason.PromotingLearner),
		message: "learner node-d is being promoted, which makes 3 voters",
	},
	{
		name:  "S2 a machine that had failed needs 30 seconds also in phase Deleting",
		world: edits(world.Deleting(a), world.Machine(a, func(m *facts.Machine) { m.Failed = true }), world.HostDead(a, 30*time.Second)),
		want:  removes(a, reason.RemovingDeadMember),
	},
	{
		name:  "S2 a minute is enough if a replacement is ready to join",
		world: edits(world.Deleting(a), world.HostDead(a, time.Minute), world.Waiting(d)),
		want:  removes(a, reason.RemovingDeadMember),
	},
	{
		name:  "S2 a minute is enough if the replacement is a learner already",
		world: edits(world.Deleting(a), world.HostDead(a, time.Minute), world.Learner(d)),
		want:  removes(a, reason.RemovingDeadMember),
	},
	{
		name:    "S2 less than a minute is not enough beside a replacement",
		world:   edits(world.Deleting(a), world.HostDead(a, 59*time.Second), world.Waiting(d)),
		want:    waits(a, reason.WaitingToConfirmMemberIsDead),
		message: "node-a does not answer, and counts as dead once it has been down for 60 seconds",
	},
	{
		name:    "S2 a node that could not join is no replacement",
		world:   edits(world.Deleting(a), world.HostDead(a, time.Minute), world.Waiting(d), world.Cordoned(d)),
		want:    waits(a, reason.WaitingToConfirmMemberIsDead),
		message: "node-a does not answer, and counts as dead once it has been down for 300 seconds",
	},
	{
		name: "S2 a spare arbiter shortens no wait for one of two masters",
		world: edits(world.Deleting(a), world.HostDead(a, time.Minute), world.Waiting(d),
			world.Node(c, func(n *facts.Node) { n.Arbiter = true }), world.Node(d, func(n *facts.Node) { n.Arbiter = true })),
		want:    waits(a, reason.WaitingToConfirmMemberIsDead),
		message: "node-a does not answer, and counts as dead once it has been down for 300 seconds",
	},
	{
		name:    "S20 a host that somebody cordoned and reboots is not dead after three minutes",
		world:   edits(world.Deleting(a), world.Cordoned(a), world.HostDead(a, 3*time.Minute)),
		want:    waits(a, reason.WaitingToConfirmMemberIsDead),
		message: "node-a does not answer, and counts as dead once it has been down for 600 seconds",
	},
	{
		name:  "S21 a voter that only the operator cannot reach is not dead",
		world: edits(world.Deleting(a), world.Unhealthy(a, time.Hour)),
		want:  waits(a, reason.WaitingForSecondWitness),
	},
	{
		name:  "S21 a voter of which nothing is known stays",
		world: edits(world.Deleting(a), health(a, facts.HealthUnknown)),
		want:  waits(a, reason.MemberHealthUnknown),
	},
	{
		name:    "S3 an unhealthy voter that stays behind holds back the removal of a healthy one",
		world:   edits(world.Voter(d), world.Unhealthy(b, time.Hour), world.Deleting(a)),
		want:    waits(a, reason.WaitingForRemainingVoters).of("node-b"),
		message: "node-a cannot be removed while voter node-b is not healthy",
	},
	{
		name:    "S3 an unhealthy voter that stays is what a deleting machine waits for, not the replacement that cannot vote beside it",
		world:   edits(world.Waiting(d), world.Unhealthy(b, time.Hour), world.Deleting(a)),
		want:    waits(a, reason.WaitingForRemainingVoters).of("node-b"),
		refused: lines(refuses(add, d, reason.VoterNotHealthy).of("node-b")),
	},
	{
		name:  "S3 an unhealthy voter whose machine nobody knows stays as well",
		world: edits(world.Unhealthy(b, time.Hour), world.MachineGone(b), world.Deleting(a)),
		want:  waits(a, reason.WaitingForRemainingVoters).of("node-b"),
	},
	{
		name:    "S3 an unhealthy voter that is to go as well leaves a replacement to be waited for",
		world:   edits(world.Unhealthy(b, time.Hour), world.Deleting(a, b)),
		want:    waits(a, reason.WaitingForReplacementVoter),
		refused: lines(refuses(remove, b, reason.WaitingForSecondWitness)),
	},
	{
		name: "S4 of two dead voters among five the first is removed",
		world: edits(world.Voter(d, e), world.Deleting(a, b),
			world.HostDead(a, 5*time.Minute), world.HostDead(b, 5*time.Minute)),
		want:    removes(a, reason.RemovingDeadMember),
		refused: lines(refuses(remove, b, reason.WaitingForAnotherChange).of("node-a")),
	},
	{
		name: "S4 the second of two dead voters is removed in a pass of its own",
		world: edits(world.Voter(d, e), world.Deleting(a, b),
			world.HostDead(a, 5*time.Minute), world.HostDead(b, 5*time.Minute), world.MemberGone(a)),
		want: removes(b, reason.RemovingDeadMember),
	},
	{
		name:    "S5 a learner is no replacement",
		world:   edits(world.Learner(d), behind(d, 5001), world.Deleting(a)),
		want:    waits(a, reason.WaitingForReplacementVoter),
		refused: lines(refuses(promote, d, reason.WaitingForLearnerToCatchUp)),
	},
	{
		name:    "S5 a learner in sync becomes a voter before the voter that it replaces is removed",
		world:   edits(world.Learner(d), world.Deleting(a)),
		want:    promotes(d, reason.PromotingLearner),
		refused: lines(refuses(remove, a, reason.WaitingForReplacementVoter)),
	},
	{
		name:    "S6 a voter stays while etcd-endpoints does not know its replacement",
		world:   edits(world.Voter(d), world.Deleting(b), endpoints(a, b, c)),
		want:    waits(b, reason.WaitingForEndpoints),
		message: "node-b cannot be removed until the etcd-endpoints ConfigMap lists exactly the 3 remaining voters",
	},
	{
		name: "S6 a voter stays while etcd-endpoints still names one that was removed",
		world: edits(world.Voter(d, e), world.MemberGone(a), world.NodeGone(a), world.MachineGone(a), world.Deleting(b),
			endpoints(a, b, c, e)),
		want:  waits(b, reason.WaitingForEndpoints),
		moves: c,
	},
	{
		name: "S6 of the live voters b, c and d none is removed while three are desired, whatever etcd-endpoints lists",
		world: edits(world.Voter(d), world.MemberGone(a), world.NodeGone(a), world.MachineGone(a), world.Deleting(b),
			endpoints(a, b, c)),
		want: waits(b, reason.WaitingForReplacementVoter),
	},
	{
		name:  "S8 three machines deleting at once: the first replacement joins before anybody leaves",
		world: edits(world.Deleting(a, b, c), world.Waiting(d, e, f)),
		want:  adds(d, reason.AddingLearner),
		refused: lines(
			refuses(remove, a, reason.WaitingForReplacementVoter),
			refuses(remove, b, reason.WaitingForReplacementVoter),
			refuses(remove, c, reason.WaitingForReplacementVoter),
			refuses(add, e, reason.WaitingForAnotherChange),
			refuses(add, f, reason.WaitingForAnotherChange),
		),
	},
	{
		name:    "S8 three machines deleting at once: the first replacement votes, the second waits for it",
		world:   edits(world.Deleting(a, b, c), world.Learner(d), world.Waiting(e, f)),
		want:    promotes(d, reason.PromotingLearner),
		refused: lines(refuses(add, e, reason.WaitingForOtherLearner).of("node-d")),
	},
	{
		name:  "S8 three machines deleting at once: one voter is removed for the one that came",
		world: edits(world.Deleting(a, b, c), world.Voter(d), world.Waiting(e, f)),
		want:  removes(a, reason.RemovingReplacedMember),
		moves: d,
		refused: lines(
			refuses(remove, b, reason.WaitingForAnotherChange),
			refuses(remove, c, reason.WaitingForAnotherChange),
			refuses(add, e, reason.WaitingForAnotherChange),
		),
	},
	{
		name:    "S8 three machines deleting at once: the second voter stays until the second replacement votes",
		world:   edits(world.Deleting(a, b, c), world.Voter(d), world.MemberGone(a), world.Waiting(e, f)),
		want:    adds(e, reason.AddingLearner),
		refused: lines(refuses(remove, b, reason.WaitingForReplacementVoter)),
	},
	{
		name: "S8 three machines were replaced: nothing is left to do",
		world: edits(world.Voter(d, e, f), world.MemberGone(a, b, c), world.NodeGone(a), world.NodeGone(b), world.NodeGone(c),
			world.MachineGone(a), world.MachineGone(b), world.MachineGone(c)),
		want:    waits("", reason.MembershipAsExpected),
		message: "3 of 3 voters are healthy, and no member is waiting to join or leave",
	},
	{
		name: "S9 a voter on a node whose kubelet stopped is removed although the revision never lands there",
		world: edits(world.Voter(d), world.Deleting(a), notReady(a), podNotReady(a),
			rollout(2, b, c, d), target(a, 2)),
		want:  removes(a, reason.RemovingReplacedMember),
		moves: b,
	},
	{
		name: "S10 a dead voter without machine and node is removed although the rollout waits for it",
		world: edits(world.Orphaned(a, 30*time.Second), world.Unhealthy(a, 30*time.Second), rollout(2), leftStatus(a, 2),
			target(b, 2)),
		want: removes(a, reason.RemovingOrphanVoter).without(machine),
	},
	{
		name: "S10 a dead voter whose machine is a tombstone is removed although the rollout waits for it",
		world: edits(world.Deleting(a), world.NodeGone(a), world.Unhealthy(a, 30*time.Second), rollout(2), leftStatus(a, 2),
			target(b, 2)),
		want: removes(a, reason.RemovingDeadMember),
	},
	{
		name:   "S11 a healthy voter without machine and node is never removed, and named",
		world:  edits(world.Voter(d), world.Orphaned(d, 24*time.Hour)),
		want:   waits(d, reason.HealthyOrphanVoter).without(machine),
		warned: lines(warns(d, reason.HealthyOrphanVoter)),
	},
	{
		name: "S11 a healthy orphan voter does not hide a dead one",
		world: edits(world.Voter(d, e), world.Orphaned(d, 24*time.Hour), world.Orphaned(e, time.Hour),
			world.Unhealthy(e, time.Hour)),
		want:   removes(e, reason.RemovingOrphanVoter).without(machine),
		warned: lines(warns(d, reason.HealthyOrphanVoter)),
	},
	{
		name:  "S12 a learner whose machine is deleting is removed instead of promoted",
		world: edits(world.Learner(d), world.Deleting(d)),
		want:  removes(d, reason.RemovingLearnerOfDeletingMachine),
	},
	{
		name:    "S13 of three leaving voters the dead one is removed first",
		world:   edits(world.Voter(d, e, f), world.Deleting(a, b, c), world.HostDead(b, 5*time.Minute)),
		want:    removes(b, reason.RemovingDeadMember),
		refused: lines(refuses(remove, a, reason.WaitingForRemainingVoters).of("node-b")),
	},
	{
		name:    "S13 after the dead voter the others go by name",
		world:   edits(world.Voter(d, e, f), world.Deleting(a, b, c), world.HostDead(b, 5*time.Minute), world.MemberGone(b)),
		want:    removes(a, reason.RemovingReplacedMember),
		moves:   d,
		refused: lines(refuses(remove, c, reason.WaitingForAnotherChange).of("node-a")),
	},
	{
		name:  "S13 the last of three leaving voters is removed",
		world: edits(world.Voter(d, e, f), world.Deleting(a, b, c), world.HostDead(b, 5*time.Minute), world.MemberGone(a, b)),
		want:  removes(c, reason.RemovingReplacedMember),
		moves: d,
	},
	{
		name: "S14 the voter whose zone keeps another one is removed first, although the other's deletion is older",
		world: edits(world.Voter(d), zone(a, "1"), zone(b, "2"), zone(c, "3"), zone(d, "1"),
			world.DeletingSince(a, world.Epoch.Add(time.Hour)), world.Deleting(b)),
		want:  removes(a, reason.RemovingReplacedMember),
		moves: c,
	},
	{
		name:    "S15 no voter is removed while etcd-bootstrap is a member",
		world:   edits(bootstrapMember(), world.Deleting(a)),
		want:    removesBootstrap,
		refused: lines(refuses(remove, a, reason.WaitingForBootstrapMemberToGo)),
	},
	{
		name:  "S15 no voter is removed before bootstrap is complete",
		world: edits(world.Voter(d), world.Deleting(a), bootstrap(facts.False)),
		want:  waits(a, reason.WaitingForBootstrap),
	},
	{
		name:  "S16 nothing healthy is removed while no desired number was ever observed",
		world: edits(world.Voter(d), world.Deleting(a), world.Desired(0)),
		want:  waits(a, reason.DesiredReplicasUnknown),
	},
	{
		name:  "S16 nothing dead is removed while no desired number was ever observed",
		world: edits(world.Deleting(a), world.HostDead(a, time.Hour), world.Desired(0)),
		want:  waits(a, reason.DesiredReplicasUnknown),
	},
	{
		name:  "S16 no orphan is removed while no desired number was ever observed",
		world: edits(world.Orphaned(a, time.Hour), world.Unhealthy(a, time.Hour), world.Desired(0)),
		want:  waits(a, reason.DesiredReplicasUnknown).without(machine),
	},
	{
		name:  "S16 no learner is removed while no desired number was ever observed",
		world: edits(world.Learner(d), world.Deleting(d), world.Desired(0)),
		want:  waits(d, reason.DesiredReplicasUnknown),
	},
	{
		name:  "S16 nobody is promoted while no desired number was ever observed",
		world: edits(world.Learner(d), world.Desired(0)),
		want:  waits(d, reason.DesiredReplicasUnknown),
	},
	{
		name:  "S17 a leader hands over to the first healthy voter whose machine stays",
		world: edits(world.Voter(d), world.Deleting(a, b)),
		want:  removes(a, reason.RemovingReplacedMember),
		moves: c,
	},
	{
		name:  "S17 a leader that answers its peers but not the operator is asked to hand over as well",
		world: edits(world.Deleting(a), world.HostDead(a, 5*time.Minute), leads(a)),
		want:  removes(a, reason.RemovingDeadMember),
		moves: b,
	},
	{
		name:  "S17 a voter that does not lead hands over nothing",
		world: edits(world.Voter(d), world.Deleting(b)),
		want:  removes(b, reason.RemovingReplacedMember),
	},
	{
		name:  "S17 that nobody qualifies to lead does not block the removal",
		world: edits(world.Voter(d), world.Deleting(a, b, c, d)),
		want:  removes(a, reason.RemovingReplacedMember),
	},
	{
		name:    "S19 a dead voter whose machine was force-deleted stays while its node is there",
		world:   edits(world.MachineGone(a), world.HostDead(a, time.Hour)),
		want:    waits(a, reason.NodeOfLostMemberRemains).of("node-a").without(machine),
		message: "node-a is not healthy, and is not removed while its Node node-a exists",
	},

	{
		name:  "H5 a node joins by itself where the Machine API does not work and left Machines behind",
		world: edits(world.Waiting(d), world.NoMachineAPI(), leftoverMachine()),
		want:  adds(d, reason.AddingLearner).without(machine),
	},
	{
		name:  "H7 no learner joins on a machine whose hook somebody strips",
		world: edits(world.Waiting(d), hook(d, facts.HookMissing), backOff(d)),
		want:  waitsToAdd(d, reason.WaitingForHook).of("machine-d"),
	},
	{
		name:  "H7 no learner is promoted on a machine whose hook somebody strips",
		world: edits(world.Learner(d), hook(d, facts.HookMissing), backOff(d)),
		want:  waits(d, reason.WaitingForHook).of("machine-d"),
	},
	{
		name:  "H7 no learner joins between two strips",
		world: edits(world.Waiting(d), contested(d)),
		want:  waitsToAdd(d, reason.WaitingForHook).of("machine-d"),
	},
	{
		name:  "H7 no learner is promoted between two strips",
		world: edits(world.Learner(d), contested(d)),
		want:  waits(d, reason.WaitingForHook).of("machine-d"),
	},

	{
		name:    "A1 nobody joins while a voter restarts",
		world:   edits(world.Unhealthy(b, 20*time.Second), world.Waiting(d)),
		want:    waits(b, reason.MachineNotDeleting).of("machine-b"),
		refused: lines(refuses(add, d, reason.VoterNotHealthy).of("node-b")),
	},
	{
		name:    "A2 of two nodes that wait to join the first by name does",
		world:   edits(world.Waiting(e, d)),
		want:    adds(d, reason.AddingLearner),
		refused: lines(refuses(add, e, reason.WaitingForAnotherChange).of("node-d")),
	},
	{
		name:  "A2 the second node waits until the first is no longer a learner",
		world: edits(world.Learner(d), behind(d, 5001), world.Waiting(e)),
		want:  waits(d, reason.WaitingForLearnerToCatchUp),
		refused: lines(
			refuses(add, e, reason.WaitingForOtherLearner).of("node-d"),
		),
	},
	{
		name:  "A3 a node without an etcd pod does not join",
		world: edits(world.NewNode(d)),
		want:  waitsToAdd(d, reason.WaitingForEtcdPod),
	},
	{
		name:  "A3 a node whose etcd container waits does not join",
		world: edits(world.Waiting(d), pod(d, func(p *facts.EtcdPod) { p.ContainerRunning = facts.False })),
		want:  waitsToAdd(d, reason.EtcdContainerNotRunning),
	},
	{
		name: "A3 a node on which only a sidecar runs does not join",
		world: edits(world.Waiting(d), pod(d, func(p *facts.EtcdPod) {
			p.ContainerRunning, p.Ready = facts.False, facts.True
		})),
		want: waitsToAdd(d, reason.EtcdContainerNotRunning),
	},
	{
		name:  "A3 a node whose etcd container is ready without a member does not join",
		world: edits(world.Waiting(d), pod(d, func(p *facts.EtcdPod) { p.ContainerReady = facts.True })),
		want:  waitsToAdd(d, reason.EtcdReadyWithoutMember),
	},
	{
		name:  "A4 a node without a machine does not join where the Machine API works",
		world: edits(world.Waiting(d), world.MachineGone(d)),
		want:  waitsToAdd(d, reason.NodeHasNoMachine).without(machine),
	},
	{
		name:  "A5 a node does not join before its machine has the hook",
		world: edits(world.Waiting(d), hook(d, facts.HookMissing)),
		want:  waitsToAdd(d, reason.WaitingForHook).of("machine-d"),
	},
	{
		name:  "A5 a node joins once its machine has the hook",
		world: edits(world.Waiting(d)),
		want:  adds(d, reason.AddingLearner),
	},
	{
		name:   "A7 a learner waits while the voters are one more than desired",
		world:  edits(world.Voter(d), world.Learner(e)),
		want:   waits(e, reason.EnoughVoters),
		warned: evenVoters,
	},
	{
		name:    "A8 a single voter grows by a learner",
		world:   edits(world.MemberGone(b, c), world.GuardGone(b, c)),
		want:    adds(b, reason.AddingLearner),
		refused: lines(refuses(add, c, reason.WaitingForAnotherChange)),
	},
	{
		name:    "A8 the learner of a single voter becomes the second voter",
		world:   edits(world.MemberGone(c), learner(b)),
		want:    promotes(b, reason.PromotingLearner),
		message: "learner node-b is being promoted, which makes 2 voters",
	},
	{
		name:  "A8 two voters grow by a learner",
		world: edits(world.MemberGone(c), world.GuardGone(c)),
		want:  adds(c, reason.AddingLearner),
	},
	{
		name:    "A8 the learner of two voters becomes the third voter",
		world:   edits(learner(c)),
		want:    promotes(c, reason.PromotingLearner),
		message: "learner node-c is being promoted, which makes 3 voters",
	},
	{
		name:    "A9 a removed member is not added again on a machine that is deleting",
		world:   edits(world.Voter(d), world.Deleting(a), world.MemberGone(a)),
		want:    waits("", reason.MembershipAsExpected),
		refused: lines(refuses(add, a, reason.MachineDeleting).of("machine-a")),
	},
	{
		name:    "A9 a removed member is not added again while its node drains and the hook is gone",
		world:   edits(world.Voter(d), world.Released(a), world.MemberGone(a), world.Cordoned(a)),
		want:    waits("", reason.MembershipAsExpected),
		refused: lines(refuses(add, a, reason.MachineDeleting).of("machine-a")),
	},
	{
		name:    "G8 two voters of three desired and no node to join is a wait, not the expected state",
		world:   edits(world.MemberGone(a), world.NodeGone(a), world.MachineGone(a)),
		want:    waits("", reason.WaitingForNode),
		message: "etcd has 2 of 3 voting members, and no node is ready to join",
		warned:  evenVoters,
	},
	{
		name:    "A10 a member whose address changed is not added beside itself, and waits for its certificates",
		world:   edits(moved(b), world.Unhealthy(b, time.Hour), podNotReady(b)),
		want:    waits(b, reason.MemberAddressChanged).of("node-b"),
		refused: lines(refuses(add, b, reason.MemberAddressChanged).of("node-b")),
	},
	{
		name:  "A11 no learner joins on a machine without nodeRef",
		world: edits(world.Waiting(d), noNodeRef(d)),
		want:  waitsToAdd(d, reason.MachineHasNoNode).of("machine-d"),
	},
	{
		name:  "A11 no learner joins on a machine that is excluded from draining",
		world: edits(world.Waiting(d), excluded(d)),
		want:  waitsToAdd(d, reason.MachineExcludedFromDrain).of("machine-d"),
	},
	{
		name:  "A11 no learner is promoted on a machine without nodeRef",
		world: edits(world.Learner(d), noNodeRef(d)),
		want:  waits(d, reason.MachineHasNoNode).of("machine-d"),
	},
	{
		name:  "A11 no learner is promoted on a machine that is excluded from draining",
		world: edits(world.Learner(d), excluded(d)),
		want:  waits(d, reason.MachineExcludedFromDrain).of("machine-d"),
	},
	{
		name:  "A12 a learner in sync whose host died is not promoted",
		world: edits(world.Learner(d), world.HostDead(d, 10*time.Second)),
		want:  waits(d, reason.LearnerNotHealthy),
	},
	{
		name:    "A13 a learner in sync waits until the dead voter of a deleting machine is removed",
		world:   edits(world.Deleting(a), world.HostDead(a, 10*time.Second), world.Learner(d)),
		want:    waits(a, reason.WaitingToConfirmMemberIsDead),
		refused: lines(refuses(promote, d, reason.VoterNotHealthy).of("node-a")),
	},

	{
		name:  "G11 a voter whose hook a person stripped is removed once its replacement votes",
		world: edits(world.Released(a), world.Voter(d)),
		want:  removes(a, reason.RemovingReplacedMember),
		moves: b,
	},

	{
		name:  "V2 nothing is decided while the Machines are not listed",
		world: edits(world.Voter(d), world.Deleting(a), world.Facts(func(s *facts.Snapshot) { s.MachineList = facts.Unknown })),
		want:  waits("", reason.MachinesUnknown),
	},
	{
		name:  "V2 nothing is decided while the Nodes are not listed",
		world: edits(world.Voter(d), world.Deleting(a), world.Facts(func(s *facts.Snapshot) { s.NodeList = facts.Unknown })),
		want:  waits("", reason.NodesUnknown),
	},
	{
		name: "V4 voters are replaced in the arbiter topology",
		world: edits(world.Voter(d), world.Deleting(a),
			world.Facts(func(s *facts.Snapshot) { s.Topology = facts.HighlyAvailableArbiter })),
		want:  removes(a, reason.RemovingReplacedMember),
		moves: b,
	},
	{
		name:    "V4 nodes join in the arbiter topology",
		world:   edits(world.Waiting(d), world.Facts(func(s *facts.Snapshot) { s.Topology = facts.HighlyAvailableArbiter })),
		want:    adds(d, reason.AddingLearner),
		peerURL: "https://192.0.2.13:2380",
	},
	{
		name:    "V5 the peer URL of an IPv6 node has brackets",
		world:   edits(world.Waiting(d), addresses(d, d.IPv6())),
		want:    adds(d, reason.AddingLearner),
		peerURL: "https://[fd00::13]:2380",
	},
	{
		name:    "V5 a dual-stack node joins by the address of the first family",
		world:   edits(world.Waiting(d), addresses(d, d.Address(), d.IPv6()), peerAddress(d, d.IPv6())),
		want:    adds(d, reason.AddingLearner),
		peerURL: "https://[fd00::13]:2380",
	},
	{
		name:  "V5 a dual-stack node whose member has the other family does not join twice",
		world: edits(addresses(b, b.Address(), b.IPv6()), peerAddress(b, b.IPv6())),
		want:  waits("", reason.MembershipAsExpected),
	},
}
