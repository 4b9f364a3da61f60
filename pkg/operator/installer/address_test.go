package installer

import (
	"slices"
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/gate"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// R5.5
func TestThePodThatRestartsAMovedMember(t *testing.T) {
	const name = "installer-address-node-b"
	moved := factstest.Member(factstest.B, func(m *facts.Member) { m.OldAddress = true })
	closed := func(w *factstest.World) {
		w.Budget = facts.Budget{Present: facts.True, MinAvailable: 4, Observed: true}
	}
	tried := factstest.Status(factstest.B, func(s *facts.NodeStatus) { s.RestartTried = true })
	inFlight := factstest.Status(factstest.B, func(s *facts.NodeStatus) { s.Installing = facts.True })
	type edits = []factstest.Edit
	for when, test := range map[string]struct {
		world            edits
		phase            corev1.PodPhase
		created, deleted bool
	}{
		"the budget is open":               {world: edits{moved}},
		"the budget is closed":             {world: edits{moved, closed}, created: true},
		"another node is drained":          {world: edits{moved, closed, factstest.Cordoned(factstest.C)}},
		"it runs":                          {world: edits{moved, closed, inFlight}, phase: corev1.PodRunning},
		"another voter fails meanwhile":    {world: edits{moved, closed, inFlight, factstest.Unhealthy(factstest.C, 0)}, phase: corev1.PodPending, deleted: true},
		"its peer URL is not yet updated":  {world: edits{tried, inFlight}, phase: corev1.PodSucceeded},
		"it has not helped":                {world: edits{moved, tried, closed}, phase: corev1.PodSucceeded},
		"it has helped":                    {world: edits{tried}, phase: corev1.PodSucceeded, deleted: true},
		"it has just failed":               {world: edits{moved, tried}, phase: corev1.PodFailed},
		"it failed, or the node has moved": {world: edits{moved, closed}, phase: corev1.PodFailed, deleted: true},
	} {
		p := &pass.Pass{Decisions: decide.About(factstest.New(test.world...)), Objects: observe.Objects{Etcd: observe.Found(&operatorv1.Etcd{})}}
		if test.phase != "" {
			p.Objects.Pods.Items = []corev1.Pod{{
				ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{appLabel: appInstaller}, CreationTimestamp: metav1.NewTime(now.Add(-time.Minute))},
				Spec:       corev1.PodSpec{NodeName: "node-b"}, Status: corev1.PodStatus{Phase: test.phase},
			}}
		}
		got := planFrom(p, now)
		if (len(got.Create) == 1) != test.created || slices.Equal(got.Delete, []string{name}) != test.deleted {
			t.Errorf("%s: it creates %v, and deletes %v", when, got.Create, got.Delete)
		}
		for _, wanted := range got.Create {
			pod, err := cached(t).installer(members(), wanted)
			if err != nil || pod.Name != name || pod.Labels[appLabel] != appInstaller || !restarts(pod) || bringsBinary(pod) {
				t.Errorf("%s: got %+v, %v", when, pod, err)
			}
		}
	}
}

func TestNoInstallerPodIsMadeWithoutAPermitForItsNode(t *testing.T) {
	for _, permit := range []gate.Permit{{}, permitToInstall("b")} {
		if pod, err := cached(t).installer(members(), installerPod{Node: "a", Revision: 2, Name: "installer-2-a", Permit: permit}); err == nil {
			t.Errorf("got pod %s", pod.Name)
		}
	}
}

// permitToInstall is the gate's Permit for a single node.
func permitToInstall(node facts.NodeName) gate.Permit {
	s := facts.Snapshot{Topology: facts.SingleReplica, NodeList: facts.True}
	permit, _ := gate.AskNode(facts.NewView(&s), gate.Install, node)
	return permit
}
