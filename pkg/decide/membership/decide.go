package membership

import (
	"cmp"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// Deprecated: use decide.About, or DecideView for this core alone.
func Decide(s facts.Snapshot) Decision { return DecideView(facts.NewView(&s)) }

// DecideView returns the one membership change that v allows now, or a wait.
//
// The rules, in the order in which they are asked:
//
//	R10.1, R2.2, R11  Nothing is done while the member list, the Machines, the Nodes or the topology are not known, or an
//	                  etcd outside the cluster is in charge.
//	R5.5 update       the peer URL of a voter whose host has a new address.
//	R6  remove        dead (R6.1), orphan (R6.4), learner without a future (R6.5), replaced (R6.2, R6.3), moved learner
//	                  (R5.5), damaged (R17.4), false voter (R17.13); R6.6 orders them.
//	R5.2 promote      the first learner, by name, that keeps every condition.
//	R5.1 add          the first node, by name, that keeps every condition.
//
// At most one change comes out, whatever its kind: removals before promotions before adds (R6, invariant I2). What was
// allowed besides it is among the refused.
func DecideView(v *facts.View) Decision {
	p := draft{View: v}
	decision := p.decide()
	decision.ClusterID = v.ClusterID
	decision.MemberDigest = v.MemberDigest()
	decision.Warnings = p.warnings
	return decision
}

// draft collects the changes that are allowed and refused, until one is chosen.
type draft struct {
	*facts.View
	allowed  []candidate
	refused  []Refusal
	warnings []Warning
	// nextToRemove is the healthy voter whose removal waits at most for the etcd-endpoints ConfigMap.
	nextToRemove  *facts.HostedMember
	endpointsPlan Endpoints
}

// candidate is an action that every rule allows.
type candidate struct {
	Action Action
	Target
	reason.Finding
	peerURL string
	member  *facts.HostedMember
	order   removalOrder
	permit  gate.Permit
}

// memberCheck returns why a member must not be changed, or the zero Finding if it has no objection. All functions named
// check... answer in that way.
type memberCheck func(*facts.HostedMember) reason.Finding

func firstRefusal(m *facts.HostedMember, checks ...memberCheck) reason.Finding {
	for _, ask := range checks {
		if refusal := ask(m); refusal.Reason != "" {
			return refusal
		}
	}
	return reason.Finding{}
}

// aboutMember is a finding about one member alone.
func aboutMember(m *facts.HostedMember, why reason.Reason) reason.Finding {
	return reason.Finding{Reason: why, Subject: m.Label()}
}

func (p *draft) decide() Decision {
	if why := p.checkClusterKnown(); why.Reason != "" {
		p.warnOfStaleEndpoints()
		return Decision{Action: Wait, Finding: why, Endpoints: Endpoints{Stay: why.Reason != reason.ExternalEtcdInCharge && p.endpointsOmitOneVoter()}}
	}
	p.warnOfAlarms()
	p.warnOfCluster()
	p.warnOfPlacement()
	p.warnOfCauses()
	p.considerAddresses()
	p.considerRemovals()
	p.considerPromotions()
	p.considerAdds()
	p.waitForMigrations()
	d := p.chooseOneChange()
	p.warnOfEvenVoters(&d)
	d.Endpoints = p.endpointsPlan
	if d.Action == Wait && p.nextToRemove != nil && d.Member == p.nextToRemove.ID && d.Reason == reason.WaitingForEndpoints {
		// The transfer needs a pass of its own, and this one only waits.
		d.MoveLeaderTo = p.nextLeader(p.nextToRemove)
	}
	return d
}

// chooseOneChange takes one of the changes that are allowed, and none beside a defragmentation (rule R18.2).
func (p *draft) chooseOneChange() Decision {
	if away := p.Member(p.Defragmenting); away != nil {
		for _, c := range p.allowed {
			p.refuse(c.Action, c.Target, reason.Finding{Reason: reason.WaitingForDefragmentation, Subject: p.label(c.Target), Other: away.Label()})
		}
		return p.decideToWait()
	}
	if len(p.allowed) == 0 {
		return p.decideToWait()
	}
	chosen := slices.MinFunc(p.allowed, compareCandidates)
	for _, c := range p.allowed {
		if c.Action != chosen.Action || c.Target != chosen.Target {
			p.refused = append(p.refused, Refusal{c.Action, c.Target, reason.Finding{
				Reason: reason.WaitingForAnotherChange, Subject: p.label(c.Target), Other: p.label(chosen.Target),
			}})
		}
	}
	d := Decision{Action: chosen.Action, Target: chosen.Target, PeerURL: chosen.peerURL, Finding: chosen.Finding, Refused: p.sortedRefusals()}
	if chosen.Action == RemoveMember {
		d.Permit, d.MoveLeaderTo = chosen.permit, p.nextLeader(chosen.member)
	}
	return d
}

// checkClusterKnown returns what is not known about the cluster as a whole, or who else is in charge; every action rests on it
// (invariant I4).
func (p *draft) checkClusterKnown() reason.Finding {
	switch {
	case !p.MemberList.Holds():
		return reason.Finding{Reason: reason.MemberListUnknown}
	case p.Contradiction != "":
		return reason.Finding{Reason: reason.FactsContradict, Subject: p.Contradiction}
	case p.MachineAPI == facts.Unknown:
		return reason.Finding{Reason: reason.MachineAPIUnknown}
	case p.MachineAPI.Holds() && !p.MachineList.Holds():
		return reason.Finding{Reason: reason.MachinesUnknown}
	case !p.NodeList.Holds():
		return reason.Finding{Reason: reason.NodesUnknown}
	case p.Topology == facts.TopologyUnknown:
		return reason.Finding{Reason: reason.TopologyUnknown}
	case p.Topology == facts.DualReplica && p.ExternalEtcd == facts.Unknown:
		return reason.Finding{Reason: reason.ExternalEtcdUnknown}
	case p.Topology == facts.DualReplica && p.ExternalEtcd.Holds():
		return reason.Finding{Reason: reason.ExternalEtcdInCharge}
	}
	return reason.Finding{}
}

// warnOfAlarms reports the CORRUPT and NOSPACE alarms of each member (rule R10.1).
func (p *draft) warnOfAlarms() {
	for _, m := range p.SortedMembers {
		t := targetOf(m)
		if m.Corrupt.Holds() {
			p.warn(t, aboutMember(m, reason.MemberCorrupt))
		}
		if m.NoSpace.Holds() {
			p.warn(t, aboutMember(m, reason.MemberOutOfSpace))
		}
	}
}

// decideToWait makes the decision to do nothing now. Its headline is the first refusal: what a deleting Machine or a lost member
// waits for comes before what a learner waits for, and that before what a node waits for. Each of them stays among the
// refused, so that no wait is silent (L4).
func (p *draft) decideToWait() Decision {
	refused := p.sortedRefusals()
	for _, first := range refused {
		if isRealWait(first) {
			return Decision{Action: Wait, Target: first.Target, Finding: first.Finding, Refused: refused}
		}
	}
	why := reason.Finding{Reason: reason.MembershipAsExpected, Have: p.HealthyVoters, Need: p.Voters}
	if p.Voters < p.Desired.Replicas {
		why = reason.Finding{Reason: reason.WaitingForNode, Have: p.Voters, Need: p.Desired.Replicas}
	}
	return Decision{Action: Wait, Refused: refused, Finding: why}
}

// isRealWait is false for a node that is being deleted. It gets no member, and nothing waits for that.
func isRealWait(r Refusal) bool {
	return r.Action != AddLearner || r.Reason != reason.MachineDeleting && r.Reason != reason.NodeDeleting
}

func (p *draft) sortedRefusals() []Refusal {
	slices.SortStableFunc(p.refused, func(a, b Refusal) int {
		return cmp.Or(cmp.Compare(actionRank(a.Action), actionRank(b.Action)), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Node, b.Node), cmp.Compare(a.Member, b.Member))
	})
	return p.refused
}

func compareCandidates(a, b candidate) int {
	return cmp.Or(
		cmp.Compare(actionRank(a.Action), actionRank(b.Action)),
		a.order.compare(b.order),
		cmp.Compare(a.Name, b.Name),
		cmp.Compare(a.Node, b.Node),
		cmp.Compare(a.Member, b.Member),
	)
}

// actionRank orders kinds of change: update before remove before promote before add (rule R6).
func actionRank(a Action) int {
	switch a {
	case UpdatePeerURL:
		return -1
	case RemoveMember:
		return 0
	case PromoteLearner:
		return 1
	default:
		return 2
	}
}

func (p *draft) allow(c candidate) { p.allowed = append(p.allowed, c) }

func (p *draft) refuse(a Action, t Target, why reason.Finding) {
	p.refused = append(p.refused, Refusal{a, t, WithCause(p.View, why)})
}

func (p *draft) warn(t Target, why reason.Finding) {
	p.warnings = append(p.warnings, Warning{t, WithCause(p.View, why)})
}

func targetOf(m *facts.HostedMember) Target {
	t := Target{Member: m.ID, Name: m.Name, Node: m.NodeName}
	if m.Machine != nil {
		t.Machine = m.Machine.Name
	}
	return t
}

// label names a target in a sentence.
func (p *draft) label(t Target) string {
	if t.Member == 0 {
		return string(t.Node)
	}
	return p.Member(t.Member).Label()
}
