package preflight

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

// Observer reads a running cluster once.
type Observer func(context.Context, *rest.Config) (observe.Observation, error)

// NewCommand returns the plugin's subcommand `preflight`.
func NewCommand(connection *command.Connection) *cobra.Command {
	return newCommand(connection, nil, "through its API server")
}

// NewCommandInPod returns the subcommand `preflight` for a binary that can reach etcd as the operator does.
func NewCommandInPod(connection *command.Connection, inPod Observer) *cobra.Command {
	return newCommand(connection, inPod, "from a pod like the operator's")
}

func newCommand(connection *command.Connection, inPod Observer, how string) *cobra.Command {
	var input command.Input
	c := &cobra.Command{
		Use:   "preflight",
		Short: "Check whether this operator can take over from the stock operator",
		Long: `Prints one line for each blocker, passed check and planned change of a takeover, and then a verdict. It changes nothing. The
exit status is 0 only if there is no blocker.

It checks the running cluster ` + how + `. With --must-gather it checks those files instead.`,
		Args:    cobra.NoArgs,
		PreRunE: func(c *cobra.Command, _ []string) error { return input.Validate(c) },
		RunE: func(c *cobra.Command, _ []string) (err error) {
			var result explain.Preflight
			if input.Gather == "" && inPod != nil {
				result, err = inPod.fromCluster(c.Context(), connection)
			} else if gathered, err := gather(c.Context(), input.Gather, connection); err != nil {
				return err
			} else {
				result = explain.Inspect(gathered).Preflight()
			}
			if err != nil {
				return err
			}
			return printVerdict(c.OutOrStdout(), result)
		},
	}
	input.AddFlags(c)
	return c
}

// fipsFlag shows the mode of the node that the pod runs on, and with it that of the cluster.
const fipsFlag = "/proc/sys/crypto/fips_enabled"

func (o Observer) fromCluster(ctx context.Context, connection *command.Connection) (explain.Preflight, error) {
	load := rest.InClusterConfig
	if connection.Given != "" {
		load = connection.Config
	}
	config, err := load()
	if err != nil {
		return explain.Preflight{}, fmt.Errorf(
			"%w\nRun this in a copy of the operator's pod, made by `oc debug`, or give --must-gather", err)
	}
	// gRPC logs each failed connection to a member that is down. The report says that once.
	klog.SetSlogLogger(slog.New(slog.DiscardHandler))
	seen, err := o(ctx, config)
	if err != nil {
		return explain.Preflight{}, err
	}
	evidence := explain.EvidenceOf(&seen)
	if flag, err := os.ReadFile(fipsFlag); err == nil && connection.Given == "" && strings.TrimSpace(string(flag)) == "1" {
		evidence.FIPS = fipsFlag
	}
	return explain.NewPreflightWithEvidence(seen, evidence, nil), nil
}

// gather reads files, or else a running cluster from outside, where etcd's client certificate is not at hand.
func gather(ctx context.Context, path string, connection *command.Connection) (*mustgather.Gathered, error) {
	if path != "" {
		return mustgather.Read(path)
	}
	cluster, err := connection.Cluster()
	if err != nil {
		return nil, fmt.Errorf("%w\nWithout a cluster, --from-dir checks a must-gather", err)
	}
	return cluster.Gather(ctx)
}

// printVerdict prints the lines, and returns the verdict as an error if it is no.
func printVerdict(to io.Writer, p explain.Preflight) error {
	for _, part := range []struct {
		mark  string
		lines []string
	}{{"ok", p.Well}, {"change", p.Changes}, {"note", p.Notes}, {"STOP", p.Against}} {
		for _, line := range part.lines {
			if _, err := fmt.Fprintf(to, "%-6s  %s\n", part.mark, explain.Printable(line)); err != nil {
				return fmt.Errorf("write the findings: %w", err)
			}
		}
	}
	if n := len(p.Against); n == 1 {
		return errors.New("do not take over now: see the line that begins with STOP")
	} else if n > 0 {
		return fmt.Errorf("do not take over now: see the %d lines that begin with STOP", n)
	}
	_, err := fmt.Fprintf(to, "This operator can take over now. Members that restart: %d\n", p.Restarts)
	return err
}
