package explain

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

// assumed lists what a directory does not record, and what explain assumes instead.
var assumed = []string{
	"every duration that a rule asks for has passed: how long a member is unhealthy, has had no owner, or an install runs",
	"lists in the directory are complete: what is not in them does not exist",
	"the operator ships the version that ClusterVersion wants",
	"guard pods are as the operator wants them, and nobody strips hooks",
	"the voters hold the same data",
}

var formats = []string{"text", "json", "yaml"}

// NewCommand returns the subcommand `explain`.
func NewCommand() *cobra.Command {
	var fromDir, kubeconfig, output string
	c := &cobra.Command{
		Use:   "explain",
		Short: "Say what the operator does now, and which rule stops everything else",
		Long: `Prints what the operator does with the etcd members, machine hooks, guards and revisions of a cluster, what it waits for,
and which rule refuses each alternative. It changes nothing.

Of a running cluster it prints what the operator publishes there. With --from-dir it reads a must-gather or the output of
oc adm inspect (a directory or a tar.gz of one), also of a cluster where this operator never ran, and contacts no cluster.`,
		Example: `  oc etcd explain
  cluster-etcd-operator explain --from-dir must-gather.tar.gz -o json | jq .membership`,
		Args: cobra.NoArgs,
		PreRunE: func(c *cobra.Command, _ []string) error {
			for _, name := range []string{"from-dir", "kubeconfig"} {
				if flag := c.Flags().Lookup(name); flag.Changed && flag.Value.String() == "" {
					return fmt.Errorf("--%s is given and empty: name a path, or leave it out to explain the running cluster", name)
				}
			}
			if !slices.Contains(formats, output) {
				return fmt.Errorf("unknown output format %q: it is text, json or yaml", output)
			}
			if fromDir != "" && kubeconfig != "" {
				return errors.New("--from-dir contacts no cluster, so --kubeconfig makes no sense with it")
			}
			return nil
		},
		RunE: func(c *cobra.Command, _ []string) (err error) {
			var document *explain.Explanation
			if fromDir != "" {
				document, err = fromDirectory(fromDir)
			} else {
				document, err = fromCluster(c.Context(), kubeconfig)
			}
			if err != nil {
				return err
			}
			text, err := encode(document, output)
			if err != nil {
				return err
			}
			if _, err := c.OutOrStdout().Write(text); err != nil {
				return fmt.Errorf("write explanation: %w", err)
			}
			return nil
		},
	}
	c.Flags().StringVar(&fromDir, "from-dir", "", "must-gather or oc adm inspect directory, or a tar.gz of one")
	c.Flags().StringVar(&kubeconfig, "kubeconfig", "", "kubeconfig file of the cluster")
	c.Flags().StringVarP(&output, "output", "o", "text", "format of the document: text, json or yaml")
	// This cannot fail for a flag that exists.
	_ = c.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(formats, cobra.ShellCompDirectiveNoFileComp))
	return c
}

func encode(document *explain.Explanation, format string) ([]byte, error) {
	if format == "text" {
		return []byte(document.Text()), nil
	}
	text, err := document.JSON()
	if err == nil && format == "yaml" {
		text, err = yaml.JSONToYAML(text)
	}
	return text, err
}

// fromDirectory returns what the operator published before a directory was gathered. Without that, it judges the files.
func fromDirectory(path string) (*explain.Explanation, error) {
	gathered, err := mustgather.Read(path)
	if err != nil {
		return nil, err
	}
	published, unreadable := publishedIn(gathered)
	if published != nil {
		// What could not be read may have shown that the operator was gone.
		for _, w := range gathered.Warnings {
			if w.Reason == mustgather.FileUnreadable {
				published.Warnings = append(published.Warnings, explain.Warning(w))
			}
		}
		return published, nil
	}
	snapshot, faults := observe.Snapshot(observe.Pass{
		At: gathered.At, Objects: gathered.Objects, Etcd: gathered.Etcd, OperatorVersion: gathered.OperatorVersion,
	}, observe.ElapsedMemory())
	snapshot.VotersAgree = facts.True
	if restore := gathered.Etcd.Restore.Value; restore != nil {
		*restore = restore.After(&snapshot)
	}
	in := explain.Input{
		Decisions: decide.About(snapshot), Objects: gathered.Objects, Etcd: gathered.Etcd, Source: explain.SourceDirectory, Assumed: assumed,
		Faults: faults, Unread: gathered.Unread, Budgets: gathered.Budgets,
	}
	for _, w := range gathered.Warnings {
		in.Warnings = append(in.Warnings, explain.Warning(w))
	}
	if unreadable != nil {
		in.Warnings = append(in.Warnings, explain.Warning{Reason: explain.InputUnreadable, Message: unreadable.Error()})
	}
	document := explain.New(in)
	return &document, nil
}

// publishedIn returns the operator's document; nil if there is none, or if the operator was not allowed to keep it current.
func publishedIn(gathered *mustgather.Gathered) (*explain.Explanation, error) {
	etcd := gathered.Objects.Etcd
	i := slices.IndexFunc(gathered.ConfigMaps, func(c corev1.ConfigMap) bool { return c.Name == explain.ConfigMap })
	if i < 0 || !etcd.Exists.Holds() || explain.Stopped(etcd.Value.Spec.ManagementState) {
		return nil, nil
	}
	document, err := documentIn(&gathered.ConfigMaps[i])
	if err != nil || !gathered.OperatorGone {
		return document, err
	}
	warnNotRunning(document, "the operator has no ready pod", gathered.At, "before the files were gathered")
	return document, nil
}

// warnNotRunning says why nobody keeps a document current, and how old it is at a time; relative follows the age in the sentence.
func warnNotRunning(document *explain.Explanation, why string, at time.Time, relative string) {
	age := "some time"
	if document.ObservedAt != nil && at.After(*document.ObservedAt) {
		age = at.Sub(*document.ObservedAt).Round(time.Second).String()
	}
	document.Warnings = append(document.Warnings, explain.Warning{Reason: explain.OperatorNotRunning,
		Message: why + "; it wrote this " + age + " " + relative + "; see the pods of " + operatorNamespace})
}
