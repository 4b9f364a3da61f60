package main

import (
	"cmp"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
	"github.com/openshift/cluster-etcd-operator/pkg/host/try"
)

func tryCommand() *cobra.Command {
	c := try.Config{Patience: time.Minute, Log: os.Stderr}
	var manifest, installed string
	command := withReason(&cobra.Command{
		Use:   "try -- etcd [etcd's flags]",
		Short: "Smoke-test etcd with these flags, as a temporary single-member cluster",
		Args:  cobra.MinimumNArgs(1),
		RunE: func(command *cobra.Command, etcd []string) error {
			c.Command = etcd
			if manifest == "" {
				return try.Run(command.Context(), c)
			}
			if installed != "" && isThisBuild(installed) {
				slog.Info("the host has this build already")
				return nil
			}
			return try.Build(command.Context(), c, running, manifest, func(arguments []string) error {
				return accepts(command.Root(), arguments)
			})
		},
	})
	flags := command.Flags()
	flags.StringVar(&c.Runs.Oldest, "members-run", "", "oldest version of etcd that a member runs")
	flags.StringVar(&c.Runs.Behind, "member-behind", "", "name of an unreachable member that may run an older one")
	flags.StringVar(&manifest, "manifest", "", "manifest of etcd's pod; also test that this binary can run its containers")
	flags.StringVar(&installed, "installed", "", "the host's etcd-member; with --manifest, test nothing if it is this build")
	return command
}

func isThisBuild(path string) bool {
	own, unread := install.Checksum(running)
	other, err := install.Checksum(path)
	return unread == nil && err == nil && own == other
}

// accepts returns why a command line would be refused, without running it.
func accepts(root *cobra.Command, arguments []string) error {
	command, rest, err := root.Find(arguments)
	if err != nil {
		return err
	}
	if !command.Runnable() {
		return fmt.Errorf("%q names no command", strings.Join(arguments, " "))
	}
	if err := command.ParseFlags(rest); err != nil {
		return err
	}
	return cmp.Or(command.ValidateArgs(command.Flags().Args()), command.ValidateRequiredFlags(), command.ValidateFlagGroups())
}
