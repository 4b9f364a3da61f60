package start

import (
	"context"
	"crypto/tls"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
)

// A host answers with its RevisionFile and its DisabledFile.
const (
	RevisionRoute serve.Route[Revision] = "/revision"
	DisabledRoute serve.Route[Disabled] = "/disabled"
)

// AskDisabled returns the Disabled of another host if it keeps etcd from starting there; otherwise, or without an
// answer, the zero value. cluster is the id of the cluster that the caller takes part in.
func AskDisabled(ctx context.Context, address string, config *tls.Config, cluster string) Disabled {
	disabled, _ := DisabledRoute.Ask(ctx, address, config)
	if disabled.Cluster != "" && disabled.Cluster != cluster {
		// The host took part in another restore. Only it knows whether the file is about its present data.
		if status, _ := serve.AskStatus(ctx, address, config); status.Code != facts.HostDisabled {
			return Disabled{}
		}
	}
	return disabled
}
