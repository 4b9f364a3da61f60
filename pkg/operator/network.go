package operator

import (
	"k8s.io/component-base/metrics"
	"k8s.io/component-base/metrics/legacyregistry"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/live"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/backup"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/certs"
)

// Network is all that opens a socket, apart from the clients of the API server. The simulation passes in its own.
type Network struct {
	Etcd       etcdclient.Config
	AskHost    live.AskHost
	AskLinks   live.AskLinks
	AskVotes   live.AskVotes
	AskBackups backup.Ask
	Meet       certs.Meet
	// Metrics is what /metrics serves.
	Metrics metrics.KubeRegistry
}

func (s Settings) network() *Network {
	if s.Network != nil {
		return s.Network
	}
	return &Network{
		Etcd:    etcdclient.Config{TLS: etcdFiles},
		AskHost: live.AskHostWith(etcdFiles), AskLinks: live.AskLinksWith(etcdFiles, new(serve.ProberHistory)),
		AskVotes: live.AskVotesWith(etcdFiles), AskBackups: backup.AskHosts(etcdFiles), Meet: etcdclient.Meet,
		Metrics: legacyregistry.DefaultGatherer.(metrics.KubeRegistry),
	}
}
