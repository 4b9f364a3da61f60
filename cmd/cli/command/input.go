package command

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"
)

// Input says which cluster a subcommand looks at: a gather, or else the running one.
type Input struct {
	Gather string
}

// AddFlags adds --from-dir and its synonym --must-gather.
func (in *Input) AddFlags(c *cobra.Command) {
	c.Flags().StringVar(&in.Gather, "from-dir", "", "must-gather, output of oc adm inspect, sosreport, etcd log, etcdctl output or object, as a directory or a file; - is standard input")
	c.Flags().StringVar(&in.Gather, "must-gather", "", "the same as --from-dir")
}

// Validate refuses an empty path. An unset shell variable must not turn a look at a gather into a look at the current cluster.
func (in *Input) Validate(c *cobra.Command) error {
	flags := c.Flags()
	if flags.Changed("from-dir") && flags.Changed("must-gather") {
		return errors.New("--from-dir and --must-gather mean the same: give only one")
	}
	for _, name := range []string{"from-dir", "must-gather"} {
		if flags.Changed(name) && in.Gather == "" {
			return fmt.Errorf("--%s is given and empty: name a path, or leave it out to look at the running cluster", name)
		}
	}
	return nil
}
