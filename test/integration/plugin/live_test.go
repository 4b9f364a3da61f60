//go:build integration

package plugin

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	explaincommand "github.com/openshift/cluster-etcd-operator/cmd/cli/explain"
	"github.com/openshift/cluster-etcd-operator/cmd/cli/preflight"
	"github.com/openshift/cluster-etcd-operator/cmd/cli/replacecmd"
	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/test/integration/kube"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// frontDoor is a proxy before the API server, below a path prefix. It records the requests, and can go down.
type frontDoor struct {
	*httptest.Server
	kubeconfig string
	mutex      sync.Mutex
	requests   []*http.Request
	// intercept may answer a request in place of the API server, and then returns true.
	intercept func(http.ResponseWriter, *http.Request) bool
}

func newFrontDoor(t *testing.T, config *rest.Config, user string) *frontDoor {
	config = rest.CopyConfig(config)
	config.Impersonate.UserName = user
	target, err := url.Parse(config.Host)
	check(t, err)
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.Transport, err = rest.TransportFor(config)
	check(t, err)
	d := &frontDoor{kubeconfig: filepath.Join(t.TempDir(), "kubeconfig")}
	d.Server = httptest.NewServer(http.StripPrefix("/prefix", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		d.mutex.Lock()
		d.requests = append(d.requests, r)
		intercept := d.intercept
		d.mutex.Unlock()
		if intercept == nil || !intercept(w, r) {
			proxy.ServeHTTP(w, r)
		}
	})))
	t.Cleanup(d.stop)
	check(t, clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters: map[string]*clientcmdapi.Cluster{"c": {Server: d.URL + "/prefix"}},
		Contexts: map[string]*clientcmdapi.Context{"c": {Cluster: "c"}}, CurrentContext: "c",
	}, d.kubeconfig))
	return d
}

func (d *frontDoor) stop() {
	_ = d.Config.Close()
}

func (d *frontDoor) run(ctx context.Context, out io.Writer, args ...string) int {
	root := &cobra.Command{Use: "oc-etcd"}
	c := new(command.Connection)
	c.AddFlags(root).AddCommand(explaincommand.NewCommand(c), preflight.NewCommand(c), replacecmd.New(c))
	root.SetContext(ctx)
	return command.Execute(root, append(args, "--kubeconfig", d.kubeconfig), out, out)
}

// expect runs a command line, and checks its exit status and that the output has some phrases.
func (d *frontDoor) expect(t *testing.T, line string, status int, phrases ...string) {
	t.Helper()
	var out strings.Builder
	got := d.run(t.Context(), &out, strings.Fields(line)...)
	for _, phrase := range phrases {
		if got != status || !strings.Contains(strings.Join(strings.Fields(out.String()), " "), phrase) {
			t.Fatalf("%s: want status %d and %q, got %d and\n%s", line, status, phrase, got, out.String())
		}
	}
}

func TestARunningClusterIsJudged(t *testing.T) {
	cluster, err := kube.Start(t.Context())
	if cluster != nil {
		defer cluster.Stop()
	}
	check(t, err)
	client, err := kubernetes.NewForConfig(cluster.Config)
	check(t, err)
	create := func(path, object string) {
		t.Helper()
		check(t, client.RESTClient().Post().AbsPath(path).SetHeader("Content-Type", "application/yaml").Body([]byte(object)).Do(t.Context()).Error())
	}
	admin, reader := newFrontDoor(t, cluster.Config, ""), newFrontDoor(t, cluster.Config, "reader")

	admin.expect(t, "explain", 1, "is not an OpenShift cluster")

	create("/apis/operator.openshift.io/v1/etcds",
		`{apiVersion: operator.openshift.io/v1, kind: Etcd, metadata: {name: cluster}, spec: {managementState: Managed}}`)
	create("/api/v1/namespaces/openshift-etcd/pods",
		`{metadata: {name: etcd-a, labels: {app: etcd}}, spec: {nodeName: gone, containers: [{name: etcd, image: x}, {name: etcdctl, image: x}]}}`)
	admin.expect(t, "explain --details --exit-code", 5, "CANNOT TELL", "member list (failed)", "etcd logs (failed)", "A read failed: run etcdctl in etcd-a",
		"judged from the running cluster")
	admin.expect(t, "preflight", 1, "STOP", "run etcdctl in etcd-a")
	reader.expect(t, "explain --exit-code", 5, "CANNOT TELL", "Nodes (forbidden)", "certificates (forbidden)", "member list (forbidden)")
	reader.expect(t, "preflight", 1, "STOP", `cannot list resource "machines"`)

	t.Run("the watch shows a new fault, and then that the API server is gone", func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
		defer cancel()
		door, status := newFrontDoor(t, cluster.Config, ""), make(chan int, 1)
		in, out := io.Pipe()
		go func() {
			status <- door.run(ctx, out, "explain", "--watch")
			_ = out.Close()
		}()
		lines := bufio.NewScanner(in)
		await := func(text string) {
			t.Helper()
			for lines.Scan() {
				if strings.Contains(lines.Text(), text) {
					return
				}
			}
			t.Fatalf("the watch never printed %q", text)
		}
		await("CANNOT TELL")
		create("/api/v1/nodes",
			`{metadata: {name: b, labels: {node-role.kubernetes.io/master: ""}}, status: {conditions: [{type: Ready, status: "False"}]}}`)
		await("Node b is NotReady")
		door.stop()
		await("does not answer")
		cancel()
		for lines.Scan() {
		}
		if got := <-status; got != 0 {
			t.Errorf("the exit status is %d", got)
		}
	})
	admin.expect(t, "explain --exit-code -o html", 3, "<h1>etcd: AT RISK</h1>", "oc get nodes")

	// As before there was a diagnosis, the right to get one ConfigMap is enough to see what the operator does.
	document := explain.New(explain.Input{Decisions: decide.About(factstest.New(factstest.Deleting(factstest.A))), Source: explain.SourceLive})
	text, err := document.JSON()
	check(t, err)
	data, err := json.Marshal(map[string]string{explain.Key: string(text)})
	check(t, err)
	create("/api/v1/namespaces/openshift-etcd/configmaps", `{metadata: {name: etcd-explanation}, data: `+string(data)+`}`)
	create("/apis/rbac.authorization.k8s.io/v1/namespaces/openshift-etcd/roles",
		`{metadata: {name: r}, rules: [{apiGroups: [""], resources: [configmaps], resourceNames: [etcd-explanation], verbs: [get]}]}`)
	create("/apis/rbac.authorization.k8s.io/v1/namespaces/openshift-etcd/rolebindings",
		`{metadata: {name: r}, roleRef: {kind: Role, name: r}, subjects: [{kind: User, name: reader}]}`)
	admin.expect(t, "explain --details", 0, "AT RISK: no operator runs", "judged from the running cluster", "it has no Lease")
	reader.expect(t, "explain --details", 0, "as its operator sees it", "whether the operator runs is not known")

	admin.stop()
	admin.expect(t, "explain", 1, "the API server "+admin.URL+"/prefix does not answer", "loses quorum")
	admin.expect(t, "explain --watch", 1, "does not answer")
	admin.expect(t, "preflight", 1, "does not answer")

	admin.mutex.Lock()
	defer admin.mutex.Unlock()
	for _, r := range admin.requests {
		ran := strings.Join(r.URL.Query()["command"], " ")
		if r.Method != http.MethodGet && ran == "" || ran != "" && !strings.HasSuffix(ran, " etcdctl member list -w json") {
			t.Errorf("%s %s may change something", r.Method, r.URL)
		}
	}
}
