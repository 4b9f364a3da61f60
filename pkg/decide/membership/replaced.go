package membership

import (
	"cmp"
	"net/netip"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// apiServerEndpoints is how many of the voters that would remain each API server must know (rule R6.2).
const apiServerEndpoints = 2

// considerReplaced judges a healthy voter whose Machine is deleting (rules R6.2 and R6.3). The voter is removed once the remaining
// voters are as many as desired, all healthy, and known to all their clients. Nothing else holds it (L1).
// ConfigMap etcd-endpoints is asked last, since it follows what was found before (rule R13.9).
func (p *draft) considerReplaced(m *facts.HostedMember) {
	permit, no := gate.Ask(p.View, gate.Removal, m)
	no = cmp.Or(p.removalsMayBegin(m), p.noStrayAlarm(m), no)
	if no.Reason == "" || slices.Contains(passing, no.Reason) {
		no = cmp.Or(no, p.apiServersKnowTheRest(m))
		p.planEndpoints(m, no.Reason == "")
		no = cmp.Or(no, p.endpointsAgree(m))
	}
	p.removeUnless(m, no, permit, reason.RemovingReplacedMember)
}

// passing are the gate's objections after which a replaced voter is still removed soon.
var passing = []reason.Reason{reason.RevisionUnknown, reason.VoterNodeUnknown, reason.WaitingForInstall, reason.WaitingForDefragmentation}

// planEndpoints decides whether ConfigMap etcd-endpoints drops voter m before m is removed. Each change of it restarts the API
// servers. If m can be removed now, it is dropped; of several such voters, the first to be removed (rule R6.6). If m will be
// removed soon, the ConfigMap stays as it is, as long as it names enough voters for rule R6.2 without m.
func (p *draft) planEndpoints(m *facts.HostedMember, now bool) {
	switch {
	case now && (p.next == nil || p.orderOf(m).compare(p.orderOf(p.next)) < 0):
		p.next, p.plan = m, Endpoints{Without: m.ID}
	case p.next == nil && p.endpointsLackOne() && p.remainingVotersIn(p.Endpoints, m) >= p.endpointsNeeded():
		p.plan.Stay = true
	}
}

// endpointsLackOne: ConfigMap etcd-endpoints names every voter but one, and nobody else.
func (p *draft) endpointsLackOne() bool {
	return len(p.Endpoints) > 0 && slices.ContainsFunc(p.SortedMembers, func(m *facts.HostedMember) bool {
		return !m.Learner && p.EndpointsNameVoters(m.ID).Holds()
	})
}

// endpointsAgree: ConfigMap etcd-endpoints names all voters, or exactly those that would remain.
func (p *draft) endpointsAgree(m *facts.HostedMember) reason.Finding {
	if !p.EndpointsNameVoters(0).Holds() && !p.EndpointsNameVoters(m.ID).Holds() {
		return reason.Finding{Reason: reason.WaitingForEndpoints, Subject: m.Label(), Have: len(p.Endpoints), Need: p.Voters - 1}
	}
	return reason.Finding{}
}

// apiServersKnowTheRest: every API server that is not itself about to go connects to enough voters that would remain.
func (p *draft) apiServersKnowTheRest(m *facts.HostedMember) reason.Finding {
	switch {
	case p.APIServers.Fails():
		return reason.Finding{}
	case !p.APIServers.Holds():
		return about(m, reason.APIServersUnknown)
	}
	for _, server := range p.sortedAPIServers() {
		if p.apiServerIsGoing(server.Node) {
			continue
		}
		need := p.endpointsNeeded()
		if known := p.remainingVotersIn(server.EtcdServers, m); !server.EtcdServersKnown.Holds() || known < need {
			return reason.Finding{Reason: reason.WaitingForAPIServer, Subject: m.Label(), Other: string(server.Node), Have: known, Need: need}
		}
	}
	return reason.Finding{}
}

// endpointsNeeded is how many of the voters that remain an API server must know.
func (p *draft) endpointsNeeded() int { return min(apiServerEndpoints, p.Voters-1) }

func (p *draft) sortedAPIServers() []facts.APIServerNode {
	servers := slices.Clone(p.APIServerNodes)
	slices.SortFunc(servers, func(a, b facts.APIServerNode) int { return cmp.Compare(a.Node, b.Node) })
	return servers
}

// apiServerIsGoing: its node is known not to be Ready, or its Machine is deleting. Anything unknown counts as staying.
func (p *draft) apiServerIsGoing(name facts.NodeName) bool {
	node := p.Node(name)
	if node == nil {
		return false
	}
	machine, _ := p.MachineOfNode(node)
	return node.Lost() || machine != nil && machine.Deleting
}

func (p *draft) remainingVotersIn(servers []netip.Addr, subject *facts.HostedMember) int {
	return facts.Count(p.SortedMembers, func(m *facts.HostedMember) bool {
		return m != subject && !m.Learner && facts.Share(servers, m.PeerAddresses)
	})
}
