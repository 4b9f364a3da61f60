package membership_test

import (
	"net/netip"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

const justBelow = -time.Nanosecond

// deadCases are the numbers and the witnesses of rule R6.1.
var deadCases = []testCase{
	{
		name:    "R6.1 just below 30 s a voter whose node is gone stays",
		world:   edits(world.Deleting(a), world.NodeGone(a), world.Unhealthy(a, 30*time.Second+justBelow)),
		want:    waits(a, reason.WaitingToConfirmMemberIsDead),
		message: "node-a does not answer, and counts as dead once it has been down for 30 seconds",
	},
	{
		name:  "R6.1 after 30 s a voter whose node is gone is dead",
		world: edits(world.Deleting(a), world.NodeGone(a), world.Unhealthy(a, 30*time.Second)),
		want:  removes(a, reason.RemovingDeadMember),
	},
	{
		name:    "R6.1 just below 30 s a voter whose machine failed stays",
		world:   edits(world.Deleting(a), failed(a), world.HostDead(a, 30*time.Second+justBelow)),
		want:    waits(a, reason.WaitingToConfirmMemberIsDead),
		message: "node-a does not answer, and counts as dead once it has been down for 30 seconds",
	},
	{
		name:  "R6.1 after 30 s a voter whose machine failed is dead",
		world: edits(world.Deleting(a), failed(a), world.HostDead(a, 30*time.Second)),
		want:  removes(a, reason.RemovingDeadMember),
	},
	{
		name:    "R6.1 just below 30 s a voter stays even if the desired number of healthy voters remains",
		world:   edits(world.Voter(d), world.Deleting(a), world.HostDead(a, 30*time.Second+justBelow)),
		want:    waits(a, reason.WaitingToConfirmMemberIsDead),
		message: "node-a does not answer, and counts as dead once it has been down for 30 seconds",
	},
	{
		name:  "R6.1 after 30 s a voter is dead if the desired number of healthy voters remains",
		world: edits(world.Voter(d), world.Deleting(a), world.HostDead(a, 30*time.Second)),
		want:  removes(a, reason.RemovingDeadMember),
	},
	{
		name: "R6.1 one healthy voter fewer than desired and it takes 5 minutes again",
		world: edits(world.Voter(d), world.Deleting(a), world.HostDead(a, 5*time.Minute+justBelow),
			world.Unhealthy(b, time.Second), world.Voter(e), world.Desired(4)),
		want:    waits(a, reason.WaitingToConfirmMemberIsDead),
		message: "node-a does not answer, and counts as dead once it has been down for 300 seconds",
	},
	{
		name:    "R6.1 a learner is none of the healthy voters that shorten the time",
		world:   edits(world.Learner(d), world.Deleting(a), world.HostDead(a, 30*time.Second)),
		want:    waits(a, reason.WaitingToConfirmMemberIsDead),
		message: "node-a does not answer, and counts as dead once it has been down for 60 seconds",
	},
	{
		name:    "R6.1 just below 10 minutes a voter on a cordoned node stays",
		world:   edits(world.Deleting(a), world.Cordoned(a), world.HostDead(a, 10*time.Minute+justBelow)),
		want:    waits(a, reason.WaitingToConfirmMemberIsDead),
		message: "node-a does not answer, and counts as dead once it has been down for 600 seconds",
	},
	{
		name:  "R6.1 after 10 minutes a voter on a cordoned node is dead",
		world: edits(world.Deleting(a), world.Cordoned(a), world.HostDead(a, 10*time.Minute)),
		want:  removes(a, reason.RemovingDeadMember),
	},
	{
		name:  "R6.1 on a cordoned node 30 s are enough if the desired number of healthy voters remains",
		world: edits(world.Voter(d), world.Deleting(a), world.Cordoned(a), world.HostDead(a, 30*time.Second)),
		want:  removes(a, reason.RemovingDeadMember),
	},
	{
		name:  "R6.1 on a cordoned node 30 s are enough if the machine failed",
		world: edits(world.Deleting(a), failed(a), world.Cordoned(a), world.HostDead(a, 30*time.Second)),
		want:  removes(a, reason.RemovingDeadMember),
	},
	{
		name:    "R6.1 just below 5 minutes any other voter stays",
		world:   edits(world.Deleting(a), world.HostDead(a, 5*time.Minute+justBelow)),
		want:    waits(a, reason.WaitingToConfirmMemberIsDead),
		message: "node-a does not answer, and counts as dead once it has been down for 300 seconds",
	},
	{
		name:  "R6.1 after 5 minutes any other voter is dead",
		world: edits(world.Deleting(a), world.HostDead(a, 5*time.Minute)),
		want:  removes(a, reason.RemovingDeadMember),
	},
	{
		name:    "R6.1 just below 5 minutes a voter that takes a revision stays",
		world:   edits(world.Deleting(a), world.HostDead(a, 5*time.Minute+justBelow), rollout(2), target(a, 2)),
		want:    waits(a, reason.WaitingToConfirmMemberIsDead),
		message: "node-a does not answer, and counts as dead once it has been down for 300 seconds",
	},
	{
		name:  "R6.1 after 5 minutes a voter that takes a revision is dead",
		world: edits(world.Deleting(a), world.HostDead(a, 5*time.Minute), rollout(2), target(a, 2)),
		want:  removes(a, reason.RemovingDeadMember),
	},
	{
		name:  "R6.1 a dead voter is removed although the hook of its machine was stripped",
		world: edits(world.Released(a), world.HostDead(a, 5*time.Minute)),
		want:  removes(a, reason.RemovingDeadMember),
	},
	{
		name:  "R6.1 a dead voter stays while its machine is not deleting",
		world: edits(world.HostDead(a, 24*time.Hour)),
		want:  waits(a, reason.MachineNotDeleting).of("machine-a"),
	},
	{
		name:    "R6.1 a dead voter stays while the voters have no quorum",
		world:   edits(world.Voter(d), world.Deleting(a), world.HostDead(a, time.Hour), world.Unhealthy(b, time.Hour)),
		want:    waits(a, reason.NoHealthyQuorum),
		message: "node-a cannot be removed without quorum: 2 voters are healthy, and 3 are needed",
	},
	{
		name:  "R6.1 a dead voter is removed with the last healthy quorum",
		world: edits(world.Voter(d, e), world.Deleting(a), world.HostDead(a, time.Hour), world.Unhealthy(b, time.Hour)),
		want:  removes(a, reason.RemovingDeadMember),
	},
	{
		name:    "R6.1 a learner is not counted for the quorum without which a dead voter stays",
		world:   edits(world.Learner(d), world.Deleting(a), world.HostDead(a, time.Hour), world.Unhealthy(b, time.Hour)),
		want:    waits(a, reason.NoHealthyQuorum),
		message: "node-a cannot be removed without quorum: 1 voters are healthy, and 2 are needed",
	},

	{
		name:  "R6.1 the node alone, NotReady, is a second witness",
		world: edits(world.Deleting(a), world.Unhealthy(a, 5*time.Minute), notReady(a)),
		want:  removes(a, reason.RemovingDeadMember),
	},
	{
		name: "R6.1 the etcd container alone, not running, is a second witness",
		world: edits(world.Deleting(a), world.Unhealthy(a, 5*time.Minute),
			pod(a, func(p *facts.EtcdPod) { p.ContainerRunning = facts.False })),
		want: removes(a, reason.RemovingDeadMember),
	},
	{
		name: "R6.1 the etcd container alone, not ready, is a second witness",
		world: edits(world.Deleting(a), world.Unhealthy(a, 5*time.Minute),
			pod(a, func(p *facts.EtcdPod) { p.ContainerReady = facts.False })),
		want: removes(a, reason.RemovingDeadMember),
	},
	{
		name: "R6.1 a pod that is not ready for a helper's sake is no second witness",
		world: edits(world.Deleting(a), world.Unhealthy(a, 5*time.Minute),
			pod(a, func(p *facts.EtcdPod) { p.Ready = facts.False })),
		want: waits(a, reason.WaitingForSecondWitness).of("node-a"),
	},
	{
		name: "R6.1 the endpoint alone, which says itself that it cannot serve, is a second witness",
		world: edits(world.Deleting(a), world.Unhealthy(a, 5*time.Minute),
			world.Member(a, func(m *facts.Member) { m.CannotServe = facts.True })),
		want: removes(a, reason.RemovingDeadMember),
	},
	{
		name: "R6.1 the etcd pod alone, which a live read does not find, is a second witness",
		world: edits(world.Deleting(a), world.Unhealthy(a, 5*time.Minute),
			pod(a, func(p *facts.EtcdPod) { p.Present = facts.False })),
		want: removes(a, reason.RemovingDeadMember),
	},
	{
		name: "R6.1 nothing unknown is a second witness",
		world: edits(world.Deleting(a), world.Unhealthy(a, time.Hour),
			world.Member(a, func(m *facts.Member) { m.CannotServe = facts.Unknown }),
			world.Node(a, func(n *facts.Node) { n.Ready, n.Etcd = facts.Unknown, facts.EtcdPod{} })),
		want: waits(a, reason.WaitingForSecondWitness),
	},
	{
		name: "R6.1 a node that could not be read is neither gone nor NotReady",
		world: edits(world.Deleting(a), world.Unhealthy(a, time.Hour),
			world.Node(a, func(n *facts.Node) { *n = facts.Node{Name: n.Name} })),
		want: waits(a, reason.WaitingForSecondWitness),
	},
	{
		name:  "R6.1 a healthy voter is not dead, whatever the witnesses say",
		world: edits(world.Deleting(a), failed(a), notReady(a), podNotReady(a)),
		want:  waits(a, reason.WaitingForReplacementVoter),
	},
	{
		name:   "R10.1 a voter that answers with alarm CORRUPT is not known to be dead",
		world:  edits(world.Deleting(a), corrupt(a)),
		want:   waits(a, reason.MemberCorrupt),
		warned: lines(warns(a, reason.MemberCorrupt)),
	},
}

// replacedCases are the conditions of rules R6.2 and R6.3, each alone, and what rule R6.8 leaves out of them.
var replacedCases = []testCase{
	{
		name:  "R6.2 a voter whose replacement votes is removed",
		world: edits(world.Voter(d), world.Deleting(b)),
		want:  removes(b, reason.RemovingReplacedMember),
	},
	{
		name:  "R6.2 a voter is removed although somebody gave its hook another owner",
		world: edits(world.Voter(d), world.Deleting(b), hook(b, facts.HookWrongOwner)),
		want:  removes(b, reason.RemovingReplacedMember),
	},
	{
		name:    "R6.3 a voter stays while exactly the desired number of voters is there",
		world:   edits(world.Voter(d), world.Deleting(b), world.Desired(4)),
		want:    waits(b, reason.WaitingForReplacementVoter),
		message: "removing node-b would leave 3 of 4 desired voters",
	},
	{
		name:    "R6.3 learners do not count as voters that remain",
		world:   edits(world.Learner(d), behind(d, 5001), world.Deleting(b)),
		want:    waits(b, reason.WaitingForReplacementVoter),
		message: "removing node-b would leave 2 of 3 desired voters",
	},
	{
		name:  "R6.2 a voter stays while the health of one that remains is unknown",
		world: edits(world.Voter(d), world.Deleting(b), health(c, facts.HealthUnknown)),
		want:  waits(b, reason.WaitingForRemainingVoters).of("node-c"),
	},
	{
		name:   "R6.2 a voter stays while one that remains has alarm CORRUPT",
		world:  edits(world.Voter(d), world.Deleting(b), corrupt(c)),
		want:   waits(b, reason.WaitingForRemainingVoters).of("node-c"),
		warned: lines(warns(c, reason.MemberCorrupt)),
	},
	{
		name: "R6.2 a voter stays while it is unknown whether one that remains has alarm CORRUPT",
		world: edits(world.Voter(d), world.Deleting(b),
			world.Member(c, func(m *facts.Member) { m.Corrupt = facts.Unknown })),
		want: waits(b, reason.WaitingForRemainingVoters).of("node-c"),
	},
	{
		name:   "R6.2 alarm NOSPACE of a voter that remains is a warning and does not hold back",
		world:  edits(world.Voter(d), world.Deleting(b), noSpace(c)),
		want:   removes(b, reason.RemovingReplacedMember),
		warned: lines(warns(c, reason.MemberOutOfSpace)),
	},
	{
		name:    "R6.2 a voter stays while one that remains has not started",
		world:   edits(world.Voter(d), world.Deleting(b), unstarted(c)),
		want:    waits(c, reason.MachineNotDeleting).named("NAME-PENDING-192.0.2.12").of("machine-c"),
		refused: lines(refuses(remove, b, reason.WaitingForRemainingVoters).of("NAME-PENDING-192.0.2.12")),
	},
	{
		name:  "R6.2 a voter stays while the latest revision is unknown",
		world: edits(world.Voter(d), world.Deleting(b), world.Facts(func(s *facts.Snapshot) { s.LatestRevision = 0 })),
		want:  waits(b, reason.RevisionUnknown),
	},
	{
		name:  "R6.2 a voter stays while another voter's node takes a revision",
		world: edits(world.Voter(d), world.Deleting(b), rollout(2), target(c, 2)),
		want:  waits(b, reason.WaitingForInstall).of("node-c"),
	},
	{
		name:  "R6.2 a voter stays while its own node takes a revision",
		world: edits(world.Voter(d), world.Deleting(b), rollout(2), target(b, 2)),
		want:  waits(b, reason.WaitingForInstall).of("node-b"),
	},
	{
		name:  "R6.2 a voter stays while an installer pod is on another voter's node, whoever asked for it",
		world: edits(world.Voter(d), world.Deleting(b), installing(c, facts.True)),
		want:  waits(b, reason.WaitingForInstall).of("node-c"),
	},
	{
		name:  "R6.2 a voter stays while another voter's node has lost its etcd pod",
		world: edits(world.Voter(d), world.Deleting(b), pod(c, func(p *facts.EtcdPod) { p.Present = facts.False })),
		want:  waits(b, reason.WaitingForInstall).of("node-c"),
	},
	{
		name:  "R6.2 a voter stays while a pod restarts whose install was taken back too late",
		world: edits(world.Voter(d), world.Deleting(b), pod(c, func(p *facts.EtcdPod) { p.Revision, p.Ready = 2, facts.Unknown })),
		want:  waits(b, reason.WaitingForInstall).of("node-c"),
	},
	{
		name: "R6.2 a voter stays while the node of one that remains is not known",
		world: edits(world.Voter(d), world.Deleting(b),
			world.Node(c, func(n *facts.Node) { *n = facts.Node{Name: n.Name} })),
		want: waits(b, reason.VoterNodeUnknown).of("node-c"),
	},
	{
		name:  "R6.2 nodes that merely wait for the latest revision do not hold a voter back",
		world: edits(world.Voter(d), world.Deleting(b), rollout(2)),
		want:  removes(b, reason.RemovingReplacedMember),
	},
	{
		name:  "R6.2 an install on a node without a voter does not hold a voter back",
		world: edits(world.Voter(d), world.Deleting(b), world.Waiting(e), rollout(2), target(e, 2), podNotReady(e)),
		want:  removes(b, reason.RemovingReplacedMember),
	},
	{
		name:  "R6.8 an install on a NotReady node whose machine is deleting does not hold another voter back",
		world: edits(world.Voter(d, e), world.Deleting(a, b), notReady(b), podNotReady(b), rollout(2), target(b, 2)),
		want:  removes(a, reason.RemovingReplacedMember),
		moves: c,
	},
	{
		name:  "R6.8 a voter is removed although its node is gone, when its machine is deleting",
		world: edits(world.Voter(d), world.Deleting(b), world.NodeGone(b), leftStatus(b, 2)),
		want:  removes(b, reason.RemovingReplacedMember),
	},
	{
		name:  "R6.8 an install on a NotReady node whose machine stays holds back",
		world: edits(world.Voter(d), world.Deleting(b), notReady(c), podNotReady(c), rollout(2), target(c, 2)),
		want:  waits(b, reason.WaitingForInstall).of("node-c"),
	},
	{
		name: "R6.8 a node whose readiness is unknown holds back although its machine is deleting",
		world: edits(world.Voter(d), world.Deleting(b), podNotReady(b), rollout(2), target(b, 2),
			world.Node(b, func(n *facts.Node) { n.Ready = facts.Unknown })),
		want: waits(b, reason.WaitingForInstall).of("node-b"),
	},

	{
		name:  "R6.2 a voter stays while etcd-endpoints could not be read",
		world: edits(world.Voter(d), world.Deleting(b), world.Facts(func(s *facts.Snapshot) { s.EndpointsKnown = facts.Unknown })),
		want:  waits(b, reason.WaitingForEndpoints),
	},
	{
		name:  "R6.2 a voter stays while etcd-endpoints holds something that is no address",
		world: edits(world.Voter(d), world.Deleting(b), world.Facts(func(s *facts.Snapshot) { s.EndpointsKnown = facts.False })),
		want:  waits(b, reason.WaitingForEndpoints),
	},
	{
		name:  "R6.2 a voter stays while etcd-endpoints names one too many",
		world: edits(world.Voter(d), world.Deleting(b), endpoints(a, b, c, d, e)),
		want:  waits(b, reason.WaitingForEndpoints),
	},
	{
		name:  "R6.2 a voter is removed when etcd-endpoints names exactly those that remain",
		world: edits(world.Voter(d), world.Deleting(b), endpoints(a, c, d)),
		want:  removes(b, reason.RemovingReplacedMember),
	},
	{
		name:  "R6.2 a voter stays while etcd-endpoints lacks one of those that remain",
		world: edits(world.Voter(d), world.Deleting(b), endpoints(b, c, d)),
		want:  waits(b, reason.WaitingForEndpoints),
	},
	{
		name:  "R6.2 etcd-endpoints names the first peer URL of a voter that has two",
		world: edits(world.Voter(d), world.Deleting(b), secondPeerURL(c)),
		want:  removes(b, reason.RemovingReplacedMember),
	},
	{
		name: "R6.2 etcd-endpoints does not name the second peer URL of a voter",
		world: edits(world.Voter(d), world.Deleting(b), secondPeerURL(c),
			world.Facts(func(s *facts.Snapshot) { s.Endpoints[2] = c.IPv6() })),
		want: waits(b, reason.WaitingForEndpoints),
	},

	{
		name:  "R6.2 a cluster without a kube-apiserver resource has no such gate",
		world: edits(world.Voter(d), world.Deleting(b), apiServers(facts.False), noAPIServerNodes()),
		want:  removes(b, reason.RemovingReplacedMember),
	},
	{
		name:  "R6.2 a voter stays while it is unknown whether there is a kube-apiserver resource",
		world: edits(world.Voter(d), world.Deleting(b), apiServers(facts.Unknown), noAPIServerNodes()),
		want:  waits(b, reason.APIServersUnknown),
	},
	{
		name: "R6.2 a voter stays while the endpoints of one API server are unknown",
		world: edits(world.Voter(d), world.Deleting(b),
			world.APIServer(c, func(s *facts.APIServerNode) { s.EtcdServersKnown = facts.Unknown })),
		want: waits(b, reason.WaitingForAPIServer).of("node-c"),
	},
	{
		name:    "R6.2 a voter stays while one API server knows only one of those that would remain",
		world:   edits(world.Voter(d), world.Deleting(b), knows(c, b, c)),
		want:    waits(b, reason.WaitingForAPIServer).of("node-c"),
		message: "node-b cannot be removed until the API server on node-c uses 2 of the remaining voters (it uses 1)",
	},
	{
		name:  "R6.2 of several API servers that know too few the first by name is told",
		world: edits(world.Voter(d), world.Deleting(b), knows(d, d), knows(a, a), knows(c)),
		want:  waits(b, reason.WaitingForAPIServer).of("node-a"),
	},
	{
		name:    "R6.2 a voter stays while one API server knows only localhost",
		world:   edits(world.Voter(d), world.Deleting(b), knows(c)),
		want:    waits(b, reason.WaitingForAPIServer).of("node-c"),
		message: "node-b cannot be removed until the API server on node-c uses 2 of the remaining voters (it uses 0)",
	},
	{
		name:  "R6.2 an endpoint that an API server names twice counts once",
		world: edits(world.Voter(d), world.Deleting(b), knows(c, c, c)),
		want:  waits(b, reason.WaitingForAPIServer).of("node-c"),
	},
	{
		name:  "R6.2 two of the voters that would remain are enough for every API server",
		world: edits(world.Voter(d), world.Deleting(b), knows(a, a, c), knows(b, c, d), knows(c, a, d), knows(d, a, b, c)),
		want:  removes(b, reason.RemovingReplacedMember),
	},
	{
		name:  "R6.2 the API server on a NotReady node is not asked",
		world: edits(world.Voter(d), world.Deleting(b), world.Waiting(e), notReady(e), knows(e)),
		want:  removes(b, reason.RemovingReplacedMember),
	},
	{
		name:  "R6.2 an API server on a deleting machine that loses nothing is not waited for",
		world: edits(world.Voter(d), world.Deleting(b), knows(b)),
		want:  removes(b, reason.RemovingReplacedMember),
	},
	{
		name: "R6.2 the API server on a node of unknown readiness is asked",
		world: edits(world.Voter(d), world.Deleting(b), world.Waiting(e), knows(e),
			world.Node(e, func(n *facts.Node) { n.Ready = facts.Unknown })),
		want: waits(b, reason.WaitingForAPIServer).of("node-e"),
	},
	{
		name: "R6.2 the API server on a node that was not read is asked",
		world: edits(world.Voter(d), world.Deleting(b), world.Facts(func(s *facts.Snapshot) {
			s.APIServerNodes = append(s.APIServerNodes, facts.APIServerNode{Node: "node-e", EtcdServersKnown: facts.True})
		})),
		want: waits(b, reason.WaitingForAPIServer).of("node-e"),
	},
	{
		name:  "R6.2 the API server on a node without a machine is asked",
		world: edits(world.Voter(d), world.Deleting(b), world.Waiting(e), world.MachineGone(e), knows(e)),
		want:  waits(b, reason.WaitingForAPIServer).of("node-e"),
	},
	{
		name:  "R6.2 where one voter would remain an API server must know that one",
		world: edits(world.MemberGone(c), world.Deleting(b), world.Desired(1)),
		want:  removes(b, reason.RemovingReplacedMember),
	},
	{
		name:  "R6.2 where one voter would remain an API server that does not know it holds back",
		world: edits(world.MemberGone(c), world.Deleting(b), world.Desired(1), knows(c), world.Cordoned(c)),
		want:  waits(b, reason.WaitingForAPIServer).of("node-c"),
	},
}

// orphanCases are rules R6.4, R6.5 and R6.10.
var orphanCases = []testCase{
	{
		name:    "R6.4 just below 30 s an unhealthy orphan voter stays",
		world:   edits(world.Orphaned(a, time.Hour), world.Unhealthy(a, 30*time.Second+justBelow)),
		want:    waits(a, reason.WaitingToConfirmMemberIsDead).without(machine),
		message: "node-a does not answer, and counts as dead once it has been down for 30 seconds",
	},
	{
		name:  "R6.4 after 30 s an unhealthy orphan voter is removed",
		world: edits(world.Orphaned(a, time.Hour), world.Unhealthy(a, 30*time.Second)),
		want:  removes(a, reason.RemovingOrphanVoter).without(machine),
	},
	{
		name: "R6.4 an orphan voter stays while it is not known that no node has its address",
		world: edits(world.Orphaned(a, time.Hour), world.Unhealthy(a, time.Hour),
			world.Member(a, func(m *facts.Member) { m.AddressClaimed, m.UnclaimedFor = facts.Unknown, 0 })),
		want: waits(a, reason.AbsenceNotConfirmed).without(machine),
	},
	{
		name: "R6.4 an orphan voter stays while a node without a role has its address",
		world: edits(world.Orphaned(a, time.Hour), world.Unhealthy(a, time.Hour),
			world.Member(a, func(m *facts.Member) { m.AddressClaimed, m.UnclaimedFor = facts.True, 0 })),
		want: waits(a, reason.AbsenceNotConfirmed).without(machine),
	},
	{
		name:    "R6.4 an orphan voter stays while the voters have no quorum",
		world:   edits(world.Orphaned(a, time.Hour), world.Unhealthy(a, time.Hour), world.Unhealthy(b, time.Hour)),
		want:    waits(a, reason.NoHealthyQuorum).without(machine),
		message: "node-a cannot be removed without quorum: 1 voters are healthy, and 2 are needed",
	},
	{
		name: "R6.4 a voter whose address a node of the list has is no orphan, whatever else was told",
		world: edits(world.MachineGone(a), world.HostDead(a, time.Hour),
			world.Member(a, func(m *facts.Member) { m.AddressClaimed, m.UnclaimedFor = facts.False, time.Hour })),
		want: waits(a, reason.NodeOfLostMemberRemains).of("node-a").without(machine),
	},
	{
		name:   "R6.4 a healthy orphan voter, which has no node for a revision, does not hold back another removal",
		world:  edits(world.Voter(d, e), world.Orphaned(e, time.Hour), world.Deleting(b), rollout(2)),
		want:   removes(b, reason.RemovingReplacedMember),
		warned: lines(warns(e, reason.HealthyOrphanVoter)),
	},
	{
		name:  "R6.4 an orphan voter of unknown health stays",
		world: edits(world.Orphaned(a, time.Hour), health(a, facts.HealthUnknown)),
		want:  waits(a, reason.MemberHealthUnknown).without(machine),
	},
	{
		name:  "R6.4 a voter that never started and has neither machine nor node is not healthy, so it is removed when its probe fails",
		world: edits(world.Orphaned(a, time.Hour), world.Unhealthy(a, time.Hour), unstarted(a)),
		want:  removes(a, reason.RemovingOrphanVoter).without(machine, node).named("NAME-PENDING-192.0.2.10"),
	},
	{
		name:    "R6.5 just below 2 minutes an orphan learner stays",
		world:   edits(world.Learner(d), world.Orphaned(d, 2*time.Minute+justBelow)),
		want:    waits(d, reason.WaitingToConfirmOrphan).without(machine),
		message: "node-d has no Node, and is removed once that has lasted 120 seconds",
	},
	{
		name:  "R6.5 after 2 minutes an orphan learner is removed, healthy or not",
		world: edits(world.Learner(d), world.Orphaned(d, 2*time.Minute)),
		want:  removes(d, reason.RemovingOrphanLearner).without(machine),
	},
	{
		name:  "R6.5 an orphan learner that never started is removed as well",
		world: edits(world.Learner(d), world.Orphaned(d, 2*time.Minute), unstarted(d)),
		want:  removes(d, reason.RemovingOrphanLearner).without(machine, node).named("NAME-PENDING-192.0.2.13"),
	},
	{
		name: "R6.5 an orphan learner stays while a node has its address",
		world: edits(world.Learner(d), world.Orphaned(d, time.Hour),
			world.Member(d, func(m *facts.Member) { m.AddressClaimed, m.UnclaimedFor = facts.True, 0 })),
		want: waits(d, reason.NodeHasNoMachine).without(machine),
	},
	{
		name: "R6.5 an orphan learner stays while it is not known whether a node has its address",
		world: edits(world.Learner(d), world.Orphaned(d, time.Hour),
			world.Member(d, func(m *facts.Member) { m.AddressClaimed, m.UnclaimedFor = facts.Unknown, 0 })),
		want: waits(d, reason.NodeHasNoMachine).without(machine),
	},
	{
		name:    "R6.5 an orphan learner stays while the voters have no quorum",
		world:   edits(world.Learner(d), world.Orphaned(d, time.Hour), world.Unhealthy(a, time.Hour), world.Unhealthy(b, time.Hour)),
		want:    waits(a, reason.MachineNotDeleting),
		refused: lines(refuses(remove, d, reason.NoHealthyQuorum).without(machine)),
	},
	{
		name:  "R6.5 the learner of a deleting machine is removed at once although it never started",
		world: edits(world.Learner(d), world.Deleting(d), unstarted(d)),
		want:  removes(d, reason.RemovingLearnerOfDeletingMachine).named("NAME-PENDING-192.0.2.13"),
	},
	{
		name:    "R6.5 the learner of a deleting machine is removed although another voter is not healthy",
		world:   edits(world.Learner(d), world.Deleting(d), world.Unhealthy(c, time.Hour)),
		want:    removes(d, reason.RemovingLearnerOfDeletingMachine),
		refused: lines(refuses(remove, c, reason.MachineNotDeleting)),
	},
	{
		name:  "R6.5 the learner of a deleting machine is removed although its hook was stripped",
		world: edits(world.Learner(d), world.Released(d)),
		want:  removes(d, reason.RemovingLearnerOfDeletingMachine),
	},
	{
		name:    "R6.5 the learner of a deleting machine stays while the voters have no quorum",
		world:   edits(world.Learner(d), world.Deleting(d), world.Unhealthy(a, time.Hour), world.Unhealthy(b, time.Hour)),
		want:    waits(a, reason.MachineNotDeleting),
		refused: lines(refuses(remove, d, reason.NoHealthyQuorum)),
	},
	{
		name:  "R6.10 a healthy voter whose machine was force-deleted stays without complaint about its node",
		world: edits(world.MachineGone(a)),
		want:  waits("", reason.MembershipAsExpected),
	},
	{
		name: "R6.10 a dead voter known by name to a node with another address stays",
		world: edits(world.MachineGone(a), addresses(a, netip.MustParseAddr("192.0.2.99")), world.HostDead(a, time.Hour),
			world.Member(a, func(m *facts.Member) { m.AddressClaimed, m.UnclaimedFor = facts.False, time.Hour })),
		want: waits(a, reason.NodeOfLostMemberRemains).of("node-a").without(machine),
	},
	{
		name:    "R2.3 without a functional Machine API an unhealthy voter stays until it had no node for 10 minutes",
		world:   edits(world.Orphaned(a, 10*time.Minute+justBelow), world.Unhealthy(a, time.Hour), world.NoMachineAPI()),
		want:    waits(a, reason.WaitingToConfirmOrphan).without(machine),
		message: "node-a has no Node, and is removed once that has lasted 600 seconds",
	},
	{
		name:  "R2.3 without a functional Machine API an unhealthy voter is removed after 10 minutes without a node",
		world: edits(world.Orphaned(a, 10*time.Minute), world.Unhealthy(a, time.Hour), world.NoMachineAPI()),
		want:  removes(a, reason.RemovingOrphanVoter).without(machine),
	},
	{
		name:    "R2.3 without a functional Machine API a voter without a node stays until it is unhealthy for 30 s",
		world:   edits(world.Orphaned(a, time.Hour), world.Unhealthy(a, 30*time.Second+justBelow), world.NoMachineAPI()),
		want:    waits(a, reason.WaitingToConfirmMemberIsDead).without(machine),
		message: "node-a does not answer, and counts as dead once it has been down for 30 seconds",
	},
	{
		name:    "R2.3 without a functional Machine API an orphan learner stays for 10 minutes",
		world:   edits(world.Learner(d), world.Orphaned(d, 10*time.Minute+justBelow), world.NoMachineAPI()),
		want:    waits(d, reason.WaitingToConfirmOrphan).without(machine),
		message: "node-d has no Node, and is removed once that has lasted 600 seconds",
	},
	{
		name:  "R2.3 without a functional Machine API an orphan learner is removed after 10 minutes",
		world: edits(world.Learner(d), world.Orphaned(d, 10*time.Minute), world.NoMachineAPI()),
		want:  removes(d, reason.RemovingOrphanLearner).without(machine),
	},
	{
		name: "R2.3 without a functional Machine API no voter is removed through a machine",
		world: edits(world.Voter(d), world.Deleting(a), world.HostDead(a, time.Hour),
			world.Facts(func(s *facts.Snapshot) { s.MachineAPI = facts.False })),
		want: waits(a, reason.NodeOfLostMemberRemains).without(machine),
	},
	{
		name: "R2.3 without a functional Machine API no healthy voter is removed through a machine",
		world: edits(world.Voter(d), world.Deleting(a),
			world.Facts(func(s *facts.Snapshot) { s.MachineAPI = facts.False })),
		want:   waits("", reason.MembershipAsExpected),
		warned: evenVoters,
	},
}

// bootstrapCases are rule R6.9, for every kind of removal.
var bootstrapCases = []testCase{
	{
		name:  "R6.9 a dead voter stays before bootstrap is complete",
		world: edits(world.Deleting(a), world.HostDead(a, time.Hour), bootstrap(facts.False)),
		want:  waits(a, reason.WaitingForBootstrap),
	},
	{
		name:  "R6.9 an orphan voter stays before bootstrap is complete",
		world: edits(world.Orphaned(a, time.Hour), world.Unhealthy(a, time.Hour), bootstrap(facts.False)),
		want:  waits(a, reason.WaitingForBootstrap).without(machine),
	},
	{
		name:  "R6.9 the learner of a deleting machine stays before bootstrap is complete",
		world: edits(world.Learner(d), world.Deleting(d), bootstrap(facts.False)),
		want:  waits(d, reason.WaitingForBootstrap),
	},
	{
		name:  "R6.9 an orphan learner stays before bootstrap is complete",
		world: edits(world.Learner(d), world.Orphaned(d, time.Hour), bootstrap(facts.False)),
		want:  waits(d, reason.WaitingForBootstrap).without(machine),
	},
	{
		name:  "R6.9 nothing is removed while it is unknown whether bootstrap is complete",
		world: edits(world.Voter(d), world.Deleting(a), bootstrap(facts.Unknown)),
		want:  waits(a, reason.WaitingForBootstrap),
	},
	{
		name:    "R6.9 a dead voter stays while etcd-bootstrap is a member",
		world:   edits(bootstrapMember(), world.Deleting(a), world.HostDead(a, time.Hour)),
		want:    keepsBootstrap(reason.WaitingForVotersOnNodes),
		refused: lines(refuses(remove, a, reason.WaitingForBootstrapMemberToGo)),
	},
	{
		name:  "R15.2 etcd-bootstrap is removed when the nodes have three voters",
		world: edits(bootstrapMember()),
		want:  removesBootstrap,
	},
	{
		name:  "R15.2 etcd-bootstrap is removed after its host",
		world: edits(bootstrapMember(), bootstrapHost(func(m *facts.Member) { m.Health = facts.Unhealthy })),
		want:  removesBootstrap,
	},
	{
		name:  "R15.2 etcd-bootstrap stays while it is not known whether it lives",
		world: edits(bootstrapMember(), bootstrapHost(func(m *facts.Member) { m.Health = facts.HealthUnknown })),
		want:  keepsBootstrap(reason.MemberHealthUnknown),
	},
	{
		name:  "R15.2 etcd-bootstrap leads and hands over",
		world: edits(bootstrapMember(), world.Facts(func(s *facts.Snapshot) { s.Leader = 0xb00 })),
		want:  removesBootstrap,
		moves: a,
	},
	{
		name:  "R15.2 etcd-bootstrap stays while the installer uses it",
		world: edits(bootstrapMember(), bootstrap(facts.False)),
		want:  keepsBootstrap(reason.WaitingForBootstrap),
	},
	{
		name:  "U3 etcd-bootstrap stays while the third member is a learner",
		world: edits(bootstrapMember(), learner(c), world.Member(c, func(m *facts.Member) { m.Health = facts.Unhealthy })),
		want:  keepsBootstrap(reason.WaitingForVotersOnNodes),
	},
	{
		name:  "R15.2 etcd-bootstrap stays while one of three voters is down",
		world: edits(bootstrapMember(), world.Unhealthy(c, time.Minute)),
		want:  keepsBootstrap(reason.WaitingForVotersOnNodes),
	},
	{
		name:  "R15.2 two voters suffice when the bootstrap host becomes the third node",
		world: edits(bootstrapMember(), world.MemberGone(c), world.Facts(func(s *facts.Snapshot) { s.BootstrapHostJoins = true })),
		want:  removesBootstrap,
	},
	{
		name:  "R15.2 one voter suffices where a person has said so",
		world: edits(bootstrapMember(), world.MemberGone(b, c), world.Facts(func(s *facts.Snapshot) { s.UnsafeNonHA = true })),
		want:  removesBootstrap,
	},
	{
		name:  "R15.2 a quorum must remain even there",
		world: edits(bootstrapMember(), world.Unhealthy(b, time.Minute), world.Unhealthy(c, time.Minute), world.Facts(func(s *facts.Snapshot) { s.UnsafeNonHA = true })),
		want:  keepsBootstrap(reason.WaitingForVotersOnNodes),
	},
	{
		name:  "R15.2 three voters suffice where five are desired",
		world: edits(bootstrapMember(), world.Desired(5)),
		want:  removesBootstrap,
	},
	{
		name:  "R15.2 etcd-bootstrap stays while no desired number is known",
		world: edits(bootstrapMember(), world.Desired(0)),
		want:  keepsBootstrap(reason.DesiredReplicasUnknown),
	},
	{
		name:  "R6.9 nodes join and learners are promoted before bootstrap is complete",
		world: edits(world.MemberGone(c), learner(b), bootstrapMember(), bootstrap(facts.False)),
		want:  promotes(b, reason.PromotingLearner),
	},
}

// orderCases are rule R6.6, and the first sentence of rule R6.
var orderCases = []testCase{
	{
		name:  "R6.6 the older deletion is removed first",
		world: edits(world.Voter(d, e), world.DeletingSince(a, world.Epoch.Add(time.Second)), world.Deleting(b)),
		want:  removes(b, reason.RemovingReplacedMember),
	},
	{
		name:  "R6.6 of deletions of the same time the first name is removed first",
		world: edits(world.Voter(d, e), world.Deleting(b, a)),
		want:  removes(a, reason.RemovingReplacedMember),
		moves: c,
	},
	{
		name: "R6.6 the number after the last dash of the machine's name is its failure domain where there is no zone",
		world: edits(world.Voter(d), world.DeletingSince(a, world.Epoch.Add(time.Hour)), world.Deleting(b),
			renamed(c, "prod-master-2"), renamed(b, "prod-master-1"), renamed(d, "prod-master-x7k2p-0"), renamed(a, "prod-master-0")),
		want:  removes(a, reason.RemovingReplacedMember).on("prod-master-0"),
		moves: c,
	},
	{
		name: "R6.6 what follows the last dash is no failure domain unless it is a number",
		world: edits(world.Voter(d), world.DeletingSince(a, world.Epoch.Add(time.Hour)), world.Deleting(b),
			renamed(d, "prod-master-x7k2p"), renamed(a, "old-master-x7k2p")),
		want: removes(b, reason.RemovingReplacedMember),
	},
	{
		name: "R6.6 a zone comes before the number",
		world: edits(world.Voter(d), world.DeletingSince(a, world.Epoch.Add(time.Hour)), world.Deleting(b),
			zone(a, "east"), zone(d, "west"), zone(b, "north"), zone(c, "south"),
			renamed(d, "prod-master-x7k2p-0"), renamed(a, "prod-master-0")),
		want: removes(b, reason.RemovingReplacedMember),
	},
	{
		name: "R6.6 a voter whose machine is deleting does not keep a failure domain",
		world: edits(world.Voter(d, e), world.Deleting(a, b), world.DeletingSince(c, world.Epoch.Add(time.Hour)),
			zone(a, "east"), zone(b, "east"), zone(c, "west"), zone(d, "west"), zone(e, "north")),
		want: removes(c, reason.RemovingReplacedMember),
	},
	{
		name: "R6.6 a learner does not keep a failure domain",
		world: edits(world.Voter(d), world.Learner(e), world.DeletingSince(a, world.Epoch.Add(time.Hour)), world.Deleting(b),
			zone(a, "east"), zone(e, "east"), zone(b, "north"), zone(c, "south"), zone(d, "west")),
		want: removes(b, reason.RemovingReplacedMember),
	},
	{
		name: "R6.6 dead comes before a failure domain that is kept",
		world: edits(world.Voter(d, e), world.Deleting(a), world.DeletingSince(b, world.Epoch.Add(time.Hour)),
			world.HostDead(b, time.Hour), zone(a, "east"), zone(e, "east"), zone(b, "north")),
		want: removes(b, reason.RemovingDeadMember),
	},
	{
		name: "R6.6 of two dead voters the one whose failure domain keeps another is removed first",
		world: edits(world.Voter(d, e), world.Deleting(a, b), world.HostDead(a, time.Hour), world.HostDead(b, time.Hour),
			zone(a, "east"), zone(b, "west"), zone(e, "west")),
		want: removes(b, reason.RemovingDeadMember),
	},
	{
		name:    "R6 a removal comes before an add",
		world:   edits(world.Voter(d), world.Deleting(b), world.Waiting(e)),
		want:    removes(b, reason.RemovingReplacedMember),
		refused: lines(refuses(add, e, reason.WaitingForAnotherChange).of("node-b")),
	},
	{
		name:    "R6 a removal comes before a promotion",
		world:   edits(world.Learner(d, e), world.Deleting(e)),
		want:    removes(e, reason.RemovingLearnerOfDeletingMachine),
		refused: lines(refuses(promote, d, reason.WaitingForAnotherChange).of("node-e")),
	},
	{
		name:    "R6 of two learners in sync the first by name is promoted",
		world:   edits(world.Learner(e, d)),
		want:    promotes(d, reason.PromotingLearner),
		refused: lines(refuses(promote, e, reason.WaitingForAnotherChange).of("node-d")),
	},
}

// unknownCases are what nothing is decided from: rules R2.2, R3, R10 and R11.
var unknownCases = []testCase{
	{
		name:  "R10.1 nothing is decided without a linearizable member list",
		world: edits(world.Voter(d), world.Deleting(a), world.Facts(func(s *facts.Snapshot) { s.MemberList = facts.Unknown })),
		want:  waits("", reason.MemberListUnknown),
	},
	{
		name:  "R10.1 nothing is decided from a member list that is known to be incomplete",
		world: edits(world.Voter(d), world.Deleting(a), world.Facts(func(s *facts.Snapshot) { s.MemberList = facts.False })),
		want:  waits("", reason.MemberListUnknown),
	},
	{
		name:  "R2.2 nothing is removed while it is unknown whether the Machine API works",
		world: edits(world.Voter(d), world.Deleting(a), world.Facts(func(s *facts.Snapshot) { s.MachineAPI = facts.Unknown })),
		want:  waits("", reason.MachineAPIUnknown),
	},
	{
		name:  "R2.2 nothing is added while it is unknown whether the Machine API works",
		world: edits(world.Waiting(d), world.Facts(func(s *facts.Snapshot) { s.MachineAPI = facts.Unknown })),
		want:  waits("", reason.MachineAPIUnknown),
	},
	{
		name:  "R11 nothing is decided in an unknown topology",
		world: edits(world.Voter(d), world.Deleting(a), world.Facts(func(s *facts.Snapshot) { s.Topology = facts.TopologyUnknown })),
		want:  waits("", reason.TopologyUnknown),
	},
	{
		name:  "R11 nothing is removed once an external etcd has taken over",
		world: edits(dualReplica(facts.True), world.Voter(d), world.Deleting(a)),
		want:  waits("", reason.ExternalEtcdInCharge),
	},
	{
		name:  "R11 nothing is added once an external etcd has taken over",
		world: edits(dualReplica(facts.True), world.Waiting(d)),
		want:  waits("", reason.ExternalEtcdInCharge),
	},
	{
		name:  "R11 nothing is removed while it is unknown whether an external etcd has taken over",
		world: edits(dualReplica(facts.Unknown), world.Voter(d), world.Deleting(a)),
		want:  waits("", reason.ExternalEtcdUnknown),
	},
	{
		name:  "R11 before an external etcd takes over nodes join two-node clusters",
		world: edits(dualReplica(facts.False), world.MemberGone(b, c), world.GuardGone(b), world.NodeGone(c), world.MachineGone(c)),
		want:  adds(b, reason.AddingLearner),
	},
	{
		name:  "R11 a single replica is replaced as well",
		world: edits(singleReplica(), world.MemberGone(c), world.GuardGone(a, b, c), world.Deleting(a)),
		want:  removes(a, reason.RemovingReplacedMember),
		moves: b,
	},
	{
		name:    "R10.1 nothing is decided from a member that is listed twice, so the operator changes nothing",
		world:   edits(world.Voter(d), world.Deleting(a), world.Facts(func(s *facts.Snapshot) { s.Members = append(s.Members, s.Members[1]) })),
		want:    waits("", reason.FactsContradict).called("member b"),
		message: "member b is listed twice, so the operator changes nothing",
	},
	{
		name:    "R10.1 nothing is decided from a machine that is listed twice, so the operator changes nothing",
		world:   edits(world.Voter(d), world.Deleting(a), world.Facts(func(s *facts.Snapshot) { s.Machines = append(s.Machines, s.Machines[1]) })),
		want:    waits("", reason.FactsContradict).called("machine machine-b"),
		message: "machine machine-b is listed twice, so the operator changes nothing",
	},
	{
		name:    "R10.1 nothing is decided from a node that is listed twice, so the operator changes nothing",
		world:   edits(world.Voter(d), world.Deleting(a), world.Facts(func(s *facts.Snapshot) { s.Nodes = append(s.Nodes, s.Nodes[1]) })),
		want:    waits("", reason.FactsContradict).called("node node-b"),
		message: "node node-b is listed twice, so the operator changes nothing",
	},
	{
		name:   "R10.5 a dead voter with garbage for peer URLs stays",
		world:  edits(world.Deleting(a), world.HostDead(a, time.Hour), garbage(a)),
		want:   waits(a, reason.PeerURLUnreadable).without(machine, node),
		warned: lines(warns(a, reason.PeerURLUnreadable)),
	},
	{
		name:   "R10.5 a learner with garbage for peer URLs is not promoted",
		world:  edits(world.Learner(d), garbage(d)),
		want:   waits(d, reason.PeerURLUnreadable).without(machine, node),
		warned: lines(warns(d, reason.PeerURLUnreadable)),
	},
	{
		name:   "R10.5 a voter is not removed while another one has garbage for peer URLs",
		world:  edits(world.Voter(d), world.Deleting(a), garbage(b)),
		want:   waits(a, reason.VoterNodeUnknown).of("node-b"),
		warned: lines(warns(b, reason.PeerURLUnreadable)),
	},
	{
		name: "R3 a dead voter whom two deleting machines claim stays",
		world: edits(world.Deleting(a), world.HostDead(a, time.Hour), twin(a, func(m *facts.Machine) {
			m.Deleting, m.DeletionTimestamp = true, world.Epoch
		}), noNodeRef(a)),
		want:   waits(a, reason.OwnerAmbiguous).without(machine, node),
		warned: lines(warns(a, reason.OwnerAmbiguous)),
	},
	{
		name:   "R3 a learner whom two machines claim is not promoted",
		world:  edits(world.Learner(d), twin(d, func(*facts.Machine) {}), noNodeRef(d)),
		want:   waits(d, reason.OwnerAmbiguous).without(machine, node),
		warned: lines(warns(d, reason.OwnerAmbiguous)),
	},
	{
		name:  "R3 a replacement with the address of the dead machine does not keep the dead voter",
		world: edits(world.Deleting(a), world.HostDead(a, 5*time.Minute), twin(a, func(m *facts.Machine) { m.NodeRef = "node-new" })),
		want:  removes(a, reason.RemovingDeadMember),
	},
}
