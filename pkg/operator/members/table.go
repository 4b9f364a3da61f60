package members

import (
	"cmp"
	"encoding/json"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

const (
	mebibyte = 1 << 20
	// slack is by how many MiB a database may differ from what is published, at least; slackParts of what is published is
	// the other limit.
	slack      = 16
	slackParts = 10
)

// row is what ConfigMap etcd-members says about one member, as JSON.
type row struct {
	Name string `json:"name"`
	// Role is leader, voter, learner or unstarted.
	Role string `json:"role"`
	// Health is healthy, unhealthy or unknown; a member that has not started has none to be known.
	Health string `json:"health"`
	// Version is etcd's, as the member reported it last; empty when it never did.
	Version string `json:"version,omitempty"`
	// DatabaseMiB is the size of the member's database, roughly and as it reported last; 0 when it never did.
	DatabaseMiB int64 `json:"databaseMiB,omitempty"`
	// Alarms are etcd's words for those that the member has.
	Alarms []string `json:"alarms,omitempty"`
	observe.ReportedLinks
	observe.ReportedOutage
	observe.ReportedVote
	observe.ReportedWeakness
	observe.ReportedTransfer
}

// table returns the data of the ConfigMap: key is the member's id in hexadecimal. A database size stays as it was published
// until it differs by more than a tenth and more than 16 MiB, so that a cluster at rest writes nothing.
func table(s *facts.Snapshot, broken []facts.Link, published map[string]string) map[string]string {
	data := make(map[string]string, len(s.Members))
	view := facts.NewView(s)
	for _, m := range view.SortedMembers {
		r := rowOf(m)
		r.Weakness, r.Transfer = view.Fault(m), m.Transfer
		for _, l := range broken {
			if l.From == m.ID {
				r.BrokenLinks = append(r.BrokenLinks, observe.ReportedLink{To: l.To.String(), Error: l.Error, Weakness: l.Weakness.Lasting()})
			}
		}
		var before row
		// What is not readable was not written by this controller, and is replaced.
		if json.Unmarshal([]byte(published[m.ID.String()]), &before) == nil {
			r.DatabaseMiB = settle(r.DatabaseMiB, before.DatabaseMiB)
			r.Version = cmp.Or(r.Version, before.Version)
		}
		if m.Started && m.Health == facts.Unhealthy {
			r.UnhealthySince = cmp.Or(before.UnhealthySince, s.ObservedAt.Add(-m.UnhealthyFor).UTC().Truncate(time.Second))
		}
		text, _ := json.Marshal(r) // Strings, numbers and times of this era always encode.
		data[m.ID.String()] = string(text)
	}
	return data
}

func rowOf(m *facts.HostedMember) row {
	r := row{Name: m.Label(), Role: string(m.Role), Health: m.CountsAs().String(), Version: m.Version}
	r.FalseVoter = m.FalseVoter
	r.DatabaseMiB = (m.DatabaseBytes + mebibyte - 1) / mebibyte
	if m.Corrupt.Holds() {
		r.Alarms = append(r.Alarms, "CORRUPT")
	}
	if m.NoSpace.Holds() {
		r.Alarms = append(r.Alarms, "NOSPACE")
	}
	return r
}

// settle returns the size to publish: the one published, unless it is too far off, or the member reported nothing.
func settle(now, published int64) int64 {
	if now == 0 || published == 0 {
		return max(now, published)
	}
	if difference := max(now-published, published-now); difference <= max(slack, published/slackParts) {
		return published
	}
	return now
}
