package parts

import (
	"context"
	"io"
	"path/filepath"
)

// clusterAPI are the parts of labs with Cluster API.
var clusterAPI = []part{
	{name: "labclusterapi", program: "github.com/openshift/cluster-etcd-operator/lab/cmd/clusterapi", sources: []string{"lab/cmd/clusterapi"}},
	{name: "clusterapi-crds", collect: collectClusterAPICRDs, version: apiVersions[DefaultAPI]},
}

// BuildClusterAPI brings Cluster API's Machine controller and CRDs up to date.
func BuildClusterAPI(ctx context.Context, repository string, progress io.Writer) error {
	return bring(ctx, repository, "lab/cmd/clusterapi", clusterAPI, progress)
}

// collectClusterAPICRDs takes those that the Machine controller watches, and the Machine API's with authoritativeAPI.
func collectClusterAPICRDs(ctx context.Context, repository, target string) error {
	api, err := findModule(ctx, filepath.Join(repository, "lab"), apiModule, apiVersions[DefaultAPI])
	if err != nil {
		return err
	}
	module, err := findModule(ctx, filepath.Join(repository, "lab", "cmd", "clusterapi"), "sigs.k8s.io/cluster-api", "")
	if err != nil {
		return err
	}
	files := []string{filepath.Join(api, "machine/v1beta1/zz_generated.crd-manifests",
		"0000_10_machine-api_01_machines-TechPreviewNoUpgrade.crd.yaml")}
	for _, resource := range []string{"clusters", "machines", "machinesets", "machinedeployments", "machinepools", "machinedrainrules"} {
		files = append(files, filepath.Join(module, "core/config/crd/bases", "cluster.x-k8s.io_"+resource+".yaml"))
	}
	return copyAll(files, target)
}
