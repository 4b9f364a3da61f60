package replacecmd

import (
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
