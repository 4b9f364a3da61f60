package replicas

import (
	"fmt"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

const (
	installConfigKey = "install-config"
	etcdResource     = "etcds.operator.openshift.io/cluster"
	unsafeNonHA      = "useUnsupportedUnsafeNonHANonProductionUnstableEtcd"
	// followInstallConfig: nobody but the config observer is to write the observed value.
	followInstallConfig = "write a whole number from 1 to 9 at controlPlane.replicas in key install-config of ConfigMap " +
		"cluster-config-v1 in kube-system; the operator copies it here"
)

var (
	installConfig = origin{
		object: "ConfigMap cluster-config-v1 in kube-system", document: "key " + installConfigKey, after: " in key " + installConfigKey,
		repair:   "restore the YAML document that the installation wrote, with a number from 1 to 9 at controlPlane.replicas",
		renumber: writeNumber,
	}
	observedConfig = origin{
		object: etcdResource, document: "spec.observedConfig", before: "spec.observedConfig.",
		repair: followInstallConfig, renumber: followInstallConfig,
	}
	overrides = origin{
		object: etcdResource, document: "spec.unsupportedConfigOverrides", before: "spec.unsupportedConfigOverrides.",
		repair: "write a mapping, or remove the field", renumber: writeNumber + ", or remove the field",
	}
)

// FromConfigMap returns the number of control-plane replicas that ConfigMap cluster-config-v1 in kube-system asks for:
// controlPlane.replicas, plus arbiter.replicas if there is an arbiter (rule R1.1). exists says whether the ConfigMap is
// there, data is its data. The error is a *facts.InputError; the caller then keeps the value that it had (see Keep).
func FromConfigMap(exists bool, data map[string]string) (int, error) {
	text, found := data[installConfigKey]
	if !exists || !found {
		return 0, installConfig.faultOfAll("is missing")
	}
	d, err := installConfig.read([]byte(text))
	if err != nil {
		return 0, err
	}
	controlPlane, err := installConfig.required("controlPlane", d.ControlPlane)
	// An arbiter without a number is no reason to count it as none: the sum would be too small, and a voter too many
	// could be removed (invariant I4).
	if err != nil || d.Arbiter == nil {
		return controlPlane, err
	}
	arbiter, err := installConfig.required("arbiter", d.Arbiter)
	if err != nil {
		return 0, err
	}
	if sum := controlPlane + arbiter; !sane(sum) {
		return 0, installConfig.fault("controlPlane.replicas + arbiter.replicas", fmt.Sprintf("%d + %d", controlPlane, arbiter),
			notSane, "write two whole numbers whose sum is at most 9")
	}
	return controlPlane + arbiter, nil
}

// ParseObservedConfig returns controlPlane.replicas of spec.observedConfig of the etcd resource (rule R1.1). A value that
// was not written yet is an error like any other, a *facts.InputError.
func ParseObservedConfig(raw []byte) (int, error) {
	d, err := observedConfig.read(raw)
	if err != nil {
		return 0, err
	}
	return observedConfig.required("controlPlane", d.ControlPlane)
}

// Overrides is what spec.unsupportedConfigOverrides of the etcd resource says.
type Overrides struct {
	Replicas Override
	// UnsafeNonHA is the flag useUnsupportedUnsafeNonHANonProductionUnstableEtcd. It opens gates, so it is false unless it
	// was read as true.
	UnsafeNonHA bool
}

// ParseOverrides reads spec.unsupportedConfigOverrides of the etcd resource. What is absent or null is not overridden. The
// error is a *facts.InputError about the first field that cannot be read; what could be read is returned with it.
func ParseOverrides(raw []byte) (Overrides, error) {
	d, err := overrides.read(raw)
	if err != nil {
		return Overrides{}, err
	}
	var o Overrides
	n, err := overrides.replicas("controlPlane", d.ControlPlane)
	switch {
	case err != nil:
	case n == 0:
		o.Replicas.Set = facts.False
	default:
		o.Replicas = Override{Set: facts.True, Replicas: n}
	}
	switch string(d.UnsafeNonHA) {
	case "", "null", "false", `"false"`:
	case "true", `"true"`:
		o.UnsafeNonHA = true
	default:
		if err == nil {
			err = overrides.fault(unsafeNonHA, scalar(d.UnsafeNonHA), "is neither true nor false", "write true or false, or remove the field")
		}
	}
	return o, err
}
