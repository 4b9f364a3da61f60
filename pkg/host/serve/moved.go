package serve

import (
	"context"
	"log/slog"
	"net"
	"slices"
	"time"

	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// UntilMoved returns a context that ends when a certificate is replaced by one without an address that it had (rule
// R5.5). The kubelet keeps the old IP in the status of a host-network pod until one of its containers stops, and
// Prometheus scrapes that IP.
func UntilMoved(ctx context.Context, files etcdclient.TLSFiles) context.Context {
	return untilMoved(ctx, func() []net.IP {
		config, err := files.Load()
		if err != nil {
			return nil
		}
		return config.Certificates[0].Leaf.IPAddresses
	})
}

func untilMoved(parent context.Context, addresses func() []net.IP) context.Context {
	ctx, cancel := context.WithCancel(parent)
	go func() {
		defer cancel()
		var before []net.IP
		for ticks := time.Tick(10 * time.Second); ctx.Err() == nil; {
			if now := addresses(); len(now) > 0 {
				if slices.ContainsFunc(before, func(old net.IP) bool { return !slices.ContainsFunc(now, old.Equal) }) {
					slog.Info("The node has a new address; exiting, so that the kubelet updates the pod's IP")
					return
				}
				before = now
			}
			select {
			case <-ctx.Done():
			case <-ticks:
			}
		}
	}()
	return ctx
}
