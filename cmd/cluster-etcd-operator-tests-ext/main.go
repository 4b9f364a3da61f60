package main

import (
	"context"
	"errors"
	"os"
	"strings"
	"time"

	extensioncmd "github.com/openshift-eng/openshift-tests-extension/pkg/cmd"
	"github.com/openshift-eng/openshift-tests-extension/pkg/extension"
	"github.com/openshift-eng/openshift-tests-extension/pkg/extension/extensiontests"
	"github.com/openshift-eng/openshift-tests-extension/pkg/util/sets"
	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/version"
)

// testTimeout covers a replacement in a cloud, with its rollouts of the API servers.
const testTimeout = 90 * time.Minute

// test gets a healthy cluster, which must be healthy again afterwards.
type test struct {
	name string
	run  func(context.Context, *cluster) error
}

var tests = []test{
	{"takes a backup", takesABackup},
	{"refuses a drain that would cost quorum", refusesADrain},
	{"restarts one member at a time in a forced redeployment", redeploys},
	{"replaces a Machine", replacesAMachine},
}

// skip is the error of a test that does not apply to a cluster.
type skip string

func (s skip) Error() string { return string(s) }

func main() {
	registry := extension.NewRegistry()
	registry.Register(newExtension())
	root := &cobra.Command{Use: "cluster-etcd-operator-tests-ext", Short: "Tests of the etcd operator that change the cluster in KUBECONFIG"}
	root.AddCommand(extensioncmd.DefaultExtensionCommands(registry)...)
	root.AddCommand(version.NewCommand())
	if root.Execute() != nil {
		os.Exit(1)
	}
}

func newExtension() *extension.Extension {
	e := extension.NewExtension("openshift", "payload", "cluster-etcd-operator")
	e.Source.Commit = version.Get()
	// OpenShift's jobs name the suites of the stock operator, which are below operator/.
	const suites = "openshift/cluster-etcd-operator/"
	for _, name := range []string{"disruptive", "operator/disruptive"} {
		e.AddSuite(extension.Suite{
			Name: suites + name, Description: "Backs up, drains, restarts and replaces members.",
			Parallelism: 1, ClusterStability: extension.ClusterStabilityDisruptive, TestTimeout: new(testTimeout),
			Qualifiers: []string{`name.contains("[Disruptive]")`},
		})
	}
	e.AddSuite(extension.Suite{
		Name: suites + "operator/parallel", Description: "Takes a backup, which disturbs no member.",
		TestTimeout: new(testTimeout), Qualifiers: []string{`name.contains("cluster-etcd-operator takes a backup")`},
	})
	// The library's run-suite ignores a suite's Parallelism.
	turn := make(chan struct{}, 1)
	var specs extensiontests.ExtensionTestSpecs
	for _, t := range tests {
		specs = append(specs, &extensiontests.ExtensionTestSpec{
			Name:   "[sig-etcd] cluster-etcd-operator " + t.name + " [Serial][Disruptive]",
			Labels: sets.New("Serial", "Disruptive"), Lifecycle: extensiontests.LifecycleBlocking,
			Run: func(ctx context.Context) *extensiontests.ExtensionTestResult {
				turn <- struct{}{}
				defer func() { <-turn }()
				return t.result(ctx)
			},
		})
	}
	e.AddSpecs(specs)
	return e
}

func (t test) result(ctx context.Context) *extensiontests.ExtensionTestResult {
	ctx, cancel := context.WithTimeout(ctx, testTimeout)
	defer cancel()
	var output strings.Builder
	c, err := connect(&output)
	for _, step := range []func(context.Context, *cluster) error{awaitHealthy, t.run, awaitHealthy} {
		if err == nil {
			err = step(ctx, c)
		}
	}
	result := &extensiontests.ExtensionTestResult{Result: extensiontests.ResultPassed, Output: output.String()}
	if _, skipped := errors.AsType[skip](err); skipped {
		result.Result, result.Output = extensiontests.ResultSkipped, err.Error()
	} else if err != nil {
		result.Result, result.Error = extensiontests.ResultFailed, err.Error()
	}
	return result
}
