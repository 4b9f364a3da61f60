package main

import (
	"strings"
	"testing"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
)

func TestTheNameMakesItAPlugin(t *testing.T) {
	for program, want := range map[string]struct {
		usage    string
		operator bool
	}{
		"/usr/bin/cluster-etcd-operator": {"cluster-etcd-operator explain [flags]", true},
		"/usr/local/bin/kubectl-etcd":    {"kubectl etcd explain [flags]", false},
		"oc-etcd":                        {"oc etcd explain [flags]", false},
	} {
		var help, all strings.Builder
		command.Execute(newRoot(program), []string{"explain", "--help"}, &help, &help)
		command.Execute(newRoot(program), []string{"--help"}, &all, &all)
		if !strings.Contains(help.String(), want.usage) || strings.Contains(all.String(), "Run the operator") != want.operator {
			t.Errorf("%s:\n%s\n%s", program, help.String(), all.String())
		}
	}
}
