package main

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
)

func TestTheHelpNamesTheClient(t *testing.T) {
	for binary, client := range map[string]string{"/usr/bin/oc-etcd": "oc", "oc-etcd.exe": "oc", "bin/kubectl-etcd.exe": "kubectl"} {
		for _, subcommand := range []string{"explain", "preflight", "version"} {
			var help strings.Builder
			status := command.Execute(newRoot(binary), []string{subcommand, "--help"}, &help, &help)
			if want := client + " etcd " + subcommand + " [flags]"; status != 0 || !strings.Contains(help.String(), want) {
				t.Errorf("%s: status %d, no %q in\n%s", binary, status, want, help.String())
			}
		}
	}
}

// heavy matches packages that make the plugin large, or that only build for Linux.
var heavy = regexp.MustCompile(`(?m)^(github.com/openshift/library-go/.*|k8s.io/apiserver/pkg/(server|endpoints)(/.*)?` +
	`|k8s.io/client-go/(kubernetes|informers)|.*/cluster-etcd-operator/pkg/(operator|host/(start|restore|serve))(/.*)?)$`)

func TestThePluginIsSmallOnEveryPlatform(t *testing.T) {
	for _, system := range []string{"linux", "darwin", "windows"} {
		list := exec.CommandContext(t.Context(), "go", "list", "-deps", ".")
		list.Env = append(os.Environ(), "GOOS="+system, "CGO_ENABLED=0")
		packages, err := list.CombinedOutput()
		if err != nil || !strings.Contains(string(packages), "/pkg/explain\n") {
			t.Fatalf("%s: %v\n%s", system, err, packages)
		}
		for _, found := range heavy.FindAllString(string(packages), -1) {
			t.Errorf("on %s the plugin imports %s", system, found)
		}
	}
}
