package revisions

import (
	"fmt"
	"testing"

	applyoperatorv1 "github.com/openshift/client-go/operator/applyconfigurations/operator/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// atRevisionOne returns a cluster whose only revision is 1.
func atRevisionOne(t *testing.T) *harness {
	h := newHarness(t)
	h.pass(0)
	if latest, _ := h.pass(settle); latest != 1 {
		t.Fatalf("revision %d, want 1", latest)
	}
	return h
}

// restored does what package targetconfig does after a restore, at a revision of etcd.
func (h *harness) restored(resourceVersion string) {
	h.Helper()
	configMaps := h.kube.CoreV1().ConfigMaps(namespace)
	pod, err := configMaps.Get(h.Context(), "etcd-pod", metav1.GetOptions{})
	if err == nil {
		pod.Data[restoredKey], pod.ResourceVersion = "c2", resourceVersion
		_, err = configMaps.Update(h.Context(), pod, metav1.UpdateOptions{})
	}
	if err != nil {
		h.Fatal(err)
	}
}

// comesToRest returns the final revision. The real API server refuses to lower the latest one.
func (h *harness) comesToRest(latest int32) int32 {
	h.Helper()
	for range 10 {
		next, r := h.pass(settle)
		if next < latest || len(r.Errors) > 0 {
			h.Fatalf("revision %d after %d, %v", next, latest, r.Errors)
		}
		latest = next
	}
	for _, source := range revisioned {
		if _, err := h.kube.CoreV1().ConfigMaps(namespace).Get(h.Context(), fmt.Sprintf("%s-%d", source.Name, latest), metav1.GetOptions{}); err != nil {
			h.Fatal(err)
		}
	}
	return latest
}

// R17.3
func TestRevisionsGoOnWhenTheLatestOneIsMissing(t *testing.T) {
	for name, test := range map[string]struct {
		prepare func(*harness)
		want    int32
	}{
		"it was deleted":  {func(*harness) {}, 4},
		"after a restore": {func(h *harness) { h.restored("1000000900") }, 3 + unseen + 1},
		"it is not marked as ready": {func(h *harness) {
			status := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: "revision-status-3"}, Data: map[string]string{"revision": "3"}}
			if _, err := h.kube.CoreV1().ConfigMaps(namespace).Create(h.Context(), status, metav1.CreateOptions{}); err != nil {
				h.Fatal(err)
			}
		}, 4},
	} {
		t.Run(name, func(t *testing.T) {
			h := atRevisionOne(t)
			if err := h.resource.ApplyOperatorStatus(t.Context(), "stale", applyoperatorv1.OperatorStatus().WithLatestAvailableRevision(3)); err != nil {
				t.Fatal(err)
			}
			test.prepare(h)
			if latest := h.comesToRest(3); latest != test.want {
				t.Errorf("revision %d, want %d", latest, test.want)
			}
		})
	}
}

// R17.3: its kubelet reports it only after the revision that the restore causes.
func TestAHostWithALaterRevisionGetsAHigherOne(t *testing.T) {
	h := atRevisionOne(t)
	h.restored("1000000900")
	h.running = int(h.comesToRest(1)) + 7
	if latest := h.comesToRest(1); int(latest) != h.running+1 {
		t.Errorf("revision %d, and a host runs %d", latest, h.running)
	}
}

// R17.3: both times the API shows the mirror pods of the backup.
func TestTwoRestoresOfOneBackupMakeDifferentRevisions(t *testing.T) {
	var before int32
	for _, resourceVersion := range []string{"1000000900", "2000004000", "3000009000"} {
		h := atRevisionOne(t)
		h.restored(resourceVersion)
		latest := h.comesToRest(1)
		if latest < before+unseen {
			t.Errorf("revision %d, and after the restore before it %d", latest, before)
		}
		before = latest
	}
}
