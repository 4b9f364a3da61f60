package replacecmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	utilnet "k8s.io/apimachinery/pkg/util/net"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/replacement"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/livegather"
)

const (
	// The cluster is read after each change, but not more often than settleTime, and at least every pollInterval.
	settleTime   = time.Second
	pollInterval = 5 * time.Second
	// outageTimeout is how long the API server may be away. Its rollouts are part of a replacement.
	outageTimeout = 15 * time.Minute
)

// New returns `replace`.
func New(connection *command.Connection) *cobra.Command {
	var dryRun bool
	c := &cobra.Command{
		Use:   "replace NODE",
		Short: "Replace the Machine of a control-plane node, and follow it to the end",
		Long: `Checks that the operator can replace the node safely, creates a copy of its Machine unless a ControlPlaneMachineSet
will or a spare fits, deletes the old Machine, and prints each step until the new member votes and the old Machine is
gone. If the host has died, run it at once.

NODE is the name of the node or of its Machine. You can interrupt the command at any time: run it again to continue.`,
		Example: "  oc etcd replace master-0 --dry-run\n  oc etcd replace master-0",
		Args:    cobra.ExactArgs(1),
		PreRunE: func(_ *cobra.Command, args []string) error {
			// An unset shell variable must not select a Machine without a node.
			if args[0] == "" {
				return errors.New("NODE must not be empty")
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			cluster, err := connection.Cluster()
			if err != nil {
				return err
			}
			ctx, stop := signal.NotifyContext(c.Context(), os.Interrupt, syscall.SIGTERM)
			defer stop()
			r := run{cluster: cluster, name: args[0], out: c.OutOrStdout(), dryRun: dryRun}
			if err = r.replace(ctx); err != nil && ctx.Err() != nil {
				return errors.New("interrupted; etcd is not harmed, and the same command continues the replacement")
			}
			return err
		},
	}
	c.Flags().BoolVar(&dryRun, "dry-run", false, "check everything, print the plan and change nothing")
	return c
}

// run is one run of the command.
type run struct {
	cluster *livegather.Cluster
	out     io.Writer
	dryRun  bool
	// name is the argument. Once it is resolved, old is the Machine that it means; empty if that was gone.
	name, old string
	resolved  bool
	// fresh is the Machine that was last chosen to take over.
	fresh facts.MachineName
	// planned: the plan was printed.
	planned bool
	// created: this run has created a Machine. deleted: it has seen the old one deleting, so that a later Machine of
	// that name is another one.
	created, deleted bool
	// shown are the lines of the last reading, which are not printed again.
	shown []string
}

// replace takes steps until the replacement is done, or needs an administrator.
func (r *run) replace(ctx context.Context) error {
	var changes <-chan struct{}
	for lastRead, reached := time.Now(), false; ; {
		now, err := r.read(ctx)
		// A reading that was cancelled would show every member as down.
		if ctx.Err() != nil {
			return ctx.Err()
		}
		over := false
		if err == nil {
			lastRead, reached = time.Now(), true
			over, err = r.step(ctx, now)
		}
		switch {
		case over || r.dryRun || ctx.Err() != nil && err != nil || !reached && !outage(err):
			return err
		case err != nil && time.Since(lastRead) > outageTimeout:
			return fmt.Errorf("%w\nRun the same command again to continue", err)
		case err != nil:
			r.show(append(r.shown, howToStop, "Retrying: "+firstLine(err))...)
		}
		if changes == nil {
			changes = r.cluster.Changes(ctx)
		}
		time.Sleep(settleTime)
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-changes:
		case <-time.After(pollInterval):
		}
	}
}

// step acts on one reading. Unless the run is over, an error is worth a retry.
func (r *run) step(ctx context.Context, now *reading) (over bool, err error) {
	pending, blocked := now.Action == replacement.Pending, now.Action == replacement.Blocked
	if now.Action == replacement.Refuse || r.dryRun && (pending || blocked) || blocked && !r.planned && !now.Begun {
		return true, now.refusal()
	}
	if !r.planned && !pending {
		if err := r.printPlan(ctx, now); err != nil || r.dryRun {
			return r.dryRun || permanent(err), err
		}
	}
	r.show(now.progress()...)
	switch now.Action {
	case replacement.Done:
		r.print(fmt.Sprintf("Done: %s is gone, and etcd has %d healthy voters", r.name, now.view.HealthyVoters))
		return true, nil
	case replacement.Create, replacement.Delete:
		err = r.write(ctx, now, now.Action, false)
	}
	return permanent(err), err
}

func (r *run) printPlan(ctx context.Context, now *reading) error {
	// The API server checks rights and admission, so that the run does not stop halfway.
	for _, action := range now.writes() {
		if err := r.write(ctx, now, action, true); err != nil {
			return err
		}
	}
	for _, line := range now.plan(r.name) {
		fmt.Fprintln(r.out, explain.Printable(line))
	}
	if r.dryRun {
		fmt.Fprintln(r.out, "This was a dry run: nothing was changed.")
	}
	r.planned, r.shown = true, append(r.shown, now.Notes...)
	return nil
}

// outage reports whether a request failed as it does just after a host has died, and not for a wrong kubeconfig.
func outage(err error) bool {
	if status := apierrors.APIStatus(nil); errors.As(err, &status) {
		return status.Status().Code >= http.StatusInternalServerError || apierrors.IsTooManyRequests(err)
	}
	causes := []error{io.EOF, io.ErrUnexpectedEOF, syscall.ECONNRESET, syscall.EHOSTUNREACH}
	return utilnet.IsTimeout(err) || utilnet.IsHTTP2ConnectionLost(err) ||
		slices.ContainsFunc(causes, func(cause error) bool { return errors.Is(err, cause) })
}

// permanent reports whether a write would fail again.
func permanent(err error) bool {
	return errors.Is(err, errVanished) || apierrors.IsForbidden(err) || apierrors.IsInvalid(err) || apierrors.IsBadRequest(err)
}

// show prints the lines that are new since the last call.
func (r *run) show(lines ...string) {
	for _, line := range lines {
		if !slices.Contains(r.shown, line) {
			r.print(line)
		}
	}
	r.shown = lines
}

func (r *run) print(line string) {
	fmt.Fprintln(r.out, time.Now().Format(time.TimeOnly), explain.Printable(line))
}

func firstLine(err error) string {
	line, _, _ := strings.Cut(err.Error(), "\n")
	return line
}
