//go:build fips

package fipstest

import (
	"debug/buildinfo"
	"slices"
	"strings"
	"testing"
)

// These are the settings by which OpenShift's check-payload accepts a binary without OpenSSL.
func TestTheBinariesHaveTheNativeModuleSwitchedOn(t *testing.T) {
	for _, name := range []string{"cluster-etcd-operator", "etcd-member", "cluster-etcd-operator-tests-ext", "lab/etcd-member"} {
		info, err := buildinfo.ReadFile("../../bin/" + name)
		if err != nil {
			t.Fatal(err)
		}
		settings := map[string]string{}
		for _, s := range info.Settings {
			settings[s.Key] = s.Value
		}
		on := slices.Contains(strings.Split(settings["DefaultGODEBUG"], ","), "fips140=on")
		if !strings.HasPrefix(settings["GOFIPS140"], "v1.0.0") || !on || settings["CGO_ENABLED"] != "0" {
			t.Errorf("%s was built with %v", name, settings)
		}
	}
}
