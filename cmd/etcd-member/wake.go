package main

import (
	"fmt"
	"io"
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/pkg/host/wake"
)

func wakeCommand() *cobra.Command {
	c := wake.Config{Resources: resources, Manifests: manifests, Member: "127.0.0.1:2380", End: wake.EndEtcd, Out: os.Stdout}
	command := &cobra.Command{
		Use:   "wake [FILE]",
		Short: "Renew this host's etcd certificates after they expired while the cluster was switched off",
		Long: `Renew this host's etcd certificates after they expired while the cluster was switched off.
Run it without FILE on the first host. On each other host, FILE is the first host's signer.pem, or - for standard input.`,
		Example: `  etcd-member wake
  etcd-member wake --yes
  etcd-member wake --yes - < signer.pem`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(command *cobra.Command, file []string) (err error) {
			switch {
			case len(file) == 0:
			case file[0] == "-":
				c.File, err = io.ReadAll(os.Stdin)
			default:
				c.File, err = os.ReadFile(file[0])
			}
			if err != nil {
				return fmt.Errorf("read the first host's file: %w", err)
			}
			c.Now = time.Now()
			return wake.Run(command.Context(), c)
		},
	}
	command.Flags().BoolVar(&c.Yes, "yes", false, "apply the changes; without this flag, only show them")
	return command
}
