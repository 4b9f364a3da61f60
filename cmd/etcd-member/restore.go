package main

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"golang.org/x/term"

	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wake"
)

// hostFolder has what the host remembers, and its programs.
const hostFolder = resources + "/etcd-host"

var errNoBackup = errors.New("nothing was changed: specify the backup directory")

func restoreCommand() *cobra.Command {
	c := &restore.Config{OneMember: os.Getenv("ETCD_ETCDCTL_RESTORE") != ""}
	return takingBackup(restoring(c, &cobra.Command{
		Use:   "restore [BACKUP]",
		Short: "Restore etcd on this host from a backup",
		Long: `Restore etcd on this host from a backup. The operator re-adds the other members.
The backup is first checked and restored beside the current data. Only then is etcd stopped; its old data is kept.
It can be interrupted at any time and run again.
With --at latest and no BACKUP, it takes the newest of this host's data, its journal and the bucket.`,
		Example: `  etcd-member restore --dry-run /var/backup/etcd
  etcd-member restore --lost master-1,master-2 /var/backup/etcd
  etcd-member restore --dry-run --at latest
  etcd-member restore --at 2026-03-01T14:03:07Z
  etcd-member restore --identity key.txt s3://etcd-backups`,
	}), c)
}

func quorumRestoreCommand() *cobra.Command {
	c := &restore.Config{}
	command := restoring(c, &cobra.Command{
		Use:   "quorum-restore",
		Short: "Recover from permanent quorum loss with the data on this host",
		Long: `Recover from permanent quorum loss with the data on this host. The operator re-adds the other members.
Run it on the host with the latest data. It works like a restore, and can be interrupted like one.`,
		Example: `  etcd-member quorum-restore --dry-run --lost master-1,master-2
  etcd-member quorum-restore --lost master-1,master-2`,
		Args: cobra.NoArgs,
	})
	command.Flags().StringVar(&c.Fetch.Settings, "settings", offsiteSettings, "directory with the keys of the etcd-offsite Secret, to look for later data in the bucket")
	return command
}

func undoCommand() *cobra.Command {
	return restoring(&restore.Config{Undo: true}, &cobra.Command{
		Use:   "undo-restore [DIRECTORY]",
		Short: "Roll back to the data that this host had before the last restore",
		Long: `Roll back to the data that this host had before the last restore. The operator re-adds the other members.
DIRECTORY is a before-restore-* or member-removed-archive-* directory in /var/lib/etcd, to go back further.
It works like a restore: the current data is kept, so running it twice undoes the undo.`,
		Example: `  etcd-member undo-restore --dry-run
  etcd-member undo-restore /var/lib/etcd/before-restore-2026-03-01_120000`,
		Args: cobra.MaximumNArgs(1),
	})
}

// restoring completes the command for a restore. Its argument names the backup.
func restoring(c *restore.Config, command *cobra.Command) *cobra.Command {
	c.End, c.Now, c.Out = wake.EndEtcd, time.Now, os.Stdout
	c.Fetch.Settings = offsiteSettings
	addConsent(command, c)
	command.RunE = func(command *cobra.Command, arguments []string) error {
		// A script may pass a variable that is not set. Without it, the data of this host would be restored.
		if slices.Contains(arguments, "") {
			return errNoBackup
		}
		if err := findCertificate(&c.TLS); err != nil {
			return err
		}
		c.Node = cmp.Or(c.Node, nodeOf(c.TLS))
		// It goes on if the connection to the host is lost, and nobody reads what it says.
		signal.Ignore(syscall.SIGHUP, syscall.SIGPIPE)
		for _, folder := range arguments {
			c.Backup = folder
		}
		c.Flags = map[string]string{}
		command.Flags().Visit(func(f *pflag.Flag) {
			c.Flags[f.Name] = f.Value.String()
			if list, ok := f.Value.(pflag.SliceValue); ok {
				c.Flags[f.Name] = strings.Join(list.GetSlice(), ",")
			}
		})
		return restore.Run(command.Context(), *c)
	}
	flags := command.Flags()
	addTLS(flags, &c.TLS)
	flags.BoolVar(&c.DryRun, "dry-run", false, "run all checks and a test restore, and show what would be lost and how long it would take; change nothing")
	flags.StringSliceVar(&c.Lost, "lost", nil, "name or address of a host that is switched off, and stays off until the restore has finished")
	flags.StringVar(&c.Node, "name", "", "name of the member on this host; by default, taken from the file name of its certificate")
	flags.StringVar(&c.Endpoint, "endpoint", local, "client URL of the member on this host")
	flags.StringVar(&c.DataDirectory, "data-dir", dataDirectory, "etcd's data directory")
	flags.StringVar(&c.HostFolder, "host-dir", hostFolder, "directory for the host's state")
	return command
}

// addConsent adds the flags that answer a command's question and override its refusals.
func addConsent(command *cobra.Command, c *restore.Config) {
	flags := command.Flags()
	yes := flags.Bool("yes", false, "do not ask for confirmation; without a terminal, nothing is asked anyway")
	flags.StringSliceVar(&c.Override, "override", nil, "go on despite the refusal with this `NAME`, which the refusal prints")
	flags.BoolVar(&c.Force, "force", false, "override all refusals that offer --override, except RestoreFindsStranger")
	command.PreRun = func(*cobra.Command, []string) {
		if !*yes && term.IsTerminal(int(os.Stdin.Fd())) && term.IsTerminal(int(os.Stdout.Fd())) {
			c.Confirm = func(ctx context.Context) error { return confirm(ctx, os.Stdin, os.Stdout) }
		}
	}
}

// confirm returns nil if the administrator answers yes.
func confirm(ctx context.Context, in io.Reader, out io.Writer) error {
	fmt.Fprint(out, "Continue? Type yes: ")
	answer := make(chan string, 1)
	go func() {
		line, _ := bufio.NewReader(in).ReadString('\n')
		answer <- strings.ToLower(strings.TrimSpace(line))
	}()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case word := <-answer:
		if word != "yes" && word != "y" {
			return errors.New("the restore was not confirmed")
		}
		return nil
	}
}

func keysCommand() *cobra.Command {
	c := restore.Config{DataDirectory: dataDirectory, HostFolder: hostFolder, Endpoint: local, Out: os.Stdout}
	var replace bool
	command := takingBackup(&cobra.Command{
		Use:   "restore-encryption-keys BACKUP",
		Short: "Add the encryption keys of a backup to this host's API server, and restart it",
		Long: `Add the encryption keys of a backup to this host's API server, and restart that API server.
It keeps writing with its present key, so the current data stays readable. Run it on each control-plane host, one at a
time, when a restore asks for it.`,
		Example: "  etcd-member restore-encryption-keys /var/backup/etcd",
		RunE: func(command *cobra.Command, arguments []string) error {
			// As for a restore, a lost SSH connection does not stop it.
			signal.Ignore(syscall.SIGHUP, syscall.SIGPIPE)
			for _, location := range arguments {
				c.Backup = location
			}
			// Without a certificate, the host's files tell its cluster.
			_ = findCertificate(&c.TLS)
			if replace {
				return c.ReplaceKeys(command.Context(), resources, wake.EndAPIServer)
			}
			return c.AddKeys(command.Context(), resources, wake.EndAPIServer)
		},
	}, &c)
	addConsent(command, &c)
	command.Flags().BoolVar(&replace, "replace", false, "use only the backup's keys; the current data may be unreadable until you restore")
	return command
}

func startNowCommand() *cobra.Command {
	var lost []string
	command := onHost(&cobra.Command{
		Use:   "start-now",
		Short: "Stop waiting for hosts that do not answer, and start etcd on its data",
		Long: `Stop waiting for hosts that do not answer, and start etcd on its data.
Run it only if no backup was restored on those hosts: otherwise you risk a split brain.
It refuses if a host has reported a restore.`,
		Example: "  etcd-member start-now",
	}, func(ctx context.Context, data, host string) error {
		err := start.StartWithout(ctx, data, host, lost)
		if err == nil {
			fmt.Println("etcd no longer waits for hosts that do not answer. Run this on each host that waits.")
		}
		return err
	})
	command.Flags().StringSliceVar(&lost, "lost", nil, "address of a host that has reported a restore and is gone for good; gives up that restored cluster")
	return command
}

func disableCommand() *cobra.Command {
	return onHost(&cobra.Command{
		Use:   "disable",
		Short: "Stop etcd on this host, and keep it from starting until it can join a restored cluster",
		Long: `Stop etcd on this host, and keep it from starting until it can join a restored cluster. Its data is kept.
It abandons a restore on this host if etcd has not started on it yet.
Without quorum, run it on each other host that is up before you restore. To undo it if no restore follows:
  rm ` + hostFolder + "/" + start.DisabledFile,
		Example: "  etcd-member disable",
	}, func(ctx context.Context, data, host string) error {
		return restore.Disable(ctx, data, host, wake.EndEtcd, os.Stdout)
	})
}

// onHost completes a command that needs only the data directory and the host's files.
func onHost(command *cobra.Command, run func(ctx context.Context, data, host string) error) *cobra.Command {
	var data, host string
	command.Args = cobra.NoArgs
	command.RunE = func(command *cobra.Command, _ []string) error { return run(command.Context(), data, host) }
	flags := command.Flags()
	flags.StringVar(&data, "data-dir", dataDirectory, "etcd's data directory")
	flags.StringVar(&host, "host-dir", hostFolder, "directory for the host's state")
	return command
}
