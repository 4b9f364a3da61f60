package targetconfig

import (
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

func TestTheDemandForClientCertificatesReachesThePodOrIsRefused(t *testing.T) {
	const refused = -1
	for text, want := range map[string]int{"true": 1, "false": 0, "yes": refused, "": refused} {
		settings, err := settingsFrom(cluster(func(o *observe.Objects) {
			o.Etcd.Value.Annotations = map[string]string{requireClientCert: text}
		}), "image")
		if want == refused {
			if err == nil || !strings.Contains(err.Error(), requireClientCert) {
				t.Errorf("%q: got %v", text, err)
			}
			continue
		}
		if pod, _ := Pod(settings); err != nil || strings.Count(pod, "--require-client-cert") != want {
			t.Errorf("%q: the flag is not in the pod %d times: %v", text, want, err)
		}
	}
}
