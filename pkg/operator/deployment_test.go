package operator

import (
	"os"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/yaml"
)

// R10.9
func TestAStockDeploymentBecomesLikeTheManifest(t *testing.T) {
	var shipped appsv1.Deployment
	text, err := os.ReadFile("../../manifests/0000_20_etcd-operator_06_deployment.yaml")
	if err == nil {
		err = yaml.Unmarshal(text, &shipped)
	}
	if err != nil {
		t.Fatal(err)
	}
	image, stock := shipped.Spec.Template.Spec.Containers[0].Image, shipped.DeepCopy()
	stock.Spec.Strategy = appsv1.DeploymentStrategy{Type: appsv1.RecreateDeploymentStrategyType}
	for _, toleration := range stock.Spec.Template.Spec.Tolerations[1:] {
		*toleration.TolerationSeconds = 120
	}
	if adapt(shipped.DeepCopy(), image) {
		t.Error("the manifest's Deployment is changed")
	}
	if adapt(stock.DeepCopy(), "another") {
		t.Error("a Deployment that was rolled back is changed")
	}
	if changed := adapt(stock, image); !changed || !cmp.Equal(stock, &shipped) {
		t.Errorf("changed: %t (-got +want):\n%s", changed, cmp.Diff(stock, &shipped))
	}
}
