package rebuild

import (
	"bytes"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const pods = "etc/kubernetes/static-pod-resources/"

// hostWith returns the root of a host with the script, and with some files.
func hostWith(t *testing.T, files map[string]string) (root string) {
	root = t.TempDir()
	moved := strings.NewReplacer("/etc/", root+"/etc/", "/var/", root+"/var/", "/usr/local/", root+"/usr/local/",
		"EUID == 0", "1", "hostname -I", "echo 192.0.2.1").Replace(string(script))
	// The archive is damaged, so an attempt fails before it needs a kubelet.
	maps.Copy(files, map[string]string{
		"rebuild.sh": moved, "address": "192.0.2.1", "snapshot_1.db": "", "static_kuberesources_1.tar.gz": "damaged",
	})
	for name, content := range files {
		if err := write(root, name, strings.NewReader(content)); err != nil {
			t.Fatal(err)
		}
	}
	return root
}

func dryRunRefuses(root string) (refuses bool, output []byte) {
	output, _ = exec.Command("bash", filepath.Join(root, "rebuild.sh"), "--dry-run").CombinedOutput()
	return bytes.Contains(output, []byte("nothing was changed")), output
}

// R17.11: OpenShift's recovery procedures move the manifests and the data away. What stays may be the last encryption keys.
func TestTheScriptDeletesOnlyKeysThatItHasUnpacked(t *testing.T) {
	const keys = pods + "kube-apiserver-pod-7/secrets/encryption-config"
	for marker, kept := range map[string]bool{"none": true, "rebuilt-from": true, "rebuild-unpacked": false} {
		root := hostWith(t, map[string]string{keys: "key", pods + "etcd-host/" + marker: "snapshot_1.db"})
		refuses, output := dryRunRefuses(root)
		if _, err := os.Stat(filepath.Join(root, keys)); (err == nil) != kept || refuses != kept {
			t.Errorf("with marker %s: %v, after %s", marker, err, output)
		}
	}
}

// R17.11: the mark of a drill is in the archive, which is not unpacked on a host with data.
func TestAHostThatWasRestoredInEarnestIsNotTakenForADrill(t *testing.T) {
	for _, drill := range []bool{false, true} {
		files := map[string]string{}
		if drill {
			files["drill"] = ""
		}
		root := hostWith(t, files)
		dryRunRefuses(root)
		for _, name := range []string{"drill", "var/lib/etcd/member/snap/db"} {
			check(t, write(root, name, strings.NewReader("")))
		}
		if refuses, output := dryRunRefuses(root); refuses == drill {
			t.Errorf("first as a drill: %v; then %s", drill, output)
		}
	}
}

// R17.11: the containers of a dry run's pod would never see a file in a directory that was made anew.
func TestTheScriptEmptiesTheDirectoriesThatThePodHasMounted(t *testing.T) {
	root := hostWith(t, map[string]string{
		pods + "etcd-host/rebuild-unpacked": "", pods + "etcd-certs/secrets/a.key": "key", pods + "etcd-certs/.b.key": "key",
		pods + "etcd-pod-7/pod.yaml": "",
	})
	for range 2 {
		if refuses, output := dryRunRefuses(root); refuses {
			t.Fatalf("%s", output)
		}
		for _, mounted := range []string{"etcd-certs", "etcd-pod-7"} {
			if left, err := os.ReadDir(filepath.Join(root, pods, mounted)); err != nil || len(left) > 0 {
				t.Errorf("%s has %v: %v", mounted, left, err)
			}
		}
	}
}
