package observe

import "github.com/openshift/cluster-etcd-operator/pkg/decide/facts"

// convertLinks counts for how long each link has failed (rule R21.4). A link to a member that is down, or has moved, fails
// for a reason that is reported elsewhere.
func (c *conversion) convertLinks() {
	runs := map[facts.MemberID]bool{}
	for _, p := range c.Etcd.Probes {
		runs[p.Member] = p.Status != nil && p.OtherCluster == 0
	}
	for _, m := range c.s.Members {
		runs[m.ID] = runs[m.ID] && !m.Unreachable
	}
	c.s.LinksAsked = c.Etcd.LinksAsked
	for _, l := range c.Etcd.Links {
		key := observation{subject: unlinked, member: l.From, peer: l.To}
		// An outage that is over may have been that of the member. It only keeps a report that was made while it lasted.
		if l.FailedFor = 0; l.Reaches.Fails() && runs[l.To] && (l.Weakness != facts.WeakRecovering || c.memory.hadLasted(key, facts.LinkBrokenAfter)) {
			l.FailedFor = c.memory.since(key)
		}
		c.s.Links = append(c.s.Links, l)
	}
}
