package backupcmd

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
)

// listTimeout includes the host's requests to the bucket.
const listTimeout = 2 * time.Minute

// NewList returns `backups`.
func NewList(connection *command.Connection) *cobra.Command {
	var output string
	var bucket offsite.Options
	c := &cobra.Command{
		Use:   "backups [s3://BUCKET]",
		Short: "List the backups of all control-plane hosts and of the bucket",
		Long: `List the backups of all control-plane hosts and of the bucket, with their age and size, and whether a test restore
has proved them, and the times that the journal can restore.
It needs permission to exec into pods in openshift-etcd. Backups on a volume are not listed.

With s3://BUCKET or s3://BUCKET/PREFIX it contacts no cluster, and lists the off-site copies of all clusters there. It
takes the flags of verify, and needs only --settings.`,
		Example: "  oc etcd backups\n  oc etcd backups --settings offsite s3://etcd-backups",
		Args: func(c *cobra.Command, arguments []string) error {
			if output != "text" && output != "json" {
				return fmt.Errorf("unknown output format %q: it is text or json", output)
			}
			if len(arguments) == 0 && (bucket.Settings != "" || bucket.Identity != "" || bucket.SkipSignature) {
				return errors.New("--settings, --identity and --skip-signature need the bucket as an argument: s3://BUCKET")
			}
			if len(arguments) == 1 && !strings.HasPrefix(arguments[0], "s3://") {
				return fmt.Errorf("%q is not a bucket: name it as s3://BUCKET or s3://BUCKET/PREFIX", arguments[0])
			}
			return cobra.MaximumNArgs(1)(c, arguments)
		},
		RunE: func(c *cobra.Command, arguments []string) (err error) {
			var all backupfile.List
			if len(arguments) > 0 {
				copies, err := offsite.List(c.Context(), arguments[0], bucket)
				if err != nil {
					return err
				}
				all = backupfile.Merge(backupfile.ListOf(copies), backupfile.JournalIn(c.Context(), copies, bucket))
			} else {
				hosts, err := findHosts(c.Context(), connection)
				if err != nil {
					return err
				}
				all = list(c.Context(), hosts)
			}
			if output == "json" {
				err = json.NewEncoder(c.OutOrStdout()).Encode(all)
			} else {
				err = all.Print(c.OutOrStdout(), time.Now())
			}
			if err == nil && len(all.Problems) > 0 {
				err = errors.New("the list is incomplete")
			}
			return err
		},
	}
	c.Flags().StringVarP(&output, "output", "o", "text", "text or json")
	bucket.AddFlags(c.Flags())
	return c
}

// list has each host list the bucket too, so that one host which reaches it is enough.
func list(ctx context.Context, hosts []host) backupfile.List {
	return backupfile.Merge(ask(ctx, hosts)...)
}

// ask asks all hosts at once.
func ask(ctx context.Context, hosts []host, flags ...string) []backupfile.List {
	ctx, cancel := context.WithTimeout(ctx, listTimeout)
	defer cancel()
	lists := make([]backupfile.List, len(hosts))
	var asking sync.WaitGroup
	for i, h := range hosts {
		asking.Go(func() {
			var stdout, stderr bytes.Buffer
			err := h.run(ctx, &stdout, &stderr, append([]string{"list-backups", "--json"}, flags...)...)
			if err == nil {
				err = json.Unmarshal(stdout.Bytes(), &lists[i])
			}
			if err == nil && lists[i].Format != backupfile.ListFormat {
				err = fmt.Errorf("it answers in the format %q; use a newer plugin", lists[i].Format)
			}
			if err != nil {
				cause := slices.DeleteFunc([]string{err.Error(), strings.TrimSpace(stderr.String())}, func(s string) bool { return s == "" })
				lists[i] = backupfile.List{Problems: []string{"the backups of " + h.node + " are unknown: " + strings.Join(cause, ": ")}}
			}
		})
	}
	asking.Wait()
	return lists
}
