package membership

import (
	"cmp"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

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
