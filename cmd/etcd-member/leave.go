package main

import (
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
	"github.com/openshift/cluster-etcd-operator/pkg/host/leave"
)

// goOn leaves etcd time to end before the kubelet checks that the pod is gone. The kubelet checks 10 s after the pod was replaced,
// and then only 10 s later again.
const goOn = 5 * time.Second

// hostFolderInPod is where container etcd has the host's state.
const hostFolderInPod = "/etc/kubernetes/etcd-host"

func leaveCommand() *cobra.Command {
	c := leave.Config{
		Endpoint: local, Revision: os.Getenv("ETCD_STATIC_POD_VERSION"), Manifest: filepath.Join(manifests, install.ManifestFile), Serve: goOn,
	}
	var files etcdclient.TLSFiles
	command := &cobra.Command{
		Use:   "leave",
		Short: "Transfer leadership before etcd is stopped",
		Args:  cobra.NoArgs,
		RunE: func(command *cobra.Command, _ []string) error {
			client := etcdclient.New(etcdclient.Config{TLS: files})
			defer client.Close()
			c.Peers = new(leave.PeersOf(files, hostFolderInPod))
			return leave.Run(command.Context(), client, c)
		},
	}
	addTLS(command.Flags(), &files)
	require(command, "cert", "key", "cacert")
	return command
}
