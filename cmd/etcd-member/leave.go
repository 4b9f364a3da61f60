package main

import (
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
	"github.com/openshift/cluster-etcd-operator/pkg/host/leave"
	"github.com/openshift/cluster-etcd-operator/pkg/host/try"
)

// goOn leaves etcd time to end before the kubelet checks that the pod is gone. The kubelet checks 10 s after the pod was replaced,
// and then only 10 s later again.
const goOn = 5 * time.Second

func leaveCommand() *cobra.Command {
	c := leave.Config{
		Endpoint: local, Revision: os.Getenv("ETCD_STATIC_POD_VERSION"), Manifest: filepath.Join(manifests, install.ManifestFile), Serve: goOn,
	}
	var files etcdclient.TLSFiles
	command := &cobra.Command{
		Use:   "leave",
		Short: "Hand over leadership before etcd is stopped",
		Args:  cobra.NoArgs,
		RunE: func(command *cobra.Command, _ []string) error {
			client := etcdclient.New(etcdclient.Config{TLS: files})
			defer client.Close()
			return leave.Run(command.Context(), client, c)
		},
	}
	addTLS(command.Flags(), &files)
	require(command, "cert", "key", "cacert")
	return command
}

func tryCommand() *cobra.Command {
	c := try.Config{Patience: time.Minute, Log: os.Stderr}
	command := withReason(&cobra.Command{
		Use:   "try -- etcd [etcd's flags]",
		Short: "See whether etcd runs with these flags, as a cluster of its own",
		Args:  cobra.MinimumNArgs(1),
		RunE: func(command *cobra.Command, etcd []string) error {
			c.Command = etcd
			return try.Run(command.Context(), c)
		},
	})
	command.Flags().StringVar(&c.Runs.Oldest, "members-run", "", "oldest version of etcd that a member runs")
	command.Flags().StringVar(&c.Runs.Behind, "member-behind", "", "name of a silent member that may run an older one")
	return command
}
