package membership

import (
	"cmp"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// considerReplaced judges a healthy voter whose Machine is deleting (rules R6.2 and R6.3). It is removed once the
// remaining voters are as many as desired, all healthy, and known to the API servers (L1). The gate also waits for installs,
// defragmentations and open calls. The etcd-endpoints ConfigMap is checked last, because the voter is dropped from it only
// when the checks before it pass (rule R13.9).
func (p *draft) considerReplaced(m *facts.HostedMember) {
	permit, refusal := gate.Ask(p.View, gate.Removal, m)
	refusal = cmp.Or(p.checkRemovalsAllowed(m), p.checkNoStrayAlarm(m), refusal)
	if refusal.Reason == "" || refusal.Reason.Is(reason.BriefRefusal) {
		refusal = cmp.Or(refusal, p.checkAPIServerEndpoints(m))
		p.planEndpoints(m, refusal.Reason == "")
		refusal = cmp.Or(refusal, p.checkEndpointsCurrent(m))
	}
	p.recordRemovalVerdict(m, refusal, permit, reason.RemovingReplacedMember)
}

// planEndpoints decides whether ConfigMap etcd-endpoints drops voter m before m is removed. Each change of it restarts the API
// servers. If m can be removed now, it is dropped; of several such voters, the first to be removed (rule R6.6). If m will be
// removed soon, the ConfigMap stays as it is, as long as it names enough voters for rule R6.2 without m.
func (p *draft) planEndpoints(m *facts.HostedMember, readyToRemove bool) {
	switch {
	case readyToRemove && (p.nextToRemove == nil || p.orderOf(m).compare(p.orderOf(p.nextToRemove)) < 0):
		p.nextToRemove, p.endpointsPlan = m, Endpoints{Without: m.ID}
	case p.nextToRemove == nil && p.endpointsOmitOneVoter() && p.remainingVotersIn(p.Endpoints, m) >= p.endpointsNeeded():
		p.endpointsPlan.Stay = true
	}
}

// endpointsOmitOneVoter reports whether the etcd-endpoints ConfigMap names every voter but one, and nobody else.
func (p *draft) endpointsOmitOneVoter() bool {
	return len(p.Endpoints) > 0 && slices.ContainsFunc(p.SortedMembers, func(m *facts.HostedMember) bool {
		return !m.Learner && p.EndpointsNameVoters(m.ID).Holds()
	})
}

// checkEndpointsCurrent refuses unless the etcd-endpoints ConfigMap names all voters, or exactly those that would remain.
func (p *draft) checkEndpointsCurrent(m *facts.HostedMember) reason.Finding {
	if !p.EndpointsNameVoters(0).Holds() && !p.EndpointsNameVoters(m.ID).Holds() {
		return reason.Finding{Reason: reason.WaitingForEndpoints, Subject: m.Label(), Have: len(p.Endpoints), Need: p.Voters - 1}
	}
	return reason.Finding{}
}
