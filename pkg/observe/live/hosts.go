package live

import (
	"context"
	"errors"
	"sync"
	"syscall"
	"time"

	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
	"github.com/openshift/cluster-etcd-operator/pkg/host/serve"
	"github.com/openshift/cluster-etcd-operator/pkg/observe"
)

// hostTimeout is shorter than the probe of a member, which runs at the same time. So a dead host delays no pass further.
const hostTimeout = 3 * time.Second

// AskHost returns the status of the host with an address. The error is serve.ErrNotFound for a host of an older release.
type AskHost func(ctx context.Context, address string) (facts.HostStatus, error)

// AskHostWith asks on port 9980 with a client certificate.
func AskHostWith(files etcdclient.TLSFiles) AskHost {
	return func(ctx context.Context, address string) (facts.HostStatus, error) {
		config, err := files.Load()
		if err != nil {
			return facts.HostStatus{}, err
		}
		return serve.AskStatus(ctx, address, config)
	}
}

// askHosts begins to ask every Ready control-plane node that has an etcd pod, and returns a function that waits for the answers.
// A host that does not answer is no fault of the pass: its member's probe reports that.
func (o *Observer) askHosts(ctx context.Context) (wait func([]etcdclient.Member) map[facts.NodeName]observe.Host) {
	var (
		all   sync.WaitGroup
		mu    sync.Mutex
		hosts map[facts.NodeName]observe.Host
	)
	nodes, known := o.cachedNodes()
	if o.AskHost != nil {
		hosts = map[facts.NodeName]observe.Host{}
		for _, node := range nodes {
			if !node.Ready.Holds() || !node.Etcd.Present.Holds() || !node.PeerAddress.IsValid() {
				continue
			}
			all.Go(func() {
				host := o.askHost(ctx, &node)
				mu.Lock()
				defer mu.Unlock()
				hosts[node.Name] = host
			})
		}
	}
	return func(members []etcdclient.Member) map[facts.NodeName]observe.Host {
		all.Wait()
		if o.AskHost != nil && len(hosts) == 0 && !known {
			// The caches may recover within this pass, which would then take no answers for hosts that have nothing to report.
			for _, m := range members {
				hosts[facts.NodeName(m.Name)] = observe.Host{Error: "not asked, because Nodes, pods or the Network could not be read"}
			}
		}
		return hosts
	}
}

func (o *Observer) askHost(ctx context.Context, node *facts.Node) observe.Host {
	ctx, cancel := context.WithTimeout(ctx, hostTimeout)
	defer cancel()
	status, err := o.AskHost(ctx, node.PeerAddress.String())
	if err == nil || errors.Is(err, serve.ErrNotFound) {
		return observe.Host{Status: status}
	}
	klog.FromContext(ctx).V(2).Info("A host does not report its status", "node", node.Name, "reason", err.Error())
	return observe.Host{Error: err.Error(), Refused: errors.Is(err, syscall.ECONNREFUSED)}
}

// cachedNodes leaves faults to the pass, which reads the same caches later. known is false if one cannot be read.
func (o *Observer) cachedNodes() (nodes []facts.Node, known bool) {
	l := &observation{Observer: o}
	objects := observe.Objects{Nodes: l.joinNodes(), Pods: list(l, o.pods), Network: readOne(l, o.network)}
	seen, _ := observe.Snapshot(observe.Pass{Objects: objects}, observe.ElapsedMemory())
	return seen.Nodes, seen.NodeList.Holds() && objects.Pods.Complete != facts.Unknown && objects.Network.Exists != facts.Unknown
}
