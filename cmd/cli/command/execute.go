package command

import (
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/pkg/explain"
)

// Exit statuses of the binary. They let scripts distinguish wrong usage from a failure.
const (
	StatusOK     = 0
	StatusFailed = 1
	StatusUsage  = 2
)

// Status is the error of a subcommand that has printed its result, and only wants to set the exit status.
type Status int

func (s Status) Error() string { return fmt.Sprintf("exit status %d", int(s)) }

// Execute runs root with args (without the program's name) and returns the exit
// status: StatusOK, StatusUsage when the command line itself is wrong (unknown
// or missing subcommand, unknown flag, wrong arguments), StatusFailed when the
// subcommand started and returned an error. An error is printed once, on
// stderr; only a usage error is followed by a pointer to the help.
func Execute(root *cobra.Command, args []string, stdout, stderr io.Writer) int {
	root.SetArgs(args)
	root.SetOut(stdout)
	root.SetErr(stderr)
	// cobra prints the whole help below each error, which hides the error.
	root.SilenceErrors = true
	root.SilenceUsage = true
	// An error before a subcommand started comes from cobra, so it is about usage.
	started := false
	noteStart(root, &started)
	if !root.Runnable() {
		// Without this a container that lost its arguments would print the
		// help and exit 0, and look as if it had done its work.
		root.Run = func(*cobra.Command, []string) {}
		root.PreRunE = func(*cobra.Command, []string) error {
			return errors.New("a subcommand is required")
		}
	}

	ran, err := root.ExecuteC()
	if err == nil {
		return StatusOK
	}
	if status, ok := errors.AsType[Status](err); ok {
		return int(status)
	}
	// Messages carry paths, flags, and what servers answered.
	fmt.Fprintf(stderr, "error: %s\n", explain.PrintableLines(err.Error()))
	if started {
		return StatusFailed
	}
	fmt.Fprintf(stderr, "See '%s --help'.\n", ran.CommandPath())
	return StatusUsage
}

// noteStart has c and every command below it set started when it runs.
func noteStart(c *cobra.Command, started *bool) {
	if run := c.RunE; run != nil {
		c.RunE = func(c *cobra.Command, args []string) error {
			*started = true
			return run(c, args)
		}
	}
	for _, sub := range c.Commands() {
		noteStart(sub, started)
	}
}
