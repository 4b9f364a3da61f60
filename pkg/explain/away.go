package explain

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/internal/remedy"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

const (
	// restartTime is how long a normal restart of the operator may take.
	restartTime = 30 * time.Second
	// defaultLeaseSeconds is for a Lease that does not say how long it lasts.
	defaultLeaseSeconds = 137

	seePods  = "see `oc get pods -n openshift-etcd-operator -o wide` and " + remedy.OperatorLog
	scaleUp  = "if it was scaled down, run `oc scale -n openshift-etcd-operator deployment/etcd-operator --replicas=1`"
	podMoves = "if its host has died, the pod moves by itself after about a minute, and the new one takes the Lease at once " +
		"(from the stock operator or an older build only after the Lease has expired)"
)

// Away says why no operator runs, or why that is likely.
type Away struct {
	Certain     bool
	Why, Remedy string
}

func (a *Away) headline() string {
	if a.Certain {
		return "no operator runs"
	}
	return "the operator may not be running"
}

// OperatorAway returns nil if the operator runs or is in a normal restart, and if nothing shows whether it does.
// published is its document, if there is one.
func (i *Inspection) OperatorAway(g *mustgather.Gathered, published *Explanation) *Away {
	o, stock := operator{g, i, published}, published == nil && StockInCharge(&g.Objects)
	var away *Away
	switch lease := g.OperatorLease; {
	case stock && !lease.Exists.Holds() && len(g.OperatorPods.Items) == 0:
		// A cluster is taken for the stock operator's whenever too little was read.
	case lease.Exists.Holds() && lease.Value.Spec.RenewTime != nil && ptr.Deref(lease.Value.Spec.HolderIdentity, "") != "":
		away = o.byHolder()
	default:
		away = o.byPods()
	}
	switch {
	case away == nil:
	case g.OperatorPods.Complete.Holds() && !slices.ContainsFunc(g.OperatorPods.Items, func(p corev1.Pod) bool {
		return p.DeletionTimestamp == nil || !o.nodeLost(&p).IsZero()
	}):
		away.Remedy = scaleUp
	case stock || away.Remedy == "":
		away.Remedy = seePods
	default:
		away.Remedy += "; " + seePods
	}
	return away
}

// operator is what shows whether an operator runs.
type operator struct {
	*mustgather.Gathered
	seen      *Inspection
	published *Explanation
}

// byHolder judges a Lease that is held. Renewals count for more than the pod's status: an operator keeps running beside
// a kubelet that has stopped.
func (o operator) byHolder() *Away {
	spec := o.OperatorLease.Value.Spec
	name, _, _ := strings.Cut(*spec.HolderIdentity, "_")
	pod, trouble := &corev1.Pod{}, ""
	if i := slices.IndexFunc(o.OperatorPods.Items, func(p corev1.Pod) bool { return p.Name == name }); i >= 0 {
		pod = &o.OperatorPods.Items[i]
		trouble = o.trouble(pod)
	} else if o.OperatorPods.Complete.Holds() {
		trouble = "its pod " + name + " is gone"
	}
	renewed, lost := spec.RenewTime.Time, o.nodeLost(pod)
	if trouble == "" && slices.ContainsFunc(pod.Status.ContainerStatuses, func(s corev1.ContainerStatus) bool {
		return s.State.Running != nil && s.State.Running.StartedAt.After(renewed)
	}) {
		trouble = "its pod " + name + " has restarted"
	}
	away := &Away{Why: "its Lease was last renewed at " + renewed.UTC().Format(time.RFC3339), Remedy: podMoves}
	if trouble != "" {
		away.Why = trouble + ", and " + away.Why
	}
	for _, other := range o.OperatorPods.Items {
		if other.Name != name && o.trouble(&other) == "" {
			away.Why += "; pod " + other.Name + " is Ready, but does not hold the Lease"
		}
	}
	age, health := o.now(pod.Spec.NodeName).Sub(renewed), o.healthOn(pod.Spec.NodeName)
	term := time.Duration(ptr.Deref(spec.LeaseDurationSeconds, defaultLeaseSeconds)) * time.Second
	// A renewal is due after 26 of 137 seconds, or 60 of 270.
	missed := age > max(term/4, restartTime/3)
	switch {
	case stuck(pod) != "":
		away.Certain, away.Remedy = true, ""
	case age > term, missed && trouble != "", lost.After(renewed) && health != facts.Healthy:
		away.Certain = true
	case missed && (age > term/2 || health == facts.Unhealthy):
	default:
		return o.diedWithMember(*pod)
	}
	return away
}

// byPods judges a Lease that is released, missing or not known.
func (o operator) byPods() *Away {
	away, now, pods := &Away{Certain: true}, o.now(""), o.OperatorPods.Items
	var why []string
	var released time.Time
	if lease := o.OperatorLease; lease.Exists.Holds() && lease.Value.Spec.RenewTime != nil {
		released = lease.Value.Spec.RenewTime.Time
		why = append(why, "it released its Lease at "+released.UTC().Format(time.RFC3339))
	} else if lease.Exists != facts.Unknown {
		why = append(why, "it has no Lease")
	} else if !o.OperatorPods.Complete.Holds() || slices.ContainsFunc(pods, func(p corev1.Pod) bool { return o.trouble(&p) == "" }) {
		return o.diedWithMember(pods...)
	}
	starting := false
	for _, pod := range pods {
		why = append(why, cmp.Or(o.trouble(&pod), "pod "+pod.Name+" is Ready, but does not hold the Lease"))
		since := pod.CreationTimestamp.Time
		for _, c := range pod.Status.Conditions {
			if c.Type == corev1.PodReady && c.Status != corev1.ConditionTrue && c.LastTransitionTime.After(since) {
				since = c.LastTransitionTime.Time
			}
		}
		if !o.nodeLost(&pod).IsZero() {
			away.Remedy = podMoves
		} else if since = cmp.Or(released, since); pod.DeletionTimestamp == nil && stuck(&pod) == "" && !since.IsZero() {
			starting = starting || now.Sub(since) <= restartTime
		}
	}
	if starting && away.Remedy == "" {
		return nil
	}
	if len(pods) == 0 && o.OperatorPods.Complete.Holds() {
		why = append(why, "it has no pod")
	}
	away.Why = strings.Join(why, "; ")
	return away
}

// diedWithMember covers the first seconds after a host has died, in which its Node, its pods and the Lease look fine.
func (o operator) diedWithMember(pods ...corev1.Pod) *Away {
	view := facts.NewView(&o.seen.Snapshot)
	for _, pod := range pods {
		for _, m := range o.seen.Contradicts(o.published) {
			planned := view.MayBeInstalling(facts.NodeName(m.Node))
			if string(m.Node) == pod.Spec.NodeName && o.healthOn(pod.Spec.NodeName) == facts.Unhealthy && !planned {
				return &Away{Remedy: podMoves, Why: "its pod " + pod.Name + " is on " + pod.Spec.NodeName +
					", whose member is down, and it has not reported that"}
			}
		}
	}
	return nil
}

// trouble says what is wrong with a pod of the operator; it is empty if nothing is.
func (o operator) trouble(pod *corev1.Pod) string {
	switch its := "its pod " + pod.Name; {
	case !o.nodeLost(pod).IsZero():
		return its + " is on Node " + pod.Spec.NodeName + ", which is NotReady"
	case pod.DeletionTimestamp != nil:
		return its + " is Terminating"
	case stuck(pod) != "":
		return its + " is in " + stuck(pod)
	case !observe.PodReady(pod).Holds():
		return its + " is not Ready"
	}
	return ""
}

// stuck returns why a container does not start, such as CrashLoopBackOff.
func stuck(pod *corev1.Pod) string {
	all := slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
	return observe.StuckReason(new(facts.First(all, func(s corev1.ContainerStatus) bool { return observe.StuckReason(&s) != "" })))
}

// nodeLost returns since when the Node of a pod is NotReady; zero if it is not. An unrecorded time is that of the gather.
func (o operator) nodeLost(pod *corev1.Pod) time.Time {
	for _, n := range o.Objects.Nodes.Items {
		for _, c := range n.Status.Conditions {
			if n.Name == pod.Spec.NodeName && c.Type == corev1.NodeReady && c.Status != corev1.ConditionTrue {
				return cmp.Or(c.LastTransitionTime.Time, o.At)
			}
		}
	}
	return time.Time{}
}

func (o operator) healthOn(node string) facts.Health {
	for _, m := range facts.NewView(&o.seen.Snapshot).SortedMembers {
		if node != "" && string(m.NodeName) == node {
			return m.Health
		}
	}
	return facts.HealthUnknown
}

// now is a time on the cluster's clock before which the operator's objects were not read. The timestamp of a must-gather
// is from the machine that ran oc, so heartbeats and logs are preferred: those of one node, if it is named.
func (o operator) now(node string) time.Time {
	if !o.Began.IsZero() {
		return o.Began
	}
	times := []time.Time{{}}
	for _, n := range o.Objects.Nodes.Items {
		for _, c := range n.Status.Conditions {
			if node == "" || n.Name == node {
				times = append(times, c.LastHeartbeatTime.Time)
			}
		}
	}
	for _, log := range o.Evidence.Logs {
		if node == "" || log.Member == node {
			times = append(times, log.To)
		}
	}
	took := o.Evidence.Took
	if o.At.IsZero() {
		// Nothing says how long the gather took.
		took = time.Hour
	}
	return cmp.Or(slices.MaxFunc(times, time.Time.Compare), o.At).Add(-took)
}
