package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"

	"github.com/spf13/cobra"
)

func main() {
	if filepath.Base(os.Args[0]) == etcdctl {
		fmt.Fprintln(os.Stderr, runEtcdctl())
		os.Exit(1)
	}
	root := &cobra.Command{Use: "etcd-member", Short: "Runs an etcd member on its host", SilenceUsage: true}
	root.AddCommand(startCommand(), healthCommand(), metricsCommand(), leaveCommand(), tryCommand(), installCommand(), pruneCommand(), backupCommand(),
		installBinaryCommand(), wakeCommand(), restoreCommand(), quorumRestoreCommand(), undoCommand(),
		keysCommand(), listBackupsCommand(), disableCommand(), startNowCommand(), readdressCommand(), compareCommand())
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM, os.Interrupt)
	defer stop()
	if err := root.ExecuteContext(ctx); err != nil {
		os.Exit(1)
	}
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
