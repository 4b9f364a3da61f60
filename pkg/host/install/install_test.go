package install

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient/etcdclienttest"
)

const pod = `apiVersion: v1
kind: Pod
metadata:
  name: etcd
  namespace: openshift-etcd
  labels: {app: etcd, revision: "REVISION"}
spec:
  containers: [{name: etcdctl}, {name: etcd}]
  volumes:
  - {name: resource-dir, hostPath: {path: /etc/kubernetes/static-pod-resources/etcd-pod-REVISION}}
`

var (
	here  = net.IPv4(192, 0, 2, 1)
	other = net.IPv4(192, 0, 2, 2)
)

// In memory, it costs nothing to bring a file to the disk.
func TestMain(m *testing.M) {
	if _, err := os.Stat("/dev/shm"); err == nil {
		_ = os.Setenv("TMPDIR", "/dev/shm")
	}
	os.Exit(m.Run())
}

// host is a host with the volumes of an installer's pod.
type host struct {
	t *testing.T
	Config
	authority *etcdclienttest.Authority
}

func newHost(t *testing.T) *host {
	folder := t.TempDir()
	h := &host{t: t, authority: etcdclienttest.NewAuthority(t), Config: Config{
		Revision: 1, Node: "cp-1", Addresses: []string{here.String()}, Input: filepath.Join(folder, "input"),
		Resources: filepath.Join(folder, "resources"), Manifests: filepath.Join(folder, "manifests"), Program: filepath.Join(folder, "program"),
	}}
	if err := os.Mkdir(h.Manifests, 0o755); err != nil {
		t.Fatal(err)
	}
	h.write(h.Program, "program")
	h.mount("revision/etcd-pod/pod.yaml", pod)
	h.mount("host/cluster/cluster.json", `{"endpoints":["https://192.0.2.1:2379"]}`)
	h.trust(h.authority)
	h.certify(h.authority, here)
	return h
}

func (h *host) write(path, content string) {
	h.t.Helper()
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(content), 0o600)); err != nil {
		h.t.Fatal(err)
	}
}

// mount writes a file as the kubelet does: behind a link, in a folder whose name begins with a dot.
func (h *host) mount(name, content string) {
	h.t.Helper()
	folder, file := filepath.Split(filepath.Join(h.Input, name))
	h.write(filepath.Join(folder, "..data", file), content)
	if err := os.Symlink(filepath.Join("..data", file), filepath.Join(folder, file)); err != nil && !errors.Is(err, fs.ErrExist) {
		h.t.Fatal(err)
	}
}

func (h *host) trust(authorities ...*etcdclienttest.Authority) {
	var bundle string
	for _, a := range authorities {
		bundle += string(a.PEM())
	}
	for _, folder := range []string{"revision", "host/configmaps"} {
		for _, name := range []string{"server-ca-bundle.crt", "metrics-ca-bundle.crt"} {
			h.mount(filepath.Join(folder, "etcd-all-bundles", name), bundle)
		}
	}
}

func (h *host) certify(authority *etcdclienttest.Authority, address net.IP) {
	for _, leaf := range Leaves {
		pair := authority.Issue(h.t, leaf.Kind, address)
		h.mount(filepath.Join("host/secrets", leaf.Kind, "tls.crt"), string(pair.Certificate))
		h.mount(filepath.Join("host/secrets", leaf.Kind, "tls.key"), string(pair.Key))
	}
}

// content returns every file of the host by its name.
func (h *host) content() map[string]string {
	h.t.Helper()
	content := map[string]string{}
	for _, folder := range []string{h.Manifests, h.Resources} {
		err := filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
			if errors.Is(err, fs.ErrNotExist) {
				return nil
			}
			if err != nil || entry.IsDir() {
				return err
			}
			text, err := os.ReadFile(path)
			content[strings.TrimPrefix(path, filepath.Dir(h.Resources)+"/")] = string(text)
			return err
		})
		if err != nil {
			h.t.Fatal(err)
		}
	}
	return content
}

// check reports what would keep etcd from starting now: a manifest without all that it names, or a key without its certificate.
func (h *host) check() error {
	content := h.content()
	if manifest, ok := content["manifests/etcd-pod.yaml"]; ok {
		revision, err := RevisionOf([]byte(manifest))
		if err != nil {
			return err
		}
		for _, name := range []string{"etcd-pod/pod.yaml", "etcd-all-bundles/server-ca-bundle.crt", "etcd-all-bundles/metrics-ca-bundle.crt"} {
			if content[fmt.Sprintf("resources/etcd-pod-%d/configmaps/%s", revision, name)] == "" {
				return fmt.Errorf("revision %d lacks %s", revision, name)
			}
		}
		for _, leaf := range Leaves {
			path := "resources/etcd-certs/secrets/etcd-all-certs/" + leaf.Kind + "-cp-1"
			if _, err := tls.X509KeyPair([]byte(content[path+".crt"]), []byte(content[path+".key"])); err != nil {
				return fmt.Errorf("%s: %w", leaf.Kind, err)
			}
		}
		for _, name := range []string{"cluster.json", "bin/etcd-member", "bin/etcdctl"} {
			if content["resources/etcd-host/"+name] == "" {
				return fmt.Errorf("%s is missing", name)
			}
		}
	}
	return nil
}

// interrupted is a context that ends at the nth question whether it has ended: before a step, as a kill would.
type interrupted struct {
	context.Context
	after int
}

func (i *interrupted) Err() error {
	if i.after--; i.after < 0 {
		return context.Canceled
	}
	return nil
}

// P10, C11
func TestAnInstallThatIsKilledLeavesTheOldPodOrTheNewOne(t *testing.T) {
	for _, first := range []bool{true, false} {
		for step := 0; ; step++ {
			h := newHost(t)
			if !first {
				if err := Run(t.Context(), h.Config); err != nil {
					t.Fatal(err)
				}
			}
			next := etcdclienttest.NewAuthority(t)
			h.trust(h.authority, next)
			h.certify(next, here)
			h.write(h.Program, "newer program")
			h.Revision = 2
			killed := Run(&interrupted{t.Context(), step}, h.Config)
			if killed != nil && !errors.Is(killed, context.Canceled) {
				t.Fatalf("it is refused, not killed: %v", killed)
			}
			if err := h.check(); err != nil {
				t.Errorf("killed at step %d, first install %t: %v", step, first, err)
			}
			if err := errors.Join(Run(t.Context(), h.Config), h.check()); err != nil {
				t.Errorf("repeated after step %d: %v", step, err)
			}
			for name := range h.content() {
				if strings.Contains(name, "/.") {
					t.Errorf("repeated after step %d, %s was left behind", step, name)
				}
			}
			if revision, err := ReadRevision(h.manifest()); revision != 2 {
				t.Errorf("revision %d is installed: %v", revision, err)
			}
			if killed == nil {
				if step < 30 {
					t.Errorf("only %d steps", step)
				}
				break
			}
		}
	}
}

func TestWhatAHostMustNotGetChangesNothing(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*host)
		want   string
	}{
		"a key of another certificate": {func(h *host) {
			h.mount("host/secrets/etcd-serving/tls.key", string(h.authority.Issue(h.t, "other").Key))
		}, "etcd-serving"},
		"a certificate that its own bundle does not trust": {func(h *host) { h.certify(etcdclienttest.NewAuthority(h.t), here) }, "does not trust"},
		"a certificate of another node":                    {func(h *host) { h.certify(h.authority, other) }, "192.0.2.2"},
		"no certificate for its peers":                     {func(h *host) { h.remove("host/secrets/etcd-peer") }, "etcd-peer"},
		"a bundle without a certificate":                   {func(h *host) { h.trust() }, "no certificate in the bundle"},
		"a manifest that is cut off":                       {func(h *host) { h.mount("revision/etcd-pod/pod.yaml", pod[:60]) }, "expected the manifest of the etcd pod"},
		"a manifest that the kubelet cannot parse: its revision is a number": {func(h *host) {
			h.mount("revision/etcd-pod/pod.yaml", strings.Replace(pod, `"REVISION"`, "REVISION", 1))
		}, "cannot unmarshal number"},
		"a manifest of another pod": {func(h *host) {
			h.mount("revision/etcd-pod/pod.yaml", strings.Replace(pod, "name: etcd", "name: other", 1))
		}, "openshift-etcd/other"},
		"a revision that is older than the one it has": {func(h *host) { h.Revision = 4 }, "revision 5"},
		"no members":                  {func(h *host) { h.mount("host/cluster/cluster.json", "null") }, "cluster.json lists no etcd endpoint"},
		"half of the list of members": {func(h *host) { h.mount("host/cluster/cluster.json", `{"endpoints":["https`) }, "cluster.json"},
		"a certificate that only a later revision's trusts": {func(h *host) {
			next := etcdclienttest.NewAuthority(h.t)
			h.trust(h.authority, next)
			h.certify(next, here)
			h.Revision = 0
		}, "does not trust"},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHost(t)
			h.Revision = 5
			if err := Run(t.Context(), h.Config); err != nil {
				t.Fatal(err)
			}
			before := h.content()
			h.Revision = 6
			test.change(h)
			if err := Run(t.Context(), h.Config); err == nil || !strings.Contains(err.Error(), test.want) {
				t.Errorf("got %v, want %q", err, test.want)
			}
			if diff := cmp.Diff(before, h.content()); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestAHostThatWasAwayGetsCertificatesTogetherWithTheirCA(t *testing.T) {
	h := newHost(t)
	if err := Run(t.Context(), h.Config); err != nil {
		t.Fatal(err)
	}
	next := etcdclienttest.NewAuthority(t)
	h.trust(next)
	h.certify(next, here)
	h.Revision = 2
	if err := errors.Join(Run(t.Context(), h.Config), h.check()); err != nil {
		t.Error(err)
	}
}

func (h *host) remove(name string) {
	if err := os.RemoveAll(filepath.Join(h.Input, name)); err != nil {
		h.t.Fatal(err)
	}
}

func TestOnlyWhatIsNotRevisionedIsRefreshed(t *testing.T) {
	h := newHost(t)
	if err := Run(t.Context(), h.Config); err != nil {
		t.Fatal(err)
	}
	certs := filepath.Join(h.Resources, "etcd-certs/secrets/etcd-all-certs")
	h.write(filepath.Join(certs, "etcd-peer-cp-2.key"), "key of another node")
	h.write(filepath.Join(h.Resources, "etcd-host/cluster.json"), `{"id":"c1","endpoints":["https://192.0.2.9:2379"],"former":["https://192.0.2.8:2379"]}`)
	want := h.content()
	h.certify(h.authority, here)
	h.remove("revision")
	h.Revision = 0
	if err := Run(t.Context(), h.Config); err != nil {
		t.Fatal(err)
	}
	got := h.content()
	for name, content := range got {
		if strings.HasSuffix(name, "cp-1.crt") || strings.HasSuffix(name, "cp-1.key") {
			if want[name] == content {
				t.Errorf("%s is still the old one", name)
			}
			want[name] = content
		}
	}
	delete(want, "resources/etcd-certs/secrets/etcd-all-certs/etcd-peer-cp-2.key")
	want["resources/etcd-host/cluster.json"] = `{"id":"c1","endpoints":["https://192.0.2.1:2379"],"former":["https://192.0.2.8:2379"]}`
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

// U5, R12.6
func TestAHostOfTheFormerOperatorKeepsWhatThatNeedsAndNoKeysOfOthers(t *testing.T) {
	h := newHost(t)
	former := map[string]string{
		"manifests/etcd-pod.yaml":                                               strings.ReplaceAll(pod, "REVISION", "7"),
		"resources/etcd-pod-7/configmaps/etcd-pod/pod.yaml":                     strings.ReplaceAll(pod, "REVISION", "7"),
		"resources/etcd-pod-7/configmaps/etcd-all-bundles/server-ca-bundle.crt": string(h.authority.PEM()),
		"resources/etcd-certs/configmaps/etcd-all-bundles/server-ca-bundle.crt": string(h.authority.PEM()),
		"resources/etcd-certs/configmaps/etcd-scripts/cluster-restore.sh":       "its script",
		"resources/etcd-certs/configmaps/restore-etcd-pod/pod.yaml":             "its pod for a restore",
		"resources/etcd-pod-12.bak/secrets/etcd-all-certs/etcd-peer-cp-2.key":   "what a person has saved",
	}
	for name, content := range former {
		h.write(filepath.Join(filepath.Dir(h.Resources), name), content)
	}
	for _, folder := range []string{"etcd-pod-7", "etcd-pod-6", "etcd-certs"} {
		for _, node := range []string{"cp-1", "cp-2"} {
			h.write(filepath.Join(h.Resources, folder, "secrets/etcd-all-certs/etcd-peer-"+node+".key"), "key of "+node)
		}
	}
	h.Revision = 8
	if err := errors.Join(Run(t.Context(), h.Config), h.check()); err != nil {
		t.Fatal(err)
	}
	got := h.content()
	delete(former, "manifests/etcd-pod.yaml")
	delete(former, "resources/etcd-certs/configmaps/etcd-all-bundles/server-ca-bundle.crt")
	for name, content := range former {
		if got[name] != content {
			t.Errorf("%s has %q", name, got[name])
		}
	}
	for name, content := range got {
		if strings.HasPrefix(content, "key of ") {
			t.Errorf("%s has the %s", name, content)
		}
	}
}

// P14, P15
func TestOldRevisionsArePrunedWhateverLiesBesideThem(t *testing.T) {
	h := newHost(t)
	h.Revision = 3
	if err := Run(t.Context(), h.Config); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"etcd-pod-1", "etcd-pod-2", "etcd-pod-5", "etcd-pod-9", "etcd-pod-12.bak", "etcd-pod-old", "etcd-pod-01", "kube-apiserver-pod-1"} {
		h.write(filepath.Join(h.Resources, name, "file"), name)
	}
	var log strings.Builder
	if err := Prune(h.Resources, h.Manifests, "etcd-pod", 8, []int{5}, &log); err != nil {
		t.Fatal(err)
	}
	left := map[string]bool{}
	for name := range h.content() {
		left[strings.Split(name, "/")[1]] = true
	}
	want := []string{"etcd-certs", "etcd-host", "etcd-pod-01", "etcd-pod-12.bak", "etcd-pod-3", "etcd-pod-5", "etcd-pod-9", "etcd-pod-old", "etcd-pod.yaml", "kube-apiserver-pod-1"}
	if diff := cmp.Diff(want, slices.Sorted(maps.Keys(left))); diff != "" {
		t.Error(diff)
	}
	if strings.Count(log.String(), "\n") != 1 || strings.Count(log.String(), "12.bak") != 1 {
		t.Errorf("it said %q", log.String())
	}
}
