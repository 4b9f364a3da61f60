package backupcmd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
	"github.com/openshift/cluster-etcd-operator/internal/offsite"
)

const (
	// listTimeout includes the host's requests to the bucket.
	listTimeout = 2 * time.Minute
	// hostTimeout is how long a host may be silent while another one answers.
	hostTimeout = 8 * time.Second
)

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

// list has each host that answers list the bucket too, so that one host which reaches it is enough.
func list(ctx context.Context, hosts []host) backupfile.List {
	answering, _, silent := ask(ctx, hosts, hostTimeout, "--offsite=false")
	_, lists, failed := ask(ctx, answering, listTimeout)
	return backupfile.Merge(append(lists, silent, failed)...)
}

// ask asks all hosts at once. After the first answer, the others have a grace period. It returns those that have
// answered with their lists, and a list with the problems of the others.
func ask(ctx context.Context, hosts []host, grace time.Duration, flags ...string) (answering []host, lists []backupfile.List, missing backupfile.List) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	late := time.AfterFunc(listTimeout, func() { cancel(errSilent) })
	defer late.Stop()
	hurry := sync.OnceFunc(func() { late.Reset(grace) })
	answers, failures := make([]backupfile.List, len(hosts)), make([]error, len(hosts))
	var asking sync.WaitGroup
	for i, h := range hosts {
		asking.Go(func() {
			read := func(from io.Reader) error { return json.NewDecoder(from).Decode(&answers[i]) }
			err := h.stream(ctx, listTimeout, read, append([]string{"list-backups", "--json"}, flags...)...)
			if err == nil && answers[i].Format != backupfile.ListFormat {
				err = fmt.Errorf("it answers in the format %q; use a newer plugin", answers[i].Format)
			}
			if failures[i] = err; err == nil {
				hurry()
			}
		})
	}
	asking.Wait()
	for i, h := range hosts {
		if failures[i] != nil {
			missing.Problems = append(missing.Problems, "the backups of "+h.node+" are unknown: "+failures[i].Error())
		} else {
			answering, lists = append(answering, h), append(lists, answers[i])
		}
	}
	return answering, lists, missing
}
