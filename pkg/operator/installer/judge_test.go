package installer

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/openshift/library-go/pkg/controller/factory"
	"github.com/openshift/library-go/pkg/operator/events"
	"github.com/openshift/library-go/pkg/operator/revisioncontroller"
	library "github.com/openshift/library-go/pkg/operator/staticpod/controller/installer"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// host is a cluster whose kubelets do at once what installers want.
type host struct {
	t    *testing.T
	kube *fake.Clientset
	// story is what became of the statuses, with the conditions, and the names of installer pods.
	story []string
}

func newHost(t *testing.T) *host {
	h := &host{t: t, kube: fake.NewClientset()}
	for _, name := range []string{"etcd-pod-2", "revision-status-2"} {
		if _, err := h.kube.CoreV1().ConfigMaps(namespace).Create(t.Context(), &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: name}}, metav1.CreateOptions{}); err != nil {
			t.Fatal(err)
		}
	}
	return h
}

func (h *host) note(entry string) {
	if !slices.Contains(h.story, entry) {
		h.story = append(h.story, entry)
	}
}

// noteStatus notes the status as people see it.
func (h *host) noteStatus(s *operatorv1.StaticPodOperatorStatus) {
	var b strings.Builder
	for _, n := range s.NodeStatuses {
		fmt.Fprintf(&b, "%s %d>%d; ", n.NodeName, n.CurrentRevision, n.TargetRevision)
	}
	for _, c := range conditions(s.NodeStatuses, s.LatestAvailableRevision) {
		found := v1helpers.FindOperatorCondition(s.Conditions, c.Type)
		if found == nil {
			h.t.Fatalf("no condition %s", c.Type)
		}
		fmt.Fprintf(&b, "%s=%s %s %q; ", found.Type, found.Status, found.Reason, found.Message)
	}
	h.note(b.String())
}

// pods lets the kubelets act, and returns what there is.
func (h *host) pods() []corev1.Pod {
	pods := h.kube.CoreV1().Pods(namespace)
	list, err := pods.List(h.t.Context(), metav1.ListOptions{})
	if err != nil {
		h.t.Fatal(err)
	}
	for _, pod := range list.Items {
		if !strings.HasPrefix(pod.Name, "installer-") || pod.Status.Phase == corev1.PodSucceeded {
			continue
		}
		h.note("pod " + pod.Name + " on " + pod.Spec.NodeName)
		pod.Status.Phase = corev1.PodSucceeded
		running := static(pod.Spec.NodeName, "2", corev1.ConditionTrue)
		running.Status.Phase = corev1.PodRunning
		_, err := pods.UpdateStatus(h.t.Context(), &pod, metav1.UpdateOptions{})
		if err == nil {
			_, err = pods.Create(h.t.Context(), &running, metav1.CreateOptions{})
		}
		if err != nil {
			h.t.Fatal(err)
		}
	}
	if list, err = pods.List(h.t.Context(), metav1.ListOptions{}); err != nil {
		h.t.Fatal(err)
	}
	return list.Items
}

func threeNodes() *operatorv1.StaticPodOperatorStatus {
	s := &operatorv1.StaticPodOperatorStatus{NodeStatuses: []operatorv1.NodeStatus{status("a", 0, 0), status("b", 0, 0), status("c", 0, 0)}}
	s.LatestAvailableRevision = 2
	return s
}

// library-go's own controller is the judge: what it writes is what others look for.
func TestStatusesConditionsEventsAndPodsAreThoseOfLibraryGo(t *testing.T) {
	theirs := newHost(t)
	recorded := events.NewInMemoryRecorder("judge", clock.RealClock{})
	resource := v1helpers.NewFakeStaticPodOperatorClient(&operatorv1.StaticPodOperatorSpec{OperatorSpec: operatorv1.OperatorSpec{ManagementState: operatorv1.Managed}}, threeNodes(), nil, nil)
	judge := library.NewInstallerController("etcd", namespace, "etcd", []revisioncontroller.RevisionResource{{Name: "etcd-pod"}}, nil, []string{"x"},
		informers.NewSharedInformerFactory(theirs.kube, 0), resource, theirs.kube.CoreV1(), theirs.kube.CoreV1(), theirs.kube.CoreV1(), recorded)
	for range 30 {
		if err := judge.Sync(t.Context(), factory.NewSyncContext("judge", recorded)); err != nil {
			t.Fatal(err)
		}
		_, s, _, err := resource.GetStaticPodOperatorState()
		if err != nil {
			t.Fatal(err)
		}
		theirs.noteStatus(s)
		theirs.pods()
	}

	ours := newHost(t)
	own := events.NewInMemoryRecorder("ours", clock.RealClock{})
	written := v1helpers.NewFakeStaticPodOperatorClient(&operatorv1.StaticPodOperatorSpec{}, threeNodes(), nil, nil)
	for range 30 {
		_, s, _, err := written.GetStaticPodOperatorState()
		if err != nil {
			t.Fatal(err)
		}
		p := &pass.Pass{Objects: observe.Objects{Etcd: observe.Found(&operatorv1.Etcd{Status: operatorv1.EtcdStatus{StaticPodOperatorStatus: *s}}), Pods: observe.Listed(ours.pods())}}
		p.Rollout = oneAfterTheOther(s)
		wanted := planFrom(p, now)
		if err := written.ApplyStaticPodOperatorStatus(context.Background(), manager, applied(wanted.Statuses, s.LatestAvailableRevision)); err != nil {
			t.Fatal(err)
		}
		for _, e := range wanted.Events {
			own.Event(e.Reason, e.Message)
		}
		for _, w := range wanted.Create {
			pod := installs(w.Name, w.Node, corev1.PodPending, 0)
			if _, err := ours.kube.CoreV1().Pods(namespace).Create(t.Context(), &pod, metav1.CreateOptions{}); err != nil {
				t.Fatal(err)
			}
		}
		if _, s, _, err = written.GetStaticPodOperatorState(); err != nil {
			t.Fatal(err)
		}
		ours.noteStatus(s)
	}
	if diff := cmp.Diff(theirs.story, ours.story); diff != "" {
		t.Errorf("library-go's controller (-) does otherwise than ours (+):\n%s", diff)
	}
	if diff := cmp.Diff(reasons(recorded), reasons(own)); diff != "" {
		t.Errorf("events (-library-go +ours):\n%s", diff)
	}
}

// oneAfterTheOther gives every node its turn, as library-go does.
func oneAfterTheOther(s *operatorv1.StaticPodOperatorStatus) rollout.Decision {
	var d rollout.Decision
	for _, n := range s.NodeStatuses {
		permission := rollout.NodePermission{Node: facts.NodeName(n.NodeName), Answer: rollout.MayBeNext}
		switch {
		case n.TargetRevision != 0:
			permission.Answer = rollout.MayGoOn
		case n.CurrentRevision == s.LatestAvailableRevision:
			continue
		case d.Next == "" && !slices.ContainsFunc(s.NodeStatuses, func(n operatorv1.NodeStatus) bool { return n.TargetRevision != 0 }):
			d.Next, d.Step = permission.Node, rollout.Install
		}
		d.Install = append(d.Install, permission)
	}
	return d
}

// reasons are those of events about nodes.
func reasons(recorder events.InMemoryRecorder) []string {
	var all []string
	for _, e := range recorder.Events() {
		if strings.HasPrefix(e.Reason, "Node") {
			all = append(all, e.Reason+" "+strings.SplitN(e.Message, " because ", 2)[0])
		}
	}
	return all
}
