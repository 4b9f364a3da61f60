//go:build integration

package recover

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/openshift/cluster-etcd-operator/test/integration/kube"
)

// Each provider encrypts one type. All keys are the same 32 letters.
const encryption = `{"apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration", "resources": [
  {"resources": ["secrets"], "providers": [{"aescbc": {"keys": [` + key + `]}}]},
  {"resources": ["configmaps"], "providers": [{"aesgcm": {"keys": [` + key + `]}}]},
  {"resources": ["widgets.example.com"], "providers": [{"secretbox": {"keys": [` + key + `]}}]}]}`

const key = `{"name": "1", "secret": "YWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWFhYWE="}`

// plugin is the path of oc-etcd.
var plugin string

func TestMain(m *testing.M) {
	directory, err := os.MkdirTemp("", "plugin")
	if err != nil {
		panic(err)
	}
	defer os.RemoveAll(directory)
	plugin = filepath.Join(directory, "oc-etcd")
	if out, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", plugin, "../../../cmd/oc-etcd").CombinedOutput(); err != nil {
		panic(string(out))
	}
	m.Run()
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func run(t *testing.T, command *exec.Cmd) string {
	t.Helper()
	command.Stderr = t.Output()
	out, err := command.Output()
	if err != nil {
		t.Fatalf("%v: %v\n%s", command.Args, err, out)
	}
	return string(out)
}

// withoutIdentity returns the objects of a list, without what cannot be the same in a new object.
func withoutIdentity(t *testing.T, text string) []unstructured.Unstructured {
	text = regexp.MustCompile(`[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|172\.30\.\d+\.\d+`).ReplaceAllString(text, "new")
	var list unstructured.UnstructuredList
	must(t, list.UnmarshalJSON([]byte(text)))
	for _, o := range list.Items {
		for _, path := range []string{
			"status", "metadata creationTimestamp", "metadata resourceVersion", "metadata generation", "spec claimRef resourceVersion",
			"metadata annotations kubectl.kubernetes.io/last-applied-configuration", "metadata annotations pv.kubernetes.io/bound-by-controller",
		} {
			unstructured.RemoveNestedField(o.Object, strings.Fields(path)...)
		}
		ports, _, _ := unstructured.NestedFieldNoCopy(o.Object, "spec", "ports")
		if ports, _ := ports.([]any); len(ports) == 2 {
			delete(ports[1].(map[string]any), "nodePort")
		}
	}
	return list.Items
}

func TestADeletedNamespaceComesBack(t *testing.T) {
	t.Parallel()
	work := t.TempDir()
	backup, recovered := filepath.Join(work, "backup"), filepath.Join(work, "shop.yaml")
	config := filepath.Join(work, "static-pod-resources/kube-apiserver-pod-7/secrets/encryption-config/encryption-config")
	must(t, os.MkdirAll(filepath.Dir(config), 0o700))
	must(t, os.WriteFile(config, []byte(encryption), 0o600))
	cluster, err := kube.StartWith(t.Context(), kube.Options{
		APIServerFlags: []string{"--encryption-provider-config=" + config, "--etcd-prefix=kubernetes.io"},
		Controllers: []string{
			"namespace", "garbagecollector", "deployment", "replicaset", "statefulset", "endpoint", "endpointslice",
			"persistentvolume-binder", "pvc-protection", "root-ca-cert-publisher",
		},
	})
	if cluster != nil {
		defer cluster.Stop()
	}
	must(t, err)
	oc := func(line string, more ...string) string {
		t.Helper()
		return run(t, cluster.Command(t.Context(), "kubernetes", append(strings.Fields("kubectl "+line), more...)...))
	}
	settled := func() []unstructured.Unstructured {
		t.Helper()
		oc("wait --timeout=2m -n shop --for=jsonpath={.status.phase}=Bound pvc/data-db-0")
		oc("wait --timeout=2m -n shop --for=jsonpath={.metadata.ownerReferences[0].name}=db pvc/data-db-0")
		oc("wait --timeout=2m -n shop --for=jsonpath={.status.replicas}=1 deployment/web statefulset/db")
		return withoutIdentity(t, oc("get -o json -f testdata/definition.yaml -f testdata/shop.yaml"))
	}
	oc("apply -f testdata/definition.yaml")
	oc("wait --for=condition=Established -f testdata/definition.yaml")
	oc("apply -f testdata/shop.yaml")
	before := settled()

	// As the stock operator's cluster-backup.sh does it.
	must(t, os.Mkdir(backup, 0o700))
	snapshot := filepath.Join(backup, "snapshot_2026-03-01_120000.db")
	run(t, cluster.Command(t.Context(), "etcdctl", "snapshot", "save", snapshot))
	run(t, exec.CommandContext(t.Context(), "tar", "-C", work, "-czf",
		filepath.Join(backup, "static_kuberesources_2026-03-01_120000.tar.gz"), "static-pod-resources"))
	stored, err := os.ReadFile(snapshot)
	must(t, err)
	for _, provider := range []string{"aescbc", "aesgcm", "secretbox"} {
		if !strings.Contains(string(stored), "k8s:enc:"+provider) {
			t.Errorf("nothing is encrypted with %s", provider)
		}
	}
	if said := run(t, exec.CommandContext(t.Context(), plugin, "verify", backup)); !strings.Contains(said, "has the keys for") {
		t.Errorf("verify said: %s", said)
	}

	oc("delete namespace shop --timeout=3m")
	oc("delete -f testdata/definition.yaml")
	oc("wait --timeout=2m --for=jsonpath={.status.phase}=Released pv/disk")
	text := run(t, exec.CommandContext(t.Context(), plugin, "recover", "--from", backup, "--namespace", "shop", "--secrets"))
	must(t, os.WriteFile(recovered, []byte(text), 0o600))
	if printed := strings.Count("\n"+text, "\n---\n"); printed != len(before) {
		t.Errorf("%d objects were applied, and %d are printed:\n%s", len(before), printed, text)
	}

	// With the CRD gone too, the first round may fail for the custom resource, and for nothing else.
	out, _ := cluster.Command(t.Context(), "kubernetes", "kubectl", "apply", "-f", recovered).CombinedOutput()
	if created := strings.Count(string(out), " created\n"); created < len(before)-2 {
		t.Errorf("the first apply created %d of %d objects:\n%s", created, len(before), out)
	}
	oc(`patch pv disk --type=merge -p {"spec":{"claimRef":{"uid":null}}}`)
	oc("wait --for=condition=Established -f testdata/definition.yaml")
	oc("wait --timeout=2m -n shop --for=jsonpath={.status.phase}=Bound pvc/data-db-0")
	// This must not disturb what is there, above all the bound volume.
	oc("apply -f", recovered)
	if diff := cmp.Diff(before, settled()); diff != "" {
		t.Errorf("(-before +after):\n%s", diff)
	}
}
