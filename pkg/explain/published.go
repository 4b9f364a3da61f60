package explain

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/membership"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/names"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

// ReadingKey is the key beside Key that has what etcd told the operator, for a reader who cannot ask etcd.
const ReadingKey = "reading.v1.json"

// Reading returns the value of ReadingKey. It has no statuses, whose figures would be as old as the document.
func Reading(etcd observe.Etcd, s *facts.Snapshot) ([]byte, error) {
	probes := slices.Clone(etcd.Probes)
	for i := range probes {
		probes[i].Status = nil
	}
	return json.Marshal(map[string]any{
		"MemberList": etcd.MemberList, "ClusterID": etcd.ClusterID, "Members": etcd.Members, "Probes": probes,
		"Alarms": etcd.Alarms, "Votes": etcd.Votes, "Links": facts.NewView(s).BrokenLinks(),
	})
}

// readPublished reads the operator's document unless the operator was rolled back, and returns its reading of etcd.
func (i *Inspection) readPublished(g *mustgather.Gathered) (reading observe.Etcd) {
	c := facts.Find(g.ConfigMaps, func(c corev1.ConfigMap) bool { return c.Name == ConfigMap })
	if c == nil || HandedBack(&g.Objects) {
		return reading
	}
	err := errors.Join(json.Unmarshal([]byte(c.Data[Key]), &i.Published), json.Unmarshal([]byte(cmp.Or(c.Data[ReadingKey], "{}")), &reading))
	if err != nil {
		i.Published, i.Unreadable = nil, fmt.Errorf("read ConfigMap %s in %s: %w", ConfigMap, Namespace, err)
	} else if c.Data[ReadingKey] == "" && i.Published != nil {
		return i.Published.oldReading()
	}
	return reading
}

// oldReading stands in for the reading, which earlier releases do not publish.
func (e *Explanation) oldReading() observe.Etcd {
	id := func(text string) facts.MemberID {
		n, _ := names.ParseID(text) // 0 is the ID of no member.
		return facts.MemberID(n)
	}
	r := observe.Etcd{MemberList: facts.Known(e.Facts.MembersKnown), Votes: map[facts.MemberID]facts.Fact{}}
	for _, m := range e.Members {
		p := observe.Probe{Member: id(m.MemberID), Error: string(m.Error)}
		if m.Health == healthWords[facts.Healthy] {
			p.Served = facts.True
		} else if m.Health == healthWords[facts.Unhealthy] || m.Started && e.Quorum.Held.Fails() {
			p.Served = facts.False
		}
		for kind, name := range alarmNames {
			if slices.Contains(m.Alarms, name) {
				r.Alarms = append(r.Alarms, etcdclient.Alarm{Member: p.Member, Kind: kind})
			}
		}
		if m.FalseVoter {
			r.Votes[p.Member] = facts.False
		}
		p.Corrupt, p.NoSpace = etcdclient.AlarmsOf(p.Member, r.Alarms)
		member := etcdclient.Member{ID: p.Member, Name: m.Name, PeerURLs: m.PeerURLs, Learner: !m.Voting}
		if m.Started {
			// The document lacks the client URL, which marks a member as started.
			member.ClientURLs = []string{""}
		}
		r.Members, r.Probes = append(r.Members, member), append(r.Probes, p)
	}
	for _, l := range e.BrokenLinks {
		r.Links = append(r.Links, facts.Link{
			From: id(l.FromID), To: id(l.ToID), Reaches: facts.False, Error: l.Error, Weakness: l.Weakness, FailedFor: facts.LinkBrokenAfter,
		})
	}
	return r
}

// waits returns why the operator does not make each change. The document lags behind, and is not quoted if it is about
// other members than there are now.
func (e *Explanation) waits(now *facts.Snapshot) map[diagnosis.Change]string {
	if now.MemberList.Holds() && (len(e.Members) != len(now.Members) || slices.ContainsFunc(now.Members, func(m facts.Member) bool {
		return !slices.ContainsFunc(e.Members, func(p Member) bool { return p.MemberID == m.ID.String() && p.Voting != m.Learner })
	})) {
		return nil
	}
	said := map[diagnosis.Change]string{{Kind: diagnosis.Install}: e.Rollout.Message}
	if m := e.Membership; m.Reason != string(reason.MembershipAsExpected) {
		said[diagnosis.Change{Kind: diagnosis.Join}], said[diagnosis.Change{Kind: diagnosis.Leave}] = m.Message, m.Message
	}
	if len(e.Guard.Holds) > 0 {
		said[diagnosis.Change{Kind: diagnosis.Drain}] = e.Guard.Holds[0].Message
	}
	kinds := map[string]string{
		"AddLearner": diagnosis.Join, "PromoteLearner": diagnosis.Join, "RemoveMember": diagnosis.Leave, "InstallRevision": diagnosis.Install,
	}
	for _, r := range slices.Backward(e.Refused) {
		node := cmp.Or(r.Node, facts.First(e.Members, func(m Member) bool { return Text(m.MemberID) == r.MemberID }).Node)
		if kind := kinds[r.Action]; kind != "" && node != "" && !membership.Rests(reason.Reason(r.Reason)) {
			said[diagnosis.Change{Kind: kind, Node: string(node)}] = r.Message
			if r.Reason == string(reason.LearnerOpensDatabase) {
				said[diagnosis.Change{Kind: diagnosis.Open, Node: string(node)}] = r.Message
			}
		}
	}
	return said
}
