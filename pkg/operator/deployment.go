package operator

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"time"

	configv1 "github.com/openshift/api/config/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	appsv1client "k8s.io/client-go/kubernetes/typed/apps/v1"

	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/pass"
)

// tolerationSeconds is how long the operator's pod stays on a Node that is not Ready, as in its manifest.
const tolerationSeconds = 10

// ownDeployment returns the controller that gives the operator's Deployment the strategy and tolerations of the manifest
// (rule R10.9). After a take-over it has those of the stock operator. It also reports an upgrade that cannot reach the Deployment.
func ownDeployment(o *pass.Operator, deployments appsv1client.DeploymentInterface, env Environment) pass.Controller {
	const name = "OperatorDeploymentController"
	var checked time.Time
	check := func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
		defer cancel()
		d, err := deployments.Get(ctx, "etcd-operator", metav1.GetOptions{})
		if err != nil || !adapt(d, env.OperatorImage) {
			return err
		}
		if err := o.MayWrite(ctx); err != nil {
			return err
		}
		_, err = deployments.Update(ctx, d, metav1.UpdateOptions{FieldManager: name})
		return err
	}
	act := func(ctx context.Context, p *pass.Pass) (r pass.Result) {
		r.Findings = overriddenUpgrade(&p.Objects, env.OperatorVersion)
		if o.Clock.Since(checked) < pass.Busy {
			return r
		}
		if err := check(ctx); err == nil || apierrors.IsNotFound(err) {
			checked = o.Clock.Now()
		} else if !apierrors.IsConflict(err) {
			r.Fail(fmt.Errorf("let the operator's Deployment replace a pod on a dead host: %w", err))
		}
		return r
	}
	return pass.Controller{Name: name, Act: act, Conditions: pass.OnlyDegraded(name)}
}

// plainVersion matches a version that is safe in a command to be pasted.
var plainVersion = regexp.MustCompile(`^[\w.+-]+$`)

// overriddenUpgrade reports that an upgrade waits for this operator, whose Deployment the cluster version operator skips
// (rule R10.9).
func overriddenUpgrade(o *observe.Objects, running string) []pass.Line {
	if !o.Upgrading() {
		return nil
	}
	wanted := o.ClusterVersion.Value.Status.Desired.Version
	overridden := slices.ContainsFunc(o.ClusterVersion.Value.Spec.Overrides, func(c configv1.ComponentOverride) bool {
		return c == configv1.ComponentOverride{
			Group: "apps", Kind: "Deployment", Namespace: "openshift-etcd-operator", Name: "etcd-operator", Unmanaged: true,
		}
	})
	if !overridden || wanted == "" || wanted == running {
		return nil
	}
	if !plainVersion.MatchString(wanted) {
		wanted = "VERSION"
	}
	return []pass.Line{{Reason: "UpgradeOverridden", Text: fmt.Sprintf(
		"the upgrade to %[1]s is waiting for the etcd-operator Deployment, which an override in ClusterVersion keeps at %[2]s "+
			"(to unblock: for a patch release, run `image=$(oc adm release info --image-for=etcd) && "+
			"oc set env deployment/etcd-operator -n openshift-etcd-operator "+
			`IMAGE="$image" OPERATOR_IMAGE_VERSION=%[1]s OPERAND_IMAGE_VERSION=%[1]s`+
			"`; otherwise roll back to the stock operator; see docs/install.md#upgrades)", wanted, running)}}
}

// adapt reports whether it has changed a Deployment. It leaves one alone that has moved on to another build, as in a rollback.
func adapt(d *appsv1.Deployment, image string) (changed bool) {
	pod := &d.Spec.Template.Spec
	if !slices.ContainsFunc(pod.Containers, func(c corev1.Container) bool {
		return c.Image == image && slices.Contains(c.Env, corev1.EnvVar{Name: "OPERATOR_IMAGE", Value: image})
	}) {
		return false
	}
	if d.Spec.Strategy.Type == appsv1.RecreateDeploymentStrategyType {
		changed, d.Spec.Strategy = true, appsv1.DeploymentStrategy{
			Type:          appsv1.RollingUpdateDeploymentStrategyType,
			RollingUpdate: &appsv1.RollingUpdateDeployment{MaxSurge: new(intstr.FromInt32(0)), MaxUnavailable: new(intstr.FromInt32(1))},
		}
	}
	for i, t := range pod.Tolerations {
		lost := t.Key == corev1.TaintNodeUnreachable || t.Key == corev1.TaintNodeNotReady
		if lost && t.TolerationSeconds != nil && *t.TolerationSeconds > tolerationSeconds {
			changed, pod.Tolerations[i].TolerationSeconds = true, new(int64(tolerationSeconds))
		}
	}
	return changed
}
