package operator

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	configv1 "github.com/openshift/api/config/v1"
	operatorv1 "github.com/openshift/api/operator/v1"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/utils/clock"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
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

// R10.9
func TestAnUpgradeThatSkipsTheDeploymentIsReportedWithTheManualsCommand(t *testing.T) {
	const (
		first  = "image=$(oc adm release info --image-for=etcd) && "
		second = `oc set env deployment/etcd-operator -n openshift-etcd-operator IMAGE="$image" ` +
			"OPERATOR_IMAGE_VERSION=VERSION OPERAND_IMAGE_VERSION=VERSION"
	)
	if manual, err := os.ReadFile("../../docs/install.md"); !strings.Contains(string(manual), first+second) {
		t.Errorf("docs/install.md lacks the command: %v", err)
	}
	c := ownDeployment(&pass.Operator{Clock: clock.RealClock{}}, fake.NewClientset().AppsV1().Deployments("test"),
		Environment{OperatorVersion: "4.22.1"})
	type version = configv1.ClusterVersion
	for name, test := range map[string]struct {
		change func(*version)
		want   string
	}{
		"a patch upgrade":        {func(*version) {}, first + strings.ReplaceAll(second, "=VERSION", "=4.22.2")},
		"shell syntax":           {func(v *version) { v.Status.Desired.Version = "4;id" }, first + second},
		"after the command":      {func(v *version) { v.Status.Desired.Version = "4.22.1" }, ""},
		"no upgrade":             {func(v *version) { v.Status.Conditions = nil }, ""},
		"an override turned off": {func(v *version) { v.Spec.Overrides[0].Unmanaged = false }, ""},
		"another's override":     {func(v *version) { v.Spec.Overrides[0].Name = "other" }, ""},
	} {
		var v version
		v.Spec.Overrides = []configv1.ComponentOverride{
			{Group: "apps", Kind: "Deployment", Namespace: "openshift-etcd-operator", Name: "etcd-operator", Unmanaged: true},
		}
		v.Status.Desired.Version = "4.22.2"
		v.Status.Conditions = []configv1.ClusterOperatorStatusCondition{{Type: configv1.OperatorProgressing, Status: configv1.ConditionTrue}}
		test.change(&v)
		var p pass.Pass
		p.Objects.ClusterVersion = observe.Found(&v)
		var etcd operatorv1.Etcd
		etcd.Status.Conditions = c.Conditions(&p, c.Act(t.Context(), &p).Findings, nil)
		got := etcd.Status.Conditions[0]
		if (got.Status == operatorv1.ConditionTrue) != (test.want != "") || !strings.Contains(got.Message, test.want) {
			t.Errorf("%s: %+v", name, got)
		}
		if test.want == "" {
			continue
		}
		// explain shortens long messages, and must keep the whole command.
		g := mustgather.Gathered{Objects: p.Objects}
		g.Objects.Etcd = observe.Found(&etcd)
		report := explain.Inspect(&g).Diagnosis
		if report.Verdict != diagnosis.AtRisk || !strings.Contains(report.Findings[0].Evidence[0].Text, test.want+"`") {
			t.Errorf("%s: explain says %+v", name, report)
		}
	}
}
