package render

import (
	"crypto/fips140"
	"os"
	"path/filepath"
	"regexp"
	"strconv"

	configv1 "github.com/openshift/api/config/v1"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const (
	// clusterVersionFile is the installer's ClusterVersion. Its update channel is the only input that names the release.
	clusterVersionFile = "cvo-overrides.yaml"
	// oldestMinor is the first release of OpenShift 4 with etcd 3.6.
	oldestMinor = 21

	useStock = "install from the stock release; see docs/supported.md"
)

var channelOfOpenShift4 = regexp.MustCompile(`-4\.(\d+)$`)

// checkSupported refuses a cluster that would hang during the installation, or would not be what was asked for.
func (o Options) checkSupported(infrastructure *configv1.Infrastructure, config *installConfig) error {
	const noPacemaker = "asks for two nodes with fencing, and this operator does not set up Pacemaker"
	switch topology := infrastructure.Status.ControlPlaneTopology; {
	case config.FIPS && !fips140.Enabled():
		return &facts.InputError{
			Object: o.ClusterConfig, Field: "fips", Problem: "is set, and this operator is not a FIPS build",
			Remedy: "build its image for FIPS mode; see docs/install.md#fips",
		}
	case topology == configv1.DualReplicaTopologyMode:
		return &facts.InputError{
			Object: o.Infrastructure, Field: "status.controlPlaneTopology", Value: string(topology), Problem: noPacemaker, Remedy: useStock,
		}
	case config.ControlPlane.Fencing != nil:
		return &facts.InputError{Object: o.ClusterConfig, Field: "controlPlane.fencing", Problem: noPacemaker, Remedy: useStock}
	}
	return checkRelease(filepath.Join(filepath.Dir(o.ClusterConfig), clusterVersionFile))
}

// checkRelease refuses a release with etcd 3.5. The file is no flag of render, so one that does not name a release stops nothing.
func checkRelease(file string) error {
	var version configv1.ClusterVersion
	if content, err := os.ReadFile(file); err != nil || yaml.Unmarshal(content, &version) != nil {
		return nil
	}
	match := channelOfOpenShift4.FindStringSubmatch(version.Spec.Channel)
	if match == nil {
		return nil
	}
	if minor, err := strconv.Atoi(match[1]); err != nil || minor >= oldestMinor {
		return nil
	}
	return &facts.InputError{
		Object: file, Field: "spec.channel", Value: version.Spec.Channel,
		Problem: "names a release with etcd 3.5, and this operator needs etcd 3.6",
		Remedy:  "install OpenShift 4.21 or later, with the openshift-install of that release",
	}
}
