package oracle

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
)

// noticeTime is how long Prometheus may take to notice something: a scrape that times out, an
// evaluation, and as much again for a busy machine.
const noticeTime = 40 * time.Second

// The claims about monitoring.
const (
	scrapedClaim  = "Prometheus reads the members and the operator"
	needlessClaim = "no alert fires without a fault"
	missedClaim   = "each fault that lasts raises its alert in time"
)

// symptoms are the alerts that a fault may raise.
var symptoms = map[string][]string{
	history.OperatorDown: {"etcdOperatorAbsent"},
	history.HostDown:     memberSymptoms,
	// A member that does not reach the leader is as good as down.
	history.LinkCut: memberSymptoms,
}

var memberSymptoms = []string{
	"etcdMembersDown", "etcdNoLeader", "etcdInsufficientMembers", "etcdHighNumberOfLeaderChanges", "etcdHighNumberOfFailedProposals",
	"etcdHighNumberOfFailedGRPCRequests", "etcdGRPCReadRequestsSlow", "etcdGRPCWriteRequestsSlow", "etcdMemberCommunicationSlow", linkAlert,
}

const (
	linkAlert = "etcdPeerLinkBroken"
	// linkNoticeTime is the minute in which a broken link must be reported, and a scrape and an evaluation.
	linkNoticeTime = time.Minute + 2*history.ScrapeInterval
)

// promised has the alerts that say that something is away, and when they fire at the latest,
// as docs/alerts.md has it.
var promised = map[string]time.Duration{
	"etcdNoLeader": 2 * time.Minute, "etcdInsufficientMembers": 4 * time.Minute, "etcdMembersDown": 21 * time.Minute, "etcdOperatorAbsent": 25 * time.Minute,
}

// Raised is a row of the table of faults and alerts.
type Raised struct {
	// Fault is empty for an alert without one.
	Fault string `json:"fault"`
	// Alert is its name, node and state, or says why there was none.
	Alert string `json:"alert"`
	// After counts from the fault, or else from the start of the recording.
	After string `json:"after,omitempty"`
}

// String is the row in a line.
func (r Raised) String() string {
	return strings.TrimSpace(r.Fault + ": " + r.Alert + " " + r.After)
}

// alert is a span in which one was pending, or was firing.
type alert struct {
	name, node, state string
	from, to          time.Duration
}

func (a alert) String() string {
	if a.node == "" {
		return a.name + " is " + a.state
	}
	return a.name + " of " + a.node + " is " + a.state
}

// monitoring: alerts report faults, and nothing else. Most faults of the lab are over before
// an alert would fire, so a pending one counts as raised. It returns the table.
func (j *judge) monitoring() []Raised {
	switch m := j.Monitoring; {
	case m.Absent != "":
		j.notes = append(j.notes, "no alert was judged, and there is no dashboard: "+m.Absent)
	case m.Problem != "":
		j.unproven(scrapedClaim, "R19", m.Problem)
	case m.Metrics != nil:
		j.scraped()
		alerts := j.alerts()
		return append(j.alertsOfFaults(alerts), j.alertsWithoutFault(alerts)...)
	}
	return nil
}

func (j *judge) alerts() []alert {
	var all []alert
	for _, s := range j.Monitoring.Metrics["ALERTS"] {
		for _, span := range s.Spans() {
			all = append(all, alert{s.Labels["alertname"], s.Labels["node"], s.Labels["alertstate"], span[0].At, span[len(span)-1].At})
		}
	}
	slices.SortFunc(all, func(a, b alert) int { return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.String(), b.String())) })
	return slices.Compact(all)
}

// wasOne reports whether a metric was 1 within a span. Without a node it is the operator's, or a rule's.
func (j *judge) wasOne(metric, node string, from, to time.Duration) bool {
	return slices.ContainsFunc(j.Monitoring.Metrics[metric], func(s history.Series) bool {
		return s.Labels["node"] == node && slices.ContainsFunc(s.Points, func(p history.Point) bool { return p.Value == 1 && from <= p.At && p.At <= to })
	})
}

func (j *judge) samplesWithin(from, to time.Duration) []facts.Facts {
	return slices.DeleteFunc(slices.Clone(j.Facts), func(f facts.Facts) bool { return f.At < from || to < f.At })
}

// claimUnlessStrained is claim for faults that a stalled machine causes too: alerts come late, or say that all is slow.
func (j *judge) claimUnlessStrained(text string, faults []fault, evidence string) {
	if len(faults) > 0 && slices.ContainsFunc(j.claims, func(c Claim) bool { return c.Strained }) {
		j.strained(text, faults[0].text, faults[0].at...)
		return
	}
	j.claim(text, "R19", faults, evidence)
}

// scraped: Prometheus has read each member that was healthy for long enough. Its revision shows
// that the operator works, from which Prometheus has its certificate.
func (j *judge) scraped() {
	var unread []fault
	read := 0
	served := newLasting(noticeTime)
	for _, f := range j.Facts {
		for _, r := range f.Revisions {
			works := f.ObjectsProblem == "" && r.Current > 0 && f.Member(r.Node).Healthy && !j.during(history.OperatorDown, "", f.At, restartGrace)
			if !served.observe(r.Node, f.At, works) {
				continue
			}
			for _, node := range []string{r.Node, ""} {
				if !j.wasOne("up", node, 0, j.closing()) {
					unread = append(unread, faultAt(times(f.At), "it never read %s", cmp.Or(node, "the operator")))
				}
			}
		}
	}
	for _, s := range j.Monitoring.Metrics["scrape_samples_scraped"] {
		if last := s.Points[len(s.Points)-1]; last.At >= j.closing()-history.ScrapeInterval {
			read += int(last.Value)
		}
	}
	j.claimUnlessStrained(scrapedClaim, unread, fmt.Sprintf("%d series in the end", read))
}

// explains reports whether an alert is one of a fault. Without quorum all members have symptoms.
func (j *judge) explains(i history.Interval, a alert) bool {
	to := cmp.Or(i.To, j.closing())
	if i.What == history.LinkCut && a.name == linkAlert {
		// A link stays reported for a minute (R21.4). A restart of either end interrupts the alert.
		to += time.Minute
	}
	if !slices.Contains(symptoms[i.What], a.name) || a.to < i.From || to+noticeTime < a.from {
		return false
	}
	// The alert for a link may carry the node at either end.
	return a.node == "" || a.node == i.Subject || a.node == i.Peer || a.name == linkAlert && i.What == history.HostDown || slices.ContainsFunc(j.samplesWithin(max(i.From, a.from-noticeTime), min(to, a.from)), noVoterServes)
}

func noVoterServes(f facts.Facts) bool {
	return !slices.ContainsFunc(f.Members, func(m facts.Member) bool { return m.Voter && m.Healthy })
}

// unnoticedOutages are those without an alert. No planned work excuses a lost quorum.
func (j *judge) unnoticedOutages(alerts []alert) (missed []fault) {
	outage := newLasting(noticeTime)
	for _, f := range j.Facts {
		if !outage.observe("", f.At, noVoterServes(f)) {
			continue
		}
		monitored := slices.ContainsFunc(f.Members, func(m facts.Member) bool { return m.Voter && j.wasOne("up", m.Name, 0, f.At-noticeTime) })
		raised := slices.ContainsFunc(alerts, func(a alert) bool {
			return a.name == "etcdInsufficientMembers" && a.from <= f.At && f.At-noticeTime <= a.to
		})
		if monitored && !raised && !j.restored {
			missed = append(missed, faultAt(times(f.At), "no voter has served for %s, and no alert says so", noticeTime))
		}
	}
	return missed
}

// excuse says why a fault needs no alert; nothing if it needs one.
func (j *judge) excuse(i history.Interval) string {
	due := i.From + alertDue(i)
	samples := j.samplesWithin(i.From+history.ScrapeInterval, due)
	switch {
	case i.To == 0 && j.closing() < due:
		return "the run ended first"
	case cmp.Or(i.To, j.closing()) < due:
		return "it was over soon"
	case i.What == history.OperatorDown:
		return ""
	case i.What == history.LinkCut:
		return j.excuseLink(i, due)
	case len(samples) == 0 || slices.ContainsFunc(samples, func(f facts.Facts) bool { return !f.Member(i.Subject).Voter || f.Member(i.Subject).Healthy }):
		return "no voter was away all the time"
	case j.wasOne("openshift_etcd:planned_work:last15m", "", i.From, due):
		return "it waits for planned work"
	case !j.wasOne("up", i.Subject, 0, i.From):
		return "Prometheus had not found the member yet"
	case j.during(history.OperatorDown, "", due, noticeTime+restartGrace):
		return "only the operator knows of a member without a pod"
	}
	return ""
}

// alertDue is how long after a fault began its alert must be pending.
func alertDue(i history.Interval) time.Duration {
	if i.What == history.LinkCut {
		return linkNoticeTime
	}
	return noticeTime
}

// excuseLink says why a link that stays cut needs no alert by then: only the operator reports it, and only between
// two members that run.
func (j *judge) excuseLink(i history.Interval, due time.Duration) string {
	samples := j.samplesWithin(i.From, due)
	for _, end := range []string{i.Subject, i.Peer} {
		interrupted := func(f facts.Facts) bool {
			return f.Member(end).ID == "" || f.Process(end).PID == 0 || f.Process(end) != samples[0].Process(end)
		}
		if slices.ContainsFunc(samples, interrupted) || j.during(history.HostDown, end, due, linkNoticeTime) {
			return "the two members did not both run all the time"
		}
	}
	if j.during(history.OperatorDown, "", due, linkNoticeTime+restartGrace) || !j.wasOne("up", "", 0, due-noticeTime) {
		return "the operator was down, or Prometheus had not found it yet"
	}
	return ""
}

// announces reports whether an alert is the one that is promised for a fault.
func announces(a alert, i history.Interval) bool {
	if i.What == history.LinkCut {
		return a.name == linkAlert
	}
	return promised[a.name] > 0 && a.node == i.Subject
}

// namesCrawlingDisk reports whether an alert is the one for the slow disk that a fault began with. Such a member
// answers too late for a sample, but it serves, so no alert calls it down.
func (j *judge) namesCrawlingDisk(a alert, i history.Interval) bool {
	return a.name == "etcdHighFsyncDurations" && a.node == i.Subject && i.What == history.HostDown && a.to >= i.From &&
		slices.ContainsFunc(j.Steps, func(s history.Step) bool {
			return s.Name == "crawl-disk "+i.Subject && s.From <= i.From && i.From <= s.To
		})
}

func (j *judge) alertsOfFaults(alerts []alert) (table []Raised) {
	missed := j.unnoticedOutages(alerts)
	due := 0
	for _, i := range j.Intervals {
		if symptoms[i.What] == nil {
			continue
		}
		subject := cmp.Or(i.Subject, "operator")
		if i.What == history.LinkCut {
			subject = "link from " + i.Subject + " to " + i.Peer
		}
		what := fmt.Sprintf("%s down for %s from %s on", subject, seconds(cmp.Or(i.To, j.closing())-i.From), seconds(i.From))
		rows, alerted := len(table), false
		for _, a := range alerts {
			disk := j.namesCrawlingDisk(a, i)
			if disk || j.explains(i, a) && (a.from >= i.From || promised[a.name] > 0 || announces(a, i)) {
				table = append(table, Raised{what, a.String(), "after " + seconds(max(a.from-i.From, 0))})
				alerted = alerted || (disk || announces(a, i)) && a.from <= i.From+alertDue(i)
			}
		}
		excuse := j.excuse(i)
		if len(table) == rows {
			table = append(table, Raised{Fault: what, Alert: "no alert: " + cmp.Or(excuse, "it is missing")})
		}
		if excuse == "" {
			due++
			if !alerted {
				missed = append(missed, faultAt(times(i.From), "%s: no alert says so within %s", what, alertDue(i)))
			}
		}
	}
	for _, a := range alerts {
		if latest := promised[a.name]; latest > 0 && a.state == "pending" && a.to-a.from > latest {
			missed = append(missed, faultAt(times(a.from), "%s for more than %s", a, latest))
		}
	}
	for _, name := range j.Start.Alerts {
		if j.End.Stopped == "" && !slices.ContainsFunc(alerts, func(a alert) bool { return a.name == name }) {
			missed = append(missed, faultAt(nil, "the scenario expects %s", name))
		}
	}
	j.claimUnlessStrained(missedClaim, missed, fmt.Sprintf("%d such faults, %d alerts that the scenario expects", due, len(j.Start.Alerts)))
	return table
}

func (j *judge) alertsWithoutFault(alerts []alert) (table []Raised) {
	var needless []fault
	for _, a := range alerts {
		row := Raised{Alert: a.String(), After: fmt.Sprintf("from %s to %s", seconds(a.from), seconds(a.to))}
		switch {
		case slices.ContainsFunc(j.Intervals, func(i history.Interval) bool { return j.explains(i, a) }):
			continue
		case slices.Contains(j.Start.Alerts, a.name):
			row.Fault = "steps of the scenario"
		case j.linksByHand(a.from) && slices.Contains(symptoms[history.LinkCut], a.name):
			row.Fault = "a command that names the peer port"
		case a.name == "etcdHighNumberOfLeaderChanges" && slices.ContainsFunc(j.Steps, func(s history.Step) bool {
			return s.From <= a.from && strings.Contains(s.Name, "move-leader")
		}):
			// No scenario can count on it: it waits if Prometheus has seen the lab's first rollout.
			row.Fault = "a command that moves leadership"
		case j.restored && slices.Contains(symptoms[history.HostDown], a.name):
			row.Fault = "a restore"
		case a.name == "etcdMemberCommunicationSlow":
			// The lab has no network that could be slow.
			row.Fault = "a busy machine"
		case a.state == "firing":
			needless = append(needless, faultAt(times(a.from), "%s at %s", a, seconds(a.from)))
		}
		table = append(table, row)
	}
	j.claimUnlessStrained(needlessClaim, needless, "")
	return table
}
