package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/cmd/cli/rebuild"
	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
)

func rebuildCommand(connection *command.Connection) *cobra.Command {
	var addresses []net.IP
	var node, keysFrom string
	var drill bool
	c := &cobra.Command{
		Use:   "rebuild (--address IP BACKUP | --finish NODE) DIRECTORY",
		Short: "Restore a cluster on new hosts, when all control-plane hosts are gone",
		Long: `Restore a cluster on new hosts, when all control-plane hosts are gone.

With --address, it writes what the first new host needs into DIRECTORY, and says what to run there. With --finish, it
deletes the Nodes of the lost hosts from the restored cluster, and lets the first host join. Both can be repeated.
Without connection flags, --finish uses the kubeconfig in DIRECTORY.`,
		Example: `  oc etcd rebuild --address 192.0.2.10 --at latest --identity key.txt --settings offsite s3://etcd-backups rebuild
  oc etcd rebuild --finish master-3 rebuild`,
		Args: func(c *cobra.Command, arguments []string) error {
			switch {
			case c.Flags().Changed("finish") && node == "", c.Flags().Changed("address") && len(addresses) == 0:
				return errors.New("--address and --finish must not be empty")
			case node != "":
				return cobra.ExactArgs(1)(c, arguments)
			}
			return cobra.ExactArgs(2)(c, arguments)
		},
	}
	c.Flags().IPSliceVar(&addresses, "address", nil, "IP address of the first new host; with two families, that of the cluster's first one comes first")
	c.Flags().StringVar(&node, "finish", "", "name of the first new host, once etcd is restored there")
	c.Flags().StringVar(&keysFrom, "keys-from", "", "a master's `BACKUP` with the encryption keys and static pods that an arbiter's backup lacks")
	c.Flags().BoolVar(&drill, "drill", false, "keep the rebuilt cluster from uploading to the bucket")
	c.MarkFlagsMutuallyExclusive("drill", "finish")
	c.MarkFlagsMutuallyExclusive("keys-from", "finish")
	c.MarkFlagsOneRequired("address", "finish")
	c.MarkFlagsMutuallyExclusive("address", "finish")
	return readingBackups(c, true, func(ctx context.Context, open opener, arguments []string) error {
		if node != "" {
			return finishRebuild(ctx, c, connection, node, arguments[0])
		}
		directory := arguments[1]
		if err := rebuild.CheckDirectory(directory); err != nil {
			return err
		}
		// A backup in a directory needs no settings.
		settings, err := offsite.ReadSettings(c.Flag("settings").Value.String())
		if err != nil && c.Flag("settings").Value.String() != "" {
			return err
		}
		b, err := open(arguments[0])
		if err != nil {
			return err
		}
		defer b.Close()
		parts, err := readParts(ctx, b, keysFrom)
		if err != nil {
			return err
		}
		parts.Offsite, parts.Location, parts.Drill = settings, arguments[0], drill
		lost, err := parts.Write(directory, addresses, time.Now())
		if err != nil {
			return err
		}
		flag := ""
		if len(lost) > 0 {
			flag = " --lost " + strings.Join(lost, ",")
		}
		_, err = fmt.Fprintf(c.OutOrStdout(), `%s is intact. %s%s%s has all of the cluster's secrets, unencrypted: delete it when you are done.
Make sure that the old masters never start again. This writes the new host's Ignition file:
  bash %s
When that host is up, this restores the cluster there, through SSH:
  bash %s
Or copy %s to the new host, and run there:
  sudo bash host/rebuild.sh%s
`, b.Name(), parts.Age(time.Now()), parts.Report(time.Now()), directory,
			filepath.Join(directory, "ignition.sh"), filepath.Join(directory, "restore.sh"), filepath.Join(directory, "host"), flag)
		return err
	})
}

func readParts(ctx context.Context, b *backupfile.Backup, keysFrom string) (_ *rebuild.Parts, err error) {
	master, options := b, b.Options()
	if options.At = (journal.Target{}); keysFrom != "" {
		if master, err = backupfile.Open(ctx, keysFrom, options); err != nil {
			return nil, err
		}
		defer master.Close()
	}
	found, parts, err := rebuild.ReadWith(ctx, b, master, options.Progress)
	if err == nil && len(found.Locked) > 0 {
		err = fmt.Errorf("%s is intact, but the backup lacks the encryption keys for %s: put its own static_kuberesources_*.tar.gz "+
			"beside the snapshot, or name a master's backup that has them with --keys-from", b.Name(), strings.Join(found.Locked, ", "))
	}
	return parts, err
}

func finishRebuild(ctx context.Context, c *cobra.Command, connection *command.Connection, node, directory string) error {
	connection.Prefer(filepath.Join(directory, "kubeconfig"))
	config, err := connection.Config()
	if err != nil {
		return err
	}
	if err := rebuild.Finish(ctx, config, directory, node, c.OutOrStdout()); err != nil {
		return err
	}
	_, err = fmt.Fprintf(c.OutOrStdout(), "Done: %s is Ready. Add the other control-plane hosts as usual; each joins etcd by itself.\n", node)
	return err
}
