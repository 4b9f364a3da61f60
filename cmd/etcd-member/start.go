package main

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/install"
	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
	"github.com/openshift/cluster-etcd-operator/pkg/host/try"
)

func startCommand() *cobra.Command {
	c := start.Config{Log: os.Stderr, Now: time.Now, Grace: 30 * time.Second}
	command := withReason(&cobra.Command{
		Use:   "start [flags] -- etcd [etcd's flags]",
		Short: "Check the member's data, and start etcd on it or join the cluster",
		Args:  cobra.MinimumNArgs(1),
		RunE: func(command *cobra.Command, etcd []string) error {
			program, err := exec.LookPath(etcd[0])
			if err != nil {
				return fmt.Errorf("find etcd: %w", err)
			}
			var checks start.Checks
			c.Prepare = func(decided start.Checks) { checks = decided }
			c.CatchUp = func(ctx context.Context, environment map[string]string) error {
				return try.CatchUp(ctx, etcd, environment, c.Log)
			}
			c.Start = func(environment map[string]string) error {
				// Priority belongs to a thread, and the one that calls becomes etcd.
				runtime.LockOSThread()
				if checks.SkipInitial {
					etcd = withoutInitialCheck(etcd)
				}
				if checks.CompareLater {
					if err := compareLater(c, environment["ETCD_ADVERTISE_CLIENT_URLS"]); err != nil {
						fmt.Fprintln(c.Log, err)
					}
				}
				if err := start.RaisePriority(); err != nil {
					fmt.Fprintln(c.Log, err)
				}
				// This record and that of OnHold tell the command of container etcd that this build needs no fallback (rule
				// R13.11). etcd starts without them too.
				if err := install.NoteStarted(command.Context(), c.HostFolder, running); err != nil {
					slog.Warn("cannot record that this build has started etcd", "error", err)
				}
				return become(program, etcd, environment)
			}
			c.OnHold = func() {
				if err := install.NoteHeld(c.HostFolder); err != nil {
					slog.Warn("the next start may use the previous build", "error", err)
				}
			}
			err = start.Run(command.Context(), c)
			if command.Context().Err() != nil {
				c.OnHold()
			}
			return err
		},
	})
	flags := command.Flags()
	flags.StringVar(&c.Name, "name", "", "name of the Node, and of its member")
	flags.StringSliceVar(&c.Addresses, "address", nil, "IP addresses of the Node; if empty, the one of the last start")
	flags.StringVar(&c.Family, "family", "", "IPv4 or IPv6: the family of the member's address; if empty, that of the first")
	flags.StringVar(&c.DataDirectory, "data-dir", dataDirectory, "etcd's data directory")
	flags.StringVar(&c.HostFolder, "host-dir", "", "directory for the host's state; must not be on the etcd data disk")
	addTLS(flags, &c.TLS)
	flags.StringVar(&c.Logs, "logs", "", "has no effect: damage is found by checking the data")
	flags.StringVar(&c.Probes, "probes", "127.0.0.1:9977", "address on which to answer the pod's probes until etcd starts")
	flags.StringSliceVar(&c.Listen, "listen", []string{":2379", ":2380"}, "addresses that must be free before etcd starts")
	require(command, "name", "host-dir", "cert", "key", "cacert")
	return command
}

// addTLS adds the flags for a certificate that a member has.
func addTLS(flags *pflag.FlagSet, files *etcdclient.TLSFiles) {
	flags.StringVar(&files.Certificate, "cert", "", "file with the TLS certificate of this member")
	flags.StringVar(&files.Key, "key", "", "file with the TLS private key that belongs to --cert")
	flags.StringVar(&files.Authorities, "cacert", "", "file with the CA bundle for verifying the other side's certificate")
}

// become puts a program in the place of this one. It returns only if that fails.
func become(program string, arguments []string, environment map[string]string) error {
	for name, value := range environment {
		if err := os.Setenv(name, value); err != nil {
			return fmt.Errorf("set %s: %w", name, err)
		}
	}
	return fmt.Errorf("start %s: %w", program, syscall.Exec(program, arguments, os.Environ()))
}
