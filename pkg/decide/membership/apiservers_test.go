package membership_test

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

const oauth = "openshift-oauth-apiserver"

// replacingB is a cluster in which d votes and b may go.
func replacingB(more ...world.Edit) []world.Edit {
	return append(edits(world.Voter(d), world.Deleting(b)), more...)
}

// installs gives the node of h a target revision of kube-apiserver with these endpoints.
func installs(h world.Host, endpoints ...world.Host) world.Edit {
	return world.APIServer(h, func(s *facts.APIServerNode) {
		s.Target = &facts.APIServerNode{Node: s.Node, Installed: true, EtcdServersKnown: facts.True, EtcdServers: addressesOf(endpoints)}
	})
}

func withoutAPIServer(h world.Host) world.Edit {
	return world.APIServer(h, func(s *facts.APIServerNode) { *s = facts.APIServerNode{Node: s.Node} })
}

func usesLocalhost(h world.Host) world.Edit {
	return world.APIServer(h, func(s *facts.APIServerNode) { s.Localhost = true })
}

// podsKnow puts a pod of oauth-apiserver on each Node.
func podsKnow(hosts ...world.Host) world.Edit {
	return func(w *world.World) {
		for _, n := range w.Nodes {
			pod := facts.APIServerPod{Namespace: oauth, Node: n.Name, EtcdServersKnown: facts.True, EtcdServers: addressesOf(hosts)}
			w.APIServerPods = append(w.APIServerPods, pod)
		}
	}
}

func podOn(h world.Host, change func(*facts.APIServerPod)) world.Edit {
	return func(w *world.World) {
		change(&w.APIServerPods[slices.IndexFunc(w.APIServerPods, func(p facts.APIServerPod) bool { return p.Node == h.Node() })])
	}
}

func stuck(p *facts.APIServerPod)       { p.Stuck = true }
func unscheduled(p *facts.APIServerPod) { p.Node = "" }

var (
	bIsRemoved = removes(b, reason.RemovingReplacedMember)
	bUnhooked  = world.Machine(b, func(m *facts.Machine) { m.Hook = facts.HookMissing })
)

// apiServerCases are what rule R6.2 asks of API servers whose rollouts may be stuck.
var apiServerCases = []testCase{
	{
		name:  "R6.2 a node that has no kube-apiserver yet is not waited for",
		world: replacingB(withoutAPIServer(d), installs(b, a, b, c)),
		want:  bIsRemoved,
	},
	{
		name:  "R6.2 a node may already run its first target revision",
		world: replacingB(withoutAPIServer(d), installs(d, b, c)),
		want:  waits(b, reason.WaitingForAPIServer).of("node-d"),
	},
	{
		name:  "R6.2 one voter is enough while the installer is at the leaving node",
		world: replacingB(apiServersKnow(b, c), installs(b, a, c, d)),
		want:  bIsRemoved,
	},
	{
		name:    "R6.2 two voters are asked while the installer is at another node, which is named",
		world:   replacingB(apiServersKnow(b, c), installs(c, a, c, d)),
		want:    waits(b, reason.APIServerRolloutWaitsForNode),
		message: "node-b cannot be removed until 2 of the remaining voters (so far 1) are known to kube-apiserver on node node-a, whose rollout is waiting for node node-c",
	},
	{
		name:  "R6.2 a cordon does not hold up the installer",
		world: replacingB(knows(a, b, c), installs(a, a, c, d), world.Cordoned(a)),
		want:  waits(b, reason.WaitingForAPIServer).of("node-a"),
	},
	{
		name:  "R6.2 a kube-apiserver keeps its last voter although the installer is at the leaving node",
		world: replacingB(knows(c, b), installs(b, a, c, d)),
		want:  waits(b, reason.APIServerNeedsLeavingMember).of("kube-apiserver on node node-c"),
	},
	{
		name:  "R6.2 localhost is a voter on a node that keeps its member",
		world: replacingB(knows(c, b), usesLocalhost(c), installs(b, a, c, d)),
		want:  bIsRemoved,
	},
	{
		name:  "R6.2 localhost is of no use to the leaving node",
		world: replacingB(knows(b), usesLocalhost(b)),
		want:  waits(b, reason.WaitingForAPIServer).of("node-b"),
	},
	{
		name:  "R6.2 localhost is of no use to a deleting machine whose member has left",
		world: replacingB(world.Waiting(e), world.Deleting(e), knows(e, b), usesLocalhost(e)),
		want:  waits(b, reason.WaitingForAPIServer).of("node-e"),
	},
	{
		name:  "R6.2 one voter is enough for the kube-apiserver of a deleting machine",
		world: replacingB(knows(b, b, c)),
		want:  bIsRemoved,
	},
	{
		name:  "R6.2 pods that know two remaining voters hold nothing up",
		world: replacingB(podsKnow(a, b, c)),
		want:  bIsRemoved,
	},
	{
		name:    "R6.2 a pod that knows one remaining voter is waited for",
		world:   replacingB(podsKnow(b, c)),
		want:    waits(b, reason.WaitingForAPIServerPod),
		message: "node-b cannot be removed until oauth-apiserver on node node-a is known to use 2 of the remaining voters (it uses 1)",
	},
	{
		name:  "R6.2 a pod that does not use the leaving member loses nothing",
		world: replacingB(podsKnow(c)),
		want:  bIsRemoved,
	},
	{
		name:  "R6.2 a pod whose endpoints are unknown is waited for",
		world: replacingB(podsKnow(a, c), podOn(c, func(p *facts.APIServerPod) { p.EtcdServersKnown = facts.Unknown })),
		want:  waits(b, reason.WaitingForAPIServerPod).of("oauth-apiserver on node node-c"),
	},
	{
		name:  "R6.2 pods that could not be read are waited for",
		world: replacingB(world.Facts(func(s *facts.Snapshot) { s.APIServerPodsUnknown = true })),
		want:  waits(b, reason.APIServersUnknown),
	},
	{
		name:  "R6.2 one voter is enough for a Deployment while the leaving node is lost",
		world: replacingB(podsKnow(b, c), notReady(b)),
		want:  bIsRemoved,
	},
	{
		name:  "R6.2 one voter is enough for a Deployment whose pod is stuck on the leaving node",
		world: replacingB(podsKnow(b, c), podOn(b, stuck)),
		want:  bIsRemoved,
	},
	{
		name:  "R6.2 one voter is enough for a Deployment whose pod does not fit on the leaving node",
		world: replacingB(podsKnow(b, c), podOn(b, stuck), podOn(b, unscheduled)),
		want:  bIsRemoved,
	},
	{
		name:  "R6.2 a pod that was only just created shows no stuck rollout",
		world: replacingB(podsKnow(b, c), podOn(b, unscheduled)),
		want:  waits(b, reason.WaitingForAPIServerPod),
	},
	{
		name:  "R6.2 one voter is enough for a Deployment while the drain of another voter waits for this removal",
		world: replacingB(podsKnow(b, c), world.Cordoned(c)),
		want:  bIsRemoved,
	},
	{
		name:  "R6.2 two voters are asked while a drain that etcd does not hold up stalls a Deployment",
		world: replacingB(world.Waiting(e), world.Released(e), world.Cordoned(e), podsKnow(b, c)),
		want:  waits(b, reason.APIServerRolloutWaitsForNode).of("oauth-apiserver on node node-a, whose rollout is waiting for node node-e"),
	},
	{
		name:  "R6.2 an arbiter holds up no Deployment",
		world: replacingB(podsKnow(b, c), world.Waiting(e), world.Arbiter(e), notReady(e)),
		want:  waits(b, reason.WaitingForAPIServerPod),
	},
	{
		name:  "R6.2 a pod keeps its last voter although the leaving node is lost",
		world: replacingB(podsKnow(b), notReady(b)),
		want:  waits(b, reason.APIServerNeedsLeavingMember).of("oauth-apiserver on node node-a"),
	},
	{
		name:  "R6.2 one voter is enough once the hook was removed",
		world: replacingB(apiServersKnow(b, c), podsKnow(b, c), bUnhooked),
		want:  bIsRemoved,
	},
	{
		name:  "R6.2 a pod keeps its last voter although the hook was removed",
		world: replacingB(podsKnow(b), bUnhooked),
		want:  waits(b, reason.WaitingForAPIServerPod),
	},
}
