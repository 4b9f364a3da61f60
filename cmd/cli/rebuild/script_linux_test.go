package rebuild

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// R17.11: OpenShift's recovery procedures move the manifests and the data away. What stays may be the last encryption keys.
func TestTheScriptDeletesOnlyKeysThatItHasUnpacked(t *testing.T) {
	const pods = "etc/kubernetes/static-pod-resources/"
	const keys = pods + "kube-apiserver-pod-7/secrets/encryption-config"
	for marker, kept := range map[string]bool{"none": true, "rebuilt-from": true, "rebuild-unpacked": false} {
		root := t.TempDir()
		moved := strings.NewReplacer("/etc/", root+"/etc/", "/var/", root+"/var/", "/usr/local/", root+"/usr/local/",
			"EUID == 0", "1", "hostname -I", "echo 192.0.2.1").Replace(string(script))
		// The archive is damaged, so an attempt fails before it needs a kubelet.
		for name, content := range map[string]string{
			"rebuild.sh": moved, "address": "192.0.2.1", "snapshot_1.db": "", "static_kuberesources_1.tar.gz": "damaged",
			keys: "key", pods + "etcd-host/" + marker: "snapshot_1.db",
		} {
			if err := write(root, name, strings.NewReader(content)); err != nil {
				t.Fatal(err)
			}
		}
		output, _ := exec.Command("bash", filepath.Join(root, "rebuild.sh"), "--dry-run").CombinedOutput()
		if _, err := os.Stat(filepath.Join(root, keys)); (err == nil) != kept || bytes.Contains(output, []byte("nothing was changed")) != kept {
			t.Errorf("with marker %s: %v, after %s", marker, err, output)
		}
	}
}
