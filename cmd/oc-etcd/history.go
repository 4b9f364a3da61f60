package main

import (
	"context"
	"errors"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/objects"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
)

func historyCommand(connection *command.Connection) *cobra.Command {
	var from string
	var h objects.History
	c := &cobra.Command{
		Use:   "history [--namespace NAME] TYPE/NAME",
		Short: "List the changes of an object, from the journal",
		Long: `List the changes of an object, from the journal of the running cluster or of --from.
A change was made in the second that is shown, or in the one before it, unless the line says otherwise.
MANAGER is the program that wrote it; only the audit log has the user. To get a version back, give its revision to
oc etcd recover --revision.`,
		Example: `  oc etcd history --namespace shop deployment/web --diff
  oc etcd history --since '1h ago' namespace/shop
  oc etcd history --from s3://etcd-backups --settings offsite --identity key.txt -n shop secret/login`,
		Args: func(c *cobra.Command, arguments []string) (err error) {
			if h.Targets, err = objects.ParseTargets(arguments); err == nil && (len(h.Targets) != 1 || h.Targets[0].Name == "") {
				err = errors.New("name one object, as TYPE/NAME; `oc etcd deleted --all` has the names of those that are gone")
			}
			return errors.Join(err, checkFrom(c, from))
		},
	}
	flags := c.Flags()
	flags.StringVar(&from, "from", "", fromHelp)
	flags.StringVarP(&h.Namespace, "namespace", "n", "", "the namespace; leave it out for a cluster-scoped type")
	flags.BoolVar(&h.Diff, "diff", false, "show what each change did")
	flags.BoolVar(&h.Secrets, "secrets", false, "with --diff, show confidential values, such as those of a Secret")
	timeFlag(flags, &h.Since, "since", sinceHelp)
	return readingJournal(c, connection, func(ctx context.Context, options backupfile.Options, _ []string) error {
		h.Out = c.OutOrStdout()
		return withJournal(ctx, c, from, options, func(j objects.Journal) error { return h.Print(ctx, j) })
	})
}

const (
	fromHelp  = "directory or s3:// address with backups and their journal (default: the running cluster)"
	sinceHelp = "begin at this `TIME`, such as '1h ago', which has less to read (default: the whole journal)"
)

func timeFlag(flags *pflag.FlagSet, to *time.Time, name, usage string) {
	flags.Func(name, usage, func(text string) (err error) {
		*to, err = journal.ParseTime(text, time.Now())
		return err
	})
}

// checkFrom refuses an unset shell variable, which would mean the current cluster.
func checkFrom(c *cobra.Command, from string) error {
	if c.Flags().Changed("from") && from == "" {
		return errors.New("--from is empty: name a backup, or leave it out to read the journal of the running cluster")
	}
	return nil
}

// sourceFlags choose the cluster or the files. Those whose values are credentials are not among them.
var sourceFlags = []string{"from", "settings", "identity", "skip-signature", "encryption-config", "kubeconfig", "context", "cluster", "user", "server", "as"}

// withJournal opens a journal for the time of a call.
func withJournal(ctx context.Context, c *cobra.Command, from string, options backupfile.Options, use func(objects.Journal) error) error {
	past, err := backupfile.OpenPast(ctx, from, options)
	if err != nil {
		return err
	}
	defer past.Close()
	j := objects.Journal{Past: past, Log: options.Progress}
	for _, name := range sourceFlags {
		if c.Flags().Changed(name) {
			j.Flags += " --" + name + "=" + reason.ShellWord(c.Flags().Lookup(name).Value.String())
		}
	}
	return use(j)
}
