package observe

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// transferInterval is how long the figures of a snapshot stand. Each change is a write of the status, which starts a pass.
const transferInterval = 15 * time.Second

// silentTransferTimeout is how long they stand while the host does not answer.
const silentTransferTimeout = time.Minute

// ReportedTransfer is the part of a member's line in MembersConfigMap that says how far its snapshot is (rule R5.3).
type ReportedTransfer struct {
	Transfer facts.Transfer `json:"transfer,omitzero"`
}

type transferReport struct {
	facts.Transfer
	at time.Time
	// restarts counts how often the bytes began again, latest are the last ones, and furthest the most before a restart.
	restarts         int
	latest, furthest int64
}

// convertTransfers says how far members are with a snapshot, and for how long learners have made no progress. The operator's
// last report stands where hosts are not asked, as in a must-gather.
func (c *conversion) convertTransfers() {
	if !slices.ContainsFunc(c.s.Members, func(m facts.Member) bool { return m.Learner || m.Health != facts.Healthy }) {
		return
	}
	for _, m := range facts.NewView(&c.s).SortedMembers {
		if m.Health == facts.Healthy && !m.Learner {
			continue
		}
		reported := ReportedTransfer{c.memory.transfer(m.ID, c.Etcd.Hosts[cmp.Or(m.NodeName, facts.NodeName(m.Name))])}
		if table := c.Objects.Members; c.Etcd.Hosts == nil && table.Exists.Holds() {
			// A line that cannot be parsed reports nothing.
			_ = json.Unmarshal([]byte(table.Value.Data[m.ID.String()]), &reported)
		}
		if t := reported.Transfer; t.Receiving() || m.Learner && m.AppliedIndex == 0 && t.StoredBytes > facts.LargeDatabaseBytes {
			m.Transfer = t
		}
		if m.Learner {
			m.StalledFor = c.memory.stalledFor(m.Member)
		}
	}
}

// transfer returns what a host reports, or has reported a moment ago. A snapshot can fill the link that the answer needs.
func (m *Memory) transfer(member facts.MemberID, host Host) facts.Transfer {
	now, last := host.Status.Transfer, m.transfers[member]
	switch age := m.last.Sub(last.at); {
	case m.clock == nil:
	case last.Receiving() && (now.Receiving() && age < transferInterval || host.Error != "" && age < silentTransferTimeout):
		return last.Transfer
	default:
		if now.ReceivedBytes < last.latest {
			last.restarts, last.furthest = last.restarts+1, max(last.furthest, last.latest)
		}
		// A transfer that breaks off again and again must not look like progress for ever.
		if last.latest = now.ReceivedBytes; last.restarts > 1 && last.latest <= last.furthest {
			now = facts.Transfer{StoredBytes: now.StoredBytes}
		}
		last.Transfer, last.at = now, m.last
		m.transfers[member] = last
	}
	return now
}
