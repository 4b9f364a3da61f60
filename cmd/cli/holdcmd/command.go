package holdcmd

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/hold"
)

// NewHold returns `hold`.
func NewHold(connection *command.Connection) *cobra.Command {
	var (
		until, outside string
		duration       time.Duration
		wanted         hold.Hold
	)
	c := &cobra.Command{
		Use:   "hold [NODE]",
		Short: "Hold back rollouts, defragmentation and planned rotation",
		Long: `Hold back rollouts, defragmentation, planned rotation and leader moves, on all nodes or on one. An install that has
begun finishes. Replacements, repairs and the renewal of certificates that are about to expire go on.

A new end keeps the weekly window, and a new window keeps the end.`,
		Example: `  oc etcd hold --for 4h
  oc etcd hold master-1 --until 2030-01-31T18:00+01:00
  oc etcd hold --outside "Sat,Sun 22:00-04:00 Europe/Berlin"`,
		Args: nodeArgument,
		PreRunE: func(c *cobra.Command, _ []string) (err error) {
			if c.Flags().Changed("outside") {
				if wanted.Window, err = hold.ParseWindow(outside); err != nil {
					return fmt.Errorf("--outside: %w", err)
				}
			}
			switch {
			case c.Flags().Changed("for"):
				wanted.Until = time.Now().Add(duration).Truncate(time.Second)
			case c.Flags().Changed("until"):
				if wanted.Until, err = hold.ParseTime(until); err != nil {
					return fmt.Errorf("--until: %w", err)
				}
			default:
				return nil
			}
			if !wanted.Until.After(time.Now()) {
				return errors.New("the hold would end in the past; to end a hold, run `oc etcd resume`")
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			t, err := read(c.Context(), connection, args)
			if err != nil {
				return err
			}
			return t.hold(c, wanted)
		},
	}
	c.Flags().DurationVar(&duration, "for", 0, "how long the hold lasts, such as 90m or 48h")
	c.Flags().StringVar(&until, "until", "", "when the hold ends, as an RFC 3339 time with an offset")
	c.Flags().StringVar(&outside, "outside", "", `hold outside this weekly window: "DAYS HH:MM-HH:MM [ZONE]"; the default zone is UTC`)
	c.MarkFlagsOneRequired("for", "until", "outside")
	c.MarkFlagsMutuallyExclusive("for", "until")
	return c
}

// NewResume returns `resume`.
func NewResume(connection *command.Connection) *cobra.Command {
	return &cobra.Command{
		Use:   "resume [NODE]",
		Short: "Remove the hold on the etcd resource, or on a node",
		Long:  "Remove the hold on the etcd resource, or on a node, together with its weekly window.",
		Args:  nodeArgument,
		RunE: func(c *cobra.Command, args []string) error {
			t, err := read(c.Context(), connection, args)
			if err != nil {
				return err
			}
			return t.resume(c)
		},
	}
}
