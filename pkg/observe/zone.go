package observe

import (
	"cmp"
	"encoding/json"
	"path"

	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
)

// zoneOf returns a Machine's failure domain. The provider sets the label only once it has created the host, so until
// then the providerSpec tells. The result is empty if neither does.
func (o *Objects) zoneOf(m *machinev1beta1.Machine) string {
	if zone := m.Labels[zoneLabel]; zone != "" || m.Spec.ProviderSpec.Value == nil {
		return zone
	}
	var spec struct {
		Placement        struct{ AvailabilityZone string } // AWS
		Zone             string                            // Azure, GCP, IBM Cloud
		AvailabilityZone string                            // OpenStack
		FailureDomain    struct{ Name string }             // Nutanix
		Workspace        machinev1beta1.Workspace          // vSphere
	}
	// A field that has another type on some platform is skipped, and the others are still decoded.
	_ = json.Unmarshal(m.Spec.ProviderSpec.Value.Raw, &spec)
	return cmp.Or(spec.Placement.AvailabilityZone, spec.Zone, spec.AvailabilityZone, spec.FailureDomain.Name,
		o.vSphereZone(spec.Workspace))
}

// vSphereZone looks a workspace up among the Infrastructure's failure domains. A cluster without zones has a single
// generated one, which does not count.
func (o *Objects) vSphereZone(w machinev1beta1.Workspace) string {
	if !o.Infrastructure.Exists.Holds() {
		return ""
	}
	platform := o.Infrastructure.Value.Spec.PlatformSpec.VSphere
	if platform == nil || len(platform.FailureDomains) < 2 {
		return ""
	}
	for _, domain := range platform.FailureDomains {
		pool, group := cmp.Or(domain.Topology.ResourcePool, domain.Topology.ComputeCluster+"/Resources"), ""
		if affinity := domain.ZoneAffinity; affinity != nil && affinity.HostGroup != nil {
			group = affinity.HostGroup.VMGroup
		}
		if domain.Server == w.Server && path.Clean(pool) == path.Clean(w.ResourcePool) && group == w.VMGroup {
			return domain.Zone
		}
	}
	return ""
}
