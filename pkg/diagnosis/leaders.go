package diagnosis

import (
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// unlistedMembers finds endpoints that work although the member list lacks them. A member that was started with
// --force-new-cluster keeps the cluster ID and lists only itself, and the member list may have come from it.
func unlistedMembers(c *cluster) []Finding {
	if !c.listed || len(splitBrain(c)) > 0 {
		return nil
	}
	f := Finding{
		Code: "MemberNotListed", Severity: Warning,
		Remedy: c.fill("delete nothing. Run {members}, also against each other endpoint, and compare the answers", ""),
	}
	otherLeader := false
	for i := range c.Statuses {
		if s := &c.Statuses[i]; s.MemberID != 0 && c.memberWithID(s.MemberID) == nil {
			f.Members = append(f.Members, c.nameAt(s))
			f.Evidence = append(f.Evidence, c.cite(SourceStatus, "%s: member %x, leader %x", c.nameAt(s), s.MemberID, s.Leader))
			otherLeader = otherLeader || s.Leader != 0 && c.memberWithID(s.Leader) == nil
		}
	}
	for _, h := range c.Health {
		nodes := c.nodesAt(host(h.Endpoint))
		hasStatus := slices.ContainsFunc(c.Statuses, func(s Status) bool { return s.Endpoint == h.Endpoint })
		if h.Healthy && !hasStatus && len(nodes) == 1 && !c.hasMemberAt(h.Endpoint) && !c.hostsVoter(nodes[0]) {
			f.Members = append(f.Members, nodes[0])
			f.Evidence = append(f.Evidence, c.cite(SourceHealth, "%s is healthy", nodes[0]))
		}
	}
	// A must-gather asks only the endpoints in the member list. A restored API has the pods' status of the backup.
	for _, pod := range c.etcdPods() {
		node := pod.Spec.NodeName
		_, deleting := c.machineOf(node)
		stray := c.memberOn(node) == nil && c.node(node) != nil && c.works(node) && !deleting && !c.Restoring
		if stray && !slices.Contains(f.Members, node) && !c.within(restartTimeout, Later(c.startedAt(node), pod.CreationTimestamp.Time)) {
			f.Members, f.Evidence = append(f.Members, node), append(f.Evidence, c.cite(SourcePods, "%s is ready", pod.Name))
		}
	}
	if len(f.Members) == 0 {
		return nil
	}
	f.Message = "the member list lacks the etcd that answers on " + and(f.Members)
	f.Evidence = append(f.Evidence, c.cite(SourceMemberList, "the voting members are %s", and(names(c.voters()))))
	switch {
	case otherLeader || len(f.Members) > 1:
		f.Code, f.Severity, f.Message = SplitBrain, Critical, "probably a split brain: "+f.Message
		f.Remedy = joinSides
	case c.changing():
		// The files are not from the same moment, so a member may have been removed in between.
		f.Severity = Info
	}
	return []Finding{f}
}

// noLeader finds voters that passed the health check, but had no leader when they were asked for their status.
func noLeader(c *cluster) []Finding {
	f := Finding{Code: noLeaderCode, Severity: warnIf(!c.changing()), Remedy: checkElections}
	for _, m := range c.voters(answers) {
		if m.leaderless() {
			f.Members = append(f.Members, m.name)
			f.Evidence = append(f.Evidence, c.cite(SourceStatus, "%s: no leader in term %d", m.name, m.status.Term))
		}
	}
	f.Message = and(f.Members) + " had no leader for a moment while the data was collected"
	return f.ifAnyMember()
}

// falseVoters finds listed voters that Raft has as learners. Only hosts can tell, and they tell the operator.
func falseVoters(c *cluster) []Finding {
	var found []Finding
	for _, m := range c.members {
		if m.falseVoter {
			why := reason.Finding{Reason: reason.FalseVoter, Subject: m.name}
			found = append(found, Finding{
				Code: string(why.Reason), Severity: Warning, Members: []string{m.name}, Message: why.Message(), Remedy: why.Unblock(),
				Evidence: []Citation{c.cite(SourceMemberList, "%s is a voter", m.name)},
			})
		}
	}
	return found
}

// votersThatLearn finds members that contradict the member list. One that is new may have been promoted in between.
func votersThatLearn(c *cluster) []Finding {
	var found []Finding
	for _, m := range c.voters() {
		source := SourceStatus
		if m.health != nil && m.health.OfLearner() {
			source = SourceHealth
		} else if m.status == nil || !m.status.Learner || m.state == answers && m.health != nil {
			continue
		}
		found = append(found, Finding{
			Code: "VoterIsLearner", Severity: warnIf(!c.changing() || !c.within(joinTimeout, c.learnsSince(m))), Members: []string{m.name},
			Message: "the member list has " + m.name + " as a voter, but it answers as a learner, which serves no client; " +
				"so the list is in doubt, and the health of " + m.name + " is not known",
			Evidence: []Citation{c.cite(source, "%s answers as a learner", m.name), c.cite(SourceMemberList, "%s is a voter", m.name)},
			Remedy: drainNoOther + ". Ask it again: " + c.against(m, "etcdctl endpoint status -w table") +
				c.fill(". If it stays a learner, see {repair}", m.node),
		})
	}
	return found
}
