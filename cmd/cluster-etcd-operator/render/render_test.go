package render

import (
	"fmt"
	"io/fs"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

// bench has the installer's files, each of which a test can change.
type bench struct {
	*testing.T
	folder string
	Options
	Host
}

const (
	infrastructure = "kind: Infrastructure\nstatus: {platformStatus: {type: BareMetal}}\n"
	network        = "kind: Network\nspec: {serviceNetwork: [172.30.0.0/16]}\n"
	configured     = `kind: ConfigMap
data:
  install-config: |
    controlPlane: {replicas: 3}
    networking: {machineNetwork: [{cidr: 10.0.0.0/16}]}
    platform: {baremetal: {apiVIPs: [10.0.0.5], ingressVIP: 10.0.0.6}}
`
)

func newBench(t *testing.T) *bench {
	folder := t.TempDir()
	b := &bench{T: t, folder: folder, Options: Options{
		Output: filepath.Join(folder, "assets", "etcd-bootstrap"), EtcdImage: "registry/etcd@sha256:1", DelayedMarker: filepath.Join(folder, "delayed"),
		Infrastructure: filepath.Join(folder, "infrastructure.yaml"), Network: filepath.Join(folder, "network.yaml"), ClusterConfig: filepath.Join(folder, "config.yaml"),
	}, Host: Host{Name: "boot", Addresses: []netip.Addr{netip.MustParseAddr("10.0.0.5"), netip.MustParseAddr("10.0.0.6"), netip.MustParseAddr("10.0.0.4")}}}
	b.put(b.Infrastructure, infrastructure)
	b.put(b.Network, network)
	b.put(b.ClusterConfig, configured)
	return b
}

func (b *bench) put(path, content string) {
	b.Helper()
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		b.Fatal(err)
	}
}

// written returns each file with its mode.
func (b *bench) written() map[string]string {
	b.Helper()
	found := map[string]string{}
	err := filepath.WalkDir(b.Output, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		info, err := entry.Info()
		found[strings.TrimPrefix(path, b.Output+"/")] = fmt.Sprintf("%o", info.Mode())
		return err
	})
	if err != nil && !os.IsNotExist(err) {
		b.Fatal(err)
	}
	return found
}

func (b *bench) run() {
	b.Helper()
	if err := Run(b.Context(), b.Options, b.Host); err != nil {
		b.Fatal(err)
	}
}

func (b *bench) has(path string, parts ...string) {
	b.Helper()
	content, err := os.ReadFile(filepath.Join(b.Output, path))
	if err != nil {
		b.Fatal(err)
	}
	for _, part := range parts {
		if !strings.Contains(string(content), part) {
			b.Errorf("%q is missing in %s:\n%s", part, path, content)
		}
	}
}

func TestTheInstallerFindsTheFilesThatItCopies(t *testing.T) {
	b := newBench(t)
	b.run()
	want := map[string]string{
		"etc-kubernetes/manifests/etcd-member-pod.yaml":           "600",
		"etc-kubernetes/static-pod-resources/etcd-member/ca.crt":  "600",
		"tls/etcd-ca-bundle.crt":                                  "600",
		"tls/etcd-client.crt":                                     "600",
		"tls/etcd-client.key":                                     "600",
		"manifests/00_openshift-etcd-ns.yaml":                     "644",
		"manifests/00_etcd-endpoints-cm.yaml":                     "644",
		"manifests/openshift-etcd-svc.yaml":                       "644",
		"manifests/openshift-etcd-etcd-ca-bundle.yaml":            "644",
		"manifests/openshift-etcd-etcd-metrics-ca-bundle.yaml":    "644",
		"manifests/openshift-etcd-etcd-all-bundles.yaml":          "644",
		"manifests/openshift-etcd-etcd-all-certs.yaml":            "600",
		"manifests/openshift-etcd-etcd-signer-in-use.yaml":        "600",
		"manifests/openshift-etcd-etcd-metric-signer-in-use.yaml": "600",
	}
	for _, name := range []string{"etcd-signer", "etcd-metric-signer"} {
		want["manifests/openshift-etcd-"+name+".yaml"] = "600"
	}
	for _, name := range []string{"etcd-client", "etcd-metric-client", "etcd-peer-boot", "etcd-serving-boot", "etcd-serving-metrics-boot"} {
		want["etc-kubernetes/static-pod-resources/etcd-member/etcd-all-certs/"+name+".crt"] = "600"
		want["etc-kubernetes/static-pod-resources/etcd-member/etcd-all-certs/"+name+".key"] = "600"
		want["manifests/openshift-etcd-"+name+".yaml"] = "600"
	}
	if diff := cmp.Diff(want, b.written()); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
	b.has("etc-kubernetes/manifests/etcd-member-pod.yaml", "  name: etcd-bootstrap-member\n", "image: registry/etcd@sha256:1", "value: etcd-bootstrap=https://10.0.0.4:2380",
		"/etc/ssl/etcd/etcd-all-certs/etcd-peer-boot.key", "--log-level=info", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256")
	content, err := os.ReadFile(filepath.Join(b.Output, "etc-kubernetes/manifests/etcd-member-pod.yaml"))
	if err == nil {
		err = yaml.UnmarshalStrict(content, &corev1.Pod{})
	}
	if err != nil {
		t.Errorf("the kubelet cannot read the pod: %v", err)
	}
	b.has("manifests/00_etcd-endpoints-cm.yaml", "alpha.installer.openshift.io/etcd-bootstrap: 10.0.0.4")
	b.has("manifests/00_openshift-etcd-ns.yaml", `openshift.io/run-level: "0"`)
	// The installer leaves Secrets out of its log bundle by this line.
	b.has("manifests/openshift-etcd-etcd-signer.yaml", "\nkind: Secret\n")
	b.run()
	if diff := cmp.Diff(want, b.written()); diff != "" {
		t.Errorf("once more (-want +got):\n%s", diff)
	}
}

// The installer begins anew after a failure, and the first member may run by then. Or the former run was killed at any file.
func TestAnotherRunKeepsTheSigners(t *testing.T) {
	for _, lost := range []string{"", "manifests/openshift-etcd-etcd-signer-in-use.yaml", "manifests/openshift-etcd-etcd-peer-boot.yaml", "tls/etcd-client.key"} {
		b := newBench(t)
		b.run()
		read := func(path string) string {
			content, err := os.ReadFile(filepath.Join(b.Output, path))
			if err != nil {
				t.Fatal(err)
			}
			return string(content)
		}
		want := map[string]string{}
		for path := range b.written() {
			// The other certificates of a host are issued from its signer.
			if !strings.Contains(path, "peer") && !strings.Contains(path, "all-certs") || lost == "" {
				want[path] = read(path)
			}
		}
		if lost != "" {
			if err := os.Remove(filepath.Join(b.Output, lost)); err != nil {
				t.Fatal(err)
			}
		}
		b.run()
		for path, content := range want {
			if diff := cmp.Diff(content, read(path)); diff != "" {
				t.Errorf("without %q, %s has changed (-before +now):\n%s", lost, path, diff)
			}
		}
	}
}

func TestABootstrapHostThatBecomesANodeIsMarked(t *testing.T) {
	b := newBench(t)
	b.put(b.DelayedMarker, "")
	b.run()
	b.has("manifests/00_openshift-etcd-ns.yaml", `openshift.io/delayed-bootstrap: ""`)
	b.has("manifests/00_etcd-endpoints-cm.yaml", `openshift.io/delayed-bootstrap: ""`)
}

// U4: the first member stays.
func TestTheOnlyNodeKeepsItsMember(t *testing.T) {
	b := newBench(t)
	b.put(b.DelayedMarker, "")
	b.put(b.ClusterConfig, strings.Replace(configured, "controlPlane: {replicas: 3}", "controlPlane: {replicas: 1}\n    bootstrapInPlace: {installationDisk: /dev/sda}", 1))
	b.run()
	b.has("etc-kubernetes/manifests/etcd-member-pod.yaml", "  name: etcd-boot\n", "value: etcd-boot=https://10.0.0.4:2380")
	b.has("manifests/00_etcd-endpoints-cm.yaml", "data:\n  MTAuMC4wLjQ: 10.0.0.4\n")
	if pod, err := os.ReadFile(filepath.Join(b.Output, firstPod)); err != nil || strings.Contains(string(pod), "containerPort") {
		t.Errorf("the kubelet would refuse a pod with the same ports in its place: %v\n%s", err, pod)
	}
	namespace, err := os.ReadFile(filepath.Join(b.Output, "manifests/00_openshift-etcd-ns.yaml"))
	if err != nil || strings.Contains(string(namespace), "delayed") {
		t.Errorf("%s, %v", namespace, err)
	}
}

func TestWhatCannotBeUsedIsNamedAndNothingIsWritten(t *testing.T) {
	replace := func(from, to string) string { return strings.Replace(configured, from, to, 1) }
	for name, test := range map[string]struct {
		spoil func(b *bench)
		says  []string
	}{
		"no Infrastructure":          {func(b *bench) { b.Infrastructure += ".none" }, []string{"Infrastructure", "infrastructure.yaml.none", "openshift-install create manifests"}},
		"no YAML":                    {func(b *bench) { b.put(b.Network, "kind: [") }, []string{"Network", "network.yaml", "openshift-install create manifests"}},
		"another manifest":           {func(b *bench) { b.put(b.Network, infrastructure) }, []string{"kind", "network.yaml", `"Infrastructure" is not Network`}},
		"no platform":                {func(b *bench) { b.put(b.Infrastructure, "kind: Infrastructure") }, []string{"status.platformStatus", "infrastructure.yaml"}},
		"no service network":         {func(b *bench) { b.put(b.Network, "kind: Network") }, []string{"spec.serviceNetwork", "network.yaml", "networking.serviceNetwork"}},
		"a service network in words": {func(b *bench) { b.put(b.Network, strings.Replace(network, "172.30.0.0/16", "all", 1)) }, []string{"spec.serviceNetwork[0]", `"all"`, "10.0.0.0/16"}},
		"no install-config":          {func(b *bench) { b.put(b.ClusterConfig, "kind: ConfigMap") }, []string{"data.install-config", "config.yaml"}},
		"an install-config of words": {func(b *bench) { b.put(b.ClusterConfig, "kind: ConfigMap\ndata: {install-config: words}") }, []string{"data.install-config", "config.yaml"}},
		"no machine network": {func(b *bench) {
			b.put(b.ClusterConfig, replace("networking: {machineNetwork: [{cidr: 10.0.0.0/16}]}", ""))
		}, []string{"networking.machineNetwork", "config.yaml"}},
		"a machine network in words": {func(b *bench) { b.put(b.ClusterConfig, replace("10.0.0.0/16", "10.0.0.0")) }, []string{"networking.machineNetwork[0].cidr", `"10.0.0.0"`}},
		"a virtual address in words": {func(b *bench) { b.put(b.ClusterConfig, replace("10.0.0.6", "api")) }, []string{"platform.baremetal", `"api"`}},
		"no address that fits":       {func(b *bench) { b.Addresses = b.Addresses[:2] }, []string{"10.0.0.5 is a virtual address", "networking.machineNetwork"}},
		"a name that no Node has":    {func(b *bench) { b.Name = "my_host" }, []string{`"my_host"`, "hostnamectl"}},
		"a marker that is no file":   {func(b *bench) { b.DelayedMarker = b.Network + "/marker" }, []string{"network.yaml/marker"}},
		"no image":                   {func(b *bench) { b.EtcdImage = "" }, []string{"--etcd-image"}},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBench(t)
			test.spoil(b)
			err := Run(t.Context(), b.Options, b.Host)
			if err == nil {
				t.Fatal("no error")
			}
			for _, part := range test.says {
				if !strings.Contains(err.Error(), part) {
					t.Errorf("%q is missing in: %v", part, err)
				}
			}
			if written := b.written(); len(written) > 0 {
				t.Errorf("written: %v", written)
			}
		})
	}
}

func TestNothingIsLeftOfFilesThatCannotAllBeWritten(t *testing.T) {
	b := newBench(t)
	all := output{firstPod: {[]byte("a"), public}, "b/c": {[]byte("c"), public}}
	// It is where a folder has to be.
	if err := os.MkdirAll(b.Output, 0o755); err != nil {
		t.Fatal(err)
	}
	b.put(filepath.Join(b.Output, "b"), "")
	if err := all.write(b.Output); err == nil {
		t.Error("no error")
	}
	if diff := cmp.Diff(map[string]string{"b": "600"}, b.written()); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}
