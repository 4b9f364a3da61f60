package waitforceo

import (
	"context"
	"fmt"
	"io"
	"time"

	operatorv1 "github.com/openshift/api/operator/v1"
	operatorclient "github.com/openshift/client-go/operator/clientset/versioned/typed/operator/v1"
	"github.com/openshift/library-go/pkg/operator/v1helpers"
	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
)

const (
	condition = "EtcdRunningInCluster"

	// pause is between two requests, and limit how long one may take.
	pause = 5 * time.Second
	limit = 15 * time.Second
	// remind is how often the same is said again.
	remind = 5 * time.Minute
)

// NewCommand returns the subcommand `wait-for-ceo`.
func NewCommand() *cobra.Command {
	var connection command.Connection
	c := &cobra.Command{
		Use:   "wait-for-ceo",
		Short: "Wait until etcd runs without the bootstrap host, for the installer",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			config, err := connection.Config()
			if err != nil {
				return err
			}
			client, err := operatorclient.NewForConfig(config)
			if err != nil {
				return fmt.Errorf("make a client: %w", err)
			}
			return wait(c.Context(), client.Etcds(), c.OutOrStdout())
		},
	}
	connection.AddFlags(c)
	// This fails only for a flag that does not exist.
	_ = c.MarkPersistentFlagRequired("kubeconfig")
	return c
}

// wait returns when the condition is True. It has no time limit: the installer has one. Whatever fails is tried again, since
// API servers come and go while a cluster is installed.
func wait(ctx context.Context, etcds operatorclient.EtcdInterface, log io.Writer) error {
	said, when := "", time.Time{}
	for {
		missing := lacks(ctx, etcds)
		if missing == "" {
			fmt.Fprintln(log, "etcd runs without the bootstrap host")
			return nil
		}
		if missing != said || time.Since(when) >= remind {
			fmt.Fprintln(log, "waiting for "+missing)
			said, when = missing, time.Now()
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(pause):
		}
	}
}

// lacks says what is waited for; nothing when etcd runs.
func lacks(ctx context.Context, etcds operatorclient.EtcdInterface) string {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	etcd, err := etcds.Get(ctx, "cluster", metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return "the etcd resource, which the cluster-version operator creates"
	}
	if err != nil {
		return "the API server: " + err.Error()
	}
	switch c := v1helpers.FindOperatorCondition(etcd.Status.Conditions, condition); {
	case c == nil:
		return "the etcd operator, which has not set condition " + condition + " yet"
	case c.Status != operatorv1.ConditionTrue:
		return "etcd: " + c.Message
	}
	return ""
}
