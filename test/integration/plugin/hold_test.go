//go:build integration

package plugin

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/cmd/cli/holdcmd"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/hold"
	"github.com/openshift/cluster-etcd-operator/test/integration/kube"
)

func TestHoldAndResume(t *testing.T) {
	cluster, err := kube.Start(t.Context())
	if cluster != nil {
		defer cluster.Stop()
	}
	check(t, err)
	client, err := kubernetes.NewForConfig(cluster.Config)
	check(t, err)
	const etcd, node = "/apis/operator.openshift.io/v1/etcds/cluster", "/api/v1/nodes/a"
	apply := func(path, object string) {
		t.Helper()
		request := client.RESTClient().Patch(types.ApplyYAMLPatchType).AbsPath(path).Param("fieldManager", "test").Param("force", "true")
		check(t, request.Body([]byte(object)).Do(t.Context()).Error())
	}
	annotations := func(path string) map[string]string {
		t.Helper()
		body, err := client.RESTClient().Get().AbsPath(path).DoRaw(t.Context())
		check(t, err)
		var object metav1.PartialObjectMetadata
		check(t, json.Unmarshal(body, &object))
		return object.Annotations
	}
	door := newFrontDoor(t, cluster.Config, "")
	// run splits the line at commas.
	run := func(line string, status int, phrase string) string {
		t.Helper()
		root, out := &cobra.Command{Use: "oc-etcd"}, &strings.Builder{}
		connection := new(command.Connection)
		connection.AddFlags(root).AddCommand(holdcmd.NewHold(connection), holdcmd.NewResume(connection))
		root.SetContext(t.Context())
		got := command.Execute(root, append(strings.Split(line, ","), "--kubeconfig", door.kubeconfig), out, out)
		if got != status || !strings.Contains(out.String(), phrase) {
			t.Fatalf("%s: want status %d and %q, got %d and\n%s", line, status, phrase, got, out)
		}
		return out.String()
	}
	has := func(path, want string) {
		t.Helper()
		if got := annotations(path); got[hold.Annotation] != want || got["other"] != "kept" {
			t.Fatalf("%s has %q, want the hold %q", path, got, want)
		}
	}

	run("hold,--for,1h", 1, "read the etcd resource")
	const kind = "apiVersion: operator.openshift.io/v1, kind: Etcd"
	apply(etcd, `{`+kind+`, metadata: {name: cluster, annotations: {other: kept}}, spec: {managementState: Managed}}`)
	apply(node, `{apiVersion: v1, kind: Node, metadata: {name: a, labels: {node-role.kubernetes.io/master: ""},
  annotations: {other: kept, etcd.openshift.io/hold: "true"}}}`)
	apply("/api/v1/nodes/worker", `{apiVersion: v1, kind: Node, metadata: {name: worker, annotations: {etcd.openshift.io/hold: "true"}}}`)

	for line, phrase := range map[string]string{
		"hold":                           "at least one of the flags",
		"hold,--for,0s":                  "in the past",
		"hold,--until,2001-01-01T00:00Z": "in the past",
		"hold,--until,2100-01-01":        "with an offset",
		"hold,--for,1h,--until,2100-01-01T00:00Z": "none of the others",
		"hold,--outside,":                         "not a weekly window",
		"hold,,--for,1h":                          "not the name of a node",
		"hold,a,b,--for,1h":                       "at most 1",
		"resume,":                                 "not the name of a node",
		"resume,a/status":                         "not the name of a node",
	} {
		run(line, 2, phrase)
	}
	run("hold,nowhere,--for,1h", 1, "not found")
	run("hold,worker,--for,1h", 1, "not a control-plane node")
	has(etcd, "")

	began := time.Now().Truncate(time.Second)
	run("hold,--for,90m", 0, "probably ignores this one")
	parsed, err := hold.Parse(annotations(etcd)[hold.Annotation])
	if err != nil || parsed.Until.Before(began.Add(90*time.Minute)) || parsed.Until.After(time.Now().Add(90*time.Minute)) {
		t.Errorf("the hold is %q: %v", parsed, err)
	}
	// A node status cannot be created with a target.
	apply(etcd+"/status", `{`+kind+`, metadata: {name: cluster}, status: {latestAvailableRevision: 2, nodeStatuses: [{nodeName: a}]}}`)
	apply(etcd+"/status", `{`+kind+`, metadata: {name: cluster}, status: {latestAvailableRevision: 2, nodeStatuses: [{nodeName: a, targetRevision: 2}],
  conditions: [{type: EtcdHoldInForce, status: "False", lastTransitionTime: "2026-01-01T00:00:00Z"}]}}`)
	if out := run("hold,--until,2100-01-01T01:00+01:00", 0, "install on node a has begun"); strings.Contains(out, "WARNING") {
		t.Error(out)
	}
	// Each flag keeps what the other has set. 2100-01-01 is a Friday.
	run("hold,--outside,Sat 22:00-04:00 Europe/Berlin", 0, "until 2100-01-02T21:00:00Z")
	has(etcd, "until 2100-01-01T00:00:00Z; outside Sat 22:00-04:00 Europe/Berlin")
	run("hold,--until,2099-01-01T00:00Z", 0, "")
	has(etcd, "until 2099-01-01T00:00:00Z; outside Sat 22:00-04:00 Europe/Berlin")

	run("hold,node/a,--until,2100-01-01T00:00Z", 0, `Removed the hold "true" from node a`)
	has(node, "until 2100-01-01T00:00:00Z")
	// The operator ignores the hold on a worker.
	if out := run("resume", 0, "Still in force: the hold on node a, which ends at 2100-01-01T00:00:00Z"); strings.Contains(out, "worker") {
		t.Error(out)
	}
	has(etcd, "")
	run("resume,a", 0, "Removed the hold")
	has(node, "")
	run("resume,a", 0, "There is no hold on node a")

	door = newFrontDoor(t, cluster.Config, "reader")
	run("hold,--for,1h", 1, "forbidden")
}
