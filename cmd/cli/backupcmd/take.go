package backupcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
)

// NewTake returns `backup`.
func NewTake(connection *command.Connection) *cobra.Command {
	var node string
	c := &cobra.Command{
		Use:   "backup",
		Short: "Take a backup now, on a control-plane host",
		Long: `Take a backup now, into a new directory in /var/lib/etcd-auto-backup of one control-plane host. It stays there until
you delete it. This needs permission to exec into pods in openshift-etcd, and no feature gate.`,
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			hosts, err := findHosts(c.Context(), connection)
			if err != nil {
				return err
			}
			return take(c.Context(), hosts, node, c.OutOrStdout(), c.ErrOrStderr())
		},
	}
	c.Flags().StringVar(&node, "node", "", "node that takes it (default: one whose etcd pod is ready)")
	return c
}

func take(ctx context.Context, hosts []host, node string, stdout, stderr io.Writer) error {
	i := slices.IndexFunc(hosts, func(h host) bool { return h.node == node || node == "" && h.ready })
	switch {
	case i < 0 && node == "":
		return errors.New("no etcd pod is ready; name a node with --node to back up its data anyway")
	case i < 0:
		return fmt.Errorf("node %q has no etcd pod; see `oc get pods -n openshift-etcd -l app=etcd -o wide`", node)
	}
	directory := "/var/lib/etcd-auto-backup/backup-" + time.Now().UTC().Format("2006-01-02_150405")
	fmt.Fprintf(stderr, "Backing up the member on %s...\n", hosts[i].node)
	if err := hosts[i].run(ctx, stdout, stderr, "backup", directory); err != nil {
		return fmt.Errorf("back up on %s: %w", hosts[i].node, err)
	}
	_, err := fmt.Fprintf(stdout, "The backup is in %s on node %s.\n", directory, hosts[i].node)
	return err
}
