package operator

import (
	"context"
	"time"

	"github.com/openshift/library-go/pkg/controller/controllercmd"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
	"github.com/openshift/cluster-etcd-operator/pkg/observe/live"
)

// observeLimit bounds ObserveOnce.
const observeLimit = 30 * time.Second

// ObserveOnce observes a cluster once, as the operator does, and writes nothing. It needs the files of the operator's pod.
func ObserveOnce(ctx context.Context, config *rest.Config) (observe.Observation, error) {
	ctx, cancel := context.WithTimeout(ctx, observeLimit)
	defer cancel()
	c, err := newClients(&controllercmd.ControllerContext{KubeConfig: config, ProtoKubeConfig: config, Clock: clock.RealClock{}})
	if err != nil {
		return observe.Observation{}, err
	}
	etcd := etcdclient.New(etcdclient.Config{TLS: etcdFiles})
	defer etcd.Close()
	observer := live.New(live.Config{
		Kubernetes: c.kube, OpenShiftConfig: c.config, OpenShiftOperator: c.operator, OpenShiftMachine: c.machine, Dynamic: c.dynamic,
		Etcd: etcd, AskHost: live.AskHostWith(etcdFiles), AskLinks: live.AskLinksWith(etcdFiles, nil),
		AskVotes: live.AskVotesWith(etcdFiles), Clock: clock.RealClock{}, Memory: observe.ElapsedMemory(),
	})
	observer.Start(ctx)
	filled, stop := context.WithTimeout(ctx, startLimit)
	defer stop()
	observer.WaitForCaches(filled)
	seen := observer.Observe(ctx)
	if len(facts.NewView(&seen.Snapshot).BrokenLinks()) > 0 {
		// A member that was just starting must not be taken for one behind a broken link.
		seen = observer.Observe(ctx)
	}
	return seen, nil
}
