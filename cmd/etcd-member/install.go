package main

import (
	"context"
	"log/slog"
	"os"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
)

const (
	resources = "/etc/kubernetes/static-pod-resources"
	manifests = "/etc/kubernetes/manifests"
	// hostPrograms is /usr/local/bin of the host.
	hostPrograms = "/host/bin"
	// running is the binary of this process, also after an installer has replaced its file.
	running = "/proc/self/exe"
)

func installCommand() *cobra.Command {
	c := install.Config{Input: "/input", Resources: resources, Manifests: manifests, Program: running}
	command := withReason(&cobra.Command{
		Use:   "install",
		Short: "Install a revision of the etcd pod and the shared files on this host",
		Args:  cobra.NoArgs,
		RunE: func(command *cobra.Command, _ []string) error {
			if err := install.Run(command.Context(), c); err != nil || c.SkipProgram {
				return err
			}
			installScripts(command.Context())
			return nil
		},
	})
	flags := command.Flags()
	flags.IntVar(&c.Revision, "revision", 0, "revision of the pod; 0 installs only the shared files")
	flags.StringVar(&c.Node, "node", "", "name of the Node")
	flags.StringSliceVar(&c.Addresses, "address", nil, "its IP addresses; if given, its certificates must be for one of them")
	flags.StringSliceVar(&c.KeepCertificates, "keep-certificate", nil,
		"kind of certificate, such as etcd-peer, whose Secret is missing; the host keeps its own")
	flags.BoolVar(&c.SkipProgram, "skip-binary", false, "leave the host's etcd-member and scripts as they are")
	flags.BoolVar(&c.KeepRunning, "keep-running", false, "without --revision, do not restart an etcd that has an old address")
	require(command, "node")
	return command
}

func installBinaryCommand() *cobra.Command {
	return withReason(&cobra.Command{
		Use:   "install-binary",
		Short: "Install only this binary and its scripts on this host",
		Args:  cobra.NoArgs,
		RunE: func(command *cobra.Command, _ []string) error {
			if err := install.Binary(command.Context(), resources, running); err != nil {
				return err
			}
			installScripts(command.Context())
			return nil
		},
	})
}

// installScripts comes last: until the binary that they call is there, the host's earlier scripts are the ones that work.
func installScripts(ctx context.Context) {
	// A host where they cannot be written needs its member all the same.
	if err := install.Scripts(ctx, hostPrograms); err != nil {
		slog.Warn("scripts were not installed", "error", err)
	}
}

func pruneCommand() *cobra.Command {
	var folder, pod string
	var newest int
	var keep []int
	command := &cobra.Command{
		Use:   "prune",
		Short: "Delete old revisions of etcd's pod from the host",
		Args:  cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			return install.Prune(folder, manifests, pod, newest, keep, os.Stderr)
		},
	}
	flags := command.Flags()
	flags.StringVar(&folder, "resource-dir", resources, "directory with the revisions")
	flags.StringVar(&pod, "static-pod-name", "etcd-pod", "prefix of the revision directories")
	flags.IntVar(&newest, "max-eligible-revision", 0, "newest revision that may be deleted")
	flags.IntSliceVar(&keep, "protected-revisions", nil, "revisions to keep")
	flags.IntP("verbosity", "v", 0, "has no effect; library-go's pruner sets it")
	return command
}
