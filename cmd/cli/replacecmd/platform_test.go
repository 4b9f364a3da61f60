package replacecmd

import (
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

func TestStaticAddressesAreFound(t *testing.T) {
	for spec, want := range map[string]string{
		`{network: {devices: [{networkName: a}, {ipAddrs: [192.0.2.1/24]}]}}`:    "ipAddrs",
		`{network: {devices: [{ipAddrs: [], addressesFromPools: [{name: p}]}]}}`: "",
		`{ports: [{fixedIPs: [{subnetID: s, ipAddress: 192.0.2.1}]}]}`:           "ipAddress",
		`{ports: [{fixedIPs: [{subnetID: s}], macAddress: ""}]}`:                 "",
		`{ports: [{allowedAddressPairs: [{ipAddress: 192.0.2.5}]}]}`:             "",
		`{ports: [{macAddress: "02:00:00:00:00:01"}]}`:                           "macAddress",
		`{networks: [{fixedIp: 192.0.2.1}]}`:                                     "fixedIp",
		`{floatingIP: 192.0.2.1}`:                                                "floatingIP",
		`{publicIp: true, subnet: null, tags: [{name: ipAddress, value: x}]}`:    "",
	} {
		var value map[string]any
		if err := yaml.Unmarshal([]byte(spec), &value); err != nil {
			t.Fatal(err)
		}
		if got := staticAddress(value); got != want {
			t.Errorf("%s: got %q, want %q", spec, got, want)
		}
	}
}

func TestWhatANewHostWouldLack(t *testing.T) {
	const pool = `{network: {devices: [{networkName: a}, {addressesFromPools: [{name: p, group: GROUP}]}]}}`
	for spec, want := range map[string]struct{ why, note string }{
		strings.Replace(pool, "GROUP", "installer.openshift.io", 1):    {note: "from pool p. No controller serves"},
		strings.Replace(pool, "GROUP", "ipam.example.com", 1):          {note: "from pool p. Check that the controller"},
		`{network: {devices: [{networkName: a}]}}`:                     {},
		`{kind: AzureMachineProviderSpec, publicLoadBalancer: a}`:      {why: "no internalLoadBalancer"},
		`{kind: AzureMachineProviderSpec, internalLoadBalancer: a}`:    {},
		`{kind: GCPMachineProviderSpec}`:                               {note: "no targetPools"},
		`{kind: GCPMachineProviderSpec, network: a, targetPools: [a]}`: {},
	} {
		raw, err := yaml.YAMLToJSON([]byte(spec))
		if err != nil {
			t.Fatal(err)
		}
		why, notes := checkNetwork("m", raw)
		if !says(why, want.why) || !says(strings.Join(notes, ""), want.note) {
			t.Errorf("%s: got %q and %q, want %+v", spec, why, notes, want)
		}
	}
}

// says reports whether a text has a phrase, or both are empty.
func says(text, phrase string) bool {
	return strings.Contains(text, phrase) && (phrase != "" || text == "")
}
