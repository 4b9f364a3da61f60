package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/backupcmd"
	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

const backupHelp = `

A backup is a directory that this operator or the stock one wrote, a snapshot file, or an s3:// address. It may be packed
with tar, zip, gzip, bzip2, zstd or xz, or encrypted with age. It is never changed, and no cluster is needed.`

// memoryTarget makes the garbage collector work harder on a large backup, where it would let the heap double. It is no limit.
const memoryTarget = 135 << 20

// opener opens a backup with the flags of a command. The caller closes it.
type opener func(location string) (*backupfile.Backup, error)

// readingBackups completes a command that reads backups. With moments, it gets --at and --revision.
func readingBackups(command *cobra.Command, moments bool, run func(ctx context.Context, open opener, arguments []string) error) *cobra.Command {
	command.Long += backupHelp
	var at journal.Target
	if moments {
		at.AddFlags(command.Flags())
	}
	return readingJournal(command, nil, func(ctx context.Context, options backupfile.Options, arguments []string) error {
		options.At = at
		return run(ctx, func(location string) (*backupfile.Backup, error) { return open(ctx, location, options) }, arguments)
	})
}

func open(ctx context.Context, location string, options backupfile.Options) (*backupfile.Backup, error) {
	b, err := backupfile.Open(ctx, location, options)
	if err == nil && b.Manifest != nil && b.Manifest.Doubt != "" {
		fmt.Fprintf(options.Progress, "WARNING: %s may be stale: %s.\n",
			b.Name(), keyspace.Printable(reason.Finding{Reason: reason.Reason(b.Manifest.Doubt)}.Message()))
	}
	return b, err
}

// readingJournal completes a command that may also read from the hosts of a cluster. A signal cancels it, so that no
// decrypted copy stays behind.
func readingJournal(c *cobra.Command, connection *command.Connection, run func(context.Context, backupfile.Options, []string) error) *cobra.Command {
	var options backupfile.Options
	options.AddFlags(c.Flags())
	c.RunE = func(c *cobra.Command, arguments []string) error {
		ctx, stop := signal.NotifyContext(c.Context(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
		defer stop()
		// Writing to a closed pipe then fails, and does not kill the process.
		signal.Ignore(syscall.SIGPIPE)
		c.SetOut(interruptible{ctx, c.OutOrStdout()})
		// A second signal kills a command that is blocked all the same. The first has removed its files.
		context.AfterFunc(ctx, stop)
		if os.Getenv("GOMEMLIMIT") == "" {
			defer debug.SetMemoryLimit(debug.SetMemoryLimit(memoryTarget))
		}
		if options.Progress = c.ErrOrStderr(); connection != nil {
			options.Hosts = &backupcmd.Shelf{Connection: connection, Log: options.Progress}
		}
		err := run(ctx, options, arguments)
		if err != nil && ctx.Err() != nil {
			return errors.New("interrupted; any output is incomplete")
		}
		return err
	}
	return c
}

// interruptible is a writer that a pager cannot block beyond a signal.
type interruptible struct {
	ctx context.Context
	to  io.Writer
}

func (w interruptible) Write(p []byte) (int, error) {
	written, own := make(chan error, 1), bytes.Clone(p)
	go func() {
		_, err := w.to.Write(own)
		written <- err
	}()
	select {
	case err := <-written:
		return len(p), err
	case <-w.ctx.Done():
		return 0, w.ctx.Err()
	}
}
