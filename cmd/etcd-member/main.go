package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/version"
)

func main() {
	if filepath.Base(os.Args[0]) == etcdctl {
		fmt.Fprintln(os.Stderr, runEtcdctl())
		os.Exit(1)
	}
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, os.Interrupt)
	defer stop()
	if err := newRoot().ExecuteContext(ctx); err != nil {
		os.Exit(1)
	}
}

func newRoot() *cobra.Command {
	cobra.EnableCommandSorting = false
	root := &cobra.Command{
		Use: "etcd-member",
		Long: `Back up, restore and repair the etcd member on this control-plane host. It needs no API server.
Run it as root, from ` + hostFolder + `/bin. Do not run the pod-only commands yourself.`,
		SilenceUsage: true,
	}
	root.AddGroup(
		&cobra.Group{ID: "administrator", Title: "Administrator's Commands:"},
		&cobra.Group{ID: "pod", Title: "Pod-only Commands:"},
	)
	var examples []string
	for _, command := range []*cobra.Command{
		backupCommand(), listBackupsCommand(), restoreCommand(), quorumRestoreCommand(), undoCommand(), keysCommand(),
		disableCommand(), startNowCommand(), wakeCommand(), readdressCommand(),
	} {
		first, _, _ := strings.Cut(command.Example, "\n")
		command.GroupID, examples = "administrator", append(examples, first)
		root.AddCommand(command)
	}
	root.Example = strings.Join(examples, "\n")
	for _, command := range []*cobra.Command{
		startCommand(), compareCommand(), leaveCommand(), healthCommand(), metricsCommand(), tryCommand(), installCommand(),
		installBinaryCommand(), pruneCommand(), sendBackupsCommand(), sendChangesCommand(),
	} {
		command.GroupID, command.Long = "pod", command.Short+".\nA pod runs this command. Do not run it yourself."
		root.AddCommand(command)
	}
	root.AddCommand(version.NewCommand())
	return root
}

// codedError has a termination message that the operator can read.
type codedError interface {
	error
	TerminationMessage() string
}

// withReason lets a command leave the reason for its end where the kubelet reads it.
func withReason(command *cobra.Command) *cobra.Command {
	run := command.RunE
	path := command.Flags().String("termination-log", "/dev/termination-log", "file to write the termination message to")
	command.RunE = func(command *cobra.Command, arguments []string) error {
		err := run(command, arguments)
		if err != nil && *path != "" {
			// The message is also the last line of the log.
			message := err.Error()
			if coded, ok := errors.AsType[codedError](err); ok {
				message = coded.TerminationMessage()
			}
			err = errors.Join(err, os.WriteFile(*path, []byte(message), 0o600))
		}
		return err
	}
	return command
}

// require panics for a flag that does not exist.
func require(command *cobra.Command, flags ...string) {
	for _, name := range flags {
		if err := command.MarkFlagRequired(name); err != nil {
			panic(err)
		}
	}
}
