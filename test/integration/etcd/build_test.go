//go:build integration

package etcd

import (
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
)

// R13.11: the real binary tests itself with the shipped manifest, and with manifests that it cannot run.
func TestANewBuildIsTestedWithTheHostsManifest(t *testing.T) {
	binary, err := starter()
	if err != nil {
		t.Fatal(err)
	}
	shipped, err := os.ReadFile("../../../bindata/etcd/pod.yaml")
	if err != nil {
		t.Fatal(err)
	}
	authority := etcdclienttest.NewAuthority(t)
	tls := etcdclienttest.WriteFiles(t, t.TempDir(), authority.Issue(t, "a", net.IPv4(127, 0, 0, 1)), authority)
	const leaves = "/etc/kubernetes/static-pod-certs/secrets/etcd-all-certs/etcd-"
	filled := strings.NewReplacer(
		"/etc/kubernetes/static-pod-resources/configmaps/etcd-all-bundles/server-ca-bundle.crt", tls.Authorities,
		leaves+"peer-$(NODE_NAME).crt", tls.Certificate, leaves+"peer-$(NODE_NAME).key", tls.Key,
		leaves+"serving-$(NODE_NAME).crt", tls.Certificate, leaves+"serving-$(NODE_NAME).key", tls.Key,
		"LOG_LEVEL", "info", "ADDRESS_FAMILY", "IPv4",
	).Replace(string(shipped))
	for name, test := range map[string]struct {
		old, new, installed, want string
	}{
		"the shipped manifest":             {},
		"a flag of start that it lacks":    {old: "--family=", new: "--gone=", want: "container etcd: unknown flag: --gone"},
		"a flag of a sidecar":              {old: "--hourly", new: "--daily", want: "container etcd-backup: unknown flag: --daily"},
		"a command that it lacks":          {old: "member, health]", new: "member, wealth]", want: `unknown command "wealth"`},
		"a flag that the hook lacks":       {old: "member leave\n", new: "member leave --quickly\n", want: "unknown flag: --quickly"},
		"a start that fails":               {old: "- --\n    - etcd\n", new: "- --\n    - missing\n", want: "find etcd"},
		"a start after which etcd exits":   {old: "--metrics=extensive", new: "--name=twice", want: "ETCD_NAME"},
		"the build that the host has":      {old: "--family=", new: "--gone=", installed: binary},
		"another build than the one there": {old: "--family=", new: "--gone=", installed: etcdBinary, want: "--gone"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			folder := t.TempDir()
			manifest, message := filepath.Join(folder, "pod.yaml"), filepath.Join(folder, "message")
			if !strings.Contains(filled, test.old) {
				t.Fatalf("the manifest lacks %q", test.old)
			}
			if err := os.WriteFile(manifest, []byte(strings.Replace(filled, test.old, test.new, 1)), 0o600); err != nil {
				t.Fatal(err)
			}
			command := exec.CommandContext(t.Context(), binary, "try", "--manifest="+manifest, "--installed="+test.installed,
				"--termination-log="+message, "--", "etcd", "--cert-file="+tls.Certificate, "--key-file="+tls.Key,
				"--peer-cert-file="+tls.Certificate, "--peer-key-file="+tls.Key)
			command.Env = append(os.Environ(), "NODE_NAME=a", "NODE_ADDRESSES=127.0.0.1", "TMPDIR="+folder,
				"PATH="+filepath.Dir(etcdBinary)+":"+os.Getenv("PATH"))
			output, err := command.CombinedOutput()
			said, _ := os.ReadFile(message)
			if (err != nil) != (test.want != "") || !strings.Contains(string(said), test.want) {
				t.Errorf("got %v, %q, want %q; it printed:\n%s", err, said, test.want, output)
			}
		})
	}
}
