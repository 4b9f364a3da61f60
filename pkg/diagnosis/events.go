package diagnosis

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const (
	checkDisk = "check the disk's latency (the 99th percentile of etcd_disk_wal_fsync_duration_seconds should be below 10 ms), " +
		"and what else uses that disk and the CPU"
	checkElections = "look for slow disks, and for packet loss between the control-plane nodes"
	noActionNow    = "nothing now; it may explain an incident at that time"
)

// tally counts one member's events of one kind.
type tally struct {
	all, recent Bucket
	// slow is the number of recent buckets with an event of a second or more.
	slow int
	// today is the number of events in the last 24 hours.
	today int
	// outlier says that there are other members' logs, and that each has at most a tenth of the recent events.
	outlier bool
	// elections is the number of elections in the last hour.
	elections int
	// goesOn says that the recent events span more than one round of probes, and reach the end of the log.
	goesOn bool
	// over says that the events have subsided, or were one episode that ended a while ago.
	over bool
	// dense says that they fill a log that is all there is to go by, and that is too short for a count by the hour.
	dense bool
}

// logRules say, for each kind of event, when a member's recent ones are more than a healthy cluster logs.
var logRules = []struct {
	kind               EventKind
	code, what, remedy string
	severity           func(*cluster, tally) Severity
}{
	{SlowSync, slowDisk, "slow disk syncs", checkDisk, func(_ *cluster, t tally) Severity {
		if t.recent.Count >= 10 {
			return Critical
		}
		return warnIf(t.recent.Count >= slowSyncs || t.recent.Worst >= stalledSync || t.recent.Count > 0 && t.today >= slowSyncsToday)
	}},
	{ClockDrift, "ClockDrift", "clock drift against a peer", "check the time service on each control-plane host: `{host} chronyc tracking`",
		func(_ *cluster, t tally) Severity { return warnIf(t.goesOn) }},
	{SlowCompaction, "SlowCompaction", "slow compactions", checkDisk,
		func(_ *cluster, t tally) Severity { return warnIf(t.recent.Worst >= longCompaction) }},
	{SnapshotFailed, "SnapshotsFail", "failures to send a snapshot",
		"check the network to port 2380 of the learner or lagging member, and the free space and speed of its disk",
		func(c *cluster, t tally) Severity {
			waits := !c.listed || len(c.voters(answers)) < len(c.members)
			return warnIf(waits && t.recent.Count >= failedSnapshotsAwaited || t.recent.Count >= failedSnapshots)
		}},
	// Each planned restart of a leader causes an election.
	{Election, "FrequentElections", "leader elections", checkElections,
		func(c *cluster, t tally) Severity {
			return warnIf(t.recent.Count >= manyElectionsInUpgrade || t.recent.Count >= manyElections && !c.changing())
		}},
	{LeaderLost, "LeaderLost", "losses of the leader", "check the network between that member and the leader, and the member's CPU and disk",
		func(_ *cluster, t tally) Severity { return warnIf(t.recent.Count-t.elections >= extraLeaderLosses) }},
	// An election makes a burst of requests slow, so it takes several minutes with slow ones, very many, or one member alone.
	{SlowApply, "SlowRequests", "slow applies", checkDisk, func(c *cluster, t tally) Severity {
		burst := t.recent.Count >= burstOfApplies && (t.outlier || t.recent.Worst >= stalledApply)
		return warnIf(t.slow >= slowMinutes || t.recent.Count >= slowApplies || burst && !c.changing())
	}},
	{Restart, "Restarted", "starts of etcd", "etcd's log names no cause. Look for failed probes and OOM kills: `{host} journalctl -n 200`",
		func(_ *cluster, t tally) Severity { return warnIf(t.recent.Count > manyRestarts) }},
	{LateHeartbeat, "LateHeartbeats", "late heartbeats", checkDisk,
		func(_ *cluster, t tally) Severity {
			return warnIf(t.slow >= slowMinutes || t.recent.Count >= lateHeartbeats)
		}},
}

func warnIf(trouble bool) Severity {
	if trouble {
		return Warning
	}
	return Info
}

func (c *cluster) tally(l *Log, kind EventKind) tally {
	var t tally
	minutes, late := 0, 0
	for _, b := range l.Buckets() {
		last := c.asIfNow(l, b.Last)
		if b.Kind == Election && c.current(last) {
			t.elections += b.Count
		}
		if b.Kind != kind {
			continue
		}
		if c.within(recent/2+c.Took, last) {
			late += b.Count
		}
		if c.within(recurring, last) {
			t.today += b.Count
		}
		if t.all = t.all.merge(b); c.current(last) {
			if t.recent, minutes = t.recent.merge(b), minutes+1; b.Worst >= slowEvent {
				t.slow++
			}
		}
	}
	lasted, silence := t.recent.Last.Sub(t.recent.First), c.end(l).Sub(t.recent.Last)
	t.goesOn = lasted >= probeTime && activity{Bucket: t.recent, minutes: minutes}.reaches(c.end(l))
	t.over = c.works(l.Member) && (10*late < t.recent.Count || silence > max(lasted, 10*time.Minute))
	t.dense = c.shorterThan(l, 5*time.Minute) && silence < time.Minute &&
		(t.recent.Count >= 5 || (t.recent.Count >= 2 || c.shorterThan(l, time.Minute)) && t.recent.Worst >= time.Second)
	return t
}

func (c *cluster) tallies(logs []*Log, kind EventKind) []tally {
	var all []tally
	for _, l := range logs {
		all = append(all, c.tally(l, kind))
	}
	for i := range all {
		near := facts.Count(all, func(other tally) bool { return outlierFactor*other.recent.Count > all[i].recent.Count })
		all[i].outlier = len(all) > 1 && near == 1
	}
	return all
}

func logEvents(c *cluster) []Finding {
	var found []Finding
	logs := slices.SortedFunc(slices.Values(c.Logs), func(a, b *Log) int { return cmp.Compare(a.Member, b.Member) })
	for _, rule := range logRules {
		if rule.kind == Restart && !c.HostFiles {
			// The pod's status has the restarts, with their reasons.
			continue
		}
		f := Finding{Code: rule.code, Severity: Info}
		var troubled []string
		var all Bucket
		now, routine := 0, true
		for i, t := range c.tallies(logs, rule.kind) {
			l := logs[i]
			if t.all.Count == 0 {
				continue
			}
			// A lost leader is also counted as an election, unless it is a risk by itself.
			routine = routine && (t.all.Count <= 2 && t.all.Worst < time.Second || rule.kind == LeaderLost)
			text := fmt.Sprintf("%s: %d from %s to %s", l.Member, t.all.Count, stamp(t.all.First), stamp(t.all.Last))
			if t.all.Worst > 0 {
				text += ", the worst " + t.all.Worst.Round(time.Millisecond).String()
			}
			f.Members, all = append(f.Members, l.Member), all.merge(t.all)
			f.Evidence = append(f.Evidence, Citation{File: l.File, Text: fmt.Sprintf("%s; %d %s", text, t.recent.Count, recently)})
			now = max(now, t.recent.Count)
			// The symptoms of an outage that is over are no risk. A disk that has stalled remains one.
			ofDisk := rule.kind == SlowSync || rule.kind == SlowCompaction
			if severity := graver(rule.severity(c, t), warnIf(t.dense)); severity != Info && (!t.over || ofDisk) {
				troubled, f.Severity = append(troubled, l.Member), graver(f.Severity, severity)
			}
		}
		switch {
		case routine && len(troubled) == 0:
			// Every cluster has elected its leader once. The timeline still has these.
			continue
		case len(troubled) > 0:
			f.Members, f.Message = troubled, fmt.Sprintf("%s on %s: up to %d for each member %s", rule.what, and(troubled), now, recently)
			if f.Remedy = c.fill(rule.remedy, troubled[0]); len(troubled) == 1 {
				f.Message = fmt.Sprintf("%s on %s: %d %s", rule.what, troubled[0], now, recently)
			}
			switch rule.kind {
			case ClockDrift:
				c.blameClock(&f, all.Worst)
			case SnapshotFailed:
				if waiting := peersOf(c.goingOn(SnapshotFailed)); len(waiting) > 0 {
					f.Members, f.Message = distinct(append(f.Members, waiting...)), and(waiting)+" cannot catch up: "+f.Message
				}
			}
		case now > 0:
			f.Message, f.Remedy = rule.what+" on "+and(f.Members)+": too rare "+recently+" to be a risk, or over", noActionNow
		default:
			f.Message, f.Remedy = "in the past: "+rule.what+" on "+and(f.Members)+", none since "+stamp(all.Last), noActionNow
		}
		found = append(found, f)
	}
	return found
}

// goingOn returns the events about a peer that reach the end of their log.
func (c *cluster) goingOn(kind EventKind) []trouble {
	return slices.DeleteFunc(c.lately(kind), func(t trouble) bool { return t.peer == "" || !t.reaches(c.end(t.log)) })
}

// blameClock names the member that all drift is against. A line names only the two members that disagree.
func (c *cluster) blameClock(f *Finding, drift time.Duration) {
	all := c.goingOn(ClockDrift)
	if odd := oddOneOut(all); odd != "" {
		f.Members, f.Remedy = []string{odd}, c.fill("check the time service: `{host} chronyc tracking`", odd)
		f.Message = fmt.Sprintf("the clock of %s is off by up to %s: all clock drift is between it and its peers", odd, drift.Round(time.Millisecond))
	} else if len(all) > 0 {
		where, _ := whereabouts(all)
		f.Message = fmt.Sprintf("clock drift of up to %s, measured %s", drift.Round(time.Millisecond), where)
	}
}

// timelines has the events of each log, and the last restart of each etcd container unless the log shows it.
func (c *cluster) timelines() []Timeline {
	all := []Timeline{}
	for _, l := range c.Logs {
		all = append(all, Timeline{Member: l.Member, From: l.From, To: l.To, Events: l.Buckets()})
	}
	for _, pod := range c.etcdPods() {
		s := c.etcdOn(pod.Spec.NodeName)
		_, at := lastExit(s)
		if s.RestartCount == 0 || at.IsZero() {
			continue
		}
		at = at.UTC()
		i := slices.IndexFunc(all, func(t Timeline) bool { return t.Member == pod.Spec.NodeName })
		if i < 0 {
			i, all = len(all), append(all, Timeline{Member: pod.Spec.NodeName, From: at, To: Later(at, c.At)})
		}
		t := &all[i]
		if slices.ContainsFunc(t.Events, func(b Bucket) bool { return b.Kind == Restart && !b.Last.Before(at.Add(-time.Minute)) }) {
			continue
		}
		t.Events = append(t.Events, Bucket{Kind: Restart, First: at, Last: at, Count: 1})
		slices.SortStableFunc(t.Events, func(a, b Bucket) int { return a.First.Compare(b.First) })
		if t.To = Later(t.To, at); at.Before(t.From) {
			t.From = at
		}
	}
	slices.SortFunc(all, func(a, b Timeline) int { return cmp.Compare(a.Member, b.Member) })
	return all
}
