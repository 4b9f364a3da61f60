package diagnosis

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// probeTime is how long etcd's probes of a peer can go on failing after it is back.
const probeTime = 20 * time.Second

// restartLines is how often etcd logs a lost connection when a peer restarts once or twice.
const restartLines = 12

// trouble is what one member keeps logging, with one sign and about one peer.
type trouble struct {
	*sign
	activity
	// log and newest say who logged what. peer is a name, or empty.
	log    *Log
	newest *message
	peer   string
}

func (t trouble) cite() Citation {
	return Citation{File: t.log.File, Text: fmt.Sprintf("%s: %s from %s to %s: %s", words(" about ", t.log.Member, t.peer),
		count(t.Count, "line", "lines"), stamp(t.First), stamp(t.Last), t.newest.Text)}
}

// end is the time up to which a log's silence means that nothing happened.
func (c *cluster) end(l *Log) time.Time {
	if c.timed && c.works(l.Member) {
		return Later(l.To, c.At.Add(-c.Took))
	}
	return l.To
}

// shorterThan reports whether a log is that short, and all there is to go by.
func (c *cluster) shorterThan(l *Log, d time.Duration) bool {
	return c.HostFiles && !c.works(l.Member) && l.To.Sub(l.From) < d
}

// troublesIn returns what goes on until the end of a log, or keeps coming back. Lines without a code stay apart.
func (c *cluster) troublesIn(l *Log) []trouble {
	works := c.works(l.Member)
	if c.removed(l.Member) || !works && (c.excused(l.Member) || c.timed && !c.fails(l.Member) && !c.current(l.To)) {
		return nil
	}
	var all []trouble
	groups := map[*message][]*message{}
	for _, m := range l.newestFirst() {
		if m.Kind != "" || m.Level == LevelFatal {
			continue
		}
		s := signOf(m.Text)
		if s.code != "" && s.counts == atExit {
			s = unknownSign
		}
		if s.code == "" && m.Level == LevelInfo {
			continue
		}
		i := slices.IndexFunc(all, func(t trouble) bool { return t.sign == s && s.code != "" && t.newest.Peer == m.Peer })
		if i < 0 {
			i, all = len(all), append(all, trouble{sign: s, log: l, newest: m, peer: c.nameOf(m.Peer)})
		}
		groups[all[i].newest] = append(groups[all[i].newest], m)
	}
	var found []trouble
	for _, t := range all {
		end := c.end(l)
		// What ended with a restart is over. Times are known only to the second.
		from := Later(end.Add(-recent), l.last(Serving, 0).Add(time.Second))
		if works {
			from = Later(from, c.startedAt(l.Member))
		}
		if t.counts == ofPeer {
			from = Later(from, c.startedAt(t.peer))
		}
		// The leader logs that the data differs, and the repair restarts another member.
		for _, m := range c.members {
			if t.code == "HashesDiffer" && c.read(SourceAlarms) && len(c.Alarms) == 0 {
				from = Later(from, c.startedAt(m.node))
			}
		}
		if t.activity = activityOf(from, groups[t.newest]...); t.Count > 0 && c.goesOn(t, end, works) {
			// Of the two ends of a handshake, only one says what is wrong with the certificate.
			t.newest = cmp.Or(facts.First(groups[t.newest], func(m *message) bool {
				return strings.Contains(m.Text, "x509:") && !m.At.Before(from)
			}), t.newest)
			found = append(found, t)
		}
	}
	return found
}

// goesOn asks for more of a member that is known to work than of one whose log is all there is to go by.
func (c *cluster) goesOn(t trouble, end time.Time, works bool) bool {
	gone := c.listed && t.newest.Peer != 0 && c.memberWithID(t.newest.Peer) == nil
	switch {
	case t.counts == once:
		return true
	case t.counts == ofPeer && gone, c.excused(t.peer), gone && c.changing():
		return false
	case t.code == "Overloaded" && c.joins(t.log.Member) && c.changing():
		// A new member begins with a backlog.
		return false
	case t.code == noLeaderCode && (works || c.fails(t.log.Member) || !t.log.last(LeaderKnown, 0).Before(t.Last)):
		return false
	case t.recurs(end):
		return true
	case !t.reaches(end):
		return false
	case t.breaksLink() && t.Last.Sub(t.log.last(PeerActive, t.newest.Peer)) < probeTime:
		return false
	case t.counts == ofPeer && t.Count <= restartLines && !t.log.last(PeerActive, t.newest.Peer).Before(t.Last):
		return false
	case !works && t.probesHaveStopped(end):
		return false
	case t.breaksLink() && c.shorterThan(t.log, time.Minute):
		return true
	case !works:
		// A working member logs one failed connection, election or slow read now and then, but none of the other signs.
		return t.Count >= 3 || t.code != "" && (t.Count == 2 || t.counts == ongoing && !among("NoLeader SlowReads", t.code))
	case t.breaksLink() && (t.peer != "" || t.counts == ofPeer):
		return t.Count >= 3 && t.Last.Sub(t.since) >= probeTime
	}
	return t.minutes >= 3
}

// probesHaveStopped reports whether a log goes on without the failed probes that it had every five seconds. After a short
// fault, etcd does not log that the peer is back.
func (t trouble) probesHaveStopped(end time.Time) bool {
	regular := t.Count > 1 && t.Last.Sub(t.since) <= time.Duration(t.Count)*10*time.Second
	return regular && strings.Contains(t.newest.Text, "prober detected") && end.Sub(t.Last) > 30*time.Second
}

// ofLink reports whether a trouble is with the link itself, and not with a member that has a finding for being down.
func (c *cluster) ofLink(t trouble) bool {
	return !slices.ContainsFunc([]string{t.log.Member, t.peer}, func(node string) bool {
		down := c.fails(node) && (!c.lostQuorum() || node == t.peer && c.memberOn(node).status == nil && !c.logsSince(node, t.Last))
		// A failed probe stops a member that is cut off.
		exit := c.exitOf(node)
		exits := exit != nil && (node == t.peer || t.code != peerUnreachable || exit.code() != "StoppedFromOutside")
		return down || exits || c.notReady(node) != nil && !c.works(node)
	})
}

// logsSince reports whether the log of a member shows that it ran at about a time.
func (c *cluster) logsSince(node string, at time.Time) bool {
	l := c.logOf(node)
	return l != nil && at.Sub(l.To) < 5*time.Second
}

// loggedTroubles gives one finding for each sign.
func loggedTroubles(c *cluster) []Finding {
	var found []Finding
	for i := range signs {
		s := &signs[i]
		all := slices.DeleteFunc(slices.Clone(c.troubles), func(t trouble) bool {
			said := s.counts == ofPeer && (!c.ofLink(t) || c.reportsLink(t)) || s.endsEtcd() && c.exitOf(t.log.Member) != nil
			return t.sign != s || s.code == "" || said
		})
		if len(all) == 0 {
			continue
		}
		slices.SortStableFunc(all, func(a, b trouble) int { return b.Count - a.Count })
		where, members := whereabouts(all)
		f := Finding{
			Code: s.code, Severity: Warning, Members: members, Remedy: c.fill(s.remedy, all[0].log.Member),
			Message: s.what + " " + where + ": " + quote(all[0].newest.Text),
		}
		if s.counts == once || slices.Contains([]string{peerUnreachable, noLeaderCode, "ClusterIDMismatch"}, s.code) {
			f.Severity = Critical
		}
		if s.code == peerUnreachable && !slices.ContainsFunc(all, c.peerMayRun) {
			f.Message = "etcd probably does not run on " + and(peersOf(all)) + ": " + f.Message
		}
		// Go says "has expired or is not yet valid" of both.
		if strings.Contains(all[0].newest.Text, "not yet valid") && strings.Contains(all[0].newest.Text, " is before ") {
			f.Message = "a clock is probably wrong, since a certificate is not yet valid: " + f.Message
		} else if strings.Contains(all[0].newest.Text, "has expired") && strings.Contains(all[0].newest.Text, " is after ") {
			f.Message = strings.Replace(f.Message, "a certificate", "an expired certificate", 1)
		}
		if s.counts == ofPeer || s.breaksLink() {
			f.Remedy += c.caution()
		}
		for _, t := range all {
			f.Evidence = append(f.Evidence, t.cite())
		}
		found = append(found, f)
	}
	return found
}

// peerMayRun is false if connections to a peer are refused, and nothing shows that it runs.
func (c *cluster) peerMayRun(t trouble) bool {
	return t.peer == "" || !strings.Contains(t.newest.Text, "connection refused") || c.works(t.peer) || c.logsSince(t.peer, t.Last)
}

func peersOf(all []trouble) (peers []string) {
	for _, t := range all {
		peers = append(peers, t.peer)
	}
	return distinct(peers)
}

// whereabouts says where troubles are, and returns the members that they involve.
func whereabouts(all []trouble) (where string, members []string) {
	var links []string
	for _, t := range all {
		members = append(members, t.log.Member)
		if t.peer == "" {
			continue
		}
		members = append(members, t.peer)
		if slices.ContainsFunc(all, func(o trouble) bool { return o.log.Member == t.peer && o.peer == t.log.Member }) {
			links = append(links, "between "+min(t.log.Member, t.peer)+" and "+max(t.log.Member, t.peer))
		} else {
			links = append(links, "from "+t.log.Member+" to "+t.peer)
		}
	}
	members = distinct(members)
	if odd := oddOneOut(all); odd != "" {
		return "between " + odd + " and its peers", members
	}
	if links = distinct(links); len(links) > 2 {
		return "between " + and(members), members
	}
	return cmp.Or(and(links), "on "+and(members)), members
}

// oddOneOut returns the member at one end of all troubles between members, if it has them with several peers.
func oddOneOut(all []trouble) string {
	all = slices.DeleteFunc(slices.Clone(all), func(t trouble) bool { return t.peer == "" })
	if len(all) == 0 {
		return ""
	}
	ends := slices.DeleteFunc([]string{all[0].log.Member, all[0].peer}, func(end string) bool {
		return slices.ContainsFunc(all, func(t trouble) bool { return t.log.Member != end && t.peer != end })
	})
	if len(ends) != 1 {
		return ""
	}
	return ends[0]
}

// otherWarnings quotes what goes on and has no finding of its own.
func otherWarnings(c *cluster) []Finding {
	all := slices.DeleteFunc(slices.Clone(c.troubles), func(t trouble) bool { return t.code != "" })
	severity := func(t trouble) Severity {
		return warnIf(t.sign == unknownSign && (!c.works(t.log.Member) || t.newest.Level == LevelError && !c.changing()))
	}
	slices.SortStableFunc(all, func(a, b trouble) int { return cmp.Or(rank(severity(a))-rank(severity(b)), b.Count-a.Count) })
	if len(all) == 0 {
		return nil
	}
	f := Finding{
		Code: "LogWarnings", Severity: severity(all[0]), Message: "etcd on " + all[0].log.Member + " keeps logging " + quote(all[0].newest.Text),
		Remedy: "no rule takes these lines for a known fault. If etcd misbehaves, look them up in etcd's issue tracker",
	}
	for _, t := range all {
		f.Members, f.Evidence = distinct(append(f.Members, t.log.Member)), append(f.Evidence, t.cite())
	}
	return []Finding{f}
}

// lastWarning quotes a warning that a log ends with, for when there is nothing else to say; empty if none does.
func (c *cluster) lastWarning() string {
	for _, l := range c.Logs {
		if at := stoppedAt(l); !at.IsZero() && !c.works(l.Member) {
			return "etcd on " + l.Member + " was stopped at " + stamp(at) + ", where its log ends"
		}
		for _, m := range l.newestFirst() {
			if m.Level > LevelInfo && l.To.Sub(m.At) < time.Second && signOf(m.Text).counts != never && !c.works(l.Member) {
				return "the log of " + l.Member + " ends with " + quote(m.Text)
			}
		}
	}
	return ""
}

// lately returns a kind of event that the logs have in their last hour, with the peer and the text of each.
func (c *cluster) lately(kind EventKind) (all []trouble) {
	for _, l := range c.Logs {
		for _, m := range l.newestFirst() {
			if m.Kind == kind && c.current(c.asIfNow(l, m.At)) {
				all = append(all, trouble{activity: activityOf(c.end(l).Add(-recent), m), log: l, newest: m, peer: c.nameOf(m.Peer)})
			}
		}
	}
	return slices.DeleteFunc(all, func(t trouble) bool { return t.Count == 0 })
}
