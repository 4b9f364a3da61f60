package main

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/objects"
)

func deletedCommand(connection *command.Connection) *cobra.Command {
	var from string
	var d objects.Deleted
	c := &cobra.Command{
		Use:   "deleted [--since TIME]",
		Short: "List what was deleted, with the commands that bring it back",
		Long: `List what was deleted in all namespaces, from the journal of the running cluster or of --from.
Deletions that are at most two seconds apart form a group, with all that they took with them: the content of a namespace,
the resources of a CRD, and what an object owned. Each group ends with the command that prints it for oc create.
Routine deletions, such as those of events, leases and replaced pods, are only counted.`,
		Example: `  oc etcd deleted --since '1h ago'
  oc etcd deleted --namespace shop --all`,
		Args: func(c *cobra.Command, arguments []string) error {
			if !d.Until.IsZero() && d.Until.Before(d.Since) {
				return errors.New("--until is before --since: swap them")
			}
			return errors.Join(cobra.NoArgs(c, arguments), checkFrom(c, from))
		},
	}
	flags := c.Flags()
	flags.StringVar(&from, "from", "", fromHelp)
	flags.StringVarP(&d.Namespace, "namespace", "n", "", "list only the groups that have something of this namespace")
	flags.BoolVar(&d.All, "all", false, "name every object of a group")
	timeFlag(flags, &d.Since, "since", sinceHelp)
	timeFlag(flags, &d.Until, "until", "end at this `TIME`")
	return readingJournal(c, connection, func(ctx context.Context, options backupfile.Options, _ []string) error {
		return withJournal(ctx, c, from, options, func(j objects.Journal) error { return d.Print(ctx, j, c.OutOrStdout()) })
	})
}
