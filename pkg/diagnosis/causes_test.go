package diagnosis

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	configv1 "github.com/openshift/api/config/v1"
	corev1 "k8s.io/api/core/v1"
)

const (
	refused = "prober detected unhealthy status: dial tcp 192.0.2.2:2380: connect: connection refused"
	backlog = "failed to publish local member: etcdserver: too many requests"
	noSpace = "failed to save Raft hard state and entries: write 0.tmp: no space left on device"
)

// noted makes member i log a line n times, with a pause between them, the last one d ago.
func noted(i int, line Line, n int, pause, d time.Duration) edit {
	return func(e *world) {
		for k := range n {
			line.At = now.Add(-d - time.Duration(k)*pause)
			if e.Logs[i].Note(line); line.Kind == ClockDrift || line.Kind == SnapshotFailed {
				e.Logs[i].Add(line.Kind, line.At, line.Took)
			}
		}
	}
}

func warns(i int, text string, peer uint64, n int, pause, d time.Duration) edit {
	return noted(i, Line{Level: LevelWarning, Text: text, Peer: peer}, n, pause, d)
}

func dies(i int, text string) edit {
	return func(e *world) {
		down(i, time.Hour)(e)
		crashes(i)(e)
		noted(i, Line{Level: LevelFatal, Text: text}, 1, 0, time.Minute)(e)
	}
}

func drifts(i int, peer uint64, n int, d time.Duration) edit {
	return noted(i, Line{Kind: ClockDrift, Peer: peer, Took: 9 * time.Second}, n, 30*time.Second, d)
}

func fires(a Alert) edit { return func(e *world) { e.Alerts = append(e.Alerts, a) } }

func unreached(i int) edit {
	return func(e *world) {
		down(i, 0)(e)
		e.Pods[i].Status.Conditions[0].Status = corev1.ConditionTrue
	}
}

func waits(i int, reason string) edit {
	return func(e *world) {
		e.Pods[i].Status.InitContainerStatuses = []corev1.ContainerStatus{{
			Name: "setup", State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason, Message: "its message"}},
		}}
	}
}

func onlyLogs(e *world) {
	*e = world{Evidence: Evidence{Logs: e.Logs, HostFiles: true, OtherDistribution: true}, objects: objects{Etcd: e.Etcd}}
}

func excerpt(e *world) { e.Logs[1].From = now.Add(-10 * time.Second) }

func TestTheFirstLineIsTheCause(t *testing.T) {
	const second, minute, a, b, c = time.Second, time.Minute, 0xa0, 0xa1, 0xa2
	stock := func(e *world) { e.Stock = true }
	unlisted := func(e *world) { e.Members, e.Health, e.Statuses = e.Members[:3], e.Health[:3], e.Statuses[:3] }
	full := func(e *world) { e.Alarms = []Alarm{{MemberID: a, Kind: "NOSPACE"}} }
	for _, test := range []struct {
		name    string
		edits   []edit
		verdict Verdict
		// risks are the codes of the findings that are not Info, with ">" before a symptom. text is somewhere in the report.
		risks, text string
	}{
		{"a broken link", []edit{warns(1, refused, c, 9, 5*second, 0), warns(2, refused, b, 9, 5*second, 0)}, AtRisk, "PeerUnreachable", "between m1 and m2"},
		{"in one direction", []edit{warns(1, refused, c, 9, 5*second, 0)}, AtRisk, "PeerUnreachable", "remove m0, which etcd cannot spare"},
		{"one that comes back", []edit{warns(1, refused, c, 5, 9*minute, 16*minute)}, AtRisk, "PeerUnreachable", "from m1 to m2"},
		{"one that ended", []edit{warns(1, refused, c, 70, 5*second, 10*minute)}, Healthy, "", ""},
		{"one that has just healed", []edit{warns(1, refused, c, 70, 5*second, 0), noted(1, Line{Kind: PeerActive, Peer: c}, 1, 0, 5*second)}, Healthy, "", ""},
		{"a peer that has just restarted", []edit{warns(1, refused, c, 70, 5*second, 0), noted(2, Line{Kind: Restart}, 1, 0, 5*second)}, Healthy, "", ""},
		{"a peer that was replaced", []edit{warns(1, refused, 0xff, 70, 5*second, 0)}, Healthy, "", ""},
		{"a peer that is down", []edit{down(2, day), warns(1, refused, c, 70, 5*second, 0)}, AtRisk, "MemberDown", "m1 about m2: 70 lines"},
		{"a dead host, without a member list", []edit{down(1, minute), down(2, day), notReady(2, day), says(0, "timeout"),
			unread(SourceMemberList), func(e *world) { e.Logs = e.Logs[:2] }, warns(0, refused, c, 70, 5*second, 0)},
			Down, "QuorumLost NodeNotReady", "; NotReady: m2"},
		{"a short fault before an outage", []edit{says(0, "timeout"), says(1, "timeout"), down(2, day), warns(0, refused, b, 4, 5*second, minute),
			noted(0, Line{Level: LevelInfo, Text: "later"}, 1, 0, 0), func(e *world) { e.Logs[0].To, e.Logs[1].To = now, now }},
			Down, "QuorumLost", ""},
		{"a peer that reboots", []edit{updating(2), down(2, 5*minute), warns(1, refused, c, 60, 5*second, 0)}, Healthy, "", ""},
		{"lost messages", []edit{warns(0, "sending buffer is full", b, 20, minute, 0), logged(SlowApply, 9, 0, 2*second)}, AtRisk, "PeerNetwork >SlowRequests", ""},
		{"a certificate", []edit{says(2, "timeout"), warns(0, "prober detected unhealthy status: x509: certificate has expired", c, 9, minute, 0),
			cert("etcd-peer-m2", -day)}, AtRisk, "CertificateExpired >CertificateRejected >MemberDown", "do not drain"},
		{"a certificate between two that work", []edit{warns(1, "prober detected unhealthy status: x509: unknown authority", c, 9, 5*second, 0)},
			AtRisk, "CertificateRejected", "remove m0, which etcd cannot spare"},
		{"a long error", []edit{dies(2, "panic: "+strings.Repeat("because ", 60)+"of this")}, AtRisk, "Crashed >MemberDown >CrashLoop", `of this"`},
		{"a lost leader", []edit{logged(LeaderLost, 9, 0, 0)}, AtRisk, "LeaderLost", "m1"},
		{"one for each election", []edit{logged(LeaderLost, 4, 0, 0), logged(Election, 4, 0, 0)}, Healthy, "", ""},

		{"a full disk", []edit{dies(2, noSpace)}, AtRisk, "DiskFull >MemberDown >CrashLoop", "one more failure loses quorum"},
		{"two of them", []edit{dies(1, noSpace), dies(2, noSpace)}, Down, "DiskFull >QuorumLost >CrashLoop >CrashLoop", "delete nothing"},
		{"damaged data", []edit{dies(2, "failed to read WAL, cannot be repaired: walpb: crc mismatch")}, AtRisk, "DataDamaged >MemberDown >CrashLoop", "new data"},
		{"an unknown panic", []edit{dies(2, "panic: who knows")}, AtRisk, "Crashed >MemberDown >CrashLoop", `exits: "panic: who knows"`},
		{"another member's crash", []edit{dies(2, noSpace), addHost, addHost, down(1, day), created(0, 0)}, AtRisk,
			"DiskFull >MemberDown >CrashLoop MemberDown TooManyControlPlaneNodes", ""},
		{"a crash that is over", []edit{noted(2, Line{Level: LevelFatal, Text: noSpace}, 1, 0, 20*minute)}, Healthy, "", "in the past"},
		{"an init container", []edit{down(2, day), waits(2, "CrashLoopBackOff"), func(e *world) {
			e.Pods[2].Status.InitContainerStatuses[0].LastTerminationState.Terminated = &corev1.ContainerStateTerminated{Message: "a\nwrong node IP\n"}
		}}, AtRisk, "Crashed >MemberDown >CrashLoop", `"wrong node IP"`},
		{"any waiting reason", []edit{installing, down(1, 5*minute), waits(1, "NewReason")}, AtRisk, "ContainerWaiting >MemberDown", "NewReason: its message"},
		{"one behind a crash loop", []edit{waits(1, "CrashLoopBackOff"), func(e *world) {
			e.Pods[1].Status.ContainerStatuses[0].State.Waiting = &corev1.ContainerStateWaiting{Reason: "ErrImagePull"}
		}}, AtRisk, "ContainerWaiting CrashLoop", "pull the image"},
		{"a pod that starts", []edit{installing, down(1, 5*minute), waits(1, "PodInitializing")}, Healthy, "", ""},
		{"an unknown error", []edit{noted(1, Line{Level: LevelError, Text: "who knows"}, 30, minute, 0)}, AtRisk, "LogWarnings", "30 lines"},
		{"an unknown warning", []edit{warns(1, "who knows", 0, 30, minute, 0)}, Healthy, "", `keeps logging "who knows"`},

		{"client ports", []edit{unreached(1), unreached(2)}, AtRisk, "MembersNotReached", "quorum holds"},
		{"one client port", []edit{unreached(1)}, AtRisk, "MemberDown", "TCP port 2379"},
		{"a host that has just died", []edit{unreached(1), warns(0, "peer became inactive", b, 1, 0, 0)}, AtRisk, "MemberDown", "m1 is down"},
		{"what the operator says of a member that is down", []edit{down(1, day), notReady(1, day), reports("EtcdMembersDegraded", "True", day)},
			AtRisk, "MemberDown >EtcdCondition NodeNotReady", "Summary:member m1 is down for 24h -> its Node is NotReady"},
		{"a remedy that the first does not replace", []edit{logged(SlowSync, 3, 0, second), warns(0, "sending buffer is full", b, 20, minute, 0)},
			AtRisk, "SlowDisk >PeerNetwork", "If this stays, check the link"},
		{"an alarm of a removed member beside full ones", []edit{size(8<<30, 8<<30), func(e *world) { e.Alarms = []Alarm{{MemberID: 9, Kind: "NOSPACE"}} }},
			Down, "AlarmRaised >DatabaseNearlyFull", "etcdctl compact"},
		{"a command on a NotReady Node", []edit{dies(1, noSpace), notReady(1, day)}, AtRisk, "DiskFull >MemberDown >CrashLoop NodeNotReady", "`ssh core@m1 sudo df"},
		{"a learner that keeps crashing", []edit{learner, down(3, day), crashes(3), noted(3, Line{Kind: Restart}, 1, 0, minute),
			func(e *world) { e.Health = e.Health[:3] }}, AtRisk, "CrashLoop >LearnerStuck", ""},
		{"a voter that is a learner", []edit{says(2, "etcdserver: rpc not supported for learner")}, AtRisk, "VoterIsLearner", ""},
		{"an old learner", []edit{learner, created(day, 3*time.Hour)}, AtRisk, "LearnerStuck", "waiting for its promotion"},
		{"one that never started", []edit{func(e *world) { e.Members[2].Name, e.Members[2].ClientURLs = "", nil }}, AtRisk, "MemberDown", "added as a voter"},
		{"a backlog", []edit{says(2, "timeout"), func(e *world) { e.Statuses[2].Index += 60000 }}, AtRisk, "MemberBehind >MemberDown", "60000"},
		{"a backlog on most", []edit{says(1, "timeout"), says(2, "timeout"), says(0, "timeout"), func(e *world) {
			e.Statuses[1].Index, e.Statuses[2].Index = 69000, 69000
		}}, Down, "MemberBehind >QuorumLost MemberBehind", ""},
		{"a start with a backlog", []edit{down(2, day), warns(2, backlog, 0, 9, second, 0)},
			AtRisk, "Overloaded >MemberDown", ""},
		{"most members with one", []edit{down(1, day), down(2, day), says(0, "timeout"), warns(1, backlog, 0, 9, second, 0), warns(2, backlog, 0, 9, second, 0)},
			Down, "Overloaded >QuorumLost", ""},
		{"a new member with one", []edit{learner, unlisted, warns(3, backlog, 0, 9, second, 0)}, Healthy, "", ""},
		{"logs: one that ended with the start", []edit{warns(2, backlog, 0, 9, 0, 0), noted(2, Line{Kind: Serving}, 1, 0, 0), onlyLogs}, CannotTell, "", ""},
		{"snapshots that do not arrive", []edit{down(2, day), noted(0, Line{Kind: SnapshotFailed, Peer: c}, 9, second, 0)},
			AtRisk, "SnapshotsFail >MemberDown", "m2 cannot catch up"},
		{"those for another member", []edit{down(1, day), noted(0, Line{Kind: SnapshotFailed, Peer: c}, 9, second, 0)},
			AtRisk, "MemberDown SnapshotsFail", ""},
		{"a command while no member answers", []edit{unread(SourceHealth, SourceStatus), warns(1, "rejected stream because it was removed", 0, 9, minute, 0)},
			AtRisk, "StrayPeer", "etcd-m0 env ETCDCTL_ENDPOINTS=https://localhost:2379 etcdctl"},
		{"a list without working members", []edit{func(e *world) {
			e.Members, e.Health, e.Statuses = e.Members[:1], e.Health[:1], e.Statuses[:1]
			for i := range e.Pods {
				e.Pods[i].CreationTimestamp, e.Pods[i].Status.Conditions = ago(day), []corev1.PodCondition{{Type: "Ready", Status: "True"}}
			}
		}}, AtRisk, "SplitBrain >TooFewMembers", "m1 and m2"},
		{"one clock", []edit{drifts(0, c, 9, 0), drifts(1, c, 9, 0)}, AtRisk, "ClockDrift", "the clock of m2 is off"},
		{"a clock that has settled", []edit{drifts(0, c, 9, 10*minute)}, Healthy, "", ""},
		{"an outage that is over", []edit{logged(Election, 8, 40*minute, 0), logged(SlowApply, 8, 40*minute, 9*second)}, Healthy, "", ""},
		{"a short one, a while ago", []edit{logged(Election, 8, 15*minute, 0)}, Healthy, "", ""},
		{"elections that pause", []edit{logged(Election, 30, 15*minute, 0)}, AtRisk, "FrequentElections", ""},
		{"a defragmentation during the gather", []edit{unreached(1), noted(1, Line{Kind: Defragmentation}, 1, 0, 9*second), func(e *world) {
			e.Health[1].Took, e.Pods[1].Status.ContainerStatuses[0].State.Running = 5*second, &corev1.ContainerStateRunning{}
		}}, Healthy, "", "it is being defragmented"},
		{"hosts without CPU", []edit{logged(SlowApply, 9, 0, 2*second), fires(Alert{Name: "HighOverallControlPlaneCPU", Severity: "warning", OfHost: true})},
			AtRisk, "AlertFiring >SlowRequests", ""},
		{"a long reboot", []edit{updating(1), down(1, 20*minute), reports("NodeControllerDegraded", "True", 20*minute),
			fires(Alert{Name: "etcdMembersDown", Severity: "critical"})}, Healthy, "", ""},
		{"another fault beside it", []edit{updating(1), down(1, 20*minute), reports("OtherDegraded", "True", 20*minute)}, AtRisk, "EtcdCondition", `: "its message"`},
		{"large lists", []edit{noted(1, Line{Kind: LargeRead, Text: "secrets", Took: 2 * second}, 9, minute, 0), logged(SlowApply, 9, 0, 2*second)},
			AtRisk, "LargeReads >SlowRequests", "secrets"},
		{"slow compactions", []edit{logged(SlowCompaction, 2, 0, 41*second)}, AtRisk, "SlowCompaction", ""},
		{"metrics", []edit{func(e *world) { e.Latencies = []Latency{{"file", "m1", MetricSync, second, now}} }}, AtRisk, "SlowDisk", "syncs on m1"},
		{"an alert about a symptom", []edit{logged(SlowSync, 3, 0, second), fires(Alert{Name: "etcdGRPCRequestsSlow", Severity: "critical", Runbook: "https://a.example"})},
			AtRisk, "SlowDisk >AlertFiring", "runbook: https://a.example"},
		{"an alert about a host", []edit{fires(Alert{Name: "NodeFilesystemSpaceFillingUp", Severity: "warning", Subject: "m1", OfHost: true})}, AtRisk, "AlertFiring", "for m1"},
		{"one that does not matter", []edit{fires(Alert{Name: "KubeletTooManyPods", Severity: "warning", Subject: "m1", OfHost: true})}, Healthy, "", ""},
		{"kubelets", []edit{notReady(1, day), notReady(2, day), func(e *world) { e.PendingCSRs = []CSR{{"file", "csr-1", "m1"}} }},
			AtRisk, "KubeletCertificates >NodeNotReady NodeNotReady", ""},
		{"a chain of conditions", []edit{func(e *world) {
			e.ClusterOperator = &configv1.ClusterOperator{}
			e.ClusterOperator.Status.Conditions = []configv1.ClusterOperatorStatusCondition{
				{Type: "Degraded", Status: "True", Message: "StaticPodsDegraded: no pod\nTargetConfigControllerDegraded: no address"},
			}
		}}, AtRisk, "ClusterOperatorCondition ClusterOperatorCondition", `Summary:TargetConfigControllerDegraded: "no address"`},
		{"only the ClusterOperator", []edit{unread(SourceHealth, SourceStatus), func(e *world) {
			e.ClusterOperator = &configv1.ClusterOperator{}
			e.ClusterOperator.Status.Conditions = []configv1.ClusterOperatorStatusCondition{{Type: "Available", Status: "True", Message: "3 members"}}
		}}, CannotTell, "", `"3 members"`},

		{"what fills it", []edit{stock, full, func(e *world) { e.ObjectCounts = []ObjectCount{{"file", "events", 9, 0}} }}, Down, "AlarmRaised", "beginning with events"},
		{"full, and a host is lost", []edit{full, down(2, day)}, Down, "AlarmRaised MemberDown", "lost for good, remove its member"},
		{"an alarm that only a health check names", []edit{says(0, "Active Alarm(s): NOSPACE"), dies(2, noSpace)}, Down,
			"AlarmRaised DiskFull >MemberDown >CrashLoop", "`ssh core@m2 sudo df"},
		{"the leader last", []edit{size(5<<30, 1<<30)}, AtRisk, "DatabaseFragmented",
			"2.2:2379 etcdctl defrag --command-timeout=10m`, then `oc rsh -n openshift-etcd -c etcdctl etcd-m0 env ETCDCTL_ENDPOINTS=https://192.0.2.0:2379 etcdctl"},
		{"not while one is down", []edit{size(5<<30, 1<<30), down(2, day)}, AtRisk, "MemberDown DatabaseFragmented", "wait until m2"},
		{"a new address under the stock operator", []edit{stock, func(e *world) { e.Nodes[1].Status.Addresses[0].Address = "192.0.2.99" }},
			AtRisk, "AddressMoved", "does not follow"},

		{"logs: nothing", []edit{onlyLogs}, CannotTell, "", ""},
		{"logs: a crash", []edit{dies(2, noSpace), onlyLogs}, AtRisk, "DiskFull", "`sudo df"},
		{"logs: an alarm", []edit{warns(0, "failed to apply request: etcdserver: mvcc: database space exceeded", 0, 1, 0, 0), onlyLogs}, Down, "AlarmRaised", ""},
		{"logs: hashes differ", []edit{warns(0, "found different hash values from remote peer", 0, 1, 0, 0)}, AtRisk, "HashesDiffer", "#members-hold-different-data"},
		{"logs: starts without an exit", []edit{logged(Restart, 5, 0, 0), onlyLogs}, AtRisk, "Restarted", "OOM kills"},
		{"logs: collected hours apart", []edit{logged(SlowSync, 5, day, second), func(e *world) { e.Logs[1].To = now.Add(-day) }, onlyLogs},
			AtRisk, "SlowDisk", ""},
		{"logs: a short one", []edit{logged(SlowApply, 2, 0, second), func(e *world) { e.Logs[1].From = now.Add(-minute) }, onlyLogs},
			AtRisk, "SlowRequests", "overloaded host"},
		{"logs: an excerpt with one slow sync", []edit{logged(SlowSync, 1, 0, second), excerpt, onlyLogs}, AtRisk, "SlowDisk", ""},
		{"logs: one with a failed connection", []edit{warns(1, refused, c, 1, 0, 0), excerpt, onlyLogs}, AtRisk, "PeerUnreachable", ""},
		{"logs: both in a long one", []edit{logged(SlowSync, 1, 0, second), warns(1, refused, c, 1, 0, 0), onlyLogs}, CannotTell, "", ""},
		{"logs: a certificate of the future", []edit{warns(1, "x509: certificate has expired or is not yet valid: current time A is before B", 0, 2, second, 0),
			onlyLogs}, AtRisk, "CertificateRejected", "a clock is probably wrong"},
		{"logs: stopped for being cut off", []edit{warns(0, refused, b, 9, 5*second, 0), noted(0, Line{Kind: Stopped}, 2, 5*minute, 0), onlyLogs},
			AtRisk, "PeerUnreachable >StoppedFromOutside", "etcd probably does not run on member a1"},
		{"logs: no leader", []edit{warns(0, refused, b, 9, 5*second, 0), warns(0, "a0 is starting a new election", 0, 9, second, 0),
			warns(1, "a1 is starting a new election", 0, 9, second, 0), onlyLogs}, Down, "PeerUnreachable >QuorumLost >NoLeader", "to member a1"},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := healthy(test.edits...).diagnose()
			var risks []string
			for _, f := range r.Findings {
				if f.Severity != Info {
					risks = append(risks, strings.Repeat(">", min(len(f.CausedBy), 1))+f.Code)
				}
				if !slices.ContainsFunc(Kinds(), func(k Kind) bool { return k.Code == f.Code }) || len(f.Evidence) == 0 || f.Remedy == "" {
					t.Errorf("not in the manual, or without evidence or remedy: %+v", f)
				}
			}
			text := fmt.Sprintf("%+v", *r)
			if r.Verdict != test.verdict || strings.Join(risks, " ") != test.risks || !strings.Contains(text, test.text) ||
				len(risks) > 0 && !strings.HasPrefix(r.Summary, r.Findings[0].Message) && !strings.HasPrefix(test.text, "Summary:") {
				t.Errorf("want %s, %q and %q; got %q in %s", test.verdict, test.risks, test.text, risks, text)
			}
		})
	}
}

func TestAFullDatabaseIsNoReasonToRemoveAMemberThatLives(t *testing.T) {
	full := func(e *world) { e.Alarms = []Alarm{{MemberID: 0xa0, Kind: "NOSPACE"}} }
	for name, edits := range map[string][]edit{
		"it reports its status": {full, says(2, "context deadline exceeded")},
		"its node reboots":      {full, updating(2), down(2, time.Minute)},
		"no status was read":    {full, down(2, time.Hour), func(e *world) { e.Statuses = nil }},
	} {
		if text := fmt.Sprintf("%+v", *healthy(edits...).diagnose()); strings.Contains(text, "member remove") || !strings.Contains(text, "wait until m2") {
			t.Errorf("%s: got %s", name, text)
		}
	}
	if text := fmt.Sprintf("%+v", *healthy(full, down(2, time.Hour)).diagnose()); !strings.Contains(text, "member remove a2") {
		t.Errorf("beside a lost host: got %s", text)
	}
}

func TestTheTablesNameOnlyCodesThatExist(t *testing.T) {
	codes := strings.Fields(ofOneMember)
	for cause, symptoms := range explains {
		codes = append(codes, strings.Fields(cause+" "+symptoms)...)
	}
	for code := range standsFor {
		codes = append(codes, code)
	}
	for _, code := range distinct(codes) {
		if !slices.ContainsFunc(Kinds(), func(k Kind) bool { return k.Code == code }) {
			t.Errorf("there is no %s", code)
		}
	}
}

func TestManyDifferentMessagesKeepTheNewest(t *testing.T) {
	var l Log
	for i := range 4 * maxMessages {
		l.Note(Line{Text: strings.Repeat("x", i+1), At: now.Add(time.Duration(i) * time.Second)})
	}
	if all := l.newestFirst(); len(all) > maxMessages || len(all[0].Text) != 4*maxMessages {
		t.Errorf("%d messages, the newest of length %d", len(all), len(all[0].Text))
	}
}
