package diagnosis

import (
	"cmp"
	"slices"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

// linksDegraded is the operator's condition about broken links.
const linksDegraded = "EtcdPeerLinksDegraded"

// memberWeak is the code of the findings of weakMembers.
const memberWeak = "MemberWeak"

// judgeLinks keeps the broken links that the operator reports, unless the evidence contradicts them.
func (c *cluster) judgeLinks() {
	// The operator cannot publish without quorum.
	c.LinksStale = c.LinksStale || c.lostQuorum()
	for _, l := range c.Links {
		from, to := c.memberWithID(uint64(l.From)), c.memberWithID(uint64(l.To))
		if from == nil || to == nil || !c.listed {
			continue
		}
		if why := cmp.Or(c.contradicts(from, to), c.contradicts(to, from)); why != "" {
			c.Notes = append(slices.Clone(c.Notes), "The operator's report of a broken link from "+from.name+" to "+to.name+
				" is ignored, because "+why+".")
			continue
		}
		c.reported = append(c.reported, l)
	}
}

// reportsLink reports whether the operator says that the link of a trouble is broken, in either direction.
func (c *cluster) reportsLink(t trouble) bool {
	return slices.ContainsFunc(c.reported, func(l facts.Link) bool {
		ends := []string{c.nameOf(uint64(l.From)), c.nameOf(uint64(l.To))}
		return slices.Contains(ends, t.log.Member) && slices.Contains(ends, t.peer)
	})
}

// contradicts says what one end shows against the report of a broken link; it is empty if nothing does. A member that
// merely does not answer shows nothing: etcdctl may have run at the other end. And while the operator probes the link,
// neither does one that works, since connections that are open can outlast a new firewall rule.
func (c *cluster) contradicts(m, peer *member) string {
	switch {
	case m.state == fails && m.status == nil && (c.crashLoops(m.node) || c.notReady(m.node) != nil):
		return m.name + " is down"
	case c.LinksStale && m.state == answers && m.status != nil && m.status.Leader == peer.ID:
		return "the operator no longer updates it, and " + m.name + " follows " + peer.name + " as its leader"
	}
	return ""
}

// brokenLinks gives one finding for each pair of members that the operator reports.
func brokenLinks(c *cluster) (found []Finding) {
	cite := func(l facts.Link) Citation {
		return c.cite(Source(c.LinksFrom), "%s to %s: %s", c.known.Member(l.From).Label(), c.known.Member(l.To).Label(), l.Error)
	}
	withReported := *c.known.Snapshot
	withReported.Links = c.reported
	links := facts.NewView(&withReported).BrokenLinks()
	for i, l := range links {
		back := slices.IndexFunc(links, func(o facts.Link) bool { return o.From == l.To && o.To == l.From })
		if 0 <= back && back < i {
			continue
		}
		about := gate.AboutLink(c.known, l)
		f := Finding{
			Code: string(reason.PeerLinkBroken), Severity: Critical, Message: about.Message(), Remedy: about.Unblock() + c.caution(),
			Members:  []string{c.nameOf(uint64(l.From)), c.nameOf(uint64(l.To))},
			Evidence: []Citation{cite(l)},
		}
		if back > i {
			f.Message += "; the other direction fails too"
			f.Evidence = append(f.Evidence, cite(links[back]))
		}
		found = append(found, c.asReported(f))
	}
	return found
}

// asReported marks a finding that rests on the operator's report, if no operator keeps that current.
func (c *cluster) asReported(f Finding) Finding {
	if c.LinksStale {
		f.Severity, f.Message = Warning, "the operator's last report, which may be out of date, says that "+f.Message
	}
	return f
}

// weakMembers gives a finding for each member that its host has found unable to carry the quorum. The hosts of the
// stock operator measure nothing, so a report is then left over from before a rollback.
func weakMembers(c *cluster) (found []Finding) {
	for _, m := range c.members {
		if m.weakness == "" || c.Stock {
			continue
		}
		about := gate.AboutWeakness(m.name, m.weakness)
		f := Finding{
			Code: memberWeak, Severity: Critical, Members: []string{m.name}, Message: about.Message(), Remedy: about.Unblock(),
			Evidence: []Citation{c.cite("the host's measurements", "%s: %s", m.name, m.weakness)},
		}
		found = append(found, c.asReported(f))
	}
	return found
}

// bridges names the voters that the gate cannot spare because of a broken link. It asks about the best case, in which
// all works that is not known to fail. Like an eviction, an administrator may act at any later time.
func (c *cluster) bridges() (needed []string) {
	best := &facts.Snapshot{MemberList: facts.True, Links: slices.Clone(c.reported)}
	for _, m := range c.members {
		member := facts.Member{
			ID: facts.MemberID(m.ID), Name: m.name, Learner: m.Learner, Started: true, Health: facts.Healthy, Corrupt: facts.False,
			Weakness: m.weakness,
		}
		if m.unhealthy {
			member.Health = facts.Unhealthy
		} else if m.status != nil && m.status.Leader == m.ID {
			best.Leader = member.ID
		}
		best.Members = append(best.Members, member)
	}
	for _, t := range c.troubles {
		from, to := c.memberOn(t.log.Member), c.memberOn(t.peer)
		if t.breaksLink() && from != nil && to != nil && c.ofLink(t) && !c.reportsLink(t) {
			best.Links = append(best.Links, facts.Link{From: facts.MemberID(from.ID), To: facts.MemberID(to.ID), Reaches: facts.False})
		}
	}
	view := facts.NewView(best)
	for _, m := range view.SortedMembers {
		if _, no := gate.Ask(view, gate.Budget, m); !m.Learner && no.Reason == reason.WaitingForPeerLink {
			needed = append(needed, m.Name)
		}
	}
	return needed
}

// caution ends a remedy that takes a voter away, or may suggest it. It is empty if etcd can spare each voter, and if it
// has too few ever to spare one.
func (c *cluster) caution() string {
	switch bridges := c.bridges(); {
	case gate.SparesOne(len(c.voters())) && c.spareVoters() < 1:
		return ". Until more voters are healthy, do not restart, drain, defragment or remove one that is"
	case len(bridges) > 0:
		return ". Until the link works, do not restart, drain, defragment or remove " + and(bridges) + ", which etcd cannot spare"
	}
	return ""
}
