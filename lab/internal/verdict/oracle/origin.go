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

// This file has the rules that OpenShift's test suite, origin, applies to every operator.

// requiredConditions must exist on the etcd resource.
var requiredConditions = strings.Fields(`
	BackingResourceControllerDegraded BootstrapTeardownDegraded ClusterMemberControllerDegraded
	ClusterMemberRemovalControllerDegraded ConfigObservationDegraded DefragControllerDisabled EnvVarControllerDegraded
	EtcdBootstrapMemberRemoved EtcdCertSignerControllerDegraded EtcdEndpointsDegraded EtcdMembersAvailable
	EtcdMembersControllerDegraded EtcdMembersDegraded EtcdMembersProgressing EtcdRunningInCluster EtcdStaticResourcesDegraded
	FSyncControllerDegraded GuardControllerDegraded InstallerControllerDegraded InstallerPodContainerWaitingDegraded
	InstallerPodNetworkingDegraded InstallerPodPendingDegraded MachineDeletionHooksControllerDegraded
	MissingStaticPodControllerDegraded NodeControllerDegraded NodeInstallerDegraded NodeInstallerProgressing
	ResourceSyncControllerDegraded RevisionControllerDegraded ScriptControllerDegraded StaticPodsAvailable StaticPodsDegraded
	TargetConfigControllerDegraded UnsupportedConfigOverridesUpgradeable`)

const (
	// conditionsDue is how long a new operator process may take to write all conditions, on a busy machine.
	conditionsDue = 90 * time.Second
	// aftermath is how long the operator may still report a drain or a fault that is over.
	aftermath = 30 * time.Second
	// mostRepeats is how often origin lets an event repeat.
	mostRepeats = 20
	// guardRepeats is how often, for each revision, it lets the readiness probe of a guard fail: for a minute.
	guardRepeats = 12

	etcdNamespace     = "openshift-etcd"
	operatorNamespace = "openshift-etcd-operator"
)

func (j *judge) origin() {
	if j.Start.ByHand {
		return
	}
	if j.Start.Release == "" {
		j.conditionsExist()
	} else {
		j.assume("nothing about the conditions that OpenShift requires: the first release lacks some")
	}
	j.drainsAreNoProgress()
	j.staysAvailable()
	j.eventsDoNotRepeat()
	j.otherEventsDoNotRepeat()
	j.podsFollowConventions()
}

func (j *judge) conditionsExist() {
	samples := j.fresh(true)
	if len(samples) == 0 || len(j.Passes) == 0 {
		return
	}
	last := samples[len(samples)-1]
	missing := slices.DeleteFunc(slices.Clone(requiredConditions), func(name string) bool {
		return facts.ConditionOf(last.EtcdConditions, name).Status != ""
	})
	first := slices.IndexFunc(j.Passes, func(p history.Pass) bool { return p.Process == j.Passes[len(j.Passes)-1].Process })
	ran := last.At - max(j.Passes[first].At, samples[0].At)
	evidence := fmt.Sprintf("%d of %d", len(requiredConditions)-len(missing), len(requiredConditions))
	var faults []fault
	switch {
	case len(missing) == 0:
	case ran < conditionsDue || !j.ended() || j.End.Stopped != "" || j.unled(last.At) || j.readOnly(last.At):
		evidence += "; the others were not due yet"
	default:
		faults = append(faults, faultAt(times(last.At), "%s missing at %s", strings.Join(missing, ", "), seconds(last.At)))
	}
	j.claim("the conditions that OpenShift requires exist", "R9.2", faults, evidence)
}

// drainsAreNoProgress judges drains that begin in a cluster at rest, for as long as the scenario does nothing else.
func (j *judge) drainsAreNoProgress() {
	var faults []fault
	var before facts.Facts
	var lastCordoned time.Duration
	drains, judged := 0, false
	for _, f := range j.fresh(true) {
		if cordoned(f) {
			if !cordoned(before) && !judged && atRest(before) {
				drains, judged = drains+1, true
			}
			lastCordoned = f.At
		}
		judged = judged && f.At <= lastCordoned+aftermath && !j.disturbed(f.At, drainSteps...) &&
			f.Revision == before.Revision && len(f.Machines) == len(before.Machines) &&
			!slices.ContainsFunc(f.Machines, func(m facts.Machine) bool { return m.Deleting })
		if c := facts.ConditionOf(f.OperatorConditions, "Progressing"); judged && c.Status == "True" {
			faults, judged = append(faults, faultAt(times(f.At), "at %s: %s", seconds(f.At), c.Message)), false
		}
		before = f
	}
	j.claim("a drain does not make the ClusterOperator Progressing", "R9.2", faults, fmt.Sprintf("%d times drained at rest", drains))
}

// staysAvailable leaves out clusters with fewer than three voters, which lose quorum at each restart.
func (j *judge) staysAvailable() {
	var faults []fault
	was := false
	for _, f := range j.fresh(true) {
		c := facts.ConditionOf(f.OperatorConditions, "Available")
		if voters, _ := f.Voters(); was && c.Status != "True" && voters >= 3 && !j.disturbed(f.At, changeSteps...) {
			faults = append(faults, faultAt(times(f.At), "at %s: %s", seconds(f.At), c.Message))
		}
		was = c.Status == "True"
	}
	j.claim("the ClusterOperator stays Available without a fault", "R9.3", faults, "")
}

func cordoned(f facts.Facts) bool {
	return slices.ContainsFunc(f.Nodes, func(n facts.Node) bool { return n.ControlPlane && n.Cordoned })
}

// atRest: the cluster is whole, and the operator has reported that nothing is under way.
func atRest(f facts.Facts) bool {
	return facts.ConditionOf(f.OperatorConditions, "Progressing").Status == "False" && len(f.Missing(false)) == 0 &&
		facts.ConditionOf(f.EtcdConditions, "EtcdCertSignerControllerProgressing").Status == "False" &&
		!slices.ContainsFunc(f.EtcdConditions, func(c facts.Condition) bool {
			return strings.HasSuffix(c.Type, "Progressing") && c.Status == "True" && c.Type != "GuardControllerProgressing"
		})
}

// The names of steps begin with these words if they only look, or do what an upgrade does to nodes.
var (
	lookingSteps = []string{"wait", "for", "expect", "from", "no", "let", "the"}
	drainSteps   = []string{"drain", "evict", "cordon", "uncordon", "reboot"}
	changeSteps  = append([]string{"create", "delete", "edit"}, drainSteps...)
)

// disturbed reports whether a fault lasts, or the scenario has lately taken a step of another kind than those given.
func (j *judge) disturbed(at time.Duration, ordinary ...string) bool {
	return j.mayBeDoing(at) || j.linksByHand(at) || slices.ContainsFunc(j.Intervals, func(i history.Interval) bool {
		return i.From <= at && (i.To == 0 || at <= i.To+aftermath) && !j.isReboot(i)
	}) || slices.ContainsFunc(j.Steps, func(s history.Step) bool {
		kind, _, _ := strings.Cut(s.Name, " ")
		return s.From <= at && at <= s.To+aftermath && !slices.Contains(lookingSteps, kind) && !slices.Contains(ordinary, kind)
	})
}

// isReboot: the host is down because a step reboots it after its drain.
func (j *judge) isReboot(i history.Interval) bool {
	return i.What == history.HostDown && slices.ContainsFunc(j.Steps, func(s history.Step) bool {
		return s.Name == "reboot "+i.Subject && s.From <= i.From && i.From <= s.To
	})
}

// eventsDoNotRepeat leaves out what faults cause, as origin does in its disruptive suites.
func (j *judge) eventsDoNotRepeat() {
	var faults []fault
	counts, repeats, most := map[string]int{}, map[string]int{}, 0
	for _, e := range j.Events {
		if !isOfOperator(e) {
			continue
		}
		key := fmt.Sprintf("%s of %s: %s", e.Reason, e.Object, e.Message)
		more := max(e.Count-counts[key], 0)
		counts[key] = e.Count
		if j.disturbed(e.At, changeSteps...) {
			continue
		}
		if repeats[key] <= mostRepeats && repeats[key]+more > mostRepeats {
			faults = append(faults, faultAt(times(e.At), "%d times by %s: %s", repeats[key]+more, seconds(e.At), key))
		}
		repeats[key] += more
		most = max(most, repeats[key])
	}
	text := fmt.Sprintf("no event of the operator repeats more than %d times without a fault", mostRepeats)
	j.claim(text, "R9.2", faults, fmt.Sprintf("at most %d times", most))
}

func isOfOperator(e facts.Event) bool { return strings.Contains(e.Source, "etcd-operator") }

// otherEventsDoNotRepeat judges the other events in the two namespaces, most of which are the kubelet's.
func (j *judge) otherEventsDoNotRepeat() {
	// An event does not say which operator made the pod.
	otherOperator := j.Start.Release != "" || j.Start.FormerOperator
	if otherOperator {
		j.assume("nothing about events of probes: the pods of the earlier operator fail theirs while they wait")
	}
	var faults []fault
	last, repeats, most := map[string]facts.Event{}, map[string]int{}, 0
	// faulty has, for each object, when a fault last made it warn. A fault such as a damaged file outlasts the step that caused
	// it, for as long as the warnings go on without a break.
	faulty := map[string]time.Duration{}
	for _, e := range j.Events {
		if isOfOperator(e) || e.Namespace != etcdNamespace && e.Namespace != operatorNamespace || otherOperator && e.Reason == "Unhealthy" {
			continue
		}
		text := fmt.Sprintf("%s of %s: %s", e.Reason, e.Object, e.Message)
		key := cmp.Or(e.Name, text)
		before := last[key]
		last[key] = e
		since, wasFaulty := faulty[e.Object]
		if j.disturbed(e.At, changeSteps...) || wasFaulty && e.At <= since+aftermath {
			if e.Type == "Warning" {
				faulty[e.Object] = e.At
			}
			continue
		}
		more := max(e.Count-before.Count, 0)
		if more > 1 && (wasFaulty && before.At <= since || j.disturbedBetween(before.At, e.At)) {
			// The kubelet reports a frequent event only every five minutes, with all repeats since.
			more = 1
		}
		limit, limited := j.repeatLimit(e)
		if !limited {
			continue
		}
		if repeats[key] <= limit && repeats[key]+more > limit {
			faults = append(faults, faultAt(times(e.At), "%d times by %s: %s", repeats[key]+more, seconds(e.At), text))
		}
		repeats[key] += more
		most = max(most, repeats[key])
	}
	j.claim("no other event in the two namespaces repeats more often than OpenShift allows without a fault", "R12.4", faults,
		fmt.Sprintf("at most %d times", most))
}

func (j *judge) disturbedBetween(from, to time.Duration) bool {
	for at := from; at < to; at += aftermath {
		if j.disturbed(at, changeSteps...) {
			return true
		}
	}
	return false
}

// repeatLimit has the exceptions of origin's pathologicaleventlibrary that can apply to these namespaces. origin excuses every
// failed readiness probe, but not the ProbeError that OpenShift's kubelet adds for an HTTP probe. The lab's kubelet adds none,
// so the event of an HTTP probe stands for both.
func (j *judge) repeatLimit(e facts.Event) (limit int, limited bool) {
	output, readiness := strings.CutPrefix(e.Message, "Readiness probe failed")
	switch {
	case e.Reason == "FailedScheduling" && strings.Contains(e.Message, "didn't match Pod's node affinity/selector"),
		e.Reason == "FailedToUpdateEndpointSlices":
		return 0, false
	case e.Reason != "Unhealthy" || !readiness:
		return mostRepeats, true
	case !strings.Contains(output, "HTTP probe failed") && !strings.Contains(output, `Get "http`):
		return 0, false
	case e.Namespace != etcdNamespace || !strings.HasPrefix(e.Object, "Pod/etcd-guard-"):
		return mostRepeats, true
	}
	revision := 0
	for i := range j.Facts {
		revision = max(revision, j.Facts[i].Revision)
	}
	return max(mostRepeats, guardRepeats*revision), !strings.Contains(output, "connect: connection refused")
}

// podsFollowConventions leaves out the pods of the stock operator and of an earlier release, by the names of their images.
func (j *judge) podsFollowConventions() {
	if len(j.Pods) == 0 {
		j.assume("nothing about OpenShift's rules for pods: the recording has none")
		return
	}
	var faults []fault
	judged := 0
	for _, pod := range j.Pods {
		if slices.ContainsFunc(pod.Containers, func(c facts.Container) bool { return c.Image == "former-operator" || c.Image == "released" }) {
			continue
		}
		judged++
		for _, violation := range violationsOf(pod) {
			faults = append(faults, faultAt(times(pod.At), "pod %s %s", pod.Name, violation))
		}
	}
	j.claim("every pod follows OpenShift's rules for pods", "R12.9", faults, fmt.Sprintf("%d pods", judged))
}

// violationsOf has the rules for pods that fail a job of origin. A missing openshift.io/required-scc annotation does not: no SCC
// applies in these namespaces.
func violationsOf(pod facts.Pod) (violations []string) {
	check := func(follows bool, format string, args ...any) {
		if !follows {
			violations = append(violations, fmt.Sprintf(format, args...))
		}
	}
	check(pod.ServiceAccount != "default", "uses the default service account")
	check(strings.HasPrefix(pod.PriorityClass, "system-") || pod.PriorityClass == "openshift-user-critical", "has no system priority class")
	check(pod.Namespace == etcdNamespace || !slices.ContainsFunc(pod.ToleratesForever, func(key string) bool {
		return key == "" || key == "node.kubernetes.io/unreachable" || key == "node.kubernetes.io/not-ready"
	}), "is never evicted from a lost node")
	for _, c := range pod.Containers {
		mayLimit := c.Name == "installer" && strings.HasPrefix(pod.Name, "installer-") ||
			c.Name == "pruner" && strings.HasPrefix(pod.Name, "revision-pruner-")
		check(slices.Contains(c.Requests, "cpu") && slices.Contains(c.Requests, "memory"), "requests no CPU or no memory for container %s", c.Name)
		check(len(c.Limits) == 0 || mayLimit, "has limits for container %s", c.Name)
		check(c.PullPolicy == "IfNotPresent", "has imagePullPolicy %s for container %s", c.PullPolicy, c.Name)
		check(c.MessagePolicy == "FallbackToLogsOnError", "has terminationMessagePolicy %s for container %s", c.MessagePolicy, c.Name)
	}
	return violations
}
