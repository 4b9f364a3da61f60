package main

import (
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/pkg/host/wake"
)

func readdressCommand() *cobra.Command {
	c := wake.Config{Resources: resources, Manifests: manifests, Member: "127.0.0.1:2380", End: wake.EndEtcd, Out: os.Stdout}
	command := &cobra.Command{
		Use:     "readdress NAME=ADDRESS...",
		Short:   "Update the members' IP addresses on this host, after an address change has broken quorum",
		Example: "  etcd-member readdress master-0=192.0.2.20 master-1=192.0.2.21 master-2=192.0.2.22",
		Args:    cobra.MinimumNArgs(1),
		RunE: func(command *cobra.Command, addresses []string) error {
			c.Now = time.Now()
			return wake.Readdress(command.Context(), c, wake.Move{Addresses: addresses, DataDirectory: dataDirectory, Endpoint: local})
		},
	}
	command.Flags().BoolVar(&c.Yes, "yes", false, "apply the changes; without this flag, only show them")
	return command
}
