package targetconfig

import (
	"bytes"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"

	configv1 "github.com/openshift/api/config/v1"
	operatorv1 "github.com/openshift/api/operator/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

const intermediate = `{"servingInfo":{"minTLSVersion":"VersionTLS12","cipherSuites":["TLS_AES_128_GCM_SHA256","TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256","TLS_DHE_RSA_WITH_AES_128_GCM_SHA256"]}}`

// cluster returns the objects that the pod depends on, changed by edits.
func cluster(edits ...func(*observe.Objects)) *observe.Objects {
	etcd := &operatorv1.Etcd{}
	etcd.Spec.ObservedConfig = runtime.RawExtension{Raw: []byte(intermediate)}
	o := &observe.Objects{
		Etcd:           observe.Found(etcd),
		Infrastructure: observe.Found(&configv1.Infrastructure{Status: configv1.InfrastructureStatus{PlatformStatus: &configv1.PlatformStatus{Type: configv1.NonePlatformType}}}),
		Network:        observe.Found(&configv1.Network{Status: configv1.NetworkStatus{ServiceNetwork: []string{"172.30.0.0/16"}}}),
	}
	for _, edit := range edits {
		edit(o)
	}
	return o
}

func spec(edit func(*operatorv1.EtcdSpec)) func(*observe.Objects) {
	return func(o *observe.Objects) { edit(&o.Etcd.Value.Spec) }
}

func observed(config string) func(*observe.Objects) {
	return spec(func(s *operatorv1.EtcdSpec) { s.ObservedConfig.Raw = []byte(config) })
}

// etcdOf returns container etcd of the rendered pod, as the kubelet decodes it.
func etcdOf(t *testing.T, o *observe.Objects) corev1.Container {
	t.Helper()
	settings, err := settingsFrom(o, "registry/etcd@sha256:1")
	if err != nil {
		t.Fatal(err)
	}
	manifest, err := Pod(settings)
	if err != nil {
		t.Fatal(err)
	}
	// The kubelet does it in two steps: a number would not become a string.
	content, err := yaml.YAMLToJSONStrict([]byte(strings.ReplaceAll(manifest, "REVISION", "12")))
	if err != nil {
		t.Fatal(err)
	}
	var pod corev1.Pod
	decoder := json.NewDecoder(bytes.NewReader(content))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&pod); err != nil {
		t.Fatal(err)
	}
	if pod.Labels["revision"] != "12" {
		t.Errorf("labels %v", pod.Labels)
	}
	for _, c := range pod.Spec.Containers {
		if c.Image != "registry/etcd@sha256:1" {
			t.Errorf("container %s has image %s", c.Name, c.Image)
		}
	}
	for _, v := range pod.Spec.Volumes {
		if v.HostPath == nil {
			t.Errorf("volume %s keeps the pod from starting while the API server waits for it", v.Name)
		}
	}
	return pod.Spec.Containers[slices.IndexFunc(pod.Spec.Containers, func(c corev1.Container) bool { return c.Name == "etcd" })]
}

func TestWhatPeopleCanSetReachesEtcd(t *testing.T) {
	for name, test := range map[string]struct {
		edit     func(*observe.Objects)
		has, not []string
	}{
		"without opinions": {edit: func(*observe.Objects) {}, has: []string{
			"--log-level=info", "--family=IPv4", "ETCD_HEARTBEAT_INTERVAL=100", "ETCD_ELECTION_TIMEOUT=1000", "ETCD_QUOTA_BACKEND_BYTES=8589934592",
			"ETCD_TLS_MIN_VERSION=TLS1.2", "ETCD_CIPHER_SUITES=TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", "ETCD_MAX_LEARNERS=8",
		}},
		"slower hardware":    {edit: spec(func(s *operatorv1.EtcdSpec) { s.HardwareSpeed = operatorv1.SlowerHardwareSpeed }), has: []string{"ETCD_HEARTBEAT_INTERVAL=500", "ETCD_ELECTION_TIMEOUT=2500"}},
		"a larger quota":     {edit: spec(func(s *operatorv1.EtcdSpec) { s.BackendQuotaGiB = 16 }), has: []string{"ETCD_QUOTA_BACKEND_BYTES=17179869184"}},
		"a higher log level": {edit: spec(func(s *operatorv1.EtcdSpec) { s.LogLevel = operatorv1.TraceAll }), has: []string{"--log-level=debug"}},
		"IPv6 first": {edit: func(o *observe.Objects) {
			o.Network.Value.Status.ServiceNetwork = []string{"fd02::/112", "172.30.0.0/16"}
		}, has: []string{"--family=IPv6"}},
		"a cloud that is slow": {edit: func(o *observe.Objects) {
			o.Infrastructure.Value.Status.PlatformStatus = &configv1.PlatformStatus{Type: configv1.AzurePlatformType}
		}, has: []string{"ETCD_HEARTBEAT_INTERVAL=500"}},
		"P12 TLS 1.3 and later": {edit: observed(`{"servingInfo":{"minTLSVersion":"VersionTLS13","cipherSuites":["TLS_AES_128_GCM_SHA256"]}}`), has: []string{"ETCD_TLS_MIN_VERSION=TLS1.3"}, not: []string{"ETCD_CIPHER_SUITES"}},
		"an override wins": {edit: spec(func(s *operatorv1.EtcdSpec) {
			s.UnsupportedConfigOverrides.Raw = []byte(`{"servingInfo":{"minTLSVersion":"VersionTLS13"}}`)
		}), has: []string{"ETCD_TLS_MIN_VERSION=TLS1.3"}},
	} {
		t.Run(name, func(t *testing.T) {
			etcd := etcdOf(t, cluster(test.edit))
			all := slices.Clone(etcd.Args)
			for _, v := range etcd.Env {
				all = append(all, v.Name+"="+v.Value)
			}
			for _, want := range test.has {
				if !slices.Contains(all, want) {
					t.Errorf("%s is missing in %q", want, all)
				}
			}
			for _, prefix := range test.not {
				if slices.ContainsFunc(all, func(s string) bool { return strings.HasPrefix(s, prefix) }) {
					t.Errorf("%s is in %q", prefix, all)
				}
			}
		})
	}
}

func TestAnUnreadFactIsNoReasonForARevision(t *testing.T) {
	for name, edit := range map[string]func(*observe.Objects){
		"the etcd resource":              func(o *observe.Objects) { o.Etcd = observe.Object[operatorv1.Etcd]{} },
		"the platform":                   func(o *observe.Objects) { o.Infrastructure = observe.Object[configv1.Infrastructure]{} },
		"the networks":                   func(o *observe.Objects) { o.Network = observe.Object[configv1.Network]{} },
		"the service network":            func(o *observe.Objects) { o.Network.Value.Status.ServiceNetwork = nil },
		"a TLS profile not yet observed": observed(`{"controlPlane":{"replicas":3}}`),
	} {
		if s, err := settingsFrom(cluster(edit), "image"); !errors.Is(err, errUnread) {
			t.Errorf("%s: got %+v, %v", name, s, err)
		}
	}
}

func TestAnUnknownPlatformIsNoFastOne(t *testing.T) {
	noPlatform := func(o *observe.Objects) { o.Infrastructure.Value.Status.PlatformStatus = nil }
	if s, err := settingsFrom(cluster(noPlatform), "image"); err == nil || !strings.Contains(err.Error(), "status.platformStatus") {
		t.Errorf("got %+v, %v", s, err)
	}
	chosen := spec(func(s *operatorv1.EtcdSpec) { s.HardwareSpeed = operatorv1.StandardHardwareSpeed })
	if _, err := settingsFrom(cluster(noPlatform, chosen), "image"); err != nil {
		t.Errorf("a person has chosen: %v", err)
	}
}

func TestAProfileThatEtcdCannotServeNamesTheSetting(t *testing.T) {
	_, err := settingsFrom(cluster(observed(`{"servingInfo":{"minTLSVersion":"VersionTLS12","cipherSuites":["NONSENSE"]}}`)), "image")
	if err == nil || errors.Is(err, errUnread) || !strings.Contains(err.Error(), "spec.tlsSecurityProfile") || !strings.Contains(err.Error(), "NONSENSE") {
		t.Errorf("got %v", err)
	}
}

// The pod's bytes must not depend on anything but the settings: each difference restarts all members.
func TestEqualSettingsGiveEqualBytes(t *testing.T) {
	settings, err := settingsFrom(cluster(), "image")
	if err != nil {
		t.Fatal(err)
	}
	first, err := Pod(settings)
	if err != nil {
		t.Fatal(err)
	}
	for range 20 {
		if again, err := Pod(settings); again != first || err != nil {
			t.Fatalf("the pod differs: %v", err)
		}
	}
	plain, err := json.Marshal(first)
	if err != nil {
		t.Fatal(err)
	}
	for _, unfilled := range []string{"ETCD_IMAGE", "LOG_LEVEL", "ADDRESS_FAMILY"} {
		if strings.Contains(string(plain), unfilled) {
			t.Errorf("%s was not filled", unfilled)
		}
	}
}

func TestTheTimeBetweenTrialRestoresReachesThePodOrIsRefused(t *testing.T) {
	for text, valid := range map[string]bool{"1h": true, "48h": true, "59m": false, "49h": false, "daily": false, "": false} {
		settings, err := settingsFrom(cluster(func(o *observe.Objects) { o.Etcd.Value.Annotations = map[string]string{tryEvery: text} }), "image")
		if !valid {
			if err == nil || !strings.Contains(err.Error(), tryEvery) {
				t.Errorf("%q: got %v", text, err)
			}
			continue
		}
		if pod, _ := Pod(settings); strings.Count(pod, "--try-every="+text) != 1 {
			t.Errorf("%q is not in the pod once: %v", text, err)
		}
	}
}

func TestOneAnnotationSwitchesTheJournalOff(t *testing.T) {
	for text, want := range map[string]int{"true": 0, "false": 1, "off": -1} {
		annotations := map[string]string{keepJournal: text, tryEvery: "6h"}
		settings, err := settingsFrom(cluster(func(o *observe.Objects) { o.Etcd.Value.Annotations = annotations }), "image")
		if pod, _ := Pod(settings); (err != nil) != (want < 0) || err == nil && (strings.Count(pod, "--journal=false") != want || !strings.Contains(pod, "--try-every=6h")) {
			t.Errorf("%q: %v\n%s", text, err, pod)
		}
	}
}
