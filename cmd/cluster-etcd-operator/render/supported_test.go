package render

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/test/fipstest"
)

func TestAFIPSBuildInstallsAFIPSCluster(t *testing.T) {
	if !fipstest.Enter(t) {
		return
	}
	b := newBench(t)
	b.put(b.ClusterConfig, strings.Replace(configured, "{replicas: 3}", "{replicas: 3}\n    fips: true", 1))
	if err := Run(t.Context(), b.Options, b.Host); err != nil || len(b.written()) == 0 {
		t.Errorf("got %v and %v", err, b.written())
	}
}

func TestAnUnsupportedClusterIsRefusedBeforeAnythingIsWritten(t *testing.T) {
	for name, test := range map[string]struct{ config, topology, channel, says string }{
		"FIPS":                      {config: "{replicas: 3}\n    fips: true", says: "FIPS"},
		"FIPS switched off":         {config: "{replicas: 3}\n    fips: false"},
		"fencing":                   {config: "{replicas: 2, fencing: {credentials: [{hostName: a}]}}", says: "Pacemaker"},
		"the topology with fencing": {topology: "DualReplica", says: "Pacemaker"},
		"an arbiter":                {config: "{replicas: 2}", topology: "HighlyAvailableArbiter"},
		"4.20":                      {channel: "stable-4.20", says: "etcd 3.6"},
		"4.9":                       {channel: "eus-4.9", says: "etcd 3.6"},
		"4.21":                      {channel: "stable-4.21"},
		"5.0":                       {channel: "candidate-5.0"},
		"a channel of OKD":          {channel: "stable-scos-4"},
		"a file that is no YAML":    {channel: "["},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBench(t)
			if test.config != "" {
				b.put(b.ClusterConfig, strings.Replace(configured, "{replicas: 3}", test.config, 1))
			}
			b.put(b.Infrastructure, strings.Replace(infrastructure, "status: {", "status: {controlPlaneTopology: '"+test.topology+"', ", 1))
			b.put(filepath.Join(b.folder, "cvo-overrides.yaml"), "kind: ClusterVersion\nspec:\n  channel: "+test.channel)
			err := Run(t.Context(), b.Options, b.Host)
			switch {
			case test.says == "" && err != nil:
				t.Errorf("refused: %v", err)
			case test.says != "" && (err == nil || !strings.Contains(err.Error(), test.says) || len(b.written()) > 0):
				t.Errorf("got %v and %v, want a refusal with %q", err, b.written(), test.says)
			}
		})
	}
}
