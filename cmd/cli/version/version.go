package version

import (
	"fmt"
	"runtime/debug"
	"strings"

	"github.com/spf13/cobra"
)

// version is set by the build (VERSION_VARIABLE in hack/go.mk). A plain `go build` sets nothing.
var version = "unknown"

// Get returns the version of the build, as the subcommand prints it.
func Get() string { return version }

// NewCommand returns the subcommand `version`. It prints the version of the
// build as one line on standard output, and fails only if that cannot be
// written.
func NewCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "version",
		Short: "Print the version of this binary",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			printed := version
			// `go install` sets no version, but records that of the commit.
			if info, ok := debug.ReadBuildInfo(); ok && printed == "unknown" && strings.HasPrefix(info.Main.Version, "v") {
				printed = info.Main.Version
			}
			if _, err := fmt.Fprintln(c.OutOrStdout(), printed); err != nil {
				return fmt.Errorf("print version: %w", err)
			}
			return nil
		},
	}
}
