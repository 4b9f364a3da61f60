package command

import (
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/openshift/cluster-etcd-operator/pkg/observe/livegather"
)

// Connection holds kubectl's connection flags. Without flags it means the cluster of the environment, else that of the pod.
type Connection struct {
	// Given names a flag that is on the command line; it is empty if none is.
	Given string

	kubeconfig string
	overrides  clientcmd.ConfigOverrides
}

// AddFlags adds the flags to a command and to all below it, and returns the command.
func (c *Connection) AddFlags(to *cobra.Command) *cobra.Command {
	names := clientcmd.RecommendedConfigOverrideFlags("")
	// etcd's namespaces are fixed, and `recover` has a --namespace of its own.
	names.ContextOverrideFlags.Namespace = clientcmd.FlagInfo{}
	names.ClusterOverrideFlags.APIServer.ShortName = "s"
	names.Timeout.Description = "How long to wait for one request, such as 1m (default " + livegather.RequestTimeout.String() + ")"
	flags := pflag.NewFlagSet("connection", pflag.ContinueOnError)
	flags.StringVar(&c.kubeconfig, clientcmd.RecommendedConfigPathFlag, "", "Path to the kubeconfig file")
	clientcmd.BindOverrideFlags(&c.overrides, flags, names)
	flags.VisitAll(func(f *pflag.Flag) {
		f.Value, f.DefValue = nonEmpty{f.Value, func() { c.Given = "--" + f.Name }}, ""
	})
	to.PersistentFlags().AddFlagSet(flags)
	return to
}

// nonEmpty refuses an empty value, which kubectl ignores: an unset shell variable must not select the default cluster or user.
type nonEmpty struct {
	pflag.Value
	given func()
}

func (v nonEmpty) Set(value string) error {
	if value == "" {
		return errors.New("it must not be empty; give a value, or leave the flag out")
	}
	v.given()
	return v.Value.Set(value)
}

// Prefer takes a kubeconfig in place of the environment's, if it exists and no flag was given.
func (c *Connection) Prefer(kubeconfig string) {
	if _, err := os.Stat(kubeconfig); c.Given == "" && !errors.Is(err, os.ErrNotExist) {
		c.kubeconfig = kubeconfig
	}
}

// Config loads the kubeconfig and applies the flags.
func (c *Connection) Config() (*rest.Config, error) {
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	rules.ExplicitPath = c.kubeconfig
	config, err := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, &c.overrides).ClientConfig()
	if err != nil {
		return nil, fmt.Errorf("find the cluster (--kubeconfig and --context name one): %w", err)
	}
	return config, nil
}

// Cluster returns the cluster. It sends no request.
func (c *Connection) Cluster() (*livegather.Cluster, error) {
	config, err := c.Config()
	if err != nil {
		return nil, err
	}
	return livegather.New(config)
}
