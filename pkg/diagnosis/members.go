package diagnosis

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/remedy"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

const (
	drainNoOther  = "do not drain or restart another control-plane node"
	keepMembers   = remedy.KeepAll
	replaceMember = "Replacing an unhealthy etcd member"
	joinSides     = "drain no node and delete nothing. Back up each side, decide which holds the data to keep, and stop etcd on the other"
)

// splitBrain finds endpoints of another cluster. One that was started with --force-new-cluster keeps the cluster ID, and
// shows only by having a leader of its own.
func splitBrain(c *cluster) []Finding {
	f := Finding{Code: SplitBrain, Severity: Critical, Remedy: joinSides}
	var ids, leaders []string
	for i := range c.Statuses {
		s := &c.Statuses[i]
		f.Evidence = append(f.Evidence, c.cite(SourceStatus, "%s: cluster %x, leader %x, term %d, revision %d",
			c.nameAt(s), s.ClusterID, s.Leader, s.Term, s.Revision))
		if s.ClusterID != c.id {
			f.Members, ids = append(f.Members, c.nameAt(s)), append(ids, hex(s.ClusterID))
		} else if s.Leader != 0 && s.Leader == s.MemberID && !slices.Contains(leaders, c.nameAt(s)) {
			leaders = append(leaders, c.nameAt(s))
		}
	}
	strayList := len(c.Members) > 0 && !c.listed
	if strayList {
		f.Evidence = append(f.Evidence, c.cite(SourceMemberList, "the member list came from cluster %x, and is ignored", c.ClusterID))
	}
	switch {
	case len(ids) == 1 && len(c.Statuses) == 2:
		// Nothing shows which of the two has strayed.
		f.Members = []string{c.nameAt(&c.Statuses[0]), c.nameAt(&c.Statuses[1])}
		f.Message = fmt.Sprintf("split brain: %s answer for different etcd clusters, %x and %x",
			and(f.Members), c.Statuses[0].ClusterID, c.Statuses[1].ClusterID)
	case len(ids) > 1:
		f.Message = fmt.Sprintf("split brain: the addresses of %s answer for other etcd clusters, %s instead of %x",
			and(f.Members), and(slices.Compact(ids)), c.id)
	case len(ids) > 0:
		f.Message = fmt.Sprintf("split brain: %s is not healthy, because its address answers for another etcd cluster, %s instead of %x",
			f.Members[0], ids[0], c.id)
	case strayList:
		f.Message = fmt.Sprintf("split brain: the member list is of etcd cluster %x, but the endpoints are of %x", c.ClusterID, c.id)
	case len(leaders) > 1:
		f.Members, f.Message = leaders, "probably a split brain: "+and(leaders)+" each claim to be the leader"
	default:
		return nil
	}
	return []Finding{f}
}

var alarmText = regexp.MustCompile(`(?:memberID:(\d+) +)?alarm:(NOSPACE|CORRUPT)`)

// activeAlarms matches how etcdctl, and etcd's log, go on to name alarms.
var activeAlarms = regexp.MustCompile(`(Active Alarm\(s\):|ALARM |alarm raised).*|alarm \w+ raised`)

// alarmsIn returns the alarms that an error text of etcd or etcdctl names. MemberID is 0 if it does not say whose.
func alarmsIn(text string) (found []Alarm) {
	for _, match := range alarmText.FindAllStringSubmatch(text, -1) {
		id, _ := strconv.ParseUint(match[1], 10, 64)
		found = append(found, Alarm{MemberID: id, Kind: match[2]})
	}
	active := activeAlarms.FindString(text)
	if strings.Contains(active, "NOSPACE") || strings.Contains(text, "database space exceeded") || strings.Contains(text, "exceeded backend quota") {
		found = append(found, Alarm{Kind: "NOSPACE"})
	}
	if strings.Contains(active, "CORRUPT") || strings.Contains(text, "corrupt cluster") {
		found = append(found, Alarm{Kind: "CORRUPT"})
	}
	return found
}

// alarms reports each kind of alarm once. Any member's alarm stops the whole cluster, even after the member was removed.
func alarms(c *cluster) []Finding {
	owners, evidence := map[string][]uint64{}, map[string][]Citation{}
	note := func(citation Citation, found ...Alarm) {
		for _, a := range found {
			if !slices.ContainsFunc(evidence[a.Kind], func(e Citation) bool { return e.File == citation.File }) {
				evidence[a.Kind] = append(evidence[a.Kind], citation)
			}
			if a.MemberID != 0 && !slices.Contains(owners[a.Kind], a.MemberID) {
				owners[a.Kind] = append(owners[a.Kind], a.MemberID)
			}
		}
	}
	for _, a := range c.Alarms {
		note(c.cite(SourceAlarms, "%s, raised by member %x", a.Kind, a.MemberID), a)
	}
	for i := range c.Statuses {
		if s := &c.Statuses[i]; s.ClusterID == c.id {
			text := strings.Join(s.Errors, "; ")
			note(c.cite(SourceStatus, "%s: %s", c.nameAt(s), text), alarmsIn(text)...)
		}
	}
	for _, h := range c.Health {
		note(c.cite(SourceHealth, "%s: %s", h.Endpoint, h.Error), alarmsIn(h.Error)...)
	}
	for _, m := range c.members {
		note(c.cite(SourceHealth, "%s: %s", m.name, m.probe.Error), alarmsIn(m.probe.Error)...)
	}
	// A condition may outlast the alarm that it quotes, so it only counts if etcd itself was not asked.
	if !c.read(SourceAlarms) && len(c.voters(answers)) == 0 && !c.OperatorAway {
		for _, k := range c.conditions {
			note(c.cite(k.source, "%s: %s", k.kind, k.message), alarmsIn(k.message)...)
		}
		for _, l := range c.Logs {
			for _, m := range l.newestFirst() {
				if strings.HasPrefix(m.Text, "alarm disarmed") || l.To.Sub(m.At) > 5*time.Minute || !c.current(c.asIfNow(l, m.At)) {
					break
				}
				note(Citation{File: l.File, Text: stamp(m.At) + ": " + m.Text}, alarmsIn(m.Text)...)
			}
		}
	}
	var found []Finding
	for _, kind := range slices.Sorted(maps.Keys(evidence)) {
		found = append(found, c.alarm(kind, owners[kind], evidence[kind]))
	}
	return found
}

func (c *cluster) alarm(kind string, owners []uint64, evidence []Citation) Finding {
	f := Finding{Code: AlarmRaised, Severity: Outage, Evidence: evidence}
	var whose []string
	for _, id := range owners {
		switch m := c.memberWithID(id); {
		case m != nil:
			f.Members, whose = append(f.Members, m.name), append(whose, m.name)
		case c.listed:
			whose = append(whose, "a member that is gone ("+hex(id)+")")
		default:
			whose = append(whose, "member "+hex(id))
		}
	}
	f.Message = words(" of ", "etcd accepts no writes because of the "+kind+" alarm", and(whose))
	hasRoom := len(c.databases()) > 0 && len(databaseSize(c)) == 0
	switch {
	case c.listed && len(owners) > 0 && len(f.Members) == 0 && (kind != "NOSPACE" || hasRoom):
		f.Remedy = "the alarm outlives its member. Run " + c.against(nil, disarm)
	case kind == "NOSPACE":
		f.Message, f.Evidence = words("; ", f.Message, c.mostObjects()), append(f.Evidence, c.citeObjects()...)
		f.Remedy, f.defragments = c.endNoSpace()+c.caution(), true
	default:
		// Each member hashes up to its own revision, so hashes can be compared only while the alarm stops all writes.
		f.Remedy = "compare the members with " + c.against(nil, "etcdctl endpoint hashkv --cluster --command-timeout=1m") + ", " +
			c.repairData() + ". Once the member that differs is out of the cluster, run " + c.against(nil, disarm)
	}
	return f
}

func (c *cluster) repairData() string {
	return "back up every member, and see " + c.manual(differentData, replaceMember) + c.caution()
}

// CountQuorum is countQuorum for a pass of the operator, which has no evidence besides its probes.
func CountQuorum(v *facts.View, probes []observe.Probe) (held facts.Fact, healthy int) {
	c := &cluster{known: v, listed: v.MemberList.Holds()}
	if c.listed {
		c.addMembers(probes)
	}
	return c.countQuorum()
}

// countQuorum says whether the voters that are known to be healthy are a quorum, and how many they are. A voter that was
// not asked, or whose alarms are not known, may be one.
func (c *cluster) countQuorum() (held facts.Fact, healthy int) {
	voters := c.voters()
	healthy = facts.Count(voters, func(m *member) bool { return m.votes })
	possible := facts.Count(voters, func(m *member) bool { return m.votes || !m.unhealthy })
	// Without health checks, a host that is down only lacks its row in the status.
	checked := slices.ContainsFunc(c.members, func(m *member) bool { return m.probe.Served != facts.Unknown })
	leaderless := !checked && len(c.voters(answers)) == 0 && len(c.voters(fails)) > 0 && len(c.Statuses) > 0
	if need := facts.Quorum(len(voters)); len(voters) > 0 && !c.askedOnlyOne() && (healthy >= need || possible < need || leaderless) {
		held = facts.Known(healthy >= need)
	}
	return held, healthy
}

// spareVoters is how many more voters may fail, if all are healthy that are not known to be otherwise.
func (c *cluster) spareVoters() int {
	return facts.Count(c.voters(), func(m *member) bool { return !m.unhealthy }) - facts.Quorum(len(c.voters()))
}

// lostQuorum reports whether so many voters fail that the others are no quorum, and nothing proves that there is one.
func (c *cluster) lostQuorum() bool { return c.tooFewAnswer() && !c.provesQuorum() }

// provesQuorum reports whether a health check passed, which is a linearizable read. The files are not from one moment, so
// that does not count if others show too many members to be down.
func (c *cluster) provesQuorum() bool {
	up := facts.Count(c.voters(), func(m *member) bool {
		leaderless := m.status != nil && (m.status.Leader == 0 || m.status.ClusterID != c.id)
		runs := c.notReady(m.node) == nil && !observe.PodReady(c.podOn(m.node)).Fails() && c.exitOf(m.node) == nil
		return !m.unhealthy || m.state == fails && !leaderless && runs
	})
	return up >= facts.Quorum(len(c.voters())) &&
		slices.ContainsFunc(c.voters(answers), func(m *member) bool { return m.health != nil && m.health.Healthy && !m.unhealthy })
}

// askedOnlyOne reports whether all that etcdctl shows is one silent endpoint, of a cluster that may have quorum without it.
func (c *cluster) askedOnlyOne() bool {
	return !c.listed && len(c.members) == 1 && c.members[0].state == fails && len(c.Statuses) == 0 && c.desired() != 1 && c.desired() != 2
}

// tooFewAnswer leaves out a quorum that only alarms have cost, since those have their own finding.
func (c *cluster) tooFewAnswer() bool {
	held, _ := c.countQuorum()
	return held.Fails() && len(c.voters(fails)) > 0
}

// quorumLostInLogs stands in where no member was asked: most logs, and two at least, end without a leader or with a crash.
func (c *cluster) quorumLostInLogs() []Finding {
	f := Finding{Code: QuorumLost, Severity: Outage, Remedy: c.regainQuorum()}
	leaderless := func(l *Log) *trouble {
		return facts.Find(c.troubles, func(t trouble) bool { return t.log == l && t.code == noLeaderCode })
	}
	for _, l := range c.Logs {
		if t := leaderless(l); t != nil {
			f.Members, f.Evidence = append(f.Members, l.Member), append(f.Evidence, t.cite())
		} else if e := c.exitOf(l.Member); e != nil {
			f.Members, f.Evidence = append(f.Members, l.Member), append(f.Evidence, Citation{e.file, l.Member + " exited at " + stamp(e.at)})
		} else if t := facts.Find(c.troubles, func(t trouble) bool {
			// A member that is killed logs nothing. Its log just ends, and a peer without a leader finds it gone.
			return t.code == peerUnreachable && t.peer == l.Member && !c.logsSince(l.Member, t.Last) && leaderless(t.log) != nil &&
				(!c.peerMayRun(t) || t.since.Sub(l.To) > -probeTime)
		}); t != nil {
			f.Members, f.Evidence = append(f.Members, l.Member), append(f.Evidence, t.cite())
		}
	}
	if len(c.voters(answers, fails)) > 0 && !c.askedOnlyOne() || len(f.Members) < 2 ||
		2*len(f.Members) < max(len(c.Logs), len(c.voters()), len(c.etcdPods())) {
		return nil
	}
	f.Message = "quorum is probably lost: the logs of " + and(f.Members) + " end without a leader, with an exit or early"
	return []Finding{f}
}

func (c *cluster) regainQuorum() string {
	return remedy.RegainQuorum("most", "see "+c.manual("restore.md", "Disaster recovery"))
}

func quorumLost(c *cluster) []Finding {
	if !c.lostQuorum() {
		return c.quorumLostInLogs()
	}
	all, failing := len(c.voters()), c.voters(fails)
	healthy := slices.DeleteFunc(c.voters(answers), func(m *member) bool { return m.unhealthy })
	f := Finding{
		Code: QuorumLost, Severity: Outage, Members: names(failing),
		Message: fmt.Sprintf("quorum is lost: %d of %d voting members are healthy (etcd needs %d)",
			len(healthy), all, facts.Quorum(all)),
		Remedy: c.regainQuorum(),
	}
	for _, m := range failing {
		f.Evidence = append(f.Evidence, c.whyDown(m)...)
	}
	if !c.listed {
		f.Message = fmt.Sprintf("quorum is probably lost: %d of %d endpoints are not healthy", len(failing), all)
		if len(failing) == all {
			f.Message = "quorum is probably lost: no endpoint is healthy"
		}
	}
	if c.listed && c.spareVoters() >= 0 {
		f.Message = "quorum is probably lost: no member is known to be healthy"
	}
	if leaderless := facts.Count(failing, (*member).leaderless); leaderless > 0 {
		f.Message += ", and " + count(leaderless, "member answers", "members answer") + " without a leader"
	}
	if away := slices.DeleteFunc(failing, func(m *member) bool { return c.notReady(m.node) == nil }); len(away) > 0 {
		f.Message += "; NotReady: " + and(names(away))
		if said := c.notReady(away[0].node).Message; said != "" {
			f.Message += ": " + quote(said)
		}
	}
	return []Finding{f}
}

func (c *cluster) whyDown(m *member) (why []Citation) {
	if m.probe.Served.Fails() {
		why = append(why, c.cite(SourceHealth, "%s", words(": ", m.name, m.probe.Error)))
	}
	if m.leaderless() {
		why = append(why, c.cite(SourceStatus, "%s answers, but has no leader", m.name))
	}
	if c.listed && m.Name == "" {
		why = append(why, c.cite(SourceMemberList, "member %x has never started", m.ID))
	}
	for _, t := range c.troubles {
		if t.counts == ofPeer && (t.peer == m.name || t.log.Member == m.name) {
			why = append(why, t.cite())
		}
	}
	return why
}

// peersMissNothing reports whether a member's pod is ready, and no log has had a line about it in the last minutes.
func (c *cluster) peersMissNothing(m *member) bool {
	return observe.PodReady(c.podOn(m.node)).Holds() && c.node(m.node) != nil && c.read(SourceLogs) && !slices.ContainsFunc(c.Logs, func(l *Log) bool {
		return l.last("", m.ID).After(c.At.Add(-c.Took - 5*time.Minute))
	})
}

func membersDown(c *cluster) []Finding {
	if c.lostQuorum() {
		return nil
	}
	var found []Finding
	unreached := Finding{Code: "MembersNotReached", Severity: Critical,
		Remedy: "restore nothing, and drain no control-plane node. Check the network and the firewalls to TCP port 2379 of these members"}
	for _, m := range c.voters(fails) {
		if m.status != nil && m.status.ClusterID != c.id {
			continue
		}
		if c.tooFewAnswer() && m.status == nil && c.awaySince(m.node).IsZero() && c.exitOf(m.node) == nil {
			unreached.Members, unreached.Evidence = append(unreached.Members, m.name), append(unreached.Evidence, c.whyDown(m)...)
			continue
		}
		f := Finding{
			Code: MemberDown, Severity: Critical, Members: []string{m.name}, Evidence: c.whyDown(m),
			Message: "member " + m.name + " is down" + since(c.awaySince(m.node)),
			Remedy:  drainNoOther + ". Check the host, and " + c.logsOf(m.node, "etcd"),
		}
		if m.leaderless() {
			f.Message = "member " + m.name + " is cut off from the others: it runs, but has no leader"
			f.Remedy = drainNoOther + ". Check the network and the firewalls between it and the others, on TCP port 2380"
		} else if c.listed && m.Name == "" {
			f.Message = "member " + m.name + " was added as a voter, but has never started"
		} else if m.status != nil {
			f.Message = "member " + m.name + " runs and has a leader, but fails its health check" + since(c.awaySince(m.node))
			f.Remedy = drainNoOther + ". On its host, " + checkDisk
		} else if c.notReady(m.node) != nil {
			f.Message += ", and its Node is NotReady"
		} else if c.crashLoops(m.node) {
			f.Message += ", and its container keeps crashing"
		} else if c.peersMissNothing(m) {
			f.Message = "member " + m.name + " did not answer etcdctl, although its pod is ready and its peers log no failure"
			f.Remedy = drainNoOther + ". Check the network and the firewalls to its TCP port 2379"
		}
		if why := c.plannedWork(m.node); why != "" {
			f.Code, f.Severity, f.Message = MemberRestarting, Info, "member "+m.name+" is away because "+why
			f.Remedy = "wait, and drain no other control-plane node meanwhile"
		}
		if c.askedOnlyOne() {
			f.Remedy += ". Ask the other members too: only this one was checked"
		} else if c.spareVoters() < 1 {
			f.Message += "; one more failure loses quorum"
		} else if bridges := c.bridges(); len(bridges) > 0 {
			f.Message += "; with the broken link, etcd cannot spare " + and(bridges)
		}
		found = append(found, f)
	}
	unreached.Message = "etcdctl could not reach " + and(unreached.Members) + " on the client port, but quorum holds: " +
		"a linearizable read on " + and(names(c.voters(answers))) + " succeeded"
	return append(unreached.ifAnyMember(), found...)
}

// diverge reports whether two members cannot have applied the same log. An entry raises the revision by one at most.
func diverge(a, b *Status) bool {
	if a.AppliedIndex < b.AppliedIndex {
		a, b = b, a
	}
	// The revision and the index are not read together, so the revision may include entries that are being applied.
	applying := func(s *Status) int64 { return int64(max(s.Index, s.AppliedIndex) - s.AppliedIndex) }
	entries, slack := int64(a.AppliedIndex-b.AppliedIndex), max(applying(a), applying(b))
	if entries > 0 {
		slack += 100
	}
	ahead := a.Revision - b.Revision
	return ahead < -slack || ahead > entries+slack
}

func revisionsDiffer(c *cluster) []Finding {
	compared := slices.DeleteFunc(slices.Clone(c.members), func(m *member) bool {
		return m.status == nil || m.status.ClusterID != c.id || m.status.Revision == 0 || m.status.AppliedIndex == 0
	})
	f, most := Finding{Code: RevisionsDiffer, Severity: Critical, Remedy: c.repairData()}, 1
	for _, m := range compared {
		f.Evidence = append(f.Evidence, c.cite(SourceStatus, "%s: revision %d at applied index %d",
			m.name, m.status.Revision, m.status.AppliedIndex))
		others := slices.DeleteFunc(slices.Clone(compared), func(o *member) bool { return !diverge(m.status, o.status) })
		if len(others) > most {
			f.Members, most = nil, len(others)
		}
		if len(others) == most {
			f.Members = append(f.Members, m.name)
		}
	}
	f.Message = "the data of " + and(f.Members) + " probably differs: the members' revisions do not match their applied index"
	return f.ifAnyMember()
}

func slowAnswers(c *cluster) []Finding {
	f := Finding{Code: "SlowHealthCheck", Severity: Info, Remedy: checkDisk}
	for _, m := range c.voters(answers) {
		if m.health != nil && m.health.Took >= time.Second {
			f.Members = append(f.Members, m.name)
			f.Evidence = append(f.Evidence, c.cite(SourceHealth, "%s: took %s", m.name, m.health.Took.Round(time.Millisecond)))
			// etcdctl waits for a member that is restarting, and counts that time.
			if m.health.Took >= slowHealthCheck && c.plannedWork(m.node) == "" {
				f.Severity = Warning
			}
		}
	}
	f.Message = "the health check of " + and(f.Members) + " took a second or more"
	return f.ifAnyMember()
}

func memberCount(c *cluster) []Finding {
	voters := names(c.voters())
	if !c.listed || len(voters) >= c.desired() {
		return nil
	}
	f := Finding{
		Code: "TooFewMembers", Severity: Warning, Message: fmt.Sprintf("etcd has %d of %d voting members", len(voters), c.desired()),
		Evidence: []Citation{c.cite(SourceMemberList, "the voting members are %s", and(voters))},
		Remedy:   "drain no control-plane node. Add one, or find out why one that exists has no member",
	}
	if c.Restoring && !slices.ContainsFunc(c.Nodes, c.lacksMachine) {
		f.Remedy = "wait: " + remedy.MembersRejoin
	}
	return []Finding{f}
}

// learnsSince returns since when a member has been trying to join, by the best record that there is; zero without any. An
// old node can get a new member.
func (c *cluster) learnsSince(m *member) time.Time {
	pod := c.awaySince(m.node)
	if m.state != fails && !c.crashLoops(m.node) {
		pod = Later(pod, c.startedAt(m.node))
	}
	machine, _ := c.machineOf(m.node)
	all := []time.Time{
		pod, c.podOn(m.node).CreationTimestamp.Time, cmp.Or(c.node(m.node), &corev1.Node{}).CreationTimestamp.Time,
		c.Machines[machine].CreationTimestamp.Time, cmp.Or(c.logOf(m.node), &Log{}).From,
	}
	return facts.First(all, func(t time.Time) bool { return !t.IsZero() })
}

func learners(c *cluster) (found []Finding) {
	for _, m := range c.members {
		if !m.Learner || m.falseVoter {
			continue
		}
		f := Finding{
			Code: "LearnerJoining", Severity: Info, Members: []string{m.name}, Message: m.name + " is joining as a learner",
			Evidence: []Citation{c.cite(SourceMemberList, "%s is a learner", m.name)}, Remedy: "wait: it can vote once it has caught up",
		}
		if w := c.followTransfer(m.node); w != nil {
			f.Message, f.Remedy = w.String(), w.Remedy
		} else if from := c.learnsSince(m); !c.within(joinTimeout, from) {
			f.Code, f.Severity, f.Message = "LearnerStuck", Warning, "learner "+m.name+" has not answered"+since(from)
			f.Evidence, f.Remedy = append(f.Evidence, c.whyDown(m)...), c.logsOf(m.node, "etcd")
			if m.state != fails && !c.crashLoops(m.node) {
				f.Message = "learner " + m.name + " has been waiting for its promotion" + since(from)
				f.Remedy = "if it is behind, check its disk and its network to the leader. Otherwise " + readOperatorLog
			}
			for _, s := range c.Statuses {
				if s.MemberID == m.ID || s.MemberID == s.Leader {
					f.Evidence = append(f.Evidence, c.cite(SourceStatus, "%s: index %d", c.nameOf(s.MemberID), s.Index))
				}
			}
		}
		found = append(found, f)
	}
	return found
}
