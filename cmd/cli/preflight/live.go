package preflight

import (
	"context"
	"fmt"

	"github.com/openshift/cluster-etcd-operator/cmd/cli/command"
	"github.com/openshift/cluster-etcd-operator/pkg/explain"
)

// throughAPIServer checks a running cluster from outside, where etcd's client certificate is not at hand.
func throughAPIServer(ctx context.Context, connection *command.Connection) (explain.Preflight, error) {
	cluster, err := connection.Cluster()
	if err != nil {
		return explain.Preflight{}, fmt.Errorf("%w\nWithout a cluster, --from-dir checks a must-gather", err)
	}
	gathered, err := cluster.Gather(ctx)
	if err != nil {
		return explain.Preflight{}, err
	}
	return explain.Inspect(gathered).Preflight(), nil
}
