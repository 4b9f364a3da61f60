package model

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/hook"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

func apiServerWorlds() []*world {
	return []*world{
		of(3, 3, "a deletion with API servers", 4, faults{deletion: 1}, withAPIServers, prompt),
		of(3, 3, "API servers are behind, a broken one", 4, faults{brokenAPIServer: 1}, behind, prompt),
		of(3, 3, "API servers are behind, a stopped kubelet", 4, faults{kubeletStop: 1}, behind, prompt),
		of(3, 3, "API servers are behind, a surplus voter and a drain", 3, faults{upkeep: 1}, surplusIsKnown, prompt),
		of(3, 3, "API servers, a drain has begun, a stopped kubelet", 4, faults{kubeletStop: 1}, drainHasBegun, prompt),
		of(3, 3, "API servers know one voter, a stopped kubelet", 4, faults{kubeletStop: 1}, farBehind, prompt),
		of(3, 3, "API servers know one voter, a deletion", 4, faults{deletion: 1}, farBehind, prompt),
	}
}

// behind starts right after a replacement: no API server has been rolled out, so each knows the first two voters only.
// A fault here is that of a second sick node.
func behind(w *world) { apiServersKnow(w, 2, "API servers know two voters") }

// farBehind starts after two such replacements.
func farBehind(w *world) {
	apiServersKnow(w, 1, "API servers know one voter")
	w.lastVoterKnown = true
}

func apiServersKnow(w *world, voters int, begins string) {
	w.apiServers, w.begins = true, begins
	w.start = func(s *state) {
		for i := range w.voters {
			s.slots[i].apiServer, s.slots[i].apiPod = bit(voters)-1, bit(voters)-1
		}
	}
}

// surplusIsKnown is surplusLeaves with pods that know only that voter and the first.
func surplusIsKnown(w *world) {
	surplusLeaves(w)
	start := w.start
	w.apiServers, w.begins = true, "a surplus voter leaves that API servers need"
	w.start = func(s *state) {
		start(s)
		for i := range w.voters + 1 {
			s.slots[i].apiServer, s.slots[i].apiPod = s.endpoints, bit(0)|bit(w.voters)
		}
	}
}

// drainHasBegun starts with a cordoned node whose member has left.
func drainHasBegun(w *world) {
	w.apiServers, w.begins = true, "a drain has begun"
	w.slots++
	w.start = func(s *state) {
		c := &s.slots[w.voters]
		*c = s.slots[0]
		c.machine, c.hook, c.member, c.guard, c.guardReady, c.drain = deleting, hookMissing, noMember, noGuard, false, drainEvicts
	}
}

// removesUnless refuses the removal of a healthy voter, as an earlier or simpler rule R6.2 would.
func removesUnless(objects func(s *facts.Snapshot, remaining func(*facts.APIServerPod) int) bool) func(*cores) {
	return deciding(func(s *facts.Snapshot, d *membership.Decision) {
		if d.Action != membership.RemoveMember || d.Reason != reason.RemovingReplacedMember {
			return
		}
		remaining := func(server *facts.APIServerPod) int {
			return facts.Count(s.Members, func(m facts.Member) bool {
				return m.ID != d.Member && !m.Learner && facts.Share(m.PeerAddresses, server.EtcdServers)
			})
		}
		if objects(s, remaining) {
			d.Finding = reason.Finding{Reason: reason.APIServersUnknown, Subject: d.Name}
			d.Action, d.Refused = membership.Wait, append(d.Refused, membership.Refusal{Action: d.Action, Target: d.Target, Finding: d.Finding})
		}
	})
}

// podsNeedTwo is the simple rule for Deployments: each pod on a Ready node knows two of the voters that remain.
var podsNeedTwo = removesUnless(func(s *facts.Snapshot, remaining func(*facts.APIServerPod) int) bool {
	return slices.ContainsFunc(s.APIServerPods, func(pod facts.APIServerPod) bool {
		return facts.NewView(s).Node(pod.Node).IsReady() && remaining(&pod) < 2
	})
})

var faultsOfAPIServers = []earlierFault{
	{
		name: "a node without an API server is waited for", granted: faults{brokenAPIServer: 1}, found: "L3",
		differ: []func(*world){behind},
		putBack: removesUnless(func(s *facts.Snapshot, _ func(*facts.APIServerPod) int) bool {
			return slices.ContainsFunc(s.APIServerNodes, func(n facts.APIServerNode) bool { return !n.Installed })
		}),
	},
	{
		name: "a rollout of kube-apiserver is waited for that is stuck on the leaving node", granted: faults{brokenAPIServer: 1}, found: "L3",
		differ: []func(*world){behind},
		putBack: seeing(func(s *facts.Snapshot) {
			for i := range s.APIServerNodes {
				s.APIServerNodes[i].Target = nil
			}
		}),
	},
	{
		name: "a Deployment is waited for that a lost node holds up", granted: faults{kubeletStop: 1}, found: "L3",
		differ: []func(*world){behind}, putBack: podsNeedTwo,
	},
	{
		name: "a Deployment is waited for that an upgrade's drain holds up", granted: faults{upkeep: 1}, found: "L3",
		differ: []func(*world){surplusIsKnown}, putBack: podsNeedTwo,
	},
	{
		name: "Deployments are not asked", granted: faults{kubeletStop: 1}, found: "I18: oauth-apiserver",
		differ:  []func(*world){farBehind},
		putBack: seeing(func(s *facts.Snapshot) { s.APIServerPods = nil }),
	},
	{
		name: "kube-apiserver on a deleting Machine is not asked", granted: faults{deletion: 1}, found: "I18: kube-apiserver",
		differ: []func(*world){farBehind},
		putBack: seeing(func(s *facts.Snapshot) {
			for i, n := range s.APIServerNodes {
				if slices.ContainsFunc(s.Machines, func(m facts.Machine) bool { return m.NodeRef == n.Node && m.Deleting }) {
					s.APIServerNodes[i].EtcdServers = addressLists[len(addressLists)-1]
				}
			}
		}),
	},
	{
		name: "a lost node waits for a drain that waits for it", granted: faults{kubeletStop: 1}, found: "L3",
		differ: []func(*world){drainHasBegun},
		putBack: func(c *cores) {
			c.hook = func(s facts.Snapshot) hook.Decision {
				d := hook.DecideView(facts.NewView(&s))
				for i := range d.Machines {
					d.Machines[i].Cordon = ""
				}
				return d
			}
		},
	},
}
