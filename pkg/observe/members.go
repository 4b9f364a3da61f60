package observe

import (
	"cmp"
	"encoding/json"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// convertMembers joins the member list with the probes of the same pass.
func (c *conversion) convertMembers() {
	c.s.ClusterID = c.Etcd.ClusterID
	c.s.MemberList = c.Etcd.MemberList
	probes := map[facts.MemberID]Probe{}
	for _, p := range c.Etcd.Probes {
		if p.OtherCluster != 0 {
			// Whatever answered there was not the member.
			p.Served, p.Status = facts.False, nil
		}
		probes[p.Member] = p
	}
	quorumAnswered := c.quorumOfVoters(func(m etcdclient.Member) bool { return probes[m.ID].Served.Holds() })
	for _, from := range c.Etcd.Members {
		c.s.Members = append(c.s.Members, c.convertMember(from, probes[from.ID], quorumAnswered))
	}
	c.s.Leader = c.leader(probes)
}

func (c *conversion) convertMember(from etcdclient.Member, probe Probe, quorumAnswered bool) facts.Member {
	m := facts.Member{
		ID: from.ID, Name: from.Name, PeerURLs: from.PeerURLs,
		Started: from.Started(), Learner: from.Learner || c.isFalseVoter(from), FalseVoter: c.isFalseVoter(from),
		CannotServe: probe.CannotServe, Corrupt: probe.Corrupt, NoSpace: probe.NoSpace, OtherCluster: probe.OtherCluster,
	}
	vote, asked := c.Etcd.Votes[m.ID]
	m.VoteUnconfirmed = asked && vote == facts.Unknown && !m.Learner
	addresses, err := facts.PeerAddresses(cmp.Or(m.Name, m.ID.String()), from.PeerURLs)
	c.report(err)
	m.PeerAddresses = addresses
	if probe.Status != nil {
		m.Version, m.DatabaseBytes, m.AppliedIndex = probe.Status.Version, probe.Status.DatabaseBytes, probe.Status.AppliedIndex
		m.Fragmented = facts.Known(facts.IsFragmented(m.DatabaseBytes, probe.Status.DatabaseUsed))
	}
	m.Health = health(probe.Served, quorumAnswered)
	if m.Health == facts.Unhealthy {
		m.UnhealthyFor = c.memory.lasting(unhealthy, m.ID)
	}
	return m
}

// ReportedVote is the part of a member's line in MembersConfigMap that names a false voter (rule R17.13).
type ReportedVote struct {
	FalseVoter bool `json:"falseVoter,omitempty"`
}

// isFalseVoter reports whether Raft has a listed voter as a learner. That never changes, so an earlier report counts
// where hosts have not answered or are not asked, as in a must-gather.
func (c *conversion) isFalseVoter(m etcdclient.Member) bool {
	if vote := c.Etcd.Votes[m.ID]; m.Learner || vote != facts.Unknown {
		return vote.Fails()
	}
	var reported ReportedVote
	if table := c.Objects.Members; table.Exists.Holds() {
		// A line that cannot be parsed reports nothing.
		_ = json.Unmarshal([]byte(table.Value.Data[m.ID.String()]), &reported)
	}
	return reported.FalseVoter
}

// convertDefragmenting keeps the lock of rule R18.2 when the operator has restarted or given up, or somebody else has asked.
// Only a kubelet ends a defragmentation that hangs. So without one the member is just unhealthy, and can be replaced.
func (c *conversion) convertDefragmenting() {
	for _, p := range c.Etcd.Probes {
		if !p.Defragmenting {
			continue
		}
		if m := facts.NewView(&c.s).Member(p.Member); m != nil && m.Node != nil && m.Node.Ready.Holds() {
			c.s.Defragmenting = max(c.s.Defragmenting, m.ID)
		}
	}
}

// health: docs/rules.md, "unhealthy". A probe that failed while no quorum answered either may say more about the operator's
// network than about the member.
func health(served facts.Fact, quorumAnswered bool) facts.Health {
	switch {
	case served.Holds():
		return facts.Healthy
	case served.Fails() && quorumAnswered:
		return facts.Unhealthy
	default:
		return facts.HealthUnknown
	}
}

// quorumOfVoters reports whether such is true for a quorum of the voters.
func (c *conversion) quorumOfVoters(such func(etcdclient.Member) bool) bool {
	voters, matching := 0, 0
	for _, m := range c.Etcd.Members {
		if m.Learner || c.isFalseVoter(m) {
			continue
		}
		voters++
		if such(m) {
			matching++
		}
	}
	return matching >= facts.Quorum(voters)
}

// leader is the member that a quorum of voters takes for the leader.
func (c *conversion) leader(probes map[facts.MemberID]Probe) facts.MemberID {
	for _, candidate := range c.Etcd.Members {
		names := func(m etcdclient.Member) bool {
			return probes[m.ID].Status != nil && probes[m.ID].Status.Leader == candidate.ID
		}
		if c.quorumOfVoters(names) {
			return candidate.ID
		}
	}
	return 0
}
