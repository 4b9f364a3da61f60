package plane

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"

	configv1 "github.com/openshift/api/config/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/today"
)

var (
	versionResource = configv1.GroupVersion.WithResource("clusterversions")
	gatesResource   = configv1.GroupVersion.WithResource("featuregates")
)

// startVersionOperator does the two things of the cluster version operator that the manual relies on. The cluster begins as
// after a take-over, with an override for the operator's Deployment.
func (p *Plane) startVersionOperator(ctx context.Context) error {
	override := fmt.Appendf(nil, `{"spec":{"overrides":[{"group":"apps","kind":"Deployment","namespace":%q,"name":%q,"unmanaged":true}]}}`,
		operatorNamespace, operatorDeployment)
	if _, err := p.dynamic.Resource(versionResource).Patch(ctx, "version", types.MergePatchType, override, metav1.PatchOptions{}); err != nil {
		return fmt.Errorf("add the override to the ClusterVersion: %w", err)
	}
	for _, act := range []func(context.Context) (bool, error){p.followFeatureSet, p.restoreStockOperator} {
		ctx, done := context.WithCancel(ctx)
		go keep(ctx, "cluster version operator", followInterval, func(ctx context.Context) error {
			acted, err := act(ctx)
			if acted && err == nil {
				done()
			}
			return err
		})
	}
	return nil
}

// followFeatureSet applies the etcd CRD of TechPreviewNoUpgrade once the cluster has that feature set.
func (p *Plane) followFeatureSet(ctx context.Context) (bool, error) {
	gates, err := p.dynamic.Resource(gatesResource).Get(ctx, "cluster", metav1.GetOptions{})
	if err != nil {
		return false, err
	}
	if set, _, _ := unstructured.NestedString(gates.Object, "spec", "featureSet"); set != string(configv1.TechPreviewNoUpgrade) {
		return false, nil
	}
	return true, p.installer.Redefine(ctx, "techpreview")
}

// restoreStockOperator replaces our operator with the stand-in for the stock one once the override is gone.
func (p *Plane) restoreStockOperator(ctx context.Context) (bool, error) {
	version, err := p.dynamic.Resource(versionResource).Get(ctx, "version", metav1.GetOptions{})
	if err != nil {
		return false, err
	}
	overrides, _, _ := unstructured.NestedSlice(version.Object, "spec", "overrides")
	if slices.ContainsFunc(overrides, func(override any) bool {
		fields, _ := override.(map[string]any)
		return fields["name"] == operatorDeployment
	}) {
		return false, nil
	}
	if err := p.scaleOperator(ctx, false); err != nil {
		return false, err
	}
	stock := &child{
		name: today.Program, program: filepath.Join(p.options.Work, "bin", today.Program),
		arguments: []string{"come-back", "etcd"}, environment: []string{"KUBECONFIG=" + p.kubeconfig()},
	}
	return true, p.start(stock, func(err error) {
		if stock.process.ExitCode() != 0 {
			p.fail(err)
		}
	})
}
