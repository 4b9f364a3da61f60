package installer

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	world "github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
)

// crashing takes a voter down as a faulty build would.
func crashing(h world.Host) []world.Edit {
	return []world.Edit{world.Unhealthy(h, time.Hour), world.Node(h, func(n *facts.Node) {
		n.Etcd.Ready, n.Etcd.ContainerReady = facts.False, facts.False
	})}
}

func endAs(phase corev1.PodPhase) func(*corev1.Pod) corev1.PodPhase {
	return func(pod *corev1.Pod) corev1.PodPhase {
		if pod.Labels[appLabel] == appBinary {
			return phase
		}
		return corev1.PodSucceeded
	}
}

// R13.11
func TestANewBuildIsTestedOnEachHostAndRestartsNothing(t *testing.T) {
	h := newHosts(t)
	h.OperatorImage = "next"
	h.expect("with a new build", appBinary, allNodes...)
	if len(h.made) != len(allNodes) {
		t.Errorf("%d pods were made", len(h.made))
	}
	pod := h.made[0]
	if trial := pod.Spec.InitContainers[1]; !slices.Contains(trial.Command, "--manifest=/host/manifests/etcd-pod.yaml") || trial.Image != "etcd" {
		t.Errorf("the smoke test is %q in image %s", trial.Command, trial.Image)
	}
	for _, container := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
		for _, mount := range container.VolumeMounts {
			if !slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name }) {
				t.Errorf("container %s mounts %s, which is no volume", container.Name, mount.Name)
			}
		}
	}
	h.expect("afterwards", appBinary)
	h.clusterID = 0xc2
	h.expect("after a restore", appBinary, allNodes...)
}

// R13.11
func TestWhileAVoterIsDownOtherHostsGetCertificatesAndNoBinary(t *testing.T) {
	h := newHosts(t)
	h.OperatorImage, h.edits = "next", crashing(world.B)
	h.expect("the build may be its fix", appBinary, "node-b")
	h.issue("node-c", "renewed")
	h.expect("a renewed certificate", appFiles, "node-c")
	if len(h.made) != 1 || bringsBinary(h.made[0]) {
		t.Errorf("%d pods were made, the first with %q", len(h.made), h.made[0].Spec.Containers[0].Args)
	}
	h.edits = nil
	h.expect("when it is back", appBinary, "node-a", "node-c")
}

// R13.11
func TestABuildThatFailsItsSmokeTestGoesNoFurther(t *testing.T) {
	h := newHosts(t)
	h.OperatorImage, h.outcome = "faulty", endAs(corev1.PodFailed)
	h.expect("with a faulty build", appBinary, "node-a")
	if err := errors.Join(h.result.Errors...); err == nil || !strings.Contains(err.Error(), "etcd-host-binary-node-a") {
		t.Errorf("reported: %v", err)
	}
	h.issue("node-a", "renewed")
	h.expect("a renewed certificate", appFiles, "node-a")
	h.clock.Step(installLimit)
	h.expect("later", appBinary, "node-a")
	h.OperatorImage, h.outcome = "fixed", endAs(corev1.PodSucceeded)
	h.expect("with the fix", appBinary, allNodes...)
}

// R13.11
func TestAFailedBuildGoesNoFurtherWhileSomebodyLooksAtItsHost(t *testing.T) {
	h := newHosts(t)
	h.OperatorImage, h.outcome = "faulty", endAs(corev1.PodFailed)
	h.expect("with a faulty build", appBinary, "node-a")
	h.edits = []world.Edit{world.Node(world.A, func(n *facts.Node) { n.Cordoned = true })}
	h.clock.Step(installLimit)
	h.expect("while that node is cordoned", appBinary)
	if err := errors.Join(h.result.Errors...); err == nil || !strings.Contains(err.Error(), "etcd-host-binary-node-a") {
		t.Errorf("reported: %v", err)
	}
	h.edits = append(h.edits, world.Unhealthy(world.C, time.Hour), world.Node(world.C, func(n *facts.Node) { n.Etcd.Ready, n.Etcd.ContainerReady = facts.False, facts.False }))
	h.expect("when a voter is down", appBinary, "node-c")
}

// R13.11
func TestAPodWithABinaryHoldsOthersBackAndIsDeletedWhenAVoterFails(t *testing.T) {
	h := newHosts(t)
	h.OperatorImage, h.outcome = "next", endAs(corev1.PodPending)
	h.expect("while the first one runs", appBinary, "node-a")
	h.issue("node-a", "renewed")
	h.expect("a renewed certificate", appFiles, "node-a")
	h.edits = []world.Edit{world.HostDead(world.C, time.Second)}
	h.expect("when a host has died", appBinary)
	if _, err := h.AllPods.Pods(namespace).Get("etcd-host-binary-node-a"); err == nil {
		t.Error("the pod is still there")
	}
}

// R15.5
func TestAHostLacksABuildUntilItsPodHasSucceeded(t *testing.T) {
	h := newHosts(t)
	h.OperatorImage, h.upgrading = "next", true
	// An upgrade reaches a cordoned node too.
	h.edits = []world.Edit{world.Node(world.A, func(n *facts.Node) { n.Cordoned = true })}
	for _, step := range []struct {
		fails string
		want  []string
	}{{"node-a", allNodes}, {"node-c", []string{"node-c"}}, {"", nil}} {
		h.outcome = func(pod *corev1.Pod) corev1.PodPhase {
			if pod.Spec.NodeName == step.fails {
				return corev1.PodFailed
			}
			return corev1.PodSucceeded
		}
		h.clock.Step(installLimit)
		h.settle()
		if got := LackBuild(h.Operator, h.Config, h.pass()); !slices.Equal(got, step.want) {
			t.Errorf("with a failure on %q, %v lack the build, want %v", step.fails, got, step.want)
		}
	}
}

// R13.11, R15.5
func TestARollbackBringsBackTheBuildThatCameWithTheRevision(t *testing.T) {
	h := newHosts(t)
	first := h.OperatorImage
	for _, pod := range h.made {
		if pod.Labels[appLabel] == appBinary {
			pod = pod.DeepCopy()
			pod.Name, pod.Labels = "installer-2-"+pod.Spec.NodeName, map[string]string{appLabel: appInstaller}
			_, err := h.Pods.Pods(namespace).Create(t.Context(), pod, metav1.CreateOptions{})
			h.must(err)
		}
	}
	h.OperatorImage = "next"
	h.expect("with a new build", appBinary, allNodes...)
	h.OperatorImage = first
	h.expect("after the rollback", appBinary, allNodes...)
}
