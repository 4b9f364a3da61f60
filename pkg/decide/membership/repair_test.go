package membership_test

import (
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// withoutData: etcd on a host has ended for a time, since the data of its member are lost, or damaged.
func withoutData(h world.Host, lasted time.Duration, damaged bool) world.Edit {
	return func(w *world.World) {
		world.Unhealthy(h, lasted)(w)
		pod := &w.Node(h).Etcd
		pod.ContainerRunning, pod.ContainerReady, pod.Ready = facts.False, facts.False, facts.False
		pod.LostData, pod.DataDamaged = w.Member(h).ID, damaged
	}
}

// mendCases are rule R17.4.
var mendCases = []testCase{
	{
		name:    "T6 a member whose data are lost is removed after a minute, to join again",
		world:   edits(withoutData(b, time.Minute, false)),
		want:    removes(b, reason.RemovingMemberWithoutData),
		message: "node-b is being removed so that it can rejoin: its data is lost or damaged; the host moves what is left to /var/lib/etcd/member-removed-archive-TIME if there is room",
	},
	{
		name:  "T6 not before",
		world: edits(withoutData(b, time.Minute+justBelow, false)),
		want:  waits(b, reason.WaitingToMendMember),
	},
	{
		name:  "T5 a member whose data are damaged is removed after five minutes",
		world: edits(withoutData(b, 5*time.Minute, true)),
		want:  removes(b, reason.RemovingMemberWithoutData),
	},
	{
		name:  "T5 not before",
		world: edits(withoutData(b, 5*time.Minute+justBelow, true)),
		want:  waits(b, reason.WaitingToMendMember),
	},
	{
		name:  "T7 of two members without data none is removed",
		world: edits(withoutData(a, time.Hour, false), withoutData(b, time.Hour, true)),
		want:  waits(a, reason.WaitingForRemainingVoters),
	},
	{
		name:  "R17.4 of five voters, two without data are repaired one after the other",
		world: edits(world.Voter(d, world.E), world.Desired(5), withoutData(a, time.Hour, false), withoutData(b, time.Hour, true)),
		want:  removes(a, reason.RemovingMemberWithoutData),
	},
	{
		name:  "R17.4 of five voters, one without data waits for another that is down for an unknown cause",
		world: edits(world.Voter(d, world.E), world.Desired(5), withoutData(a, time.Hour, false), world.Unhealthy(b, time.Hour)),
		want:  waits(a, reason.WaitingForRemainingVoters),
	},
	{
		name: "R17.4 or for one whose health is not known",
		world: edits(world.Voter(d, world.E), world.Desired(5), withoutData(a, time.Hour, false), withoutData(b, time.Hour, true),
			health(b, facts.HealthUnknown)),
		want: waits(a, reason.WaitingForRemainingVoters),
	},
	{
		name:    "T10 a restored cluster takes back the host that it knows, and removes nobody for a machine that was replaced after the backup",
		world:   edits(world.MemberGone(b, c), world.GuardGone(b, c), notReady(c), world.Waiting(d), world.MachineGone(d)),
		want:    adds(b, reason.AddingLearner),
		refused: lines(refuses(add, c, reason.NodeNotReady), refuses(add, d, reason.NodeHasNoMachine).without(machine)),
	},
	{
		name:  "R17.4 a learner beside it is needed for nothing",
		world: edits(world.Learner(d), world.Unhealthy(d, time.Second), withoutData(b, time.Minute, false)),
		want:  removes(b, reason.RemovingMemberWithoutData),
	},
	{
		name:  "R17.4 the only member is never removed",
		world: edits(singleReplica(), world.MemberGone(b, c), withoutData(a, time.Hour, false)),
		want:  waits(a, reason.NoHealthyQuorum),
	},
	{
		name:  "R17.4 a kubelet that is silent may tell what was so long ago",
		world: edits(withoutData(b, time.Hour, false), notReady(b)),
		want:  waits(b, reason.MachineNotDeleting),
	},
	{
		name:  "R17.4 what is said of the member before this one does not count",
		world: edits(withoutData(b, time.Hour, false), pod(b, func(p *facts.EtcdPod) { p.LostData++ })),
		want:  waits(b, reason.MachineNotDeleting),
	},
	{
		name:  "R17.4 a member stays while it is not known whether it answers",
		world: edits(withoutData(b, time.Hour, false), health(b, facts.HealthUnknown)),
		want:  waits(b, reason.MemberHealthUnknown),
	},
	{
		name:  "R17.4 a member that answers has data again",
		world: edits(withoutData(b, time.Hour, false), health(b, facts.Healthy)),
		want:  waits("", reason.MembershipAsExpected),
	},
	{
		name:  "R17.4 a member whose machine is deleting is replaced instead",
		world: edits(withoutData(b, time.Minute, false), world.Deleting(b)),
		want:  waits(b, reason.WaitingToConfirmMemberIsDead),
	},
	{
		name: "R5.1 a node gets its next member when the guard of the last one is gone",
		world: edits(world.Waiting(d), world.Facts(func(s *facts.Snapshot) {
			s.Guards = append(s.Guards, facts.Guard{Node: d.Node(), Phase: facts.PodRunning})
		})),
		want: waitsToAdd(d, reason.WaitingForFormerGuard),
	},
	{
		name:  "R5.1 a node gets no member while it is not known which guards there are",
		world: edits(world.Waiting(d), world.Facts(func(s *facts.Snapshot) { s.GuardList = facts.Unknown })),
		want:  waitsToAdd(d, reason.WaitingForFormerGuard),
	},
	{
		name: "R5.1 a guard that is being deleted does not come back",
		world: edits(world.Waiting(d), world.Facts(func(s *facts.Snapshot) {
			s.Guards = append(s.Guards, facts.Guard{Node: d.Node(), Phase: facts.PodRunning, Deleting: true})
		})),
		want: adds(d, reason.AddingLearner),
	},
}
