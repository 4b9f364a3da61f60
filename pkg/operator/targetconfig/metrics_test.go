package targetconfig

import (
	"testing"

	operatorv1 "github.com/openshift/api/operator/v1"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/component-base/metrics"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass/passtest"
)

// R18.4
func TestTheMetricFollowsTheHardwareSpeed(t *testing.T) {
	registry := metrics.NewKubeRegistry()
	registry.MustRegister(Heartbeat)
	o := &pass.Operator{Source: &passtest.Source{}, Client: passtest.NewEtcdResource(operatorv1.Managed), Clock: clock.RealClock{}, Cached: passtest.Cache()}
	controller := New(o, fake.NewClientset().CoreV1(), "etcd", &answers{})
	for _, step := range []struct {
		speed   operatorv1.ControlPlaneHardwareSpeed
		chosen  string
		seconds float64
	}{{operatorv1.SlowerHardwareSpeed, "true", 0.5}, {"", "false", 0.1}} {
		p := &pass.Pass{}
		p.Objects = *cluster()
		p.Objects.Etcd.Value.Spec.HardwareSpeed = step.speed
		controller.Act(t.Context(), p)
		families, err := registry.Gather()
		if err != nil || len(families) != 1 {
			t.Fatalf("got %v, %v", families, err)
		}
		if all := families[0].GetMetric(); len(all) != 1 || all[0].GetLabel()[0].GetValue() != step.chosen || all[0].GetGauge().GetValue() != step.seconds {
			t.Errorf("speed %q: got %v", step.speed, all)
		}
	}
}
