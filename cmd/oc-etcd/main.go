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
		Use:   "oc-etcd",
		Short: "Diagnose and operate the etcd of an OpenShift cluster",
		Long: `Diagnose and operate the etcd of an OpenShift cluster.

These commands change the cluster: replace creates and deletes control-plane Machines, hold and resume set and remove
an annotation, backup writes to a host's disk, and rebuild --finish lets a new host in and deletes the Nodes of lost
ones. The others only read: explain, preflight and backups from the cluster, diff and verify from a backup, and
deleted, recover and history from either.`,
		Annotations: map[string]string{cobra.CommandDisplayNameAnnotation: name},
	}
	connection := new(command.Connection)
	connection.AddFlags(root).AddCommand(
		explain.NewCommand(connection),
		preflight.NewCommand(connection),
		replacecmd.New(connection),
		backupcmd.NewList(connection),
		backupcmd.NewTake(connection),
		holdcmd.NewHold(connection),
		holdcmd.NewResume(connection),
		deletedCommand(connection),
		recoverCommand(connection),
		historyCommand(connection),
		diffCommand(),
		verifyCommand(),
		rebuildCommand(connection),
		version.NewCommand(),
	)
	return root
}
