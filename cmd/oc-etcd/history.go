package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/journal"
	"github.com/openshift/cluster-etcd-operator/internal/keyspace"
	"github.com/openshift/cluster-etcd-operator/internal/objects"
)

func historyCommand(connection *command.Connection) *cobra.Command {
	var from string
	var h objects.History
	c := &cobra.Command{
		Use:   "history [--namespace NAME] TYPE/NAME",
		Short: "List the changes of an object in the last day, from the journal",
		Long: `List the changes of an object in the last day, from the journal of the running cluster or of --from.
A change was made in the second that is shown, or in the one before it, unless the line says otherwise.
MANAGER is the program that wrote it; only the audit log has the user. To get a version back, give its revision to
oc etcd recover --revision.`,
		Example: `  oc etcd history --namespace shop deployment/web --diff
  oc etcd history --since '1h ago' namespace/shop
  oc etcd history --from s3://etcd-backups --settings offsite --identity key.txt -n shop secret/login`,
		Args: func(c *cobra.Command, arguments []string) (err error) {
			if h.Targets, err = objects.ParseTargets(arguments); err == nil && (len(h.Targets) != 1 || h.Targets[0].Name == "") {
				err = errors.New("name one object, as TYPE/NAME")
			}
			return errors.Join(err, checkFrom(c, from))
		},
	}
	flags := c.Flags()
	flags.StringVar(&from, "from", "", "directory or s3:// address with backups and their journal (default: the running cluster)")
	flags.StringVarP(&h.Namespace, "namespace", "n", "", "the namespace; leave it out for a cluster-scoped type")
	flags.BoolVar(&h.Diff, "diff", false, "show what each change did")
	flags.BoolVar(&h.Secrets, "secrets", false, "with --diff, show the values of a Secret")
	flags.Func("since", "begin at this `TIME`, such as '1h ago', which has less to fetch", func(text string) (err error) {
		h.Since, err = journal.ParseTime(text, time.Now())
		return err
	})
	return readingJournal(c, connection, func(ctx context.Context, options backupfile.Options, _ []string) error {
		past, err := backupfile.OpenPast(ctx, from, options)
		if err != nil {
			return err
		}
		defer past.Close()
		runs, err := past.Runs(ctx, h.Since)
		h.Out = c.OutOrStdout()
		for i, run := range runs {
			if i > 0 && err == nil {
				err = h.Gap(runs[i-1].To, run.From)
			}
			if err == nil {
				err = withRun(past, run, options.Progress, func(source objects.Source) error { return h.Add(ctx, source, run.From) })
			}
		}
		switch {
		case err != nil:
			return err
		case h.Printed == 0:
			return fmt.Errorf("there was no %s from %s to %s: check its type, name and --namespace", describe(h.Request),
				runs[0].From.Format(time.RFC3339), runs[len(runs)-1].To.Format(time.RFC3339))
		case h.Unreadable > 0:
			return fmt.Errorf("%d versions cannot be read", h.Unreadable)
		}
		return nil
	})
}

// checkFrom refuses an unset shell variable, which would mean the current cluster.
func checkFrom(c *cobra.Command, from string) error {
	if c.Flags().Changed("from") && from == "" {
		return errors.New("--from is empty: name a backup, or leave it out to read the journal of the running cluster")
	}
	return nil
}

func withRun(past *backupfile.Past, run backupfile.Run, log io.Writer, use func(objects.Source) error) (err error) {
	var keys []backupfile.Key
	source := objects.Source{Log: log, LaterKeys: func() []backupfile.Key { return keys }}
	source.Read = func(ctx context.Context, visit keyspace.Visitor) (_ keyspace.Contents, err error) {
		keys, err = past.Walk(ctx, run, visit)
		return keyspace.Contents{}, err
	}
	if source.Scratch, err = past.Scratch(); err != nil {
		return err
	}
	return use(source)
}

func describe(r objects.Request) string {
	var names []string
	for _, t := range r.Targets {
		if t.Name != "" {
			names = append(names, t.Type+"/"+t.Name)
		}
	}
	if r.Namespace == "" {
		return strings.Join(names, ", ")
	}
	return strings.TrimPrefix(fmt.Sprintf("%s in namespace %q", strings.Join(names, ", "), r.Namespace), " in ")
}

func openBeforeDeletion(ctx context.Context, location string, options backupfile.Options, request objects.Request) (b *backupfile.Backup, err error) {
	past, err := backupfile.OpenPast(ctx, location, options)
	if err != nil {
		return nil, err
	}
	var at journal.Target
	err = past.Retry(ctx, func() (err error) {
		at, err = beforeDeletion(ctx, past, request, options.Progress)
		return err
	})
	if err == nil {
		b, err = past.At(ctx, at)
	}
	if err != nil {
		past.Close()
	}
	return b, err
}

// beforeDeletion returns the moment before the last deletion of what a request names. The last hour is read first.
func beforeDeletion(ctx context.Context, past *backupfile.Past, request objects.Request, log io.Writer) (journal.Target, error) {
	var runs []backupfile.Run
	var err error
	for _, since := range []time.Time{past.Ago(time.Hour), {}} {
		if runs, err = past.Runs(ctx, since); err != nil {
			continue
		}
		var d, later objects.Deletion
		for i, run := range slices.Backward(runs) {
			err := withRun(past, run, log, func(source objects.Source) (err error) {
				d, err = objects.FindDeletion(ctx, source, request)
				return err
			})
			switch {
			case err != nil:
				return journal.Target{}, err
			case i+1 < len(runs) && d.AtEnd && !later.AtStart:
				return journal.Target{}, fmt.Errorf("%s went away in a gap of the journal or by a restore, between %s and %s: "+
					"--at %[2]s has the last state before", describe(request), run.To.Add(time.Second).Format(time.RFC3339), runs[i+1].From.Format(time.RFC3339))
			case d.Revision > 0:
				fmt.Fprintf(log, "The deletion of %s began between %s and %s, with revision %d.\n",
					d.What, d.Since.Format(time.RFC3339), d.Time.Add(time.Second).Format(time.RFC3339), d.Revision)
				if len(d.Earlier) > 0 {
					fmt.Fprintf(log, "WARNING: these were deleted in the minute before, and are not printed: %s. To get them too, use --at %s.\n",
						strings.Join(d.Earlier, ", "), d.Since.Add(-time.Minute-time.Second).Format(time.RFC3339))
				}
				return journal.Target{Revision: d.Revision - 1}, nil
			}
			later = d
		}
	}
	if err != nil {
		return journal.Target{}, err
	}
	return journal.Target{}, fmt.Errorf("no deletion of %s began between %s and %s: check the name. For an object that was deleted by "+
		"itself, add its TYPE/NAME. For an earlier deletion, name a backup with --from and leave out --before-deletion",
		describe(request), runs[0].From.Format(time.RFC3339), runs[len(runs)-1].To.Format(time.RFC3339))
}
