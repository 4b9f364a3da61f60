package livegather

import (
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"k8s.io/client-go/rest"
)

func TestTheLogsOfInitContainersAndOfTheOperatorAreRead(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path == etcds+"/cluster":
			_, _ = io.WriteString(w, `{"metadata": {"name": "cluster"}}`)
		case r.URL.Path == etcdCore+"pods":
			_, _ = io.WriteString(w, `{"kind": "PodList", "items": [{"metadata": {"name": "etcd-a", "labels": {"app": "etcd"}},
				"status": {"initContainerStatuses": [{"name": "done", "ready": true}, {"name": "setup", "state": {"running": {}}}]}}]}`)
		case r.URL.Path == "/api/v1/namespaces/openshift-etcd-operator/pods":
			_, _ = io.WriteString(w, `{"kind": "PodList", "items": [{"metadata": {"name": "op"}}]}`)
		case strings.HasSuffix(r.URL.Path, "/log"):
			_, _ = io.WriteString(w, "error in "+r.URL.Query().Get("container")+"\n")
		default:
			http.NotFound(w, r)
		}
	}))
	defer server.Close()
	cluster, err := New(&rest.Config{Host: server.URL})
	if err != nil {
		t.Fatal(err)
	}
	gathered, err := cluster.Gather(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, r := range gathered.Evidence.Remarks {
		got = append(got, r.Object+": "+r.Text)
	}
	want := []string{"Container etcd-a/setup: error in setup", "Operator: error in etcd-operator"}
	if slices.Sort(got); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
