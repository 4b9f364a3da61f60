package main

import (
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/cmd/cli/explain"
	"github.com/openshift/cluster-etcd-operator/cmd/cli/preflight"
	"github.com/openshift/cluster-etcd-operator/cmd/cli/version"
	"github.com/openshift/cluster-etcd-operator/cmd/cluster-etcd-operator/operator"
	"github.com/openshift/cluster-etcd-operator/cmd/cluster-etcd-operator/render"
	"github.com/openshift/cluster-etcd-operator/cmd/cluster-etcd-operator/waitforceo"
	controllers "github.com/openshift/cluster-etcd-operator/pkg/operator"
)

func main() {
	os.Exit(command.Execute(newRoot(os.Args[0]), os.Args[1:], os.Stdout, os.Stderr))
}

// newRoot returns the command line of a program. Called kubectl-etcd or oc-etcd it is a plugin of these, for people.
func newRoot(program string) *cobra.Command {
	root := &cobra.Command{Use: "cluster-etcd-operator", Short: "Run etcd for an OpenShift control plane without losing quorum"}
	// The flags are not on the root, because `operator` has library-go's.
	connection := new(command.Connection)
	root.AddCommand(connection.AddFlags(explain.NewCommand(connection)), version.NewCommand())
	if client, is := strings.CutSuffix(filepath.Base(program), "-etcd"); is {
		root.Annotations = map[string]string{cobra.CommandDisplayNameAnnotation: client + " etcd"}
		return root
	}
	root.AddCommand(operator.NewCommand(), render.NewCommand(), waitforceo.NewCommand(),
		connection.AddFlags(preflight.NewCommandInPod(connection, controllers.ObserveOnce)))
	return root
}
