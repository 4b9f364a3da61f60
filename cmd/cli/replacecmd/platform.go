package replacecmd

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/replacement"
)

const (
	hostsPath = "/apis/metal3.io/v1alpha1/namespaces/openshift-machine-api/baremetalhosts"
	sameHost  = "docs/replace-machine.md#use-the-same-host-again"
)

// checkNewMachine says why a new Machine would not be created or would not work. The notes are for the plan.
func (r *run) checkNewMachine(ctx context.Context, now *reading) (why string, notes []string) {
	if now.original == nil {
		return "the Machine exists only in Cluster API; create the new Machine and its infrastructure machine " +
			"yourself, and start again", nil
	}
	spec := now.original.Spec.ProviderSpec
	if now.set {
		set := now.Objects.ControlPlaneMachineSet.Value
		if c := meta.FindStatusCondition(set.Status.Conditions, "Degraded"); c != nil && c.Status == metav1.ConditionTrue {
			return "the ControlPlaneMachineSet creates no Machine while it is Degraded: " + c.Message + ". Fix that, or " +
				"deactivate the set with `oc delete controlplanemachineset cluster -n openshift-machine-api`, which keeps its " +
				"Machines, and start again", nil
		}
		if template := set.Spec.Template.OpenShiftMachineV1Beta1Machine; template != nil {
			spec = template.Spec.ProviderSpec
		}
	}
	var value map[string]any
	if spec.Value == nil || json.Unmarshal(spec.Value.Raw, &value) != nil {
		return "the Machine has no providerSpec to copy; create the new one as in " + replacement.ByHand, nil
	}
	if field := staticAddress(value); field != "" && !now.set {
		return "the providerSpec has a static address (" + field + "), which two hosts cannot share; create the new " +
			"Machine with another one as in " + replacement.ByHand + ", and start again, or see " + sameHost, nil
	}
	if value["kind"] == "BareMetalMachineProviderSpec" {
		hosts, why := r.spareHosts(ctx, now, spec.Value.Raw)
		return why, []string{"The new Machine gets one of these BareMetalHosts at random: " + strings.Join(hosts, ", ") +
			". To choose one, set hostSelector in the providerSpec first."}
	}
	return checkNetwork(now.original.Name, spec.Value.Raw)
}

// checkNetwork finds what a new host would lack to be reached, although its providerSpec is that of one that works.
func checkNetwork(machine string, providerSpec []byte) (why string, notes []string) {
	var spec struct {
		Kind                 string
		InternalLoadBalancer string                     // Azure
		TargetPools          []string                   // GCP
		Network              machinev1beta1.NetworkSpec // vSphere
	}
	// A field that has another type on some platform is skipped, and the others are still decoded.
	_ = json.Unmarshal(providerSpec, &spec)
	switch {
	case spec.Kind == "AzureMachineProviderSpec" && spec.InternalLoadBalancer == "":
		return "the providerSpec has no internalLoadBalancer, so the new host would not serve the internal API address; " +
			"set it to the name of that load balancer, usually INFRASTRUCTURE_NAME-internal, with " +
			"`oc edit machines.machine.openshift.io " + machine + " -n openshift-machine-api`, and start again", nil
	case spec.Kind == "GCPMachineProviderSpec" && len(spec.TargetPools) == 0:
		notes = append(notes, "WARNING: the providerSpec has no targetPools, so the new host will not serve a public API "+
			"address. Unless the cluster is private, set that field first.")
	}
	for _, device := range spec.Network.Devices {
		for _, pool := range device.AddressesFromPools {
			who := "Check that the controller of that pool binds it"
			if pool.Group == "installer.openshift.io" {
				who = "No controller serves the installer's pools, so you must bind it"
			}
			notes = append(notes, "WARNING: the new Machine gets no host until its IPAddressClaim has a static address from pool "+
				pool.Name+". "+who+"; see docs/replace-machine.md#platforms.")
		}
	}
	return "", notes
}

// addressFields are those in which the providers for vSphere and OpenStack take the address of one host.
var addressFields = []string{"ipAddrs", "ipAddress", "fixedIp", "floatingIP", "macAddress"}

// staticAddress returns the first field of a providerSpec that has such an address.
func staticAddress(value any) string {
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			if field := staticAddress(item); field != "" {
				return field
			}
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			list, _ := value[key].([]any)
			text, _ := value[key].(string)
			if slices.Contains(addressFields, key) && len(list)+len(text) > 0 {
				return key
			}
			// Allowed address pairs are virtual IPs, which all hosts share.
			if field := staticAddress(value[key]); field != "" && key != "allowedAddressPairs" {
				return field
			}
		}
	}
	return ""
}

// spareHosts returns the hosts among which the bare-metal provider would choose, or why it would find none.
func (r *run) spareHosts(ctx context.Context, now *reading, providerSpec []byte) (names []string, why string) {
	var spec struct{ HostSelector metav1.LabelSelector }
	var hosts struct {
		Items []struct {
			Metadata metav1.ObjectMeta
			Spec     struct {
				ConsumerRef           *corev1.ObjectReference
				ExternallyProvisioned bool
			}
			Status struct {
				ErrorMessage string
				Provisioning struct{ State string }
			}
		}
	}
	if err := errors.Join(json.Unmarshal(providerSpec, &spec), r.cluster.Get(ctx, hostsPath, &hosts)); err != nil {
		now.Damage = append(now.Damage, err)
		return nil, "it is not known whether a BareMetalHost is available"
	}
	selector := labels.SelectorFromSet(spec.HostSelector.MatchLabels)
	for _, e := range spec.HostSelector.MatchExpressions {
		requirement, err := labels.NewRequirement(e.Key, selection.Operator(strings.ToLower(string(e.Operator))), e.Values)
		if err != nil {
			return nil, "the hostSelector of the providerSpec is invalid: " + err.Error()
		}
		selector = selector.Add(*requirement)
	}
	for _, h := range hosts.Items {
		free := h.Spec.ConsumerRef == nil && !h.Spec.ExternallyProvisioned && h.Metadata.DeletionTimestamp == nil
		if state := h.Status.Provisioning.State; free && h.Status.ErrorMessage == "" && (state == "available" || state == "ready") &&
			selector.Matches(labels.Set(h.Metadata.Labels)) {
			names = append(names, h.Metadata.Name)
		}
	}
	if len(names) == 0 {
		why = "no BareMetalHost is available for the new Machine; add one (`oc get baremetalhosts -n openshift-machine-api`), " +
			"or see " + sameHost + " to use the same host again"
	}
	return names, why
}
