package gate

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

type members = []*facts.HostedMember

// HasQuorum reports whether the voters that are known to be healthy are a quorum. Nobody can be spared without that.
func HasQuorum(v *facts.View) bool {
	return v.MemberList.Holds() && v.HealthyVoters >= facts.Quorum(v.Voters)
}

// SparesOne reports whether so many voters have a quorum without one of them.
func SparesOne(voters int) bool { return voters-1 >= facts.Quorum(voters) }

// otherVoters returns the voters besides the subject for which stays is true, and the first for which it is not.
func (q *question) otherVoters(stays func(*facts.HostedMember) bool) (staying members, missing *facts.HostedMember) {
	staying = make(members, 0, q.Voters)
	for _, m := range q.SortedMembers {
		switch {
		case m.Learner || m == q.subject:
		case stays(m):
			staying = append(staying, m)
		case missing == nil:
			missing = m
		}
	}
	return staying, missing
}

func isHealthy(m *facts.HostedMember) bool { return m.IsHealthy() }

// isUndisturbed reports whether a voter is healthy, and no drain, install or open call is about to take it away.
// Unlike staysUp, it needs a Ready guard, because the budget may allow an eviction.
func (q *question) isUndisturbed(m *facts.HostedMember) bool {
	called := slices.ContainsFunc(q.openCalls, func(c facts.OpenCall) bool { return c.Member == m.ID })
	return m.IsHealthy() && !called &&
		(m.Name == facts.BootstrapMember || q.Guarded(m.NodeName) && !isMachineReleased(m.Machine) && !q.MayBeInstalling(m.NodeName))
}

// checkRemainingVoters refuses unless the staying voters can elect a leader and commit while the subject is away. The
// caller has found that they are enough by number. This also checks their links and strength, and assumes the worst of
// each open call (rule R10.6, invariant I17).
func (q *question) checkRemainingVoters(staying members) reason.Finding {
	if q.OpenCallsUnknown {
		return q.aboutMember(reason.OpenCallsUnknown)
	}
	if refusal := q.checkVotesConfirmed(); refusal.Reason != "" {
		return refusal
	}
	voters := q.Voters
	for _, call := range q.openCalls {
		if call.Kind == facts.CallPromote {
			// The quorum may grow. The learner itself is not counted on: it can be drained or restarted unasked.
			voters++
		} else {
			staying = slices.DeleteFunc(slices.Clone(staying), func(m *facts.HostedMember) bool { return m.ID == call.Member })
		}
		if len(staying) < facts.Quorum(voters) {
			return waitForOpenCall(q.View, q.subject, call)
		}
	}
	return q.checkQuorumWithoutWeak(staying, facts.Quorum(voters))
}

// checkVotesConfirmed objects while another listed voter may have no vote in Raft (rule R17.13).
func (q *question) checkVotesConfirmed() reason.Finding {
	if _, m := q.otherVoters(func(m *facts.HostedMember) bool { return !m.VoteUnconfirmed }); m != nil {
		return reason.Finding{Reason: reason.VoteUnconfirmed, Subject: m.Label()}
	}
	return reason.Finding{}
}

func waitForOpenCall(v *facts.View, m *facts.HostedMember, call facts.OpenCall) reason.Finding {
	what := "the " + string(call.Kind) + " of " + v.Member(call.Member).Label()
	return reason.Finding{Reason: reason.WaitingForOpenCall, Subject: m.Label(), Other: what}
}

// OpenPromotion objects to taking away a learner whose promotion may still land (rule R10.6). learner may be nil.
func OpenPromotion(v *facts.View, learner *facts.HostedMember) reason.Finding {
	switch {
	case learner == nil:
	case v.OpenCallsUnknown:
		return reason.Finding{Reason: reason.OpenCallsUnknown, Subject: learner.Label()}
	default:
		call := facts.OpenCall{Kind: facts.CallPromote, ClusterID: v.ClusterID, Member: learner.ID}
		if slices.Contains(v.OpenCalls, call) {
			return waitForOpenCall(v, learner, call)
		}
	}
	return reason.Finding{}
}

// mayVoteAfterElection reports whether a subject that does not serve may reach a healthy voter, although not the leader. Its
// vote is then needed as soon as that leader goes.
func (q *question) mayVoteAfterElection() bool {
	if q.subject.IsHealthy() || q.Linked(q.subject.ID, q.Leader).Holds() {
		return false
	}
	others, _ := q.otherVoters(isHealthy)
	return slices.ContainsFunc(others, func(m *facts.HostedMember) bool { return !q.Linked(q.subject.ID, m.ID).Fails() })
}

// checkNoOtherCall objects to a change of the voters while another call than this very one may still land.
func checkNoOtherCall(v *facts.View, m *facts.HostedMember, kind facts.CallKind) reason.Finding {
	if v.OpenCallsUnknown {
		return reason.Finding{Reason: reason.OpenCallsUnknown, Subject: m.Label()}
	}
	for _, call := range v.CallsThatMayLand() {
		if call.Member != m.ID || call.Kind != kind {
			return waitForOpenCall(v, m, call)
		}
	}
	return reason.Finding{}
}

// checkPeerLinks objects unless need of the staying voters all reach each other. One voter that reaches a quorum is not enough:
// its log may be too short to win an election. If the subject may be the leader, one of the healthy voters must also
// reach all others, since a voter that does not reach the next leader is down (invariant I17).
func (q *question) checkPeerLinks(staying members, need int) reason.Finding {
	if !q.LinksAsked && len(q.Links) == 0 {
		return reason.Finding{}
	}
	if !hasClique(q.View, nil, staying, need) {
		return q.missingLink(staying)
	}
	if q.Leader != 0 && q.Leader != q.subject.ID {
		return reason.Finding{}
	}
	rest, _ := q.otherVoters(isHealthy)
	if !slices.ContainsFunc(rest, func(m *facts.HostedMember) bool { return firstUnlinked(q.View, m, rest) == nil }) {
		return q.missingLink(rest)
	}
	return reason.Finding{}
}

// hasClique reports whether chosen, who all reach each other, can be filled up from candidates until they are size.
func hasClique(v *facts.View, chosen, candidates members, size int) bool {
	if len(chosen) >= size {
		return true
	}
	for i, m := range candidates {
		if firstUnlinked(v, m, chosen) == nil && hasClique(v, append(slices.Clip(chosen), m), candidates[i+1:], size) {
			return true
		}
	}
	return false
}

// firstUnlinked returns the first of others that is not known to be linked with m, or nil.
func firstUnlinked(v *facts.View, m *facts.HostedMember, others members) *facts.HostedMember {
	return facts.First(others, func(other *facts.HostedMember) bool { return other != m && !v.Linked(m.ID, other.ID).Holds() })
}

// missingLink names two of some voters that are not linked, or else two of which that is unknown.
func (q *question) missingLink(voters members) reason.Finding {
	var found reason.Finding
	for i, a := range voters {
		for _, b := range voters[i+1:] {
			switch linked := q.Linked(a.ID, b.ID); {
			case linked.Fails():
				return withOther(q.aboutMember(reason.WaitingForPeerLink), a.Label()+" and "+b.Label())
			case !linked.Holds() && found.Reason == "":
				found = withOther(q.aboutMember(reason.PeerLinkUnknown), a.Label()+" and "+b.Label())
			}
		}
	}
	return found
}
