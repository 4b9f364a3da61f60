package explain

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	"github.com/spf13/cobra"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/livegather"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather/mustgathertest"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/lease"
)

// now is two hours after the document was written.
var now = factstest.Epoch.Add(3 * time.Hour)

// configMap is what the operator of a cluster publishes in which a Machine is deleting.
func configMap(t *testing.T) *corev1.ConfigMap {
	t.Helper()
	document := explain.New(explain.Input{Decisions: decide.About(factstest.New(factstest.Deleting(factstest.A))), Source: explain.SourceLive,
		Objects: observe.Objects{Etcd: observe.Found(&operatorv1.Etcd{})}})
	text, err := document.JSON()
	if err != nil {
		t.Fatal(err)
	}
	return &corev1.ConfigMap{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMap"},
		ObjectMeta: metav1.ObjectMeta{Namespace: explain.Namespace, Name: explain.ConfigMap}, Data: map[string]string{explain.Key: string(text)}}
}

func leaseOf(age time.Duration) *coordinationv1.Lease {
	return &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Name: lease.DefaultName},
		Spec: coordinationv1.LeaseSpec{HolderIdentity: new("pod_1"), RenewTime: &metav1.MicroTime{Time: now.Add(-age)}}}
}

// serve is an API server that has each object at the path that ends with its name, and that lists nothing. Its clock
// shows now, which is not the time of this machine.
func serve(t *testing.T, objects ...metav1.Object) *livegather.Cluster {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Date", now.UTC().Format(http.TimeFormat))
		for _, o := range objects {
			if strings.HasSuffix(r.URL.Path, "/"+o.GetName()) {
				_ = json.NewEncoder(w).Encode(o)
				return
			}
		}
		http.NotFound(w, r)
	}))
	t.Cleanup(server.Close)
	cluster, err := livegather.New(&rest.Config{Host: server.URL})
	if err != nil {
		t.Fatal(err)
	}
	return cluster
}

func TestWhatTheOperatorPublishesIsPrinted(t *testing.T) {
	for name, test := range map[string]struct {
		objects []metav1.Object
		state   operatorv1.ManagementState
		want    string
	}{
		"an operator that runs":             {[]metav1.Object{configMap(t), leaseOf(time.Second)}, operatorv1.Managed, "\n\nWAITING  removing node-a would leave 2 of 3"},
		"one that is gone":                  {[]metav1.Object{configMap(t), leaseOf(time.Hour)}, operatorv1.Managed, "\n\nSTOPPED  no operator runs: its Lease was last renewed at 2026-01-01T02:00:00Z"},
		"one that never had a Lease":        {[]metav1.Object{configMap(t)}, operatorv1.Managed, "\n\nSTOPPED  no operator runs: it has no Lease"},
		"one that is told to write nothing": {[]metav1.Object{configMap(t), leaseOf(time.Second)}, operatorv1.Unmanaged, "\n\nSTOPPED  spec.managementState of the etcd resource is Unmanaged"},
	} {
		etcd := &operatorv1.Etcd{ObjectMeta: metav1.ObjectMeta{Name: "cluster"}, Spec: operatorv1.EtcdSpec{
			StaticPodOperatorSpec: operatorv1.StaticPodOperatorSpec{OperatorSpec: operatorv1.OperatorSpec{ManagementState: test.state}}}}
		document, err := explainCluster(t.Context(), serve(t, append(test.objects, etcd)...))
		if err != nil {
			t.Fatal(err)
		}
		if text := document.Text(); !strings.Contains(text, test.want) {
			t.Errorf("%s: no %q in\n%s", name, test.want, text)
		}
	}
}

func newCommand() *cobra.Command {
	connection := new(command.Connection)
	return connection.AddFlags(NewCommand(connection))
}

// run runs the subcommand on a must-gather with a change of its files.
func run(t *testing.T, format string, change func(files map[string]string)) string {
	t.Helper()
	s := factstest.New()
	files := mustgathertest.Files(&s)
	change(files)
	root := t.TempDir()
	if err := mustgathertest.Write(root, files); err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	command := newCommand()
	command.SetArgs([]string{"--from-dir", root, "-o", format})
	command.SetOut(&out)
	if err := command.Execute(); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestAMustGatherHasWhatTheOperatorPublished(t *testing.T) {
	list, err := yaml.Marshal(corev1.ConfigMapList{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMapList"}, Items: []corev1.ConfigMap{*configMap(t)}})
	if err != nil {
		t.Fatal(err)
	}
	const folder = mustgathertest.Image + "/namespaces/openshift-etcd/core/configmaps.yaml"
	const operatorPods = mustgathertest.Image + "/namespaces/openshift-etcd-operator/core/pods.yaml"
	const etcd = mustgathertest.Image + "/cluster-scoped-resources/operator.openshift.io/etcds/cluster.yaml"
	running := func(ready string) func(map[string]string) {
		return func(f map[string]string) {
			f[operatorPods] = `{"kind": "PodList", "items": [{"metadata": {"name": "x", "labels": {"app": "etcd-operator"}},
				"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "` + ready + `"}]}}]}`
			f["timestamp"] = now.Format(time.RFC3339)
		}
	}
	for name, test := range map[string]struct {
		change          func(files map[string]string)
		source, warning string
	}{
		"an operator that ran":             {running("True"), "live", "[]"},
		"one whose pods were not gathered": {func(map[string]string) {}, "live", "[]"},
		"one that crashes again and again": {running("False"), "directory", "no operator runs: its pod x is not Ready"},
		"one that was gone":                {func(f map[string]string) { f[operatorPods] = "items: []\nkind: PodList\n" }, "directory", explain.OperatorNotRunning},
		"its pods cannot be read":          {func(f map[string]string) { f[operatorPods] = "items:" }, "live", "[{FileUnreadable "},
		"one that wrote nothing":           {func(f map[string]string) { f[etcd] = strings.Replace(f[etcd], ": Managed", ": Unmanaged", 1) }, "directory", ""},
		"a damaged document":               {func(f map[string]string) { f[folder] = strings.Replace(f[folder], `"kind"`, "kind", 1) }, "directory", explain.InputUnreadable},
	} {
		var got explain.Explanation
		if err := json.Unmarshal([]byte(run(t, "json", func(f map[string]string) { f[folder] = string(list); test.change(f) })), &got); err != nil {
			t.Fatal(err)
		}
		if got.Source != test.source {
			t.Errorf("%s: the source is %s", name, got.Source)
		}
		if !strings.Contains(fmt.Sprint(got.Warnings), test.warning) {
			t.Errorf("%s: the warnings are %v", name, got.Warnings)
		}
	}
}

func TestYAMLSaysWhatJSONSays(t *testing.T) {
	same := func(map[string]string) {}
	converted, err := yaml.YAMLToJSON([]byte(run(t, "yaml", same)))
	if err != nil {
		t.Fatal(err)
	}
	var compact bytes.Buffer
	if err := json.Compact(&compact, []byte(run(t, "json", same))); err != nil {
		t.Fatal(err)
	}
	var fromYAML, fromJSON explain.Explanation
	if err := errors.Join(json.Unmarshal(converted, &fromYAML), json.Unmarshal(compact.Bytes(), &fromJSON)); err != nil || fromYAML.Text() != fromJSON.Text() {
		t.Errorf("%v\n%s\n%s", err, converted, compact.String())
	}
}

func TestWhatMakesNoSenseIsRefused(t *testing.T) {
	t.Setenv("KUBECONFIG", filepath.Join(t.TempDir(), "none"))
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	for want, args := range map[string][]string{
		"unknown output format":         {"-o", "xml"},
		"--from-dir is given and empty": {"--from-dir", ""},
		"contacts no cluster":           {"--from-dir", "x", "--kubeconfig", "y"},
		"a directory does not change":   {"--from-dir", "x", "-w"},
		"are about one moment":          {"--watch", "-o", "html"},
		"read x: ":                      {"--from-dir", "x"},
		"--from-dir explains":           {},
		"used with --context":           {"--from-dir", "x", "--context", "y"},
	} {
		command := newCommand()
		command.SetArgs(args)
		command.SetOut(os.Stderr)
		command.SilenceUsage, command.SilenceErrors = true, true
		if err := command.Execute(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: %v", args, err)
		}
	}
}
