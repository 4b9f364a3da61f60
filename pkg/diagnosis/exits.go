package diagnosis

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// exit is why etcd last stopped on a node.
type exit struct {
	node, text, file string
	at               time.Time
	// severity is Critical while etcd stays down, and Info if it has run well since.
	severity Severity
}

func (e *exit) code() string { return cmp.Or(signOf(e.text).code, "Crashed") }

// exitOf returns the reason why etcd is down on a node, or nil.
func (c *cluster) exitOf(node string) *exit {
	return facts.Find(c.exits, func(e exit) bool { return e.node == node && e.severity == Critical })
}

// fatalIn returns the line that says best why etcd last exited. A panic is logged twice, and once with its error.
func (c *cluster) fatalIn(l *Log) *message {
	var best *message
	score := func(m *message) int {
		if signOf(m.Text).code != "" {
			return maxQuote + len(m.Text)
		}
		return min(len(m.Text), maxQuote)
	}
	var last time.Time
	for _, m := range l.newestFirst() {
		// For some faults etcd exits after a mere warning, and the journal shows no level.
		s := signOf(m.Text)
		isLast := s.code != "" && s.counts == atExit && l.To.Sub(m.At) < time.Second && !c.works(l.Member)
		fatal := m.Level == LevelFatal || m.Kind == "" && (s.code == "MemberRemoved" || isLast)
		switch {
		case best == nil && fatal:
			best, last = m, m.At
		case best != nil && last.Sub(m.At) <= 2*time.Second && (fatal || m.Kind == "" && s.endsEtcd()) && score(m) > score(best):
			best = m
		}
	}
	return best
}

// findExits takes for each node the newest reason that its log or its pod's status gives.
func (c *cluster) findExits() (all []exit) {
	note := func(e exit) {
		if i := slices.IndexFunc(all, func(o exit) bool { return o.node == e.node }); i < 0 {
			all = append(all, e)
		} else if rank(e.severity) < rank(all[i].severity) {
			all[i] = e
		}
	}
	for _, l := range slices.Concat(c.Logs, c.Terminations) {
		m := c.fatalIn(l)
		stop := facts.First(l.newestFirst(), func(m *message) bool { return m.Kind == Stopped })
		if m == nil && stop != nil && l.To.Sub(stop.At) < time.Minute && !c.works(l.Member) &&
			(c.crashLoops(l.Member) || c.HostFiles && activityOf(l.To.Add(-restartTimeout), stop).minutes > 1) {
			note(exit{node: l.Member, text: "received signal; shutting down", file: l.File, at: stop.At, severity: Critical})
		}
		if m == nil {
			continue
		}
		e := exit{node: l.Member, text: m.Text, file: l.File, at: m.At, severity: Info}
		// The kubelet waits up to five minutes before it starts a container again.
		ranSince := l.last(Serving, 0).After(m.At) || l.To.Sub(m.At) > 10*time.Minute || c.startedAt(l.Member).Sub(m.At) > 10*time.Minute
		switch {
		case !c.works(l.Member) && !ranSince && (c.fails(l.Member) || c.crashLoops(l.Member) || !c.timed || c.current(m.At)):
			e.severity = Critical
		case activityOf(c.At.Add(-recent-c.Took), m).minutes >= 3 && c.within(15*time.Minute+c.Took, m.At):
			e.severity = Warning
		case !c.within(recurring, m.At):
			continue
		}
		note(e)
	}
	for _, pod := range c.etcdPods() {
		for _, s := range blocking(pod) {
			ended, at := lastExit(&s)
			said := c.containerSays(pod, &s)
			if down := crashLooping(&s) || s.State.Terminated != nil && ended.ExitCode != 0; down && said.Text != "" && !c.works(pod.Spec.NodeName) {
				note(exit{node: pod.Spec.NodeName, text: said.Text, file: said.File, at: at, severity: Critical})
			}
		}
	}
	// etcd exits on a node until its member is added, and after it was removed for a replacement.
	return slices.DeleteFunc(all, func(e exit) bool {
		return c.removed(e.node) || c.joins(e.node) && c.changing() || c.replaced(e.node) ||
			e.code() == "Crashed" && c.waitsToBeAdded(e.node)
	})
}

// waitsToBeAdded reports whether the etcd of a node without a member exits, or may exit, for no other reason than that.
// The stock pod gives up after a while, and no operator adds a member beside a voter that is down.
func (c *cluster) waitsToBeAdded(node string) bool {
	ended, _ := lastExit(c.etcdOn(node))
	return c.listed && c.memberOn(node) == nil && c.notReady(node) == nil && ended.ExitCode != 0 &&
		(len(c.voters(fails)) > 0 || strings.Contains(ended.Message, "not found in member list"))
}

// replaced reports whether the voter of a node was removed because its Machine is being deleted.
func (c *cluster) replaced(node string) bool {
	_, deleting := c.machineOf(node)
	return deleting && c.listed && !c.hostsVoter(node)
}

// stoppedAt returns when etcd was told to stop, if a log ends with that.
func stoppedAt(l *Log) time.Time {
	if at := l.last(Stopped, 0); l.To.Sub(at) < time.Minute && at.After(l.last(Restart, 0)) {
		return at
	}
	return time.Time{}
}

// notRestarted finds hosts on which etcd was stopped well before their sosreport was made.
func notRestarted(c *cluster) (found []Finding) {
	for _, l := range c.Logs {
		at, how := stoppedAt(l), " was stopped "
		// A power cut or a kill logs nothing. An etcd that runs logs the API server's compactions, every five minutes.
		// A log that seems to be years old is from the journal, which shows no year.
		silence := l.Host.At.Sub(l.To)
		if at.IsZero() && l.Host.Kubelet.Text != "" && silence > restartTimeout && silence < 365*24*time.Hour && c.exitOf(l.Member) == nil {
			at, how = l.To, " last logged "
		}
		// The abbreviation of a time zone is ambiguous, so a local date is not known.
		undated := l.Host.At.IsZero() && l.Host.Kubelet.Text != ""
		if at.IsZero() || !undated && l.Host.At.Sub(at) < leftStopped || c.works(l.Member) {
			continue
		}
		f := Finding{
			Code: "NotRestarted", Severity: Critical, Members: []string{l.Member}, Remedy: c.logsOf(l.Member, "etcd") + ". " + keepData,
			Message:  "etcd on " + l.Member + how + age(l.Host.At.Sub(at)) + " ago",
			Evidence: []Citation{{l.File, "it ends at " + stamp(at) + ", and the host's date is " + stamp(l.Host.At)}},
		}
		if undated {
			f.Severity, f.Message = Warning, "etcd on "+l.Member+" was stopped at "+stamp(at)
			f.Evidence[0].Text = "it ends with that shutdown, and the host's date in UTC is not known"
		}
		if said := l.Host.Kubelet; said.Text != "" {
			f.Message, f.Evidence = f.Message+" -> the kubelet's last error: "+quote(said.Text), append(f.Evidence, said)
		}
		found = append(found, f)
	}
	return found
}

// blocking returns the containers without which etcd does not run.
func blocking(pod *corev1.Pod) []corev1.ContainerStatus {
	return append(slices.Clone(pod.Status.InitContainerStatuses),
		slices.DeleteFunc(slices.Clone(pod.Status.ContainerStatuses), func(s corev1.ContainerStatus) bool { return s.Name != "etcd" })...)
}

// containerSays returns the newest error of a container: from its present run, its last exit, or else its log.
func (c *cluster) containerSays(pod *corev1.Pod, s *corev1.ContainerStatus) Citation {
	ended, _ := lastExit(s)
	logged := c.remark("Container", pod.Name+"/"+s.Name, cmp.Or(s.State.Running, &corev1.ContainerStateRunning{}).StartedAt.Time)
	if said := observe.ExitMessage(ended); said != "" && (s.State.Running == nil || logged.Text == "" && ended.ExitCode != 0) {
		return c.cite(SourcePods, "%s", said)
	}
	return logged
}

// exitReasons gives one finding for each reason why etcd exits, whether or not it has a sign.
func exitReasons(c *cluster) (found []Finding) {
	for _, e := range c.exits {
		s := signOf(e.text)
		same := facts.Find(found, func(o Finding) bool { return o.Code == e.code() && o.Severity == e.severity })
		if same == nil {
			found = append(found, Finding{Code: e.code(), Severity: e.severity})
			same = &found[len(found)-1]
		}
		same.Members = append(same.Members, e.node)
		same.Evidence = append(same.Evidence, Citation{File: e.file, Text: e.node + " at " + stamp(e.at) + ": " + e.text})
		same.Message = "etcd on " + and(same.Members) + words(" because ", " exits", s.what) + ": " + quote(e.text)
		same.Remedy = c.fill(cmp.Or(s.remedy, "act on that message, and see whether the next start succeeds. Keep the member's data: nothing proves it damaged"), e.node)
		switch {
		case e.severity == Info:
			same.Message, same.Remedy = "in the past: etcd on "+and(same.Members)+" exited with "+quote(e.text), noActionNow
		case s.remedy == newData && (c.lostQuorum() || len(c.voters()) == 1 && c.hostsVoter(e.node) || len(same.Members) > 1):
			same.Remedy = "keep a copy of /var/lib/etcd of every host. Unless the other members have quorum, see " +
				c.manual("restore.md", "Disaster recovery")
		case s.remedy == newData && !c.listed:
			same.Remedy += ". Without such members, see " + c.manual("restore.md", "Disaster recovery")
		}
	}
	return found
}

// stuckContainer returns a container of a pod that waits for anything but its next restart, or for too long.
func (c *cluster) stuckContainer(pod *corev1.Pod) *corev1.ContainerStatus {
	all := slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
	waiting := slices.DeleteFunc(all, func(s corev1.ContainerStatus) bool { return s.State.Waiting == nil })
	if s := facts.Find(waiting, func(s corev1.ContainerStatus) bool { return observe.StuckReason(&s) != "" && !crashLooping(&s) }); s != nil {
		return s
	}
	node := pod.Spec.NodeName
	if len(waiting) == 0 || slices.ContainsFunc(waiting, func(s corev1.ContainerStatus) bool { return crashLooping(&s) }) ||
		c.within(restartTimeout, Later(c.awaySince(node), pod.CreationTimestamp.Time)) || c.notReady(node) != nil {
		return nil
	}
	// The others only wait for an init container that still runs.
	return cmp.Or(facts.Find(pod.Status.InitContainerStatuses, func(s corev1.ContainerStatus) bool { return s.State.Running != nil && !s.Ready }), &waiting[0])
}

func waitingContainers(c *cluster) (found []Finding) {
	for _, pod := range c.etcdPods() {
		s := c.stuckContainer(pod)
		if s == nil || c.removed(pod.Spec.NodeName) {
			continue
		}
		waiting := cmp.Or(s.State.Waiting, &corev1.ContainerStateWaiting{Reason: "Running"})
		what, why := "container "+s.Name+" of pod "+pod.Name, words(": ", waiting.Reason, waiting.Message)
		f := Finding{
			Code: "ContainerWaiting", Severity: Warning, Members: []string{pod.Spec.NodeName},
			Message:  what + " cannot start: " + quote(why),
			Evidence: []Citation{c.cite(SourcePods, "%s: %s", pod.Name, why)},
			Remedy:   "read the pod's events: `oc describe pod -n openshift-etcd " + argument(pod.Name) + "`",
		}
		if s.State.Running != nil {
			f.Message, f.Remedy = what+" has not finished", c.logsOf(pod.Spec.NodeName, s.Name)
			if said := c.containerSays(pod, s); said.Text != "" {
				f.Message, f.Evidence = f.Message+": "+quote(said.Text), append(f.Evidence, said)
			}
		} else if strings.Contains(waiting.Reason, "Image") {
			f.Remedy = "check that the node can pull the image: the registry or its mirror, the pull secret and the proxy"
		}
		found = append(found, f)
	}
	return found
}
