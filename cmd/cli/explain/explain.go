package explain

import (
	"bytes"
	"errors"
	"fmt"
	"regexp"
	"slices"

	"github.com/spf13/cobra"
	"sigs.k8s.io/yaml"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/cmd/cli/htmlreport"
	"github.com/openshift/cluster-etcd-operator/pkg/decide"
	"github.com/openshift/cluster-etcd-operator/pkg/diagnosis"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/livegather"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/mustgather"
)

// assumed lists what a directory does not record, and what explain assumes instead.
var assumed = []string{
	"all waiting periods have passed: for an unhealthy member, a member without a Node, and an install",
	listsAreComplete,
	"the operator has the version that ClusterVersion requests",
	"guard pods are up to date, and nothing removes deletion hooks",
}

const listsAreComplete = "lists in the directory are complete: what is not in them does not exist"

// detailedText is the format that --details makes of text.
const detailedText = "details"

var formats = []string{"text", "json", "yaml", "html"}

// NewCommand returns the subcommand `explain`.
func NewCommand(connection *command.Connection) *cobra.Command {
	var input command.Input
	var output string
	var exitCode, watching, details bool
	c := &cobra.Command{
		Use:   "explain",
		Short: "Say whether etcd is healthy, what is wrong with it, and what the operator does about it",
		Long: `Prints a verdict on etcd's health (healthy, at risk, down or cannot tell), what each unfinished replacement,
drain, rollout or upgrade waits for, the findings with their remedies, and what the operator does next. That fits one
screen; --details prints the rest. It changes nothing.

With --from-dir it reads a must-gather, the output of oc adm inspect, Prow's gather-extra, sosreports, etcd's logs, the
output of etcdctl or single objects, and contacts no cluster. It also works for a cluster that runs the stock operator.`,
		Example: `  oc etcd explain
  oc get co etcd -o yaml | oc etcd explain --from-dir -
  oc etcd explain --from-dir must-gather.tar.gz -o html > etcd.html
  cluster-etcd-operator explain --from-dir must-gather.tar.gz -o json | jq .membership`,
		Args: cobra.NoArgs,
		PreRunE: func(c *cobra.Command, _ []string) error {
			if err := input.Validate(c); err != nil {
				return err
			}
			if !slices.Contains(formats, output) {
				return fmt.Errorf("unknown output format %q: it is text, json, yaml or html", output)
			}
			if input.Gather != "" && connection.Given != "" {
				return errors.New("--from-dir contacts no cluster, so it cannot be used with " + connection.Given)
			}
			if watching && input.Gather != "" {
				return errors.New("a directory does not change, so --watch cannot be used with --from-dir")
			}
			if watching && (exitCode || output == "html") {
				return errors.New("--exit-code and -o html are about one moment, so --watch cannot be used with them")
			}
			return nil
		},
		RunE: func(c *cobra.Command, _ []string) (err error) {
			if details && output == "text" {
				output = detailedText
			}
			var document *explain.Explanation
			var cluster *livegather.Cluster
			if input.Gather != "" {
				document, err = fromDirectory(input.Gather)
			} else if cluster, err = connection.Cluster(); err != nil {
				return fmt.Errorf("%w\nWithout a cluster, --from-dir explains a must-gather", err)
			} else if watching {
				return watchCluster(c.Context(), cluster, output, c.OutOrStdout())
			} else {
				document, err = explainCluster(c.Context(), cluster)
			}
			if err != nil {
				return err
			}
			if err := (&printer{out: c.OutOrStdout(), format: output}).print(document); err != nil || !exitCode {
				return err
			}
			return statusOf(document.Diagnosis)
		},
	}
	input.AddFlags(c)
	c.Flags().BoolVar(&exitCode, "exit-code", false, "exit with the verdict: 0 healthy, 3 at risk, 4 down, 5 cannot tell")
	c.Flags().BoolVar(&details, "details", false, "print all findings with their evidence, and all that this operator does or would do")
	c.Flags().BoolVarP(&watching, "watch", "w", false, "print the document again whenever it changes, until interrupted")
	c.Flags().StringVarP(&output, "output", "o", "text", "format of the document: text, json, yaml or html")
	// This cannot fail for a flag that exists.
	_ = c.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(formats, cobra.ShellCompDirectiveNoFileComp))
	return c
}

// statusOf returns a verdict as an exit status. 1 and 2 keep meaning an error and wrong usage.
func statusOf(report *diagnosis.Report) error {
	switch {
	case report == nil:
	case report.Verdict == diagnosis.Healthy:
		return nil
	case report.Verdict == diagnosis.AtRisk:
		return command.Status(3)
	case report.Verdict == diagnosis.Down:
		return command.Status(4)
	}
	return command.Status(5)
}

func encode(document *explain.Explanation, format string) ([]byte, error) {
	switch format {
	case "text":
		return []byte(document.Screen()), nil
	case detailedText:
		return []byte(document.Text()), nil
	case "html":
		return htmlreport.Render(document)
	}
	text, err := document.JSON()
	if err == nil && format == "yaml" {
		// The YAML library leaves characters such as a right-to-left override as they are. With a control character in
		// front, their code gets through it in double quotes, where it can be made an escape again.
		text, err = yaml.JSONToYAML(jsonEscape.ReplaceAllFunc(text, func(escape []byte) []byte {
			return bytes.Replace(escape, []byte(`\u`), []byte(`\u0000\u0001`), 1)
		}))
		text = bytes.ReplaceAll(text, []byte(`\0\x01`), []byte(`\u`))
	}
	return text, err
}

var jsonEscape = regexp.MustCompile(`\\.`)

func fromDirectory(path string) (*explain.Explanation, error) {
	gathered, err := mustgather.Read(path)
	if err != nil {
		return nil, err
	}
	return judge(gathered), nil
}

// judge diagnoses what was gathered. It adds what the operator published if that is current, or else asks its rules.
func judge(gathered *mustgather.Gathered) *explain.Explanation {
	seen := explain.Inspect(gathered)
	published := seen.Published
	if seen.Current {
		// What could not be read may have shown that the operator was gone.
		for _, w := range gathered.Warnings {
			if w.Reason == mustgather.FileUnreadable && gathered.Began.IsZero() {
				published.Warnings = append(published.Warnings, explain.Warning(w))
			}
		}
		return published
	}
	in := explain.Input{
		Decisions: decide.About(seen.Snapshot), Objects: seen.Objects, Etcd: seen.Etcd, Source: explain.SourceDirectory, Assumed: assumed,
		Faults: seen.Faults, Unread: gathered.Unread, Budgets: gathered.Budgets,
		Diagnosis: seen.Diagnosis, StockOperator: published == nil && explain.StockInCharge(&seen.Objects),
	}
	if seen.Snapshot.VotersAgree.Holds() && !seen.Diagnosis.Has(diagnosis.SplitBrain) {
		in.Assumed = append(slices.Clone(assumed), "the voters hold the same data: their revisions are compared, but not their hashes")
	}
	for _, w := range gathered.Warnings {
		in.Warnings = append(in.Warnings, explain.Warning(w))
	}
	if seen.Unreadable != nil {
		in.Warnings = append(in.Warnings, explain.Warning{Reason: explain.InputUnreadable, Message: seen.Unreadable.Error()})
	}
	document := explain.New(in)
	document.WithoutOldReports(seen.Away, seen.Contradicts(published))
	return &document
}
