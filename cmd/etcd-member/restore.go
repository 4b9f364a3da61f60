package main

import (
	"errors"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/pkg/host/restore"
	"github.com/openshift/cluster-etcd-operator/pkg/host/wake"
)

// hostFolder has what the host remembers, and its programs.
const hostFolder = resources + "/etcd-host"

func restoreCommand() *cobra.Command {
	return restoring(&cobra.Command{
		Use:   "restore FOLDER",
		Short: "Let etcd start again on this host with the newest backup in a folder",
		Long: `Let etcd start again on this host with the newest backup in a folder. The operator brings back the other members.
Everything is checked and restored beside the present data first. Only then etcd is stopped, and its data are kept.
It can be interrupted at any moment and called again.`,
		Args: cobra.ExactArgs(1),
	})
}

func quorumRestoreCommand() *cobra.Command {
	return restoring(&cobra.Command{
		Use:   "quorum-restore",
		Short: "Let etcd go on alone with the data of this host, after quorum was lost for good",
		Long: `Let etcd go on alone with the data of this host, after quorum was lost for good. The operator brings back the other members.
Run it on the host with the latest data. It works like a restore, and can be interrupted like one.`,
		Args: cobra.NoArgs,
	})
}

// restoring completes the command for a restore. Its argument is the folder with the backup.
func restoring(command *cobra.Command) *cobra.Command {
	c := restore.Config{End: wake.EndEtcd, Now: time.Now, Out: os.Stdout}
	command.RunE = func(command *cobra.Command, arguments []string) error {
		// A script may pass a variable that is not set. Without a folder, the data of this host would be restored.
		if slices.Contains(arguments, "") {
			return errors.New("nothing was changed: name the folder with the backup")
		}
		if err := findCertificate(&c.TLS); err != nil {
			return err
		}
		if c.Node == "" {
			c.Node = strings.TrimSuffix(strings.TrimPrefix(filepath.Base(c.TLS.Certificate), "etcd-peer-"), ".crt")
		}
		// It goes on if the connection to the host is lost, and nobody reads what it says.
		signal.Ignore(syscall.SIGHUP, syscall.SIGPIPE)
		for _, folder := range arguments {
			c.Backup = folder
		}
		return restore.Run(command.Context(), c)
	}
	flags := command.Flags()
	addTLS(flags, &c.TLS)
	flags.BoolVar(&c.DryRun, "dry-run", false, "check and restore everything, say what would be lost and how long it would take, and change nothing")
	flags.StringSliceVar(&c.Lost, "lost", nil, "a host that is switched off, and stays so until the restored cluster has all members")
	flags.StringVar(&c.Node, "name", "", "name of the member on this host; if empty, that in its certificate's file name")
	flags.StringVar(&c.Endpoint, "endpoint", local, "client URL of the member on this host")
	flags.StringVar(&c.DataDirectory, "data-dir", dataDirectory, "etcd's data directory")
	flags.StringVar(&c.HostFolder, "host-dir", hostFolder, "folder with what the host remembers")
	return command
}

func disableCommand() *cobra.Command {
	var data, host string
	command := &cobra.Command{
		Use:   "disable",
		Short: "End etcd on this host, and keep it from starting until it can join a restored cluster",
		Args:  cobra.NoArgs,
		RunE: func(command *cobra.Command, _ []string) error {
			return restore.Disable(command.Context(), data, host, wake.EndEtcd, os.Stdout)
		},
	}
	flags := command.Flags()
	flags.StringVar(&data, "data-dir", dataDirectory, "etcd's data directory")
	flags.StringVar(&host, "host-dir", hostFolder, "folder with what the host remembers")
	return command
}
