package main

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
)

func diffCommand() *cobra.Command {
	command := &cobra.Command{
		Use:   "diff EARLIER LATER",
		Short: "List what restoring one backup would undo in a later one",
		Long: `List the objects that would vanish, return or be reset if a cluster in the state of backup LATER were restored
from backup EARLIER. It compares keys and revisions, so both must be backups of the same cluster.`,
		Args: cobra.ExactArgs(2),
	}
	all := command.Flags().Bool("all", false, "name every object, including events and leases")
	return readingBackups(command, false, func(ctx context.Context, open opener, arguments []string) error {
		keys := keyspace.Pair{}
		var contents [2]keyspace.Contents
		for i, location := range arguments {
			b, err := open(location)
			if err != nil {
				return err
			}
			contents[i], err = b.Read(ctx, keys.Side(i))
			if b.Close(); err != nil {
				return err
			}
		}
		switch first, second := contents[0], contents[1]; {
		case first.SystemUID != second.SystemUID && first.SystemUID != "" && second.SystemUID != "":
			fmt.Fprintf(command.ErrOrStderr(), "WARNING: these are backups of different clusters (kube-system has UID %q and %q), "+
				"so their revisions cannot be compared.\n", first.SystemUID, second.SystemUID)
		case first.Revision > second.Revision:
			fmt.Fprintf(command.ErrOrStderr(), "WARNING: the first backup is the later one (revision %d against %d).\n",
				first.Revision, second.Revision)
		}
		return keys.Compare().Print(command.OutOrStdout(), *all)
	})
}
