package observe

import (
	"testing"

	configv1 "github.com/openshift/api/config/v1"
	machinev1beta1 "github.com/openshift/api/machine/v1beta1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/openshift/cluster-etcd-operator/pkg/observe/clusterapi"
)

func TestTheZoneOfAMachine(t *testing.T) {
	domains := []configv1.VSpherePlatformFailureDomainSpec{
		{Zone: "east", Server: "vc", Topology: configv1.VSpherePlatformTopology{ComputeCluster: "/dc/host/a"}},
		{Zone: "west", Server: "vc", Topology: configv1.VSpherePlatformTopology{ResourcePool: "/dc/host/b//Resources"}},
		{Zone: "rack", Server: "vc", Topology: configv1.VSpherePlatformTopology{ComputeCluster: "/dc/host/a"},
			ZoneAffinity: &configv1.VSphereFailureDomainZoneAffinity{HostGroup: &configv1.VSphereFailureDomainHostGroup{VMGroup: "g"}}},
	}
	const inA = `{"workspace": {"server": "vc", "resourcePool": "/dc/host/a/Resources"`
	for name, test := range map[string]struct {
		label, spec string
		domains     int
		want        string
	}{
		"the label comes first":   {label: "a", spec: `{"zone": "b"}`, want: "a"},
		"AWS":                     {spec: `{"placement": {"region": "r", "availabilityZone": "r-1a"}}`, want: "r-1a"},
		"Azure and GCP":           {spec: `{"zone": "2"}`, want: "2"},
		"OpenStack":               {spec: `{"availabilityZone": "az1", "rootVolume": {"availabilityZone": "x"}}`, want: "az1"},
		"Nutanix":                 {spec: `{"failureDomain": {"name": "pe1"}}`, want: "pe1"},
		"vSphere, default pool":   {spec: inA + `}}`, domains: 3, want: "east"},
		"vSphere, named pool":     {spec: `{"workspace": {"server": "vc", "resourcePool": "/dc/host/b/Resources"}}`, domains: 3, want: "west"},
		"vSphere, host group":     {spec: inA + `, "vmGroup": "g"}}`, domains: 3, want: "rack"},
		"vSphere, another server": {spec: `{"workspace": {"server": "x", "resourcePool": "/dc/host/a/Resources"}}`, domains: 3},
		"vSphere without zones":   {spec: inA + `}}`, domains: 1},
		"bare metal":              {spec: `{"hostSelector": {}}`},
		"a field of another type": {spec: `{"placement": "x", "zone": "1"}`, want: "1"},
		"no JSON":                 {spec: `{`},
	} {
		m := machine("m", "Provisioning", "")
		m.Labels[zoneLabel], m.Spec.ProviderSpec.Value = test.label, &runtime.RawExtension{Raw: []byte(test.spec)}
		infrastructure := &configv1.Infrastructure{}
		infrastructure.Spec.PlatformSpec.VSphere = &configv1.VSpherePlatformSpec{FailureDomains: domains[:test.domains]}
		s := convert(Pass{Objects: Objects{Infrastructure: Found(infrastructure), Machines: Listed([]machinev1beta1.Machine{m})}})
		if got := s.Machines[0].Zone; got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

func TestRolesAndZonesInBothAPIs(t *testing.T) {
	migrated := machinev1beta1.Machine{ObjectMeta: meta("migrated", roleLabel+"=arbiter", zoneLabel+"=z")}
	migrated.Status.AuthoritativeAPI = machinev1beta1.MachineAuthorityClusterAPI
	twin := clusterapi.Machine{ObjectMeta: meta("migrated")}
	native := clusterapi.Machine{ObjectMeta: meta("native", arbiterLabel+"=")}
	native.Spec.FailureDomain = "z"
	inClusterAPI := Listed([]machinev1beta1.Machine{*twin.AsMachineAPI(), *native.AsMachineAPI()})
	s := convert(Pass{Objects: Objects{
		Machines: Listed([]machinev1beta1.Machine{migrated, machine("master", "Running", "")}), ClusterAPIMachines: &inClusterAPI,
		Nodes: Listed([]corev1.Node{{ObjectMeta: meta("n", arbiterLabel+"=", corev1.LabelTopologyZone+"=z")}}),
	}})
	if len(s.Machines) != 3 || !s.Nodes[0].Arbiter || s.Nodes[0].Zone != "z" {
		t.Fatalf("got %+v and %+v", s.Machines, s.Nodes)
	}
	for _, m := range s.Machines {
		if arbiter := m.Name != "master"; m.Arbiter != arbiter || (m.Zone == "z") != arbiter {
			t.Errorf("got %+v", m)
		}
	}
}
