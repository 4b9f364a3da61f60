package mustgather_test

import (
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

func TestThePodsOfAPIServers(t *testing.T) {
	const (
		file = "namespaces/openshift-oauth-apiserver/core/pods.yaml"
		spec = `"spec":{"containers":[{"args":["--etcd-servers=https://192.0.2.1:2379"]}]}}`
		pods = `{"kind":"PodList","items":[{"metadata":{"name":"a","labels":{"apiserver":"true"}},` + spec + `,{"metadata":{"name":"debug"},` + spec + `]}`
	)
	for name, test := range map[string]struct {
		files   tree
		pods    int
		unknown bool
	}{
		"a cluster without them": {tree{}, 0, false},
		"gathered":               {tree{file: pods}, 1, false},
		"cut off":                {tree{file: pods[:60]}, 0, true},
	} {
		g := with(test.files)
		s := observe.Once(observe.Pass{Objects: g.Objects}).Snapshot
		if len(s.APIServerPods) != test.pods || s.APIServerPodsUnknown != test.unknown {
			t.Errorf("%s: got %+v, unknown: %t", name, s.APIServerPods, s.APIServerPodsUnknown)
		}
	}
}
