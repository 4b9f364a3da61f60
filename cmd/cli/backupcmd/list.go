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

	"github.com/openshift/cluster-etcd-operator/internal/backupfile"
)

// listTimeout includes the host's requests to the bucket.
const listTimeout = 2 * time.Minute

// NewList returns `backups`.
func NewList() *cobra.Command {
	var kubeconfig, output string
	command := &cobra.Command{
		Use:   "backups",
		Short: "List the backups of all control-plane hosts and of the bucket",
		Long: `List the backups of all control-plane hosts and of the bucket, with their age and size, and whether a test restore
has proved them. It needs permission to exec into pods in openshift-etcd. Backups on a volume are not listed.`,
		Args: func(command *cobra.Command, arguments []string) error {
			if output != "text" && output != "json" {
				return fmt.Errorf("unknown output format %q: it is text or json", output)
			}
			return cobra.NoArgs(command, arguments)
		},
		RunE: func(command *cobra.Command, _ []string) error {
			hosts, err := findHosts(command.Context(), kubeconfig)
			if err != nil {
				return err
			}
			all := list(command.Context(), hosts)
			if output == "json" {
				err = json.NewEncoder(command.OutOrStdout()).Encode(all)
			} else {
				err = all.Print(command.OutOrStdout(), time.Now())
			}
			if err == nil && len(all.Problems) > 0 {
				err = errors.New("the list is incomplete")
			}
			return err
		},
	}
	command.Flags().StringVar(&kubeconfig, "kubeconfig", "", "kubeconfig file of the cluster")
	command.Flags().StringVarP(&output, "output", "o", "text", "text or json")
	return command
}

// list asks all hosts at once. Each also lists the bucket, so that one host which reaches it is enough.
func list(ctx context.Context, hosts []host) backupfile.List {
	ctx, cancel := context.WithTimeout(ctx, listTimeout)
	defer cancel()
	lists := make([]backupfile.List, len(hosts))
	var asking sync.WaitGroup
	for i, h := range hosts {
		asking.Go(func() {
			var stdout, stderr bytes.Buffer
			err := h.run(ctx, &stdout, &stderr, "list-backups", "--json")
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
	return backupfile.Merge(lists...)
}
