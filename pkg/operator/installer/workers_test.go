package installer

import (
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/rollout"
)

func TestNoPodBringsKeysToANodeThatGetsNone(t *testing.T) {
	for name, withhold := range map[string]func(*facts.Node){
		"a worker":    func(n *facts.Node) { n.ControlPlane, n.WorkerMachine = false, "w" },
		"unconfirmed": func(n *facts.Node) { n.Unconfirmed = true },
	} {
		t.Run(name, func(t *testing.T) {
			h := newHosts(t)
			h.issue("node-d", "first")
			h.edits = []factstest.Edit{factstest.Waiting(factstest.D), factstest.Node(factstest.D, withhold)}
			if made := h.settle(); len(made) > 0 {
				t.Errorf("made %v", made)
			}
			s := h.pass().Snapshot
			s.LatestRevision++
			if d := facts.First(decide.About(s).Rollout.Install, func(p rollout.NodePermission) bool { return p.Node == "node-d" }); d.Answer != rollout.MustWait {
				t.Errorf("install: %+v", d)
			}
			h.edits = h.edits[:1]
			h.expect("once it is confirmed", appFiles, "node-d")
		})
	}
}

func TestPodsWithKeysAreDeletedFromAFormerControlPlaneNode(t *testing.T) {
	h := newHosts(t)
	h.edits = []factstest.Edit{factstest.Waiting(factstest.D)}
	h.issue("node-d", "first")
	h.settle()
	withKeys := func(change func(*facts.Snapshot)) (nodes []string) {
		p := h.pass()
		change(&p.Snapshot)
		h.deleteFromWorkers(t.Context(), p, &h.result)
		list, err := h.Pods.Pods(namespace).List(t.Context(), metav1.ListOptions{})
		h.must(err)
		for _, pod := range slices.DeleteFunc(list.Items, func(pod corev1.Pod) bool { return pod.Labels[appLabel] != appFiles }) {
			nodes = append(nodes, pod.Spec.NodeName)
		}
		return slices.Sorted(slices.Values(nodes))
	}
	if got := withKeys(func(s *facts.Snapshot) { s.NodeStatuses = nil }); len(got) != 4 {
		t.Errorf("all have the label, and pods are left on %v", got)
	}
	if got := withKeys(func(s *facts.Snapshot) {
		s.NodeStatuses = nil
		for i := range s.Nodes {
			s.Nodes[i].ControlPlane = false
		}
	}); !slices.Equal(got, allNodes) {
		t.Errorf("pods are left on %v, want them on the nodes of members", got)
	}
}
