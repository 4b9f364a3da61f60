package livetest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// confinedPod succeeds only if its security context is enforced, and if it sees its image and not the machine.
var confinedPod = []string{"kubectl", "run", "confined", "--image=operator:any", "--restart=Never", "--attach", "--rm", "--override-type=strategic",
	`--overrides={"spec": {"nodeName": "master-0", "containers": [{"name": "confined", "securityContext": {"runAsUser": 65532,
		"readOnlyRootFilesystem": true, "capabilities": {"drop": ["ALL"]}, "seccompProfile": {"type": "RuntimeDefault"}}}]}}`,
	"--command", "--", "bash", "-exc", `
		test "$(id -u)" = 65532
		test "$(grep -Ec '^(CapBnd:.0{16}|Seccomp:.2)$' /proc/self/status)" = 2
		if touch /tmp/file; then exit 1; fi
		test -x /usr/bin/etcd-member -a -f /manifests/image-references -a ! -e /usr/bin/git`}

func TestTheRuntime(t *testing.T) {
	if testing.Short() {
		t.Skip("brings up a control plane, which -short is there to avoid")
	}
	l := up(t, "--control-planes", "1")
	t.Run("a security context is enforced", func(t *testing.T) { inside(t, confinedPod...) })
	t.Run("the kubelet notices a full disk", func(t *testing.T) {
		filler := filepath.Join(l.work, "hosts/master-0/root/var/log/filler")
		if err := os.WriteFile(filler, nil, 0o600); err != nil {
			t.Fatal(err)
		}
		if err := os.Truncate(filler, 9<<30); err != nil {
			t.Fatal(err)
		}
		eventually(t, "the node has DiskPressure", func() (bool, string) {
			status := inside(t, "kubectl", "get", "node", "master-0", "-o", `jsonpath={.status.conditions[?(@.type=="DiskPressure")].status}`)
			return strings.TrimSpace(status) == "True", status
		})
	})
}
