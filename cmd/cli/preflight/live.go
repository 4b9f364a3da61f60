package preflight

import (
	"context"
	"fmt"

	"github.com/openshift/cluster-etcd-operator/pkg/explain"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/livegather"
)

// throughAPIServer checks a running cluster from outside, where etcd's client certificate is not at hand.
func throughAPIServer(ctx context.Context, kubeconfig string) (explain.Preflight, error) {
	cluster, err := livegather.Connect(kubeconfig)
	if err != nil {
		return explain.Preflight{}, fmt.Errorf("find a cluster to check (--kubeconfig names one, --from-dir checks a must-gather): %w", err)
	}
	gathered, err := cluster.Gather(ctx)
	if err != nil {
		return explain.Preflight{}, err
	}
	return judge(gathered), nil
}
