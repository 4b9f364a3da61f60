package start

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"

	corev1 "k8s.io/api/core/v1"

	"github.com/openshift/cluster-etcd-operator/bindata"
)

func TestOnlyTheStartupProbeWaitsForEtcdToStart(t *testing.T) {
	etcd := bindata.MustDecode[corev1.Pod]("etcd/pod.yaml").Spec.Containers[1]
	synctest.Test(t, func(t *testing.T) {
		// It cannot listen there; the requests go to its handler.
		p := answerProbes("no address")
		ask := func(probe *corev1.Probe) chan int {
			code := make(chan int, 1)
			go func() {
				answer := httptest.NewRecorder()
				p.server.Handler.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, probe.HTTPGet.Path, nil))
				code <- answer.Code
			}()
			return code
		}
		startup := ask(etcd.StartupProbe)
		if alive, ready := <-ask(etcd.LivenessProbe), <-ask(etcd.ReadinessProbe); alive != http.StatusOK || ready != http.StatusServiceUnavailable {
			t.Errorf("liveness is %d and readiness %d", alive, ready)
		}
		if synctest.Wait(); len(startup) > 0 {
			t.Fatal("the startup probe is answered while the member waits")
		}
		p.close()
		if code := <-startup; code != http.StatusOK {
			t.Errorf("the startup probe gets %d", code)
		}
	})
}
