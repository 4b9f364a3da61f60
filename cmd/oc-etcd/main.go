package main

import (
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/backupcmd"
	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/cmd/cli/explain"
	"github.com/openshift/cluster-etcd-operator/cmd/cli/holdcmd"
	"github.com/openshift/cluster-etcd-operator/cmd/cli/preflight"
	"github.com/openshift/cluster-etcd-operator/cmd/cli/replacecmd"
	"github.com/openshift/cluster-etcd-operator/cmd/cli/version"
)

func main() {
	// client-go logs each broken watch and exec stream. The commands report the errors that matter.
	klog.SetSlogLogger(slog.New(slog.DiscardHandler))
	os.Exit(command.Execute(newRoot(os.Args[0]), os.Args[1:], os.Stdout, os.Stderr))
}

// newRoot returns the command line. The help calls it `kubectl etcd` if that is how it was installed.
func newRoot(binary string) *cobra.Command {
	name := "oc etcd"
	if strings.HasPrefix(filepath.Base(binary), "kubectl-") {
		name = "kubectl etcd"
	}
	root := &cobra.Command{
		Use:         "oc-etcd",
		Short:       "Diagnose the etcd of an OpenShift cluster",
		Annotations: map[string]string{cobra.CommandDisplayNameAnnotation: name},
	}
	root.AddCommand(
		explain.NewCommand(),
		preflight.NewCommand(),
		replacecmd.New(),
		backupcmd.NewList(),
		backupcmd.NewTake(),
		holdcmd.NewHold(),
		holdcmd.NewResume(),
		recoverCommand(),
		diffCommand(),
		verifyCommand(),
		version.NewCommand(),
	)
	return root
}
