package plane

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"

	configv1 "github.com/openshift/api/config/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/today"
)

var (
	versionResource   = configv1.GroupVersion.WithResource("clusterversions")
	operatorsResource = configv1.GroupVersion.WithResource("clusteroperators")
	gatesResource     = configv1.GroupVersion.WithResource("featuregates")
)

// startVersionOperator does what the manual relies on of the cluster version operator. The cluster begins as
// after a take-over, with an override for the operator's Deployment.
func (p *Plane) startVersionOperator(ctx context.Context) error {
	override := fmt.Appendf(nil, `{"spec":{"overrides":[{"group":"apps","kind":"Deployment","namespace":%q,"name":%q,"unmanaged":true}]}}`,
		operatorNamespace, operatorDeployment)
	if _, err := p.dynamic.Resource(versionResource).Patch(ctx, "version", types.MergePatchType, override, metav1.PatchOptions{}); err != nil {
		return fmt.Errorf("add the override to the ClusterVersion: %w", err)
	}
	for _, act := range []func(context.Context) (bool, error){p.followFeatureSet, p.followUpgrade, p.restoreStockOperator} {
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

// followUpgrade starts the upgrade that spec.desiredUpdate names. Like the real one, it leaves the overridden Deployment alone,
// and completes when the ClusterOperator shows the version, is Available and is not Degraded. It is never done.
func (p *Plane) followUpgrade(ctx context.Context) (bool, error) {
	var version configv1.ClusterVersion
	if err := p.getTyped(ctx, versionResource, "version", &version); err != nil || version.Spec.DesiredUpdate == nil {
		return false, err
	}
	wanted, status, now, progressing := version.Spec.DesiredUpdate, &version.Status, metav1.Now(), configv1.ConditionTrue
	switch {
	case status.Desired.Version != wanted.Version:
		status.Desired = configv1.Release{Version: wanted.Version, Image: wanted.Image}
		status.History = slices.Insert(status.History, 0,
			configv1.UpdateHistory{State: configv1.PartialUpdate, Version: wanted.Version, Image: wanted.Image, StartedTime: now})
	case status.History[0].State == configv1.PartialUpdate:
		var operator configv1.ClusterOperator
		if err := p.getTyped(ctx, operatorsResource, "etcd", &operator); err != nil || !hasUpgraded(&operator.Status, wanted.Version) {
			return false, err
		}
		status.History[0].State, status.History[0].CompletionTime, progressing = configv1.CompletedUpdate, &now, configv1.ConditionFalse
	default:
		return false, nil
	}
	for i, c := range status.Conditions {
		if c.Type == configv1.OperatorProgressing {
			status.Conditions[i].Status, status.Conditions[i].LastTransitionTime = progressing, now
		}
	}
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&version)
	if err == nil {
		_, err = p.dynamic.Resource(versionResource).UpdateStatus(ctx, &unstructured.Unstructured{Object: fields}, metav1.UpdateOptions{})
	}
	return false, err
}

func hasUpgraded(status *configv1.ClusterOperatorStatus, version string) bool {
	is := func(condition configv1.ClusterStatusConditionType) bool {
		return slices.ContainsFunc(status.Conditions, func(c configv1.ClusterOperatorStatusCondition) bool {
			return c.Type == condition && c.Status == configv1.ConditionTrue
		})
	}
	shows := func(name string) bool {
		return slices.Contains(status.Versions, configv1.OperandVersion{Name: name, Version: version})
	}
	return shows("operator") && shows("etcd") && is(configv1.OperatorAvailable) && !is(configv1.OperatorDegraded)
}

func (p *Plane) getTyped(ctx context.Context, resource schema.GroupVersionResource, name string, into any) error {
	object, err := p.dynamic.Resource(resource).Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return err
	}
	return runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, into)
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
