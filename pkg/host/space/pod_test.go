package space

import (
	"os"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

// Else a full etcd on a slow disk would never get room.
func TestTheKubeletLetsADefragmentationEnd(t *testing.T) {
	var pod corev1.Pod
	text, err := os.ReadFile("../../../bindata/etcd/pod.yaml")
	if err == nil {
		err = yaml.Unmarshal(text, &pod)
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range pod.Spec.Containers {
		if p := c.LivenessProbe; c.Name == "etcd" && time.Duration(p.PeriodSeconds*p.FailureThreshold)*time.Second >= defragTimeout {
			return
		}
	}
	t.Errorf("the liveness probe of etcd fails before %s", defragTimeout)
}
