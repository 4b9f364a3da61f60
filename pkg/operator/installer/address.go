package installer

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// keepRunning is the flag with which a pod for files leaves an etcd alone that has an old address.
const keepRunning = "--keep-running"

// bringOnlyFiles turns a host's pod into one that brings neither a revision nor a binary. It restarts an etcd that has an old
// address only if the gate has permitted that (rule R5.5).
func bringOnlyFiles(pod *corev1.Pod, permit gate.Permit) {
	pod.Spec.InitContainers = nil
	container := &pod.Spec.Containers[0]
	container.Args = append(container.Args, skipBinary)
	if permit.Purpose() != gate.NewAddress {
		container.Args = append(container.Args, keepRunning)
	}
}

func restarts(pod *corev1.Pod) bool {
	return !slices.Contains(pod.Spec.Containers[0].Args, keepRunning)
}

// restartPod returns the name of the installer pod that may restart a member at its new address now; "" for none.
func (w *planner) restartPod() string {
	if restart := &w.rollout.Restart; restart.Answer == rollout.MayStart || restart.Answer == rollout.MayGoOn {
		return observe.RestartPodName(string(restart.Node))
	}
	return ""
}

// restartMoved creates that pod. One that has ended is kept while it says that the restart was tried, and is in flight.
func (w *planner) restartMoved(s *facts.Snapshot) {
	for _, status := range s.NodeStatuses {
		name := observe.RestartPodName(string(status.Node))
		moved := !s.MemberList.Holds() ||
			slices.ContainsFunc(s.Members, func(m facts.Member) bool { return m.Name == string(status.Node) && m.OldAddress })
		switch pod := w.pod(name); {
		case pod == nil && name == w.restartPod():
			w.Create = append(w.Create, installerPod{Node: string(status.Node), Name: name, Permit: w.rollout.Restart.Permit})
			w.say("NodeAddressChanged", "%s", w.rollout.Restart.Message())
		case pod == nil || pod.DeletionTimestamp != nil:
		case w.isStuck(pod) && name == w.restartPod(), !isUnfinished(pod) && !status.InFlight() && !(moved && status.RestartTried):
			w.Delete = append(w.Delete, name)
		case status.InFlight():
			passBy(&w.next, w.now.Add(judgeAgain))
		}
	}
}

// reportRestart says what the restart at a new address does or waits for, and why its pod has failed.
func reportRestart(p *pass.Pass, r *pass.Result) {
	if p.Rollout.Restart.Node != "" {
		r.Findings = append(r.Findings, pass.Say(p.Rollout.Restart.Finding)...)
	}
	for i := range p.Objects.Pods.Items {
		if pod := &p.Objects.Pods.Items[i]; pod.Name == observe.RestartPodName(pod.Spec.NodeName) && pod.Status.Phase == corev1.PodFailed {
			r.Fail(fmt.Errorf("restart etcd on node %s at its new address: %s", pod.Spec.NodeName, strings.Join(observe.LastWords(pod), "; ")))
		}
	}
}
