package oracle

import (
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
	j.eventsDoNotRepeat()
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
		if !strings.Contains(e.Source, "etcd-operator") {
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
