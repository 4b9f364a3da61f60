package main

import (
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/spf13/pflag"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
)

// clusterCommands are the commands that contact a cluster, with the arguments that they need.
var clusterCommands = [][]string{
	{"explain"}, {"explain", "--watch"}, {"preflight"}, {"replace", "a"}, {"backups"}, {"backup"}, {"hold", "--for", "1h"}, {"resume"},
	{"recover", "-n", "a", "--before-deletion"}, {"history", "-n", "a", "cm/a"},
}

// runWithTwoClusters sets KUBECONFIG to a file with the contexts "current" and "other", whose server refuses everything.
// It also returns each kind of request that the server got, as "CONTEXT IMPERSONATED-USER". Each run has its own server,
// because a request can still arrive after its command has returned.
func runWithTwoClusters(t *testing.T, args ...string) (status int, output string, requests []string) {
	var mutex sync.Mutex
	var got []string
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mutex.Lock()
		defer mutex.Unlock()
		got = append(got, strings.Split(r.URL.Path, "/")[1]+" "+r.Header.Get("Impersonate-User"))
		w.WriteHeader(http.StatusUnauthorized)
	}))
	t.Cleanup(server.Close)
	config, file := clientcmdapi.NewConfig(), filepath.Join(t.TempDir(), "kubeconfig")
	config.CurrentContext = "current"
	for _, name := range []string{"current", "other"} {
		config.Clusters[name] = &clientcmdapi.Cluster{Server: server.URL + "/" + name}
		config.Contexts[name] = &clientcmdapi.Context{Cluster: name}
	}
	if err := clientcmd.WriteToFile(*config, file); err != nil {
		t.Fatal(err)
	}
	t.Setenv("KUBECONFIG", file)
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	var out strings.Builder
	status = command.Execute(newRoot("oc-etcd"), args, &out, &out)
	mutex.Lock()
	defer mutex.Unlock()
	return status, out.String(), slices.Compact(slices.Clone(got))
}

func TestEachCommandFollowsTheConnectionFlags(t *testing.T) {
	for _, words := range clusterCommands {
		for _, test := range []struct{ before, after, want string }{
			{want: "current "},
			{after: "--context other", want: "other "},
			{before: "--context other", want: "other "},
			{after: "--cluster other --as alice", want: "other alice"},
			{after: "--context typo"},
			{after: "--request-timeout soon"},
		} {
			args := slices.Concat(strings.Fields(test.before), words, strings.Fields(test.after))
			if status, out, requests := runWithTwoClusters(t, args...); status != command.StatusFailed || strings.Join(requests, ",") != test.want {
				t.Errorf("%q: status %d, requests %q, want %q\n%s", args, status, requests, test.want, out)
			}
		}
	}
}

func TestAnEmptyConnectionFlagIsWrongUsage(t *testing.T) {
	root := newRoot("oc-etcd")
	var flags []string
	root.PersistentFlags().VisitAll(func(f *pflag.Flag) { flags = append(flags, "--"+f.Name) })
	if !slices.Contains(flags, "--kubeconfig") || !slices.Contains(flags, "--context") {
		t.Fatalf("the flags are %q", flags)
	}
	for _, c := range root.Commands() {
		words := []string{c.Name()}
		if i := slices.IndexFunc(clusterCommands, func(w []string) bool { return w[0] == c.Name() }); i >= 0 {
			words = clusterCommands[i]
		}
		for _, flag := range flags {
			status, out, requests := runWithTwoClusters(t, append(slices.Clone(words), flag+"=")...)
			if status != command.StatusUsage || len(requests) > 0 || !strings.Contains(out, flag+`" flag: it must not be empty`) {
				t.Errorf("%s %s=: status %d, requests %q\n%s", words, flag, status, requests, out)
			}
		}
	}
}
