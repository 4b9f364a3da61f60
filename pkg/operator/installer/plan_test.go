package installer

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	testclock "k8s.io/utils/clock/testing"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

var now = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

func status(node string, current, target int32) operatorv1.NodeStatus {
	return operatorv1.NodeStatus{NodeName: node, CurrentRevision: current, TargetRevision: target}
}

// static is the mirror pod of a node's etcd.
func static(node, revision string, ready corev1.ConditionStatus) corev1.Pod {
	return corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: "etcd-" + node, Labels: map[string]string{"app": "etcd", "revision": revision}},
		Spec:       corev1.PodSpec{NodeName: node},
		Status:     corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: ready}}},
	}
}

// installs is an installer pod that ended, or not, some time ago.
func installs(name, node string, phase corev1.PodPhase, ago time.Duration) corev1.Pod {
	code := int32(0)
	if phase == corev1.PodFailed {
		code = 1
	}
	return corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: "openshift-etcd", Labels: map[string]string{"app": "installer"}, CreationTimestamp: metav1.NewTime(now.Add(-ago))},
		Spec:       corev1.PodSpec{NodeName: node},
		Status: corev1.PodStatus{Phase: phase, ContainerStatuses: []corev1.ContainerStatus{{Name: "installer", State: corev1.ContainerState{
			Terminated: &corev1.ContainerStateTerminated{ExitCode: code, Message: "disk is full", FinishedAt: metav1.NewTime(now.Add(-ago))},
		}}}},
	}
}

func stuck(name, node string) corev1.Pod {
	pod := installs(name, node, corev1.PodPending, 0)
	pod.CreationTimestamp = metav1.NewTime(now.Add(-5 * time.Minute))
	pod.Status.ContainerStatuses[0].State = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Message: "no such image"}}
	return pod
}

// down marks an installer pod of a voter that was down before.
func down(pod corev1.Pod) corev1.Pod {
	pod.Annotations = map[string]string{downAnnotation: "true"}
	return pod
}

// later is a pod that began a moment ago.
func later(pod corev1.Pod) corev1.Pod { return began(pod, time.Minute) }

func began(pod corev1.Pod, ago time.Duration) corev1.Pod {
	pod.CreationTimestamp = metav1.NewTime(now.Add(-ago))
	return pod
}

func deleting(pod corev1.Pod) corev1.Pod {
	pod.DeletionTimestamp = &metav1.Time{Time: now}
	return pod
}

func answer(node string, a rollout.Answer) rollout.NodePermission {
	return rollout.NodePermission{Node: "a", Answer: a, Finding: reason.Finding{Reason: reason.OthersKeepQuorum, Subject: node}}
}

func TestPlan(t *testing.T) {
	for name, test := range map[string]struct {
		status operatorv1.NodeStatus
		others []operatorv1.NodeStatus
		pods   []corev1.Pod
		answer rollout.Answer
		step   rollout.Step
		want   operatorv1.NodeStatus
		create string
		remove []string
	}{
		"a node that runs the latest revision needs nothing": {
			status: status("a", 2, 0), pods: []corev1.Pod{static("a", "2", corev1.ConditionTrue)}, want: status("a", 2, 0),
		},
		"what runs counts, whoever installed it": {
			status: status("a", 0, 0), pods: []corev1.Pod{static("a", "2", corev1.ConditionTrue)}, want: status("a", 2, 0),
		},
		"a pod that is not Ready has not arrived": {
			status: status("a", 1, 2), pods: []corev1.Pod{static("a", "2", corev1.ConditionFalse), installs("installer-2-a", "a", corev1.PodSucceeded, time.Second)},
			answer: rollout.MayGoOn, want: status("a", 1, 2),
		},
		"the target is cleared once the pod is Ready": {
			status: status("a", 1, 2), pods: []corev1.Pod{static("a", "2", corev1.ConditionTrue), installs("installer-2-a", "a", corev1.PodSucceeded, time.Second)},
			want: status("a", 2, 0),
		},
		"a node that is next gets the target before its pod": {
			status: status("a", 1, 0), answer: rollout.MayBeNext, step: rollout.Install, want: status("a", 1, 2),
		},
		"it waits until drains are held back": {
			status: status("a", 1, 0), answer: rollout.MayBeNext, step: rollout.CloseBudget, want: status("a", 1, 0),
		},
		"the API lets one node have a target": {
			status: status("a", 1, 0), others: []operatorv1.NodeStatus{status("b", 1, 2)}, answer: rollout.MayBeNext, step: rollout.Install, want: status("a", 1, 0),
		},
		"an installer pod that is left over may still do its work": {
			status: status("a", 1, 0), pods: []corev1.Pod{installs("installer-1-a", "a", corev1.PodRunning, 0)}, answer: rollout.MayBeNext, step: rollout.Install,
			want: status("a", 1, 0), remove: []string{"installer-1-a"},
		},
		"R13.4 a voter that was down before its install is down at the new revision after it, and holds nobody back": {
			status: status("a", 1, 2), pods: []corev1.Pod{later(static("a", "2", corev1.ConditionFalse)), down(installs("installer-2-a", "a", corev1.PodSucceeded, 2*time.Minute))},
			answer: rollout.MayGoOn, want: status("a", 2, 0),
		},
		"it has two minutes to come up": {
			status: status("a", 1, 2), pods: []corev1.Pod{later(static("a", "2", corev1.ConditionFalse)), down(installs("installer-2-a", "a", corev1.PodSucceeded, 119*time.Second))},
			answer: rollout.MayGoOn, want: status("a", 1, 2),
		},
		"its former pod has to go first": {
			status: status("a", 1, 2), pods: []corev1.Pod{static("a", "1", corev1.ConditionFalse), down(installs("installer-2-a", "a", corev1.PodSucceeded, time.Hour))},
			answer: rollout.MayGoOn, want: status("a", 1, 2),
		},
		"P13 a voter that was not down holds the others back: the revision may be broken": {
			status: status("a", 1, 2), pods: []corev1.Pod{static("a", "2", corev1.ConditionFalse), installs("installer-2-a", "a", corev1.PodSucceeded, time.Hour)},
			answer: rollout.MayGoOn, want: status("a", 1, 2),
		},
		"a node with the target gets its pod": {
			status: status("a", 1, 2), answer: rollout.MayGoOn, want: status("a", 1, 2), create: "installer-2-a",
		},
		"a node without a voter gets its pod without a target": {
			status: status("a", 0, 0), answer: rollout.MayStart, want: status("a", 0, 0), create: "installer-2-a",
		},
		"P4 an install that quorum can no longer bear is taken back": {
			status: status("a", 1, 2), pods: []corev1.Pod{installs("installer-2-a", "a", corev1.PodPending, 0)},
			answer: rollout.MustWait, want: status("a", 1, 0), remove: []string{"installer-2-a"},
		},
		"the target stays while the kubelet replaces the pod: its voter still answers": {
			status: status("a", 1, 2), pods: []corev1.Pod{static("a", "1", corev1.ConditionTrue), installs("installer-2-a", "a", corev1.PodSucceeded, time.Second)},
			answer: rollout.MustWait, want: status("a", 1, 2),
		},
		"so does that of an older revision": {
			status: status("a", 0, 1), pods: []corev1.Pod{installs("installer-1-a", "a", corev1.PodSucceeded, time.Second)},
			answer: rollout.MustWait, want: status("a", 0, 1),
		},
		"P7 an older install that has not begun makes way": {
			status: status("a", 0, 1), pods: []corev1.Pod{installs("installer-1-a", "a", corev1.PodPending, 0)},
			answer: rollout.MustWait, want: status("a", 0, 0), remove: []string{"installer-1-a"},
		},
		"a broken revision makes way for the next": {
			status: status("a", 0, 1), pods: []corev1.Pod{static("a", "1", corev1.ConditionFalse), installs("installer-1-a", "a", corev1.PodSucceeded, time.Second)},
			answer: rollout.MustWait, want: status("a", 0, 0),
		},
		"an installer pod that nobody gave leave is deleted": {
			status: status("a", 2, 0), pods: []corev1.Pod{static("a", "2", corev1.ConditionTrue), installs("installer-1-a", "a", corev1.PodRunning, 0)},
			want: status("a", 2, 0), remove: []string{"installer-1-a"},
		},
		"an installer pod whose etcd pod is reported before its own exit is kept": {
			status: status("a", 0, 0), want: status("a", 0, 0),
			pods: []corev1.Pod{began(static("a", "2", corev1.ConditionFalse), 29*time.Second), installs("installer-2-a", "a", corev1.PodRunning, time.Minute)},
		},
		"but only for 30 seconds": {
			status: status("a", 0, 0), want: status("a", 0, 0), remove: []string{"installer-2-a"},
			pods: []corev1.Pod{began(static("a", "2", corev1.ConditionFalse), 30*time.Second), installs("installer-2-a", "a", corev1.PodRunning, time.Minute)},
		},
		"and not if the etcd pod was there first": {
			status: status("a", 0, 0), want: status("a", 0, 0), remove: []string{"installer-2-a"},
			pods: []corev1.Pod{began(static("a", "2", corev1.ConditionFalse), 2*time.Second), installs("installer-2-a", "a", corev1.PodRunning, time.Second)},
		},
		"or has another revision": {
			status: status("a", 0, 0), want: status("a", 0, 0), remove: []string{"installer-2-a"},
			pods: []corev1.Pod{began(static("a", "1", corev1.ConditionFalse), time.Second), installs("installer-2-a", "a", corev1.PodRunning, time.Minute)},
		},
		"P8 a manifest that is lost is installed again, after the pod of the first time has gone": {
			status: status("a", 2, 2), pods: []corev1.Pod{installs("installer-2-a", "a", corev1.PodSucceeded, time.Hour)},
			answer: rollout.MayGoOn, want: status("a", 2, 2), remove: []string{"installer-2-a"},
		},
		"a pod that hangs in deletion is not deleted again": {
			status: status("a", 2, 2), pods: []corev1.Pod{deleting(installs("installer-2-a", "a", corev1.PodSucceeded, time.Hour))},
			answer: rollout.MayGoOn, want: status("a", 2, 2),
		},
		"the kubelet has two minutes to start what was installed": {
			status: status("a", 1, 2), pods: []corev1.Pod{installs("installer-2-a", "a", corev1.PodSucceeded, 119*time.Second)},
			answer: rollout.MayGoOn, want: status("a", 1, 2),
		},
		"an installer pod that does not start in five minutes has failed": {
			status: status("a", 1, 2), pods: []corev1.Pod{stuck("installer-2-a", "a")}, answer: rollout.MayGoOn, remove: []string{"installer-2-a"},
			want: operatorv1.NodeStatus{
				NodeName: "a", CurrentRevision: 1, LastFailedRevision: 2, LastFailedCount: 1, LastFailedReason: "InstallerFailed",
				LastFailedTime: &metav1.Time{Time: now}, LastFailedRevisionErrors: []string{"installer waits: no such image"},
			},
		},
		"P19 while the kubelet reports the former pod, nothing is written again": {
			status: status("a", 1, 2), pods: []corev1.Pod{static("a", "1", corev1.ConditionTrue), installs("installer-2-a", "a", corev1.PodSucceeded, time.Hour)},
			answer: rollout.MayGoOn, want: status("a", 1, 2),
		},
		"P8 a manifest of an older revision that somebody put there is replaced": {
			status: status("a", 2, 2), pods: []corev1.Pod{later(static("a", "1", corev1.ConditionTrue)), installs("installer-2-a", "a", corev1.PodSucceeded, time.Hour)},
			answer: rollout.MayGoOn, want: status("a", 2, 2), remove: []string{"installer-2-a"},
		},
		"a failed install leaves its turn to others": {
			status: status("a", 1, 2), pods: []corev1.Pod{installs("installer-2-a", "a", corev1.PodFailed, 0)}, answer: rollout.MayGoOn,
			want: operatorv1.NodeStatus{
				NodeName: "a", CurrentRevision: 1, LastFailedRevision: 2, LastFailedCount: 1, LastFailedReason: "InstallerFailed",
				LastFailedTime: &metav1.Time{Time: now}, LastFailedRevisionErrors: []string{"installer: disk is full"},
			},
		},
		"the next attempt waits": {
			status: failed(1, time.Second), answer: rollout.MayStart, want: failed(1, time.Second),
		},
		"and has a name of its own": {
			status: failed(3, time.Minute), answer: rollout.MayStart, want: failed(3, time.Minute), create: "installer-2-retry-3-a",
		},
	} {
		t.Run(name, func(t *testing.T) {
			etcd := &operatorv1.Etcd{}
			etcd.Status.LatestAvailableRevision = 2
			etcd.Status.NodeStatuses = append([]operatorv1.NodeStatus{test.status}, test.others...)
			p := &pass.Pass{Objects: observe.Objects{Etcd: observe.Found(etcd), Pods: observe.Listed(test.pods)}}
			p.Rollout.Next, p.Rollout.Step = "a", test.step
			if test.answer != "" {
				p.Rollout.Install = []rollout.NodePermission{answer("a", test.answer)}
			}
			got := planFrom(p, now)
			if diff := cmp.Diff(test.want, got.Statuses[0]); diff != "" {
				t.Errorf("status (-want +got):\n%s", diff)
			}
			create := ""
			for _, c := range got.Create {
				create += c.Name
			}
			if create != test.create || strings.Join(got.Delete, " ") != strings.Join(test.remove, " ") {
				t.Errorf("creates %q and deletes %q, want %q and %q", create, got.Delete, test.create, test.remove)
			}
		})
	}
}

func TestAnInstallerPodKnowsWhetherTheVoterWasDown(t *testing.T) {
	for about, want := range map[reason.Reason]bool{reason.VoterIsDownAnyway: true, reason.OthersKeepQuorum: false} {
		etcd := &operatorv1.Etcd{}
		etcd.Status.LatestAvailableRevision = 2
		etcd.Status.NodeStatuses = []operatorv1.NodeStatus{status("a", 1, 2)}
		p := members()
		p.Objects = observe.Objects{Etcd: observe.Found(etcd), Pods: observe.Listed([]corev1.Pod{})}
		p.Rollout.Install = []rollout.NodePermission{{Node: "a", Answer: rollout.MayGoOn, Permit: permitToInstall("a"), Finding: reason.Finding{Reason: about}}}
		pod, err := cached(t).installer(p, planFrom(p, now).Create[0])
		if err != nil {
			t.Fatal(err)
		}
		if _, got := pod.Annotations[downAnnotation]; got != want {
			t.Errorf("%s: got %t", about, got)
		}
	}
}

// P19
func TestAKubeletThatReportsAFormerPodIsNamed(t *testing.T) {
	for ago, want := range map[time.Duration]string{
		time.Minute: "the etcd pod has been starting since 2026-01-02T03:03:05Z",
		time.Hour:   "still reports the etcd pod of revision 1: restart the kubelet",
	} {
		etcd := &operatorv1.Etcd{}
		etcd.Status.LatestAvailableRevision = 2
		pods := []corev1.Pod{static("a", "1", corev1.ConditionTrue), installs("installer-2-a", "a", corev1.PodSucceeded, ago)}
		c := &controller{Operator: &pass.Operator{Clock: testclock.NewFakePassiveClock(now)}}
		lines := c.lines(&pass.Pass{Objects: observe.Objects{Etcd: observe.Found(etcd), Pods: observe.Listed(pods)}}, &plan{Statuses: []operatorv1.NodeStatus{status("a", 1, 2)}})
		if len(lines) != 1 || !strings.Contains(lines[0].Text, want) {
			t.Errorf("after %s it says %v, want %q", ago, lines, want)
		}
	}
}

func failed(count int, ago time.Duration) operatorv1.NodeStatus {
	s := status("a", 0, 0)
	at := metav1.NewTime(now.Add(-ago))
	s.LastFailedRevision, s.LastFailedCount, s.LastFailedTime = 2, count, &at
	return s
}
