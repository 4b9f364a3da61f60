package membership

import (
	"cmp"
	"net/netip"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

const (
	// apiServerEndpoints is how many of the voters that would remain each API server must know (rule R6.2).
	apiServerEndpoints = 2

	kubeAPIServer = "openshift-kube-apiserver"
)

// apiServerNames names the API servers by their namespaces.
var apiServerNames = map[string]string{
	kubeAPIServer: "kube-apiserver", "openshift-apiserver": "openshift-apiserver", "openshift-oauth-apiserver": "oauth-apiserver",
}

// apiServer is an API server of any kind, with one configuration that it may run.
type apiServer struct {
	// namespace tells the kind.
	namespace string
	node      facts.NodeName
	known     bool
	endpoints []netip.Addr
	localhost bool
}

// checkAPIServerEndpoints refuses until every API server that may serve knows enough of the voters that would remain
// (rule R6.2). It prefers to name one that would be left with none, since no exception helps there.
func (p *draft) checkAPIServerEndpoints(m *facts.HostedMember) reason.Finding {
	if p.APIServers == facts.Unknown || p.APIServerPodsUnknown {
		return aboutMember(m, reason.APIServersUnknown)
	}
	var first reason.Finding
	for _, server := range p.apiServers() {
		refusal := p.checkAPIServer(server, m)
		if refusal.Reason == reason.APIServerNeedsLeavingMember {
			return refusal
		}
		first = cmp.Or(first, refusal)
	}
	return first
}

// apiServers returns those that may serve, in order. No rollout reaches a lost node, and no request reaches its pods.
func (p *draft) apiServers() (all []apiServer) {
	for _, s := range p.APIServerNodes {
		if !p.APIServers.Holds() {
			break
		}
		// A node that has no API server yet has no connection to lose.
		if isNew := !s.Installed && !s.EtcdServersKnown.Holds() && p.Node(s.Node).IsReady(); !isNew {
			all = append(all, apiServer{kubeAPIServer, s.Node, s.EtcdServersKnown.Holds(), s.EtcdServers, s.Localhost})
		}
		// The status names the new revision only once that is ready.
		if t := s.Target; t != nil {
			all = append(all, apiServer{kubeAPIServer, s.Node, t.EtcdServersKnown.Holds(), t.EtcdServers, t.Localhost})
		}
	}
	for _, pod := range p.APIServerPods {
		if pod.Node != "" {
			all = append(all, apiServer{pod.Namespace, pod.Node, pod.EtcdServersKnown.Holds(), pod.EtcdServers, false})
		}
	}
	slices.SortStableFunc(all, func(a, b apiServer) int {
		return cmp.Or(cmp.Compare(a.namespace, b.namespace), cmp.Compare(a.node, b.node), compareBools(a.known, b.known),
			slices.CompareFunc(a.endpoints, b.endpoints, netip.Addr.Compare))
	})
	return slices.DeleteFunc(all, func(s apiServer) bool { return p.Node(s.node).Lost() })
}

// checkAPIServer keeps invariant I18. It asks for two remaining voters, so that one may restart. It asks for only one where
// the second would cost more than it is worth: the API server leaves too, its rollout cannot come before this removal,
// or an administrator has removed the hook.
func (p *draft) checkAPIServer(s apiServer, m *facts.HostedMember) reason.Finding {
	blockers := p.rolloutBlockers(s.namespace)
	oneIsEnough := p.nodeLeaves(s.node) || m.Machine.Hook == facts.HookMissing ||
		slices.ContainsFunc(blockers, func(node facts.NodeName) bool { return p.waitsForRemoval(node, s.namespace, m) })
	have, need := p.remainingVotersIn(s.endpoints, m), p.endpointsNeeded()
	if oneIsEnough {
		need = min(need, 1)
	}
	_, local := p.VoterOn(s.node)
	usesLocal := s.localhost && local != nil
	usesSubject := facts.Share(s.endpoints, m.PeerAddresses) || usesLocal && local == m
	switch {
	case !s.known:
	case have >= need, need == 1 && usesLocal && local != m:
		return reason.Finding{}
	case !usesSubject && (oneIsEnough || s.namespace != kubeAPIServer):
		// It loses nothing.
		return reason.Finding{}
	}
	refusal := reason.Finding{Subject: m.Label(), Other: apiServerNames[s.namespace] + " on node " + string(s.node), Have: have, Need: need}
	switch {
	case slices.Contains(blockers, m.NodeName):
		refusal.Reason = reason.APIServerNeedsLeavingMember
	case s.namespace == kubeAPIServer && (len(blockers) == 0 || blockers[0] == s.node):
		refusal.Reason, refusal.Other = reason.WaitingForAPIServer, string(s.node)
	case len(blockers) > 0:
		refusal.Reason = reason.APIServerRolloutWaitsForNode
		refusal.Other += ", whose rollout is waiting for node " + string(blockers[0])
	default:
		refusal.Reason = reason.WaitingForAPIServerPod
	}
	return refusal
}

// rolloutBlockers returns the nodes, in order, that the rollout of one kind of API server does not get past for now.
//
// The installer of kube-apiserver never leaves a node that has a target revision. A Deployment has one replica for each
// master Node and lets only one be unavailable, so it stands still while any of those Nodes cannot run a new pod.
func (p *draft) rolloutBlockers(namespace string) (nodes []facts.NodeName) {
	if namespace == kubeAPIServer {
		for _, s := range p.APIServerNodes {
			if s.Target != nil {
				nodes = append(nodes, s.Node)
			}
		}
		slices.Sort(nodes)
		return nodes
	}
	hasPod := func(node facts.NodeName, onlyStuck bool) bool {
		return slices.ContainsFunc(p.APIServerPods, func(pod facts.APIServerPod) bool {
			return pod.Namespace == namespace && pod.Node == node && (pod.Stuck || !onlyStuck)
		})
	}
	for _, n := range p.SortedNodes {
		if !n.Present.Holds() || !n.ControlPlane || n.Arbiter {
			continue
		}
		// A pod that the scheduler cannot place is stuck without a node.
		unschedulable := hasPod("", true) && !hasPod(n.Name, false)
		if n.Lost() || n.Cordoned || hasPod(n.Name, true) || unschedulable {
			nodes = append(nodes, n.Name)
		}
	}
	return nodes
}

// waitsForRemoval reports whether a node blocks a rollout until m is removed. That is m's own node, and for a Deployment
// also the cordoned node of another voter: its drain waits for the surplus voter to leave (rule R7.2).
func (p *draft) waitsForRemoval(blocker facts.NodeName, namespace string, m *facts.HostedMember) bool {
	hostsVoter, _ := p.VoterOn(blocker)
	return blocker == m.NodeName || namespace != kubeAPIServer && hostsVoter.Holds() && p.Node(blocker).Cordoned
}

// nodeLeaves reports whether the Machine of a node is known to be deleting.
func (p *draft) nodeLeaves(name facts.NodeName) bool {
	node := p.Node(name)
	if node == nil {
		return false
	}
	machine, _ := p.MachineOfNode(node)
	return machine != nil && machine.Deleting
}

// endpointsNeeded is how many of the voters that remain an API server should know.
func (p *draft) endpointsNeeded() int { return min(apiServerEndpoints, p.Voters-1) }

func (p *draft) remainingVotersIn(servers []netip.Addr, subject *facts.HostedMember) int {
	return facts.Count(p.SortedMembers, func(m *facts.HostedMember) bool {
		return m != subject && !m.Learner && facts.Share(servers, m.PeerAddresses)
	})
}
