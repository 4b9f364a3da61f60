package rollout_test

import (
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// mutantCases are rows that distinguish a broken decision from ours where no other row does.
var mutantCases = []testCase{
	{
		name: "R8.2 a voter that is known to have no node hides no node without a voter",
		world: edits(world.Voter(d), world.Orphaned(d, time.Hour), forgotten(d), world.Waiting(e), latest(2, a, b, c),
			world.Member(d, func(m *facts.Member) { m.Name, m.Started, m.Health, m.AppliedIndex = "", false, facts.HealthUnknown, 0 })),
		create:  refused(reason.WaitingForSpareVoter),
		install: permits(startsOn(e)),
		step:    nothing(reason.WaitingForRevision),
		stable:  facts.False,
	},
	{
		name:   "R8.2 two nodes may create a revision while every voter is healthy",
		world:  edits(twoNodes()),
		create: allowed(reason.RevisionMayBeCreated),
		step:   nothing(reason.RevisionsCurrent),
		stable: facts.True,
	},
	{
		name:   "R8.1 a voter's node that waits for its pod is no repair",
		world:  edits(world.Unhealthy(a, time.Second), pod(b, func(p *facts.EtcdPod) { p.Present = facts.False })),
		create: refused(reason.WaitingForSpareVoter),
		step:   nothing(reason.RevisionsCurrent),
		stable: facts.True,
	},
	{
		name:   "R8.1 a node that may host a voter and waits for its pod is no repair",
		world:  edits(world.Unhealthy(a, time.Second), withoutPod(d), world.MachineGone(c), forgotten(c)),
		create: refused(reason.WaitingForSpareVoter),
		step:   nothing(reason.RevisionsCurrent),
		stable: facts.True,
	},
	{
		name:    "R8.2 an install on a node that may host a voter is waited for",
		world:   edits(world.MachineGone(c), forgotten(c), latest(2, b), target(c, 2)),
		create:  allowed(reason.RevisionRepairs),
		install: permits(refusedOn(a, reason.WaitingForOtherInstall, 0, 0).of(c), notReadyOn(c)),
		step:    waitsFor(c),
		stable:  facts.False,
	},
	{
		name:   "R8.2 a healthy learner is no survivor",
		world:  edits(world.Learner(d), world.HostDead(b, time.Second), latest(2)),
		create: allowed(reason.RevisionRepairs),
		install: permits(
			waitsOn(a, b, 1, 2),
			notReadyOn(b),
			waitsOn(c, b, 1, 2),
			startsOn(d),
		),
		step:   nothing(reason.InstallWaitsForVoter),
		stable: facts.False,
	},
	{
		name:    "R8.2 no drain is held back for an install on a Node that is gone",
		world:   edits(latest(2, b, c), target(a, 2), world.Node(a, func(n *facts.Node) { *n = facts.Node{Name: n.Name, Present: facts.False} })),
		create:  allowed(reason.RevisionRepairs),
		install: permits(notReadyOn(a)),
		step:    nothing(reason.InstallWaitsForNode),
		stable:  facts.False,
	},
	{
		name:    "R8.2 drains are held back for an install on a Node that could not be read",
		world:   edits(latest(2, b, c), target(a, 2), forgotten(a)),
		create:  allowed(reason.RevisionRepairs),
		install: permits(notReadyOn(a)),
		step:    nothing(reason.InstallWaitsForNode).holding(a),
		stable:  facts.False,
	},
	{
		name:    "R13.4 nothing starts on a Node of which nothing is known",
		world:   edits(world.Unhealthy(a, time.Minute), latest(2, b, c), forgotten(a)),
		create:  allowed(reason.RevisionRepairs),
		install: permits(notReadyOn(a)),
		step:    nothing(reason.InstallWaitsForNode),
		stable:  facts.False,
	},
	{
		name: "R3 a voter that two Machines claim by name may live on any node, although nothing has its address",
		world: edits(world.Waiting(d), latest(2, a, b, c), world.Orphaned(c, time.Hour), fact(func(s *facts.Snapshot) {
			s.Machines = append(s.Machines, facts.Machine{Name: "one", NodeRef: c.Node()}, facts.Machine{Name: "other", NodeRef: c.Node()})
		})),
		create:  allowed(reason.RevisionMayBeCreated),
		install: permits(refusedOn(d, reason.HostedVoterUnknown, 0, 0)),
		step:    nothing(reason.HostedVoterUnknown),
		stable:  facts.False,
	},
}

// withoutPod adds a control-plane node on which no etcd pod runs, and of which the installer does not know yet.
func withoutPod(h world.Host) world.Edit {
	return func(w *world.World) {
		world.NewNode(h)(w)
		w.NodeStatuses = slices.DeleteFunc(w.NodeStatuses, func(s facts.NodeStatus) bool { return s.Node == h.Node() })
	}
}

// forgotten takes the entry of a Node away: nothing is known of it.
func forgotten(h world.Host) world.Edit {
	return fact(func(s *facts.Snapshot) {
		s.Nodes = slices.DeleteFunc(s.Nodes, func(n facts.Node) bool { return n.Name == h.Node() })
	})
}
