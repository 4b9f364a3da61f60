package main

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/pkg/host/start"
)

// compareCommand runs as a child of etcd, in its container: no sidecar could stop etcd.
func compareCommand() *cobra.Command {
	c := start.Config{Log: os.Stderr, Now: time.Now}
	var etcd int
	command := &cobra.Command{
		Use:    "compare ENDPOINT",
		Short:  "Stop etcd if its data differs from that of a majority of the voters",
		Hidden: true,
		Args:   cobra.ExactArgs(1),
		RunE: func(command *cobra.Command, endpoint []string) error {
			if start.CompareRunning(command.Context(), c, endpoint[0]) && os.Getppid() == etcd {
				return syscall.Kill(etcd, syscall.SIGTERM)
			}
			return nil
		},
	}
	command.Flags().StringVar(&c.DataDirectory, "data-dir", dataDirectory, "etcd's data directory")
	command.Flags().IntVar(&etcd, "pid", 0, "process ID of etcd, which must be the parent of this process")
	addTLS(command.Flags(), &c.TLS)
	require(command, "pid", "cert", "key", "cacert")
	return command
}

// compareLater starts that command. It lives no longer than the calling thread, which must be the one that becomes etcd.
func compareLater(c start.Config, endpoint string) error {
	child := exec.Command(running, "compare", endpoint, fmt.Sprint("--pid=", os.Getpid()),
		"--data-dir="+c.DataDirectory, "--cert="+c.TLS.Certificate, "--key="+c.TLS.Key, "--cacert="+c.TLS.Authorities)
	child.Args[0], child.Stderr = "etcd-member", os.Stderr
	child.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := child.Start(); err != nil {
		return fmt.Errorf("start the comparison with the other members: %w", err)
	}
	return nil
}

// withoutInitialCheck turns the feature gate off in etcd's command line, as the pod of every release spells it.
func withoutInitialCheck(etcd []string) (changed []string) {
	for _, argument := range etcd {
		changed = append(changed, strings.ReplaceAll(argument, "InitialCorruptCheck=true", "InitialCorruptCheck=false"))
	}
	return changed
}
