package live_test

import (
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

func serverPod(namespace string, args ...string) *corev1.Pod {
	p := &corev1.Pod{ObjectMeta: metaOf("apiserver-1", namespace)}
	p.Labels, p.CreationTimestamp = map[string]string{"apiserver": "true"}, metav1.Now()
	p.Spec = corev1.PodSpec{NodeName: "master-0", Containers: []corev1.Container{{Args: args}}, Volumes: []corev1.Volume{{
		VolumeSource: corev1.VolumeSource{ConfigMap: &corev1.ConfigMapVolumeSource{LocalObjectReference: corev1.LocalObjectReference{Name: "etcd-serving-ca"}}},
	}}}
	return p
}

func (w *world) deleteAMachine() {
	leaving := machine("leaving", "", "192.0.2.99", "master")
	leaving.DeletionTimestamp = new(metav1.Now())
	w.put(leaving)
}

func TestThePodsOfAPIServersAreReadWhileAMachineIsDeleting(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		config := configMap("openshift-apiserver", "config", map[string]string{"config.yaml": `{"storageConfig":{"urls":["https://192.0.2.1:2379"]}}`})
		config.ManagedFields = []metav1.ManagedFieldsEntry{{Time: new(metav1.Now())}}
		w.put(config)
		w.put(serverPod("openshift-apiserver"))
		w.put(serverPod("openshift-oauth-apiserver", "--etcd-servers=https://192.0.2.1:2379"))
		w.start()
		if seen := w.observe(); seen.Objects.APIServerPods != nil {
			t.Error("the pods are read at rest")
		}
		w.deleteAMachine()
		for _, stuck := range []bool{false, true} {
			seen := w.observe()
			w.wantNoFault(seen)
			if n := facts.Count(seen.Snapshot.APIServerPods, func(p facts.APIServerPod) bool {
				return p.Stuck == stuck && p.EtcdServersKnown.Holds() && slices.Equal(p.EtcdServers, []netip.Addr{netip.MustParseAddr("192.0.2.1")})
			}); n != 2 {
				t.Errorf("stuck: %t; got %+v", stuck, seen.Snapshot.APIServerPods)
			}
			w.pass(time.Minute)
		}
		seen := w.observe()
		w.fail("list pods", http.StatusForbidden)
		again := w.observer.Reread(t.Context(), seen.Etcd, &seen.Snapshot)
		w.wantFault(again, "list the pods of the API server in openshift-oauth-apiserver")
		if !again.Snapshot.APIServerPodsUnknown {
			t.Error("pods that could not be read again count as known")
		}
	})
}

// Each request that waits for another takes a second on poor disks.
func TestASecondDecisionAsksForEverythingAtOnce(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		w.start()
		w.deleteAMachine()
		seen := w.observe()
		w.fail("list pods", hang)
		w.fail("get configmaps", hang)
		began := time.Now()
		w.observer.Reread(t.Context(), seen.Etcd, &seen.Snapshot)
		if took := time.Since(began); took != 4500*time.Millisecond {
			t.Errorf("it took %s of virtual time, want one timeout", took)
		}
	})
}

func TestAMissingRoleForOpenShiftAPIServerIsAFaultOnlyOnceItMatters(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		const what = "ConfigMap config in openshift-apiserver"
		w.put(serverPod("openshift-apiserver"))
		w.fail("configmaps", http.StatusForbidden)
		w.start()
		if faults := w.observe().Faults; slices.ContainsFunc(faults, func(err error) bool { return strings.Contains(err.Error(), what) }) {
			t.Errorf("at rest: %v", faults)
		}
		w.deleteAMachine()
		seen := w.observe()
		w.wantFault(seen, what)
		if pods := seen.Snapshot.APIServerPods; len(pods) != 1 || pods[0].EtcdServersKnown != facts.Unknown {
			t.Errorf("got %+v", pods)
		}
	})
}
