package today

import (
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hosts"
	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/targetconfig"
)

// What our installer does to a host that the other operator has left.
func TestOurInstallerTakesOverAHost(t *testing.T) {
	// A host that no Manager has made has its disk in the present folder.
	t.Chdir(t.TempDir())
	var all []*hosts.Host
	for i, name := range []string{"master-0", "master-1"} {
		address := netip.AddrFrom4([4]byte{192, 0, 2, byte(i + 1)})
		all = append(all, &hosts.Host{Spec: hosts.Spec{Name: name}, Addresses: []netip.Addr{address}, Address: address})
	}
	etcd, err := New(all)
	if err != nil {
		t.Fatal(err)
	}
	if err := etcd.Install(all[0]); err != nil {
		t.Fatal(err)
	}
	pod, err := targetconfig.Pod(targetconfig.Settings{Image: "etcd", LogLevel: "info", Family: "IPv4", MinTLSVersion: "TLS1.2"})
	if err != nil {
		t.Fatal(err)
	}
	mounted := map[string]string{"revision/etcd-pod/pod.yaml": pod, "host/cluster/cluster.json": `{"endpoints":["https://192.0.2.1:2379"]}`}
	for key, bundle := range etcd.configMaps(nil)["etcd-all-bundles"] {
		mounted["revision/etcd-all-bundles/"+key], mounted["host/configmaps/etcd-all-bundles/"+key] = bundle, bundle
	}
	for _, kind := range []string{"etcd-peer", "etcd-serving", "etcd-serving-metrics"} {
		pair := etcd.secrets[kind+"-master-0"]
		mounted["host/secrets/"+kind+"/tls.crt"], mounted["host/secrets/"+kind+"/tls.key"] = string(pair.Certificate), string(pair.Key)
	}
	mounted["program"] = "program"
	for name, text := range mounted {
		path := filepath.Join("input", name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	const manifests, resources = "root/etc/kubernetes/manifests", "root/etc/kubernetes/static-pod-resources"
	manifest := filepath.Join(manifests, install.ManifestFile)
	if revision, err := install.ReadRevision(manifest); revision != Revision || err != nil {
		t.Fatalf("the host has revision %d: %v", revision, err)
	}
	if err := install.Run(t.Context(), install.Config{
		Revision: Revision + 1, Node: "master-0", Addresses: []string{"192.0.2.1"}, Input: "input", Resources: resources, Manifests: manifests, Program: "input/program",
	}); err != nil {
		t.Fatal(err)
	}
	if revision, err := install.ReadRevision(manifest); revision != Revision+1 || err != nil {
		t.Errorf("the host has revision %d after it: %v", revision, err)
	}
	var keys []string
	for _, pattern := range []string{"*/secrets/*/*.key", "*/*/*.key"} {
		found, err := filepath.Glob(filepath.Join(resources, pattern))
		if err != nil {
			t.Fatal(err)
		}
		keys = append(keys, found...)
	}
	for _, key := range keys {
		if !strings.HasSuffix(key, "-master-0.key") {
			t.Errorf("it still has %s", key)
		}
	}
	if len(keys) != 3 {
		t.Errorf("it has keys %v", keys)
	}
	if script, err := os.ReadFile(filepath.Join(resources, "etcd-certs/configmaps/etcd-scripts/cluster-restore.sh")); string(script) != scripts["cluster-restore.sh"] {
		t.Errorf("the other operator's script is gone, which it would miss if it came back: %v", err)
	}
}
